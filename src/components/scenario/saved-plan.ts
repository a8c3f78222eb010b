// Opens a saved plan on the page, and reports what has changed since it was saved.

import {parseComparison, parseMemo} from "../../lib/analyses/compare/workbook.js";
import {describeKeptCount} from "../../lib/analyses/saved/count-notices.js";
import {isSameData} from "../../lib/common/engine/memoize-by-value.js";
import {getDisplayCurrency} from "../../lib/common/text/currency.js";
import type {Catalog} from "../../lib/inputs/catalog/tables.js";
import {describeEarlierRelease, type EarlierReleaseResults} from "../../lib/inputs/scenario/earlier-release.js";
import type {ScenarioInput} from "../../lib/inputs/scenario/fields.js";
import type {ScenarioWithAlternatives} from "../../lib/inputs/scenario/link.js";
import type {UnsealedResult} from "../../lib/inputs/scenario/saved-result.js";
import {resolveFleetSize} from "../../lib/model/plan/prepare.js";
import {readQuery} from "../state/address.js";
import {loadPricesAndComputePlan} from "../state/live-plan.js";
import {openPlan} from "../state/open-plan.js";
import {rememberResult} from "../state/results.js";
import type {ScenarioStore} from "../state/store.js";
import {getTodayIsoDate} from "../state/today.js";
import {type ParsedScenarioUrl, writeWorkbookToUrl} from "../state/url.js";
import {ask} from "../workers/ask.js";

/**
 * Gives the scenario and the baseline of the page's link their saved management clusters, and returns the scenario's
 * saved result. If that fails, they stay as they are, and the page's cells report the cause.
 */
export async function openLinkedPlan(
  store: ScenarioStore,
  {input, baseline}: ParsedScenarioUrl
): Promise<UnsealedResult | undefined> {
  const {catalog, value} = store;
  if (!input.saved && !baseline.saved) return undefined;
  try {
    const opened = await openPlan(input, catalog);
    const other = baseline === input ? opened : await openPlan(baseline, catalog);
    if (store.value !== value) return undefined;

    const isSame = isSameData([opened.input, other.input], [store.value, store.baseline]);
    if (other.result) rememberResult(isSame ? store.baseline : other.input, other.result);
    if (opened.result) rememberResult(isSame ? store.value : opened.input, opened.result);
    if (!isSame) store.reopen(opened.input, other.input);
    return opened.result;
  } catch {
    return undefined;
  }
}

/**
 * Opens a file or a stored plan, and returns the problems of its baseline and options. If it has no options, those of the
 * workbook stay, so that files can be compared.
 */
export async function loadPlan(
  store: ScenarioStore,
  parsed: ScenarioWithAlternatives,
  message: string,
  show: ShowNotice
): Promise<string[]> {
  const {catalog} = store;
  const saved = resolveFleetSize(parsed.input, catalog, getTodayIsoDate());
  const {baseline, options, problems} = parseComparison(parsed.comparison ?? "", catalog);
  const open = (plan: ScenarioInput) => openPlan(plan, catalog).catch(() => ({input: plan, result: undefined}));
  const {input, result} = await open(saved);
  const other = baseline && (await open(baseline));
  const release = parsed.earlierRelease && (await describeRelease(input, parsed.earlierRelease, catalog));

  store.replace(input, [message, release, describeKeptCount(saved, input)].filter(Boolean).join(" "), {
    baseline: other?.input ?? input,
    memo: parseMemo(parsed.comparison ?? ""),
    ...(options.length > 0 && {options})
  });
  if (other?.result) rememberResult(store.baseline, other.result);
  if (result) rememberResult(store.value, result);
  writeWorkbookToUrl(store);
  if (result) reportChanges(store, result, show);
  return problems;
}

/** Costs are left out if the prices cannot be loaded. */
async function describeRelease(input: ScenarioInput, saved: EarlierReleaseResults, tables: Catalog): Promise<string> {
  const live = saved.monthlyUsd !== undefined && (await loadPricesAndComputePlan(tables, input).catch(() => {}));
  return describeEarlierRelease(saved, live ? live.plan.cost?.month.plan : undefined, getDisplayCurrency(input));
}

/** Displays a notice, or removes it. */
type ShowNotice = (notice?: HTMLElement) => void;

/**
 * Compares the store's scenario with the result that it was saved with. While the hardware differs, the address keeps
 * the saved result, so that the next page shows the notice too.
 */
export async function reportChanges(store: ScenarioStore, saved: UnsealedResult, show: ShowNotice): Promise<void> {
  const input = store.value;
  const current = await ask("result", input, {channel: "opened"}).catch(() => undefined);
  const isSame = isSameData(saved.hardware, current?.hardware) && saved.tco === current?.tco;
  if (!current || isSame || store.value !== input) return;

  const accept = () => {
    rememberResult(input, current);
    show();
    if (new URLSearchParams(readQuery()).has("saved")) writeWorkbookToUrl(store);
  };
  const {compareWithSaved} = await import("./saved-changes.js");
  const {notice, cost} = await compareWithSaved(store, saved, current.tco, accept);
  if (store.value !== input) return;
  if (!notice) {
    accept();
    if (cost) store.notify(cost);
    return;
  }

  show(notice);
  const stop = store.on("change", () => {
    stop();
    show();
  });
}
