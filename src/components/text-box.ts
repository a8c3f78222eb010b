import type {FieldDefinition} from "../lib/inputs/scenario/field-kinds.js";
import {describeAllowedValues, parseFieldText} from "../lib/inputs/scenario/parse.js";
import {el} from "./dom.js";
import {findScenarioStore} from "./page-scenario.js";

/** The debounce delay: typed text is applied after this many milliseconds without a keystroke. */
export const TYPING_PAUSE_MS = 500;

/** Creates an empty element for a validation error, which screen readers announce when it gets text. */
export const createErrorMessageElement = (): HTMLElement => el("small", {class: "message", role: "alert"});

/** A text box that validates and applies its value as the user types, with the element that shows its errors. */
export interface ValidatedTextBox {
  readonly control: HTMLInputElement;
  readonly message: HTMLElement;
  /** Sets the box's text, unless the user is typing or has not yet corrected an error. */
  readonly write: (text: string) => void;
  /** Discards invalid text and its error. */
  readonly reset: () => void;
}

/**
 * Creates a text box for a field. Its text is applied when the user pauses or leaves the box, and an empty box
 * means the default. Invalid text stays in the box with an error, and the plan returns to its value from before the edit.
 *
 * @param apply returns why the value was rejected, or ""
 */
export function createValidatedTextBox(
  field: FieldDefinition,
  apply: (value: unknown) => string,
  parse = (text: string) => parseBoxText(field, text)
): ValidatedTextBox {
  const isCount = field.type === "number" && field.integer && field.min >= 0;
  const control = el("input", {
    type: "text",
    autocomplete: "off",
    inputmode: isCount && "numeric",
    placeholder: getPlaceholder(field)
  });
  const message = createErrorMessageElement();
  let timer: NodeJS.Timeout | undefined;
  let isTyping = false;
  let hasPreview = false;
  let current = "";
  /** The values that applied while typing. A result that arrives late for one must not replace refused text. */
  const previewed = new Set<string>();
  let endPreview: ((isAccepted: boolean) => void) | undefined;

  function showError(text: string, isInvalid = Boolean(text)): void {
    message.textContent = text;
    control.ariaInvalid = String(isInvalid);
  }

  function applyWhileTyping(): void {
    const text = control.value.trim();
    const checked = parse(text);
    const isUnfinished = !text || /[.,:]$/.test(text);
    if (isUnfinished || !("value" in checked) || (text === current && !hasPreview) || apply(checked.value)) return;
    hasPreview = true;
    showError("");
  }

  function applyFinal(): void {
    // A box can show an automatic value, which typing it again must not fix in place.
    const isUnchanged = isTyping && !hasPreview && control.value.trim() === current;
    clearTimeout(timer);
    isTyping = false;
    hasPreview = false;
    showError("");
    if (!isUnchanged) applyText();

    const isAccepted = control.ariaInvalid !== "true";
    if (isAccepted) current = control.value.trim();
    endPreview?.(isAccepted);
    endPreview = undefined;
  }

  function applyText(): void {
    const checked = control.value.trim() ? parse(control.value) : {value: undefined};
    if ("value" in checked) {
      const error = apply(checked.value);
      showError(error || (checked.warning ? `${field.label} ${checked.warning}.` : ""), Boolean(error));
      return;
    }
    const problem = `${field.label} ${checked.problem || describeAllowedValues(field)}.`;
    const isClamped = checked.nearest !== undefined && !apply(checked.nearest);
    showError(isClamped ? `${problem} Using ${checked.nearest} instead.` : problem, !isClamped);
  }

  control.addEventListener("input", () => {
    isTyping = true;
    endPreview ??= findScenarioStore()?.beginTyping();
    clearTimeout(timer);
    timer = setTimeout(applyWhileTyping, TYPING_PAUSE_MS);
  });
  control.addEventListener("change", applyFinal);
  // There is no change event if the text ends up as it was on focus, although a pause may have applied another value.
  control.addEventListener("blur", () => isTyping && applyFinal());

  function write(text: string): void {
    if (isTyping) previewed.add(text);
    if (isTyping || (control.ariaInvalid === "true" && (text === current || previewed.has(text)))) return;
    previewed.clear();
    current = text;
    control.value = text;
    showError("");
  }

  function reset(): void {
    showError("");
    write(current);
  }
  return {control, message, write, reset};
}

/** The fleet table takes "+20" as a change, so no other box may take it as the count. */
export function parseBoxText(field: FieldDefinition, text: string): ReturnType<typeof parseFieldText> {
  return field.type === "number" && field.integer && text.trim().startsWith("+")
    ? {problem: "must be the new total, without a plus sign"}
    : parseFieldText(field, text, "box");
}

function getPlaceholder(field: FieldDefinition): string {
  if (field.default === "auto") return field.type === "date" ? "Auto, or YYYY-MM" : "Auto";
  if (field.type === "date") return "YYYY-MM";
  return field.default === "none" ? "Not set" : "";
}
