import {describe, expect, test} from "vitest";
import {parseFleet, parseScenario, plan} from "../../src/library.js";
import {commandLine} from "../support/cli-files.js";

const options = {today: "2027-01-05"};
const settings = {provider: "vsphere", hosts: "new", sizedFor: "first-order"} as const;
const list = "Cluster,Site,Workers\nshop,Warsaw,7\nbank,Frankfurt,7\nweb,Frankfurt,7";
const run = async (line: string, texts: Record<string, string>) => (await commandLine(line, texts, options)).output;

describe("a list that names the regions of an approved plan", async () => {
  const json = JSON.stringify(plan({...settings, clusters: 3, machines: 30}, options));
  const saved = await run("plan --approved plan.json --format scenario", {"plan.json": json});
  const texts = {"plan.json": json, "saved.json": saved, "fleet.csv": list};

  test.each(["--approved plan.json", "--scenario saved.json"])("orders no more servers with %s", async (flags) => {
    const {summary} = JSON.parse(await run(`plan fleet.csv ${flags} --format json`, texts));
    expect(summary.upfrontUsd).toBe(0);
  });

  test("puts the servers in the largest region", () => {
    const {approved} = parseFleet(list, {scenario: parseScenario(saved)}).scenario;
    expect(approved?.design.hosts.map(({region}) => region)).toEqual(["Frankfurt"]);
  });

  test("leaves servers in a region that the user named", () => {
    const inParis = parseScenario(saved.replaceAll("region-1", "Paris"));
    const {approved} = parseFleet(list, {scenario: {...inParis, regions: [{name: "Paris", share: 1}]}}).scenario;
    expect(approved?.design.hosts.map(({region}) => region)).toEqual(["Paris"]);
  });
});
