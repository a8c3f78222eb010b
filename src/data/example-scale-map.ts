// Precomputes the scale map of the example that the site opens with, so that a first visit need not wait for workers.

import {projectMonthlyFleets} from "../lib/analyses/growth/growth-path.js";
import {
  getScenarioKeyIgnoringFleetSize,
  type PrecomputedScaleMap,
  planFleetSizesForScaleMap,
  type ScaleMapFleetSize,
  type ScaleMapPlanSummary,
  withoutFleetSize
} from "../lib/analyses/sweep/fleet-summary.js";
import {createManagementClusterCountClassifier} from "../lib/analyses/sweep/map-areas.js";
import {computeFullMapAxes, computeZoomedMapAxes, type ScaleMapAxes} from "../lib/analyses/sweep/map-axes.js";
import {getFleetSizeKey} from "../lib/analyses/sweep/map-grid.js";
import {traceScaleMap} from "../lib/analyses/sweep/map-patches.js";
import type {Catalog} from "../lib/inputs/catalog/tables.js";
import {initialExampleScenario} from "../lib/inputs/scenario/scale-tiers.js";
import {completeScenario} from "../lib/inputs/scenario/scenario.js";

/** The example's fleet sizes do not depend on its start date. A fixed date keeps the build reproducible. */
const ARBITRARY_DATE = "2000-01-01";

/** Plans the fleet sizes that both of the example's maps need when they are colored by management cluster count. */
export function precomputeExampleScaleMap(catalog: Catalog): PrecomputedScaleMap {
  const scenario = completeScenario(initialExampleScenario, catalog);
  const settings = withoutFleetSize(initialExampleScenario);
  const summaries = new Map<string, ScaleMapPlanSummary>();
  const lookUp = (fleet: ScaleMapFleetSize) => summaries.get(getFleetSizeKey(fleet));

  function refine(axes: ScaleMapAxes, isFullMap: boolean): void {
    const classifyArea = createManagementClusterCountClassifier(scenario.regions.length, isFullMap);
    const {missing} = traceScaleMap(axes, lookUp, classifyArea, "count");
    for (const summary of planFleetSizesForScaleMap(settings, missing, catalog, false))
      summaries.set(getFleetSizeKey(summary), summary);
    if (missing.length) refine(axes, isFullMap);
  }

  const path = projectMonthlyFleets(scenario, ARBITRARY_DATE);
  refine(computeFullMapAxes(path), true);
  refine(computeZoomedMapAxes(path, scenario), false);
  return {settingsKey: getScenarioKeyIgnoringFleetSize(settings, catalog), summaries: [...summaries.values()]};
}
