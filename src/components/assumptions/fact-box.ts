// Creates the text box for one number about the user's organization. Money is typed and shown in the plan's currency.

import type {FactInput} from "../../lib/analyses/decision/assumptions/questions.js";
import {type Currency, formatCurrencyAmount, USD} from "../../lib/common/text/currency.js";
import {formatNumber} from "../../lib/common/text/format.js";
import {formatNumberCell} from "../../lib/inputs/scenario/forms/form.js";
import {getInputUnit} from "../../lib/inputs/scenario/input-units.js";
import {parseFieldText} from "../../lib/inputs/scenario/parse.js";
import {el, setText} from "../dom.js";
import {createValidatedTextBox} from "../text-box.js";

export interface FactBox {
  readonly element: HTMLElement;
  readonly messages: readonly HTMLElement[];
  readonly show: (input: FactInput, currency: Currency) => void;
}

/**
 * Creates a box that shows the assumed value as its placeholder.
 *
 * @param apply gets the input and its new value, which is `undefined` for an empty box. It returns an error, or "".
 */
export function createFactBox(
  first: FactInput,
  apply: (input: FactInput, value: number | undefined) => string
): FactBox {
  let input = first;
  let money = getInputUnit(input.unit, USD);
  const {label, min, max, integer} = input;
  const field = {type: "number", label, min, max, integer, unit: "", group: "", help: "", default: 0} as const;

  const box = createValidatedTextBox(
    field,
    (typed) => {
      const value = typeof typed === "number" ? money.toStored(typed, input.entered) : undefined;
      return value === undefined && input.entered === undefined ? "" : apply(input, value);
    },
    (text) => {
      // The nearest valid value would be a fact that the user never stated.
      const parsed = parseFieldText(
        {...money.toRange(field), unit: money.unit.match(/^(?:%|[A-Z]{3}\b)/)?.[0] ?? ""},
        text.replace(input.unit.replace(/^\S*/, ""), ""), // as in "$350 per core per year"
        "box"
      );
      return "problem" in parsed ? {problem: parsed.problem} : parsed;
    }
  );
  const unit = el("small", "");
  const warning = el("small", {class: "message", role: "alert"});
  if (min >= 0) box.control.inputMode = "decimal";

  function show(next: FactInput, currency: Currency): void {
    input = next;
    money = getInputUnit(input.unit, currency);
    const assumed = input.assumed && Math.round(money.toShown(input.assumed));
    box.control.ariaLabel = input.unit.startsWith(USD.code) ? `${input.label} (${currency.code})` : input.label;
    box.control.placeholder = assumed === undefined ? "" : formatNumber(assumed);
    box.write(formatNumberCell(input.entered && money.toShown(input.entered)));
    setText(warning, input.warning ? `${input.warning}.` : "");
    const symbol = formatCurrencyAmount(0, currency).slice(0, -1).trim();
    setText(
      unit,
      input.unit.replace(USD.code, () => symbol)
    );
  }
  return {element: el("label", "fact-box screen-only", box.control, unit), messages: [box.message, warning], show};
}
