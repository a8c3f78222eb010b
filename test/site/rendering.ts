// Waits for a page to finish computing and painting.

import type {Locator, Page} from "playwright-core";
import {expect, vi} from "vitest";

/** This interval exceeds the debounce delay between an input and updates to the URL, charts and simulations. */
const POLL_INTERVAL_MS = 600;

/**
 * Returns whether the page is still calculating. Sections that are collapsed or below the fold stay busy
 * until they are opened, scrolled to or the page is idle, so they are ignored.
 */
function isCalculating(): boolean {
  return [...document.querySelectorAll(".computing, [aria-busy=true], [data-pending]")].some((element) => {
    const box = element.closest("[data-pending]")?.getBoundingClientRect();
    return element.checkVisibility() && (!box || (box.top <= innerHeight && box.bottom >= 0));
  });
}

/** Waits until nothing is computing and two consecutive polls find the same URL and HTML. */
export async function waitUntilStable(page: Page): Promise<void> {
  const isUnchanged = () =>
    page.evaluate(() => {
      const seen = window as unknown as {last?: string};
      const now = location.search + document.body.innerHTML;
      const isSame = now === seen.last;
      seen.last = now;
      return isSame;
    });
  const isStill = async () => (await isUnchanged()) && !(await page.evaluate(isCalculating));
  await expect.poll(isStill, {timeout: 60_000, interval: POLL_INTERVAL_MS}).toBe(true);
}

/** Waits until no visible figure is dimmed, which means that every result from the workers is current. */
export async function waitForCurrentResults(page: Page): Promise<void> {
  await waitForPaint(page);
  await expect.poll(() => page.evaluate(isCalculating), {timeout: 60_000}).toBe(false);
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

/** Scrolls to an element, and tries again if a new result replaces it meanwhile. */
export async function scrollIntoView(element: Locator): Promise<void> {
  await vi.waitFor(() => element.scrollIntoViewIfNeeded(), {timeout: 60_000});
}

type Box = NonNullable<Awaited<ReturnType<Locator["boundingBox"]>>>;

/** Measures a visible element, and tries again if a new result replaces it meanwhile. */
export function getBox(element: Locator): Promise<Box> {
  return vi.waitUntil(() => element.boundingBox(), {timeout: 60_000});
}

/** Scrolls to a section that is calculated only while it is in view, and waits until it is current. */
export async function revealSection(page: Page, id: string): Promise<void> {
  await waitForCurrentResults(page);
  const section = page.locator(`#${id}`);
  const isPending = () =>
    section.evaluate((element) => {
      element.scrollIntoView({block: "nearest"}); // The sections above it can still push it out of view.
      return element.hasAttribute("data-pending");
    });
  await expect.poll(isPending, {timeout: 90_000}).toBe(false);
  await waitForCurrentResults(page);
}

/** Reveals every section that has not been calculated, and scrolls back to the top. */
export async function revealAllSections(page: Page): Promise<void> {
  await waitForCurrentResults(page);
  for (const id of await page.locator("[id][data-pending]").evaluateAll((all) => all.map((section) => section.id)))
    await revealSection(page, id);
  await page.evaluate(() => scrollTo(0, 0));
}
