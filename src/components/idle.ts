// Tells when a page has nothing urgent left to do, so that it can calculate the sections below the fold.

import {isScenarioSettled} from "./page-scenario.js";
import {workers} from "./workers.js";

const CHECK_INTERVAL_MS = 250;
const SCREEN_INTERVAL_MS = 60;
/** A single quiet moment can be the gap between two requests, or between two steps of a slider. */
const QUIET_CHECKS = 3;

let idle: Promise<void> | undefined;

/** Resolves once the input, the workers and everything in the viewport have been at rest for a moment. */
export function whenPageIsIdle(): Promise<void> {
  idle ??= waitForQuiet().finally(() => {
    idle = undefined;
  });
  return idle;
}

async function waitForQuiet(): Promise<void> {
  for (let quiet = 0; quiet < QUIET_CHECKS; quiet = isQuiet() ? quiet + 1 : 0)
    await new Promise((resolve) => setTimeout(resolve, CHECK_INTERVAL_MS));
}

/** Resolves as soon as everything in the viewport is current. The workers can still be busy with the rest. */
export async function whenScreenIsCurrent(): Promise<void> {
  while (!isScreenCurrent()) await new Promise((resolve) => setTimeout(resolve, SCREEN_INTERVAL_MS));
}

function isQuiet(): boolean {
  const {stops: _, ...urgent} = workers;
  return !Object.values(urgent).some(({isBusy}) => isBusy) && isScreenCurrent();
}

function isScreenCurrent(): boolean {
  if (!isScenarioSettled()) return false;
  return ![...document.querySelectorAll("[aria-busy=true], observablehq-loading")].some((element) => {
    const {top, bottom} = element.getBoundingClientRect();
    return top < innerHeight && bottom > 0 && !element.closest("[data-pending], details:not([open])");
  });
}
