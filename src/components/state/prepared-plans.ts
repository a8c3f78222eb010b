// Keeps the plans of a slider's stops, which are calculated ahead of a drag.

import type {Catalog} from "../../lib/inputs/catalog/tables.js";
import type {ScenarioInput} from "../../lib/inputs/scenario/fields.js";
import {type BomPlan, planBom} from "../../lib/model/plan/bom-plan.js";
import {ResultCache} from "../workers/result-cache.js";
import {type HeldServer, planOnServer} from "./held-server.js";

/** This holds the stops of both sliders. For each reference plan, they take less than 64 MB. */
export const MAX_PREPARED_PLANS = 70;

interface Entry {
  readonly catalog: Catalog;
  readonly bomPlan: BomPlan;
}

export class PreparedPlans {
  readonly #entries = new ResultCache(MAX_PREPARED_PLANS);

  /** Returns the plan of a stop, on a held server or on its own, or `undefined` if it was not prepared. */
  find(input: ScenarioInput, catalog: Catalog, held?: HeldServer): BomPlan | undefined {
    const entry = this.#entries.get(JSON.stringify([input, held])) as Entry | undefined;
    return entry?.catalog === catalog ? entry.bomPlan : undefined;
  }

  /** Calculates and keeps the plan that a drag shows at a stop. A fleet that outgrows the held server gets its own. */
  prepare(input: ScenarioInput, catalog: Catalog, held?: HeldServer): BomPlan {
    const bomPlan =
      this.find(input, catalog, held) ?? (held ? planOnServer(input, catalog, held) : planBom(input, catalog));
    if (!bomPlan) return this.prepare(input, catalog);

    this.#entries.set(JSON.stringify([input, held]), {catalog, bomPlan});
    return bomPlan;
  }
}
