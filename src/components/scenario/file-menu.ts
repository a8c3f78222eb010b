// Builds the File menu and the Share button in the site header.

import {pinStartDate} from "../../lib/growth/fleet.js";
import type {ScenarioInput} from "../../lib/scenario/fields.js";
import {formatScenarioFile, parseScenarioFile} from "../../lib/scenario/file.js";
import {type ParsedScenarioLink, parseStoredLink} from "../../lib/scenario/link.js";
import {completeScenario, pickNonDefaultFields} from "../../lib/scenario/scenario.js";
import {getErrorMessage} from "../../lib/text/parse.js";
import {button} from "../dom.js";
import {fileButton, fileName, menu, readText, save} from "../files.js";
import {remembered, saveScenario} from "../storage.js";
import {today} from "../today.js";
import {formatSharedAddress} from "./address.js";
import {addAlternative} from "./alternatives.js";
import type {ScenarioStore} from "./store.js";

/** Creates the File menu. It calls `load` to open a scenario as the new baseline and report any parsing problems. */
export function fileMenu(
  store: ScenarioStore,
  load: (opened: ParsedScenarioLink, message: string) => void
): HTMLElement {
  const {catalog} = store;
  const getPinnedScenario = (): ScenarioInput => pinStartDate(store.value, catalog, today());

  function saveFile(): void {
    const name = fileName("scenario", completeScenario(store.value, catalog), "json");
    save(name, formatScenarioFile(pickNonDefaultFields(getPinnedScenario(), catalog)), "application/json");
    store.notify(`Saved as ${name}.`);
  }

  async function openFile(file: File): Promise<void> {
    try {
      load({...parseScenarioFile(await readText(file), catalog), problems: []}, `Opened ${file.name}.`);
    } catch (error) {
      store.notify(`${file.name}: ${getErrorMessage(error)}. No settings were changed.`);
    }
  }

  function saveForComparison(): void {
    try {
      store.notify(
        `Saved as "${saveScenario(getPinnedScenario(), catalog)}". It is now an option in the decision memo.`
      );
      addAlternative(getPinnedScenario(), catalog);
    } catch (error) {
      store.notify(`Could not save: ${getErrorMessage(error)}.`);
    }
  }

  const lastLink = remembered("last");
  const restoreLast = () => load(parseStoredLink(lastLink, catalog), "Restored your last plan.");
  const element = menu(
    "File",
    button("Save to file", saveFile),
    fileButton("Open file", "Scenario file", openFile),
    button("Save for comparison", saveForComparison),
    ...(lastLink ? [button("Restore last plan", restoreLast)] : []),
    button("Print or save as PDF", () => print()),
    button("Undo", () => store.undo()),
    button("Redo", () => store.redo()),
    button("Reset all settings", () => store.replace({}, "All settings were reset."))
  );
  element.addEventListener("click", ({target}) => {
    if (!(target instanceof HTMLButtonElement)) return;
    element.open = false;
    element.querySelector("summary")?.focus();
  });
  return element;
}

/** Creates a button that copies a link to the current scenario and its baseline. */
export function shareButton(store: ScenarioStore): HTMLElement {
  return button("Share", async () => {
    store.settle();
    const address = formatSharedAddress(store);
    try {
      await navigator.clipboard.writeText(address);
      store.notify("Link copied. It includes the baseline and the start month.");
    } catch {
      store.notify(`Your browser blocked clipboard access. Copy this link: ${address}`);
    }
  });
}
