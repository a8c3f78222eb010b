// Builds the Settings drawer, which opens in the rail. Its contents load when it first opens.

import {getFieldElementId} from "../../lib/inputs/scenario/field-kinds.js";
import {type FieldKey, scenarioFields} from "../../lib/inputs/scenario/fields.js";
import {fleetTableKeys} from "../../lib/inputs/scenario/fleet/table.js";
import {ownedHardwareKeys} from "../../lib/inputs/scenario/hardware-fields.js";
import {regionTableKeys} from "../../lib/inputs/scenario/region-fields.js";
import {createCloseButton} from "../dialog.js";
import {createButton, el} from "../dom.js";
import {openFleetTable} from "../fleet/open.js";
import {getWhatYouHaveUrl} from "../orders/link.js";
import {openRegionTable} from "../regions/open.js";
import type {SettingsPanel} from "../settings/panel.js";
import type {ScenarioStore} from "../state/store.js";
import {isSavedWebPage} from "../state/today.js";

/** The Settings drawer's element, together with the button that opens and closes it. */
export interface SettingsDrawer {
  readonly element: HTMLElement;
  readonly toggle: HTMLButtonElement;
  /** Opens the drawer and focuses the input of a field. */
  readonly edit: (key: FieldKey) => void;
}

/** Creates the Settings drawer in its closed state. */
export function createSettingsDrawer(store: ScenarioStore): SettingsDrawer {
  const toggle = createButton("All settings", () => (element.hidden ? open() : close()), "text-link");
  const closeButton = createCloseButton("Close settings", close);
  const header = el("header", "", el("h2", {id: "settings-title"}, "Settings"), closeButton);
  const element = el("section", {class: "drawer", "aria-labelledby": "settings-title", hidden: ""}, header);
  toggle.ariaExpanded = "false";

  let loading: Promise<SettingsPanel> | undefined;
  let opener: Element | null = null;

  async function loadPanel(): Promise<SettingsPanel> {
    const {createSettingsPanel: settingsPanel} = await import("../settings/panel.js");
    const panel = settingsPanel(store);
    element.replaceChildren(header, panel.element);
    store.on("change", () => element.hidden || panel.show());
    return panel;
  }

  function setOpen(isOpen: boolean): void {
    element.hidden = !isOpen;
    toggle.ariaExpanded = String(isOpen);
    document.body.classList.toggle("has-drawer", isOpen);
  }

  async function open(key?: FieldKey): Promise<void> {
    opener = document.activeElement;
    loading ??= loadPanel();
    const panel = await loading.catch(() => undefined);
    if (!panel) {
      loading = undefined;
      store.notify("The settings could not be loaded. Check your connection, and then try again or reload the page.");
      return;
    }

    setOpen(true);
    panel.arrange();
    if (key) panel.focus(key);
    else {
      closeButton.focus();
      element.scrollIntoView();
    }
  }

  function close(): void {
    setOpen(false);
    const canReturn = opener instanceof HTMLButtonElement && opener.checkVisibility();
    (canReturn ? (opener as HTMLElement) : toggle).focus();
  }

  function edit(key: FieldKey): void {
    if (key === "clusters" || key === "machines")
      document.getElementById(getFieldElementId(scenarioFields[key]))?.focus();
    else if (fleetTableKeys.includes(key)) {
      setOpen(false);
      openFleetTable(store);
    } else if (key === "regions" || regionTableKeys.some((other) => other === key)) {
      setOpen(false);
      openRegionTable(store);
    } else if (!ownedHardwareKeys.includes(key)) open(key);
    else if (isSavedWebPage)
      store.notify("To edit existing hardware, choose File > Save to file, and open that file in Headroom.");
    else location.assign(getWhatYouHaveUrl());
  }

  // Escape closes a dialog or a menu first, and the drawer only if neither is open.
  addEventListener(
    "keydown",
    ({key}) => {
      if (key === "Escape" && !element.hidden && !document.querySelector("dialog[open], .menu[open]")) close();
    },
    {capture: true}
  );
  return {element, toggle, edit};
}
