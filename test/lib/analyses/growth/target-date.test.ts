import {describe, expect, test} from "vitest";
import {projectMonthlyFleets} from "../../../../src/lib/analyses/growth/growth-path.js";
import type {ScenarioInput} from "../../../../src/lib/inputs/scenario/fields.js";
import {completeScenario} from "../../../../src/lib/inputs/scenario/scenario.js";
import {plan} from "../../../../src/lib/model/plan/plan.js";
import {listNotices} from "../../../../src/lib/notices/plan-notices.js";
import {catalog} from "../../../support/library.js";

const project = (input: ScenarioInput) =>
  projectMonthlyFleets(completeScenario({clusters: 100, to: 465, ...input}, catalog), "2026-12-30").map(
    ({clusters}) => clusters
  );

describe("a growth target", () => {
  test("is reached on its date and then held, and leaves the horizon alone", () => {
    // 365 clusters in 365 days is one per day.
    const months = project({targetDate: "2028-01-01"});
    expect(months.length).toBe(37);
    expect([0, 1, 2, 12, 36].map((month) => months[month])).toEqual([100, 131, 159, 465, 465]);
  });

  test("ends the forecast if its date is the end date", () => {
    const months = project({by: "2028-01-01"});
    expect([months.length, months.at(-1)]).toEqual([13, 465]);
  });

  test("has a warning if only its date is set", () => {
    const list = (input: ScenarioInput) => listNotices(plan({targetDate: "2028-01-01", ...input}, catalog));
    expect(list({}).map(({field}) => field)).toContain("targetDate");
    expect(list({to: 100}).map(({field}) => field)).not.toContain("targetDate");
  });

  test("does not replace today's fleet if its date has passed", () => {
    expect(project({targetDate: "2026-06-01"}).slice(0, 2)).toEqual([100, 465]);
  });
});
