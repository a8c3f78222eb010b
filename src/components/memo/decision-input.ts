// Creates the text box for the decision that the memo requests. In print, the text is a paragraph.

import {MAX_DECISION_RATIONALE_LENGTH} from "../../lib/analyses/compare/comparison.js";
import {createButton, el} from "../dom.js";
import {readQuery} from "../state/address.js";
import {DECISION_PARAMETER, onMemoTextLoad} from "../state/memo-text.js";
import {setUrlParameter} from "../state/url-parameters.js";
import type {DecisionMemoState} from "./follow-memo.js";

export interface DecisionInput {
  readonly element: HTMLElement;
  /** Returns the request as displayed, or "" if the selected option cannot be approved. */
  readonly getText: () => string;
  readonly show: (state: DecisionMemoState | undefined) => void;
}

/** Creates the text box. It follows the plan until the user edits it, and their text is then stored in the URL. */
export function createDecisionInput(): DecisionInput {
  let suggested = "";
  let edited = new URLSearchParams(readQuery()).get(DECISION_PARAMETER) ?? "";

  const box = el("textarea", {id: "decision", rows: "2", maxlength: String(MAX_DECISION_RATIONALE_LENGTH)});
  const restore = createButton("Restore the suggested text", restoreSuggestion, "text-link");
  const note = el("small", "", "Your text does not follow changes to the plan. ", restore);
  const printed = el("p", "print-only");
  const form = el("div", "screen-only", el("label", {for: box.id}, "Decision requested"), box, note);
  const element = el("div", {class: "rationale decision", hidden: ""}, form, printed);
  const getText = () => suggested && (edited || suggested);

  function update(): void {
    element.hidden = !suggested;
    note.hidden = !edited;
    printed.replaceChildren(el("b", "", "Decision requested: "), getText());
  }

  function commit(): void {
    setUrlParameter(DECISION_PARAMETER, edited);
    box.value = getText();
    update();
  }

  function restoreSuggestion(): void {
    edited = "";
    commit();
    box.focus();
  }

  function show(state: DecisionMemoState | undefined): void {
    suggested = state?.memo.decision ?? "";
    box.value = getText();
    update();
  }

  box.addEventListener("input", () => {
    edited = box.value.trim() && box.value !== suggested ? box.value : "";
    update();
  });
  box.addEventListener("change", commit);
  onMemoTextLoad(DECISION_PARAMETER, (text) => {
    edited = text;
    commit();
  });

  return {element, getText, show};
}
