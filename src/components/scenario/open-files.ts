// Takes the files that the user opens or drops, on any page. The code that reads them loads on first use.

import type {OpenDocument} from "../read-files.js";
import type {ScenarioStore} from "../state/store.js";

export function openFiles(store: ScenarioStore, open: OpenDocument, files: readonly File[]): Promise<void> {
  return import("../read-files.js").then(
    ({readFiles}) => readFiles(store, open, files),
    () => store.notify("The file could not be opened. Check your connection, and then try again.")
  );
}

/** Opens a dropped file as File > Open file does. The health check's own box takes what is meant for it. */
export function listenForDroppedFiles(store: ScenarioStore, open: OpenDocument): void {
  const onDrop = (event: DragEvent) => {
    const files = [...(event.dataTransfer?.files ?? [])];
    if (!files.length) return;
    event.preventDefault(); // The browser would leave the page to show the file.

    const box = document.querySelector(".drop");
    const isFolder = event.dataTransfer?.items[0]?.webkitGetAsEntry()?.isDirectory;
    if (box && (isFolder || event.composedPath().includes(box))) return;

    event.stopImmediatePropagation();
    if (isFolder) store.notify("To import a folder of manifests, open the Fleet table and click Import a folder.");
    else openFiles(store, open, files);
  };
  addEventListener("dragover", (event) => event.dataTransfer?.types.includes("Files") && event.preventDefault());
  addEventListener("drop", onDrop, {capture: true});
}
