// Measures the built site in Chromium. Every time ends when the new value has been painted.

import {cpSync, mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync} from "node:fs";
import {tmpdir} from "node:os";
import {join} from "node:path";
import {gzipSync} from "node:zlib";
import {quantile, sum} from "d3";
import type {Browser, Page} from "playwright-core";
import {catalog} from "../../src/data/embedded-tables.js";
import {formatNumber} from "../../src/lib/common/text/format.js";
import type {ScenarioInput} from "../../src/lib/inputs/scenario/fields.js";
import {formatScenarioQuery} from "../../src/lib/inputs/scenario/link.js";
import {initialExampleScenario} from "../../src/lib/inputs/scenario/scale-tiers.js";
import {sitePages} from "../../src/navigation/pages.js";
import {launchBrowser, serveSite} from "../browser.js";
import {locateModule} from "./checkout.js";
import {type BenchmarkResult, type BenchmarkRun, getMedian, measureAlternately} from "./measurement.js";

const ROUNDS = 5;
const STEPS_PER_DRAG = 20;
const EDITS_PER_ROUND = 4;
const SLOW_ROUNDS = 3;
const MAX_SCRIPT_KB = 450;
const MAX_NOTEBOOK_SCRIPT_KB = 600;
const MAX_LOAD_RATIO = 1.15;
const TIMEOUT_SECONDS = 120;
/** The page and its workers count as idle once they have built no plan for this long. */
const IDLE_MS = 3_000;

const screen = {width: 1440, height: 900};
/** A window that shows a whole page, so that no section waits to be scrolled into view. */
const wholePage = {width: 1440, height: 4_000};

const plans = {
  "XL on Nutanix": initialExampleScenario,
  "XL on Metal3": {...initialExampleScenario, provider: "metal3"}
} as const;

/** The status of a complete map is empty. */
const readMapStatus = `document.querySelector(".map-status")?.textContent`;

/** Each condition is a JavaScript expression that is evaluated in the page. */
const conditions = {
  headline: `/[0-9]/.test(document.querySelector("h1")?.textContent) && document.querySelector(".key-figures")`,
  keyFigures: `document.querySelector(".key-figures")?.textContent.includes("…") === false
    && !document.querySelector(".key-figures [aria-busy=true]")`,
  current: `document.querySelector(".key-figures")?.textContent.includes("…") === false
    && document.querySelector("#steps svg")
    && isScreenCurrent()`,
  layouts: `document.querySelector(".layouts .bar-meter") && document.querySelector("#failures table") && isScreenCurrent()`,
  cost: `document.querySelector("#books table") && isScreenCurrent()`,
  coarseMap: `document.querySelector(".chart svg") && /^(Refining|$)/.test(${readMapStatus})`,
  completeMap: `document.querySelector(".chart svg") && ${readMapStatus} === ""`
} as const;

type Condition = keyof typeof conditions;

/**
 * Gives the page `paintedWhen(test)`, which resolves to the time at which a frame that passes the test was painted. A
 * message that is posted during a frame is delivered after that frame has been painted.
 *
 * After the first frame, it requests another only once the document passes the test. Requesting every frame would keep
 * the browser rendering while the workers need the CPU. This can overstate a time by one frame, but never understate
 * it.
 *
 * `isScreenCurrent()` returns whether nothing in the viewport is stale or still loading.
 */
const pageScript = `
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
    });`;

/** Yields the load times, slider response times and script sizes of the built sites in Chromium. */
export async function* benchmarkSite({roots, isQuick}: BenchmarkRun): AsyncIterable<BenchmarkResult> {
  const sites = await Promise.all(roots.map(serveCheckout));
  const browser = await launchBrowser();

  yield* benchmarkWholePages(browser, sites, isQuick ? 1 : ROUNDS);
  for (const [name, plan] of Object.entries(plans))
    for await (const result of benchmarkScenario(browser, sites, plan, isQuick ? 1 : ROUNDS))
      yield {...result, name: `${result.name}, ${name}`};

  for (const {path, title} of [...sitePages, {path: "pages/notebook", title: "Notebook"}]) {
    const kB = (await measureScriptBytes(browser, `${sites[0]?.address}${path}`)) / 1_000;
    const maxValue = title === "Notebook" ? MAX_NOTEBOOK_SCRIPT_KB : MAX_SCRIPT_KB;
    yield {name: `JavaScript, gzipped, ${title}`, values: [kB], unit: "kB", maxValue};
  }
  await browser.close();
}

interface Site {
  readonly directory: string;
  readonly address: string;
  /** The link version that selects this build's own defaults. */
  readonly defaultsVersion: number;
}

async function serveCheckout(root: string): Promise<Site> {
  const defaults: {CURRENT_DEFAULTS_VERSION: number} = await import(
    locateModule(root, "inputs", "scenario/legacy-defaults.ts")
  );
  const directory = join(root, "dist");
  return {directory, address: await serveSite(directory), defaultsVersion: defaults.CURRENT_DEFAULTS_VERSION};
}

/** Earlier builds have no `sizedFor`, and show today's hardware. */
const SIZED_FOR_VERSION = 14;

function formatLink({address, defaultsVersion}: Site, path: string, plan: ScenarioInput): string {
  const {sizedFor: _, ...earlier} = plan;
  const query = formatScenarioQuery(defaultsVersion < SIZED_FOR_VERSION ? earlier : plan, catalog);
  return address + path + query.replace(/&v=\d+$/, `&v=${defaultsVersion}`);
}

const wholePages = [
  {title: "Layouts", path: "pages/layouts", condition: "layouts", maxDesigns: 250},
  {title: "Overview", path: "", condition: "current", maxDesigns: 400},
  {title: "Cost", path: "pages/cost", condition: "cost", maxDesigns: 250}
] as const;

/** Yields the time and the designs that a first visit takes, until every section that is not collapsed is complete. */
async function* benchmarkWholePages(
  browser: Browser,
  sites: readonly Site[],
  rounds: number
): AsyncIterable<BenchmarkResult> {
  for (const {title, path, condition, maxDesigns} of wholePages) {
    const link = (site: Site) => formatLink(site, path, initialExampleScenario);
    const visits = await measureAlternately(sites, rounds, (site) =>
      timeFirstVisit(browser, link(site), [condition], wholePage)
    );
    yield {
      name: `XL page complete, cold: ${title}`,
      unit: "ms",
      maxRatio: MAX_LOAD_RATIO,
      values: visits.map((times) => getMedian(times.flat()))
    };

    const counts = await measureAlternately(sites, 1, (site) => countDesigns(browser, site, link, condition));
    yield {name: `Designs resolved for XL: ${title}`, unit: "designs", maxValue: maxDesigns, values: counts.flat()};
  }
}

async function* benchmarkScenario(
  browser: Browser,
  sites: readonly Site[],
  plan: ScenarioInput,
  rounds: number
): AsyncIterable<BenchmarkResult> {
  const link = (site: Site, path = "") => formatLink(site, path, plan);
  const time = (name: string, values: number[], maxRatio?: number): BenchmarkResult => ({
    name,
    values,
    unit: "ms",
    maxRatio
  });
  const getMedians = (samples: number[][][], index: number) =>
    samples.map((ofSite) => getMedian(ofSite.map((times) => times[index])));

  const pages: Page[] = [];
  for (const site of sites) pages.push(await openFleet(browser, link(site), plan));
  const drags = await measureAlternately(pages, rounds, timeDrag);
  for (const page of pages) await page.close();
  const stepTimes = drags.map((ofSite) => getP95(ofSite.flatMap(({steps}) => steps)));
  yield time("Slider step until the new cost is painted, p95", stepTimes, plan.provider === "metal3" ? 0.8 : 1.3);
  const releases = drags.map((ofSite) => ofSite.map(({release}) => release));
  yield time("Slider release until the key figures are current", getMedians(releases, 0));
  yield time("Slider release until every figure on screen is current", getMedians(releases, 1));

  const bomPages: Page[] = [];
  for (const site of sites) bomPages.push(await openBom(browser, link(site, "pages/bill")));
  const edits = await measureAlternately(bomPages, rounds * EDITS_PER_ROUND, timePoolEdit);
  for (const page of bomPages) await page.close();
  yield time("BOM edit until the new cost is painted, p95", edits.map(getP95));

  const visits = await measureAlternately(sites, rounds, (site) =>
    timeFirstVisit(browser, link(site), ["headline", "keyFigures", "current"])
  );
  yield time("First visit until the headline", getMedians(visits, 0), MAX_LOAD_RATIO);
  yield time("First visit until the key figures are complete", getMedians(visits, 1));
  yield time("First visit until the first screen is complete", getMedians(visits, 2));

  const maps = await measureAlternately(sites, Math.min(rounds, SLOW_ROUNDS), (site) =>
    timeFirstVisit(browser, link(site, "pages/scale"), ["coarseMap", "completeMap"])
  );
  yield time("Scale map, coarse", getMedians(maps, 0));
  yield time("Scale map, complete", getMedians(maps, 1), 0.85);
}

const getP95 = (times: readonly number[]): number => quantile(times, 0.95) ?? Number.NaN;

async function newPage(browser: Browser, viewport = screen): Promise<Page> {
  const page = await browser.newPage({viewport});
  await page.addInitScript(pageScript);
  return page;
}

/** Opens a link. Throws unless the page shows its fleet, so that no time is reported for another scenario. */
async function openFleet(browser: Browser, address: string, {clusters = 0}: ScenarioInput): Promise<Page> {
  const page = await newPage(browser);
  await page.goto(address);
  await page.evaluate(`paintedWhen(() => ${conditions.current})`);
  const heading = await page.textContent("h1");
  const problems = await page.textContent(".link-message");
  if (problems || !heading?.startsWith(formatNumber(clusters)))
    throw new Error(`${address} does not open the benchmark's fleet: ${problems || heading}`);
  return page;
}

/** Returns the time from the request until each condition holds, with an empty cache. */
async function timeFirstVisit(
  browser: Browser,
  address: string,
  names: readonly Condition[],
  viewport = screen
): Promise<number[]> {
  const watchers = names.map((name) => `paintedWhen(() => ${conditions[name]})`);
  const page = await newPage(browser, viewport);
  await page.addInitScript(`window.times = Promise.all([${watchers}]);`);
  await page.goto(address);
  const times = await page.evaluate<number[]>("window.times");
  await page.close();
  return times;
}

interface DragTimes {
  /** Each value is the time in milliseconds from an input event until the key figures are painted. */
  readonly steps: number[];
  /** The milliseconds from the slider release until the key figures are current, and until the whole screen is. */
  readonly release: number[];
}

/** Drags the cluster slider up in even rounds and down in odd ones. Each drag ends on a new fleet. */
async function timeDrag(page: Page, round: number): Promise<DragTimes> {
  await page.bringToFront();
  const drag = await page.evaluate<DragTimes & {costs: number}>(`(async () => {
    const slider = document.querySelector("input[type=range]");
    const [steps, costs] = [[], new Set()];
    for (let step = ${round % 2}; step < ${STEPS_PER_DRAG}; step++) {
      const before = document.querySelector(".key-figures");
      const start = performance.now();
      slider.stepUp(${round % 2 ? -1 : 1});
      slider.dispatchEvent(new Event("input", {bubbles: true}));
      steps.push((await paintedWhen(() => document.querySelector(".key-figures") !== before)) - start);
      costs.add(document.querySelector(".key-figures [data-explain='cost.eachMonth.plan']").textContent);
    }
    const start = performance.now();
    slider.dispatchEvent(new Event("change", {bubbles: true}));
    const ends = await Promise.all([paintedWhen(() => ${conditions.keyFigures}), paintedWhen(() => ${conditions.current})]);
    return {steps, release: ends.map((end) => end - start), costs: costs.size};
  })()`);
  if (drag.costs < 2) throw new Error("the monthly cost did not change while the slider moved");
  return drag;
}

/** Counts the designs that a page and its workers resolve on a first visit, until all are idle. */
async function countDesigns(
  browser: Browser,
  site: Site,
  link: (site: Site) => string,
  condition: Condition
): Promise<number> {
  const directory = copyWithPlanReports(site.directory);
  const page = await newPage(browser, wholePage);
  await page.addInitScript(`window.count = 0; new BroadcastChannel("plans").onmessage = () => count++;`);
  await page.goto(link({...site, address: await serveSite(directory)}));
  const count = await page.evaluate<number>(`(async () => {
    await paintedWhen(() => ${conditions[condition]});
    for (let before; before !== count; await new Promise((resolve) => setTimeout(resolve, ${IDLE_MS}))) before = count;
    return count;
  })()`);
  await page.close();
  rmSync(directory, {recursive: true});

  if (!count) throw new Error("no design was counted");
  return count;
}

/**
 * Matches the start of the minified `resolveDesign()`, by the options that its first statements name.
 */
const resolveDesignStart = /function [\w$]+\([^()]*\)\{(?=(?:(?!function).){0,400}enlargesChosenPools:![\w$]+\.keeps)/g;

/** Copies a built site to a temporary directory, in which every call of `resolveDesign()` broadcasts a message. */
function copyWithPlanReports(source: string): string {
  const directory = mkdtempSync(join(tmpdir(), "headroom-plans-"));
  cpSync(source, directory, {recursive: true});

  let matches = 0;
  for (const name of readdirSync(directory, {recursive: true, encoding: "utf8"})) {
    if (!name.endsWith(".js")) continue;
    const file = join(directory, name);
    const code = readFileSync(file, "utf8").replace(resolveDesignStart, (start) => {
      matches++;
      return `${start}(globalThis.planReports ??= new BroadcastChannel("plans")).postMessage(0);`;
    });
    writeFileSync(file, code);
  }
  if (matches !== 1) throw new Error(`expected one resolveDesign() in ${source}, but found ${matches}`);
  return directory;
}

const readPoolCost = `document.querySelector("[data-pool=platform] [data-label='Amortized monthly']")?.textContent`;
const waitForCurrentBom = `paintedWhen(() => ${readPoolCost} && isScreenCurrent())`;

/** Opens the BOM page with the platform workers in view. */
async function openBom(browser: Browser, address: string): Promise<Page> {
  const page = await newPage(browser);
  await page.goto(address);
  await page.evaluate(waitForCurrentBom);
  await page.locator("[data-pool=platform]").first().scrollIntoViewIfNeeded();
  await page.evaluate(waitForCurrentBom);
  return page;
}

/** Adds one platform worker, and returns the milliseconds until the new cost is painted. */
async function timePoolEdit(page: Page): Promise<number> {
  await page.bringToFront();
  return page.evaluate<number>(`(async () => {
    const count = document.querySelector("[data-pool=platform] .pool-count");
    const before = ${readPoolCost};
    const start = performance.now();
    count.stepUp();
    count.dispatchEvent(new Event("change", {bubbles: true}));
    const end = await paintedWhen(() => ${readPoolCost} !== before);
    await ${waitForCurrentBom}; // The workers would otherwise slow the next edit.
    return end - start;
  })()`);
}

async function measureScriptBytes(browser: Browser, address: string): Promise<number> {
  const page = await newPage(browser);
  // A module that both the page and a worker import is downloaded once.
  const urls = new Set<string>();
  page.on("request", (request) => request.url().endsWith(".js") && urls.add(request.url()));
  await page.goto(address, {waitUntil: "networkidle"});
  await page.evaluate("paintedWhen(isScreenCurrent)"); // A busy worker can still load code after the network goes idle.
  await page.close();

  const scripts = await Promise.all([...urls].map(async (url) => (await fetch(url)).arrayBuffer()));
  return sum(scripts, (script) => gzipSync(script).length);
}
