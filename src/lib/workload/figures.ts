import type {Catalog, Reference} from "../catalog/tables.js";
import {ceilingOfRatio} from "../engine/common-formulas.js";
import {type Estimate, eachLevel} from "../engine/estimates.js";
import {type Formula, formulaFromTemplate} from "../engine/formula.js";
import {memoize} from "../engine/memoize.js";
import {estimateOf, figure, fromScenario, fromTable, numberOf, type Operand, type Value} from "../engine/value.js";
import {rowById} from "../model/catalog-lookup.js";
import {rolloutConstant} from "../rollout/groups.js";
import type {Scenario} from "../scenario/fields.js";
import {constantOf} from "../sizing/base/context.js";
import {memoryForSeries, samplesGB} from "../sizing/demand/demand.js";
import {type WorkloadKey, type WorkloadSettings, workloadFields} from "./fields.js";

export interface WorkloadTables {
  readonly catalog: Catalog;
  readonly reference: Reference;
}

export interface WorkloadFigure extends Estimate<Value> {
  readonly label: string;
  readonly unit: string;
}

const FIGURES = "workload/figures.yaml";
const CONSTANTS = "workload/constants.csv";
const THRESHOLDS = "upstream/kubernetes-thresholds.csv";
const CLASSES = "upstream/etcd-hardware-classes.csv";

/** Works out the figures and terms of data/workload/figures.yaml, whose head says how they are written. */
export function figuresFor(scenario: Scenario, settings: WorkloadSettings, {catalog, reference}: WorkloadTables) {
  const figureOf = memoize((id: string): WorkloadFigure => {
    const {field, formula, ...row} = rowById(reference.workloadFigures, id, FIGURES);
    const {label, unit} = field ? fieldOf(field) : row;
    if (field && settings[field as WorkloadKey] !== "auto") return {label, unit, ...estimateOf(termOf(`set:${field}`))};
    const {rule, terms} = readFormula(formula);
    return {label, unit, ...estimateOf(figure(label, unit, rule, ...terms.map(termOf)))};
  });
  const termOf = (text: string): Operand => {
    const [, kind, id = ""] = /^(\w+):(.+)$/.exec(text) ?? [];
    return kind ? entryOf(kinds, kind)(id) : figureOf(text);
  };
  const constant = (id: string) => rowById(reference.workloadConstants, id, CONSTANTS);
  const events = (label: string, term: string) =>
    settings.ownEventsEtcd ? fromScenario("w.ownEventsEtcd", label, "events", 0) : termOf(term);
  const given: Record<string, () => Operand> = {
    machines: () => fromScenario("machines", "Machines in the fleet", "machines", scenario.machines),
    clusters: () => fromScenario("clusters", "Workload clusters in the fleet", "clusters", scenario.clusters),
    noSpot: () => fromScenario("w.spotShare", "Spot instances (excluded)", "nodes", 0),
    eventsOfPod: () => events("Events per pod (stored in a separate etcd)", "range:events-per-pod"),
    eventsKept: () => events("Events in the main etcd", "controlPlane.events"),
    // an automatic range is as large as the nodes need, and ends where the two prefixes are too far apart
    mostNodes: () => figureOf(settings.podRange === "auto" ? "largestRange" : "addresses.ranges")
  };
  const kinds: Record<string, (id: string) => Operand> = {
    set: (key) => fromScenario(`w.${key}`, fieldOf(key).label, fieldOf(key).unit, Number(settings[key as WorkloadKey])),
    range: (id) => eachLevel((level) => fromTable(CONSTANTS, constant(id), level)),
    value: (id) => fromTable(CONSTANTS, constant(id), "likely"),
    demand: (id) => constantOf(id, catalog),
    rollout: (id) => rolloutConstant(id, catalog),
    limit: (id) => fromTable("limits.csv", rowById(catalog.limits, id, "limits.csv"), "value"),
    threshold: (id) => fromTable(THRESHOLDS, rowById(reference.kubernetesThresholds, id, THRESHOLDS), "value"),
    etcd: (column) => fromTable(CLASSES, etcdClassFor(figureOf("cluster.nodes"), catalog), column as "vcpu"),
    given: (name) => entryOf(given, name)(),
    low: (term) => estimateOf(termOf(term)).low,
    inverse: (term) => inverted(estimateOf(termOf(term)))
  };
  return {figureOf, termOf};
}

function entryOf<T>(known: Readonly<Record<string, T>>, name: string): T {
  const entry = known[name];
  if (entry === undefined) throw new Error(`${FIGURES}: ${name} is not one of ${Object.keys(known).join(", ")}`);
  return entry;
}

const fieldOf = (key: string) => entryOf(workloadFields, key);

const inverted = ({low, likely, high}: Estimate<Value>) => ({low: high, likely, high: low});

/** The class whose example has as many nodes, or the largest one. */
function etcdClassFor(nodes: WorkloadFigure, {etcdClasses}: Catalog) {
  const found = etcdClasses.find(({exampleNodes}) => exampleNodes >= numberOf(nodes.likely)) ?? etcdClasses.at(-1);
  return rowById(etcdClasses, found?.id ?? "", CLASSES);
}

const readFormula = memoize((text: string) => {
  const parts = text.split(/\[[^\]]*\]/);
  const terms = Array.from(text.matchAll(/\[([^\]]*)\]/g), ([, term = ""]) => term);
  return {rule: rules[parts.join("").trim()] ?? formulaFromTemplate(parts), terms};
});

/** Minutes at the default pace: up by twice as many or some pods each period, down at once after the window. */
export const paceByDefault: Formula = {
  prose: "searched",
  names: ["current replicas", "desired replicas", "pods per period", "period in seconds", "stabilization window"],
  write: (replicas, wanted, pods, seconds, window) =>
    `${wanted} < ${replicas} ? ${window} : ${seconds} / 60 × periods to scale from ${replicas} to ${wanted}, where each period doubles the count or adds ${pods}, whichever is more`,
  apply: (replicas, wanted, pods, seconds, window) => {
    if (wanted < replicas) return window;
    let periods = 0;
    for (let now = replicas; now < wanted; periods++) now = Math.max(2 * now, now + pods);
    return (periods * seconds) / 60;
  }
};

const rules: Readonly<Record<string, Formula>> = {ceilingOfRatio, paceByDefault, samplesGB, memoryForSeries};
