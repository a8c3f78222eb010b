// Draws a slider's bars, which show the TCO at each stop, and the two lines of text around them.

import {max} from "d3-array";
import {describeDesignChange, type PlanOutline} from "../../lib/analyses/queries/outline.js";
import {type Currency, formatShortAmount, formatUsdInCurrency, USD} from "../../lib/common/text/currency.js";
import {formatCount, formatNumber} from "../../lib/common/text/format.js";
import {formatTcoLabel} from "../../lib/model/cost/cost.js";
import {el, setText} from "../dom.js";

export interface StopChart {
  readonly heading: HTMLElement;
  readonly bars: HTMLElement;
  readonly caption: HTMLElement;
  /** Sets the value of each stop, and the index of the thumb's. */
  readonly showStops: (values: readonly number[], selected: number) => void;
  /** Sets the figures of one value. */
  readonly showOutline: (value: number, outline: PlanOutline, currency: Currency) => void;
  /** Dims every bar until it has new figures. */
  readonly markOutdated: () => void;
  /** Shows the figures of one stop in the text, or the usual text again. */
  readonly point: (stop: number | "selected" | undefined) => void;
}

/** The height of every bar before the first has its figures. */
const PLACEHOLDER_HEIGHT = 0.4;

/** Gives a bar that never had figures a height between its nearest neighbors', so that the chart has no gaps. */
function guessHeight(heights: readonly (number | undefined)[], stop: number): number {
  const known = heights.flatMap((height, index) => (height === undefined ? [] : [[index, height] as const]));
  const before = known.findLast(([index]) => index < stop);
  const after = known.find(([index]) => index > stop);
  if (!before || !after) return (before ?? after)?.[1] ?? PLACEHOLDER_HEIGHT;
  return before[1] + ((after[1] - before[1]) * (stop - before[0])) / (after[0] - before[0]);
}

/** @param fixedCaption is shown instead of the next change in design, while no bar is pointed at */
export function createStopChart(noun: "clusters" | "machines", fixedCaption?: HTMLElement): StopChart {
  const title = el("span", "");
  const amount = el("span", "");
  const note = el("span", "");
  const bars = el("div", {class: "stops", "aria-hidden": "true"});
  const outlines = new Map<number, PlanOutline>();
  /** An outdated bar keeps its height, so that the chart does not blink. */
  const heights: number[] = [];
  let values: readonly number[] = [];
  let selected = 0;
  let pointed: number | "selected" | undefined;
  let currency = USD;
  let tcoLabel = "TCO";

  function render(): void {
    const shown = values.map((value) => outlines.get(value));
    const highest = max(shown, (outline) => outline?.tco);
    const index = pointed === "selected" ? selected : pointed;

    for (const [stop, outline] of shown.entries()) if (outline) heights[stop] = (outline.tco ?? 0) / (highest || 1);

    let count: number | undefined;
    let isOtherCount = true;
    for (const [stop, bar] of ([...bars.children] as HTMLElement[]).entries()) {
      const outline = shown[stop];
      if (outline) {
        if (outline.managementClusters !== count) isOtherCount = !isOtherCount;
        count = outline.managementClusters;
      }
      const states = {
        outdated: !outline,
        "other-count": outline && isOtherCount,
        "over-limit": outline?.hasProblem,
        selected: stop === selected,
        pointed: stop === index
      };
      const className = Object.entries(states)
        .flatMap(([name, applies]) => (applies ? name : []))
        .join(" ");
      if (bar.className !== className) bar.className = className;
      bar.style.setProperty("--height", (heights[stop] ?? guessHeight(heights, stop)).toFixed(3));
    }

    const outline = index === undefined ? undefined : shown[index];
    bars.closest(".slider")?.classList.toggle("pointing", index !== undefined);
    if (fixedCaption) fixedCaption.hidden = outline !== undefined;
    if (index === undefined) {
      setText(title, `Bars: ${tcoLabel}`);
      const last = shown.at(-1)?.tco;
      setText(amount, last ? `${formatShortAmount(last, currency)} at ${formatNumber(values.at(-1) ?? 0)}` : "");
    } else {
      setText(title, formatCount(values[index] ?? 0, noun));
      setText(amount, outline ? describeTco(outline, currency) : "…");
    }
    setText(note, outline ? describeHardware(outline) : fixedCaption ? "" : describeNextChange(shown));
  }

  /** A gap among the bars could hide an earlier change, so the caption waits for them. */
  function describeNextChange(shown: readonly (PlanOutline | undefined)[]): string {
    const current = shown[selected];
    if (!current) return "";

    for (let stop = selected + 1; stop < shown.length; stop++) {
      const outline = shown[stop];
      if (!outline) return "";
      const change = describeDesignChange(current, outline);
      if (change) return `If ${formatNumber(values[stop] ?? 0)} today: ${change}`;
    }
    const count = formatCount(current.managementClusters, "management clusters");
    const isConstant = shown.every((outline) => outline?.managementClusters === current.managementClusters);
    return isConstant ? `${count} throughout` : `${count} from here on`;
  }

  function showStops(next: readonly number[], index: number): void {
    if (next.length !== values.length) {
      const steps = Math.max(1, next.length - 1);
      bars.style.setProperty("--steps", String(steps));
      bars.replaceChildren(...next.map((_, stop) => el("i", {style: `--position: ${stop / steps}`})));
    }
    values = next;
    selected = index;
    render();
  }

  return {
    heading: el("div", "slider-note", title, amount),
    bars,
    caption: el("div", "slider-note", fixedCaption, note),
    showStops,
    showOutline(value, outline, shownCurrency) {
      outlines.set(value, outline);
      currency = shownCurrency;
      tcoLabel = formatTcoLabel(outline.months);
      render();
    },
    markOutdated() {
      if (!outlines.size) return;
      outlines.clear();
      render();
    },
    point(stop) {
      if (stop === pointed) return;
      pointed = stop;
      render();
    }
  };
}

const describeTco = ({tco}: PlanOutline, currency: Currency): string =>
  tco === undefined ? "Not priced" : `TCO ${formatUsdInCurrency(tco, currency)}`;

const describeHardware = ({hardware, managementClusters, hasProblem}: PlanOutline): string =>
  hasProblem ? "The plan is too small" : `${hardware}, ${formatCount(managementClusters, "management clusters")}`;
