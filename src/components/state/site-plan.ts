// Reads the plan and the price book that `headroom site` writes into each page of a team's site.

import type {Catalog} from "../../lib/inputs/catalog/tables.js";
import type {ScenarioInput} from "../../lib/inputs/scenario/fields.js";
import {
  type AlternativeScenarioInterpretation,
  extractPageSpecificQueryParams,
  hasSizingMethodParameter,
  isPageParameter,
  listQueryParameters,
  parseScenarioQuery
} from "../../lib/inputs/scenario/link.js";
import {lockMachineRatio, mergeSettings} from "../../lib/inputs/scenario/machine-ratio.js";
import {expandRegionShorthands} from "../../lib/inputs/scenario/region-counts.js";
import {findConflictBetweenScenarioFields} from "../../lib/inputs/scenario/scenario.js";
import {findSettingKey} from "../../lib/inputs/scenario/short-forms.js";
import {isSiteBookName} from "../../lib/inputs/scenario/site-plan.js";
import {previewPlan} from "./preview-plan.js";

const findMeta = (name: string) => document.querySelector<HTMLMetaElement>(`meta[name=headroom-${name}]`);

/** Returns the team's plan, or `undefined` if this is not a team's site. */
export function readSitePlan(catalog: Catalog): ScenarioInput | undefined {
  const query = findMeta("plan")?.content;
  return query ? previewPlan(parseScenarioQuery(query, catalog).input, catalog) : undefined;
}

/** Returns the baseline and the options of a saved web page as link parameters, or "". */
export const readSiteComparison = (): string => extractPageSpecificQueryParams(findMeta("plan")?.content ?? "");

/** Returns whether a query has a plan of its own, which replaces the team's plan or the example. */
export function hasLinkedPlan(query: string): boolean {
  // In the first release's links, page options alone meant the default plan. That release had no team sites.
  const impliesPlan = (name: string) => isPageParameter(name) && (name.startsWith("g.") || !findMeta("plan"));
  return listQueryParameters(query).some(([name]) => name === "v" || findSettingKey(name) || impliesPlan(name));
}

/** Offers to apply the settings of a handwritten link, such as "?clusters=500", to the team's plan. */
export function offerSitePlan(query: string, catalog: Catalog): AlternativeScenarioInterpretation[] {
  const sitePlan = readSitePlan(catalog);
  if (!sitePlan || new URLSearchParams(query).has("v") || hasSizingMethodParameter(query)) return [];

  const changes = parseScenarioQuery(query, catalog).input;
  const input = mergeSettings(lockMachineRatio(expandRegionShorthands(sitePlan)), changes);
  if (findConflictBetweenScenarioFields(input)) return [];

  const note = "This link uses Headroom's defaults for the settings that it omits";
  return [{input, note, buttonLabel: "Use this site's settings", fileProperty: ""}];
}

export const hasSiteBook = (): boolean => findMeta("book") !== null;

/** Returns the text of the site's price book, or `undefined` if it has none with that name. */
export function readSiteBook(name: string): string | undefined {
  const book = findMeta("book");
  return book?.dataset.name === name ? book.content : undefined;
}

/** Offers the site's price book to a scenario that was saved with an earlier version of it. */
export function offerCurrentSiteBook(input: ScenarioInput): AlternativeScenarioInterpretation[] {
  const ownBook = findMeta("book")?.dataset.name;
  if (!ownBook || input.ownBook === ownBook || !isSiteBookName(input.ownBook ?? "")) return [];

  return [
    {
      input: {...input, ownBook},
      note: "This site's price book has changed since this plan was saved, so the plan uses the built-in prices",
      buttonLabel: "Use the current price book",
      fileProperty: `"ownBook": ${JSON.stringify(ownBook)}`
    }
  ];
}
