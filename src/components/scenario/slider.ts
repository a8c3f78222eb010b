/** A fleet slider: a number box, a range around the fleet, the baseline's position and the design changes along the track. */

import type {DesignZone} from "../../lib/plan/design-zones.js";
import {formatFieldLabelWithUnit, getFieldElementId} from "../../lib/scenario/field-kinds.js";
import {fields} from "../../lib/scenario/fields.js";
import {computeSliderRange, type SliderRange} from "../../lib/scenario/slider-range.js";
import {formatCount, formatDelta, formatNumber, formatQuantity} from "../../lib/text/format.js";
import {type Child, deferred, el} from "../dom.js";
import {typedBox} from "../inputs.js";

export interface SliderState {
  readonly value: number;
  readonly baseline: number;
  /** The smallest value that is valid with the other settings. */
  readonly least: number;
  readonly isDisabled: boolean;
}

export interface FleetSlider {
  readonly element: HTMLElement;
  readonly range: () => SliderRange;
  readonly show: (state: SliderState) => void;
  /** Centers the range on the current value. */
  readonly recenter: () => void;
  readonly showZones: (zones: readonly DesignZone[]) => void;
}

interface SliderOptions {
  readonly label: string;
  /** Receives each new value; `undefined` means the default. Returns why the value was rejected, or "". */
  readonly onInput: (value: number | undefined) => string;
  readonly onRelease: () => void;
  /** Shown at the end of the label row. */
  readonly extra?: Child;
}

/** The share of the track that a zone must cover for each form of its label. Only the widest zone names the unit. */
const LABEL_SHARE = {full: 0.45, short: 0.28, number: 0.06};

export function fleetSlider(key: "clusters" | "machines", options: SliderOptions): FleetSlider {
  const field = fields[key];
  let state: SliderState = {value: 0, baseline: 0, least: field.min, isDisabled: false};
  let range: SliderRange = {min: 1, max: 0, step: 1};

  const box = typedBox(field, (value) => {
    const problem = options.onInput(value as number | undefined);
    if (!problem) recenter();
    return problem;
  });
  box.control.id = getFieldElementId(field);
  box.control.ariaLabel = field.label;

  const delta = el("span", "delta");
  const pin = el("span", {class: "baseline-ring", title: "Baseline"});
  const zones = deferred(el("div", {class: "zones", "aria-hidden": "true"}), false);
  const input = el("input", {
    type: "range",
    "aria-label": formatFieldLabelWithUnit(field),
    "aria-description": field.help
  });
  input.addEventListener("input", () => options.onInput(Math.max(state.least, input.valueAsNumber)));
  input.addEventListener("change", () => {
    if (input.valueAsNumber === range.min || input.valueAsNumber === range.max) recenter();
    options.onRelease();
  });

  function recenter(): void {
    range = computeSliderRange(state.value, state.least, field.max);
    Object.assign(input, range);
    zones.replaceChildren();
    render();
  }

  function show(next: SliderState): void {
    state = next;
    const isOutOfRange = state.value < range.min || state.value > range.max;
    if (isOutOfRange) recenter();
    else render();
  }

  function render(): void {
    const {value, baseline, isDisabled} = state;
    box.write(formatNumber(value));
    box.control.readOnly = isDisabled;
    delta.textContent = formatDelta(value - baseline);
    input.valueAsNumber = value;
    input.disabled = isDisabled;
    input.setAttribute("aria-valuetext", formatQuantity(value, field.unit));

    const position = (baseline - range.min) / (range.max - range.min);
    pin.hidden = value === baseline || position < 0 || position > 1;
    pin.style.setProperty("--position", String(position));
  }

  function showZones(found: readonly DesignZone[]): void {
    const shares = found.map(
      ({from}, index) => ((found[index + 1]?.from ?? range.max) - from) / (range.max - range.min)
    );
    const widest = shares.indexOf(Math.max(...shares));
    const segments = found.map(({managementClusters}, index) => {
      const share = shares[index] ?? 0;
      return el("span", {style: `flex-grow: ${share}`}, zoneLabel(managementClusters, share, index === widest));
    });
    zones.replaceChildren(...segments);
    zones.ariaBusy = null;

    const marks = found.map(({from, managementClusters}) => `${managementClusters} from ${formatNumber(from)}`);
    input.title = found.length ? `Management clusters: ${marks.join("; ")} ${key}` : "";
  }

  const label = el("label", {for: box.control.id}, options.label);
  const element = el(
    "div",
    "slider",
    el("div", "slider-head", label, box.control, delta, options.extra, box.message),
    el("div", "track", zones, pin, input)
  );
  return {element, range: () => range, show, recenter, showZones};
}

function zoneLabel(managementClusters: number, share: number, isWidest: boolean): string {
  if (isWidest && share >= LABEL_SHARE.full) return formatCount(managementClusters, "management clusters");
  if (isWidest && share >= LABEL_SHARE.short) return formatCount(managementClusters, "mgmt clusters");
  return share >= LABEL_SHARE.number ? String(managementClusters) : "";
}
