// Builds the dialog in which the user names an option, sees what it changes, and removes it.

import {filterCells} from "../../lib/analyses/compare/sheet/cells.js";
import {listOptionChanges} from "../../lib/analyses/compare/sheet/names.js";
import {findOption, updateOption} from "../../lib/analyses/compare/sheet/sheet.js";
import {MAX_SAVED_NAME_LENGTH} from "../../lib/inputs/scenario/file-kinds.js";
import {createDialog, showDialog} from "../dialog.js";
import {createButton, el} from "../dom.js";
import {openFieldEditor} from "../page-scenario.js";
import {deleteOption, getSheet, useVariant} from "../state/options.js";
import type {ScenarioStore} from "../state/store.js";

const SCOPE =
  "While you use this option, a change to these settings applies to it alone. Any other change applies to every option, " +
  "unless you then click “Only this option”.";

export function createNameBox(placeholder: string, value = ""): HTMLInputElement {
  const attributes = {type: "text", maxlength: String(MAX_SAVED_NAME_LENGTH), autocomplete: "off", placeholder};
  return Object.assign(el("input", attributes), {value});
}

/** The key must not also press the button that gets the focus once the dialog has closed. */
export function onEnter(box: HTMLElement, act: () => void): void {
  box.addEventListener("keydown", (event) => {
    if (event.key !== "Enter") return;
    event.preventDefault();
    act();
  });
}

/** @param title the name that the option has now */
export function showOptionEditor(store: ScenarioStore, id: number, title: string): void {
  const findEdited = () => findOption(getSheet(store), id);
  const box = createNameBox(findEdited()?.name ? "Named after its layout" : title, findEdited()?.name);
  const getName = () => box.value.trim() || title;
  const list = el("ul", "rows option-changes");

  function rename(): void {
    const name = box.value.replace(/\s+/g, " ").trim();
    if (findEdited() && name !== findEdited()?.name) store.setSheet(updateOption(getSheet(store), id, {name}));
  }
  box.addEventListener("change", rename);
  onEnter(box, () => dialog.close());

  function showChanges(): void {
    const sheet = getSheet(store);
    const option = findEdited();
    const changes = option ? listOptionChanges(sheet, option, store.catalog) : [];
    const items = changes.map(({cell, text}) => {
      const drop = () => {
        const kept = filterCells(findEdited()?.changes ?? {}, (other) => other !== cell);
        store.setSheet(updateOption(getSheet(store), id, {changes: kept}), `${getName()} no longer has: ${text}.`);
        box.focus();
        showChanges();
      };
      const button = Object.assign(createButton("Take back", drop, "text-link"), {ariaLabel: `Take back: ${text}`});
      return el("li", "", el("span", "", text), button);
    });
    list.replaceChildren(
      ...(items.length ? items : [el("li", "", "Nothing. The other options are changes to this one.")])
    );
  }

  const closeAnd = (act: () => void) => () => {
    rename();
    dialog.close();
    act();
  };
  const editSettings = () => {
    if (getSheet(store).selected !== id) useVariant(store, {optionId: id}, `Now using ${getName()}.`);
    openFieldEditor("layout");
  };
  const dialog = createDialog(
    "Edit option",
    el(
      "div",
      "",
      el("label", "option-name", "Name", box),
      el("h3", "", "What it changes"),
      list,
      el("p", "footnote", SCOPE)
    ),
    {
      className: "option-dialog",
      actions: [
        getSheet(store).options.length > 1 &&
          createButton(
            "Remove option",
            closeAnd(() => deleteOption(store, id, getName()))
          ),
        createButton("Change its settings", closeAnd(editSettings)),
        createButton("Done", () => dialog.close(), "primary")
      ]
    }
  );
  dialog.addEventListener("close", rename);
  showChanges();
  showDialog(dialog);
  box.focus();
}
