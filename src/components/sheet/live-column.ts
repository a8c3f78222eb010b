// Gives the selected column the figures of the plan on screen, so that it follows every frame of a drag.

import {greatest} from "d3-array";
import {listCrossRegionConnections} from "../../lib/analyses/designs/candidates/latency.js";
import {measureDesign} from "../../lib/analyses/designs/options/figures.js";
import {evaluateAsNumbers} from "../../lib/common/engine/value.js";
import {listLinks} from "../../lib/model/placement/latency.js";
import type {PlanRenderContext} from "../state/live-plan.js";
import {findOutline} from "../workers/ask.js";
import type {SheetState} from "./watch.js";

/** Returns a sheet whose selected column has the design on screen, and its TCO if a slider has prepared that. */
export function withLiveColumn(
  sheet: SheetState,
  {input, bomPlan, catalog}: PlanRenderContext
): SheetState & {readonly hasLiveTco: boolean} {
  const tco = findOutline(input)?.tco;
  const columns = sheet.columns.map((column) => {
    const {figures, isSelected} = column;
    if (!figures || !isSelected) return column;

    const cost =
      figures.cost && tco !== undefined ? {...figures.cost, design: {...figures.cost.design, tco}} : figures.cost;
    return {...column, figures: {...figures, ...measureDesign(bomPlan, catalog), cost}};
  });
  return {...sheet, columns, hasLiveTco: tco !== undefined};
}

/** Returns the path that explains a plan's longest round trip, or `undefined` if none is known. */
export function findSlowestPath({plan, catalog}: PlanRenderContext): string | undefined {
  const slowest = greatest(listLinks(plan, catalog), ({ms}) => ms);
  const links = evaluateAsNumbers(() => listCrossRegionConnections(plan, catalog));
  const index = links.findLastIndex(({from, to}) => from === slowest?.manager && to === slowest.region);
  return slowest && `layouts.${plan.management.layout}.fleetRtt.${index}.rtt.ms.likely`;
}
