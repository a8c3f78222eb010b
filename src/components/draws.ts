/** Asks the workers for everything that takes many plans: forecasts, layout comparisons and simulations. */

import {FileAttachment, Generators} from "observablehq:stdlib";
import type {SliderKind} from "../lib/plan/design-zones.js";
import type {PlannerQuery, PlannerQueryKind, PlannerQueryResults, QueryContext} from "../lib/queries/protocol.js";
import type {ScenarioInput} from "../lib/scenario/fields.js";
import {resolvePriceBookId} from "../lib/scenario/scenario.js";
import type {SliderRange} from "../lib/scenario/slider-range.js";
import {priceFiles} from "./prices.js";
import {savedBook} from "./storage.js";
import {today} from "./today.js";
import {WorkerQueue} from "./worker-queue.js";

const addresses = {
  catalog: FileAttachment("../data/catalog.json").href,
  books: Object.fromEntries(Object.entries(priceFiles).map(([id, {href}]) => [id, href]))
};

/** Starts a worker that answers the questions of src/lib/queries/protocol.ts. */
export function createWorkerQueue(): WorkerQueue {
  return new WorkerQueue(() => {
    const worker = new Worker(import.meta.resolve("./draws-worker.js"), {type: "module"});
    worker.postMessage(addresses);
    return worker;
  });
}

// The forecast has a worker to itself, so that it never waits behind a simulation.
const forecaster = createWorkerQueue();
const comparer = createWorkerQueue();
const simulator = createWorkerQueue();

/**
 * The workers that the scale map divides its plans between. It shares them with the sliders' zones, because each new worker has
 * to load and compile the model again.
 */
export const mapWorkers = [forecaster, comparer] as const;

/** Asks one question. A later question on the same channel replaces one that has not started, whose promise never settles. */
export function ask<S extends PlannerQueryKind>(
  queue: WorkerQueue,
  channel: string,
  input: ScenarioInput,
  question: PlannerQuery & {readonly about: S},
  uncertainty = ""
): Promise<PlannerQueryResults[S]> {
  return queue.request(channel, {question, setting: settingOf(input, uncertainty)}) as Promise<PlannerQueryResults[S]>;
}

export const forecastOf = (input: ScenarioInput): Promise<PlannerQueryResults["forecast"]> =>
  ask(forecaster, "forecast", input, {about: "forecast", today: today()});

export const baselineForecastOf = (input: ScenarioInput): Promise<PlannerQueryResults["forecast"]> =>
  ask(forecaster, "baseline", input, {about: "forecast", today: today()});

/** An export has its own channel, so that it never replaces the forecast that the page is waiting for. */
export const exportForecastOf = (input: ScenarioInput): Promise<PlannerQueryResults["forecast"]> =>
  ask(forecaster, "export", input, {about: "forecast", today: today()});

/** Requests the forecast first, so that the key figures and the chart never queue behind these slower details. */
export async function overviewDetailsOf(input: ScenarioInput): Promise<PlannerQueryResults["overview"]> {
  const forecast = forecastOf(input);
  const details = ask(forecaster, "overview", input, {about: "overview", today: today()});
  return (await Promise.all([details, forecast]))[0];
}

export const paymentsOf = (input: ScenarioInput): Promise<PlannerQueryResults["money"]> =>
  ask(forecaster, "money", input, {about: "money", today: today()});

export const layoutsOf = (input: ScenarioInput): Promise<PlannerQueryResults["layouts"]> =>
  ask(comparer, "layouts", input, {about: "layouts", today: today()});

export const designZones = (
  input: ScenarioInput,
  kind: SliderKind,
  range: SliderRange
): Promise<PlannerQueryResults["zones"]> =>
  ask(comparer, kind === "machines" ? "machine-zones" : "cluster-zones", input, {about: "zones", kind, range});

/** Returns the P90 budget in USD, with the input ranges that the page's address sets. */
export async function budgetOf(input: ScenarioInput): Promise<PlannerQueryResults["budget"]> {
  const date = today();
  const uncertainty = uncertaintyParameters();

  // The forecast worker usually has this forecast already, so the simulator need not repeat it.
  const {money} = await ask(forecaster, "budget-money", input, {about: "money", today: date});
  return ask(simulator, "budget", input, {about: "budget", today: date, money}, uncertainty);
}

/** Returns how each uncertain parameter moves the amortized monthly cost. */
export const sensitivityOf = (input: ScenarioInput): Promise<PlannerQueryResults["outcome"]> =>
  ask(simulator, "outcome", input, {about: "outcome", outcome: "month"}, uncertaintyParameters());

export const growthRiskOf = (input: ScenarioInput): Promise<PlannerQueryResults["growth"]> =>
  ask(simulator, "growth", input, {about: "growth", today: today()}, uncertaintyParameters());

function uncertaintyParameters(): string {
  const parameters = location.search.slice(1).split("&");
  return parameters.filter((parameter) => parameter.startsWith("u.")).join("&");
}

const SIMULATION_DELAY_MS = 200;

/** Yields `undefined` and then the result of a simulation: `const risk = draws(input, {about: "risk"})`. */
export function watchSimulation<S extends PlannerQueryKind>(
  input: ScenarioInput,
  question: PlannerQuery & {readonly about: S},
  uncertainty = ""
): AsyncGenerator<PlannerQueryResults[S] | undefined> {
  return Generators.observe((notify) => {
    notify(undefined);
    const timer = setTimeout(
      async () => notify(await ask<S>(simulator, question.about, input, question, uncertainty)),
      SIMULATION_DELAY_MS
    );
    return () => clearTimeout(timer);
  });
}

function settingOf(input: ScenarioInput, uncertainty: string): QueryContext {
  const text = input.ownBook ? savedBook(input.ownBook) : "";
  const own = text && input.ownBook ? {own: {name: input.ownBook, text}} : {};
  return {input, uncertainty, book: {id: resolvePriceBookId(input), ...own}};
}
