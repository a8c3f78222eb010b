import {csvParse} from "d3-dsv";
import {describe, expect, test} from "vitest";
import {commandLine, commandOutput} from "../support/cli-files.js";

const fleet = {clusters: 700, machines: 21_000, provider: "vsphere", regions: ["fra", "ams"], hosts: "new"};
const files = {"fleet.json": JSON.stringify({...fleet, centralizeMetrics: true, layout: "regional"})};

describe("a saved fleet with 30 machines per cluster", () => {
  test.each([
    ["--clusters 988", 29_640],
    ["--region-clusters fra:600,ams:200", 24_000],
    ["--clusters 988 --machines 21000", 21_000],
    ["--clusters 1000 --machines-per-cluster 12", 12_000],
    ["--machines-per-cluster 10", 7_000],
    ["", 21_000]
  ])("with %j has %d machines", async (flags, machines) => {
    const {output, said} = await commandLine(
      `explain scenario.machines --format json --scenario fleet.json --sized-for today ${flags}`,
      files
    );
    expect(JSON.parse(output).value).toBe(machines);
    expect(said.join().includes("keeping the scenario's 30 machines per cluster")).toBe(
      /^--\S*clusters \S+$/.test(flags)
    );
  });

  test("keeps that ratio in a sweep", async () => {
    const {lines} = await commandLine("sweep --scenario fleet.json --clusters 50,100", files);
    expect(csvParse(lines.join("").slice(1)).map(({machines}) => machines)).toEqual(["1500", "3000"]);
  });

  test("fails CI once twice the clusters outgrow its approval", async () => {
    const approved = {
      "plan.json": await commandOutput("plan --scenario fleet.json --growth-percent 20 --format json", files)
    };
    const check = async (flags: string) =>
      (await commandLine(`bom --approved plan.json --fail-on hard --format csv ${flags}`, approved)).over;

    expect(await check("--clusters 720")).toBeFalsy();
    expect(await check("--clusters 1400")).toMatch(/Order \d+ servers? now/);
  });
});
