// Names the hardware that differs from what an opened plan was saved with, and offers to keep the saved hardware.

import {describeTcoChange, findHardwareChanges} from "../../lib/analyses/saved/changes.js";
import {formatCount} from "../../lib/common/text/format.js";
import type {ScenarioInput} from "../../lib/inputs/scenario/fields.js";
import type {UnsealedResult} from "../../lib/inputs/scenario/saved-result.js";
import {createButton, el} from "../dom.js";
import {loadPricesAndComputePlan} from "../state/live-plan.js";
import type {ScenarioStore} from "../state/store.js";

const MAX_SENTENCES = 2;

export interface SavedChanges {
  /** It is absent if the hardware is the same. */
  readonly notice?: HTMLElement;
  /** The change in TCO, or "". */
  readonly cost: string;
}

/** Compares the store's scenario with its saved result. `accept` runs if the user takes the new hardware. */
export async function compareWithSaved(
  store: ScenarioStore,
  saved: UnsealedResult,
  tco: number | undefined,
  accept: () => void
): Promise<SavedChanges> {
  const {input, bomPlan, catalog} = await loadPricesAndComputePlan(store.catalog, store.value);
  const changes = findHardwareChanges(saved, bomPlan, catalog);
  const cost = describeTcoChange(saved, tco, input, catalog);
  if (!changes) return {cost};

  const {sentences, lock} = changes;
  const others = sentences.slice(MAX_SENTENCES);
  const notice = el(
    "div",
    "saved-changes",
    el(
      "p",
      "",
      `${[...sentences.slice(0, MAX_SENTENCES), cost].join(" ")} `,
      createButton("Keep the saved hardware", () => keepHardware(store, lock)),
      " ",
      createButton("Use the new hardware", accept)
    ),
    others.length > 0 &&
      el(
        "details",
        "",
        el("summary", "", formatCount(others.length, "more differences")),
        el("p", "", others.join(" "))
      )
  );
  return {notice, cost};
}

/** The saved hardware is the user's plan, and not a what-if, so it also replaces an equal baseline. */
function keepHardware(store: ScenarioStore, lock: ScenarioInput): void {
  const message = "The saved hardware is locked.";
  if (store.differsFromBaseline) store.set(lock, message);
  else store.adopt(lock, message);
}
