// Creates the buttons that download files. A file always describes the current plan: a button whose figures are out of
// date waits until the page has calculated them again.

import {getErrorMessage} from "../lib/common/text/parse.js";
import type {Catalog} from "../lib/inputs/catalog/tables.js";
import {formatAddress} from "../lib/inputs/scenario/address.js";
import {
  appendQueryParameters,
  extractPageSpecificQueryParams,
  formatScenarioQuery
} from "../lib/inputs/scenario/link.js";
import type {BomPlan} from "../lib/model/plan/bom-plan.js";
import {listUnusedPriceWarnings} from "../lib/notices/plan-notices.js";
import {dimElementWhenStale, el} from "./dom.js";
import {downloadFile, formatDownloadFileName} from "./files.js";
import {reportActionFailure} from "./load-failure.js";
import {getScenarioStore, isCurrentScenario, settleScenario} from "./page-scenario.js";
import {readQuery} from "./state/address.js";
import {loadPricesAndComputePlan, type PlanRenderContext} from "./state/live-plan.js";
import {recordPlan} from "./state/results.js";

export interface Download {
  readonly name: string;
  readonly content: BlobPart;
}

export interface DownloadOptions {
  /** The accessible name, if the label alone does not say what the file has. */
  readonly name?: string;
  readonly className?: string;
  /** The plan that the file's figures come from. Omit it if the button outlives a plan, or is in a dimmed element. */
  readonly source?: Pick<PlanRenderContext, "input" | "isProvisional"> | undefined;
  /** Identifies the button among those that replace it. It defaults to the name or the label. */
  readonly key?: string;
}

/** Creates a button that downloads the file from `build`. An error appears beside the button. */
export function createDownloadButton(
  label: string,
  build: () => Download | Promise<Download>,
  {name, className, source, key = name ?? label}: DownloadOptions = {}
): HTMLElement {
  const button = el("button", {type: "button", class: className, "aria-label": name, "data-download": key}, label);
  // A property, so that `patchChildren` can copy it to the button that stays on the page.
  button.onclick = async ({currentTarget}) => {
    const clicked = currentTarget as HTMLElement;
    const message = clicked.nextElementSibling as HTMLElement;
    try {
      message.textContent = "";
      if (isStale(clicked)) return (await waitForCurrentButton(clicked, key))?.click();
      const {name, content} = await build();
      downloadFile(name, content);
      await warnAboutUnusedPrices();
    } catch (error) {
      if (!reportActionFailure(error)) message.textContent = `Download failed: ${getErrorMessage(error)}.`;
    }
  };

  if (source) dimElementWhenStale(button, isCurrentScenario(source.input) && !source.isProvisional);
  return el("span", "download", button, el("span", {role: "alert", class: "message"}));
}

/** Creates a button that downloads a file about the current plan. `build` also receives a link to that plan. */
export function createPlanDownloadButton(
  label: string,
  fileKind: string,
  extension: string,
  build: (bomPlan: BomPlan, catalog: Catalog, link: string) => BlobPart | Promise<BlobPart>,
  options?: DownloadOptions
): HTMLElement {
  const buildFile = async (): Promise<Download> => {
    const store = await getScenarioStore();
    store.settle();
    const {bomPlan, catalog, input} = await loadPricesAndComputePlan(store.catalog, store.value);
    const query = appendQueryParameters(
      formatScenarioQuery(await recordPlan(input, store.catalog, fileKind), catalog),
      extractPageSpecificQueryParams(readQuery())
    );
    const link = location.origin + location.pathname + formatAddress(query);
    return {
      name: formatDownloadFileName(fileKind, bomPlan.inputs, extension),
      content: await build(bomPlan, catalog, link)
    };
  };
  return createDownloadButton(label, buildFile, options);
}

/** Most files have no place for a warning, so the page shows it when they are downloaded. */
async function warnAboutUnusedPrices(): Promise<void> {
  const store = await getScenarioStore();
  if (!store.value.ownBook && !store.value.prices) return;

  const {plan} = await loadPricesAndComputePlan(store.catalog, store.value);
  const warnings = listUnusedPriceWarnings(plan).map(({message}) => message);
  if (warnings.length) store.notify(warnings.join(" "));
}

const isStale = (button: Element): boolean => button.closest("[aria-busy=true]") !== null;

/** A calculation that has not replaced a button after this long has failed, or has nothing to download. */
const MAX_WAIT_MS = 120_000;

/** The keys of the buttons that are waiting, so that a second click does not download a second file. */
const waiting = new Set<string>();

/** Resolves to the button that takes the place of a stale one, or to `undefined` if one is already waited for. */
async function waitForCurrentButton(stale: HTMLElement, key: string): Promise<HTMLElement | undefined> {
  if (waiting.has(key)) return undefined;

  const ancestors: Element[] = [];
  for (let parent = stale.parentElement; parent; parent = parent.parentElement) ancestors.push(parent);
  const find = () => {
    const buttons = ancestors.find(({isConnected}) => isConnected)?.querySelectorAll<HTMLElement>("[data-download]");
    const same = [...(buttons ?? [])].filter(({dataset}) => dataset.download === key);
    return same.find(({ariaLabel}) => ariaLabel === stale.ariaLabel) ?? same[0];
  };

  waiting.add(key);
  settleScenario();
  try {
    for (const deadline = Date.now() + MAX_WAIT_MS; Date.now() < deadline;) {
      await new Promise((resolve) => setTimeout(resolve, 50));
      const current = find();
      if (current && !isStale(current)) return current;
    }
    (await getScenarioStore()).notify("The download was canceled, because its figures could not be calculated.");
    return undefined;
  } finally {
    waiting.delete(key);
  }
}
