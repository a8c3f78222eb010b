import {range, sum} from "d3-array";
import {describe, expect, test} from "vitest";
import type {GrowthFile} from "../../src/lib/outputs/growth-file.js";
import {commandLine, commandOutput} from "../support/cli-files.js";

describe("headroom grow", () => {
  test("combines growth settings from flags and files, with flags taking precedence", async () => {
    const files = {
      "growth.json": '{"clustersPercent": 50, "horizon": 12, "leadMonths": 9}',
      "fleet.csv": "date,clusters,machines\n2027-03-01,400,8000\n"
    };
    const fromFile = JSON.parse(await commandOutput("grow --growth growth.json --lead-months 1 --format json", files));
    expect(fromFile.growth).toMatchObject({clustersPercent: 50, horizon: 12, leadMonths: 1, leadDays: 0});
    const table = JSON.parse(await commandOutput("grow --milestones fleet.csv --horizon 6 --format json", files));
    expect(table.growth).toMatchObject({mode: "milestones", milestones: [{date: "2027-03-01", clusters: 400}]});
    expect(table.forecast[6]).toMatchObject({date: "2027-09-01", clusters: 400, machines: 8_000});
    const saved = {"plan.json": await commandOutput("plan --milestones fleet.csv --horizon 6", files)};
    expect(JSON.parse(await commandOutput("grow --scenario plan.json", saved)).forecast.at(-1)).toMatchObject({
      clusters: 400
    });
    expect(JSON.parse(await commandOutput("grow --step 3 --purchase-months 6")).growth.step).toBe(3);
  });

  test.each(["--hosts new --growth-percent 80", "--provider aws --commitment 1yr", "--sized-for first-order"])(
    "has the key figures of the plan, and rows that add up to them: %s",
    async (flags) => {
      const file: GrowthFile = JSON.parse(await commandOutput(`grow --clusters 300 ${flags}`));
      const {schema, summary, forecast, schedule, payments} = file;
      expect(schema).toBe("headroom.growth/2");
      expect(summary).toEqual(JSON.parse(await commandOutput(`plan --clusters 300 ${flags}`)).summary);
      expect(forecast.map(({month}) => month)).toEqual(range(37));
      expect(sum(schedule, ({month, upfrontUsd}) => (month ? 0 : upfrontUsd))).toBeCloseTo(summary.upfrontUsd, 1);
      expect(sum(schedule, ({paidOn, upfrontUsd}) => (paidOn ? upfrontUsd : 0))).toBeCloseTo(
        sum(payments, ({purchasesUsd, renewalsUsd}) => purchasesUsd + renewalsUsd),
        1
      );
    }
  );

  test("fails the --fail-on check if a capacity limit or the budget is exceeded within the planning horizon", async () => {
    const fleet = "grow --clusters 300 --basis guide --mode linear --per month --clusters-number 10";
    // A Prism Central's 12,500 machines are 625 clusters of 20. The fleet reaches 630 clusters 33 months after
    // December 2026.
    const singleCluster = `${fleet} --management-clusters 1 --vm-manager-scope management-cluster`;
    expect((await commandLine(`${singleCluster} --horizon 32 --fail-on advice`)).over).toBe("");
    expect((await commandLine(`${singleCluster} --horizon 33 --fail-on advice`)).over).toMatch(
      /^check failed: prism-vms from 2029-09-01: 12,600 VMs per Prism Central vs. an unofficial limit of 12,500/
    );
    expect((await commandLine(`${fleet} --horizon 21 --fail-on hard`)).over).toBe("");
    const sharded = await commandLine(`${fleet} --horizon 2 --layout sharded --fail-on hard`);
    expect(sharded.over).toMatch(/^check failed: sharding-capx from \d{4}-\d\d-\d\d: the Nutanix provider/);
    expect((await commandLine(`${fleet} --horizon 21 --fail-on cost>1`)).over).toMatch(
      /^check failed: cost from 2026-12-01: \$[\d,]+\/month exceeds the limit of \$1\/month$/
    );
  });
});

describe("files passed to --growth", () => {
  const grow = async (settings: object, flags = "") => {
    const files = {
      "growth.json": JSON.stringify({clustersPercent: 60, horizon: 6, ...settings}),
      "fleet.json": '{"purchaseMonths": 6}'
    };
    const line = `grow --clusters 900 --hosts new --growth growth.json --today 2026-12-26 ${flags}`;
    const {growth, start} = JSON.parse(await commandOutput(line, files));
    return {step: growth.step, start};
  };

  // The expected values are the output of commit 5a499108.
  test.each([{schema: "headroom.growth-input/1"}, {}])(
    "default to quarterly purchases and a start next month if they declare no version: %j",
    async (file) => {
      expect(await grow(file)).toEqual({step: 3, start: "2027-01-01"});
    }
  );

  test("use the defaults of the version that they declare", async () => {
    expect(await grow({version: 8})).toEqual({step: 12, start: "2027-04-01"});
    expect(await grow({version: 6})).toEqual({step: 12, start: "2027-01-01"});
  });

  test("do not reset omitted settings that --scenario or a flag provides", async () => {
    expect((await grow({}, "--scenario fleet.json")).step).toBe(6);
    expect((await grow({}, "--step 9")).step).toBe(9);
  });

  test("are rejected if they name a future version", async () => {
    await expect(grow({version: 99})).rejects.toThrow(/--growth growth.json: version must be .* got 99/);
  });
});
