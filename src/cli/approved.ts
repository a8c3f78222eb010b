// Reads the saved plan that --approved names.

import {forecastGrowth} from "../lib/analyses/growth/forecast.js";
import {findMissedDeadline} from "../lib/analyses/growth/missed-deadline.js";
import {isSameData} from "../lib/common/engine/memoize-by-value.js";
import {extractSettingsDocument, parseJson} from "../lib/common/text/parse.js";
import {withPriceBooks} from "../lib/inputs/catalog/catalog-prices.js";
import type {Catalog} from "../lib/inputs/catalog/tables.js";
import type {Approval} from "../lib/inputs/scenario/approval.js";
import {withFileCurrency} from "../lib/inputs/scenario/approval-currency.js";
import type {ScenarioInput} from "../lib/inputs/scenario/fields.js";
import {parseScenarioFile, validateScenario} from "../lib/inputs/scenario/file.js";
import {planSchemaId} from "../lib/inputs/scenario/file-version.js";
import {omitResult} from "../lib/inputs/scenario/saved-result.js";
import {completeScenario, resolvePriceBookIds} from "../lib/inputs/scenario/scenario.js";
import {resolveFleetSize} from "../lib/model/plan/prepare.js";
import {keepPlacement} from "../lib/model/plan/saved-counts.js";
import type {CliEnvironment} from "./environment.js";
import {choosesHubs} from "./hub-flags.js";
import {readScenarioText} from "./saved-scenario.js";

/** What an earlier release approved. */
export interface EarlierApprovalClaim {
  /** The settings that it was approved with. */
  readonly input: ScenarioInput;
  /** The workload clusters that the hardware supported then, if the file says. */
  readonly capacity: number | undefined;
}

/** Reads what an approved file's own release said about it. Returns `undefined` if this release wrote the file. */
export async function readEarlierClaim(
  file: string,
  catalog: Catalog,
  files: CliEnvironment
): Promise<EarlierApprovalClaim | undefined> {
  const text = await readScenarioText(file, files);
  const {input, earlierRelease} = parseScenarioFile(text, catalog);
  if (!earlierRelease) return undefined;
  const {schema, summary, lasts} = parseJson(extractSettingsDocument(text)) as {
    schema?: unknown;
    summary?: {capacityClusters?: unknown};
    lasts?: {bought?: unknown};
  };
  const capacity = schema === planSchemaId ? summary?.capacityClusters : lasts?.bought;
  return {input, capacity: typeof capacity === "number" ? capacity : undefined};
}

/** Returns a copy of a scenario in which the file's plan is approved. */
type ApplyApproval = (saved: ScenarioInput) => ScenarioInput;

export interface ApprovedFile {
  readonly approve: ApplyApproval;
  /** Returns a scenario that has this approval, with each region at its approved hub although the fleet has changed. */
  readonly keepHubs: (current: ScenarioInput, flags: ScenarioInput) => ScenarioInput;
}

/**
 * Reads the approval of a scenario file, or approves the plan in a plan file.
 *
 * @throws Error if the file has neither an approval nor a plan.
 */
export async function readApprovedFile(
  file: string,
  catalog: Catalog,
  files: CliEnvironment,
  today: string
): Promise<ApprovedFile> {
  const text = await readScenarioText(file, files);
  const {input} = parseScenarioFile(text, catalog);
  const approve = await readApproval(text, input, file, catalog, files, today);
  const original = resolveFleetSize(approve(omitResult(input)), catalog, today);
  const keepHubs = (current: ScenarioInput, flags: ScenarioInput) =>
    current.keptPlacement?.length || choosesHubs(flags, original)
      ? current
      : {...current, ...keepPlacement(original, current, catalog)};
  return {approve, keepHubs};
}

async function readApproval(
  text: string,
  input: ScenarioInput,
  file: string,
  catalog: Catalog,
  files: CliEnvironment,
  today: string
): Promise<ApplyApproval> {
  const content = parseJson(extractSettingsDocument(text)) as Readonly<Record<string, unknown>>;
  const isPlan = String(content.schema).startsWith("headroom.plan/");

  // A handwritten scenario records no version, so it takes the series estimate that the approved hardware was sized with.
  const {seriesEstimate} = input;
  const sizedWith = seriesEstimate && {seriesEstimate};

  // A plan that adds nothing to an approved plan needs no approval of its own, unless it settles a missed deadline.
  const own = validateScenario({approved: content.approval ?? null}).approved;
  const {approved, owned} = input;
  const renews = async ({date}: Approval) =>
    findMissedDeadline(forecastGrowth(input, await loadPrices(input, catalog, files), date));
  if (approved && !(own && (own.order.length || (await renews(own)))))
    return (saved) => ({...sizedWith, ...saved, approved, ...(owned && {owned})});
  if (!isPlan)
    throw new Error(
      'has no approved plan. Select "Mark as approved" on the Orders page before you save the scenario, or use the output of "headroom plan --format json"'
    );

  // The plan includes the hardware that it started from. Any other hardware is a later correction.
  const record = withFileCurrency(own ?? (await importSavedPlan(content, input, file, catalog, files, today)), input);
  return (saved) => ({...sizedWith, ...saved, approved: record, ...(isSameData(saved.owned, owned) && {owned: null})});
}

async function loadPrices(input: ScenarioInput, tables: Catalog, files: CliEnvironment): Promise<Catalog> {
  return withPriceBooks(tables, await Promise.all(resolvePriceBookIds(input).map((id) => files.book(id))));
}

async function importSavedPlan(
  content: unknown,
  input: ScenarioInput,
  file: string,
  tables: Catalog,
  files: CliEnvironment,
  today: string
): Promise<Approval> {
  const {importApproval} = await import("../importers/saved-plan.js");
  const catalog = await loadPrices(input, tables, files);
  const {approval, assumptions} = importApproval(content, completeScenario(input, catalog), catalog, today);
  for (const assumption of assumptions) files.log(`--approved ${file}: ${assumption}.`);
  return validateScenario({approved: approval}).approved as Approval;
}
