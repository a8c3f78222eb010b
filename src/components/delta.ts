// Shows how a figure differs from the baseline. Deltas have one neutral color, because more hardware is not an error.

import {type Currency, formatCurrencyAmount} from "../lib/text/currency.js";
import {formatDelta} from "../lib/text/format.js";
import {el} from "./dom.js";

/** Returns a signed delta such as "+178", which is empty if the two values are the same. */
export function renderDelta(value: number, baseline: number, unit = ""): HTMLElement {
  const text = formatDelta(value - baseline);
  return deltaElement(text && text + unit);
}

/** Returns a signed delta of two amounts in the display currency, such as "+$1,099". */
export function renderMoneyDelta(amount: number, baseline: number, currency: Currency): HTMLElement {
  const change = Math.round(amount) - Math.round(baseline);
  return deltaElement(change ? `${change > 0 ? "+" : ""}${formatCurrencyAmount(change, currency)}` : "");
}

function deltaElement(text: string): HTMLElement {
  return el("span", {class: "delta", title: text ? "Change from the baseline" : undefined}, text);
}
