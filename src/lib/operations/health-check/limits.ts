import {greatest, least, sum} from "d3-array";
import type {Query} from "../../catalog/operations-schemas.js";
import type {Catalog} from "../../catalog/tables.js";
import type {Manager} from "../../catalog/vocabulary.js";
import {certain} from "../../engine/estimates.js";
import {evaluateAsNumbers, figure} from "../../engine/value.js";
import {formatMessage} from "../../model/messages.js";
import type {Plan, PlanValues} from "../../plan/plan.js";
import {createSizingContext, type SizingContext} from "../../sizing/base/context.js";
import {type Limit, type LimitUse, limitsOf, limitUseOf, withFixedNodes} from "../../sizing/base/limits.js";
import {limitUsage, objectsAgainstRun, type SizedNodes} from "../../sizing/cluster/limit-usage.js";
import type {Demand} from "../../sizing/demand/demand.js";
import {percentOfGib} from "../../sizing/demand/demand.js";
import {targetPath, targetValue} from "../../sizing/demand/targets.js";
import {ownNodesOf, rowOf} from "../../sizing/nodes/existing-nodes.js";
import {formatPercent} from "../../text/format.js";
import type {Answer, Answers, Sample} from "./prometheus.js";
import type {VerifyTexts} from "./tables.js";

/** Limits that count what one query counts, whatever the model makes of it. */
const counted: readonly string[] = ["objects-per-type", "custom-resources", "namespaces"];

/**
 * The plan's limits on what was measured in a management cluster: the very rules of the plan, on the nodes that it has
 * and not on those that it could grow to, with measured in place of modelled demand. Limits of which nothing was measured
 * are left out; where a limit has two parts, such as API server and etcd on one node, the one not measured is as modelled.
 */
export function measuredLimits(
  plan: Plan,
  demand: Demand,
  values: readonly MeasuredValue[],
  catalog: Catalog,
  texts: VerifyTexts
): Limit[] {
  const {layout, shards} = plan.management;
  const own = ownNodesOf(plan.scenario).map(rowOf);
  const rows = own.length ? own : plannedNodes(plan, demand.id);
  const replaced = withMeasured(demand, values);
  const known = new Set(values.flatMap(({query, value}) => (value !== null && query.limit ? [query.limit] : [])));
  return evaluateAsNumbers(() => {
    const context = createSizingContext(withFixedNodes(plan.scenario), catalog);
    const planned = limitUsage({demand: replaced, rows, layout, shards, fleetTier: plan.tier.id, context});
    const uses = planned
      .filter(({row}) => known.has(row.id))
      .flatMap((use) =>
        use.row.id === "etcd-db"
          ? ofQuota(use, quotaThere(values, plan, texts), context)
          : measuredUse(use, values, context)
      );
    return limitsOf([{id: demand.id, region: demand.region, uses}], context);
  });
}

function measuredUse(use: LimitUse, values: readonly MeasuredValue[], context: SizingContext) {
  const {id} = use.row;
  if (!counted.includes(id)) return [use];
  const found = values.find(({query}) => query.limit === id);
  if (!found || found.value === null) return [];
  const {value, of = ""} = found;
  const ofRun = id === "objects-per-type" && objectsAgainstRun(of, value, of, context);
  return [ofRun || limitUseOf(id, certain(value), context.limit(id), "objects", context, {of})];
}

/** The quota of a running etcd in GiB, and what it is called: as measured or entered. Else that of the plan, which is said. */
function quotaThere(values: readonly MeasuredValue[], {scenario, targets}: Plan, texts: VerifyTexts) {
  const own = measured(values, "etcd-quota") || scenario.ownNodes.etcdQuotaGiB;
  const planned = targetValue(targets, "quota") ?? 0;
  const quota = own || planned;
  const share = (targetValue(targets, "quota-alarm") ?? 0) / planned;
  const by = formatMessage(texts, own ? "quota/yours" : "quota/unread", {quota, share: formatPercent(share)});
  return {quota, alarm: share * quota, by};
}

function ofQuota(
  {demand, row}: LimitUse,
  {quota, by}: ReturnType<typeof quotaThere>,
  context: SizingContext
): LimitUse {
  const alarm = figure("Quota alert threshold", "MB", percentOfGib, context.rule("quota-alarm"), quota);
  return limitUseOf(row.id, demand, alarm, "MB", context, {said: {by, sentence: `${row.sentence} (${by})`}});
}

function withMeasured(demand: Demand, values: readonly MeasuredValue[]): Demand {
  const figures = values.flatMap(({query: {figure}, value}) =>
    value === null || !figure || typeof demand[figure] === "number" ? [] : [[figure, certain(value)]]
  );
  const [clusters, machines, writes] = ["clusters", "machines", "etcd-writes"].map((id) => measured(values, id));
  return {
    ...demand,
    ...Object.fromEntries(figures),
    clusters: clusters ?? demand.clusters,
    machines: machines ?? demand.machines,
    prismVms: certain(machines ?? demand.machines),
    ...(writes != null && {peakWritesPerSecond: certain(writes)}),
    controllers: controllersWith(demand, values.find(({query}) => query.id === "controller-calls")?.each ?? [])
  };
}

/** Managers with the calls that were measured; the others are left out. */
function controllersWith({controllers}: Demand, each: readonly NamedValue[]): Demand["controllers"] {
  return controllers.flatMap((controller) => {
    const own = each.filter(({name}) => managerIn(name) === controller.id);
    const calls = sum(own, ({value}) => value);
    // which flags it really has is not known: the defaults count
    return own.length ? [{...controller, callsPerSecond: certain(calls), tunedQps: controller.defaultQps}] : [];
  });
}

/** The manager that runs in a namespace, as Cluster API and its providers install themselves. */
function managerIn(namespace: string): Manager {
  const known: Readonly<Record<string, Manager>> = {
    "capi-system": "core",
    "capi-kubeadm-control-plane-system": "kcp",
    "capi-kubeadm-bootstrap-system": "cabpk"
  };
  return known[namespace] ?? "infrastructure";
}

const MB_IN_GIB = 2 ** 30 / 1e6;

/**
 * What was measured against its bounds. Targets are those of the plan, whose alarm level follows the quota that is there, and
 * those of the alerts. Checks say where to stop while the fleet grows: the tighter bound is what counts as kept.
 */
export function measuredBounds(values: readonly MeasuredValue[], plan: Plan, catalog: Catalog, texts: VerifyTexts) {
  const [targets, alerts, checks]: [CheckedValue[], CheckedValue[], CheckedValue[]] = [[], [], []];
  for (const {query, value, of, problem} of values) {
    const held = (row: Pick<Holding, "target"> & Partial<Holding>, why: string) =>
      checkValue({id: query.id, label: query.label, unit: query.unit, measured: value, ...row, why: problem || why});
    const found = plan.targets.find(({metric}) => metric === query.target);
    const target = query.target ? targetValue(plan.targets, query.target) : undefined;
    if (found && target !== undefined) {
      const measured = value !== null && found.unit === "GiB" && query.unit === "MB" ? value / MB_IN_GIB : value;
      const row = {id: query.target, measured, unit: found.unit};
      const quota = query.target === "quota-alarm" && quotaThere(values, plan, texts);
      targets.push(
        quota ? held({...row, target: quota.alarm}, quota.by) : held({...row, target, explain: targetPath(found)}, of)
      );
    }
    const {alert, most} = query.alertBound ?? {};
    if (most !== undefined) alerts.push(held({target: most}, formatMessage(texts, "alert", {of, alert})));
    const check = catalog.rolloutChecks.find(({id}) => id === query.check);
    if (!check) continue;
    const {id, label, unit, tight, loose} = check;
    const isTolerated = value !== null && value > tight && value <= loose;
    const why = isTolerated ? formatMessage(texts, "looser", {of, loose}) : of;
    checks.push(held({id, label, unit, target: tight, decides: false, isTolerated}, why));
  }
  return {targets: [...targets, ...alerts], checks};
}

export interface MeasuredValue {
  readonly query: Query;
  /** Null where there is none; `problem` then says why. */
  readonly value: number | null;
  /** What the largest value is of, where an answer has several. */
  readonly of: string;
  readonly each: readonly NamedValue[];
  readonly problem: string;
}

type NamedValue = {readonly name: string; readonly value: number};

/** Every query with what was measured for it, or why nothing was. Of several answers to one the worst counts. */
export function measuredValues(queries: readonly Query[], answers: readonly Answers[]): MeasuredValue[] {
  return queries.map((query) => {
    const found = answers.flatMap((byQuery) => byQuery.get(query.id) ?? []).map((answer) => valueIn(answer, query));
    return worstOf(query, found) ?? found[0] ?? without(query, "not queried");
  });
}

/** More is worse, but for what there has to be enough of. */
const worstOf = <T extends {readonly value: number | null}>({take}: Query, all: readonly T[]) =>
  (take === "min" ? least : greatest)(all, ({value}: T) => value ?? Number.NaN);

function valueIn(answer: Answer, query: Query): MeasuredValue {
  if ("error" in answer) return without(query, answer.error);
  const usable = answer.samples.filter(({value}) => Number.isFinite(value) && value >= 0);
  const each = usable.map(({labels, value}) => ({name: nameIn(query, labels), value: value / query.divisor}));
  const top = worstOf(query, each);
  if (!top) return without(query, unusable(answer.samples));
  const value = query.take === "sum" ? sum(each, ({value}) => value) : top.value;
  return {query, value, of: top.name, each, problem: ""};
}

function nameIn({by}: Query, labels: Sample["labels"]): string {
  const [name, group, verb] = [by, "group", "verb"].map((label) => labels.get(label));
  return `${name ?? ""}${group ? `.${group}` : ""}${verb ? ` ${verb}` : ""}`;
}

function unusable(samples: readonly Sample[]): string {
  if (!samples.length) return "no data: no scrape target exposes this metric";
  if (samples.some(({value}) => value < 0)) return "negative value: the API server could not count the objects";
  if (samples.some(({value}) => value === Number.POSITIVE_INFINITY)) return "infinite value: the query divided by zero";
  return "NaN: no activity in the query window";
}

function without(query: Query, problem: string): MeasuredValue {
  return {query, value: null, of: "", each: [], problem};
}

export function measured(values: readonly MeasuredValue[], id: string): number | null {
  return values.find(({query}) => query.id === id)?.value ?? null;
}

/** The nodes of a management cluster as they are bought, or as the bill asks for them where they have no price. */
export function plannedNodes({bill, bought}: PlanValues, managementCluster: string): SizedNodes[] {
  const own = bill.filter((line) => line.managementCluster === managementCluster && line.instances === undefined);
  return own.map((line) => {
    const machines = bought?.lines.find(({lineId}) => lineId === line.id);
    if (!machines) return line;
    const {count, vcpu, memoryGiB} = machines;
    return {...line, nodes: count, vcpu, memoryGiB};
  });
}

export interface CheckedValue {
  readonly id: string;
  readonly label: string;
  /** Null where it was not measured; `why` then says so. */
  readonly measured: number | null;
  readonly target: number;
  readonly unit: string;
  readonly atLeast: boolean;
  /** How far the target is kept, as a share of it; below 0 it is missed. */
  readonly margin: number | null;
  readonly status: "pass" | "fail" | "not measured";
  /** Whether missing it fails the plan; the others are there to see. */
  readonly decides: boolean;
  readonly why: string;
  /** Whether a value beyond the bound still lies within a looser one. */
  readonly isTolerated?: boolean;
  /** The path of the target in the plan, where it stands there. */
  readonly explain?: string;
}

type Holding = Omit<CheckedValue, "margin" | "status" | "atLeast" | "decides" | "why"> & Partial<CheckedValue>;

export function checkValue(row: Holding): CheckedValue {
  const {atLeast = false, decides = true, why = "", measured, target, ...rest} = row;
  const margin = measured === null ? null : marginOf(measured, target, atLeast);
  const status = margin === null ? "not measured" : margin >= 0 ? "pass" : "fail";
  return {...rest, measured, target, atLeast, decides, why, margin, status};
}

function marginOf(measured: number, target: number, atLeast: boolean): number {
  if (measured === target) return 0;
  const over = target ? (measured - target) / target : Math.sign(measured);
  return atLeast ? over : -over;
}

export function failedChecks(rows: readonly CheckedValue[]): CheckedValue[] {
  return rows.filter(({decides, status}) => decides && status === "fail");
}
