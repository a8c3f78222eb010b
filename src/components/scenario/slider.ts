// Builds a fleet slider: a number box, and a logarithmic track under a chart of the TCO at each stop.

import {formatNumber, formatQuantity} from "../../lib/common/text/format.js";
import {formatFieldLabelWithUnit, getFieldElementId} from "../../lib/inputs/scenario/field-kinds.js";
import {scenarioFields} from "../../lib/inputs/scenario/fields.js";
import {
  createSliderTrack,
  findNearestStop,
  includeStop,
  isOnTrack,
  type SliderTrack
} from "../../lib/inputs/scenario/slider-stops.js";
import {el} from "../dom.js";
import {createValidatedTextBox, parseBoxText} from "../text-box.js";
import {holdSectionsDuringDrag} from "./hold-sections.js";
import {createStopChart, type StopChart} from "./stop-chart.js";

export interface FleetSizeSliderState {
  readonly value: number;
  readonly baseline: number;
  /** The smallest value that the scenario's other settings allow. */
  readonly minValue: number;
}

/** A slider for the number of clusters or machines, with the methods that update it. */
export interface FleetSizeSlider {
  readonly element: HTMLElement;
  readonly control: HTMLInputElement;
  readonly chart: StopChart;
  /** Lists the value that each stop selects. */
  readonly listValues: () => readonly number[];
  readonly show: (state: FleetSizeSliderState) => void;
  /** Marks the largest value that the budget covers, or removes the mark. */
  readonly showBudget: (limit: number | undefined) => void;
}

interface SliderOptions {
  readonly label: string;
  /** Called with each new value, or `undefined` to restore the default. Returns an error message, or "" on success. */
  readonly onInput: (value: number | undefined, isDragging?: boolean) => string;
  /** Called when the user presses Enter in the number box, or leaves it after typing. */
  readonly onTyped: (count: number | undefined) => void;
  readonly onGrab: () => void;
  readonly onRelease: () => void;
  /** What to show below the track instead of the next change in design. */
  readonly caption?: HTMLElement;
}

const stepsByKey: Readonly<Record<string, number>> = {ArrowLeft: -1, ArrowDown: -1, ArrowRight: 1, ArrowUp: 1};

export function createFleetSizeSlider(key: "clusters" | "machines", options: SliderOptions): FleetSizeSlider {
  const field = scenarioFields[key];
  let state: FleetSizeSliderState = {value: 0, baseline: 0, minValue: field.min};
  let track: SliderTrack = {stops: [], ticks: []};
  let stops: readonly number[] = [];
  let budgetLimit: number | undefined;
  /** Whole workers per cluster can make the count differ from its stop. The thumb then stays where it was put. */
  let isMoving = false;

  const box = createValidatedTextBox(field, (value) => options.onInput(value as number | undefined));
  box.control.addEventListener("change", () => {
    const parsed = parseBoxText(field, box.control.value);
    options.onTyped("value" in parsed ? (parsed.value as number) : undefined);
  });
  box.control.id = getFieldElementId(field);
  box.control.ariaLabel = field.label;

  const control = el("input", {
    type: "range",
    min: "0",
    "aria-label": formatFieldLabelWithUnit(field),
    "aria-description": field.help
  });
  const chart = createStopChart(key, options.caption);
  const thumb = el("i", "thumb");
  const ring = el("i", "baseline-ring");
  const budgetMark = el("i", {class: "budget-mark", hidden: ""});
  const budgetLabel = el("small", {class: "budget-limit warning", hidden: ""});
  const ticks = el("div", {class: "ticks", "aria-hidden": "true"});

  const listValues = () => stops.map((stop) => Math.max(state.minValue, stop));

  function place<Mark extends HTMLElement>(mark: Mark, index: number): Mark {
    mark.style.setProperty("--position", String(index / Math.max(1, stops.length - 1)));
    return mark;
  }

  function moveTrack(anchor: number): void {
    track = createSliderTrack(anchor, field.max);
    stops = isOnTrack(state.baseline, track) ? includeStop(track.stops, state.baseline, anchor) : track.stops;
    control.max = String(stops.length - 1);
    ticks.replaceChildren(
      ...track.ticks.map((tick) => place(el("span", "", formatTick(tick)), track.stops.indexOf(tick)))
    );
  }

  function show(next: FleetSizeSliderState): void {
    const {value, baseline} = next;
    const isChanged = value !== state.value || baseline !== state.baseline;
    const followsBaseline = baseline !== state.baseline || value === baseline || !isOnTrack(value, track);
    state = next;

    if (isChanged && !isMoving) {
      if (followsBaseline) moveTrack(isOnTrack(value, createSliderTrack(baseline, field.max)) ? baseline : value);
      stops = includeStop(stops, value, baseline);
      control.valueAsNumber = findNearestStop(value, stops);
    }
    render();
  }

  function render(): void {
    const {value, baseline} = state;
    box.write(formatNumber(value));
    control.ariaValueText = formatQuantity(value, field.unit);
    place(thumb, control.valueAsNumber);
    place(ring, findNearestStop(baseline, stops)).hidden = value === baseline || !isOnTrack(baseline, track);
    budgetMark.hidden = budgetLimit === undefined || !isOnTrack(budgetLimit, track);
    // The mark stands between the last stop that the budget covers and the next.
    place(budgetMark, stops.findLastIndex((stop) => stop <= (budgetLimit ?? 0)) + 0.5);
    chart.showStops(listValues(), control.valueAsNumber);
  }

  function showBudget(limit: number | undefined): void {
    budgetLimit = limit;
    budgetLabel.hidden = limit === undefined || limit >= field.max;
    budgetLabel.textContent = `Budget: ${formatNumber(limit ?? 0)}`;
    budgetLabel.title = `The budget covers ${formatQuantity(limit ?? 0, field.unit)}`;
    render();
  }

  control.addEventListener("input", () => {
    isMoving = true;
    options.onInput(listValues()[control.valueAsNumber], true);
    isMoving = false;
    render();
  });
  control.addEventListener("pointerdown", options.onGrab);
  control.addEventListener("pointermove", ({offsetX, buttons}) => {
    const inset = (control.offsetWidth - chart.bars.offsetWidth) / 2;
    const share = Math.min(1, Math.max(0, (offsetX - inset) / chart.bars.offsetWidth));
    chart.point(buttons ? "selected" : Math.round(share * (stops.length - 1)));
  });
  control.addEventListener("pointerleave", () => chart.point(undefined));

  // Holding a key is a drag, although the browser fires "change" after each step.
  let isKeyHeld = false;
  control.addEventListener("keydown", ({key, repeat}) => {
    isKeyHeld = repeat;
    const step = stepsByKey[key];
    if (!step) return;

    if (!repeat) options.onGrab();
    if (control.valueAsNumber + step in stops) return;
    moveTrack(state.value);
    control.valueAsNumber = findNearestStop(state.value, stops);
    render();
  });
  control.addEventListener("change", () => isKeyHeld || options.onRelease());
  for (const type of ["keyup", "blur", "pointerup", "pointercancel"]) control.addEventListener(type, options.onRelease);
  holdSectionsDuringDrag(control);

  const element = el(
    "div",
    "slider",
    el("div", "slider-head", el("label", {for: box.control.id}, options.label), budgetLabel, box.control, box.message),
    chart.heading,
    el("div", "track", chart.bars, budgetMark, ring, thumb, control),
    ticks,
    chart.caption
  );
  return {element, control, chart, listValues, show, showBudget};
}

/** Four labels share the track, so large numbers are shortened, as in "22.5k". */
const formatTick = (value: number): string =>
  value < 20_000 ? formatNumber(value) : `${Number((value / 1_000).toPrecision(3)).toLocaleString("en-US")}k`;
