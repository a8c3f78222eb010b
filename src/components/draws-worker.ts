/** The worker that answers questions about a scenario. Its first message says where the tables are. */

import type {Catalog} from "../lib/catalog/tables.js";
import type {PlannerQuery, QueryContext} from "../lib/queries/protocol.js";
import type {PlannerQueryService} from "../lib/queries/service.js";
import type {WorkerReply} from "./worker-queue.js";

type Request =
  | {readonly catalog: string; readonly books: Readonly<Record<string, string>>}
  | {readonly setting: QueryContext; readonly question: PlannerQuery};

let service: Promise<PlannerQueryService> | undefined;

const reply = (message: WorkerReply) => postMessage(message);

// The model is imported late, so that it loads in parallel with the tables.
addEventListener("message", async ({data}: MessageEvent<Request>) => {
  if ("catalog" in data) {
    const tables = load<Catalog>(data.catalog);
    service = import("../lib/queries/service.js").then(({createPlannerQueryService: riskService}) =>
      riskService({catalog: () => tables, book: (id) => load(data.books[id] ?? "")})
    );
    return;
  }
  try {
    if (!service) throw new Error("the worker was not told where its tables are");
    reply({answer: await (await service).answer(data.setting, data.question)});
  } catch (error) {
    reply({problem: error instanceof Error ? error.message : String(error)});
  }
});

/** @throws Error if the file cannot be loaded */
async function load<Tables>(address: string): Promise<Tables> {
  const response = await fetch(address);
  if (!response.ok) throw new Error(`Could not load ${address}`);
  return response.json();
}
