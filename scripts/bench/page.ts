// Serves and opens the pages of a built checkout, and defines when a page counts as painted, current and idle.

import {cpSync, readdirSync, readFileSync, writeFileSync} from "node:fs";
import {join} from "node:path";
import type {Browser, Page} from "playwright-core";
import {catalog} from "../../src/data/embedded-tables.js";
import {formatNumber} from "../../src/lib/common/text/format.js";
import type {ScenarioInput} from "../../src/lib/inputs/scenario/fields.js";
import {formatScenarioQuery} from "../../src/lib/inputs/scenario/link.js";
import {completeScenario} from "../../src/lib/inputs/scenario/scenario.js";
import {serveSite} from "../browser.js";
import {createTemporaryDirectory, locateModule} from "./checkout.js";

const TIMEOUT_SECONDS = 120;
export const screen = {width: 1440, height: 900};

/** The status of a complete map is empty. */
const readMapStatus = `document.querySelector(".map-status")?.textContent`;

/** Each condition is a JavaScript expression that is evaluated in the page. */
export const conditions = {
  headline: `/[0-9]/.test(document.querySelector("h1")?.textContent) && document.querySelector(".key-figures")`,
  keyFigures: `document.querySelector(".key-figures")?.textContent.includes("…") === false
    && !document.querySelector(".key-figures [aria-busy=true]")`,
  current: `document.querySelector(".key-figures")?.textContent.includes("…") === false
    && document.querySelector("#steps svg")
    && isScreenCurrent()`,
  layouts: `document.querySelector(".layouts .bar-meter, .sheet [data-row=tco] td") && document.querySelector("#failures table") && isScreenCurrent()`,
  sheet: `document.querySelector(".sheet [data-row=tco] td") && isScreenCurrent()`,
  cost: `document.querySelector("#books table") && isScreenCurrent()`,
  complete: `document.querySelector("main.has-scenario table") && isScreenCurrent()`,
  changes: `/What to change|Add \\d/.test(document.querySelector("h1")?.textContent) && document.querySelector("main table") && isScreenCurrent()`,
  bars: `document.querySelector(".stops i") && !document.querySelector(".stops .outdated")`,
  coarseMap: `document.querySelector(".chart svg") && /^(Refining|$)/.test(${readMapStatus})`,
  completeMap: `document.querySelector(".chart svg") && ${readMapStatus} === ""`
} as const;

export type Condition = keyof typeof conditions;

/**
 * Gives the page `paintedWhen(test)`, which resolves to the time at which a frame that passes the test was painted. A
 * message that is posted during a frame is delivered after that frame has been painted.
 *
 * After the first frame, it requests another only once the document passes the test. Requesting every frame would keep
 * the browser rendering while the workers need the CPU. This can overstate a time by one frame, but never understate
 * it.
 *
 * `isScreenCurrent()` returns whether nothing in the viewport is stale or still loading. `whenIdle()` resolves
 * once that holds and the workers have had no request for a second.
 */
export const pageScript = `
  window.paintedWhen = (test) => new Promise((resolve, reject) => {
    setTimeout(() => reject(new Error("timed out waiting for " + test)), ${TIMEOUT_SECONDS * 1_000});
    const {port1, port2} = new MessageChannel();
    const checkNextFrame = () => requestAnimationFrame(() => port2.postMessage(0));
    const observer = new MutationObserver(() => {
      if (!test()) return;
      observer.disconnect();
      checkNextFrame();
    });
    port1.onmessage = () => {
      if (test()) resolve(performance.now());
      else observer.observe(document, {subtree: true, childList: true, attributes: true, characterData: true});
    };
    checkNextFrame();
  });
  window.isScreenCurrent = () =>
    ![...document.querySelectorAll("[aria-busy=true], [data-pending], observablehq-loading")].some((element) => {
      const {top, bottom} = element.getBoundingClientRect();
      return element.checkVisibility() && top < innerHeight && bottom > 0;
    });
  {
    const busy = new Map();
    let requests = 0;
    const {postMessage, terminate} = Worker.prototype;
    Worker.prototype.postMessage = function (message, ...rest) {
      if (message.input) {
        requests++;
        busy.set(this, (busy.get(this) ?? 0) + 1);
        const finish = () => (busy.get(this) > 1 ? busy.set(this, busy.get(this) - 1) : busy.delete(this));
        this.addEventListener("message", finish, {once: true});
      }
      postMessage.call(this, message, ...rest);
    };
    Worker.prototype.terminate = function () {
      busy.delete(this);
      terminate.call(this);
    };
    window.whenIdle = async () => {
      await paintedWhen(isScreenCurrent);
      for (let before; busy.size || before !== requests; await new Promise((resolve) => setTimeout(resolve, 1000)))
        before = busy.size ? undefined : requests;
    };
  }`;

export interface Site {
  readonly directory: string;
  readonly address: string;
  /** The link version that selects this build's own defaults. */
  readonly defaultsVersion: number;
}

export async function serveCheckout(root: string): Promise<Site> {
  const defaults: {CURRENT_DEFAULTS_VERSION: number} = await import(
    locateModule(root, "inputs", "scenario/legacy-defaults.ts")
  );
  const directory = join(root, "dist");
  return {directory, address: await serveSite(directory), defaultsVersion: defaults.CURRENT_DEFAULTS_VERSION};
}

export const formatLink = ({address, defaultsVersion}: Site, path: string, plan: ScenarioInput): string =>
  address + path + formatScenarioQuery(plan, catalog).replace(/&v=\d+$/, `&v=${defaultsVersion}`);

/** Leaves out the reference commit for the pages that it lacks. */
export const listSitesWith = (title: string, sites: readonly Site[]): readonly Site[] =>
  title === "Notebook" || title === "NKP guide" ? sites.slice(0, 1) : sites;

/** Playwright's own clock would also replace the timers that the benchmark reads. */
const shiftDate = (today: string): string => `{
  const offset = Date.parse("${today}T12:00Z") - Date.now();
  window.Date = class extends Date {
    constructor(...parts) { super(...(parts.length ? parts : [Date.now()])); }
    static now() { return super.now() + offset; }
  };
}`;

/** @param today the ISO date that the page takes for today */
export async function newPage(browser: Browser, viewport = screen, today?: string): Promise<Page> {
  const page = await browser.newPage({viewport});
  if (today) await page.addInitScript(shiftDate(today));
  await page.addInitScript(pageScript);
  return page;
}

/**
 * Opens a page and waits until it is idle, with the sliders' bars drawn. Throws unless it shows the plan, so that no
 * other scenario is measured.
 */
export async function openFleet(
  browser: Browser,
  site: Site,
  path: string,
  plan: ScenarioInput,
  today?: string
): Promise<Page> {
  const page = await newPage(browser, screen, today);
  await page.goto(formatLink(site, path, plan));
  await page.evaluate("whenIdle()");
  await page.evaluate(`paintedWhen(() => !document.querySelector(".stops .outdated"))`);
  const clusters = await page.inputValue(".slider input");
  const problems = await page.textContent(".link-message");
  if (problems || clusters !== formatNumber(completeScenario(plan, catalog).clusters))
    throw new Error(`${page.url()} does not open the benchmark's fleet: ${problems || clusters}`);
  return page;
}

/** Copies a built site to a temporary directory, and rewrites its files of one type. Returns the directory. */
export function copySite(site: Site, extension: string, rewrite: (text: string) => string): string {
  const directory = createTemporaryDirectory();
  cpSync(site.directory, directory, {recursive: true});
  for (const name of readdirSync(directory, {recursive: true, encoding: "utf8"})) {
    const file = join(directory, name);
    if (name.endsWith(extension)) writeFileSync(file, rewrite(readFileSync(file, "utf8")));
  }
  return directory;
}
