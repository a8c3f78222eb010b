// Opens the fleet table and the import of a cluster list. Their code loads on first use.

import type {ScenarioStore} from "../state/store.js";
import {isSavedWebPage} from "../state/today.js";

const LIST_FILE = /\.(?:csv|tsv|xlsx?|md)$/i;

/** Returns whether a file's name shows that it is a list, and not a scenario or a snapshot. */
export const isListFile = ({name}: File): boolean => LIST_FILE.test(name);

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

/** Imports a list or manifests that are dropped on the page. Other files are left to the health check. */
export function listenForDroppedList(store: ScenarioStore): void {
  const hasFiles = ({dataTransfer}: DragEvent) => dataTransfer?.types.includes("Files");
  const onDrop = (event: DragEvent) => {
    const [file, other] = event.dataTransfer?.files ?? [];
    if (!file) return;
    event.preventDefault(); // The browser would leave the page to show the file.

    const hasOwnTarget = event.target instanceof Element && event.target.closest(".drop");
    if (other || hasOwnTarget || !(isListFile(file) || /\.ya?ml$/i.test(file.name))) return;
    event.stopImmediatePropagation();
    openFleetTable(store, file);
  };
  addEventListener("dragover", (event) => hasFiles(event) && event.preventDefault());
  addEventListener("drop", onDrop, {capture: true});
}
