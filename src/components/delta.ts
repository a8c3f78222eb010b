// Shows how a figure differs from the baseline. Deltas have one neutral color, because more hardware is not an error.

import {type Currency, formatCurrencyAmount} from "../lib/common/text/currency.js";
import {formatDelta} from "../lib/common/text/format.js";
import {dimElementWhenStale, el} from "./dom.js";

/** Renders the signed difference between two values, such as "+178". It shows nothing if they are equal. */
export function renderDeltaFromBaseline(value: number, baseline: number, unit = ""): HTMLElement {
  const text = formatDelta(value - baseline);
  return renderDelta(text && text + unit);
}

/** Renders the signed difference between two amounts in the display currency, such as "+$1,099". */
export function renderMoneyDeltaFromBaseline(amount: number, baseline: number, currency: Currency): HTMLElement {
  return renderDelta(formatMoneyDelta(amount, baseline, currency));
}

/** Formats the signed difference between two amounts in the display currency, or returns "" if they are equal. */
export function formatMoneyDelta(amount: number, baseline: number, currency: Currency): string {
  // Two amounts that are cents apart can round to different dollars.
  const change = Math.abs(amount - baseline) < 1 ? 0 : Math.round(amount) - Math.round(baseline);
  return change ? `${change > 0 ? "+" : ""}${formatCurrencyAmount(change, currency)}` : "";
}

/** Renders a formatted difference as a pill, so that "9" and "+9" do not read as a sum. */
export function renderDelta(text: string): HTMLElement {
  return el("span", "delta", text && el("span", {title: "Change from the baseline"}, text));
}

/** Renders a placeholder for a difference whose baseline value is still being calculated. */
export function renderDeltaLoadingPlaceholder(): HTMLElement {
  const placeholder = el("span", {class: "delta", title: "Calculating the change from the baseline"}, "comparing…");
  return dimElementWhenStale(placeholder, false);
}
