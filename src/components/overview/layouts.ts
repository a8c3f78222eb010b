// Holds the Overview's layout table. The page loads this module when the table comes into view.

import {createReplacedSection} from "../dom.js";
import {type OptionsResult, renderLayoutTable, reserveRows} from "../layouts/table.js";
import type {PlanRenderContext} from "../state/live-plan.js";

interface LayoutsState {
  readonly live: PlanRenderContext;
  readonly options: OptionsResult;
}

export const section = createReplacedSection(({live, options}: LayoutsState) =>
  reserveRows(renderLayoutTable(live, options, {isCompact: live.plan.scenario.regions.length > 1}), live)
);
