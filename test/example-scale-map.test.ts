import {describe, expect, test} from "vitest";
import {precomputeExampleScaleMap} from "../src/data/example-scale-map.js";
import {projectMonthlyFleets} from "../src/lib/analyses/growth/growth-path.js";
import {getScenarioKeyIgnoringFleetSize} from "../src/lib/analyses/sweep/fleet-summary.js";
import {computeFullMapAxes, computeZoomedMapAxes} from "../src/lib/analyses/sweep/map-axes.js";
import {getFleetSizeKey} from "../src/lib/analyses/sweep/map-grid.js";
import {listCoarseGridFleetSizes} from "../src/lib/analyses/sweep/map-patches.js";
import {formatScenarioQuery, parseScenarioQuery} from "../src/lib/inputs/scenario/link.js";
import {initialExampleScenario} from "../src/lib/inputs/scenario/scale-tiers.js";
import {completeScenario} from "../src/lib/inputs/scenario/scenario.js";
import {pricedCatalog} from "./support/library.js";

const catalog = await pricedCatalog("onprem");
const {settingsKey, summaries} = precomputeExampleScaleMap(catalog);

describe("precomputeExampleScaleMap", () => {
  test("can be reused if only the example fleet's cluster count changes", () => {
    const link = formatScenarioQuery({...initialExampleScenario, clusters: 900}, catalog);
    expect(getScenarioKeyIgnoringFleetSize(parseScenarioQuery(link, catalog).input, catalog)).toBe(settingsKey);
  });

  test.each([{provider: "metal3"}, {basis: "guide"}, {centraliseMetrics: false}] as const)(
    "is not reused if the scenario changes by %o",
    (changes) => {
      expect(getScenarioKeyIgnoringFleetSize({...initialExampleScenario, ...changes}, catalog)).not.toBe(settingsKey);
    }
  );

  test("covers the coarse grid's fleet sizes even if the site is opened in 2031", () => {
    const scenario = completeScenario(initialExampleScenario, catalog);
    const path = projectMonthlyFleets(scenario, "2031-07-15");
    const needed = [computeFullMapAxes(path), computeZoomedMapAxes(path, scenario)].flatMap(listCoarseGridFleetSizes);
    expect(summaries.map(getFleetSizeKey)).toEqual(expect.arrayContaining(needed.map(getFleetSizeKey)));
  });
});
