import {describe, expect, test} from "vitest";
import {forecastGrowth} from "../../../../src/lib/analyses/growth/forecast.js";
import {bottleneckCategories} from "../../../../src/lib/analyses/growth/headroom/installed-capacity.js";
import {getFleetCapacityCalculator} from "../../../../src/lib/analyses/growth/headroom/search.js";
import type {ScenarioInput} from "../../../../src/lib/inputs/scenario/fields.js";
import {initialExampleScenario} from "../../../../src/lib/inputs/scenario/scale-tiers.js";
import {onprem} from "../../../support/priced.js";

const fleets: Readonly<Record<string, ScenarioInput>> = {
  "existing hosts": initialExampleScenario,
  "new servers": {...initialExampleScenario, provider: "metal3"},
  "machines that outgrow clusters": {clusters: 400, machines: 12_000, machinesPercent: 200}
};

describe("causesShortageIn", () => {
  test.each(Object.entries(fleets))(
    "identifies the limits that cause each forecast month's capacity shortages (fleet: %s)",
    (_name, fleet) => {
      const forecast = forecastGrowth({...fleet, clustersPercent: 80, horizon: 12}, onprem, "2026-12-25");
      const {causesShortageIn, initialCapacity, shortagesIn} = getFleetCapacityCalculator(forecast);
      const gauges = bottleneckCategories.flatMap((kind) => initialCapacity(kind).gaugesAt(fleet.clusters ?? 1));
      const listCauses = (isCause: typeof causesShortageIn) =>
        forecast.months.map((_, month) => gauges.filter((gauge) => isCause(gauge, month)).map(({id}) => id));

      const expected = listCauses(({id}, month) => shortagesIn(month).some(({reason}) => reason === id));
      expect(expected.flat()).not.toEqual([]);
      expect(listCauses(causesShortageIn)).toEqual(expected);
    }
  );
});
