import {describe, expect, test} from "vitest";
import {
  buildGrowthTimeline,
  describeNextRequiredChange,
  type MonthlyManagementPlaneSize,
  projectMonthlyFleets
} from "../../../../src/lib/analyses/growth/growth-path.js";
import {completeScenario} from "../../../../src/lib/inputs/scenario/scenario.js";
import {catalog} from "../../../support/library.js";

/** Returns consecutive months from January 2027 that differ from an XL fleet as given. */
function buildMonths(...changes: Partial<MonthlyManagementPlaneSize>[]): MonthlyManagementPlaneSize[] {
  const fleet = {clusters: 1_800, machines: 45_000, tier: "xl", managementClusters: 6, problem: ""} as const;
  return changes.map((change, index) => ({
    ...fleet,
    date: `2027-0${index + 1}-01`,
    ...change
  }));
}

describe("monthly fleet projection", () => {
  test("compounds 20% a year over three years", () => {
    const path = projectMonthlyFleets(completeScenario({clusters: 1_000, machines: 25_000}, catalog), "2026-12-15");
    expect(path).toHaveLength(37);
    expect(path.at(-1)).toMatchObject({date: "2030-01-01", clusters: 1_728, machines: 43_200});
  });
});

describe("the growth timeline", () => {
  test("lists the first and last months and each change of scale tier or management cluster count", () => {
    const grown = {tier: "extreme", managementClusters: 9} as const;
    const events = buildGrowthTimeline(buildMonths({}, {}, {tier: "extreme"}, grown, grown, grown));
    expect(events.map(({date}) => date)).toEqual(["2027-01-01", "2027-03-01", "2027-04-01", "2027-06-01"]);
  });
});

describe("the message about the next change that fleet growth requires", () => {
  test("names the first month that requires an additional management cluster", () => {
    const months = buildMonths({}, {}, {managementClusters: 9}, {managementClusters: 12});
    expect(describeNextRequiredChange(months)).toMatch(/3 more .* March 2027/);
  });

  test("reports a limit that is exceeded before a management cluster is added", () => {
    const months = buildMonths({}, {problem: "Over a limit."}, {managementClusters: 9});
    expect(describeNextRequiredChange(months)).toMatch(/limit in February 2027/);
  });

  test("reports no additional management clusters if the fleet shrinks", () => {
    expect(describeNextRequiredChange(buildMonths({}, {managementClusters: 3}))).toMatch(/No new .* February 2027/);
  });
});
