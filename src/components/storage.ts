import type {Catalog} from "../lib/catalog/tables.js";
import {formatScenarioName} from "../lib/compare/comparison.js";
import {plan} from "../lib/plan/plan.js";
import type {ScenarioInput} from "../lib/scenario/fields.js";
import {
  addSavedScenario,
  parseSavedScenarios,
  type SavedScenarios,
  serializeSavedScenarios
} from "../lib/scenario/file.js";
import {formatLink} from "../lib/scenario/link.js";

type Storage = "localStorage" | "sessionStorage";

/** A text kept in this browser, or in this tab; empty where nothing is kept or the browser keeps nothing. */
export function remembered(key: string, storage: Storage = "localStorage"): string {
  try {
    return window[storage].getItem(`headroom.${key}`) ?? "";
  } catch {
    return ""; // private windows of some browsers refuse access
  }
}

/** Keeps a text, or forgets it where it is undefined, and says whether the browser did so. */
export function remember(key: string, text: string | undefined, storage: Storage = "localStorage"): boolean {
  try {
    if (text === undefined) window[storage].removeItem(`headroom.${key}`);
    else window[storage].setItem(`headroom.${key}`, text);
    return true;
  } catch {
    return false; // refused, or full: the page works, and forgets
  }
}

export const savedBook = (name: string) => remembered(`book.${name}`);
export const deleteBook = (name: string) => remember(`book.${name}`, undefined);

/** @throws Error where the browser keeps nothing, or has no room */
export function saveBook(name: string, text: string): void {
  if (!remember(`book.${name}`, text))
    throw new Error(
      "browser storage is full or blocked. Allow this site to store data, or import a smaller price book"
    );
}

const SCENARIOS_KEY = "saved";
/** Where a text that is no list is put before a list is written in its place. */
const ASIDE = "saved.unread";

export function savedScenarios(): SavedScenarios {
  return parseSavedScenarios(remembered(SCENARIOS_KEY));
}

/** @throws Error where the browser keeps nothing, or has no room */
export function saveScenarios(saved: SavedScenarios): void {
  const before = remembered(SCENARIOS_KEY);
  const isSafe = !parseSavedScenarios(before).problem || remember(ASIDE, before);
  if (!isSafe || !remember(SCENARIOS_KEY, serializeSavedScenarios(saved)))
    throw new Error(
      "browser storage is full or blocked. Allow this site to store data, or save the scenario as a file"
    );
}

/**
 * Keeps one more scenario under its name, or under its size and layout, and says how it is called.
 *
 * @throws Error as above, or where there are as many as are kept
 */
export function saveScenario(input: ScenarioInput, catalog: Catalog): string {
  const name = formatScenarioName(plan(input, catalog));
  const query = formatLink(input, catalog);
  const next = addSavedScenario(savedScenarios(), {name, query});
  saveScenarios(next);
  return next.scenarios.findLast((saved) => saved.query === query)?.name ?? name;
}
