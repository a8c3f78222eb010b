// Runs the axe accessibility checker on a page.

import axe from "axe-core";
import type {Page} from "playwright-core";
import {waitForCurrentResults} from "./rendering.js";

/** Returns the accessibility violations on the page, for all axe rules or only the given ones. */
export async function findAxeViolations(page: Page, rules?: string[]): Promise<string[]> {
  // axe would report a target that is half hidden by the header as too small, and a dimmed figure as too faint.
  await page.evaluate(() => scrollTo(0, 0));
  await waitForCurrentResults(page);

  if (!(await page.evaluate(() => "axe" in window))) await page.evaluate(axe.source);
  return page.evaluate(async (only) => {
    const {violations} = await (window as unknown as {axe: typeof axe}).axe.run({
      // Other result types are unused and would take a third of the time.
      resultTypes: ["violations"],
      // Pages have no external assets to preload.
      preload: false,
      ...(only ? {runOnly: only} : {rules: {"target-size": {enabled: true}}})
    });
    return violations.map(
      ({id, nodes}) =>
        `${id}: ${nodes
          .slice(0, 3)
          .map(({target}) => target.join(" "))
          .join(", ")}`
    );
  }, rules);
}
