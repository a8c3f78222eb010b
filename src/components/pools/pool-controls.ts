// Creates the inputs for one pool's node count, size and disk. An empty input leaves that setting automatic.

import type {PoolRow} from "../../lib/analyses/hardware/pool-rows.js";
import type {NodeSizeOption} from "../../lib/analyses/hardware/size-options.js";
import {describeNodeShape} from "../../lib/analyses/hardware/size-options.js";
import type {Currency} from "../../lib/common/text/currency.js";
import {formatCurrencyAmount} from "../../lib/common/text/currency.js";
import type {PoolSettings} from "../../lib/inputs/scenario/pool-choices.js";
import {isQuorumPool, parsePoolChoice} from "../../lib/inputs/scenario/pool-choices.js";
import {parseNodeShape} from "../../lib/inputs/scenario/vm-sizes.js";
import {createCountInput, readCount} from "../count-input.js";
import type {UpdatablePageSection} from "../dom.js";
import {el, setText} from "../dom.js";
import {createErrorMessageElement} from "../text-box.js";

export interface PoolControlsState {
  readonly row: PoolRow;
  readonly options: readonly NodeSizeOption[];
  readonly currency: Currency;
  /** The label that tells screen readers which pool the inputs belong to. */
  readonly label: string;
  /** Applies an edit. Returns an error message, or "" on success. */
  readonly apply: (settings: PoolSettings) => string;
}

export function createPoolControls(): UpdatablePageSection<PoolControlsState> {
  const count = createCountInput("pool-count");
  const size = el("select", "pool-size");
  const disk = Object.assign(createCountInput("pool-disk"), {step: "10"});
  const automaticSize = el("option", {value: ""});
  const diskField = el("label", "", disk, el("small", "", "GiB disk"));
  const error = createErrorMessageElement();
  const element = el("div", "pool-controls", count, el("span", {"aria-hidden": "true"}, "×"), size, diskField, error);
  let state: PoolControlsState | undefined;
  let shownOptions: string | undefined;

  function submit(input: HTMLInputElement | HTMLSelectElement, key: keyof PoolSettings, text: string): void {
    if (!state) return;
    const parsed = text ? parsePoolChoice(`${state.row.location.pool}=${text}`) : {[key]: undefined};
    report(input, "problem" in parsed ? `You ${parsed.problem}.` : state.apply({[key]: parsed[key]}));
  }

  function submitNumber(input: HTMLInputElement, key: "count" | "disk", unit = ""): void {
    const {count: value, problem} = readCount(input, {unit});
    if (problem) report(input, `The ${key} ${problem}.`);
    else submit(input, key, value === undefined ? "" : `${value}${unit}`);
  }

  function report(input: HTMLElement, problem: string): void {
    setText(error, problem);
    input.ariaInvalid = problem ? "true" : null;
  }
  count.onchange = () => submitNumber(count, "count");
  size.onchange = () => submit(size, "size", size.value);
  disk.onchange = () => submitNumber(disk, "disk", "GiB");

  function showSizes({row, options, currency}: PoolControlsState): void {
    const shape = parseNodeShape(row.hardware.size);
    const current = options.find(({value}) => value === row.hardware.size);
    const name = current?.label ?? (shape ? describeNodeShape(shape) : row.hardware.size);
    const listed =
      current || !row.chosen.size
        ? options
        : [{value: row.hardware.size, label: name, usdPerMonth: undefined}, ...options];
    const labels = listed.map(({label, usdPerMonth}) =>
      usdPerMonth === undefined
        ? label
        : `${label}: ${formatCurrencyAmount(usdPerMonth * currency.rate, currency)}/month`
    );
    if (shownOptions !== labels.join())
      size.replaceChildren(
        automaticSize,
        el(
          "optgroup",
          {label: "Size and amortized cost"},
          listed.map(({value}, index) => el("option", {value}, labels[index]))
        )
      );
    shownOptions = labels.join();
    setText(automaticSize, row.chosen.size ? "Automatic" : name);
    size.value = row.chosen.size ? row.hardware.size : "";
  }

  function show(next: PoolControlsState): void {
    const {row, label} = next;
    const hasChanged =
      JSON.stringify([row.hardware, row.chosen]) !== JSON.stringify([state?.row.hardware, state?.row.chosen]);
    state = next;
    showSizes(next);
    for (const [input, name, isChosen] of [
      [count, "nodes", row.chosen.count],
      [size, "node size", row.chosen.size],
      [disk, "disk in GiB", row.chosen.disk]
    ] as const) {
      input.ariaLabel = `${label}: ${name}${isChosen ? "" : " (automatic)"}`;
      input.classList.toggle("chosen", isChosen);
    }
    diskField.hidden = !row.diskGiB;
    if (!hasChanged) return;

    // The arrow keys step from the automatic value, so it is shown as the value instead of as a placeholder.
    Object.assign(count, {
      step: isQuorumPool(row.location.pool) && row.hardware.count % 2 ? "2" : "1",
      value: row.hardware.count
    });
    disk.value = String(row.diskGiB);
    setText(error, "");
    for (const input of [count, size, disk]) input.ariaInvalid = null;
  }

  return {element, show};
}
