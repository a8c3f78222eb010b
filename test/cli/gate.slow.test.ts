// Checks approved plans month by month, while the fleet follows its forecast and nobody orders.

import {range} from "d3-array";
import {csvParse} from "d3-dsv";
import * as fc from "fast-check";
import {describe, expect, test} from "vitest";
import {listApprovalProblems} from "../../src/lib/analyses/decision/approval-problems.js";
import {findUrgentOrder} from "../../src/lib/analyses/growth/approval-status.js";
import {approvePlan} from "../../src/lib/analyses/growth/approve.js";
import {forecastGrowth, type GrowthForecast} from "../../src/lib/analyses/growth/forecast.js";
import type {ScenarioInput} from "../../src/lib/inputs/scenario/fields.js";
import {addDays} from "../../src/lib/model/base/forecast-dates.js";
import {getCatalog, realisticFleet, toScenario} from "../sizing-properties/fleets.js";
import {commandLine, commandOutput} from "../support/cli-files.js";
import {tries} from "../support/tries.js";

const APPROVED_ON = "2026-12-31";

describe("600 clusters on existing hosts, growing 20% a year", async () => {
  // The first period ends on January 1, 2028, and the lead time is three months.
  const fleet = {clusters: 600, machinesPerCluster: 20, provider: "vsphere", regions: 2, growthPercent: 20};
  // Its first order has a capacity of 788 clusters.
  const scenario = {"fleet.json": JSON.stringify({...fleet, sizedFor: "first-order"})};
  const approved = await commandOutput(`plan --scenario fleet.json --today ${APPROVED_ON}`, scenario);
  const run = (command: string, clusters: number, today: string, file = approved) =>
    commandLine(`${command} --approved approved.json --clusters ${clusters} --today ${today} --fail-on hard`, {
      ...scenario,
      "approved.json": file
    });
  const PLAN = "plan --format table";
  const GROW = "grow --format table";
  const COMPARE = "compare fleet.json fleet.json --format markdown";

  test.each([
    ["2027-08-15", 672, "85%", "due by October 1, 2027", "pass", "pass"],
    ["2027-09-15", 683, "87%", "due by October 1, 2027", "warn", "warn"],
    ["2027-10-01", 688, "87%", "due by October 1, 2027", "warn", "fail"],
    ["2027-10-15", 693, "88%", "overdue since October 1, 2027", "warn", "fail"],
    ["2027-12-15", 714, "91%", "overdue", "warn", "fail"],
    ["2028-06-28", 788, "100%", "overdue", "warn", "fail"],
    ["2028-07-01", 789, "101%", "overdue", "fail", "fail"]
  ])("on %s, %i clusters use %s, and the order is %s", async (today, clusters, share, deadline, ofPlan, ofOthers) => {
    const status = `Approved capacity: ${share} in use (${clusters} of 788 clusters). Next order: ${deadline}.`;
    for (const [command, expected] of [
      [PLAN, ofPlan],
      [GROW, ofOthers],
      [COMPARE, ofOthers]
    ] as const) {
      const {output, over, said} = await run(command, clusters, today);
      const warns = said.some((line) => line.startsWith(`warning: the next order is ${deadline} (`));
      expect(over ? "fail" : warns ? "warn" : "pass", command).toBe(expected);
      expect(output).toMatch(new RegExp(`^(?:### Headroom\\s+\\*\\*)?Check ${over ? "failed" : "passed"}`));
      expect(output.replaceAll("\n", " ")).toContain(status);
      expect(over.includes("too small")).toBe(clusters > 788);
    }
  });

  test("opens the comparison table with the same status", async () => {
    const {output} = await run("compare fleet.json fleet.json --format table", 672, "2027-08-15");
    expect(output).toMatch(/^Check passed. Approved capacity: 85% in use/);
  });

  test("keeps failing if growth slows after the deadline, until the plan is approved again", async () => {
    expect((await run(GROW, 690, "2028-06-15")).over).toContain("an order was due");
    const renewed = (await run("plan", 690, "2028-06-15")).output;
    expect((await run(GROW, 690, "2028-07-20", renewed)).over).toBe("");
  });

  test("passes if the fleet never came near its size at the deadline", async () => {
    expect((await run(GROW, 620, "2028-06-15")).over).toBe("");
  });

  test("marks the overdue order as late in the CSV file, the JSON and the action plan", async () => {
    const {output} = await run("grow --rows schedule", 736, "2028-02-15");
    const now = csvParse(output.slice(1)).filter((row) => row["Order by"] === "2028-02-15");
    expect(new Set(now.map(({Late}) => Late))).toEqual(new Set(["yes"]));

    const {schedule, actions} = JSON.parse((await run("grow", 736, "2028-02-15")).output);
    expect(
      schedule.find(({month, approvedOn}: {month: number; approvedOn: unknown}) => !month && !approvedOn)
    ).toMatchObject({late: true});
    expect(actions).toContainEqual(expect.objectContaining({kind: "reserve", date: "2028-02-15", late: true}));
  });

  test("does not mark the first order of a new plan as late", async () => {
    const output = await commandOutput(`grow --scenario fleet.json --rows schedule --today ${APPROVED_ON}`, scenario);
    expect(new Set(csvParse(output.slice(1)).map(({Late}) => Late))).toEqual(new Set([""]));
  });

  test.each([
    ["2027-09-15", 683],
    ["2027-10-15", 693],
    ["2027-12-15", 714]
  ])("passes until the following deadline once the order is approved on %s", async (today, clusters) => {
    const renewed = (await run("plan", clusters, today)).output;
    expect((await run(COMPARE, 714, "2027-12-20", renewed)).over).toBe("");
    expect((await run(COMPARE, 810, "2028-08-25", renewed)).over).toBe("");
  });
});

const hosting: Record<string, ScenarioInput[]> = {
  "existing hosts": [
    {provider: "vsphere"},
    {provider: "nutanix", leadMonths: 1, leadDays: 10},
    {provider: "openstack", ownHosts: {hosts: 4, cores: 32, memoryGiB: 256, usedPercent: 50}}
  ],
  "new servers": [
    {provider: "vsphere", hosts: "new"},
    {provider: "metal3", hosts: "new", leadMonths: 6}
  ],
  "a cloud": [{provider: "aws"}, {provider: "gcp", commitment: "1yr"}, {provider: "azure"}]
};

const growthPatterns: ScenarioInput[] = [
  {growthPercent: 30},
  {growthPercent: 120},
  {growthPercent: 60, sizedFor: "today"},
  {growthPercent: 20, growthEvents: ["2027-09:150"]},
  {growthPercent: 45, purchaseMonths: 6}
];

const forecast = (input: ScenarioInput, today: string): GrowthForecast =>
  forecastGrowth(input, getCatalog(input), today);

const fails = (reopened: GrowthForecast): boolean => listApprovalProblems(reopened, true).length > 0;

test("keeps failing if a larger fleet's nodes pack better onto the same servers", () => {
  const input: ScenarioInput = {
    clusters: 450,
    machines: 22_500,
    provider: "metal3",
    platform: "acm",
    headroomPercent: 30,
    regions: range(4).map((index) => ({name: `region-${index + 1}`, share: 0.25})),
    environments: [
      {name: "production", share: 0.7},
      {name: "test", share: 0.3}
    ],
    hosts: "new",
    sizedFor: "first-order",
    horizon: 24,
    leadMonths: 6,
    growthPercent: 20,
    growthEvents: ["2027-09:150"]
  };
  const approved = {...input, ...approvePlan(forecast(input, APPROVED_ON))};
  const failsAt = (clusters: number, today: string) =>
    fails(forecast({...approved, clusters, machines: 50 * clusters}, today));
  expect([failsAt(766, "2028-07-01"), failsAt(785, "2028-08-19")]).toEqual([true, true]);
});

/** Lists the first and a later day of each month, with the fleet that the forecast has on that day. */
function listDays({months, growth}: GrowthForecast, count: number): {today: string; fleet: ScenarioInput}[] {
  return range(count).flatMap((month) => {
    const [from, to] = [month, month + 1].map((index) => months[index]?.fleet ?? expect.unreachable());
    if (!from || !to) return [];
    const isBeforeEvent = growth.events.some(({date}) => date === to.date);
    return [0, 10 + (month % 3) * 8].map((day) => {
      const clusters = from.clusters + (isBeforeEvent ? 0 : Math.round(((to.clusters - from.clusters) * day) / 31));
      return {today: addDays(from.date, day), fleet: {clusters, machines: (clusters * from.machines) / from.clusters}};
    });
  });
}

describe.each(Object.entries(hosting))("drawn approvals on %s", async (name, variants) => {
  const scenarios = (
    await fc.sample(
      realisticFleet.filter(({clusters}) => clusters >= 50 && clusters <= 1_000),
      {numRuns: tries(10, 5), seed: name.length}
    )
  ).map(
    (fleet, index): ScenarioInput => ({
      ...toScenario(fleet),
      hosts: "existing",
      sizedFor: "first-order",
      horizon: 24,
      ...variants[index % variants.length],
      ...growthPatterns[index % growthPatterns.length]
    })
  );
  let failures = 0;

  test.each(scenarios)("keep failing until the order is approved: %j", (input) => {
    const original = forecast(input, APPROVED_ON);
    const record = approvePlan(original).approved ?? expect.unreachable();
    // An approval of today's BOM has no purchase calendar, so its order falls when its hardware runs out.
    const {periodsFrom: _, ...withoutCalendar} = record;
    const approved = {...input, approved: input.sizedFor === "today" ? withoutCalendar : record};
    let failed: GrowthForecast | undefined;

    for (const {today, fleet} of listDays(original, 20)) {
      const reopened = forecast({...approved, ...fleet}, today);
      if (failed) {
        expect(fails(reopened), `on ${today}, after failing on ${failed.growth.today}`).toBe(true);
      } else if (reopened.stock.isShort || findUrgentOrder(reopened)) {
        failed = reopened;
        failures++;
        expect(fails(reopened)).toBe(true);
        expect(reopened.stock.isShort, `too late on ${today}`).toBe(false);
        const renewed = forecast({...approved, ...fleet, ...approvePlan(reopened)}, today);
        expect(fails(renewed), `approved again on ${today}`).toBe(false);
      }
      // A growing fleet that has outgrown its hardware never fits again.
      if (reopened.stock.isShort) break;
    }
  });

  test("mostly need an order within two years", () => {
    expect(failures).toBeGreaterThanOrEqual(scenarios.length / 2);
  });
});
