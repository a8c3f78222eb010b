// Builds the File menu and the Share button in the site header.

import {withExplicitStartDate} from "../../lib/analyses/growth/fleet.js";
import {getErrorMessage} from "../../lib/common/text/parse.js";
import type {ScenarioInput} from "../../lib/inputs/scenario/fields.js";
import {formatScenarioFile, parseScenarioFile} from "../../lib/inputs/scenario/file.js";
import {type ParsedScenarioQuery, parseSavedScenarioQuery} from "../../lib/inputs/scenario/link.js";
import {completeScenario, pickNonDefaultFields} from "../../lib/inputs/scenario/scenario.js";
import {createButton} from "../dom.js";
import {
  createDropdownMenu,
  createFilePickerButton,
  downloadFile,
  formatDownloadFileName,
  readUploadedText
} from "../files.js";
import {readBrowserStorage, saveScenarioInBrowser} from "../state/storage.js";
import type {ScenarioStore} from "../state/store.js";
import {getTodayIsoDate} from "../state/today.js";
import {formatShareUrl} from "../state/url.js";
import {addComparedScenario} from "./alternatives.js";

/**
 * Creates the File menu. The `load` callback must open a scenario as the new baseline and report any parsing errors.
 */
export function createFileMenu(
  store: ScenarioStore,
  load: (opened: ParsedScenarioQuery, message: string) => void
): HTMLElement {
  const {catalog} = store;
  const getPinnedScenario = (): ScenarioInput => withExplicitStartDate(store.value, catalog, getTodayIsoDate());

  function saveFile(): void {
    const name = formatDownloadFileName("scenario", completeScenario(store.value, catalog), "json");
    downloadFile(name, formatScenarioFile(pickNonDefaultFields(getPinnedScenario(), catalog)), "application/json");
    store.notify(`Saved as ${name}.`);
  }

  async function openFile(file: File): Promise<void> {
    try {
      load({...parseScenarioFile(await readUploadedText(file), catalog), problems: []}, `Opened ${file.name}.`);
    } catch (error) {
      store.notify(`${file.name}: ${getErrorMessage(error)}. No settings were changed.`);
    }
  }

  function saveForComparison(): void {
    try {
      store.notify(
        `Saved as "${saveScenarioInBrowser(getPinnedScenario(), catalog)}". It is now an option in the decision memo.`
      );
      addComparedScenario(getPinnedScenario(), catalog);
    } catch (error) {
      store.notify(`Could not save: ${getErrorMessage(error)}.`);
    }
  }

  const lastLink = readBrowserStorage("last");
  const restoreLast = () => load(parseSavedScenarioQuery(lastLink, catalog), "Restored your last plan.");
  const element = createDropdownMenu(
    "File",
    createButton("Save to file", saveFile),
    createFilePickerButton("Open file", "Scenario file", openFile),
    createButton("Save for comparison", saveForComparison),
    ...(lastLink ? [createButton("Restore last plan", restoreLast)] : []),
    createButton("Print or save as PDF", () => print()),
    createButton("Undo", () => store.undo()),
    createButton("Redo", () => store.redo()),
    createButton("Reset all settings", () => store.replace({}, "All settings were reset."))
  );
  element.addEventListener("click", ({target}) => {
    if (!(target instanceof HTMLButtonElement)) return;
    element.open = false;
    element.querySelector("summary")?.focus();
  });
  return element;
}

/** Creates a button that copies a link to the current scenario and its baseline. */
export function createShareButton(store: ScenarioStore): HTMLElement {
  return createButton("Share", async () => {
    store.settle();
    const address = formatShareUrl(store);
    try {
      await navigator.clipboard.writeText(address);
      store.notify("Link copied. It includes the baseline and the start month.");
    } catch {
      store.notify(`Your browser blocked clipboard access. Copy this link: ${address}`);
    }
  });
}
