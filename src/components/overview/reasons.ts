// Says whether the baseline's order holds in a what-if, and gives the reasons for its largest changes.

import {Generators} from "observablehq:stdlib";
import type {OrderVerdict} from "../../lib/analyses/growth/baseline-order.js";
import {findChangedSettings} from "../../lib/inputs/scenario/describe-changes.js";
import {createApplyButton} from "../designs/apply-button.js";
import {dimElementWhenStale, el, type UpdatablePageSection} from "../dom.js";
import {renderGuideLink} from "../guide/link.js";
import {whenPageIsIdle} from "../idle.js";
import {isCurrentScenario, isScenarioSettled, waitUntilScenarioSettles} from "../page-scenario.js";
import type {BackgroundCalculationResult, PlanRenderContext} from "../state/live-plan.js";
import {ask} from "../workers/ask.js";

interface ReasonsState {
  readonly live: PlanRenderContext;
  readonly baseline: PlanRenderContext;
}

type Verdict = BackgroundCalculationResult<OrderVerdict | undefined> | undefined;

interface ReasonsSection extends UpdatablePageSection<ReasonsState> {
  /** Yields whether the baseline's order holds, for the lead. */
  readonly verdicts: AsyncGenerator<Verdict>;
}

interface Reasons {
  readonly reasons?: HTMLElement[];
  readonly verdict?: Promise<OrderVerdict | undefined>;
}

/** Creates the list of reasons. It stays as it is, dimmed, until a slider is released, so the page below holds still. */
export function createReasonsSection(): ReasonsSection {
  const list = dimElementWhenStale(el("div", "reasons"));
  const element = el("div", {class: "card", hidden: ""}, el("h2", "", "What changed"), list);
  let report = (_verdict: Verdict) => {};
  const verdicts = Generators.observe<Verdict>((notify) => {
    report = notify;
    notify(undefined);
    return () => {};
  });
  let latest: ReasonsState | undefined;

  async function show(state: ReasonsState): Promise<void> {
    latest = state;
    list.ariaBusy = "true";
    if (!isScenarioSettled()) await waitUntilScenarioSettles(undefined);
    await waitForSliderRelease();

    const {live, baseline} = state;
    const isOutdated = () => state !== latest || !isCurrentScenario(live.input) || live.isProvisional;
    if (isOutdated()) return;

    const {reasons = [], verdict} = live.input === baseline.input ? {} : await renderReasons(state);
    if (isOutdated()) return;
    list.replaceChildren(...reasons);
    list.ariaBusy = null;
    element.hidden = !reasons.length;
    Promise.resolve(verdict).then((value) => isOutdated() || report({...live, value}));

    // A drag displaces the baseline's forecast in the worker, so the page keeps what a what-if needs of it.
    if (live.input !== baseline.input) return;
    await whenPageIsIdle();
    if (!isOutdated()) await Promise.allSettled([askLedger(baseline), ask("baselineOrder", baseline.input)]);
  }
  return {element, show, verdicts};
}

const loadReasons = () => import("../../lib/analyses/compare/reasons/reasons.js");
const askLedger = (baseline: PlanRenderContext) => ask("ledger", baseline.input, {channel: "baseline"});

/** The code loads with the first what-if. If it cannot, the page does without reasons until the next one. */
async function renderReasons(state: ReasonsState): Promise<Reasons> {
  const {live, baseline} = state;
  const loading = Promise.all([loadReasons(), askLedger(baseline), ask("ledger", live.input)]);
  // Later requests would wait behind the design search.
  const verdict = affectsOrder(state) ? judgeOrder(state).catch(() => undefined) : undefined;
  const offer = offerBaselineServer(state).catch(() => undefined);
  const loaded = await loading.catch(() => undefined);
  if (!loaded) return {};

  const [{alignHorizon, explainChanges}, before, after] = loaded;
  const aligned = alignHorizon(baseline.input, before, after);
  const alignedBaseline = aligned && (await ask("ledger", aligned, {channel: "aligned"}).catch(() => undefined));
  const lines = explainChanges(
    {bomPlan: baseline.bomPlan, ledger: before},
    {bomPlan: live.bomPlan, ledger: after, alignedBaseline},
    live.currency,
    verdict !== undefined
  ).map(({change, cause}) => el("p", "", el("b", "", `${change}:`), ` ${cause}.`));
  if (live.plan.scenario.basis !== baseline.plan.scenario.basis) lines[0]?.append(" ", renderGuideLink());
  if (verdict) return {reasons: [renderVerdict(verdict, offer), ...lines], verdict};

  lines[0]?.append((await offer) ?? "");
  return {reasons: lines};
}

/** The verdict takes a second forecast, so its line fills in after the reasons. */
function renderVerdict(
  pending: Promise<OrderVerdict | undefined>,
  pendingOffer: Promise<HTMLElement | undefined>
): HTMLElement {
  const line = el("p", "order-verdict", "Checking the baseline's order…");
  Promise.all([pending, pendingOffer]).then(([verdict, offer = ""]) => {
    if (!verdict) return line.remove();
    line.replaceChildren(el("b", "", verdict.cover), verdict.next && ` ${verdict.next}`, offer);
    line.ariaBusy = null;
  });
  return dimElementWhenStale(line, false);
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

/** Returns whether the what-if changes something that the baseline's order depends on, and has no approval of its own. */
function affectsOrder({live: {input, catalog}, baseline}: ReasonsState): boolean {
  const changed = findChangedSettings(baseline.input, input, catalog);
  if (changed.includes("approved") || changed.includes("owned")) return false;
  return changed.some((key) => key !== "name" && key !== "currency");
}

async function judgeOrder({live, baseline}: ReasonsState): Promise<OrderVerdict> {
  return ask("orderVerdict", live.input, {args: [await ask("baselineOrder", baseline.input)]});
}

async function waitForSliderRelease(): Promise<void> {
  while (document.querySelector("input[type=range]:active")) await new Promise((resolve) => setTimeout(resolve, 100));
}
