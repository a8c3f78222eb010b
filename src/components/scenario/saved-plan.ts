// Opens a saved plan on the page, and reports what has changed since it was saved.

import {parseComparison, parseMemo} from "../../lib/analyses/compare/document.js";
import {editSheet} from "../../lib/analyses/compare/sheet/edit.js";
import type {SavedCopy} from "../../lib/analyses/compare/sheet/migrate.js";
import type {Sheet} from "../../lib/analyses/compare/sheet/sheet.js";
import {parseSheet} from "../../lib/analyses/compare/sheet/stored.js";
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
import {previewPlan} from "../state/preview-plan.js";
import {rememberResult} from "../state/results.js";
import type {ScenarioStore} from "../state/store.js";
import {getTodayIsoDate} from "../state/today.js";
import {type ParsedScenarioUrl, writeDocumentToUrl} from "../state/url.js";
import {ask} from "../workers/ask.js";

/**
 * Gives the scenario and the baseline of the page's link their saved management clusters and their options, and
 * returns the scenario's saved result. If that fails, they stay as they are, and the page's cells report the cause.
 */
export async function openLinkedPlan(
  store: ScenarioStore,
  linked: ParsedScenarioUrl
): Promise<UnsealedResult | undefined> {
  const result = await keepLinkedClusters(store, linked);
  const sheet = await migrateOptions(store, store.value, store.baseline, linked.copies);
  if (sheet) store.reopen(store.value, store.baseline, sheet);
  return result;
}

/** Resolves to the sheet of an earlier release's options. Its code loads only if there are any. */
async function migrateOptions(
  store: ScenarioStore,
  plan: ScenarioInput,
  baseline: ScenarioInput,
  copies: readonly SavedCopy[]
): Promise<Sheet | undefined> {
  return copies.length
    ? (await import("../state/saved-copies.js")).openCopies(store, plan, baseline, copies)
    : undefined;
}

async function keepLinkedClusters(
  store: ScenarioStore,
  linked: ParsedScenarioUrl
): Promise<UnsealedResult | undefined> {
  const {input, baseline} = linked;
  const {catalog, value} = store;
  if (!input.saved && !baseline.saved && !linked.lostRecord?.isAbsent) return undefined;
  try {
    const opened = await openPlan(input, catalog, linked);
    const other = baseline === input ? opened : await openPlan(baseline, catalog, linked);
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
 * document stay, and follow its plan.
 */
export async function loadPlan(
  store: ScenarioStore,
  parsed: ScenarioWithAlternatives,
  message: string,
  show: ShowNotice
): Promise<string[]> {
  const {catalog} = store;
  const saved = resolveFleetSize(parsed.input, catalog, getTodayIsoDate());
  const {baseline, sheet: text, copies, problems} = parseComparison(parsed.comparison ?? "", catalog);
  const open = (plan: ScenarioInput) => openPlan(plan, catalog, parsed).catch(() => ({input: plan, result: undefined}));
  const {input, result} = await open(saved);
  const other = baseline && (await open(baseline));
  const release = parsed.earlierRelease && (await describeRelease(input, parsed.earlierRelease, catalog));
  const read = text ? parseSheet(text, previewPlan(saved, catalog), store.sheetContext) : undefined;
  const sheet = read?.sheet
    ? editSheet(read.sheet, input, store.sheetContext, {isOwn: true})
    : await migrateOptions(store, input, other?.input ?? input, copies);

  store.replace(input, [message, release, describeKeptCount(saved, input)].filter(Boolean).join(" "), {
    baseline: other?.input ?? input,
    memo: parseMemo(parsed.comparison ?? ""),
    sheet
  });
  if (other?.result) rememberResult(store.baseline, other.result);
  if (result) rememberResult(store.value, result);
  writeDocumentToUrl(store);
  if (result) reportChanges(store, result, show);
  return [...problems, ...(read?.problems ?? [])];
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
    if (new URLSearchParams(readQuery()).has("saved")) writeDocumentToUrl(store);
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
