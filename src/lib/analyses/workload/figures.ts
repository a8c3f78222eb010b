// Evaluates the formulas in data/workload/figures.yaml, whose header explains their syntax.

import {ceilRatioFormula} from "../../common/engine/common-formulas.js";
import {buildLowLikelyHigh, type LowLikelyHigh} from "../../common/engine/estimates.js";
import {defineFormulaFromTemplate, type Formula} from "../../common/engine/formula.js";
import {memoize} from "../../common/engine/memoize.js";
import {
  createValueCitingScenarioField,
  createValueCitingTableCell,
  figure,
  type ModelValue,
  type Operand,
  toLowLikelyHigh,
  toNumberBranchingOnSamples
} from "../../common/engine/value.js";
import {getRowById} from "../../inputs/catalog/lookup.js";
import type {Catalog, ReferenceTables} from "../../inputs/catalog/tables.js";
import type {Scenario} from "../../inputs/scenario/fields.js";
import {getLoadCoefficientEstimate} from "../../model/base/context.js";
import {localMetricsDiskGBFormula, metricSeriesMemoryGBFormula} from "../../model/demand/demand.js";
import {getRolloutParameterEstimate} from "../../model/rollout/groups.js";
import {type WorkloadClusterFieldKey, type WorkloadClusterSettings, workloadClusterFieldDefinitions} from "./fields.js";

export interface WorkloadClusterDataTables {
  readonly catalog: Catalog;
  readonly reference: Pick<ReferenceTables, "workloadFigures" | "workloadLimits">;
}

export interface LabeledWorkloadClusterEstimate extends LowLikelyHigh<ModelValue> {
  readonly label: string;
  readonly unit: string;
}

const FIGURES_FILE = "workload/figures.yaml";
const CONSTANTS_FILE = "workload/constants.csv";
const THRESHOLDS_FILE = "upstream/kubernetes-thresholds.csv";
const ETCD_CLASSES_FILE = "upstream/etcd-hardware-classes.csv";

/** Evaluates the formulas of the workload cluster model on demand. */
export interface WorkloadClusterFormulaEvaluator {
  /** Calculates the quantity with the given ID in data/workload/figures.yaml, such as "cluster.nodes". */
  readonly evaluateFigure: (id: string) => LabeledWorkloadClusterEstimate;
  /**
   * Returns the value of an operand in a formula: a calculated quantity such as "cluster.nodes", or a prefixed
   * reference such as "set:cores" (the user's cores-per-node setting).
   */
  readonly resolveOperand: (text: string) => Operand;
}

/** Creates a calculator for one workload cluster. It computes each quantity once, on first use. */
export function createWorkloadClusterFormulaEvaluator(
  scenario: Scenario,
  settings: WorkloadClusterSettings,
  {catalog, reference}: WorkloadClusterDataTables
): WorkloadClusterFormulaEvaluator {
  const evaluateFigure = memoize((id: string): LabeledWorkloadClusterEstimate => {
    const {field, formula, ...row} = getRowById(reference.workloadFigures, id, FIGURES_FILE);
    const {label, unit} = field ? getWorkloadField(field) : row;
    if (field && settings[field as WorkloadClusterFieldKey] !== "auto")
      return {label, unit, ...toLowLikelyHigh(resolveOperand(`set:${field}`))};
    const {rule, terms} = parseFigureFormula(formula);
    return {label, unit, ...toLowLikelyHigh(figure(label, unit, rule, ...terms.map(resolveOperand)))};
  });

  const resolveOperand = (text: string): Operand => {
    const [, kind, id = ""] = /^(\w+):(.+)$/.exec(text) ?? [];
    return kind ? getRequiredEntry(resolversByPrefix, kind)(id) : evaluateFigure(text);
  };

  const getConstantRow = (id: string) => getRowById(catalog.workloadConstants, id, CONSTANTS_FILE);
  const resolveEventCount = (label: string, term: string) =>
    settings.ownEventsEtcd
      ? createValueCitingScenarioField("w.ownEventsEtcd", label, "events", 0)
      : resolveOperand(term);
  const builtInOperands: Record<string, () => Operand> = {
    machines: () => createValueCitingScenarioField("machines", "Machines in the fleet", "machines", scenario.machines),
    clusters: () =>
      createValueCitingScenarioField("clusters", "Workload clusters in the fleet", "clusters", scenario.clusters),
    noSpot: () => createValueCitingScenarioField("w.spotShare", "Spot instances (excluded)", "nodes", 0),
    eventsOfPod: () => resolveEventCount("Events per pod (stored in a separate etcd)", "range:events-per-pod"),
    eventsKept: () => resolveEventCount("Events in the main etcd", "controlPlane.events"),
    // An automatic pod range grows with the nodes, up to the maximum difference between the two prefix lengths.
    mostNodes: () => evaluateFigure(settings.podRange === "auto" ? "largestRange" : "addresses.ranges")
  };

  const resolversByPrefix: Record<string, (id: string) => Operand> = {
    set: (key) =>
      createValueCitingScenarioField(
        `w.${key}`,
        getWorkloadField(key).label,
        getWorkloadField(key).unit,
        Number(settings[key as WorkloadClusterFieldKey])
      ),
    range: (id) => buildLowLikelyHigh((level) => createValueCitingTableCell(CONSTANTS_FILE, getConstantRow(id), level)),
    value: (id) => createValueCitingTableCell(CONSTANTS_FILE, getConstantRow(id), "likely"),
    demand: (id) => getLoadCoefficientEstimate(id, catalog),
    rollout: (id) => getRolloutParameterEstimate(id, catalog),
    limit: (id) => createValueCitingTableCell("limits.csv", getRowById(catalog.limits, id, "limits.csv"), "value"),
    threshold: (id) =>
      createValueCitingTableCell(
        THRESHOLDS_FILE,
        getRowById(catalog.kubernetesThresholds, id, THRESHOLDS_FILE),
        "value"
      ),
    etcd: (column) =>
      createValueCitingTableCell(
        ETCD_CLASSES_FILE,
        selectEtcdClass(evaluateFigure("cluster.nodes"), catalog),
        column as "vcpu"
      ),
    given: (name) => getRequiredEntry(builtInOperands, name)(),
    low: (term) => toLowLikelyHigh(resolveOperand(term)).low,
    inverse: (term) => swapBounds(toLowLikelyHigh(resolveOperand(term)))
  };

  return {evaluateFigure, resolveOperand};
}

function getRequiredEntry<T>(entries: Readonly<Record<string, T>>, name: string): T {
  const entry = entries[name];
  if (entry === undefined) throw new Error(`${FIGURES_FILE}: ${name} is not one of ${Object.keys(entries).join(", ")}`);
  return entry;
}

const getWorkloadField = (key: string) => getRequiredEntry(workloadClusterFieldDefinitions, key);

const swapBounds = ({low, likely, high}: LowLikelyHigh<ModelValue>) => ({low: high, likely, high: low});

/**
 * Returns the smallest of etcd's recommended hardware configurations that covers a cluster's node count, or else the
 * largest.
 */
function selectEtcdClass(nodes: LabeledWorkloadClusterEstimate, {etcdClasses}: Catalog) {
  const found =
    etcdClasses.find(({exampleNodes}) => exampleNodes >= toNumberBranchingOnSamples(nodes.likely)) ??
    etcdClasses.at(-1);
  return getRowById(etcdClasses, found?.id ?? "", ETCD_CLASSES_FILE);
}

const parseFigureFormula = memoize((text: string) => {
  const segments = text.split(/\[[^\]]*\]/);
  const terms = Array.from(text.matchAll(/\[([^\]]*)\]/g), ([, term = ""]) => term);
  return {rule: namedFormulas[segments.join("").trim()] ?? defineFormulaFromTemplate(segments), terms};
});

/**
 * Computes the minutes that a HorizontalPodAutoscaler with default behavior takes to reach the desired replicas. Each
 * period, scaling up doubles the replicas or adds a fixed number of pods, whichever is more. Scaling down happens in
 * one step after the stabilization window.
 */
export const hpaScalingMinutesFormula: Formula = {
  prose: "searched",
  names: ["current replicas", "desired replicas", "pods per period", "period in seconds", "stabilization window"],
  format: (replicas, desired, pods, seconds, window) =>
    `${desired} < ${replicas} ? ${window} : ${seconds} / 60 × periods to scale from ${replicas} to ${desired}, where each period doubles the count or adds ${pods}, whichever is more`,
  apply: (replicas, desired, pods, seconds, window) => {
    if (desired < replicas) return window;
    let periods = 0;
    for (let current = replicas; current < desired; periods++) current = Math.max(2 * current, current + pods);
    return (periods * seconds) / 60;
  }
};

/** The formulas that data/workload/figures.yaml can refer to by name. */
const namedFormulas: Readonly<Record<string, Formula>> = {
  ceilingOfRatio: ceilRatioFormula,
  paceByDefault: hpaScalingMinutesFormula,
  samplesGB: localMetricsDiskGBFormula,
  memoryForSeries: metricSeriesMemoryGBFormula
};
