// Measures every reference plan in Chromium, against the example in the same build.

import type {Browser} from "playwright-core";
import {sitePages} from "../../src/navigation/pages.js";
import {timedCases} from "../../test/answers/cases.js";
import {spreadOver} from "../../test/support/geography.js";
import {launchBrowser} from "../browser.js";
import {timeDrags} from "./drag.js";
import {benchmarkFleetTable} from "./fleet-table.js";
import {type BenchmarkResult, type BenchmarkRun, getMedian, measureAlternately} from "./measurement.js";
import {formatLink, type Site, serveCheckout} from "./page.js";
import {timeFirstVisit, wholePage, wholePages} from "./site.js";
import type {DatedPlan} from "./workloads.js";

const ROUNDS = 3;
const MAX_STEP_RATIO = 1.5;
const MAX_PAGE_RATIO = 2;
const MAX_APPROVED_RATIO = 3;
const MAX_FIFTY_STEP_RATIO = 2;
const MAX_FIFTY_PAGE_RATIO = 3;

type NamedPlan = DatedPlan & {readonly name: string};

/** Yields the slider step, the prepared stops and the load time of each main page. */
export async function* benchmarkReferences({
  roots: [root = ".", otherRoot],
  isQuick
}: BenchmarkRun): AsyncIterable<BenchmarkResult> {
  const site = await serveCheckout(root);
  const browser = await launchBrowser();
  const plans: NamedPlan[] = Object.entries(timedCases).map(([name, draw]) => ({...draw(), name}));
  const rounds = isQuick ? 1 : ROUNDS;

  function* compare(title: string, times: readonly number[], maxRatio: number): Iterable<BenchmarkResult> {
    const [example = Number.NaN] = times;
    for (const [index, {name, input}] of plans.entries()) {
      const ms = times[index] ?? Number.NaN;
      if (!index) yield {name: `${title}, ${name}`, unit: "ms", values: [ms]};
      else
        yield {
          name: `${title}, ${name}`,
          unit: "ms",
          values: [ms, example],
          maxValue: example * (input.approved ? MAX_APPROVED_RATIO : maxRatio)
        };
    }
  }

  const drags = await measureAlternately(plans, rounds, (plan) => timeDrags(browser, site, plan));
  yield* compare(
    "Median slider step",
    drags.map((runs) => getMedian(runs.flatMap(({stepMs}) => stepMs))),
    MAX_STEP_RATIO
  );
  for (const [index, {name}] of plans.entries()) {
    const values = [getMedian(drags[index]?.map(({percentCurrent}) => percentCurrent) ?? [])];
    yield {name: `Prepared stops with a current TCO and runway, ${name}`, unit: "%", minValue: 100, values};
  }

  for (const {title} of sitePages.filter(({menu}) => menu === "main")) {
    const visits = await measureAlternately(plans, rounds, (plan) => timePage(browser, site, title, plan));
    yield* compare(`Page complete: ${title}`, visits.map(getMedian), MAX_PAGE_RATIO);
  }
  if (otherRoot) {
    const approved = timedCases.approvedBank();
    const sites = [site, await serveCheckout(otherRoot)];
    const visits = await measureAlternately(sites, rounds, (each) => timePage(browser, each, "Layouts", approved));
    yield {name: "Layouts of the approved Bank", unit: "ms", values: visits.map(getMedian), maxRatio: 1};
  }
  yield* benchmarkFleetTable(browser, site, isQuick);
  yield* benchmarkRegions(browser, site, rounds);
  await browser.close();
}

/** Yields the slider step and each main page of a fleet in 50 regions, against the same fleet in 3. */
export async function* benchmarkRegions(browser: Browser, site: Site, rounds: number): AsyncIterable<BenchmarkResult> {
  const {today} = timedCases.example();
  const plans = [50, 3].map((regions) => ({input: spreadOver(regions), today}));
  const compare = (title: string, values: number[], maxRatio: number): BenchmarkResult => ({
    name: `${title}, 50 regions against 3`,
    unit: "ms",
    values,
    maxValue: maxRatio * (values[1] ?? Number.NaN)
  });

  const drags = await measureAlternately(plans, rounds, (plan) => timeDrags(browser, site, plan));
  const steps = drags.map((runs) => getMedian(runs.flatMap(({stepMs}) => stepMs)));
  yield compare("Median slider step", steps, MAX_FIFTY_STEP_RATIO);
  for (const {title} of sitePages.filter(({menu}) => menu === "main")) {
    const visits = await measureAlternately(plans, rounds, (plan) => timePage(browser, site, title, plan));
    yield compare(`Page complete: ${title}`, visits.map(getMedian), MAX_FIFTY_PAGE_RATIO);
  }
}

async function timePage(browser: Browser, site: Site, title: string, {input, today}: DatedPlan): Promise<number> {
  const {path, condition} = wholePages.find((page) => page.title === title) ?? {
    path: "pages/scale",
    condition: "completeMap" as const
  };
  const [ms = Number.NaN] = await timeFirstVisit(browser, formatLink(site, path, input), [condition], wholePage, today);
  return ms;
}
