// Names the options of a sheet, and says what each one changes.

import {memoize} from "../../../common/engine/memoize.js";
import {formatCount, lowerFirst} from "../../../common/text/format.js";
import {cloudCommitmentTermLabels, priceBookLabels} from "../../../inputs/catalog/price-books.js";
import type {Catalog} from "../../../inputs/catalog/tables.js";
import {describeScenarioChanges} from "../../../inputs/scenario/describe-changes.js";
import type {ScenarioInput} from "../../../inputs/scenario/fields.js";
import {isHybridFleet} from "../../../inputs/scenario/region-providers.js";
import {completeScenario} from "../../../inputs/scenario/scenario.js";
import {filterCells, isChoice, REGION_ORDER} from "./cells.js";
import {NOTEBOOK_CELL} from "./notebook-cells.js";
import {applyOption, hubRequirements, listUnmet, type Sheet, type SheetOption} from "./sheet.js";

/** What an option's name takes from its plan. */
export interface LayoutTitle {
  /** The name of the layout, such as "Regional with failover". */
  readonly layout: string;
  readonly managementClusters: number;
}

/** The cells that the name of a layout stands for. */
const layoutIds = ["layout", "survive", "globalRegion", REGION_ORDER];

/** Returns a key that is equal for options that differ only in their layout. */
export const identifyFamily = ({changes}: SheetOption): string =>
  JSON.stringify(filterCells(changes, (id) => ![...layoutIds, ...hubRequirements].includes(id)));

/** Names where a plan's management clusters run, such as "new servers" or "AWS". It is "" for a hybrid fleet. */
export function namePlace(input: ScenarioInput, catalog: Catalog): string {
  const scenario = completeScenario(input, catalog);
  if (isHybridFleet(scenario)) return "";
  if (scenario.priceBook !== "onprem") return priceBookLabels[scenario.priceBook];
  return scenario.hosts === "existing" ? "existing hosts" : scenario.bareMetal ? "bare metal" : "new servers";
}

/** One thing in which an option differs from the shared plan. */
export interface OptionChange {
  readonly cell: string;
  readonly text: string;
}

/** Lists what an option changes, with one entry per cell that has an effect. */
export const listOptionChanges = memoize((sheet: Sheet, option: SheetOption, catalog: Catalog): OptionChange[] =>
  Object.keys(option.changes).flatMap((cell) => {
    const without = applyOption(sheet, {...option, changes: filterCells(option.changes, (id) => id !== cell)});
    const phrases = describeScenarioChanges(without.input, applyOption(sheet, option).input, catalog);
    // Another place also has its own prices and price regions, which are not what the option changes.
    const text =
      cell === "place" && phrases.length ? `Runs on ${describePlace(sheet, option, catalog)}` : phrases.join("; ");
    return text ? {cell, text} : [];
  })
);

export function describePlace(sheet: Sheet, option: SheetOption, catalog: Catalog): string {
  const {input} = applyOption(sheet, option);
  const terms = describeTerms(input, catalog);
  return `${namePlace(input, catalog) || "the fleet's providers"}${terms && ` (${terms})`}`;
}

/** Returns a cloud plan's commitment, such as "3-year commitment", or "" for one on premises. */
function describeTerms(input: ScenarioInput, catalog: Catalog): string {
  const {priceBook, commitment} = completeScenario(input, catalog);
  return priceBook === "onprem" ? "" : lowerFirst(cloudCommitmentTermLabels[commitment]);
}

/** Lists an option's choices other than its layout, its place and its approval. */
export const listOtherChoices = (sheet: Sheet, option: SheetOption, catalog: Catalog): string[] =>
  listOptionChanges(sheet, option, catalog).flatMap(({cell, text}) =>
    (isChoice(cell) || NOTEBOOK_CELL.test(cell)) &&
    ![...layoutIds, ...listUnmet(sheet, option), "place", "approval"].includes(cell)
      ? text
      : []
  );

/**
 * Names each option of a sheet. One without a name is called after its layout, and after its place if that is not the
 * first option's. A later option with the same name gets what sets it apart, so that adding one renames no other.
 *
 * @param titles the layout of each option, or `undefined` for one that does not apply
 */
export function nameOptions(sheet: Sheet, titles: readonly (LayoutTitle | undefined)[], catalog: Catalog): string[] {
  const plans = sheet.options.map((option, index) => {
    const {input} = applyOption(sheet, option);
    const title = titles[index];
    const qualifiers = () => [
      formatCount(completeScenario(input, catalog).clusters, "clusters"),
      describeTerms(input, catalog),
      title ? formatCount(title.managementClusters, "management clusters") : "",
      listOtherChoices(sheet, option, catalog)[0] ?? ""
    ];
    return {option, title, place: namePlace(input, catalog), qualifiers};
  });
  const bases = plans.map(({option, title, place}, index) => {
    const layout = title?.layout ?? `Option ${index + 1}`;
    return option.name || (place && place !== plans[0]?.place ? `${layout} on ${place}` : layout);
  });

  const names: string[] = [];
  for (const [index, base] of bases.entries()) {
    const first = bases.indexOf(base);
    const taken = first < index ? plans[first]?.qualifiers() : undefined;
    const qualified = (taken ? (plans[index]?.qualifiers() ?? []) : [])
      .filter((text) => text && !taken?.includes(text))
      .map((text) => `${base} (${text})`);
    names.push(taken ? (qualified.find((name) => !names.includes(name)) ?? `${base} (option ${index + 1})`) : base);
  }
  return names;
}
