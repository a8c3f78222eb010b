// Defines the Web Workers that a page shares. It does not import the model, so they can start before that loads.

import {FileAttachment} from "observablehq:stdlib";
import {builtInPriceBookFiles} from "./price-files.js";
import {ResultCache} from "./workers/result-cache.js";
import {WebWorkerRequestQueue} from "./workers/worker-queue.js";

const dataUrls = {
  catalog: FileAttachment("../data/catalog.json").href,
  books: Object.fromEntries(Object.entries(builtInPriceBookFiles).map(([id, {href}]) => [id, href]))
};
const workerUrl = import.meta.resolve("./workers/draws-worker.js");

// Each URL contains a hash of its content, and the worker's covers everything that it imports.
const build = JSON.stringify([workerUrl, dataUrls]);
const results = new ResultCache();
const restoreResults = () => results.restore(() => sessionStorage, build);
restoreResults();
addEventListener("pageshow", restoreResults);
addEventListener("pagehide", () => results.save(() => sessionStorage, build));

/**
 * The kinds of Web Worker request that skip ahead in the queue, highest priority first, because the key figures and the
 * scale map depend on them. The TCO request ("budget-money") is first because the budget simulation waits for it.
 */
const urgentChannels = ["budget-money", "forecast", "baseline", "budget", "map"];

/**
 * Creates a request queue for a Web Worker that runs the queries in analyses/queries/protocol.ts. The Web Worker starts
 * with the first request, unless it is preloaded.
 */
function createWebWorkerRequestQueue(): WebWorkerRequestQueue {
  return new WebWorkerRequestQueue(
    () => {
      const worker = new Worker(workerUrl, {type: "module"});
      worker.postMessage(dataUrls);
      return worker;
    },
    urgentChannels,
    results
  );
}

// The forecast never waits behind a simulation. Each worker compiles the model and fills its caches separately, so a
// third worker helps only if it gets its own core.
const hasSpareCores = navigator.hardwareConcurrency > 2;
export const forecaster = createWebWorkerRequestQueue();
export const comparer = createWebWorkerRequestQueue();
export const simulator = hasSpareCores ? createWebWorkerRequestQueue() : comparer;
export const searcher = hasSpareCores ? createWebWorkerRequestQueue() : comparer;

/**
 * The Web Worker queues that compute the scale map's plans in parallel. They are shared with the page's other queries,
 * because each new Web Worker would have to load and compile the model again.
 */
export const scaleMapWebWorkerQueues = [forecaster, comparer] as const;
