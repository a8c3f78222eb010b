// Reads the plan and the price book that `headroom site` writes into each page of a team's site.

import type {Catalog} from "../../lib/inputs/catalog/tables.js";
import type {ScenarioInput} from "../../lib/inputs/scenario/fields.js";
import {type AlternativeScenarioInterpretation, parseScenarioQuery} from "../../lib/inputs/scenario/link.js";
import {isSiteBookName} from "../../lib/inputs/scenario/site-plan.js";

const findMeta = (name: string) => document.querySelector<HTMLMetaElement>(`meta[name=headroom-${name}]`);

/** Returns the team's plan, or `undefined` if this is not a team's site. */
export function readSitePlan(catalog: Catalog): ScenarioInput | undefined {
  const query = findMeta("plan")?.content;
  return query ? parseScenarioQuery(query, catalog).input : undefined;
}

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
