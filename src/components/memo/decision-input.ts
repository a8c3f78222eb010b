// Creates the memo's text boxes: the decision that it requests, and the rationale. In print, each is a paragraph.

import {MAX_DECISION_RATIONALE_LENGTH} from "../../lib/analyses/compare/comparison.js";
import {identifyDecision, isDecisionFor, type MemoText} from "../../lib/analyses/compare/document.js";
import {createButton, el, setText} from "../dom.js";
import {findScenarioStore, getScenarioStore} from "../page-scenario.js";
import {readTabStorage, writeTabStorage} from "../state/browser-storage.js";
import {TYPING_PAUSE_MS} from "../text-box.js";
import type {DecisionMemoState} from "./follow-memo.js";

export interface DecisionInput {
  readonly element: HTMLElement;
  /** Returns the request as displayed, or "" if the selected option cannot be approved. */
  readonly getText: () => string;
  readonly show: (state: DecisionMemoState | undefined) => void;
}

/**
 * Creates the text box. It follows the plan until the user edits it, and their text then joins the document. That text
 * is set aside while the plan calls for another request, because it would ask for the wrong amount.
 */
export function createDecisionInput(): DecisionInput {
  let suggested = "";
  let edited = {decision: "", decisionFor: ""};

  const box = el("textarea", {id: "decision", rows: "2", maxlength: String(MAX_DECISION_RATIONALE_LENGTH)});
  const restore = createButton("Restore the suggested text", restoreSuggestion, "text-link");
  const note = el("small", "", restore);
  const setAside = el("q", "");
  const warning = el("small", "", "The plan has changed, so the memo does not use your text: ", setAside);
  const printed = el("p", "print-only");
  const form = el("div", "screen-only", el("label", {for: box.id}, "Decision requested"), box, note, warning);
  const element = el("div", {class: "rationale decision", hidden: ""}, form, printed);
  const isEditUsed = () => isDecisionFor(edited, suggested);
  const getText = () => suggested && (isEditUsed() ? edited.decision : suggested);

  function update(): void {
    element.hidden = !suggested;
    note.hidden = !isEditUsed();
    warning.hidden = !edited.decision || isEditUsed();
    setText(setAside, edited.decision);
    printed.replaceChildren(el("b", "", "Decision requested: "), getText());
  }

  async function commit(): Promise<void> {
    (await getScenarioStore()).setMemo(edited);
  }

  function restoreSuggestion(): void {
    edited = {decision: "", decisionFor: ""};
    commit();
    box.focus();
  }

  function show(state: DecisionMemoState | undefined): void {
    suggested = state?.memo.decision ?? "";
    box.value = getText();
    update();
  }

  box.addEventListener("input", () => {
    const decision = box.value.trim() && box.value !== suggested ? box.value : "";
    edited = {decision, decisionFor: decision && identifyDecision(suggested)};
    update();
  });
  const limit = saveWhileTyping(
    box,
    () => edited,
    () => edited.decision !== ""
  );
  box.after(limit);
  followMemo(({decision, decisionFor}) => {
    edited = {decision, decisionFor};
    box.value = getText();
    update();
  });

  return {element, getText, show};
}

export function createDecisionRationaleInput(): HTMLElement & {readonly value: string} {
  const attributes = {
    id: "rationale",
    rows: "2",
    maxlength: String(MAX_DECISION_RATIONALE_LENGTH),
    placeholder: "Why did you select this option?"
  };
  const box = el("textarea", attributes);
  const printed = el("p", "print-only");
  const update = () => printed.replaceChildren(...(box.value ? [el("b", "", "Rationale: "), box.value] : []));
  box.addEventListener("input", update);
  const limit = saveWhileTyping(box, () => ({rationale: box.value}));
  followMemo(({rationale}) => {
    box.value = rationale;
    update();
  });

  const note = "Links, scenario files, printouts and memo downloads include your text.";
  const form = el("div", "screen-only", el("label", {for: box.id}, "Rationale"), box, limit, el("p", "footnote", note));
  const root = el("div", "rationale", form, printed);
  return Object.defineProperty(root, "value", {get: () => box.value}) as typeof root & {readonly value: string};
}

/** The count of characters appears once this share of them is used. */
const NEARLY_FULL = 0.8;

/**
 * Saves a box's text twice a second while it is typed, and makes the whole edit one undo step. Browsers limit how often
 * the address can change, so a draft in the tab's storage keeps the last keys for a reload. Returns the note that shows
 * the length limit.
 *
 * @param isReady whether the text can be saved before the user leaves the box
 */
function saveWhileTyping(box: HTMLTextAreaElement, read: () => Partial<MemoText>, isReady = () => true): HTMLElement {
  const limit = el("small", {role: "status"});
  let timer: NodeJS.Timeout | undefined;
  let endTyping: ((isAccepted: boolean) => void) | undefined;
  const draftKey = `draft.${box.id}`;
  restoreDraft(draftKey);

  box.addEventListener("input", () => {
    const {length} = box.value;
    setText(limit, length < NEARLY_FULL * box.maxLength ? "" : `${length} of ${box.maxLength} characters. `);
    endTyping ??= findScenarioStore()?.beginTyping();
    timer ??= setTimeout(save, TYPING_PAUSE_MS);
    writeTabStorage(draftKey, JSON.stringify(read()));
  });

  function save(): void {
    timer = undefined;
    if (isReady()) findScenarioStore()?.setMemo(read());
  }

  function finish(): void {
    clearTimeout(timer);
    timer = undefined;
    findScenarioStore()?.setMemo(read());
    endTyping?.(true);
    endTyping = undefined;
    writeTabStorage(draftKey, "");
  }
  box.addEventListener("change", finish);
  box.addEventListener("blur", () => endTyping && finish());
  return limit;
}

/** Applies the text that was being typed when the page was reloaded. Any other visit can be for another plan. */
async function restoreDraft(key: string): Promise<void> {
  const draft = readTabStorage(key);
  if (!draft) return;

  const store = await getScenarioStore();
  const [navigation] = performance.getEntriesByType("navigation") as PerformanceNavigationTiming[];
  writeTabStorage(key, "");
  if (navigation?.type === "reload") store.setMemo(JSON.parse(draft));
}

async function followMemo(show: (memo: MemoText) => void): Promise<void> {
  const store = await getScenarioStore();
  store.on("memo", () => show(store.memo));
  show(store.memo);
}
