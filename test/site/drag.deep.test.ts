/** Tests the results that follow a slider, and the preparation of its stops. */

import type {Page} from "playwright-core";
import {describe, expect, test} from "vitest";
import {SETTLE_MS} from "../../src/components/state/store.js";
import {catalog} from "../../src/data/embedded-tables.js";
import {formatScenarioQuery} from "../../src/lib/inputs/scenario/link.js";
import {timedCases} from "../answers/cases.js";
import {sampleCases} from "../support/tries.js";
import {enter, phoneViewport, readClusters, visit} from "./browser.js";
import {waitForCurrentResults, waitForPaint} from "./rendering.js";

const FLEET = "?clusters=300&machines=9000&growthPercent=40&basis=demand";
const WAIT = {timeout: 120_000};
const TCO = ".key-figures > :has(dt:text('TCO'))";
/** This is long enough for the preparation of a stop to have started. */
const QUIET_MS = 800;

/** The baseline is at this stop, and every ten stops double the fleet. */
const HOME_STOP = 10;

/** Runs in the page. `jobs` lists the workers' requests, and no stop is prepared until `releaseStops()` is called. */
function holdStops(): void {
  const jobs: {isStop: boolean; name: string; isDone?: boolean}[] = [];
  const released = new Promise((releaseStops) => Object.assign(window, {jobs, releaseStops}));
  window.Worker = class extends Worker {
    readonly preparesStops: boolean;

    constructor(url: string | URL, options?: WorkerOptions) {
      super(url, options);
      this.preparesStops = options?.name === "stops";
    }

    override async postMessage(message: {name?: string}): Promise<void> {
      const job: (typeof jobs)[number] = {isStop: this.preparesStops, name: message.name ?? ""};
      if (job.name && job.name !== "bar") jobs.push(job);
      if (job.isStop) await released;
      this.addEventListener("message", () => Object.assign(job, {isDone: true}), {once: true});
      super.postMessage(message);
    }
  };
}

/** Opens a page on which a resting slider never settles, so that a test can inspect a drag at its own pace. */
async function openPage(path: string, options = {}): Promise<Page> {
  const {page} = await visit(path, {...options, stops: true, prepare: holdStops});
  await waitForCurrentResults(page);
  await page.evaluate(`{
    const {setTimeout} = window;
    window.setTimeout = (callback, ms) => setTimeout(callback, ms === ${SETTLE_MS} ? 1e9 : ms);
    undefined;
  }`);
  return page;
}

const getSlider = (page: Page) => page.locator("input[type=range]").first();
const countStops = (page: Page) => page.evaluate<number>("jobs.filter((job) => job.isStop).length");
const waitForWorkers = (page: Page) =>
  expect.poll(() => page.evaluate("jobs.every((job) => job.isDone || job.isStop)"), WAIT).toBe(true);

/** Lets the page prepare stops, until it has begun this many. Those of the Clusters slider come first. */
async function prepareStops(page: Page, count: number): Promise<void> {
  await page.evaluate("releaseStops()");
  await getSlider(page).focus();
  await expect.poll(() => countStops(page), WAIT).toBeGreaterThanOrEqual(count);
}

/** Moves the slider to the stop with this index, without hovering over it or releasing it. */
async function dragTo(page: Page, stop: number): Promise<void> {
  await getSlider(page).evaluate((slider: HTMLInputElement, value) => {
    slider.valueAsNumber = value;
    slider.dispatchEvent(new Event("input", {bubbles: true}));
  }, stop);
  await waitForPaint(page);
}

/** Lists the numbers on screen that are drawn at full strength, each with the path of its element. */
function readFigures(page: Page, isSettled = false): Promise<string[]> {
  return page.evaluate((includesAll) => {
    const figures: string[] = [];
    const read = (element: Element, path: string) => {
      const isDimmed = () => element.closest("[aria-busy=true]") && Number(getComputedStyle(element).opacity) < 1;
      if (!includesAll && isDimmed()) return;

      const texts = [...element.childNodes].flatMap((node) => (node instanceof Text ? node.data : []));
      const text = element instanceof HTMLInputElement ? element.value : texts.join("");
      // After a release, the lead shortens its sentence around this figure.
      const figure = /growth to [\d,]+ clusters/.exec(text)?.[0] ?? text;
      const isShown = () => element.checkVisibility() && element.getBoundingClientRect().top < innerHeight;
      if (/\d/.test(text) && (includesAll || isShown())) figures.push(`${path}: ${figure}`);
      // The map and the sliders' captions describe other fleets, and change after a drag.
      for (const child of element.querySelectorAll(":scope > :not(.visually-hidden, .scale-map svg, .slider-note)"))
        read(child, `${path} ${child.id || child.getAttribute("data-label") || child.localName}`);
    };
    read(document.querySelector("main") as Element, "");
    return figures;
  }, isSettled);
}

/** Drags to a stop, and checks the undimmed figures against those after the release. Returns whether `live` was dimmed. */
async function checkStop(page: Page, stop: number, live: string): Promise<boolean> {
  await dragTo(page, stop);
  const figures = await readFigures(page);
  await waitForWorkers(page);
  await waitForPaint(page);
  figures.push(...(await readFigures(page)));
  const followed = await page.locator(live).textContent();
  const isDimmed = await page.locator(live).evaluate((element) => element.closest("[aria-busy=true]") !== null);

  await getSlider(page).dispatchEvent("change");
  await waitForCurrentResults(page);
  const settled = await readFigures(page, true);
  expect(figures.length).toBeGreaterThan(5);
  expect.soft([...new Set(figures)].filter((figure) => !settled.includes(figure))).toEqual([]);
  expect(followed).toBe(await page.locator(live).textContent());
  return isDimmed;
}

describe("every undimmed figure during a drag equals its settled value", () => {
  const tall = {viewport: {width: 1440, height: 1_500}};

  test.each([
    ["", "hosts=existing", TCO],
    ["", "hosts=new", TCO],
    ["", "hosts=new&sizedFor=today", TCO],
    ["", "provider=aws&commitment=3yr", TCO],
    ["pages/cost", "hosts=new&sizedFor=today", TCO],
    ["pages/orders", "hosts=new", ".orders-chart svg"]
  ])("on /%s with %s, where the forecast is dimmed unless the stop is prepared", async (path, hosting, live) => {
    const page = await openPage(`${path}${FLEET}&${hosting}`, tall);
    expect(await checkStop(page, 19, live)).toBe(true);

    await prepareStops(page, 6);

    // The drag starts far away, where the plan has another server.
    await dragTo(page, HOME_STOP);
    await getSlider(page).dispatchEvent("change");
    await waitForCurrentResults(page);
    expect(await checkStop(page, 20, live)).toBe(false);
  });

  test.each(["pages/bill", "pages/layouts", "pages/scale", "pages/memo"])(
    "on /%s, which prepares only the bars",
    async (path) => {
      const page = await openPage(`${path}${FLEET}&hosts=new`, tall);
      await checkStop(page, 19, ".what-if");
      await expect.poll(() => page.locator(".stops .outdated").count(), WAIT).toBe(0);
      await page.waitForTimeout(QUIET_MS);
      expect(await countStops(page)).toBe(0);
    }
  );
});

test.each(["", "pages/orders"])(
  "the forecast chart of /%s is updated in place, to what a new page draws",
  async (path) => {
    const page = await openPage(`${path}${FLEET}&hosts=new`);
    const chart = page.locator(".capacity-chart");
    const line = await chart.locator("path.fleet").elementHandle();
    const before = await chart.textContent();

    await dragTo(page, 19);
    await expect.poll(() => chart.textContent(), WAIT).not.toBe(before);
    expect(await line?.evaluate((element) => element.isConnected)).toBe(true);

    await getSlider(page).dispatchEvent("change");
    await waitForCurrentResults(page);
    const updated = await chart.innerHTML();
    await page.reload();
    await expect.poll(() => chart.innerHTML(), WAIT).toBe(updated);
  }
);

test.each(sampleCases(Object.entries(timedCases), 4))(
  "the %s has the same figures with and without prepared stops",
  async (_, draw) => {
    const {input, today} = draw();
    const page = await openPage(formatScenarioQuery(input, catalog), {viewport: {width: 1440, height: 2_000}, today});

    const readAtStop = async () => {
      await dragTo(page, 20);
      await waitForWorkers(page);
      await waitForPaint(page);
      const isDimmed = await page.locator(TCO).evaluate((element) => element.closest("[aria-busy=true]") !== null);
      return {
        isDimmed,
        texts: await page.locator(".title, .key-figures, #steps, #bill").allTextContents()
      };
    };
    const unprepared = await readAtStop();

    await dragTo(page, HOME_STOP);
    await getSlider(page).dispatchEvent("change");
    await waitForCurrentResults(page);
    // The stops are prepared one at a time, every tenth first.
    await prepareStops(page, 30);
    const prepared = await readAtStop();

    expect([unprepared.isDimmed, prepared.isDimmed]).toEqual([true, false]);
    expect(prepared.texts).toEqual(unprepared.texts);
  }
);

describe("the TCO follows", () => {
  async function expectToFollow(page: Page, move: () => Promise<unknown>, release: () => Promise<unknown>) {
    const before = await page.locator(TCO).textContent();
    await move();
    await expect.poll(() => page.locator(TCO).textContent(), WAIT).not.toBe(before);
    const moved = `clusters=${await readClusters(page)}&`;
    expect(page.url()).not.toContain(moved);

    await release();
    await expect.poll(() => page.url()).toContain(moved);
    await waitForCurrentResults(page);
  }

  test("a finger, a mouse and a held key", async () => {
    const page = await openPage(FLEET, {viewport: phoneViewport, hasTouch: true});
    const {x, y, width, height} = (await getSlider(page).boundingBox()) as DOMRect;
    const at = (share: number) => ({x: x + share * width, y: y + height / 2});
    const {mouse, keyboard} = page;

    const session = await page.context().newCDPSession(page);
    const swipe = async () => {
      await session.send("Input.dispatchTouchEvent", {type: "touchStart", touchPoints: [at(0.34)]});
      for (const share of [0.6, 0.8])
        await session.send("Input.dispatchTouchEvent", {type: "touchMove", touchPoints: [at(share)]});
    };
    await expectToFollow(page, swipe, () =>
      session.send("Input.dispatchTouchEvent", {type: "touchEnd", touchPoints: []})
    );
    await expect.poll(() => countStops(page), WAIT).toBeGreaterThan(0);

    await mouse.move(at(0.8).x, at(0.8).y);
    await mouse.down();
    await expectToFollow(
      page,
      () => mouse.move(at(0.2).x, at(0.2).y, {steps: 3}),
      () => mouse.up()
    );

    await keyboard.down("PageUp");
    await waitForCurrentResults(page);
    const repeat = async () => {
      for (let step = 0; step < 4; step++) await keyboard.down("PageUp");
    };
    await expectToFollow(page, repeat, () => keyboard.up("PageUp"));
  });
});

describe("preparing stops", () => {
  test("pauses in a hidden tab, and ends after the last stop", async () => {
    const page = await openPage("?clusters=5");
    const setHidden = (value: boolean) =>
      page.evaluate(`Object.defineProperty(document, "hidden", {value: ${value}, configurable: true});
        document.dispatchEvent(new Event("visibilitychange"))`);
    await expect.poll(() => countStops(page), WAIT).toBe(1);
    await setHidden(true);
    await prepareStops(page, 0);
    const paused = await countStops(page);
    await page.waitForTimeout(QUIET_MS);
    expect(await countStops(page)).toBe(paused);

    await setHidden(false);
    const bars = await page.locator(".stops i").count();
    const isFinished = async () => {
      const before = await countStops(page);
      await page.waitForTimeout(QUIET_MS);
      return before > paused && (await countStops(page)) === before;
    };
    await expect.poll(isFinished, WAIT).toBe(true);
    expect(await countStops(page)).toBeLessThanOrEqual(bars);
  });

  test("comes after every bar, and leaves no gap among the bars until then", async () => {
    const {page} = await visit(FLEET);
    await waitForCurrentResults(page);
    const heights = await page.locator(".stops .outdated").evaluateAll((all) => all.map((bar) => bar.clientHeight));
    expect(Math.min(...heights)).toBeGreaterThan(3);

    const held = await openPage(FLEET);
    await expect.poll(() => countStops(held), WAIT).toBe(1);
    expect(await held.locator(".stops .outdated").count()).toBe(0);
  });

  test("does not delay a toggle or a typed value, and neither does the slider's delay", async () => {
    const page = await openPage(FLEET);
    await getSlider(page).hover();
    await expect.poll(() => countStops(page), WAIT).toBe(1);

    const toggle = () => page.getByRole("combobox", {name: "Sizing method"}).selectOption("guide");
    for (const change of [() => enter(page, "Workload clusters", "900"), toggle]) {
      const before = await page.locator(TCO).textContent();
      await change();
      await waitForCurrentResults(page);
      expect(await page.locator(TCO).textContent()).not.toBe(before);
    }
  });
});

test("the heap stops growing as a slider moves", async () => {
  // Prepared stops fill a cache of fixed size, at a pace that depends on the idle time.
  const {page} = await visit("?clusters=400&machines=8000", {prepare: holdStops});
  const session = await page.context().newCDPSession(page);
  await page.getByRole("slider").first().focus();

  async function measureAfter(key: string): Promise<number> {
    for (let step = 0; step < 20; step++) await page.keyboard.press(key, {delay: 100});
    await expect.poll(() => page.locator("[data-pending]").count(), {timeout: 60_000}).toBe(0);
    await waitForCurrentResults(page);
    await session.send("HeapProfiler.collectGarbage");
    return (await session.send("Runtime.getHeapUsage")).usedSize;
  }

  // The first pass fills the caches. A plan that stays alive takes about 100 kB.
  await measureAfter("ArrowRight");
  const before = await measureAfter("ArrowLeft");
  await measureAfter("ArrowRight");
  expect(((await measureAfter("ArrowLeft")) - before) / 40).toBeLessThan(25_000);
});
