// Holds the page's scenario store, so that cells and components can read and change what the user has set.

import {Generators} from "observablehq:stdlib";
import type {FieldKey, ScenarioInput} from "../lib/inputs/scenario/fields.js";
import {createButton} from "./dom.js";
import type {ControlChoice} from "./state/kept-values.js";
import {useOffer} from "./state/options.js";
import type {ScenarioChanges, ScenarioStore} from "./state/store.js";

interface Page {
  readonly store: ScenarioStore;
  readonly edit: (key: FieldKey) => void;
}

let page: Page | undefined;

let announcePage: (page: Page) => void;

const pageReady = new Promise<Page>((resolve) => {
  announcePage = resolve;
});

/** Makes a store the page's scenario. The input bar calls it once. */
export function connectPage(connected: Page): void {
  page = connected;
  announcePage(connected);
}

/** Applies changes to the page's scenario. If there is a message, it is shown with an Undo button. */
export function changeScenario(changes: ScenarioChanges, message = "", choice?: ControlChoice): void {
  page?.store.set(changes, message, choice);
}

/** Applies an offer as a what-if, even if it changes the existing hardware, which is otherwise setup. */
export function applyOffer(changes: ScenarioInput, label: string): void {
  if (page) useOffer(page.store, changes, label);
}

/** Replaces the whole scenario, and makes it the baseline. */
export function replaceScenarioAndResetBaseline(input: ScenarioChanges, message: string): void {
  page?.store.replace(input, message, {baseline: input});
}

/** Creates a button that applies changes to the page's scenario. */
export function createScenarioChangeButton(text: string, changes: ScenarioChanges, message = ""): HTMLButtonElement {
  return createButton(text, () => changeScenario(changes, message));
}

/** Returns whether `input` is the scenario that the page currently holds. */
export function isCurrentScenario(input: ScenarioInput): boolean {
  return input === page?.store.value;
}

/** Never resolves if `input` is outdated, because its request would replace the current one in a worker's queue. */
export function dropIfOutdated(input: ScenarioInput): Promise<void> {
  return isCurrentScenario(input) ? Promise.resolve() : new Promise(() => {});
}

/** Returns the page's cluster profiles as the user entered them. */
export function getProfileMix(): ScenarioStore["mix"] {
  return page?.store.mix ?? [];
}

/** Returns whether the scenario has stopped changing. It is false during a slider drag. */
export function isScenarioSettled(): boolean {
  return page?.store.isSettled ?? true;
}

/** Ends the wait for further changes, so that slow calculations start at once. */
export function settleScenario(): void {
  page?.store.settle();
}

/** Returns the page's store, which exists by the time that a cell has a plan. */
export const findScenarioStore = (): ScenarioStore | undefined => page?.store;

/** Resolves to the page's scenario store once the input bar has been created. */
export async function getScenarioStore(): Promise<ScenarioStore> {
  return (await pageReady).store;
}

/** Opens the editor for a scenario field. Returns false if the page has no scenario input bar. */
export function openFieldEditor(key: FieldKey): boolean {
  page?.edit(key);
  return page !== undefined;
}

/**
 * Resolves to `value` once the scenario has stopped changing. Use it to debounce Observable cells that are too slow to
 * run on every frame, and wrap their output in `dimElementWhenStale()` to dim it while they wait.
 */
export async function waitUntilScenarioSettles<Value>(value: Value): Promise<Value> {
  const {store} = await pageReady;
  if (store.isSettled) return value;
  return new Promise((resolve) => {
    const stop = store.on("settle", () => {
      stop();
      resolve(value);
    });
  });
}

/**
 * Turns scenario events into an async generator for an Observable cell. `subscribe` runs once the page's inputs exist.
 * It should add listeners to the store, and call `notify` with each value to yield. `signal` aborts when the cell
 * runs again.
 */
export function createGeneratorFromScenarioStore<Value>(
  subscribe: (store: ScenarioStore, notify: (value: Value) => void, signal: AbortSignal) => void
): AsyncGenerator<Value> {
  return Generators.observe((notify) => {
    const running = new AbortController();
    pageReady.then(({store}) => subscribe(store, notify, running.signal));
    return () => running.abort();
  });
}
