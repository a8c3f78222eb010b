// Navigates to pages and waits for their network activity to end.

import {setTimeout} from "node:timers/promises";
import type {Page, Request} from "playwright-core";

/**
 * A page counts as loaded after this long without a request. The longer wait applies while a request is still open.
 */
const IDLE_MS = 300;
const LONG_IDLE_MS = 3_000;
const POLL_MS = 50;

interface Traffic {
  readonly open: Set<Request>;
  last: number;
}

const watched = new WeakMap<Page, Traffic>();

/** Returns a page's network activity, which is tracked from the first call. */
function trackTraffic(page: Page): Traffic {
  const known = watched.get(page);
  if (known) return known;
  const traffic: Traffic = {open: new Set(), last: Date.now()};
  const mark = (change: (request: Request) => void) => (request: Request) => {
    change(request);
    traffic.last = Date.now();
  };
  page.on(
    "request",
    mark((request) => traffic.open.add(request))
  );
  for (const end of ["requestfinished", "requestfailed"] as const)
    page.on(
      end as "requestfinished",
      mark((request) => traffic.open.delete(request))
    );
  watched.set(page, traffic);
  return traffic;
}

/**
 * Waits until a page has loaded, stopped making requests and rendered. On pages with workers, the browser omits
 * "networkidle" in about one visit in ten, and sometimes never reports the end of a request.
 */
export async function waitForPageLoad(page: Page): Promise<void> {
  const traffic = trackTraffic(page);
  await page.waitForLoadState("load");
  let isDone = false;
  const waitForIdle = async () => {
    while (!isDone && Date.now() - traffic.last < (traffic.open.size ? LONG_IDLE_MS : IDLE_MS))
      await setTimeout(POLL_MS);
  };
  await Promise.race([page.waitForLoadState("networkidle", {timeout: 60_000}), waitForIdle()]);
  isDone = true;
  // On a busy machine, the network can go idle before the page renders.
  await page.waitForFunction(() => !document.querySelector("observablehq-loading"));
}

/** Opens a URL and waits until the page has settled. */
export async function open(page: Page, address: string): Promise<void> {
  trackTraffic(page);
  await page.goto(address);
  await waitForPageLoad(page);
}

/** Reloads a page and waits until it has settled. */
export async function reload(page: Page): Promise<void> {
  trackTraffic(page);
  await page.reload();
  await waitForPageLoad(page);
}
