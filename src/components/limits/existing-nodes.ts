// Answers how many workload clusters the nodes of an existing management cluster support.

import {checkExistingNodeCapacity} from "../../lib/analyses/growth/existing-node-check.js";
import {plan} from "../../lib/model/plan/plan.js";
import {el} from "../dom.js";
import {renderRemainingCapacityTable} from "../headroom-table.js";
import type {PlanRenderContext} from "../state/live-plan.js";

const nodeFields = {
  controlPlanes: {label: "Control plane nodes", initial: 3, max: 99},
  controlPlaneVcpu: {label: "vCPU per control plane node", initial: 4, max: 512},
  controlPlaneGiB: {label: "RAM per control plane node (GiB)", initial: 16, max: 4_096},
  workers: {label: "Workers", initial: 4, max: 5_000},
  workerVcpu: {label: "vCPU per worker", initial: 8, max: 512},
  workerGiB: {label: "RAM per worker (GiB)", initial: 32, max: 4_096}
} as const;

type NodeSizes = Readonly<Record<string, number>>;
type NodesInput = HTMLElement & {readonly value: NodeSizes | null};

/**
 * Creates the form for the node counts and sizes of an existing cluster. Its value is `null` while a field is invalid.
 */
export function createExistingNodeSizesForm(initialSizes: NodeSizes = {}): NodesInput {
  const fields = Object.entries(nodeFields).map(([key, {label, initial, max}]) => {
    const attributes = {type: "number", required: "", min: "1", max: String(max), step: "any"};
    const box = el("input", {...attributes, value: String(initialSizes[key] ?? initial)});
    box.addEventListener("input", () => box.setAttribute("aria-invalid", String(!box.validity.valid)));
    return {key, box, element: el("label", "field", label, box)};
  });

  const read = (): NodeSizes | null =>
    fields.every(({box}) => box.validity.valid)
      ? Object.fromEntries(fields.map(({key, box}) => [key, Math.round(box.valueAsNumber)]))
      : null;
  const root = el("div", "fields node-fields", ...fields.map(({element}) => element));
  return Object.defineProperty(root, "value", {get: read}) as typeof root & NodesInput;
}

export function renderExistingNodesCapacityReport(
  {plan: {scenario}, catalog}: PlanRenderContext,
  nodes: NodeSizes | null
): HTMLElement {
  if (!nodes) return el("p", "message", "A highlighted field is empty or out of range. Enter a number such as 4.");
  const {sentence, room} = checkExistingNodeCapacity(
    plan({...scenario, ownNodes: {...scenario.ownNodes, ...nodes}}, catalog),
    catalog
  );
  return el("div", "", el("p", "", el("b", "", sentence)), renderRemainingCapacityTable(room));
}
