// Turns a list of options and suggestions into the columns of the comparison sheet, with figures from a worker.

import {describePlace, identifyFamily, listOtherChoices, nameOptions} from "../../lib/analyses/compare/sheet/names.js";
import {
  applyOption,
  describeUnmet,
  findOption,
  findUnsurvived,
  hasCopiedApproval,
  listOwnFacts,
  type SheetOption
} from "../../lib/analyses/compare/sheet/sheet.js";
import {survivedFailureLabels} from "../../lib/analyses/designs/assessment/survival.js";
import type {ColumnFigures} from "../../lib/analyses/queries/column.js";
import {getDisplayCurrency} from "../../lib/common/text/currency.js";
import {formatCount, formatList, upperFirst} from "../../lib/common/text/format.js";
import {cloudCommitmentTermLabels} from "../../lib/inputs/catalog/price-books.js";
import type {Scenario, ScenarioInput} from "../../lib/inputs/scenario/fields.js";
import {listFleetPriceBookIds} from "../../lib/inputs/scenario/region-providers.js";
import {listRegionNames} from "../../lib/inputs/scenario/region-references.js";
import {completeScenario} from "../../lib/inputs/scenario/scenario.js";
import type {Column, ComparisonSheet} from "../../lib/outputs/sheet/columns.js";
import {getSheet, resolveVariant, type Variant} from "../state/options.js";
import type {ScenarioStore} from "../state/store.js";
import {ask} from "../workers/ask.js";

/** What a page wants as a column. It holds no figures, so it stays valid while the fleet changes. */
export interface ColumnRequest extends Variant {
  /** It is unique on the page. */
  readonly key: string;
  readonly isRecommended?: boolean;
  /** The name of a place, for a sheet whose columns are places. */
  readonly place?: string;
}

export interface PageColumn extends Column {
  readonly request: ColumnRequest;
  readonly input: ScenarioInput;
  /** The ID of the document's option, or `undefined` if the column is a suggestion or the only plan. */
  readonly storedId: number | undefined;
}

export type PageSheet = ComparisonSheet<PageColumn>;

let chosenRegion = "";

/** Sets the region whose failure the page's sheets show. */
export function chooseFailedRegion(name: string): void {
  chosenRegion = name;
}

function getFailedRegion({value}: ScenarioStore): string {
  const names = listRegionNames(value);
  // It stays when an option moves its home, or every other column would seem to change.
  if (!names.includes(chosenRegion)) chosenRegion = names[0] ?? "";
  return chosenRegion;
}

/** Lists the document's own options. */
export const listOptionColumns = (store: ScenarioStore): ColumnRequest[] =>
  getSheet(store).options.map(({id}) => ({key: `option-${id}`, optionId: id}));

/**
 * Calculates the columns for the plan on screen.
 *
 * @param channel distinguishes the calls that can wait at the same time
 * @param isStep whether this is a step of a drag. It skips the failures, and keeps columns that have become the same plan.
 */
export async function loadSheet(
  store: ScenarioStore,
  requests: readonly ColumnRequest[],
  channel: string,
  isStep = false
): Promise<PageSheet> {
  const {catalog, value} = store;
  const stored = getSheet(store);
  const failedRegion = getFailedRegion(store);

  // Suggestions join a copy of the sheet, so that they get the prices and the names that they would have as options.
  let sheet = stored;
  const resolved = requests
    .filter(({optionId}) => findOption(stored, optionId))
    .map((request) => {
      const addition = resolveVariant(store, request, sheet);
      sheet = addition.sheet;
      return {request, id: addition.option.id};
    })
    .filter(({id}, index, all) => isStep || all.findIndex((other) => other.id === id) === index);

  const loaded = await Promise.all(
    resolved.map(async ({request, id}) => {
      const option = findOption(sheet, id) as SheetOption;
      const applied = applyOption(findOption(stored, id) ? stored : sheet, option);
      const input = id === stored.selected ? value : applied.input;
      const args: [region?: string] = isStep ? [] : [failedRegion];
      const options = {args, channel: channel + request.key, isTransient: isStep};
      const figures = applied.problem ? undefined : await ask("column", input, options);
      return {request, option, input, problem: applied.problem, figures};
    })
  );

  const titles = sheet.options.map((option) => loaded.find((each) => each.option.id === option.id)?.figures);
  const names = nameOptions(sheet, titles, catalog);
  const hasPlaces = new Set(loaded.map(({option}) => describePlace(sheet, option, catalog))).size > 1;
  const columns = loaded.map(({option, ...column}, index): PageColumn => {
    const {request, input, figures} = column;
    const scenario = completeScenario(input, catalog);
    const description = figures && (request.place ? describeTerms(figures, scenario) : describeLayout(figures, option));
    const unsurvived = findUnsurvived(sheet, option);
    const isFirst = loaded.findIndex((other) => other.option.id === option.id) === index;
    const name = option.name || request.place || (names[sheet.options.indexOf(option)] ?? "");
    return {
      ...column,
      name,
      family: identifyFamily(option),
      caption: [
        hasPlaces && !request.place && upperFirst(describePlace(sheet, option, catalog)),
        ...listOtherChoices(sheet, option, catalog),
        description && !name.startsWith(description) && description
      ]
        .filter(Boolean)
        .join(". ")
        .replace(/(?<=\d)\. (?=\d)/g, "; "), // "90. 1 management cluster" would read as 90.1.
      isSelected: option.id === stored.selected && isFirst,
      isRecommended: Boolean(request.isRecommended),
      ownFacts: listOwnFacts(sheet, option),
      unsurvived: unsurvived ? survivedFailureLabels[unsurvived] : "",
      unmet: describeUnmet(sheet, option),
      isVariant: !findOption(stored, option.id) || hasCopiedApproval(stored, option),
      storedId: store.sheet && findOption(stored, option.id)?.id
    };
  });

  const scenario = completeScenario(value, catalog);
  const hasWan = columns.some(({input}) => listFleetPriceBookIds(completeScenario(input, catalog)).includes("onprem"));
  return {
    columns,
    currency: getDisplayCurrency(value),
    regions: listRegionNames(value),
    failedRegion,
    wanPrice: hasWan ? scenario.wanPrice : undefined
  };
}

/** An option that the user named needs the failover that a layout's name states. */
function describeLayout(figures: ColumnFigures, {name}: SheetOption): string {
  const reserve = name && figures.level !== "none" && `sized for the loss of ${survivedFailureLabels[figures.level]}`;
  return [describeHubs(figures), reserve].filter(Boolean).join(", ");
}

function describeHubs({hubs, counts, managementClusters}: ColumnFigures): string {
  if (Object.keys(counts).length < 2) return formatCount(managementClusters, "management clusters");
  if (hubs.length === Object.keys(counts).length) return "A hub in each region";
  return hubs.length > 2 ? `${hubs.length} hubs` : `${hubs.length > 1 ? "Hubs" : "One hub"} in ${formatList(hubs)}`;
}

function describeTerms({cost}: ColumnFigures, scenario: Scenario): string {
  if (!cost?.priceRegions.length) return "On premises";
  const terms = `${cloudCommitmentTermLabels[scenario.commitment]} in ${formatList(cost.priceRegions)}`;
  return upperFirst([terms, cost.money.discount].filter(Boolean).join(", "));
}
