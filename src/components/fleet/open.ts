// Opens the fleet table and the import of a cluster list. Their code loads on first use.

import type {ScenarioStore} from "../state/store.js";
import {isSavedWebPage} from "../state/today.js";

/** Opens the fleet table. A list is imported into it, or into a new plan if the page shows an example. */
export async function openFleetTable(store: ScenarioStore, list?: File): Promise<void> {
  try {
    if (list && store.example && !isSavedWebPage)
      (await import("../scenario/fleet-dialog.js")).openFleetDialog(store, list);
    else (await import("./sheet.js")).getFleetSheet(store).open(list);
  } catch {
    store.notify("The fleet table could not be loaded. Check your connection, and then try again.");
  }
}
