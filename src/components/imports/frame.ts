// Lays out the preview of an import: the file's settings, its grid, and a panel with the result.

import {upperFirst} from "../../lib/common/text/format.js";
import {getErrorMessage} from "../../lib/common/text/parse.js";
import {createDialog, showDialog} from "../dialog.js";
import {createButton, type ElementChild, el, setText} from "../dom.js";
import {createGrid, type Grid} from "./grid.js";

/** A flag of Headroom in parentheses. Its quoted argument can have parentheses too. */
const CLI_ADVICE =
  / \((?:change with )?--(?:columns|cells|sheets|encoding|currency|existing-hosts|milestones|provider)(?: ["'].*?["']|[^)]*)\)/g;

export const UNUSED_LABEL = "Not used";

export interface PreviewFrame {
  readonly dialog: HTMLDialogElement;
  readonly grid: Grid;
  readonly open: () => void;
  /** Replaces the parts around the grid. */
  readonly show: (parts: PreviewParts) => void;
}

export interface PreviewParts {
  readonly settings: ElementChild;
  readonly panel: ElementChild;
  /** The line beside the buttons, which gives the totals or says why the import cannot be applied. */
  readonly status: string;
  /** Changes the plan, or throws if the result is invalid. It returns `false` to keep the dialog open. */
  readonly apply?: (() => unknown) | undefined;
}

export function createPreviewFrame(fileName: string, applyLabel: string, action?: HTMLElement): PreviewFrame {
  const grid = createGrid();
  const settings = el("div", "import-settings");
  const panel = el("div", {class: "import-panel", role: "region", "aria-label": "Result", tabindex: "0"});
  const status = el("p", {class: "result", role: "status"});
  let apply: PreviewParts["apply"];

  const showStatus = (text: string, isProblem: boolean) => {
    setText(status, text);
    status.classList.toggle("warning", isProblem);
  };
  const confirm = () => {
    try {
      if (apply?.() !== false) dialog.close();
    } catch (error) {
      showStatus(`${toSentence(getErrorMessage(error))} No settings were changed.`, true);
    }
  };
  const applyButton = createButton(applyLabel, confirm, "primary");
  const dialog = createDialog(`Import ${fileName}`, el("div", "import-body", settings, grid.element, panel), {
    className: "import-preview",
    name: "Import preview",
    actions: [status, action, createButton("Cancel", () => dialog.close()), applyButton]
  });
  // The page's shortcuts, such as Undo, would change the plan behind the dialog.
  dialog.addEventListener("keydown", (event) => event.stopPropagation());

  return {
    dialog,
    grid,
    open() {
      document.querySelector<HTMLDialogElement>(".import-preview")?.close(); // A file was dropped on a preview.
      showDialog(dialog);
      dialog.querySelector("h2")?.focus();
    },
    show(parts) {
      apply = parts.apply;
      applyButton.disabled = !apply;
      showStatus(parts.status, !apply);
      settings.replaceChildren(...el("div", "", parts.settings).childNodes);
      panel.replaceChildren(...el("div", "", parts.panel).childNodes);
    }
  };
}

/** Runs a redraw, and returns the focus to the control with the same name, or else to `fallback`. */
export function keepFocus(within: HTMLElement, redraw: () => void, fallback?: () => HTMLElement | null): void {
  const focused = document.activeElement;
  const getName = (control: Element) => control.ariaLabel ?? control.getAttribute("value") ?? control.textContent;
  const hadFocus = within.contains(focused);
  redraw();
  if (!focused || !hadFocus || focused.isConnected) return;

  const controls = [...within.querySelectorAll<HTMLElement>(focused.localName)];
  const same = controls.find((other) => getName(other) && getName(other) === getName(focused));
  (same ?? fallback?.() ?? within.querySelector("h2"))?.focus({preventScroll: Boolean(same)});
}

export function createSelect(
  name: string,
  options: Iterable<readonly [id: string, label: string]>,
  selected: string,
  choose: (id: string) => void
): HTMLSelectElement {
  const select = el("select", {"aria-label": name});
  for (const [id, label] of options) select.append(new Option(label, id, false, id === selected));
  select.addEventListener("change", () => choose(select.value));
  return select;
}

/** Renders a select with its name beside it. */
export const renderSetting = (...select: Parameters<typeof createSelect>): HTMLElement =>
  el("label", "", el("span", "soft", select[0]), createSelect(...select));

export function createCheckbox(
  name: string,
  isChecked: boolean,
  choose: (isChecked: boolean) => void
): HTMLInputElement {
  const box = el("input", {type: "checkbox", checked: isChecked && "", "aria-label": name});
  box.addEventListener("change", () => choose(box.checked));
  return box;
}

/** Creates a box that takes a count when the user presses Enter or leaves it. Other text marks it as invalid. */
export function createNumberBox(name: string, value: number | undefined, enter: (count: number) => void): HTMLElement {
  const attributes = {type: "text", inputmode: "decimal", placeholder: "Number", "aria-label": name};
  const box = el("input", {...attributes, value: value?.toString()});
  box.addEventListener("change", () => {
    const isCount = /^(?:\d+|\d{1,3}(?:,\d{3})+)(?:\.\d+)?$/.test(box.value.trim());
    box.setCustomValidity(isCount || !box.value ? "" : "Enter a number, such as 12.");
    box.ariaInvalid = String(!box.reportValidity());
    if (isCount) enter(Number(box.value.replaceAll(",", "")));
  });
  return box;
}

/** Creates a button whose accessible name adds its subject to the text. */
export const createNamedButton = (text: string, subject: string, onClick: () => void, className = ""): HTMLElement =>
  Object.assign(createButton(text, onClick, className), {ariaLabel: `${text}: ${subject}`});

export const renderNotes = (notes: readonly string[]): ElementChild =>
  notes.length > 0 &&
  el(
    "ul",
    "rows import-notes",
    notes.map((note) => el("li", "", toSentence(note)))
  );

/** Writes an importer's message as a sentence, without the CLI's way to follow its advice. */
export const toSentence = (message: string): string =>
  upperFirst(message.replace(CLI_ADVICE, "")).replace(/(?<![.?])$/, ".");
