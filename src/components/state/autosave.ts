// Keeps the address and the stored last plan current, with the start month and the recorded result.

import {ask} from "../workers/ask.js";
import {writeLastPlan} from "./browser-storage.js";
import {hasResult, rememberResult} from "./results.js";
import type {ScenarioStore} from "./store.js";
import {formatDocumentQuery, writeDocumentToUrl} from "./url.js";

/** Writes the document to the address and to browser storage, and again once a worker has its result. */
export function saveDocument(store: ScenarioStore): void {
  const write = () => {
    writeDocumentToUrl(store);
    writeLastPlan(formatDocumentQuery(store));
  };
  write();
  recordMissing(store, write);
}

/** Writes the document to the address alone, and again once a worker has its result. */
export function updateAddress(store: ScenarioStore): void {
  writeDocumentToUrl(store);
  recordMissing(store, () => writeDocumentToUrl(store));
}

function recordMissing(store: ScenarioStore, write: () => void): void {
  for (const source of ["value", "baseline"] as const) {
    const input = store[source];
    if (hasResult(input) || (source === "baseline" && input === store.value)) continue;

    ask("result", input, {channel: source}).then(
      (result) => {
        if (!hasResult(input)) rememberResult(input, result);
        if (store.isSettled && store[source] === input) write();
      },
      () => {} // The page's own cells report a plan that cannot be calculated.
    );
  }
}
