// Measures plans with 10 lines against the same plans without, and a formula edit against a slider step.

import {range} from "d3";
import type {Browser} from "playwright-core";
import type {ScenarioInput} from "../../src/lib/inputs/scenario/fields.js";
import {linePlaces} from "../../src/lib/inputs/scenario/notebook/rows.js";
import {forecast} from "../../src/library.js";
import {launchBrowser} from "../browser.js";
import {timeDrags} from "./drag.js";
import {commitEdit} from "./fleet-table.js";
import {type BenchmarkResult, type BenchmarkRun, getMedian, measureAlternately} from "./measurement.js";
import {openFleet, type Site, serveCheckout} from "./page.js";

const MAX_LINES_RATIO = 1.2;
const MAX_EDIT_RATIO = 2;
const TODAY = "2027-01-15";

const regions = ["Frankfurt", "Madrid", "Warsaw"].map((name) => ({name, share: 1 / 3}));
const fleets: Readonly<Record<string, ScenarioInput>> = {
  "60 clusters": {clusters: 60, machines: 900, provider: "vsphere", growthPercent: 20},
  "2,400 clusters": {clusters: 2_400, machines: 43_000, provider: "vsphere", hosts: "new", growthPercent: 20, regions}
};

/** Six lines of VMs, two buckets and two fees, in all three kinds of place. */
export const notebook: ScenarioInput = {
  lines: range(10).map((index) => ({
    name: `Service ${index}`,
    where: linePlaces[index % 3] ?? "once",
    ...(index < 6 && {vms: `MAX(2, machines / ${4_000 + 500 * index})`, vcpu: 4, memoryGiB: 16, diskGiB: 100}),
    ...(index >= 6 && (index < 8 ? {objectStorageTB: "logTB"} : {monthlyFee: "clusters * 3"}))
  })),
  values: [
    {name: "logDays", formula: 30},
    {name: "logTB", formula: "machines * logDays / 20000"}
  ]
};

export async function* benchmarkNotebook({roots: [root = "."], isQuick}: BenchmarkRun): AsyncIterable<BenchmarkResult> {
  const site = await serveCheckout(root);
  const browser = await launchBrowser();
  const compare = (name: string, values: number[], maxRatio: number): BenchmarkResult => ({
    name,
    unit: "ms",
    values,
    maxValue: maxRatio * Number(values[1])
  });

  for (const [name, fleet] of Object.entries(fleets)) {
    const withLines = {...fleet, ...notebook};
    const forecasts = await measureAlternately([withLines, fleet], isQuick ? 1 : 41, async (input, round) => {
      const start = performance.now();
      forecast({...input, clusters: Number(input.clusters) + round}, {today: TODAY});
      return performance.now() - start;
    });
    yield compare(`Forecast, 10 lines against none, ${name}`, forecasts.map(getMedian), MAX_LINES_RATIO);

    const drags = await measureAlternately([withLines, fleet], isQuick ? 1 : 3, (input) =>
      timeDrags(browser, site, {input, today: TODAY})
    );
    const steps = drags.map((runs) => getMedian(runs.flatMap(({stepMs}) => stepMs)));
    yield compare(`Slider step, 10 lines against none, ${name}`, steps, MAX_LINES_RATIO);

    const editMs = await timeEdits(browser, site, withLines, isQuick ? 1 : 9);
    yield compare(`Formula edit against a slider step, ${name}`, [editMs, Number(steps[0])], MAX_EDIT_RATIO);
  }
  await browser.close();
}

/** Returns the median time from leaving an edited cell until the new total is painted. */
async function timeEdits(browser: Browser, site: Site, input: ScenarioInput, count: number): Promise<number> {
  const page = await openFleet(browser, site, "pages/notebook", input, TODAY);
  const times: number[] = [];
  for (const index of range(count)) {
    await page.getByLabel(/^Fee.* of Service 9/).fill(`clusters * ${4 + index}`);
    await page.evaluate("whenIdle()");
    times.push(await page.evaluate<number>(commitEdit));
  }
  await page.close();
  return getMedian(times);
}
