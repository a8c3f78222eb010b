// Builds the File menu in the site header.

import {formatMemo} from "../../lib/analyses/compare/document.js";
import {parseSavedScenarioQuery} from "../../lib/inputs/scenario/link.js";
import {findResult} from "../../lib/inputs/scenario/saved-result.js";
import {completeScenario, pickChosenFields} from "../../lib/inputs/scenario/scenario.js";
import {createButton} from "../dom.js";
import {createDropdownMenu, createFilePickerButton, downloadFile, formatDownloadFileName} from "../files.js";
import {printCompletePage} from "../print.js";
import type {OpenDocument} from "../read-files.js";
import {readLastPlan} from "../state/browser-storage.js";
import {openOtherPlan} from "../state/live-plan.js";
import {recordDocument} from "../state/results.js";
import {readSiteComparison, readSitePlan} from "../state/site-plan.js";
import type {ScenarioStore} from "../state/store.js";
import {isSavedWebPage} from "../state/today.js";
import {formatShareUrl, isServedLocally} from "../state/url.js";
import {openFiles} from "./open-files.js";

/** Creates the File menu. */
export function createFileMenu(store: ScenarioStore, open: OpenDocument): HTMLElement {
  const {catalog} = store;

  const lastLink = readLastPlan();
  const restoreLast = () =>
    open({...parseSavedScenarioQuery(lastLink, catalog), comparison: lastLink}, "Restored your last plan.");
  const link = createButton(isServedLocally() ? "Copy link (this computer only)" : "Copy link", () => copyLink(store));
  const webPage = createButton("Save as web page", async () =>
    (await import("../save-web-page.js")).saveWebPage(store)
  );
  const save = createButton("Save to file", () => saveFile(store));
  const siteCommands = [
    ...(isServedLocally() ? [webPage, link] : [link, webPage]),
    save,
    createFilePickerButton("Open file", "Scenario file", (file) => openFiles(store, open, [file])),
    ...(lastLink ? [createButton("Restore last plan", restoreLast)] : [])
  ];
  return createCommandMenu(
    "File",
    ...(isSavedWebPage ? [save] : siteCommands),
    createButton("Print or save as PDF", printCompletePage),
    createButton("Redo", () => store.redo()),
    createButton("Reset all settings", () => resetSettings(store))
  );
}

/** A team's plan is also the baseline, or it would look like a what-if. */
function resetSettings(store: ScenarioStore): void {
  const message = "All settings were reset.";
  const sitePlan = readSitePlan(store.catalog);
  if (sitePlan) store.replace(sitePlan, message, {baseline: sitePlan});
  else openOtherPlan(store, {}, message);
}

/** Creates a menu that closes when one of its commands is chosen. */
function createCommandMenu(title: string, ...commands: HTMLElement[]): HTMLElement {
  const element = createDropdownMenu(title, ...commands);
  element.addEventListener("click", ({target}) => {
    if (!(target instanceof HTMLButtonElement)) return;
    element.open = false;
    element.querySelector("summary")?.focus();
  });
  return element;
}

async function saveFile(store: ScenarioStore): Promise<void> {
  const {catalog, value} = store;
  const name = formatDownloadFileName("scenario", completeScenario(value, catalog), "json");
  const {input, comparison} = await recordDocument(store, "file");
  // A saved web page has no memo, so it passes on the options that it was saved with.
  const compared = [readSiteComparison() || comparison, formatMemo(store.memo)].filter(Boolean).join("&");
  const {formatScenarioFile} = await import("../../lib/inputs/scenario/file.js");
  downloadFile(name, formatScenarioFile(pickChosenFields(input, catalog), findResult(input, catalog), compared));
  store.notify(`Saved as ${name}.`);
}

async function copyLink(store: ScenarioStore): Promise<void> {
  store.settle();
  const address = formatShareUrl(store);
  try {
    await writeToClipboard(address);
    store.notify("Link copied. It includes the baseline, the options and the start month.");
  } catch {
    store.notify(`Your browser blocked clipboard access. Copy this link: ${await address}`);
  }
}

/** Safari allows a write only during the click, so it gets the text as a promise. */
async function writeToClipboard(text: Promise<string>): Promise<void> {
  const toBlob = (content: string) => new Blob([content], {type: "text/plain"});
  if (typeof ClipboardItem === "undefined") return navigator.clipboard.writeText(await text);
  return navigator.clipboard.write([new ClipboardItem({"text/plain": text.then(toBlob)})]);
}
