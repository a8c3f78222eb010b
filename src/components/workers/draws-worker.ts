// Runs planner queries in a web worker. The first message that it receives holds the URLs of the data tables.

import type {DataFiles} from "../../data/data-files.js";
import type {PlannerQueryService} from "../../lib/analyses/queries/service.js";
import type {QueryMessage} from "../../lib/analyses/queries/table.js";
import type {WebWorkerResponse} from "./worker-queue.js";

type WorkerRequest =
  {readonly catalog: string; readonly books: Readonly<Record<string, string>>} | {readonly cancel: true} | QueryMessage;

let service: Promise<PlannerQueryService> | undefined;

const reply = (message: WebWorkerResponse) => postMessage(message);

/** The longest time that a calculation runs without reading its messages, apart from its current step. */
const PAUSE_INTERVAL_MS = 30;
const cancellation = new Error("The request was canceled");
let isCanceled = false;
let lastPause = 0;

/** Pauses a calculation, so that a request to cancel it can arrive. */
async function pause(): Promise<void> {
  if (performance.now() - lastPause < PAUSE_INTERVAL_MS) return;

  await new Promise((resolve) => setTimeout(resolve));
  lastPause = performance.now();
  if (isCanceled) throw cancellation;
}

// The model is imported late, so that it loads in parallel with the tables.
addEventListener("message", async ({data}: MessageEvent<WorkerRequest>) => {
  if ("catalog" in data) {
    const tables = fetchJson<"catalog">(data.catalog);
    service = import("../../lib/analyses/queries/service.js").then(({createPlannerQueryService}) =>
      createPlannerQueryService({
        catalog: () => tables,
        book: (id) => fetchJson<`prices/${typeof id}`>(data.books[id] ?? "")
      })
    );
    return;
  }

  isCanceled = "cancel" in data;
  if ("cancel" in data) return;

  try {
    if (!service) throw new Error("the worker was not told where its tables are");
    reply({answer: await (await service).answer(data, pause)});
  } catch (error) {
    if (error === cancellation) reply({isCanceled: true});
    else reply({problem: error instanceof Error ? error.message : String(error)});
  }
});

/** Fetches and parses a JSON file. Throws if the file cannot be loaded. */
async function fetchJson<Name extends keyof DataFiles>(url: string): Promise<DataFiles[Name]> {
  const response = await fetch(url);
  if (!response.ok) throw new Error(`Could not load ${url}`);
  return response.json().catch((cause: unknown) => {
    throw new Error(`Could not load ${url}`, {cause});
  });
}
