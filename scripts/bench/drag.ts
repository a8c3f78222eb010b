// Measures what happens while the mouse drags the cluster slider, and after a click on a toggle.

import {setTimeout as sleep} from "node:timers/promises";
import {quantile} from "d3";
import type {Browser, Page} from "playwright-core";
import type {ScenarioInput} from "../../src/lib/inputs/scenario/fields.js";
import {sitePages} from "../../src/navigation/pages.js";
import {type BenchmarkResult, getMedian, measureAlternately} from "./measurement.js";
import {conditions, listSitesWith, openFleet, type Site} from "./page.js";
import type {DatedPlan} from "./workloads.js";

/** The Clusters slider has 20 stops above the baseline. Its last stop would move the track of the reference commit. */
const STOPS = 19;
const DRAG_MS = 2_000;
const MAX_RATIO = 1;
const MAX_STEP_RATIO = 0.6;

interface Drag {
  /** For each step, the milliseconds from the input event until the headline is painted, and the state of that frame. */
  readonly steps: readonly {readonly ms: number; readonly isCurrent: boolean}[];
  readonly tcoUpdates: number;
  readonly layoutShift: number;
  /** The milliseconds from the release until nothing on screen is dimmed. */
  readonly releaseMs: number;
}

/** Records a drag until the slider is released. Unlike CLS, the layout shift includes what follows an input. */
const recordDrag = `void (window.drag = new Promise((resolve) => {
  const readHeadline = () => [...document.querySelectorAll("h1, .lead")].map((part) => part.textContent).join();
  const findFigures = (name) => [...document.querySelectorAll(".key-figures dt")]
    .filter((term) => name.test(term.textContent)).map((term) => term.parentElement);
  const readTco = () => findFigures(/TCO/)[0]?.querySelector("b").textContent;
  const drag = {steps: [], tcoUpdates: 0, layoutShift: 0};

  const onInput = async ({target}) => {
    if (target.type !== "range" || !timesSteps) return;
    const [start, before] = [performance.now(), readHeadline()];
    const ms = (await paintedWhen(() => readHeadline() !== before)) - start;
    const current = findFigures(/TCO|runway/i).filter((figure) => !figure.closest("[aria-busy=true]"));
    drag.steps.push({ms, isCurrent: current.length === 2});
  };
  let tco = readTco();
  const updates = new MutationObserver(() => {
    if (tco !== readTco()) drag.tcoUpdates++;
    tco = readTco();
  });
  const addShifts = (entries) => entries.forEach(({value}) => (drag.layoutShift += value));
  const shifts = new PerformanceObserver((list) => addShifts(list.getEntries()));

  updates.observe(document, {subtree: true, childList: true, characterData: true});
  shifts.observe({type: "layout-shift"});
  addEventListener("input", onInput, true);
  addEventListener("pointerup", async () => {
    const start = performance.now();
    const current = paintedWhen(isScreenCurrent);
    await new Promise(requestAnimationFrame); // Chromium reports the shifts of a drag only on release.
    addShifts(shifts.takeRecords());
    for (const observer of [updates, shifts]) observer.disconnect();
    removeEventListener("input", onInput, true);
    resolve({...drag, releaseMs: (await current) - start});
  }, {once: true, capture: true});
}))`;

/** Drags the slider by a number of stops at an even pace, and leaves the pointer on it. */
async function drag(page: Page, stops: number, timesSteps = true): Promise<Drag> {
  const {x, y, stepPx} = await page.evaluate<Record<"x" | "y" | "stepPx", number>>(`(() => {
    const slider = document.querySelector("input[type=range]");
    const {x, y, width, height} = slider.getBoundingClientRect();
    const thumb = document.querySelector(".track .thumb").offsetWidth;
    const scale = (width - thumb) / (slider.max - slider.min);
    return {x: x + thumb / 2 + scale * (slider.value - slider.min), y: y + height / 2, stepPx: scale * (slider.step || 1)};
  })()`);
  await page.evaluate(`window.timesSteps = ${timesSteps}; ${recordDrag}`);
  await page.mouse.move(x, y);
  await page.mouse.down();
  for (let step = 1; step <= Math.abs(stops); step++)
    await Promise.all([page.mouse.move(x + Math.sign(stops) * step * stepPx, y), sleep(DRAG_MS / STOPS)]);
  await page.mouse.up();

  const result = await page.evaluate<Drag>("window.drag");
  if (timesSteps && result.steps.length < Math.abs(stops) / 2)
    throw new Error(`${page.url()} did not follow the slider`);
  return result;
}

const getPercentCurrent = ({steps}: Drag): number =>
  (100 * steps.filter(({isCurrent}) => isCurrent).length) / steps.length;

/** Returns the step times of a first drag on the Overview, and the share of prepared stops that are current. */
export async function timeDrags(
  browser: Browser,
  site: Site,
  {input, today}: DatedPlan
): Promise<{readonly stepMs: number[]; readonly percentCurrent: number}> {
  const page = await openFleet(browser, site, "", input, today);
  const {max, step, value} = await page
    .locator("input[type=range]")
    .first()
    .evaluate(({max, step, value}: HTMLInputElement) => ({max, step, value}));
  const stops = Math.min(STOPS, (Number(max) - Number(value)) / Number(step || 1) - 1);
  const first = await drag(page, stops);
  await page.evaluate("whenIdle()");
  const prepared = await drag(page, -stops);
  await page.close();
  return {stepMs: first.steps.map(({ms}) => ms), percentCurrent: getPercentCurrent(prepared)};
}

/** Switches the sizing method, and returns the milliseconds until the key figures are current. */
function timeToggle(page: Page): Promise<number> {
  return page.evaluate<number>(`(async () => {
    const readFigures = () => document.querySelector(".key-figures").textContent;
    const [start, before] = [performance.now(), readFigures()];
    const method = document.querySelector("select[aria-label='Sizing method']");
    Object.assign(method, {value: "guide"}).dispatchEvent(new Event("change", {bubbles: true}));
    return (await paintedWhen(() => readFigures() !== before && ${conditions.keyFigures})) - start;
  })()`);
}

/** Yields the results of a first drag, of a second one over prepared stops, and of a toggle. */
export async function* benchmarkDrags(
  browser: Browser,
  sites: readonly Site[],
  plan: ScenarioInput,
  rounds: number
): AsyncIterable<BenchmarkResult> {
  const isNutanix = plan.provider !== "metal3";
  const runs = await measureAlternately(sites, rounds, async (site) => {
    const overview = await openFleet(browser, site, "", plan);
    const first = await drag(overview, STOPS);
    await overview.evaluate("whenIdle()");
    const prepared = await drag(overview, -STOPS);
    await overview.evaluate("whenIdle()");
    const toggleMs = isNutanix ? await timeToggle(overview) : undefined;
    await overview.close();

    const page = await openFleet(browser, site, "pages/bill", plan);
    const bom = await drag(page, STOPS);
    await page.close();
    return {first, prepared, bom, toggleMs};
  });

  type Run = (typeof runs)[number][number];
  const getMedians = (read: (run: Run) => number | undefined) => runs.map((ofSite) => getMedian(ofSite.map(read)));
  const getStepTimes = (key: "first" | "prepared" | "bom", p: number) =>
    runs.map(
      (ofSite) =>
        quantile(
          ofSite.flatMap((run) => run[key].steps),
          p,
          ({ms}) => ms
        ) ?? Number.NaN
    );

  const shares = getMedians(({prepared}) => getPercentCurrent(prepared));
  yield {name: "Prepared stops with a current TCO and runway", unit: "%", minValue: 100, values: shares};
  yield {
    name: `TCO updates in a first drag over ${STOPS} stops`,
    unit: "updates",
    ...(isNutanix && {minValue: 8}),
    values: getMedians(({first}) => first.tcoUpdates)
  };
  yield {
    name: "Median slider step, Overview, first drag",
    unit: "ms",
    maxRatio: MAX_STEP_RATIO,
    values: getStepTimes("first", 0.5)
  };
  yield {
    name: "Median slider step, Overview, prepared stops",
    unit: "ms",
    maxRatio: MAX_STEP_RATIO,
    values: getStepTimes("prepared", 0.5)
  };
  yield {name: "Median slider step, BOM", unit: "ms", maxRatio: MAX_RATIO, values: getStepTimes("bom", 0.5)};
  yield {name: "Slider step, Overview, first drag, p95", unit: "ms", values: getStepTimes("first", 0.95)};
  yield {
    name: "Slider release until every figure on screen is current",
    unit: "ms",
    maxRatio: MAX_RATIO,
    values: getMedians(({first}) => first.releaseMs)
  };
  if (isNutanix)
    yield {
      name: "Toggle until the key figures are current",
      unit: "ms",
      maxRatio: MAX_RATIO,
      values: getMedians(({toggleMs}) => toggleMs)
    };
}

/** Yields the layout shift of a first drag on each main page. */
export async function* benchmarkLayoutShift(
  browser: Browser,
  sites: readonly Site[],
  plan: ScenarioInput
): AsyncIterable<BenchmarkResult> {
  for (const {path, title} of sitePages.filter(({menu}) => menu === "main")) {
    const shifts = await measureAlternately(listSitesWith(title, sites), 1, async (site) => {
      const page = await openFleet(browser, site, path, plan);
      const {layoutShift} = await drag(page, STOPS, false);
      await page.close();
      return layoutShift;
    });
    yield {name: `Layout shift during a drag, ${title}`, unit: "", maxValue: 0.1, values: shifts.flat()};
  }
}
