// Lets the user rename an option in its column heading.

import type {AnalyzedCandidatePlan} from "../../lib/analyses/compare/memo.js";
import {MAX_SAVED_NAME_LENGTH} from "../../lib/inputs/scenario/file-kinds.js";
import {createButton, el} from "../dom.js";
import {addOption, replaceOption} from "../state/options.js";
import {type DecisionMemoState, toOption} from "./follow-memo.js";

/** Creates a button that turns into a text box. Enter or leaving the box saves the name, and Escape cancels. */
export function createRenameButton(state: DecisionMemoState, index: number): HTMLElement {
  const {memo, listed, store} = state;
  const {letter, name} = memo.options[index] as AnalyzedCandidatePlan;
  const button = createButton("Rename", edit, "text-link");
  button.ariaLabel = `Rename option ${letter.toUpperCase()}`;

  /** A column joins the options to hold its name. An empty name restores the generated one. */
  function save(newName: string): void {
    const option = listed.find(({column}) => column === index)?.option;
    if (option) replaceOption(store, option, {...option, name: newName});
    else if (newName) addOption(store, toOption(state, index, newName));
  }

  function edit(): void {
    const box = el("input", {
      type: "text",
      value: name,
      maxlength: String(MAX_SAVED_NAME_LENGTH),
      "aria-label": `Name of option ${letter.toUpperCase()}`
    });
    box.addEventListener("blur", () => {
      if (box.value.trim() !== name) save(box.value.trim());
      // The box also loses the focus while its table is being removed, when it cannot be moved.
      box.hidden = true;
      button.hidden = false;
      setTimeout(() => box.remove());
    });
    box.addEventListener("keydown", (event) => {
      if (event.isComposing || (event.key !== "Enter" && event.key !== "Escape")) return;
      event.preventDefault();
      if (event.key === "Escape") box.value = name;
      box.blur();
      button.focus();
    });

    button.after(box);
    box.focus();
    box.select();
    button.hidden = true;
  }

  return button;
}
