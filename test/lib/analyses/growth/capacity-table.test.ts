import {describe, expect, test} from "vitest";
import {forecastRemainingCapacity} from "../../../../src/lib/analyses/growth/capacity-table.js";
import {forecastGrowth} from "../../../../src/lib/analyses/growth/forecast.js";
import {buildOverviewPageGrowthForecast} from "../../../../src/lib/analyses/queries/overview.js";
import {referenceCases} from "../../../answers/cases.js";
import {onprem} from "../../../support/priced.js";

const forecast = (name: keyof typeof referenceCases) =>
  forecastGrowth(referenceCases[name]().input, onprem, "2027-01-01");

describe("the capacity table", () => {
  test("shows more than the usable amount at the horizon for every server resource that runs out", () => {
    const growing = forecastGrowth({...referenceCases.retailer().input, growthPercent: 40}, onprem, "2027-01-01");
    const full = forecastRemainingCapacity(growing).rows.filter(({runsOut}) => runsOut);
    expect(full.map(({id}) => id)).toContain("hosts/vcpu");
    for (const {id, later, capacity} of full) expect(later, id).toBeGreaterThan(capacity);
  });

  test("does not call the single compactor N+1", () => {
    // With this volume, the compactor is the busiest Thanos node.
    const input = {...referenceCases.example().input, overrides: {"rule/alert-metrics": 0}};
    const cpu = forecastRemainingCapacity(forecastGrowth(input, onprem, "2027-01-01")).rows.find(
      ({name}) => name === "Thanos node CPU"
    );
    expect(cpu?.note).toMatch(/^Compactors have no spare node/);
  });
});

describe("the capacity beside the runway", () => {
  test("gives the machines if only one profile grows", () => {
    const {enough, capacityNote} = buildOverviewPageGrowthForecast(forecast("telco"));
    // The 40 core clusters have 60 machines each, and all others are edge clusters of 3.
    const machines = 40 * 60 + 3 * ((enough ?? 0) - 40);
    expect(capacityNote).toContain(`(${machines.toLocaleString("en-US")} machines)`);
  });

  test("gives only the clusters if the mix stays the same", () => {
    expect(buildOverviewPageGrowthForecast(forecast("retailer")).capacityNote).toMatch(/^Capacity: [\d,]+ clusters$/);
  });
});
