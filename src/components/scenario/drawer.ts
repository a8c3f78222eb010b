/** The settings drawer. It opens beside the results, with the common inputs first and the rest in folded groups. */

import {fieldId} from "../../lib/scenario/field-kinds.js";
import {type FieldKey, fields, fieldsOf, type Group, groups} from "../../lib/scenario/fields.js";
import {shownValue} from "../../lib/scenario/link.js";
import {changedFields, completeScenario} from "../../lib/scenario/scenario.js";
import {button, el} from "../dom.js";
import {classesEditor, regionsEditor} from "../editors.js";
import {growthInput} from "../growth.js";
import {type FieldInput, fieldInput} from "../inputs.js";
import {withListFile} from "../lists.js";
import {availableCapacityInput, growthTargetInput, providerInput} from "./common-inputs.js";
import type {Changes, ScenarioStore} from "./store.js";

const commonFields: readonly FieldKey[] = [
  "provider",
  "platform",
  "hostedControlPlanes",
  "to",
  "by",
  "basis",
  "headroomPercent",
  "centraliseMetrics",
  "objectRetentionDays",
  "hosts",
  "free",
  "currency",
  "regions"
];

/** These fields have no input of their own in the drawer: the bar has the fleet size, and one box takes either kind of growth. */
const editedElsewhere: readonly FieldKey[] = ["clusters", "machines", "growthPercent"];

export interface Drawer {
  readonly element: HTMLElement;
  readonly toggle: HTMLButtonElement;
  /** Opens the drawer and focuses the input of a field. */
  readonly edit: (key: FieldKey) => void;
}

export function settingsDrawer(store: ScenarioStore): Drawer {
  const inputs = new Map<FieldKey, FieldInput>();
  const body = el("div", "");
  const changed = el("ul", {class: "changes", "aria-label": "Changed settings"});
  const toggle = button("Settings", () => setOpen(Boolean(element.hidden)));
  const close = Object.assign(button("×", closeAndRefocus, "quiet"), {ariaLabel: "Close settings"});
  const header = el("header", "", el("h2", {id: "settings-title"}, "Settings"), close);
  const element = el("aside", {class: "drawer", "aria-labelledby": "settings-title", hidden: ""}, header, body);
  toggle.ariaExpanded = "false";

  function addInput(key: FieldKey): FieldInput {
    const input = createInput(key, (changes) => store.set(changes));
    inputs.set(key, input);
    return input;
  }

  /** Builds the inputs when the drawer first opens, so that the page does not wait for them. */
  function build(): void {
    const section = (group: Group) => {
      const keys = fieldsOf(group).filter((key) => !commonFields.includes(key) && !editedElsewhere.includes(key));
      return el("details", "", el("summary", "", group), keys.map(addInput));
    };
    const summary = el("details", "", el("summary", "", "Changed from the defaults"), changed);
    body.append(el("div", "common", commonFields.map(addInput)), ...groups.map(section), summary);
  }

  function show(): void {
    if (element.hidden) return;
    const scenario = completeScenario(store.value, store.catalog);
    for (const input of inputs.values()) input.show(scenario, store.value);
  }

  function showChanged(): void {
    if (element.hidden) return;
    const set = changedFields(store.value, store.catalog);
    const items = (Object.keys(set) as FieldKey[]).map((key) => {
      const {label} = fields[key];
      const reset = button("×", () => store.set({[key]: undefined}, `Reset to default: ${label}.`), "quiet");
      reset.ariaLabel = `Reset ${label}`;
      return el("li", "", `${label}: `, el("b", "", shownValue(key, set)), " ", reset);
    });
    changed.replaceChildren(...items);
  }

  function setOpen(isOpen: boolean): void {
    if (isOpen && !inputs.size) build();
    element.hidden = !isOpen;
    toggle.ariaExpanded = String(isOpen);
    document.body.classList.toggle("has-drawer", isOpen);
    show();
    showChanged();
    if (isOpen) close.focus();
  }

  function closeAndRefocus(): void {
    setOpen(false);
    toggle.focus();
  }

  function edit(key: FieldKey): void {
    if (key === "clusters" || key === "machines") {
      document.getElementById(fieldId(fields[key]))?.focus();
      return;
    }
    setOpen(true);
    const input = inputs.get(key === "growthPercent" ? "to" : key);
    input?.closest("details")?.setAttribute("open", "");
    input?.querySelector<HTMLElement>("input:not([hidden]), select, textarea, button")?.focus();
  }

  store.on("change", show);
  store.on("settle", showChanged);
  addEventListener("keydown", ({key}) => {
    if (key === "Escape" && !element.hidden) closeAndRefocus();
  });
  return {element, toggle, edit};
}

function createInput(key: FieldKey, set: (changes: Changes) => void): FieldInput {
  if (key === "provider") return providerInput(set);
  if (key === "to") return growthTargetInput(set);
  if (key === "free") return availableCapacityInput(set);
  if (key === "regions") return regionsEditor((regions) => set({regions}));
  if (key === "classes") return withListFile(key, "Import cluster list", classesEditor(set), set);
  if (fields[key].group === "Growth") return growthInput(key, set);
  const plain = fieldInput(key, (next) => set({[key]: next}));
  return key === "ownHosts" ? withListFile(key, "Import host list", plain, set) : plain;
}
