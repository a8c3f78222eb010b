// Renders one node pool of the BOM. Its row opens to show its inputs, utilization, capacity and pods.

import {greatest, least, max, sort, sum} from "d3-array";
import {describeExistingNodes} from "../../lib/analyses/bom/bom.js";
import {type BomGroup, describeVmSpecification} from "../../lib/analyses/bom/groups.js";
import {formatPoolCapacity, getPoolKey, type PoolRow} from "../../lib/analyses/hardware/pool-rows.js";
import type {NodeSizeOption} from "../../lib/analyses/hardware/size-options.js";
import type {PoolOutlook} from "../../lib/analyses/queries/pool-outlook.js";
import type {PoolP90} from "../../lib/analyses/queries/ranges.js";
import {formatCount, formatNumber, formatPercent, formatToAboutThreeDigits} from "../../lib/common/text/format.js";
import type {PoolSettings} from "../../lib/inputs/scenario/pool-choices.js";
import {usesBareMetalNodes} from "../../lib/inputs/scenario/scenario.js";
import type {CpuOrMemoryKey} from "../../lib/model/base/resources.js";
import {formatMoneyDelta} from "../delta.js";
import {createButton, dimElementWhenStale, el, type UpdatablePageSection} from "../dom.js";
import {renderUtilizationBar} from "../meter.js";
import {createWhatYouHaveLink} from "../orders/link.js";
import {patchChildren} from "../patch.js";
import type {BackgroundCalculationResult} from "../state/live-plan.js";
import {renderSwatch} from "../swatch.js";
import {renderExplainableNumber} from "../table.js";
import {createPoolControls} from "./pool-controls.js";
import {applyPoolSettings, createFixButton, type PoolView} from "./pool-view.js";

export interface PoolRowState {
  readonly view: PoolView;
  /** The same pool in each region of its group. */
  readonly rows: readonly [PoolRow, ...PoolRow[]];
  readonly groupName: string;
  /** The pool's BOM lines, and the cells of their totals. */
  readonly group: BomGroup;
  readonly figures: readonly HTMLElement[];
  readonly options: readonly NodeSizeOption[];
  /** The amortized cost of automatic hardware, or `undefined` if the automatic design has no such pool. */
  readonly automaticUsd: number | undefined;
  readonly outlook: BackgroundCalculationResult<PoolOutlook> | undefined;
  readonly simulation: BackgroundCalculationResult<PoolP90> | undefined;
}

/** The name under which the pools' plan is registered for explanations. */
export const POOL_PLAN_NAME = "pools";

export function createPoolRow(isOpen: boolean): UpdatablePageSection<PoolRowState> {
  const summary = el("tr", "");
  const warning = el("div", "");
  const editor = createPoolEditor();
  const details = el("td", "", warning, editor.element);
  const detailsRow = el("tr", "pool-details", details);
  const element = el("tbody", "", summary, detailsRow);
  let latest: PoolRowState;

  function toggle(): void {
    isOpen = !isOpen;
    show(latest);
  }

  function show(state: PoolRowState): void {
    latest = state;
    const {view, rows, groupName, group, figures} = state;
    const [row] = rows;
    const shortfall = rows.find((other) => other.shortfall)?.shortfall;
    const name = Object.assign(createButton([renderSwatch(row.tier), row.name], toggle, "expander pool-name"), {
      ariaExpanded: String(isOpen),
      ariaLabel: `${row.name}, ${groupName}`
    });
    const [line] = group.lines;
    const isChosen = !view.isExisting && Object.values(row.chosen).includes(true);
    const notes = [describeExistingNodes(group.lines), isChosen && describeChoice(state)].filter(Boolean).join("; ");
    const size = line && `${formatNumber(line.quantity)} × ${describeVmSpecification(line)}`;

    patchChildren(summary, [
      el("th", {scope: "row"}, name),
      el("td", "specification", size, notes && el("small", "", notes)),
      ...figures
    ]);
    patchChildren(
      warning,
      shortfall
        ? [el("p", "pool-shortfall", el("b", "", "Too small. "), `${shortfall}. `, createFixButton(view, rows))]
        : []
    );
    if (isOpen) editor.show(state);
    editor.element.hidden = !isOpen;
    details.colSpan = summary.cells.length;
    detailsRow.hidden = !shortfall && !isOpen;
    element.className = shortfall ? "too-small" : "";
    element.dataset.pool = row.location.pool;
  }

  return {element, show};
}

function describeChoice({view, rows, automaticUsd = 0}: PoolRowState): string {
  const {currency} = view.live;
  const usd = sum(rows, ({usdPerMonth}) => usdPerMonth);
  const difference = formatMoneyDelta(usd * currency.rate, automaticUsd * currency.rate, currency);
  return difference ? `Your choice, ${difference}/month vs. automatic` : "Your choice, same cost as automatic";
}

function createPoolEditor(): UpdatablePageSection<PoolRowState> {
  const controls = createPoolControls();
  const actions = el("span", "pool-usage");
  const cpu = el("div", {"data-resource": "cpu"});
  const memory = el("div", {"data-resource": "memory"});
  const pods = el("ul", "pool-pods");
  const hardware = el("div", "", el("small", "", "Nodes, size and disk"), controls.element, actions);

  function show(state: PoolRowState): void {
    const {view, rows, groupName, options, outlook} = state;
    const {currency, input} = view.live;
    const row =
      greatest(rows, ({usage}) => max(Object.values(usage), ({used, nodeSize}) => used / nodeSize)) ?? rows[0];
    const isExisting = view.isExisting && !row.isInGlobalTier;
    const label = `${row.name}, ${groupName}`;
    const apply = (settings: PoolSettings) => applyPoolSettings(view, rows, settings);

    controls.show({row, options, currency, label, apply});
    controls.element.hidden = isExisting;
    const canReset = !isExisting && !view.plan.scenario.lockHardware && Object.values(row.chosen).includes(true);
    const reset = () => apply({count: undefined, size: undefined, disk: undefined});
    const action = isExisting
      ? Object.assign(createWhatYouHaveLink("Edit what you have"), {ariaLabel: `Edit what you have: ${label}`})
      : canReset && Object.assign(createButton("Reset", reset, "text-link"), {ariaLabel: `Reset ${label}`});
    const capacity = el("span", "pool-capacity", describeCapacity(rows, outlook?.value));
    patchChildren(actions, [
      el("span", "", "Workload clusters: ", dimElementWhenStale(capacity, outlook?.input === input), " ", action)
    ]);

    patchChildren(cpu, renderUtilization(row, "vcpu", state));
    patchChildren(memory, renderUtilization(row, "memoryGiB", state));
    patchChildren(pods, renderPods(row));
  }

  return {element: el("div", "pool-editor", hardware, cpu, memory, pods), show};
}

function renderUtilization(row: PoolRow, key: CpuOrMemoryKey, {view, simulation}: PoolRowState): HTMLElement[] {
  const {used, nodeSize, usable} = row.usage[key];
  const p90 = simulation?.value.p90[getPoolKey(row)]?.[key] ?? 0;
  const isUncertain = p90 > used && formatToAboutThreeDigits(p90) !== formatToAboutThreeDigits(used);
  const isCurrent = simulation?.input === view.live.input;
  const amounts = el(
    "span",
    "soft",
    renderExplainableNumber(used, `poolLoads.${row.id}.${key}.plan`, formatToAboutThreeDigits),
    usesBareMetalNodes(view.live.plan.scenario) && ` of ${formatNumber(nodeSize)}`,
    key === "vcpu" ? " vCPU" : " GiB"
  );
  const note =
    isUncertain && `P90 ${p90 > nodeSize ? describeNeed(row, simulation?.value) : formatToAboutThreeDigits(p90)}`;
  return [
    el("small", "", `${key === "vcpu" ? "CPU" : "Memory"}, one node down`),
    renderUtilizationBar({used, capacity: usable ?? nodeSize, maximum: nodeSize}, isUncertain && isCurrent ? p90 : 0),
    el("span", "pool-usage", `${formatPercent(used / nodeSize)}: `, amounts),
    dimElementWhenStale(el("span", "soft pool-p90", note), isCurrent)
  ];
}

function describeNeed(row: PoolRow, simulation: PoolP90 | undefined): string {
  const {count, size} = simulation?.needs[getPoolKey(row)] ?? {};
  if (!count || !size) return "needs more capacity";
  return size === row.hardware.size
    ? `needs ${formatCount(count, "nodes")}`
    : `needs ${count} × ${size.replace(/^(\d+)x([\d.]+)$/, "$1 vCPU, $2 GiB")}`;
}

function describeCapacity(rows: readonly PoolRow[], outlook: PoolOutlook | undefined): string {
  const capacities = rows.flatMap((row) => outlook?.capacities[getPoolKey(row)] ?? []);
  const lowest = least(capacities, ({clusters}) => clusters ?? Number.POSITIVE_INFINITY);
  return lowest && capacities.length === rows.length ? formatPoolCapacity(lowest) : "…";
}

function renderPods({pods}: PoolRow): HTMLElement[] {
  return sort(pods, ({memoryGiB}) => -memoryGiB).map(({name, replicas, vcpu, memoryGiB}) =>
    el(
      "li",
      "",
      el("span", "", name, replicas !== null && replicas > 1 && ` × ${formatNumber(replicas)}`),
      el("span", "soft", `${formatToAboutThreeDigits(vcpu)} vCPU, ${formatToAboutThreeDigits(memoryGiB)} GiB`)
    )
  );
}
