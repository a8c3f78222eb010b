import {describe, expect, test} from "vitest";
import {approvePlan} from "../../../../src/lib/analyses/growth/approve.js";
import {forecastGrowth} from "../../../../src/lib/analyses/growth/forecast.js";
import {projectMonthlyFleets} from "../../../../src/lib/analyses/growth/growth-path.js";
import type {ScenarioInput} from "../../../../src/lib/inputs/scenario/fields.js";
import {validateGrowthEvents} from "../../../../src/lib/inputs/scenario/growth-events.js";
import {completeScenario} from "../../../../src/lib/inputs/scenario/scenario.js";
import {findServerModel} from "../../../../src/lib/model/design/hosts.js";
import {withDate} from "../../../../src/lib/model/fleet/calendar.js";
import {plan} from "../../../../src/lib/model/plan/plan.js";
import {catalogs} from "../../../support/priced.js";

const {onprem} = catalogs;
const TODAY = "2026-12-29";
const acquisition: ScenarioInput = {clusters: 200, machines: 2_000, growthEvents: ["2027-07:150"]};

const project = (input: ScenarioInput, today = TODAY) => projectMonthlyFleets(completeScenario(input, onprem), today);
const countClusters = (input: ScenarioInput, months: readonly number[], today = TODAY) =>
  months.map((month) => project(input, today)[month]?.clusters);

describe("growth per quarter", () => {
  test("compounds or adds every three months", () => {
    expect(countClusters({clusters: 1_000, per: "quarter", clustersPercent: 10}, [3, 6, 12])).toEqual([
      1_100, 1_210, 1_464
    ]);
    expect(countClusters({clusters: 1_200, per: "quarter", mode: "linear", clustersNumber: 100}, [3, 24])).toEqual([
      1_300, 2_000
    ]);
  });
});

describe("one-time events", () => {
  test.each<[string, ScenarioInput, number[]]>([
    // 200 × 1.2^(5/12) is 215.8, 200 × 1.2^0.5 + 150 is 369.1, and a year later both have grown by 20%.
    ["a rate", {}, [216, 369, 443]],
    ["linear growth", {mode: "linear", clustersNumber: 12}, [205, 356, 368]],
    ["a target", {to: 236}, [205, 356, 368]],
    ["milestones", {mode: "milestones", milestones: [{date: "2027-03-01", clusters: 210}]}, [210, 360, 360]]
  ])("are a step on top of %s", (_, growth, expected) => {
    expect(countClusters({...acquisition, ...growth}, [5, 6, 18])).toEqual(expected);
  });

  test("bring machines at the average cluster size, and can remove clusters", () => {
    const input: ScenarioInput = {...acquisition, mode: "linear", clustersNumber: 0, machinesNumber: 120};
    expect(project(input)[12]).toMatchObject({clusters: 350, machines: 2_000 + 120 + 1_500});
    expect(project({...input, growthEvents: ["2027-07:-50"]})[12]).toMatchObject({clusters: 150, machines: 1_620});
  });

  test("count if every profile has its own growth", () => {
    const classes = [{name: "edge", clusters: 100, controlPlaneMachines: 1, workers: 2, machineDeployments: 1}];
    const fleet = project({classes, profileGrowth: ["edge:none"], growthEvents: ["2027-07:50"]});
    expect([fleet[6], fleet[36]]).toMatchObject([{clusters: 150, machines: 450}, {clusters: 150}]);
  });

  test("count if they come before the servers are delivered", () => {
    const input: ScenarioInput = {...acquisition, hosts: "new", growthPercent: 0, growthEvents: ["2027-02:150"]};
    expect(countClusters(input, [0, 1])).toEqual([200, 350]);
  });

  test.each<[string, ScenarioInput]>([
    ["a rate", {growthPercent: 0}],
    ["a target", {to: 200}],
    ["milestones", {mode: "milestones", milestones: [{date: "2028-01-01", clusters: 200}]}]
  ])("are not added again when an approved plan with %s is reopened", (_, growth) => {
    const input = {...acquisition, ...growth};
    const approved = {...input, ...approvePlan(forecastGrowth(input, onprem, TODAY))};
    const reopened = forecastGrowth({...approved, clusters: 350, machines: 3_500}, onprem, "2027-08-10");
    expect(new Set(reopened.months.map(({fleet}) => fleet.clusters))).toEqual(new Set([350]));
    expect(reopened.notices.map(({code}) => code)).toContain("events-past");
  });

  test("affect the choice of servers without a start date", () => {
    const choose = (input: ScenarioInput) =>
      findServerModel(
        plan({clusters: 100, hosts: "new", growthPercent: 0, ...input}, withDate(onprem, input, "2039-12-15")).design
          .hosts
      );
    const withEvent = choose({growthEvents: ["2040-06:1400"]});
    expect(withEvent).not.toBe(choose({}));
    expect(withEvent).toBe(choose({growthEvents: ["2040-06:1400"], start: "2040-01-01"}));
  });

  test.each(["2027-13:150", "2027-06", "2027-06:0", "2027-06:1.5", "2027-06:150:3000"])("reject %s", (entry) => {
    expect(validateGrowthEvents([entry])).toEqual({
      problem: expect.stringContaining(`such as 2027-06:150, got "${entry}"`)
    });
  });
});
