// Checks the library's flat rows against the CLI, which reaches the same figures through its own formats.

import {sum} from "d3-array";
import {csvParse} from "d3-dsv";
import {describe, expect, test} from "vitest";
import {bom, designs, forecast, parseScenario, plan, sweep} from "../src/library.js";
import {commandOutput} from "./support/cli-files.js";

const today = "2027-01-15";
const fleet = {clusters: 300, provider: "aws"} as const;
const flags = `--clusters 300 --provider aws --today ${today}`;

describe("the notebook API", () => {
  test("bom() has the rows of the BOM CSV, in USD whatever the display currency", async () => {
    const csv = csvParse((await commandOutput(`bom --format csv ${flags}`)).slice(1));
    expect(bom({...fleet, currency: {EUR: 0.5}}).map(({vcpu, monthlyUsd}) => [vcpu, monthlyUsd])).toEqual(
      csv.map((row) => [Number(row["Total vCPU"]), Number(row["Monthly (USD)"])])
    );
  });

  test("sweep() adds the CLI's TCO and checks the budget, but only on request", async () => {
    const report = await commandOutput(`plan --format table ${flags}`);
    const tco = Number(/^3-year TCO +\$([\d,]+)/m.exec(report)?.[1]?.replaceAll(",", ""));
    expect(sweep({budget: [100, 1_000_000]}, fleet, {today, tco: true})).toMatchObject([
      {tcoUsd: expect.closeTo(tco, 0), meetsRequirements: false, problems: expect.stringMatching(/budget/i)},
      {tcoUsd: expect.closeTo(tco, 0), meetsRequirements: true, problems: ""}
    ]);
    expect(sweep({budget: [100]}, fleet)[0]).not.toHaveProperty("tcoUsd");
  });

  test("parseScenario() reads an object, a scenario file and a plan", async () => {
    for (const content of [fleet, await commandOutput(`plan --format scenario ${flags}`), plan(fleet)])
      expect(bom(parseScenario(content))).toEqual(bom(fleet));
  });

  test.each([
    [{clusters: "many"}, "clusters must be"],
    ['{"clustrs": 3}', "clustrs"],
    ["fleet.json", "JSON"],
    [null, "must be an object"],
    [[], "must be an object"]
  ])("parseScenario() rejects %j", (content, message) => {
    expect(() => parseScenario(content)).toThrow(message);
  });

  test("forecast() grows by 20% a year, and averages the monthly cost that grow reports", async () => {
    const rows = forecast(fleet, {today});
    const {summary} = JSON.parse(await commandOutput(`grow ${flags}`));
    expect(rows.find(({month}) => month === 12)).toMatchObject({
      clusters: 360,
      date: "2028-02-01"
    });
    // The first order's monthly cost is the average of its period, which is six months in a cloud.
    expect(sum(rows.slice(0, 6), ({monthlyUsd}) => monthlyUsd) / 6).toBeCloseTo(summary.monthlyUsd, 1);
  });

  test("designs() has the ranking of the designs command, and scenarios that reproduce it", async () => {
    const rows = designs({...fleet, survive: "management-cluster"}, {today});
    const report = JSON.parse(await commandOutput(`designs ${flags} --survive management-cluster --format json`));
    expect(rows.map(({tcoUsd}) => tcoUsd)).toEqual(report.designs.map(({tco}: {tco: number}) => tco));
    expect(forecast(rows[0]?.scenario, {today})[0]?.managementClusters).toBe(rows[0]?.managementClusters);
  });

  test("sweep() has one row per combination, with the varied values", () => {
    const rows = sweep({provider: ["aws", "vsphere"], clusters: [100, 300]});
    expect(rows.map(({provider, clusters}) => `${provider} ${clusters}`)).toEqual([
      "aws 100",
      "aws 300",
      "vsphere 100",
      "vsphere 300"
    ]);
    expect(rows[1]?.vcpu).toBe(sum(bom(fleet), ({vcpu}) => vcpu));
  });

  test("sweep() names an invalid axis", () => {
    expect(() => sweep({clusters: [0]})).toThrow(/clusters.*must be/);
    expect(() => sweep({clusters: 5 as never})).toThrow("axes.clusters must be an array of values, got 5");
  });
});
