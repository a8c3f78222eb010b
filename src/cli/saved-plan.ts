// Opens a saved plan with its management clusters, and reports what has changed since it was saved.

import {forecastGrowth} from "../lib/analyses/growth/forecast.js";
import {describeTcoChange, findHardwareChanges} from "../lib/analyses/saved/changes.js";
import {describeKeptCount, describeLostRecord} from "../lib/analyses/saved/count-notices.js";
import {getDisplayCurrency} from "../lib/common/text/currency.js";
import {withPriceBooks} from "../lib/inputs/catalog/catalog-prices.js";
import {describeEarlierRelease, type EarlierReleaseResults} from "../lib/inputs/scenario/earlier-release.js";
import type {ScenarioInput} from "../lib/inputs/scenario/fields.js";
import type {ScenarioWithAlternatives} from "../lib/inputs/scenario/link.js";
import {locateRegions} from "../lib/inputs/scenario/locate.js";
import {findResult, hasSameResult, omitResult} from "../lib/inputs/scenario/saved-result.js";
import {resolvePriceBookIds} from "../lib/inputs/scenario/scenario.js";
import {planBom} from "../lib/model/plan/bom-plan.js";
import {type PreparedScenario, prepareScenario, resolveFleetSize} from "../lib/model/plan/prepare.js";
import {findKeptSettings, keepPlacement, recallClusters} from "../lib/model/plan/saved-counts.js";
import {listFlags} from "../lib/outputs/flags-to-add.js";
import {choosesHubs} from "./hub-flags.js";
import type {CliInvocation} from "./invocation.js";

/**
 * Returns the settings of a file or link, with the management clusters that it was saved with.
 *
 * @param label identifies the file in messages
 */
export async function openSavedScenario(
  read: ScenarioWithAlternatives,
  label: string,
  call: CliInvocation
): Promise<ScenarioInput> {
  const {catalog: tables, files, today} = call;
  const parsed = {...read, input: locateRegions(read.input, call.findPlace, tables).input};
  const log = (message: string) => message && files.log(`${label}: ${message}`);
  const saved = resolveFleetSize(parsed.input, tables, today);
  if (!saved.saved && !parsed.earlierRelease && !parsed.lostRecord) return parsed.input;

  // A price file can be for the provider that a flag selects, so only an unchanged plan is opened with it.
  const settings = omitResult(parsed.input);
  const isUnchanged = !changesPlan(settings, saved, call);
  const catalog = isUnchanged ? await call.loadPricedCatalog(saved) : (await withListPrices(saved, call)).catalog;
  const result = findResult(saved, catalog);
  const keepsCount = isUnchanged || !choosesCount(call);
  const clusters = result ?? recallClusters(saved, parsed, catalog);
  const kept = clusters && findKeptSettings(omitResult(saved), clusters, catalog);
  const opened = {...omitResult(saved), ...kept};

  if (parsed.earlierRelease) log(await describeRelease(opened, parsed.earlierRelease, call));
  if (keepsCount) log(describeKeptCount(saved, opened));
  if (keepsCount && parsed.lostRecord) {
    const lost = describeLostRecord(parsed.lostRecord, opened, catalog);
    log(lost && parsed.lostRecord.isAbsent ? `${lost} The flag is --management-clusters.` : lost);
  }
  if (result && isUnchanged) {
    const changes = findHardwareChanges(result, planBom(opened, catalog), catalog);
    for (const sentence of changes?.sentences ?? []) log(sentence);
    if (changes) log(`To keep the saved hardware, add ${listFlags(changes.lock, call.command.input).join(" ")}`);
    const tco = result.tco === undefined ? undefined : forecastGrowth(opened, catalog, today).money?.tco;
    log(describeTcoChange(result, tco, opened, catalog));
  }
  if (!keepsCount) return settings;

  const restored = {...settings, ...kept};
  if (isUnchanged || !updatesFleet(call, restored)) return restored;

  const updated = await withListPrices(call.withFlags(restored), call);
  const placed = {...restored, ...keepPlacement(opened, updated.input, updated.catalog)};
  log(describeKeptCount(restored, placed));
  return placed;
}

function changesPlan(settings: ScenarioInput, saved: ScenarioInput, call: CliInvocation): boolean {
  const {snapshots, command, catalog} = call;
  if (snapshots.length || command.scaleTier || command.name === "sweep") return true;
  return !hasSameResult(call.withFlags(settings), saved, catalog);
}

/** Returns whether the command line changes the size of the regions, and leaves their hubs to Headroom. */
function updatesFleet({command: {input}}: CliInvocation, saved: ScenarioInput): boolean {
  return (input.classes ?? input.clusters ?? input.regionClusters) !== undefined && !choosesHubs(input, saved);
}

/** Returns whether the command line decides the number of management clusters itself. */
function choosesCount({command: {input, approvedFile, name, scaleTier}, snapshots}: CliInvocation): boolean {
  const isChosen = input.managementClusters ?? input.minManagementClusters ?? input.layout ?? approvedFile ?? scaleTier;
  return isChosen !== undefined || snapshots.length > 0 || name === "sweep";
}

export async function withListPrices(
  input: ScenarioInput,
  {catalog, files, today}: CliInvocation
): Promise<PreparedScenario> {
  const books = await Promise.all(resolvePriceBookIds(input).map((id) => files.book(id)));
  return prepareScenario(input, withPriceBooks(catalog, books), today);
}

/** The current cost ignores all flags, so that it differs only by the release. */
async function describeRelease(
  input: ScenarioInput,
  saved: EarlierReleaseResults,
  call: CliInvocation
): Promise<string> {
  const catalog = saved.monthlyUsd !== undefined && (await withListPrices(input, call)).catalog;
  const usd = catalog ? planBom(input, catalog).ordered.cost?.month.plan : undefined;
  return describeEarlierRelease(saved, usd, getDisplayCurrency(input));
}
