// Measures the built site in Chromium. Every time ends when the new value has been painted.

import {join} from "node:path";
import {gzipSync} from "node:zlib";
import {quantile, sum} from "d3";
import type {Browser, Page} from "playwright-core";
import {sitePages} from "../../src/components/site-pages.js";
import {catalog} from "../../src/data/embedded-tables.js";
import {formatNumber} from "../../src/lib/common/text/format.js";
import type {ScenarioInput} from "../../src/lib/inputs/scenario/fields.js";
import {formatScenarioQuery} from "../../src/lib/inputs/scenario/link.js";
import {initialExampleScenario} from "../../src/lib/inputs/scenario/scale-tiers.js";
import {launchBrowser, serveSite} from "../browser.js";
import {locateModule} from "./checkout.js";
import {type BenchmarkResult, type BenchmarkRun, getMedian, measureAlternately} from "./measurement.js";

const ROUNDS = 5;
const STEPS_PER_DRAG = 20;
const EDITS_PER_ROUND = 4;
const MAP_ROUNDS = 1;
const MAX_SCRIPT_KB = 400;
const TIMEOUT_SECONDS = 120;

const plans = {
  "XL on Nutanix": initialExampleScenario,
  "XL on Metal3": {...initialExampleScenario, provider: "metal3"}
} as const;

/** Each condition is a JavaScript expression that is evaluated in the page. */
const conditions = {
  headline: `/[0-9]/.test(document.querySelector("h1")?.textContent) && document.querySelector(".key-figures")`,
  current: `document.querySelector(".key-figures")?.textContent.includes("…") === false
    && !document.querySelector("main [aria-busy=true]:not(.savings), observablehq-loading")
    && document.querySelector("#steps svg")`,
  coarseMap: `/^(Refining|Based on)/.test(document.querySelector(".map-status")?.textContent)`,
  completeMap: `/^Based on/.test(document.querySelector(".map-status")?.textContent)`
} as const;

type Condition = keyof typeof conditions;

/**
 * Gives the page `paintedWhen(test)`, which resolves to the time at which a frame that passes the test was painted. A
 * message that is posted during a frame is delivered after that frame has been painted.
 *
 * After the first frame, it requests another only once the document passes the test. Requesting every frame would keep
 * the browser rendering while the workers need the CPU. This can overstate a time by one frame, but never understate
 * it.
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
  });`;

/** Yields the load times, slider response times and script sizes of the built sites in Chromium. */
export async function* benchmarkSite({roots, isQuick}: BenchmarkRun): AsyncIterable<BenchmarkResult> {
  const sites = await Promise.all(roots.map(serveCheckout));
  const browser = await launchBrowser();

  for (const [name, plan] of Object.entries(plans))
    for await (const result of benchmarkScenario(browser, sites, plan, isQuick ? 1 : ROUNDS))
      yield {...result, name: `${result.name}, ${name}`};

  for (const {path, title} of sitePages) {
    const kB = (await measureScriptBytes(browser, `${sites[0]?.address}${path}`)) / 1_000;
    yield {name: `JavaScript, gzipped, ${title}`, values: [kB], unit: "kB", maxValue: MAX_SCRIPT_KB};
  }
  await browser.close();
}

interface Site {
  readonly address: string;
  /** The link version that selects this build's own defaults. */
  readonly defaultsVersion: number;
}

async function serveCheckout(root: string): Promise<Site> {
  const defaults: {CURRENT_DEFAULTS_VERSION: number} = await import(
    locateModule(root, "inputs", "scenario/legacy-defaults.ts")
  );
  return {address: await serveSite(join(root, "dist")), defaultsVersion: defaults.CURRENT_DEFAULTS_VERSION};
}

async function* benchmarkScenario(
  browser: Browser,
  sites: readonly Site[],
  plan: ScenarioInput,
  rounds: number
): AsyncIterable<BenchmarkResult> {
  const link = ({address, defaultsVersion}: Site, path = "") =>
    address + path + formatScenarioQuery(plan, catalog).replace(/&v=\d+$/, `&v=${defaultsVersion}`);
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
  yield time("Slider step until the new cost is painted, p95", stepTimes, 1.1);
  yield time(
    "Slider release until every figure is current",
    drags.map((ofSite) => getMedian(ofSite.map(({release}) => release))),
    0.7
  );

  // An edit has the budget of a slider step, so another commit contributes its step.
  const edits = await timePoolEdits(browser, link(sites[0] as Site, "pages/bill"), rounds);
  yield time("BOM edit until the new cost is painted, p95", [getP95(edits), ...stepTimes.slice(1)], 1.1);

  const visits = await measureAlternately(sites, rounds, (site) =>
    timeFirstVisit(browser, link(site), ["headline", "current"])
  );
  yield time("First visit until the headline and key figures", getMedians(visits, 0), 1.1);
  yield time("First visit until the whole page", getMedians(visits, 1), 0.8);

  const maps = await measureAlternately(sites, MAP_ROUNDS, (site) =>
    timeFirstVisit(browser, link(site, "pages/scale"), ["coarseMap", "completeMap"])
  );
  yield time("Scale map, coarse", getMedians(maps, 0));
  yield time("Scale map, complete", getMedians(maps, 1));
}

const getP95 = (times: readonly number[]): number => quantile(times, 0.95) ?? Number.NaN;

async function newPage(browser: Browser): Promise<Page> {
  const page = await browser.newPage({viewport: {width: 1440, height: 900}});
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
async function timeFirstVisit(browser: Browser, address: string, names: readonly Condition[]): Promise<number[]> {
  const watchers = names.map((name) => `paintedWhen(() => ${conditions[name]})`);
  const page = await newPage(browser);
  await page.addInitScript(`window.times = Promise.all([${watchers}]);`);
  await page.goto(address);
  const times = await page.evaluate<number[]>("window.times");
  await page.close();
  return times;
}

interface DragTimes {
  /** Each value is the time in milliseconds from an input event until the key figures are painted. */
  readonly steps: number[];
  /** The time in milliseconds from the slider release until nothing on the page is stale. */
  readonly release: number;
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
    return {steps, release: (await paintedWhen(() => ${conditions.current})) - start, costs: costs.size};
  })()`);
  if (drag.costs < 2) throw new Error("the monthly cost did not change while the slider moved");
  return drag;
}

/** Adds one platform worker at a time, and returns the milliseconds until each new cost is painted. */
async function timePoolEdits(browser: Browser, address: string, rounds: number): Promise<number[]> {
  const page = await newPage(browser);
  await page.goto(address);
  const times = await page.evaluate<number[]>(`(async () => {
    const readCost = () => document.querySelector("[data-pool=platform] [data-label='Amortized monthly']")?.textContent;
    const times = [];
    for (let edit = 0; edit < ${rounds * EDITS_PER_ROUND}; edit++) {
      await paintedWhen(() => readCost() && !document.querySelector("main [aria-busy=true], observablehq-loading"));
      const count = document.querySelector("[data-pool=platform] .pool-count");
      const before = readCost();
      const start = performance.now();
      count.stepUp();
      count.dispatchEvent(new Event("change", {bubbles: true}));
      times.push((await paintedWhen(() => readCost() !== before)) - start);
    }
    return times;
  })()`);
  await page.close();
  return times;
}

async function measureScriptBytes(browser: Browser, address: string): Promise<number> {
  const page = await newPage(browser);
  // A module that both the page and a worker import is downloaded once.
  const sizes = new Map<string, Promise<number>>();
  page.on("response", (response) => {
    if (response.url().endsWith(".js"))
      sizes.set(
        response.url(),
        response.body().then((body) => gzipSync(body).length)
      );
  });
  await page.goto(address, {waitUntil: "networkidle"});
  const bytes = sum(await Promise.all(sizes.values()));
  await page.close();
  return bytes;
}
