// Says whether the baseline's order holds in a what-if, and gives the reasons for its largest changes.

import type {OrderVerdict} from "../../lib/analyses/growth/baseline-order.js";
import {findChangedSettings} from "../../lib/inputs/scenario/describe-changes.js";
import {createApplyButton} from "../designs/apply-button.js";
import {dimElementWhenStale, el, type UpdatablePageSection} from "../dom.js";
import {isCurrentScenario, isScenarioSettled, waitUntilScenarioSettles} from "../page-scenario.js";
import type {PlanRenderContext} from "../state/live-plan.js";
import {ask} from "../workers/ask.js";

interface ReasonsState {
  readonly live: PlanRenderContext;
  readonly baseline: PlanRenderContext;
}

/** Creates the list of reasons. It stays as it is, dimmed, until a slider is released, so the page below holds still. */
export function createReasonsSection(): UpdatablePageSection<ReasonsState> {
  const element = dimElementWhenStale(el("div", "reasons"));
  let latest: ReasonsState | undefined;

  async function show(state: ReasonsState): Promise<void> {
    latest = state;
    element.ariaBusy = "true";
    if (!isScenarioSettled()) await waitUntilScenarioSettles(undefined);
    await waitForSliderRelease();

    const {live, baseline} = state;
    const isOutdated = () => state !== latest || !isCurrentScenario(live.input) || live.isProvisional;
    if (isOutdated()) return;

    const reasons = live.input === baseline.input ? [] : await renderReasons(state);
    if (isOutdated()) return;
    element.replaceChildren(...reasons);
    element.ariaBusy = null;
  }
  return {element, show};
}

const loadReasons = () => import("../../lib/analyses/compare/reasons/reasons.js");

/** The code loads with the first what-if. If it cannot, the page does without reasons until the next one. */
async function renderReasons({live, baseline}: ReasonsState): Promise<HTMLElement[]> {
  const loaded = await Promise.all([
    loadReasons(),
    ask("ledger", baseline.input, {channel: "baseline"}),
    ask("ledger", live.input),
    judgeOrder({live, baseline}),
    // A later request would wait behind the design search.
    offerBaselineServer({live, baseline}).catch(() => undefined)
  ]).catch(() => undefined);
  if (!loaded) return [];

  const [{explainChanges}, before, after, verdict, offer] = loaded;
  const lines = explainChanges(
    {bomPlan: baseline.bomPlan, ledger: before},
    {bomPlan: live.bomPlan, ledger: after},
    live.currency,
    verdict !== undefined
  ).map(({change, cause}) => el("p", "", el("b", "", `${change}:`), ` ${cause}.`));
  if (verdict) lines.unshift(el("p", "order-verdict", el("b", "", verdict.cover), verdict.next && ` ${verdict.next}`));
  if (offer) lines[0]?.append(offer);
  return lines;
}

/** Resolves to a button that keeps the baseline's server model, or to `undefined` if there is none to offer. */
async function offerBaselineServer({live, baseline}: ReasonsState): Promise<HTMLElement | undefined> {
  const kept = (await loadReasons()).keepServer(baseline.bomPlan, live.bomPlan);
  if (!kept) return undefined;

  const offer = await ask("offer", live.input, {args: [kept.changes], channel: "keep-server", worker: "forecast"});
  if (!offer || offer.design.fault) return undefined;

  const button = createApplyButton(kept.label, kept.label, kept.changes, live.input, "text-link");
  return el("span", "screen-only", " ", button, ` (${offer.shortPrice}).`);
}

/** Resolves to `undefined` if the what-if changes nothing that the order depends on, or has an approval of its own. */
async function judgeOrder({live: {input, catalog}, baseline}: ReasonsState): Promise<OrderVerdict | undefined> {
  const changed = findChangedSettings(baseline.input, input, catalog);
  if (changed.every((key) => key === "name" || key === "currency")) return undefined;
  if (changed.includes("approved") || changed.includes("owned")) return undefined;
  return ask("orderVerdict", input, {args: [await ask("baselineOrder", baseline.input)]});
}

async function waitForSliderRelease(): Promise<void> {
  while (document.querySelector("input[type=range]:active")) await new Promise((resolve) => setTimeout(resolve, 100));
}
