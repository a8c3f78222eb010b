// Lets users drop a health check snapshot on the Overview. The code that reads it loads with the first drop.

import {FileAttachment} from "observablehq:stdlib";
import type {Catalog} from "../lib/inputs/catalog/tables.js";
import {el} from "./dom.js";

/**
 * Listens for files dropped anywhere on the page. Returns the container in which the health check's file input appears
 * after a drop.
 */
export function createHealthCheckFileDropArea(catalog: Catalog): HTMLElement {
  const root = el("div", "");

  async function onDrop(event: DragEvent): Promise<void> {
    const files = [...(event.dataTransfer?.files ?? [])]; // The files are available only during the event.
    if (!files.length) return;
    event.preventDefault();
    removeEventListener("drop", onDrop); // The snapshot input handles later drops.

    try {
      const [tables, {createHealthCheckFileInput}] = await Promise.all([
        FileAttachment("../data/verify.json").json(),
        import("./snapshot-input.js")
      ]);
      const box = createHealthCheckFileInput(tables, catalog);
      root.append(box);
      box.read(files);
    } catch (error) {
      addEventListener("drop", onDrop); // The next drop retries.
      throw error;
    }
  }

  addEventListener("dragover", (event) => event.preventDefault());
  addEventListener("drop", onDrop);
  return root;
}
