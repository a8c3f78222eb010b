// Designs the fleet of the planning horizon, whose node sizes a first order on new servers takes. See horizon-sizes.ts.

import {evaluateAsNumbers} from "../../common/engine/value.js";
import type {Catalog} from "../../inputs/catalog/tables.js";
import type {Scenario} from "../../inputs/scenario/fields.js";
import {getRegionPriceBookId} from "../../inputs/scenario/region-providers.js";
import {usesBareMetalNodes, usesNewOnPremServers} from "../../inputs/scenario/scenario.js";
import type {Design, SubfleetDesign} from "../design/design.js";
import {findLargestFleet} from "./lookahead.js";
import {resolveFromCounts} from "./size-design.js";

/** Designs the management clusters of the horizon's largest fleet, or returns `undefined` if the rule does not apply. */
export function designForHorizon(scenario: Scenario, draft: Design, catalog: Catalog): SubfleetDesign[] | undefined {
  const applies = scenario.lookahead === "horizon" && scenario.basis === "demand" && !usesBareMetalNodes(scenario);
  if (!applies || !usesNewOnPremServers(scenario)) return undefined;

  const counts = Object.fromEntries(draft.subfleets.map(({name, clusters}) => [name, clusters.length]));
  const fleet = findLargestFleet("horizon", scenario, catalog);
  return evaluateAsNumbers(() => resolveFromCounts(fleet, catalog, counts, undefined).design.subfleets).map(
    (subfleet) => ({
      ...subfleet,
      clusters: subfleet.clusters.filter(({region}) => getRegionPriceBookId(region, scenario) === "onprem")
    })
  );
}
