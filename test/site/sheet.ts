// Reads the comparison sheet, and adds, selects and edits its options.

import type {Locator, Page} from "playwright-core";
import {expect} from "vitest";
import {forecastGrowth} from "../../src/lib/analyses/growth/forecast.js";
import {formatUsdInCurrency, getDisplayCurrency} from "../../src/lib/common/text/currency.js";
import {withPriceBooks} from "../../src/lib/inputs/catalog/catalog-prices.js";
import type {ScenarioInput} from "../../src/lib/inputs/scenario/fields.js";
import {resolvePriceBookIds} from "../../src/lib/inputs/scenario/scenario.js";
import {catalog, priceBook} from "../support/library.js";
import {clickInRail} from "./browser.js";
import {TODAY} from "./clock.js";

export const TCO_AMOUNTS = ".sheet [data-row=tco] td > span:first-child";
export const SELECTED_TCO = ".sheet [data-row=tco] .selected > span:first-child";

/** The options for a wait that includes the search for other layouts. */
export const SHEET_WAIT = {timeout: 90_000};

export interface SheetColumn {
  readonly name: string;
  /** The whole heading, with its caption and its labels. */
  readonly heading: string;
  /** The amount as displayed, or "" if it has none. */
  readonly tco: string;
  /** The difference from the selected column, or "" if it is not ranked. */
  readonly change: string;
  readonly isSelected: boolean;
  readonly isRecommended: boolean;
  /** Whether the document stores it. Any other column is a suggestion, or the only plan. */
  readonly isOption: boolean;
}

/** Runs in the page. It returns `undefined` if `mustBeCurrent` is set and a column is missing or outdated. */
function readInPage(sheet: Element, mustBeCurrent: boolean): SheetColumn[] | undefined {
  if (mustBeCurrent && sheet.matches("[data-pending], :has([aria-busy=true])")) {
    // Servers or cloud is calculated only while it is in view.
    sheet.scrollIntoView({block: "nearest"});
    return undefined;
  }

  const amounts = sheet.querySelectorAll("[data-row=tco] td");
  return Array.from(sheet.querySelectorAll("[data-row=head] th"), (heading, index) => ({
    name: heading.querySelector("b")?.textContent ?? "",
    heading: heading.textContent,
    tco: amounts[index]?.querySelector(":scope > span")?.textContent ?? "",
    change: amounts[index]?.querySelector(".change")?.textContent ?? "",
    isSelected: heading.matches(".selected"),
    isRecommended: heading.querySelector(".met") !== null,
    isOption: heading.querySelector("[aria-label^='Edit ']") !== null
  }));
}

/** Waits until the sheet is complete and current, and returns its columns. */
export async function readColumns(page: Page): Promise<SheetColumn[]> {
  let columns: SheetColumn[] | undefined;
  const read = async () => {
    columns = await page.locator(".sheet").evaluate(readInPage, true);
    return columns;
  };
  await expect.poll(read, {...SHEET_WAIT, interval: 250, message: "the sheet is complete"}).toBeDefined();
  return columns ?? [];
}

/** Returns the columns as they are now, such as in the middle of a drag. */
export async function peekAtColumns(page: Page): Promise<SheetColumn[]> {
  return (await page.locator(".sheet").evaluate(readInPage, false)) ?? [];
}

export async function readSelected(page: Page): Promise<SheetColumn | undefined> {
  return (await readColumns(page)).find(({isSelected}) => isSelected);
}

export async function readOptions(page: Page): Promise<SheetColumn[]> {
  return (await readColumns(page)).filter(({isOption}) => isOption);
}

/** Returns the names of the stored options in alphabetical order, because their columns are sorted by layout. */
export async function readOptionNames(page: Page): Promise<string[]> {
  return (await readOptions(page)).map(({name}) => name).sort();
}

/** Returns the TCO of each column by its name. */
export async function readTcos(page: Page): Promise<Record<string, string>> {
  return Object.fromEntries((await readColumns(page)).map(({name, tco}) => [name, tco]));
}

/** Clicks a column's Use button, and waits until the sheet has selected it. */
export async function useColumn(page: Page, name: string): Promise<void> {
  await page
    .locator(".sheet")
    .getByRole("button", {name: `Use ${name}`, exact: true})
    .click(SHEET_WAIT);
  await page.locator(".toast", {hasText: `Now using ${name}.`}).waitFor();
  await readColumns(page);
}

/** Opens the Add option dialog from the rail, which every page has. */
export async function openOptionsDialog(page: Page): Promise<Locator> {
  await clickInRail(page, "Option");
  const dialog = page.getByRole("dialog", {name: "Add option"});
  await dialog.waitFor();
  return dialog;
}

/** Adds a layout, a place or a sizing that the Add option dialog offers, such as "AWS (3-year commitment)". */
export async function addOption(page: Page, title: string): Promise<void> {
  const dialog = await openOptionsDialog(page);
  await dialog.getByRole("button", {name: `Add ${title}`, exact: true}).click(SHEET_WAIT);
  await page.locator(".toast", {hasText: `Added ${title}.`}).waitFor();
}

/** Keeps the current what-if as an option, which is then selected. */
export async function keepAsOption(page: Page, name: string): Promise<void> {
  const dialog = await openOptionsDialog(page);
  await dialog.getByRole("textbox", {name: "Name"}).fill(name);
  await dialog.getByRole("button", {name: "Keep as option"}).click();
  await page.locator(".toast", {hasText: `Added ${name}.`}).waitFor();
}

export async function openOptionEditor(page: Page, name: string): Promise<Locator> {
  await page
    .locator(".sheet")
    .getByRole("button", {name: `Edit ${name}`, exact: true})
    .click(SHEET_WAIT);
  return page.getByRole("dialog", {name: "Edit option"});
}

/** Calculates a new plan without the site, and returns its TCO as the sheet would display it. */
export async function computeTco(input: ScenarioInput): Promise<string> {
  const books = await Promise.all(resolvePriceBookIds(input).map(priceBook));
  const {money} = forecastGrowth(input, withPriceBooks(catalog, books), TODAY);
  return money ? formatUsdInCurrency(money.tco, getDisplayCurrency(input)) : "";
}
