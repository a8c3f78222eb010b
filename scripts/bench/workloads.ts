// Repeats the calculations of the site without a browser, so that tests and benchmarks can count and time them.

import {findHeldServer, planOnServer} from "../../src/components/state/held-server.js";
import {books, catalog} from "../../src/data/embedded-tables.js";
import {buildBom} from "../../src/lib/analyses/bom/bom.js";
import {listHostingChoices} from "../../src/lib/analyses/designs/candidates/providers.js";
import {projectMonthlyFleets} from "../../src/lib/analyses/growth/growth-path.js";
import {createPlannerQueryService} from "../../src/lib/analyses/queries/service.js";
import {type QueryArgs, type QueryName, queries} from "../../src/lib/analyses/queries/table.js";
import {computeFullMapAxes, computeMapAxes} from "../../src/lib/analyses/sweep/map-axes.js";
import {listCoarseGridFleetSizes} from "../../src/lib/analyses/sweep/map-patches.js";
import {memoize} from "../../src/lib/common/engine/memoize.js";
import {withPriceBooks} from "../../src/lib/inputs/catalog/catalog-prices.js";
import type {ScenarioInput} from "../../src/lib/inputs/scenario/fields.js";
import {mergeSettings, withoutFleetSize} from "../../src/lib/inputs/scenario/machine-ratio.js";
import {completeScenario, resolvePriceBookId, resolvePriceBookIds} from "../../src/lib/inputs/scenario/scenario.js";
import {createSliderTrack} from "../../src/lib/inputs/scenario/slider-stops.js";
import {planBom} from "../../src/lib/model/plan/bom-plan.js";
import {prepareScenario} from "../../src/lib/model/plan/prepare.js";
import {describeClusterCountReason} from "../../src/lib/notices/summary.js";

export interface DatedPlan {
  readonly input: ScenarioInput;
  readonly today: string;
}

/** Sets up some work, and returns it. The work resolves to the number of steps or cells that it covers. */
type Workload = (plan: DatedPlan) => () => Promise<number>;

const STEPS = 4;
const CELLS_PER_MAP = 12;

/** Returns a page's `ask()`. Each worker starts with empty caches, as on a machine with many cores. */
function openPage(today: string) {
  const getWorker = memoize((_name: string) => {
    const tables = {...catalog};
    return createPlannerQueryService({catalog: async () => tables, book: async (id) => books[id]});
  });
  return <Name extends QueryName>(name: Name, input: ScenarioInput, ...args: QueryArgs<Name>) => {
    const book = {id: resolvePriceBookId(input)};
    return getWorker(queries[name].worker).answer({name, args, input, today, uncertainty: "", book});
  };
}

/** Lists the next stops of the Clusters slider. */
function listStops(input: ScenarioInput): ScenarioInput[] {
  const {clusters, machines, classes} = completeScenario(input, catalog);
  const {stops} = createSliderTrack(clusters, 50_000);
  const next = stops.filter((stop) => stop > clusters).slice(0, STEPS);
  return next.map((count) => {
    const linked = !classes.length && {machines: Math.round((count * machines) / clusters)};
    return mergeSettings(input, {clusters: count, ...linked});
  });
}

/** Makes a workload of a page's queries. */
const askAll =
  (run: (input: ScenarioInput, ask: ReturnType<typeof openPage>) => Promise<unknown>): Workload =>
  ({input, today}) =>
  () =>
    run(input, openPage(today)).then(() => 1);

export const workloads = {
  "slider step": ({input, today}) => {
    const priced = withPriceBooks(
      {...catalog},
      resolvePriceBookIds(input).map((id) => books[id])
    );
    const getCatalog = (fleet: ScenarioInput) => prepareScenario(fleet, priced, today).catalog;
    const last = {input, bomPlan: planBom(input, getCatalog(input))};
    buildBom(last.bomPlan.ordered);
    return async () =>
      listStops(input).map((fleet) => {
        const held = findHeldServer(fleet, last);
        const bomPlan = (held && planOnServer(fleet, getCatalog(fleet), held)) ?? planBom(fleet, getCatalog(fleet));
        return [buildBom(bomPlan.ordered), describeClusterCountReason(bomPlan, getCatalog(fleet))];
      }).length;
  },

  "forecast with its capacity":
    ({input, today}) =>
    async () => {
      const ask = openPage(today);
      for (const fleet of listStops(input)) await ask("forecast", fleet);
      return STEPS;
    },

  /** These are the offers, before the page is scrolled. */
  Overview: askAll(async (input, ask) => {
    await ask("headlineRisk", input);
    await ask("tiers", input);
    await ask("options", input, "short");
    await ask("bestSaving", input);
  }),

  Layouts: askAll(async (input, ask) => {
    await ask("requirements", input);
    await ask("options", input, "short");
    await ask("costNotes", input);
    await ask("budgetClusters", input);
  }),

  Cost: askAll(async (input, ask) => {
    await ask("cost", input);
    await ask("spending", input);
    await ask("budget", input);
    for (const {changes} of listHostingChoices(input, Object.values(books), catalog))
      await ask("hosting", {...input, ...changes});
  }),

  "Scale map cell":
    ({input, today}) =>
    async () => {
      const scenario = completeScenario(input, catalog);
      const path = projectMonthlyFleets(scenario, today);
      const fleets = [computeFullMapAxes(path), computeMapAxes(path)].flatMap((axes) => {
        const grid = listCoarseGridFleetSizes(axes);
        const stride = Math.ceil(grid.length / CELLS_PER_MAP);
        return grid.filter((_, index) => index % stride === Math.floor(stride / 2));
      });
      const settings = {...withoutFleetSize(input), classes: scenario.classes};
      return (await openPage(today)("fleets", settings, fleets, false)).length;
    },

  "growth path": askAll(async (input, ask) => {
    await ask("nextCluster", input);
    await ask("path", input);
  })
} as const satisfies Record<string, Workload>;

export type WorkloadName = keyof typeof workloads;

const DESIGNS_PER_FORECAST = 10;

const designBudgets: Readonly<Record<WorkloadName, number>> = {
  "slider step": 4,
  "forecast with its capacity": 73,
  Overview: 260 + DESIGNS_PER_FORECAST, // The offer to keep a pool's node size has a forecast of its own.
  Layouts: 130,
  Cost: 170,
  "Scale map cell": 3.5,
  "growth path": 180
};

/** Returns the most designs that a workload may resolve. Approved hardware and failover in a cloud need more. */
export function getDesignBudget(work: WorkloadName, {input, today}: DatedPlan): number {
  // A reopened plan also searches the capacity of what it has, and forecasts the fleet that was expected.
  const isReopened = input.approved && input.approved.date !== today;
  if (isReopened && work === "forecast with its capacity") return 150;
  if (isReopened && work === "growth path") return 200;

  if (input.approved && work === "slider step") return 12;
  // The capacity of each order takes a search, and the approved Bank has a fourth order at some stops.
  if (input.approved && work === "forecast with its capacity") return 87;
  if (input.approved && work === "Layouts") return 170;
  // Data transfer can be over a quarter of such a plan's TCO, and the offer to lower it takes two more forecasts.
  if (input.centraliseMetrics && resolvePriceBookId(input) !== "onprem" && work === "Overview")
    return designBudgets.Overview + 2 * DESIGNS_PER_FORECAST;
  if (input.survive === "region" && resolvePriceBookId(input) !== "onprem" && work === "Cost") return 350;
  return designBudgets[work];
}
