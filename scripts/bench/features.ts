// Times the main features on the site, in the CLI and in the library, for two fleets that no test or budget uses.

import {execFileSync} from "node:child_process";
import {writeFileSync} from "node:fs";
import {join} from "node:path";
import {csvFormat, range} from "d3";
import type {Browser} from "playwright-core";
import type {ScenarioInput} from "../../src/lib/inputs/scenario/fields.js";
import * as library from "../../src/library.js";
import {launchBrowser} from "../browser.js";
import {createTemporaryDirectory} from "./checkout.js";
import {measureCommand} from "./cli.js";
import {timeDrags} from "./drag.js";
import {type BenchmarkResult, type BenchmarkRun, getMedian, measureAlternately} from "./measurement.js";
import {notebook} from "./notebook.js";
import {type Condition, formatLink, newPage, type Site, serveCheckout} from "./page.js";
import {timeFirstVisit} from "./site.js";

const ROUNDS = 3;
const TODAY = "2027-01-01";
const cities = ["Madrid", "Oslo", "Toronto", "Denver", "Osaka", "Sydney", "Mumbai"];

const sizes = [
  {clusters: 37, regions: 1, settings: {provider: "vsphere"}},
  {clusters: 6_400, regions: 7, settings: {provider: "metal3", centraliseMetrics: true, growthPercent: 15}}
] as const;

const runningCluster: ScenarioInput = {
  ownNodes: {workers: 4, workerVcpu: 8, workerGiB: 32}
};

interface Fleet {
  readonly name: string;
  /** The list has one row per cluster. */
  readonly list: string;
  readonly input: ScenarioInput;
  /** It holds the list as fleet.csv, and the plan as plan.json and, on AWS, as cloud.json. lines.json has 10 lines. */
  readonly directory: string;
}

/** Returns a time in milliseconds. */
type Feature = (fleet: Fleet, round: number) => number | Promise<number>;

function createFleet({clusters, regions, settings}: (typeof sizes)[number]): Fleet {
  const list = csvFormat(
    range(clusters).map((index) => ({
      Cluster: `app-${index + 1}`,
      Site: cities[index % regions],
      "Control plane nodes": 3,
      Workers: 3 + ((7 * index) % 19)
    }))
  );
  const input = {...library.parseFleet(list).scenario, ...settings};
  const directory = createTemporaryDirectory();
  writeFileSync(join(directory, "fleet.csv"), list);
  writeFileSync(join(directory, "plan.json"), library.planJson(input));
  writeFileSync(join(directory, "cloud.json"), library.planJson({...input, provider: "aws"}));
  writeFileSync(join(directory, "lines.json"), library.planJson({...input, ...notebook}));
  return {name: `${clusters} clusters`, list, input, directory};
}

/** Times a call on a fleet with other machine counts in each round, so that it repeats no earlier call. */
const timeCall =
  (call: (input: ScenarioInput, list: string) => unknown): Feature =>
  ({input, list}, round) => {
    const classes = input.classes?.map((row) => ({...row, workers: row.workers - (round + 1) / 2}));
    const start = performance.now();
    call({...input, ...(classes && {classes})}, list);
    return performance.now() - start;
  };

const timeCommand =
  (format: (directory: string, round: number) => string): Feature =>
  ({directory}, round) =>
    measureCommand(".", format(directory, round)).cpuMs;

/** Returns the time from choosing a file until the preview shows its totals. */
async function timeImport(browser: Browser, site: Site, {directory}: Fleet): Promise<number> {
  const page = await newPage(browser);
  await page.goto(site.address);
  await page.evaluate("whenIdle()");
  await page.evaluate(`addEventListener("change", () => (window.start = performance.now()), true)`);
  await page.getByLabel("Scenario file").setInputFiles(join(directory, "fleet.csv"));
  const ms = await page.evaluate<number>(`paintedWhen(() => [...document.querySelectorAll("dialog[open] [role=status]")]
    .some(({textContent}) => /machines/.test(textContent))).then((end) => end - start)`);
  await page.close();
  return ms;
}

export async function* benchmarkFeatures({isQuick}: BenchmarkRun): AsyncIterable<BenchmarkResult> {
  execFileSync(process.execPath, ["--import", "tsx", "scripts/build-package.ts"]);
  const fleets = sizes.map(createFleet);
  const site = await serveCheckout(".");
  const browser = await launchBrowser();
  const timePage =
    (path: string, condition: Condition, changes: ScenarioInput = {}): Feature =>
    async ({input}) =>
      getMedian(await timeFirstVisit(browser, formatLink(site, path, {...input, ...changes}), [condition]));

  const features: Readonly<Record<string, Feature>> = {
    "Site: first screen with the tier table": timePage("", "current"),
    "Site: both sliders' bars": timePage("", "bars"),
    "Site: slider step": async ({input}) => getMedian((await timeDrags(browser, site, {input, today: TODAY})).stepMs),
    "Site: comparison sheet": timePage("pages/layouts", "sheet"),
    "Site: Notebook with 10 lines": timePage("pages/notebook", "complete", notebook),
    "Site: change sheet": timePage("pages/configuration", "changes", runningCluster),
    "Site: NKP guide": timePage("pages/guide", "complete"),
    "Site: import preview": (fleet) => timeImport(browser, site, fleet),
    "CLI: plan JSON, CPU": timeCommand((at) => `plan ${at}/plan.json --format json`),
    "CLI: BOM of a list, CPU": timeCommand((at) => `bom ${at}/fleet.csv --format csv`),
    "CLI: BOM with 10 lines, CPU": timeCommand((at) => `bom ${at}/lines.json --format csv`),
    "CLI: BOM by the NKP guide, CPU": timeCommand((at) => `bom ${at}/plan.json --basis guide --format csv`),
    "CLI: compare, CPU": timeCommand((at) => `compare ${at}/plan.json ${at}/cloud.json`),
    "CLI: designs, CPU": timeCommand((at) => `designs ${at}/plan.json`),
    "CLI: config, CPU": timeCommand((at, round) => `config ${at}/plan.json --out ${at}/config-${round}`),
    "Library: plan().summary": timeCall((input) => ({...library.plan(input).summary})),
    "Library: bom()": timeCall((input) => library.bom(input)),
    "Library: bom() with 10 lines": timeCall((input) => library.bom({...input, ...notebook})),
    "Library: bom() by the NKP guide": timeCall((input) => library.bom({...input, basis: "guide"})),
    "Library: designs()": timeCall((input) => library.designs(input)),
    "Library: parseFleet()": timeCall((_, list) => library.parseFleet(list))
  };
  for (const [title, measure] of Object.entries(features)) {
    const times = await measureAlternately(fleets, isQuick ? 1 : ROUNDS, measure);
    for (const [index, {name}] of fleets.entries())
      yield {name: `${title}, ${name}`, unit: "ms", values: [getMedian(times[index] ?? [])]};
  }
  await browser.close();
}
