// Measures the built site in Chromium. Every time ends when the new value has been painted.

import {execFileSync} from "node:child_process";
import {gzipSync} from "node:zlib";
import {median, quantile, sum} from "d3";
import type {Browser, Page} from "playwright-core";
import {sitePages} from "../../src/components/site-pages.js";
import {catalog} from "../../src/data/embedded-tables.js";
import {formatNumber} from "../../src/lib/common/text/format.js";
import type {ScenarioInput} from "../../src/lib/inputs/scenario/fields.js";
import {formatScenarioQuery} from "../../src/lib/inputs/scenario/link.js";
import {initialExampleScenario} from "../../src/lib/inputs/scenario/scale-tiers.js";
import {launchBrowser, serveSite} from "../browser.js";
import type {BenchmarkResult} from "./measurement.js";

const ROUNDS = 5;
const STEPS_PER_DRAG = 20;
const CPU_SLOWDOWN = 4;

const plans = {
  "XL on Nutanix": initialExampleScenario,
  "XL on Metal3": {...initialExampleScenario, provider: "metal3"}
} as const;

/** Each condition is a JavaScript expression that is evaluated in the page. */
const conditions = {
  headline: `/[0-9]/.test(document.querySelector("h1")?.textContent) && document.querySelector(".key-figures")`,
  current: `document.querySelector(".key-figures")?.textContent.includes("…") === false
    && !document.querySelector("main [aria-busy=true], observablehq-loading")
    && document.querySelector("#layouts table") && document.querySelector("#steps svg")`,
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
  window.paintedWhen = (test) => new Promise((resolve) => {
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

/** Builds the site, and yields its load times, slider response times and script sizes in Chromium. */
export async function* benchmarkSite(): AsyncIterable<BenchmarkResult> {
  execFileSync("npm", ["run", "build"]);
  const site = await serveSite();
  const browser = await launchBrowser();

  for (const [name, plan] of Object.entries(plans)) {
    const query = formatScenarioQuery(plan, catalog);
    const time = (label: string, value: number | undefined, budget: number): BenchmarkResult => ({
      name: `${label}, ${name}`,
      value: value ?? Number.NaN,
      unit: "ms",
      budget
    });
    await assertPageShowsFleet(browser, site + query, plan);

    const [headline, wholePage] = await timeFirstVisit(browser, site + query, ["headline", "current"]);
    yield time("First visit until the headline and key figures", headline, 1_000);
    yield time("First visit until the whole page", wholePage, 2_000);

    const drags = await timeDrags(browser, site + query, 1);
    yield time("Slider step until the new cost is painted, p95", quantile(drags.steps, 0.95), 50);
    yield time("Slider release until every figure is current", median(drags.releases), 1_000);
    const slowed = await timeDrags(browser, site + query, CPU_SLOWDOWN);
    yield time(`Slider step with the CPU slowed ${CPU_SLOWDOWN}×, p95`, quantile(slowed.steps, 0.95), 100);

    const [coarse, complete] = await timeFirstVisit(browser, `${site}pages/scale${query}`, [
      "coarseMap",
      "completeMap"
    ]);
    yield time("Scale map, coarse", coarse, 1_000);
    yield time("Scale map, complete", complete, 5_000);
  }

  for (const {path, title} of sitePages) {
    const value = (await measureScriptBytes(browser, site + path)) / 1_000;
    yield {name: `JavaScript, gzipped, ${title}`, value, unit: "kB", budget: 350};
  }
  await browser.close();
}

async function newPage(browser: Browser): Promise<Page> {
  const page = await browser.newPage({viewport: {width: 1440, height: 900}});
  await page.addInitScript(pageScript);
  return page;
}

/** Throws unless the page accepts the link and shows its fleet, so that no time is reported for another scenario. */
async function assertPageShowsFleet(browser: Browser, address: string, {clusters = 0}: ScenarioInput): Promise<void> {
  const page = await newPage(browser);
  await page.goto(address);
  await page.evaluate(`paintedWhen(() => ${conditions.headline})`);
  const heading = await page.textContent("h1");
  const problems = await page.textContent(".link-message");
  await page.close();
  if (problems || !heading?.startsWith(formatNumber(clusters)))
    throw new Error(`${address} does not open the benchmark's fleet: ${problems || heading}`);
}

/** Returns the median time from the request until each condition holds, with an empty cache. */
async function timeFirstVisit(browser: Browser, address: string, names: readonly Condition[]): Promise<number[]> {
  const watchers = names.map((name) => `paintedWhen(() => ${conditions[name]})`);
  const rounds: number[][] = [];
  for (let round = 0; round < ROUNDS; round++) {
    const page = await newPage(browser);
    await page.addInitScript(`window.times = Promise.all([${watchers}]);`);
    await page.goto(address);
    rounds.push(await page.evaluate<number[]>("window.times"));
    await page.close();
  }
  return names.map((_, index) => median(rounds, (times) => times[index]) ?? Number.NaN);
}

interface DragTimes {
  /** Each value is the time in milliseconds from an input event until the key figures are painted. */
  readonly steps: number[];
  /** Each value is the time in milliseconds from a slider release until nothing on the page is stale. */
  readonly releases: number[];
}

/** Drags the cluster slider back and forth, ending each drag on a new fleet. `slowdown` applies to the main thread. */
async function timeDrags(browser: Browser, address: string, slowdown: number): Promise<DragTimes> {
  const page = await newPage(browser);
  await page.goto(address);
  await page.evaluate(`paintedWhen(() => ${conditions.current})`);
  const session = await page.context().newCDPSession(page);
  await session.send("Emulation.setCPUThrottlingRate", {rate: slowdown});

  const drags = await page.evaluate<DragTimes & {costs: number}>(`(async () => {
    const slider = document.querySelector("input[type=range]");
    const [steps, releases, costs] = [[], [], new Set()];
    for (let round = 0; round < ${ROUNDS}; round++) {
      for (let step = round % 2; step < ${STEPS_PER_DRAG}; step++) {
        const before = document.querySelector(".key-figures");
        const start = performance.now();
        slider.stepUp(round % 2 ? -1 : 1);
        slider.dispatchEvent(new Event("input", {bubbles: true}));
        steps.push((await paintedWhen(() => document.querySelector(".key-figures") !== before)) - start);
        costs.add(document.querySelector(".key-figures [data-explain='cost.eachMonth.plan']").textContent);
      }
      const start = performance.now();
      slider.dispatchEvent(new Event("change", {bubbles: true}));
      releases.push((await paintedWhen(() => ${conditions.current})) - start);
    }
    return {steps, releases, costs: costs.size};
  })()`);
  await page.close();
  if (drags.costs < 2) throw new Error("the monthly cost did not change while the slider moved");
  return drags;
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
