// Postpones the calculations of a section until it is about to be seen or printed.

import type {ScenarioInput} from "../lib/inputs/scenario/fields.js";
import {isCurrentScenario} from "./page-scenario.js";
import {type BackgroundCalculationResult, recomputeOnScenarioChange} from "./state/live-plan.js";

/** A section starts to calculate when it is this close to the viewport. */
const LOOKAHEAD_PX = 100;

/** The calculations that each section still waits for. Such a section has the `data-pending` attribute. */
const pendingBySection = new Map<HTMLElement, Set<unknown>>();
const waiting = new Set<() => void>();

/**
 * Yields the result of `compute` after each scenario change, once a section with one of these IDs is in view and the
 * figures on screen above it are current. Until then, the previous result stays dimmed.
 */
export function recomputeWhileInView<Value>(
  ids: readonly string[],
  compute: (input: ScenarioInput) => Promise<Value>
): AsyncGenerator<BackgroundCalculationResult<Value> | undefined | Promise<never>> {
  const sections = ids.map((id) => document.getElementById(id) as HTMLElement);
  const setPending = (isPending: boolean) => {
    for (const section of sections) {
      const pending = pendingBySection.get(section) ?? new Set();
      pendingBySection.set(section, pending);
      if (isPending) pending.add(compute);
      else pending.delete(compute);
      section.toggleAttribute("data-pending", pending.size > 0);
    }
  };

  return recomputeOnScenarioChange(async (input) => {
    setPending(true);
    await new Promise<void>((resolve) => {
      const start = () => {
        waiting.delete(start);
        stop();
        resolve();
      };
      const stop = whenPageMatches(() => !isCurrentScenario(input) || sections.some(isNext), start);
      waiting.add(start);
    });
    // An outdated request would replace the current one in the queue.
    if (!isCurrentScenario(input)) return new Promise<never>(() => {});

    const value = await compute(input);
    if (isCurrentScenario(input)) setPending(false);
    return value;
  });
}

/** Starts the calculations of every section that is waiting to be seen. */
export function calculateAllSections(): void {
  for (const start of waiting) start();
}

/** Lists the sections that are pending, and the displayed elements that are stale or still loading. */
export function listUnfinishedElements(): Element[] {
  const busy = document.querySelectorAll("[aria-busy=true], observablehq-loading");
  return [...document.querySelectorAll("[data-pending]"), ...[...busy].filter(isDisplayed)];
}

/** Resolves once every figure on screen is current, except for those that match `ignored`. */
export function whenScreenIsCurrent(ignored: string): Promise<void> {
  const isCurrent = () =>
    !listUnfinishedElements().some((element) => !element.matches(ignored) && isInView(element, 0));
  return new Promise((resolve) => whenPageMatches(isCurrent, resolve));
}

const isDisplayed = (element: Element) =>
  !element.closest("details:not([open])") && element.getClientRects().length > 0;

/** Returns whether a section is in view, with nothing above it on screen that could still push it down. */
function isNext(section: HTMLElement): boolean {
  if (section.closest("[aria-busy=true]")) return false; // The page is still loading, so its layout is of no use.

  const isAbove = (element: Element) => section.compareDocumentPosition(element) & Node.DOCUMENT_POSITION_PRECEDING;
  return (
    isInView(section, LOOKAHEAD_PX) && !listUnfinishedElements().some((other) => isAbove(other) && isInView(other, 0))
  );
}

function isInView(element: Element, marginPx: number): boolean {
  const {top, bottom} = element.getBoundingClientRect();
  return top <= innerHeight + marginPx && bottom >= -marginPx;
}

/**
 * Calls `callback` once `test` passes. The test runs after the page has rendered a change, a scroll or a resize.
 * Returns a function that stops waiting.
 */
export function whenPageMatches(test: () => boolean, callback: () => void): () => void {
  const listening = new AbortController();
  const {signal} = listening;
  let isScheduled = false;

  const check = () => {
    isScheduled = false;
    if (signal.aborted || !test()) return;
    listening.abort();
    callback();
  };
  const schedule = () => {
    // After a frame, the layout is up to date and costs nothing to read.
    if (!isScheduled) requestAnimationFrame(() => setTimeout(check));
    isScheduled = true;
  };

  const observer = new MutationObserver(schedule);
  observer.observe(document.body, {subtree: true, childList: true, attributes: true});
  signal.addEventListener("abort", () => observer.disconnect());
  for (const type of ["scroll", "resize"]) addEventListener(type, schedule, {signal});
  schedule();
  return () => listening.abort();
}
