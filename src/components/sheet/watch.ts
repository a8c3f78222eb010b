// Keeps a page's comparison sheet up to date. Its columns change only once the plan has settled.

import type {ScenarioInput} from "../../lib/inputs/scenario/fields.js";
import {reportLoadFailure} from "../load-failure.js";
import {createGeneratorFromScenarioStore} from "../page-scenario.js";
import {waitForSection} from "../sections.js";
import {waitForFirstPlanRender} from "../state/live-plan.js";
import type {ScenarioStore} from "../state/store.js";
import {cancelOutdatedRequests} from "../workers/ask.js";
import {type ColumnRequest, chooseFailedRegion, listOptionColumns, loadSheet, type PageSheet} from "./columns.js";

/** Finds the columns that a page shows. `channel` keeps a download's requests from replacing those of the page. */
export type ColumnSource = (store: ScenarioStore, channel: string) => Promise<readonly ColumnRequest[]>;

export interface SheetState extends PageSheet {
  /** The plan on screen that the figures are for. A step of a drag has a copy, which is never current. */
  readonly input: ScenarioInput;
  /** Whether it has all of its columns. */
  readonly isComplete: boolean;
}

const updates = new Set<() => void>();

/** Shows the failure of another region in every sheet of the page. */
export function showFailedRegion(name: string): void {
  chooseFailedRegion(name);
  for (const update of updates) update();
}

/**
 * Yields `undefined`, and then the sheet each time that its figures change.
 *
 * @param section the ID of the sheet's section, if it should wait until that is visible
 */
export function watchSheet(
  source: ColumnSource,
  section?: string
): AsyncGenerator<SheetState | undefined | Promise<never>> {
  return createGeneratorFromScenarioStore((store, notify, signal) => {
    const started = section ? waitForSection(section) : waitForFirstPlanRender();
    let shown: SheetState | undefined;
    let run = 0;
    let isStepping = false;

    function show(sheet: PageSheet, input: ScenarioInput, isComplete: boolean): void {
      shown = {...sheet, input, isComplete};
      notify(shown);
    }

    /** The search for other designs takes longest, so the columns on screen get their new figures first. */
    async function update(): Promise<void> {
      const current = ++run;
      await started;
      if (current !== run || signal.aborted) return;

      const {value} = store;
      try {
        const known = shown ? shown.columns.map(({request}) => request) : section ? [] : listOptionColumns(store);
        const early = known.length ? await loadSheet(store, known, "page") : undefined;
        if (current !== run) return;
        if (early?.columns.some(({isSelected}) => isSelected)) show(early, value, false);

        const requests = await source(store, "page");
        const sheet = current === run && (await loadSheet(store, requests, "page"));
        if (sheet && current === run) show(sheet, value, true);
      } catch (error) {
        if (current === run && !reportLoadFailure(error)) notify(Promise.reject(error));
      }
    }

    /** Follows a drag with one step at a time. The failures stay those of the last settled plan. */
    async function step(): Promise<void> {
      const before = shown;
      if (isStepping || !before || store.isSettled) return;

      const {value} = store;
      isStepping = true;
      // The settled plan reports any error.
      const sheet = await loadSheet(
        store,
        before.columns.map(({request}) => request),
        "step",
        true
      ).catch(() => undefined);
      isStepping = false;
      if (!sheet || shown !== before || store.isSettled) return;

      const columns = sheet.columns.map((column, index) => {
        const {figures, isSelected, name} = before.columns[index] ?? column;
        return {...column, name, isSelected, figures: column.figures && {...column.figures, outlook: figures?.outlook}};
      });
      show({...sheet, columns}, {...value}, false);
      if (store.value !== value) step();
    }

    store.on("change", () => {
      run++;
      cancelOutdatedRequests();
    });
    store.on("drag", step);
    store.on("settle", update);
    store.on("sheet", () => store.isSettled && update());
    updates.add(update);
    notify(undefined);
    update();
  });
}
