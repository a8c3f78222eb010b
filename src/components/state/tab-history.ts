// Carries the undo history from page to page within a tab. The address carries the document itself.

import {CURRENT_DEFAULTS_VERSION} from "../../lib/inputs/scenario/legacy-defaults.js";
import {readPreviousQuery, reloadPage} from "./address.js";
import {readTabStorage, writeTabStorage} from "./browser-storage.js";
import type {ScenarioStore, UndoHistory, UndoStep} from "./store.js";
import {readPageParameters, writeDocumentToUrl} from "./url.js";

/** A step refers to its parts by their index, because most steps share their baseline and memo. */
type StoredStep = Readonly<Record<keyof UndoStep, number>>;

interface StoredHistory {
  readonly version: string;
  readonly parts: readonly unknown[];
  readonly steps: readonly StoredStep[];
  readonly position: number;
  /** The page parameters of the other links that the tab has opened. */
  readonly parameters: Readonly<Record<number, string>>;
}

/** Increase it when an undo step gets other parts. */
const FORMAT = 4;
/** This leaves most of the session storage to cached results, and keeps each write short. */
const MAX_LENGTH = 500_000;

/** Gives a new page's store the tab's history, and stores every later step. */
export function resumeTabHistory(store: ScenarioStore): void {
  // Steps hold settings without their defaults, which mean something else to another release.
  const version = `${FORMAT}/${CURRENT_DEFAULTS_VERSION}/${store.catalog.version}`;
  const parameters = restore(store, version);
  let {link} = store.history.present;

  function save(): void {
    const {past, present, future} = store.history;
    for (let limit = Math.max(past.length, future.length, 1); limit >= 1; limit = Math.floor(limit / 2)) {
      const packed = pack({past: past.slice(-limit), present, future: future.slice(-limit)});
      const text = JSON.stringify({version, parameters, ...packed} satisfies StoredHistory);
      if ((text.length <= MAX_LENGTH || limit === 1) && writeTabStorage("history", text)) return;
    }
  }

  store.on("commit", () => {
    const current = readPageParameters();
    const next = store.history.present.link;
    const restored = next === link ? current : (parameters[next] ?? "");
    parameters[link] = current;
    link = next;
    save();
    if (restored === current) return;

    // A page reads its own parameters only when it loads.
    writeDocumentToUrl(store, restored);
    reloadPage();
  });
  save();
}

/** Resumes the stored history, unless it is damaged, and returns its page parameters. */
function restore(store: ScenarioStore, version: string): Record<number, string> {
  try {
    const stored: StoredHistory = JSON.parse(readTabStorage("history"));
    if (stored.version !== version) return {};

    const resumed = unpack(stored);
    store.resume(resumed);
    return {...stored.parameters, [resumed.present.link]: readPageParameters(readPreviousQuery())};
  } catch {
    return {};
  }
}

function pack({past, present, future}: UndoHistory): Pick<StoredHistory, "parts" | "steps" | "position"> {
  const all = [...past, present, ...future];
  const parts = [...new Set(all.flatMap(Object.values))];
  const steps = all.map((step) =>
    Object.fromEntries(Object.entries(step).map(([key, part]) => [key, parts.indexOf(part)]))
  );
  return {parts, steps: steps as StoredStep[], position: past.length};
}

function unpack({parts, steps, position}: StoredHistory): UndoHistory {
  const all = steps.map((step) =>
    Object.fromEntries(Object.entries(step).map(([key, index]) => [key, parts[index] ?? undefined]))
  ) as unknown as UndoStep[];
  return {past: all.slice(0, position), present: all[position] as UndoStep, future: all.slice(position + 1)};
}
