// Sends calls of the row functions to their worker, which starts with the first call.

import {findNestedObjects} from "../../lib/common/text/parse.js";
import {readSavedPriceBook} from "../state/storage.js";
import {getTodayIsoDate} from "../state/today.js";
import type {RowRequest, RowResponse} from "../workers/rows-worker.js";
import type {PageTables} from "./row-source.js";

let worker: Worker | undefined;

/** Resolves to the rows of a function, or rejects with its error. */
export function requestRows(tables: PageTables, name: RowRequest["name"], args: readonly unknown[]): Promise<object[]> {
  const bookNames = findNestedObjects(args, (object) => "ownBook" in object).flatMap(({ownBook}) => ownBook as string);
  const customBooks = new Map(bookNames.map((book) => [book, readSavedPriceBook(book)]));
  const request: RowRequest = {name, args, today: getTodayIsoDate(), customBooks};

  return new Promise((resolve, reject) => {
    worker ??= startWorker(tables);
    const answered = new AbortController();
    const {port1, port2} = new MessageChannel();
    port1.onmessage = ({data}: MessageEvent<RowResponse>) => {
      answered.abort();
      port1.close();
      if ("rows" in data) resolve(data.rows);
      else reject(new Error(data.problem));
    };
    worker.addEventListener("error", () => reject(new Error("Could not load the worker")), {signal: answered.signal});
    worker.postMessage(request, [port2]);
  });
}

/** The path is relative to src/bundle. */
function startWorker(tables: PageTables): Worker {
  const started = new Worker(import.meta.resolve("./workers/rows-worker.js"), {type: "module"});
  started.postMessage(tables);
  started.addEventListener("error", () => {
    worker = undefined; // The next call tries again.
  });
  return started;
}
