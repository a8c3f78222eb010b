// Answers the queries that pages send to the planning Web Worker. Each calculation's code is loaded on first use.

import {memoize} from "../../common/engine/memoize.js";
import {memoizeByValue} from "../../common/engine/memoize-by-value.js";
import {withPriceBooks} from "../../inputs/catalog/catalog-prices.js";
import type {PriceBook, PriceBookId} from "../../inputs/catalog/price-books.js";
import type {Catalog} from "../../inputs/catalog/tables.js";
import {applyOverrides} from "../../inputs/scenario/overrides/apply.js";
import {completeScenario, resolvePriceBookIds} from "../../inputs/scenario/scenario.js";
import {withDate} from "../../model/fleet/calendar.js";
import {findManagementClusterCountBreakpoints} from "../../model/plan/design-zones.js";
import {plan} from "../../model/plan/plan.js";
import type {DesignSearchResult} from "../designs/search.js";
import {type ProgressListener, runStepsAsync} from "../designs/steps.js";
import {forecastGrowth} from "../growth/forecast.js";
import {planFleetSizesForScaleMap} from "../sweep/fleet-summary.js";
import type {PlannerQuery, PlannerQueryInputs, PlannerQueryName, PlannerQueryResults} from "./protocol.js";
import type {CachedMonteCarloRun} from "./simulation.js";

interface CatalogLoaders {
  readonly catalog: () => Promise<Catalog>;
  readonly book: (id: PriceBookId) => Promise<PriceBook>;
}

/** The service that runs slow calculations for the pages, normally inside a Web Worker. */
export interface PlannerQueryService {
  /**
   * Runs one query against a scenario.
   *
   * @param onProgress is awaited between the steps of the design search, which it can cancel by rejecting
   * @throws Error if the catalog or a price book cannot be loaded
   */
  answer<S extends PlannerQueryName>(
    setting: PlannerQueryInputs,
    query: PlannerQuery & {readonly type: S},
    onProgress?: ProgressListener
  ): Promise<PlannerQueryResults[S]>;
}

/** Creates the query service. It caches the latest simulation, so only the first query about a scenario is slow. */
export function createPlannerQueryService(tables: CatalogLoaders): PlannerQueryService {
  const catalogFor = createCatalogCache(tables);
  let simulationKey: string | undefined;
  let simulation: CachedMonteCarloRun | undefined;
  /** The search behind the latest ways to save, which the design options share. */
  let lastSearch: {readonly key: string; readonly result: DesignSearchResult} | undefined;

  async function getSimulation(setting: PlannerQueryInputs): Promise<CachedMonteCarloRun> {
    const key = JSON.stringify(setting);
    if (key !== simulationKey || !simulation) {
      simulation = (await import("./simulation.js")).simulateScenario(setting, await catalogFor(setting));
      simulationKey = key;
    }
    return simulation;
  }

  async function answer(
    setting: PlannerQueryInputs,
    query: PlannerQuery,
    onProgress?: ProgressListener
  ): Promise<PlannerQueryResults[PlannerQueryName]> {
    if (query.type === "outcome" || query.type === "growth")
      return (await import("./simulation.js")).answerSimulationQuery(await getSimulation(setting), query);

    const {input, uncertainty} = setting;
    const catalog = await catalogFor(setting);
    if (query.type === "zones")
      return findManagementClusterCountBreakpoints(completeScenario(input, catalog), query.kind, query.range, catalog);
    if (query.type === "poolP90")
      return (await import("./ranges.js")).computePoolP90(input, catalog, query.today, uncertainty);
    if (query.type === "ranges")
      return (await import("./ranges.js")).computeLoadRanges(input, catalog, uncertainty, query.workload);
    if (query.type === "fleets") return planFleetSizesForScaleMap(input, query.fleets, catalog, query.isPriced);
    if (query.type === "marginal")
      return (await import("../whatif/marginal-cost.js")).computeCostOfAddingClusters(input, catalog);
    if (query.type === "ineffectiveOverrides")
      return (await import("../growth/override-effects.js")).findIneffectiveOverrides(input, catalog, query.today);
    if (query.type === "layouts")
      return (await import("./layout-forecast.js")).compareClusterLayoutsOverForecast(input, catalog, query.today);
    if (query.type === "assessment")
      return (await import("../designs/assessment/assess.js")).assessDesign(input, catalog, query.today);
    if (query.type === "budgetClusters")
      return (await import("../designs/assessment/budget.js")).countClustersWithinBudget(
        completeScenario(input, catalog),
        catalog
      );
    if (query.type === "designs") {
      const steps = (await import("../designs/report.js")).buildDesignReportInSteps(input, catalog, query.today, query);
      const report = await runStepsAsync(steps, onProgress);
      if (query.skipsTradeOffs) lastSearch = {key: JSON.stringify([setting, query.today]), result: report};
      return report;
    }
    if (query.type === "cheaperDesign") {
      const steps = (await import("../search/offers.js")).findCheaperDesign(input, catalog, query.today);
      return runStepsAsync(steps, onProgress);
    }
    if (query.type === "options") {
      const searched = lastSearch?.key === JSON.stringify([setting, query.today]) ? lastSearch.result : undefined;
      const steps = (await import("../offers/options.js")).findDesignOptionsInSteps(
        input,
        catalog,
        query.today,
        searched
      );
      return runStepsAsync(steps, onProgress);
    }
    if (query.type === "questions")
      return (await import("../designs/offers/layout-advice.js")).answerLayoutQuestions(input, catalog, query.today);
    if (query.type === "tiers")
      return (await import("../designs/offers/components.js")).offerBomTiers(input, catalog, query.today);
    if (query.type === "canary")
      return (await import("../designs/offers/components.js")).offerCanary(input, catalog, query.today);
    if (query.type === "nkpGuidance")
      return (await import("../designs/offers/nkp-guidance.js")).describeNkpClusterGuidance(
        plan(input, catalog),
        catalog,
        query.today
      );
    if (query.type === "metricsStore")
      return (await import("../designs/offers/components.js")).offerOtherMetricsStore(input, catalog, query.today);
    const forecast = getForecaster(catalog)(input, query.today);
    if (query.type === "budget")
      return (await import("../risk/budget.js")).simulateP90BudgetFromUrlQuery(forecast, uncertainty);
    if (query.type === "path") return (await import("../growth/growth-path.js")).traceGrowth(forecast);
    if (query.type === "pools") return (await import("./pool-outlook.js")).computePoolOutlook(forecast);
    if (query.type === "cost") return (await import("../growth/annual-cost.js")).forecastAnnualCosts(forecast);
    if (query.type === "hosting") return (await import("./hosting-cost.js")).computeHostingCost(forecast);
    if (query.type === "limits")
      return (await import("../growth/limits-forecast.js")).buildLimitUtilizationForecast(forecast);
    if (query.type === "orders") return (await import("./orders.js")).buildOrdersForecast(forecast);
    if (query.type === "approval") return (await import("../growth/approve.js")).approvePlan(forecast);
    if (query.type === "forecast") return (await import("./overview.js")).buildOverviewPageGrowthForecast(forecast);
    if (query.type === "overview") return (await import("./overview-details.js")).computeOverviewPageDetails(forecast);
    return forecast.money;
  }

  return {answer: answer as PlannerQueryService["answer"]};
}

/** Keeps the forecasts of a scenario and its baseline, which the forecasts of their offers would otherwise displace. */
const getForecaster = memoize((catalog: Catalog) =>
  memoizeByValue((input: PlannerQueryInputs["input"], today: string) => forecastGrowth(input, catalog, today), 2)
);

function createCatalogCache({catalog, book}: CatalogLoaders): (setting: PlannerQueryInputs) => Promise<Catalog> {
  const cache = new Map<string, Promise<Catalog>>();
  const load = async ({book: requested, input}: PlannerQueryInputs): Promise<Catalog> => {
    if (!requested) return catalog();
    const otherIds = resolvePriceBookIds(input).slice(1);
    const [tables, shipped, ...others] = await Promise.all([
      catalog(),
      book(requested.id),
      ...otherIds.map((id) => book(id))
    ]);
    if (!requested.custom) return withPriceBooks(tables, [shipped, ...others]);
    const {applyCustomPriceBookIfValid: withOwnBook} = await import("../../model/cost/custom-price-book.js");
    return withPriceBooks(tables, [withOwnBook(requested.custom.text, shipped, requested.custom.name), ...others]);
  };
  return (setting) => {
    const key = JSON.stringify([setting.book, resolvePriceBookIds(setting.input).slice(1)]);
    const pending = cache.get(key) ?? load(setting);
    cache.set(key, pending);
    pending.catch(() => cache.delete(key)); // The next query retries a failed load.
    return pending.then((priced) => withDate(applyOverrides(priced, setting.input), setting.input, setting.today));
  };
}
