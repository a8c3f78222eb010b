// Holds the Overview's layout table. The page loads this module when the table comes into view.

import type {ScenarioInput} from "../../lib/inputs/scenario/fields.js";
import {createReplacedSection} from "../dom.js";
import {type OptionsResult, renderLayoutTable, reserveRows} from "../layouts/table.js";
import type {PlanRenderContext} from "../state/live-plan.js";
import {ask} from "../workers/ask.js";

interface LayoutsState {
  readonly live: PlanRenderContext;
  readonly options: OptionsResult;
}

export const section = createReplacedSection(({live, options}: LayoutsState) => {
  if (options?.input === live.input && options.value.advice) prepareLayoutsPage(live.input);
  return reserveRows(renderLayoutTable(live, options, {isCompact: live.plan.scenario.regions.length > 1}), live);
});

/** Asks for the rest of the Layouts page while the worker has the list. That page's worker would have to search again. */
function prepareLayoutsPage(input: ScenarioInput): void {
  // The Layouts page asks again after a failure, and reports it.
  for (const name of ["requirements", "costNotes"] as const) ask(name, input).catch(() => {});
}
