// Renders the memo sections that describe the selected option: its excluded costs, open facts and risks, and the appendix.

import {getMachineNoun} from "../../lib/analyses/bom/groups.js";
import {describePrerequisites} from "../../lib/analyses/bom/prerequisites.js";
import {describeAssumption, movesTco} from "../../lib/analyses/decision/assumptions/describe.js";
import type {Assumption} from "../../lib/analyses/decision/assumptions/rank.js";
import {formatActionDeadline} from "../../lib/analyses/growth/actions.js";
import {convertDollarAmountsInText} from "../../lib/common/text/currency.js";
import {splitSentences} from "../../lib/common/text/format.js";
import {toSentenceCase} from "../../lib/common/text/sentence-case.js";
import {describeServersToOrder} from "../../lib/notices/headline.js";
import {renderAssumptionList} from "../assumptions.js";
import {renderBomTable} from "../bom-table.js";
import {dimElementWhenStale, type ElementChild, el} from "../dom.js";
import {isCurrentScenario} from "../page-scenario.js";
import {type BackgroundCalculationResult, buildBomInCurrency, type PlanRenderContext} from "../state/live-plan.js";
import type {DecisionMemoState} from "./follow-memo.js";

/** @param licenseRisk the result of `describeLicenseRisk()`, which arrives after the rest of the memo */
export function renderMemoExcludedCosts(
  state: DecisionMemoState,
  licenseRisk?: BackgroundCalculationResult<string>
): HTMLElement {
  const items = state.memo.excludedCosts.map((text) =>
    el("li", "", convertDollarAmountsInText(text, state.forecast.currency))
  );
  const risk =
    licenseRisk?.value && dimElementWhenStale(el("li", "", licenseRisk.value), isCurrentScenario(licenseRisk.input));
  return dimWhileStale(state, el("ul", "", items, risk));
}

/** Renders the open facts that move the TCO, each with its assumed value in bold. */
export function renderMemoOpenFacts({
  value,
  currency
}: BackgroundCalculationResult<readonly Assumption[]>): HTMLElement {
  const items = value.filter(movesTco).map((assumption) => {
    const [title, ...details] = splitSentences(describeAssumption(assumption, currency));
    return el("li", "", el("b", "", title), " ", details.join(" "));
  });
  return dimElementWhenStale(items.length ? el("ul", "", items) : el("p", "", "No open assumption moves the TCO."));
}

/** Renders the ranked risks, each with its first sentence in bold. The top of the memo may have the first one's details. */
export function renderMemoRisks(state: DecisionMemoState): HTMLElement {
  const items = state.memo.risks.map((text, index) => {
    const [title, ...details] = splitSentences(convertDollarAmountsInText(text, state.forecast.currency));
    return el(
      "li",
      "",
      el("b", "", title),
      " ",
      index === 0 && state.memo.warnsOfRisk ? "See above." : details.join(" ")
    );
  });
  return dimWhileStale(state, items.length ? el("ol", "", items) : el("p", "", "Headroom found none."));
}

export const describeDiagramSquare = (live: PlanRenderContext): string =>
  `One square is one ${getMachineNoun(buildBomInCurrency(live, live.currency, undefined).lines)}`;

/**
 * Renders the selected plan's BOM by tier. It shows no differences from other plans, because the decision memo has a
 * separate comparison table.
 */
export function renderMemoBomTable(live: PlanRenderContext, state?: DecisionMemoState): HTMLElement {
  const {provisioned, cost} = live.plan;
  const servers = provisioned && cost && describeServersToOrder(provisioned, cost, live.catalog);
  return el(
    "div",
    "",
    renderBomTable({live, baseline: live, forecast: state?.forecast}, "tier"),
    el(
      "p",
      "footnote",
      servers && [el("b", "", servers), " "],
      describePrerequisites(live.plan),
      cost?.priceBook === "onprem" && " Server cost is allocated to the rows by vCPU, memory and disk."
    )
  );
}

/** Renders the memo's action plan, with the deadline and the reason for each action. */
export function renderMemoGrowthActionList(state: DecisionMemoState): HTMLElement {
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

export function renderMemoOpenIssueList(state: DecisionMemoState): HTMLElement {
  const items = state.memo.openIssues.map((text) =>
    el("li", "", convertDollarAmountsInText(text, state.forecast.currency))
  );
  return dimWhileStale(state, el("ul", "", items));
}

/**
 * Renders the memo's assumptions. Prices and costs that the user entered stay in USD, whatever the display currency.
 */
export function renderMemoAssumptionList(state: DecisionMemoState): HTMLElement {
  const {assumptions, prices, dataVersion} = state.memo;
  return dimWhileStale(state, renderAssumptionList(assumptions, [...prices, `Data version: ${dataVersion}.`]));
}

function dimWhileStale({forecast}: DecisionMemoState, content: ElementChild): HTMLElement {
  return dimElementWhenStale(el("div", "", content), isCurrentScenario(forecast.input));
}
