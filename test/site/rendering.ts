// Waits for a page to finish computing and painting.

import type {Page} from "playwright-core";
import {expect} from "vitest";

/** This interval exceeds the debounce delay between an input and updates to the URL, charts and simulations. */
const POLL_INTERVAL_MS = 600;

/** Waits until nothing is computing and two consecutive polls find the same URL and HTML. */
export async function waitUntilStable(page: Page): Promise<void> {
  const isStill = () =>
    page.evaluate(() => {
      const seen = window as unknown as {last?: string};
      const now = location.search + document.body.innerHTML;
      const isSame = now === seen.last;
      seen.last = now;
      const busy = [...document.querySelectorAll(".computing, [aria-busy=true]")];
      // Collapsed sections stay busy until they are opened, so they are ignored.
      return isSame && !busy.some((node) => node.checkVisibility());
    });
  await expect.poll(isStill, {timeout: 60_000, interval: POLL_INTERVAL_MS}).toBe(true);
}

/** Waits until no visible figure is dimmed, which means that every result from the workers is current. */
export async function waitForCurrentResults(page: Page): Promise<void> {
  await waitForPaint(page);
  await page.waitForFunction(
    () => ![...document.querySelectorAll("[aria-busy=true]")].some((element) => element.checkVisibility()),
    undefined,
    {timeout: 60_000}
  );
}

/** Presses keys in sequence, waiting for a paint after each. */
export async function pressEach(page: Page, keys: readonly string[]): Promise<void> {
  for (const key of keys) {
    await page.keyboard.press(key);
    await waitForPaint(page);
  }
}

/** Waits until the page has painted all pending changes. */
export function waitForPaint(page: Page): Promise<void> {
  return page.evaluate(
    () => new Promise<void>((painted) => requestAnimationFrame(() => requestAnimationFrame(() => painted())))
  );
}

/** Scrolls to a section that is calculated only once it is in view, and waits for its table. */
export async function revealSection(page: Page, id: string): Promise<void> {
  await waitForCurrentResults(page);
  await page.locator(`#${id}`).scrollIntoViewIfNeeded();
  await page.locator(`#${id} table`).first().waitFor({timeout: 90_000});
}
