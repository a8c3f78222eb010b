import type {Page} from "playwright-core";
import {expect} from "vitest";

/** Longer than the inputs rest before address, charts and draws follow them. */
const APART_MS = 600;

/** Waits until a page has answered: nothing on it is computed any more, and two looks find the same address and the same page. */
export async function untilStill(page: Page): Promise<void> {
  const isStill = () =>
    page.evaluate(() => {
      const seen = window as unknown as {last?: string};
      const now = location.search + document.body.innerHTML;
      const isSame = now === seen.last;
      seen.last = now;
      const busy = [...document.querySelectorAll(".computing, [aria-busy=true]")];
      return isSame && !busy.some((node) => node.checkVisibility()); // what is folded away waits until it is seen
    });
  await expect.poll(isStill, {timeout: 60_000, interval: APART_MS}).toBe(true);
}

/** Waits until no visible figure is dimmed, which means that every result from the workers is current. */
export async function untilCurrent(page: Page): Promise<void> {
  await frame(page);
  await page.waitForFunction(
    () => ![...document.querySelectorAll("[aria-busy=true]")].some((element) => element.checkVisibility()),
    undefined,
    {timeout: 60_000}
  );
}

/** Presses keys one after the other, each once the page has painted what the one before it changed. */
export async function pressEach(page: Page, keys: readonly string[]): Promise<void> {
  for (const key of keys) {
    await page.keyboard.press(key);
    await frame(page);
  }
}

/** Waits until a page has painted what changed before. */
export function frame(page: Page): Promise<void> {
  return page.evaluate(
    () => new Promise<void>((painted) => requestAnimationFrame(() => requestAnimationFrame(() => painted())))
  );
}

/** Collects the elements that shift by themselves from now on. */
export async function watchShifts(page: Page): Promise<() => Promise<string[]>> {
  await page.evaluate(() => {
    type Shift = PerformanceEntry & {sources: readonly {node?: Element}[]};
    const shifts: string[] = [];
    Object.assign(window, {shifts});
    new PerformanceObserver((list) => {
      for (const {sources} of list.getEntries() as Shift[])
        shifts.push(sources.map(({node}) => `${node?.nodeName} ${node?.className}`).join("; "));
    }).observe({type: "layout-shift"});
  });
  return () => page.evaluate(() => (window as unknown as {shifts: string[]}).shifts);
}
