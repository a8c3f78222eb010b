// Opens saved plans on the command line, and follows the advice that it prints.

import {readFileSync} from "node:fs";
import {describe, expect, test} from "vitest";
import {formatUsd} from "../../src/lib/common/text/format.js";
import type {PlanBomLine} from "../../src/lib/model/base/bill.js";
import {commandLine} from "../support/cli-files.js";
import {reopenPlanJson} from "../support/plan-json.js";
import {readRecords} from "../support/released.js";

const TODAY = "--today 2027-01-12";
const file = (version: number, settings: object) => ({
  "saved.json": JSON.stringify({schema: "headroom.scenario/2", version, sizedFor: "first-order", ...settings})
});

function readAdvice(said: readonly string[]): string {
  const [, flags] = /To keep the saved hardware, add (.*)/.exec(said.join("\n")) ?? [];
  return flags?.replaceAll("'", "") ?? expect.fail(`No flags in ${said.join("\n")}`);
}

describe("a scenario file from 0.7.0 whose ingesters had three nodes of 64 GiB", () => {
  const files = file(14, {clusters: 150, provider: "vsphere", centraliseMetrics: true, hosts: "new"});

  async function generate(flags: string) {
    let text = "";
    const write = (_: string, written: readonly {text: string}[]) => {
      text = written.map((each) => each.text).join("\n");
      return undefined;
    };
    const {said} = await commandLine(`config --scenario saved.json --out cfg ${TODAY} ${flags}`, files, {write});
    return {said, text};
  }

  test("keeps its memory limit of 58,982Mi, and claims nothing about hardware that it does not list", async () => {
    const {said, text} = await generate("");
    expect(text).toContain("58982Mi");
    expect(said).toContainEqual(expect.stringContaining("its hardware and cost may differ"));
    expect(said.join("\n")).not.toContain("Saved with");
  });
});

describe("a plan file from 0.8.0", () => {
  const [metal3 = "", vsphere = "", acm = ""] = readFileSync("test/released/plans-0.8.0.jsonl", "utf8").split("\n");
  const open = (text: string, flags = "") =>
    commandLine(`plan --scenario saved.json --format json ${TODAY} ${flags}`, {"saved.json": text});

  function listHardware(text: string): unknown[] {
    const plan = JSON.parse(text);
    const {bought, cost} = plan.schema === "headroom.plan/3" ? reopenPlanJson(text) : (plan.firstOrder ?? plan);
    const pools = bought.lines.filter(({managementCluster}: PlanBomLine) => managementCluster);
    return [...pools, ...cost.hosts].map((line) => [
      line.lineId ?? line.server,
      (line.count ?? line.hosts).plan,
      line.vcpu?.plan
    ]);
  }

  test.each([
    ["7 servers of 32 cores, 256 GiB", metal3],
    ["Observability on 3 nodes", vsphere],
    ["Control plane on disks of 100 GiB", acm]
  ])("says that it was saved with %s, and the printed flags restore its hardware", async (saved, text) => {
    const {said} = await open(text);
    expect(said.join("\n")).toContain(`Saved with ${saved}`);
    expect(said.join("\n")).not.toContain("Saved with Controllers");
    expect(listHardware((await open(text, readAdvice(said))).output)).toEqual(listHardware(text));
  });
});

describe("a file whose count 0.9.0 kept", () => {
  const kept = JSON.parse(readFileSync("test/released/inputs/kept-0.9.0.json", "utf8"));
  const open = (edit: object) =>
    commandLine(`plan --scenario saved.json --format json ${TODAY}`, {
      "saved.json": JSON.stringify({...kept, ...edit})
    });

  test.each([{}, {clusters: 287}, {saved: {...kept.saved, tco: 1}}])("keeps it after edit %#", async (edit) => {
    expect(JSON.parse((await open(edit)).output).summary.managementClusters).toBe(3);
  });

  test.each([
    ["The saved result is unreadable", {saved: "cut off"}],
    ["Saved with 3 management clusters, but edited since. It now has 5", {managementClusters: 5}]
  ])("says: %s", async (message, edit) => {
    expect((await open(edit)).said).toContainEqual(expect.stringContaining(message));
  });
});

// Release 0.8.0 gave this fleet three management clusters by price. The rules give it one.
const pricedFleet = {
  clusters: 2_279,
  machines: 13_674,
  provider: "vsphere",
  hosts: "new",
  platform: "acm",
  centraliseMetrics: true,
  sizedFor: "today"
};

test("a scenario file from 0.8.0 asks for the number that was built, until a flag gives it", async () => {
  const open = async (flags: string) =>
    (await commandLine(`bom --scenario saved.json ${TODAY} ${flags}`, file(15, pricedFleet))).said.join("\n");
  expect(await open("")).toMatch(/recorded no result\. It now has 1 management cluster\. .* --management-clusters/);
  expect(await open("--management-clusters 3")).not.toContain("recorded no result");
});

describe("a plan file from 0.8.0 whose count prices chose", () => {
  const regions = [{name: "region-1", managementClusters: 3, workloadClusters: 2_279, managedFrom: "region-1"}];
  const content = {schema: "headroom.plan/2", version: 15, scenario: pricedFleet, management: {clusters: 3, regions}};
  const files = {"saved.json": JSON.stringify(content)};
  const count = async (flags: string, texts: Record<string, string> = files) => {
    const {output, said} = await commandLine(`plan --scenario saved.json --format json ${TODAY} ${flags}`, texts);
    return {count: JSON.parse(output).summary.managementClusters, said: said.join("\n"), output};
  };

  test("keeps its count, also after it is saved again in either format", async () => {
    const opened = await count("");
    const {output} = await commandLine(`plan --scenario saved.json --format scenario ${TODAY}`, files);
    expect(opened.count).toBe(3);
    expect(JSON.parse(output)).toMatchObject({start: "2027-02-01", saved: {counts: {"": 3}}});
    for (const text of [output, opened.output])
      expect(await count("", {"saved.json": text})).toMatchObject({count: 3, said: ""});
  });

  test("keeps it with a flag, and names the setting", async () => {
    expect(await count("--clusters 2280")).toMatchObject({
      count: 3,
      said: expect.stringContaining("Minimum management clusters")
    });
    expect((await count("--clusters 2280 --management-clusters 3")).said).not.toContain("Saved with");
  });
});

describe("the notice for an earlier plan file compares the cost of its BOM", () => {
  const listNotices = async (plan: object) =>
    (await commandLine(`bom --scenario saved.json ${TODAY}`, {"saved.json": JSON.stringify(plan)})).said.join("\n");

  test("which plan/2 has in its first order", async () => {
    const plan = readRecords<{firstOrder?: {cost: {month: {plan: number}}}}>("plans-0.8.0").find(
      (each) => each.firstOrder
    );
    expect(await listNotices(plan ?? {})).toContain(
      `was ${formatUsd(plan?.firstOrder?.cost.month.plan ?? 0)} and is now`
    );
  });

  test("which plan/3 has in its summary", async () => {
    const plan = JSON.parse(
      (await commandLine(`plan --clusters 300 --hosts new --sized-for first-order ${TODAY}`)).output
    );
    const usd = formatUsd(plan.summary.amortizedMonthlyUsd);
    const earlier = {...plan, scenario: {...plan.scenario, version: 18, saved: undefined}};
    expect(await listNotices(earlier)).toContain(`was ${usd} and is now ${usd}.`);
  });
});
