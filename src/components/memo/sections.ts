// Renders the memo sections that describe the selected option: diagram, BOM, action plan, open issues and assumptions.

import {buildArchitecture} from "../../lib/bom/architecture.js";
import {renderArchitectureSvg} from "../../lib/export/architecture-svg.js";
import {formatActionDeadline} from "../../lib/growth/actions.js";
import {describeServerOrder} from "../../lib/plan/headline.js";
import {convertDollarAmountsInText} from "../../lib/text/currency.js";
import {toSentenceCase} from "../../lib/text/sentence-case.js";
import {assumptionList} from "../assumptions.js";
import {bomTable, COST_ROUNDING_NOTE} from "../bom-table.js";
import {type Child, deferred, el} from "../dom.js";
import {bomOf, type LivePlan} from "../live-plan.js";
import {isCurrent} from "../scenario.js";
import {scrolling} from "../table.js";
import type {MemoState} from "./follow-memo.js";

export function memoDiagram(live: LivePlan): HTMLElement {
  const architecture = buildArchitecture(live.plan, bomOf(live, live.currency, undefined));
  const markup = renderArchitectureSvg(architecture, live.plan, {hasTitle: false});
  const svg = new DOMParser().parseFromString(markup, "image/svg+xml").documentElement;
  return scrolling(el("div", {class: "memo-diagram", role: "region", "aria-label": "Architecture diagram"}, svg));
}

/** Renders the memo's BOM by tier. It omits changes from the baseline, because the options table already shows them. */
export function memoBom(live: LivePlan, state?: MemoState): HTMLElement {
  const {bought, cost} = live.plan;
  const servers = bought && cost && describeServerOrder(bought, cost, live.catalog);
  return el(
    "div",
    "",
    bomTable({live, baseline: live, forecast: state?.forecast}, "tier"),
    el(
      "p",
      "footnote",
      servers && [el("b", "", servers), " "],
      "IOPS and latency are the strictest per-disk targets in each row.",
      cost?.priceBook === "onprem" && " Server cost is allocated to the rows by vCPU, memory and disk.",
      ` ${COST_ROUNDING_NOTE}`
    )
  );
}

/** Renders the memo's action plan, with the deadline and the reason for each action. */
export function memoActions(state: MemoState): HTMLElement {
  const {currency, value} = state.forecast;
  const items = value.actions.map((action) => {
    const reason = toSentenceCase(action.why).replace(/\.?$/, ".");
    return el(
      "li",
      "",
      el("b", "", `${formatActionDeadline(action, state.memo.date)}: `),
      `${convertDollarAmountsInText(action.what, currency)}. `,
      el("small", "", convertDollarAmountsInText(reason, currency))
    );
  });
  return dimWhileStale(
    state,
    items.length ? el("ol", "", items) : el("p", "", "No action is due within the planning horizon.")
  );
}

export function memoIssues(state: MemoState): HTMLElement {
  const items = state.memo.openIssues.map((text) =>
    el("li", "", convertDollarAmountsInText(text, state.forecast.currency))
  );
  return dimWhileStale(state, el("ul", "", items));
}

/**
 * Renders the memo's assumptions. Prices and costs that the user entered stay in USD, whatever the display currency.
 */
export function memoAssumptions(state: MemoState): HTMLElement {
  const {assumptions, prices, dataVersion} = state.memo;
  return dimWhileStale(state, assumptionList(assumptions, [...prices, `Data version: ${dataVersion}.`]));
}

function dimWhileStale({forecast}: MemoState, content: Child): HTMLElement {
  return deferred(el("div", "", content), isCurrent(forecast.input));
}
