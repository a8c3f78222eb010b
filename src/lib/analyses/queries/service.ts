// Answers the queries that pages send to the planning Web Worker.

import {memoize} from "../../common/engine/memoize.js";
import {memoizeByValue} from "../../common/engine/memoize-by-value.js";
import {withPriceBooks} from "../../inputs/catalog/catalog-prices.js";
import type {PriceBook, PriceBookId} from "../../inputs/catalog/price-books.js";
import type {Catalog} from "../../inputs/catalog/tables.js";
import {completeScenario, resolvePriceBookId, resolvePriceBookIds} from "../../inputs/scenario/scenario.js";
import {prepareScenario} from "../../model/plan/prepare.js";
import {type ProgressListener, runStepsAsync} from "../designs/steps.js";
import {forecastGrowth} from "../growth/forecast.js";
import type {Context, PlannerQueryInputs} from "./context.js";
import {type Query, type QueryMessage, type QueryName, type QueryResult, queries} from "./table.js";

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
  answer<Name extends QueryName>(
    message: QueryMessage<Name>,
    onProgress?: ProgressListener
  ): Promise<QueryResult<Name>>;
}

export function createPlannerQueryService(tables: CatalogLoaders): PlannerQueryService {
  const catalogFor = createCatalogCache(tables);

  async function answer({name, args = [], ...inputs}: QueryMessage, onProgress?: ProgressListener): Promise<unknown> {
    const catalog = await catalogFor(inputs);
    const context: Context = {
      ...inputs,
      catalog,
      scenario: completeScenario(inputs.input, catalog),
      forecast: () => getForecaster(catalog)(inputs.input, inputs.today),
      async loadOther(input) {
        const id = resolvePriceBookId(input);
        return {
          input,
          catalog: await catalogFor({...inputs, input, book: id === inputs.book?.id ? inputs.book : {id}})
        };
      },
      inSteps: (steps) => runStepsAsync(steps, onProgress)
    };
    const query: Query = queries[name];
    return query.run(context, ...(args as unknown[] as never[]));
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
    return pending.then((priced) => prepareScenario(setting.input, priced, setting.today).catalog);
  };
}
