// Holds one meeting: a browser tab, the steps that were taken in it and the faults that they showed.

import type {Locator, Page} from "playwright-core";
import {findPageByUrl} from "../../../src/navigation/pages.js";
import {type Visit, visit} from "../browser.js";
import {readComparison, readScreen, type Screen, waitUntilIdle} from "./screen.js";

export const TIMEOUT_MS = 240_000;

/** Sets a control back by hand. */
export type Reversal = () => Promise<unknown>;

export class Meeting {
  readonly page: Page;
  readonly steps: string[] = [];
  /** The faults that the checks found, and the page's errors. */
  readonly faults: string[];
  readonly first: Screen;
  /** The screens before and after the last action. */
  before: Screen;
  now: Screen;
  reverse: Reversal | undefined;

  constructor({page, problems}: Visit, screen: Screen) {
    this.page = page;
    this.faults = problems;
    this.first = screen;
    this.before = screen;
    this.now = screen;
  }

  /** Opens an address in a browser that has never seen the site. */
  static async open(path: string): Promise<Meeting> {
    const opened = await visit(path, {example: true, stops: true, reducedMotion: "reduce"});
    opened.page.setDefaultTimeout(TIMEOUT_MS / 3);
    return new Meeting(opened, await look(opened.page));
  }

  get title(): string {
    return getTitle(this.page);
  }

  /** Records a fault, unless `detail` is empty. */
  report(kind: string, detail: string | false | undefined): void {
    if (detail) this.faults.push(`Step ${this.steps.length - 1} (${this.steps.at(-1)}), ${kind}: ${detail}`);
  }

  async lookAtTop(): Promise<Screen> {
    await this.page.evaluate(() => scrollTo(0, 0));
    return look(this.page);
  }

  /** Scrolls to an element, and waits for everything that is then on screen. */
  async reveal(selector: string): Promise<Screen> {
    await this.page.locator(selector).evaluate((element) => element.scrollIntoView({block: "center"}));
    return look(this.page, "main");
  }

  find(selector: string, hasText: string | RegExp = ""): Locator {
    return this.page.locator(selector, {hasText}).filter({visible: true});
  }

  findLabeled(label: string): Locator {
    return this.find(`[aria-label="${label}"]`).first();
  }

  /** Lists the names of the matching controls that are enabled. */
  listEnabled(selector: string): Promise<string[]> {
    return this.find(`:is(${selector}):enabled:not([aria-disabled=true])`).evaluateAll((all: HTMLElement[]) =>
      all.map(({ariaLabel, textContent}) => ariaLabel ?? textContent)
    );
  }

  /** Types into a box or picks from a list, and returns the value that it had. */
  async enter(control: Locator, text: string): Promise<string> {
    const {tagName, value} = await control.evaluate(({tagName, value}: HTMLInputElement) => ({tagName, value}));
    if (tagName === "SELECT") await control.selectOption(text);
    else await control.fill(text);
    await this.leaveControl();
    return value;
  }

  leaveControl(): Promise<void> {
    return this.page.evaluate(() => (document.activeElement as HTMLElement).blur());
  }
}

const getTitle = (page: Page): string => findPageByUrl(new URL(page.url()).pathname).title;

/** People move on once the Overview's key figures are in. On other pages, they wait for everything on screen. */
async function look(
  page: Page,
  scope = getTitle(page) === "Overview" ? ":is(h1, .key-figures)" : "main"
): Promise<Screen> {
  const stuck = await page.evaluate(waitUntilIdle, {scope, timeout: TIMEOUT_MS});
  if (stuck) throw new Error(`endless calculation in ${stuck}`);
  const screen = await page.evaluate(readScreen);
  return {...screen, ...readComparison(screen.address)};
}
