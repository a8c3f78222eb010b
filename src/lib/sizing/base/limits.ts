// Defines how demand is compared with a limit, and summarizes each limit across the fleet's management clusters.

import {group} from "d3-array";
import type {ScalingLimitRow} from "../../catalog/demand-schemas.js";
import type {Catalog} from "../../catalog/tables.js";
import {formatLimitSubject, type LimitClass, limitClasses} from "../../catalog/vocabulary.js";
import {sumValues} from "../../engine/common-formulas.js";
import type {Estimate, EstimateLevel} from "../../engine/estimates.js";
import {type Formula, formula} from "../../engine/formula.js";
import {
  branchOn,
  type Evaluated,
  figure,
  fromScenario,
  representativeNumber,
  toConcreteNumber,
  type Value,
  withLocation
} from "../../engine/value.js";
import {getRuleRow} from "../../model/catalog-lookup.js";
import {formatMessage} from "../../model/messages.js";
import type {Scenario} from "../../scenario/fields.js";
import {formatRoundedNumber} from "../../text/format.js";
import {getSizingBasisTraits} from "./basis-traits.js";
import {getLimitRow, type SizingContext} from "./context.js";

interface ClusterLimitUsages {
  readonly id: string;
  readonly region: string;
  readonly uses: readonly LimitUsage[];
}

/** The number of management clusters that a class of limits requires. */
export interface RequiredManagementClusters {
  readonly managementClusters: Value;
  /** The ID of the limit that requires the most management clusters, or "" if the class has no such limit. */
  readonly limit: string;
}

/**
 * Rounds summed utilization up to a management cluster count: ten clusters at 95% need ten, one at 240% needs three.
 */
export const requiredClustersFormula = formula("max(1, ceil({total share of usable capacity}))");

/** Returns each limit once, for the management cluster closest to it, sorted by descending utilization. */
export function summarizeFleetLimits(clusters: readonly ClusterLimitUsages[], context: SizingContext): LimitValues[] {
  const value = ({utilisation: utilization}: {utilisation: Value}) => representativeNumber(utilization);
  const usages = clusters.flatMap(({id, region, uses: usages}) => usages.map((usage) => ({id, region, use: usage})));

  return Array.from(
    group(usages, ({use: usage}) => usage.row.id),
    ([id, items]) => summarizeLimit(id, items, context)
  ).sort((a, b) => value(b) - value(a) || limitClasses.indexOf(a.class) - limitClasses.indexOf(b.class));
}

type LocatedLimitUsage = Omit<ClusterLimitUsages, "uses"> & {readonly use: LimitUsage};

function summarizeLimit(id: string, items: readonly LocatedLimitUsage[], context: SizingContext): LimitValues {
  const worst = selectByMaxValue(items, ({use: usage}) => usage.usableShare);
  const {row, wordingRow: wording, of: subject, usable, unit, source, attribution, withoutFlags} = worst.use;

  return {
    id,
    label: formatLimitLabel(row, context.scenario),
    managementCluster: worst.id,
    of: subject,
    noun: wording.noun.replace("{of}", formatLimitSubject(subject)) + formatNodeSizeSuffix(wording, context.scenario),
    usable,
    unit,
    ...describeUtilization(worst.use, context),
    low: computeUtilization("low", worst.use),
    high: computeUtilization("high", worst.use),
    by: attribution.by,
    class: row.class,
    ...(withoutFlags && {withoutFlags: describeUtilization(withoutFlags, context)}),
    needs: row.mend !== "nothing" ? countRequiredClusters(row.label, items) : null,
    source
  };
}

const computeUtilization = (level: EstimateLevel, {wordingRow: wording, demand, capacity}: LimitUsage) =>
  figure(`Utilization: ${wording.label}`, "ratio", utilizationFormula, demand[level], capacity);

function describeUtilization(usage: LimitUsage, context: SizingContext): LimitUtilization {
  const {demand, capacity, attribution, wordingRow: wording, of: subject} = usage;
  const sentence =
    attribution.sentence.replace("{of}", formatLimitSubject(subject)) + formatNodeSizeSuffix(wording, context.scenario);
  const utilization = computeUtilization("likely", usage);
  const status = classifyUtilization(
    representativeNumber(utilization),
    getTightUtilizationThreshold(context.scenario, context.catalog)
  );
  return {demand: demand.likely, capacity, utilisation: utilization, status, sentence};
}

/** Returns the label of a limit. For a node CPU or memory limit, it also states which node size applies. */
export function formatLimitLabel(row: ScalingLimitRow, scenario: Pick<Scenario, "basis" | "ownNodes">): string {
  return row.label + formatNodeSizeSuffix(row, scenario);
}

const nodeLimitIds: readonly string[] = ["api-memory", "api-cpu", "controller-memory", "controller-cpu"];

/** Returns the label suffix that names the node size a limit is measured against, or "" for other limits. */
function formatNodeSizeSuffix({id}: ScalingLimitRow, scenario: Pick<Scenario, "basis" | "ownNodes">): string {
  if (!nodeLimitIds.includes(id)) return "";
  if (getSizingBasisTraits(scenario).nodesGrow) return " on the largest available nodes";
  return scenario.ownNodes.controlPlanes ? " on your nodes" : " at the planned node size";
}

/**
 * Returns the management clusters that a limit requires. Each serves one region, so regions are rounded up separately.
 */
function countRequiredClusters(label: string, items: readonly LocatedLimitUsage[]): Value {
  const needs = Array.from(group(items, ({region}) => region).values(), (inRegion) => {
    const shares = inRegion.map(({id, use: usage}) => withLocation(id, usage.usableShare));
    const total = sumValues(`Share of usable capacity, summed over management clusters: ${label}`, "ratio", shares);
    return figure(`Management clusters required: ${label}`, "clusters", requiredClustersFormula, total);
  });
  return sumValues(`Management clusters required in all regions: ${label}`, "clusters", needs);
}

/** Returns the management clusters that each class of limits requires, ignoring limits that a flag can raise. */
export function findRequiredClustersByLimitClass(
  limits: readonly LimitValues[],
  {catalog}: SizingContext
): Record<LimitClass, RequiredManagementClusters> {
  const findStrictest = (name: LimitClass): RequiredManagementClusters => {
    const candidates = limits.flatMap(({id, needs, class: limitClass}) =>
      limitClass === name && needs !== null && getLimitRow(id, catalog).mend === "clusters" ? [{id, needs}] : []
    );
    if (!candidates.length)
      return {managementClusters: fromScenario("layout", "No limit of this type", "clusters", 1), limit: ""};

    const strictest = selectByMaxValue(candidates, ({needs}) => needs);
    return {managementClusters: strictest.needs, limit: strictest.id};
  };

  return {hard: findStrictest("hard"), advice: findStrictest("advice"), policy: findStrictest("policy")};
}

const SMALLEST_CAPACITY = 1e-9;

interface LimitUtilization {
  readonly demand: Value;
  readonly capacity: Value;
  readonly utilisation: Value;
  readonly status: UtilizationStatus;
  /** The template that describes the usage, such as "{demand} namespaces; Kubernetes is tested to {capacity}". */
  readonly sentence: string;
}

interface LimitCapacity {
  /** The resource type or controller manager that is measured, if the limit applies to each one separately. */
  readonly of: string;
  readonly capacity: Value;
  /** The capacity minus headroom. Above this amount, an automatic plan adds a management cluster. */
  readonly usable: Value;
  readonly unit: string;
  /** The ID of the source that gives the capacity. */
  readonly source: string;
}

/** A limit and its usage in the management cluster closest to it, assuming the flags in the generated configuration. */
export interface LimitValues extends LimitCapacity, LimitUtilization {
  readonly id: string;
  readonly label: string;
  readonly managementCluster: string;
  /** The noun phrase that follows the count, such as "Machine objects". */
  readonly noun: string;
  /** The attribution of the limit, such as "recommended by Kubernetes" or "supported by Red Hat". */
  readonly by: string;
  readonly class: LimitClass;
  /** The utilization at the low estimate of demand. */
  readonly low: Value;
  /** The utilization at the high estimate of demand. */
  readonly high: Value;
  /** The utilization without the generated configuration's flags. It is present only if those flags raise the limit. */
  readonly withoutFlags?: LimitUtilization;
  /** The number of management clusters that this limit requires, or null if adding more does not help. */
  readonly needs: Value | null;
}

/** A limit and its usage in a finished plan, with plain numbers. */
export type PlanLimit = Evaluated<LimitValues>;

type LimitAttribution = Pick<ScalingLimitRow, "by" | "sentence">;

/** One management cluster's demand on one limit. */
export interface LimitUsage extends LimitCapacity {
  readonly demand: Estimate<Value>;
  readonly row: ScalingLimitRow;
  /** The row that supplies the wording. For a limit on both object count and bytes, it is the closer of the two. */
  readonly wordingRow: ScalingLimitRow;
  /** The attribution of the capacity and the template that describes the usage. */
  readonly attribution: LimitAttribution;
  readonly withoutFlags?: LimitUsage;
  /** The ratio of demand to usable capacity. Above 1, an automatic plan adds management clusters. */
  readonly usableShare: Value;
}

/** Divides usage by capacity. A capacity of zero is replaced with a tiny number, so the result is finite. */
export const utilizationFormula: Formula = {
  names: ["usage", "capacity"],
  format: (demand, capacity) => `${demand} / ${capacity}`,
  apply: (demand, capacity) => demand / Math.max(capacity, SMALLEST_CAPACITY)
};

/**
 * Returns the capacity of a limit minus headroom. Headroom applies only to limits that more management clusters
 * relieve, and not to a policy cap, which may be used in full.
 */
function computeUsableCapacity(
  {label, mend: remedy, class: limitClass}: ScalingLimitRow,
  capacity: Value,
  unit: string,
  context: SizingContext
): Value {
  const {scenario, input} = context;
  if (remedy !== "clusters" || limitClass === "policy" || !scenario.headroomPercent) return capacity;
  return figure(`${label}: usable capacity`, unit)`
    {limit}${capacity} × (100 − {headroom percentage}${input("headroomPercent")}) / 100`;
}

/** Compares demand with the capacity of the limit `id`. By default, the usable capacity excludes the headroom. */
export function createLimitUsage(
  id: string,
  demand: Estimate<Value>,
  capacity: Value,
  unit: string,
  context: SizingContext,
  {
    of: subject = "",
    usable,
    source,
    said: attribution
  }: {of?: string; usable?: Value | undefined; source?: string; said?: LimitAttribution} = {}
): LimitUsage {
  const {catalog} = context;
  const row = getLimitRow(id, catalog);
  const usableCapacity = usable ?? computeUsableCapacity(row, capacity, unit, context);
  const label = `${usableCapacity === capacity ? "Utilization" : "Share of usable capacity"}: ${row.label}`;

  return {
    row,
    wordingRow: row,
    attribution: attribution ?? row,
    of: subject,
    demand,
    capacity,
    usable: usableCapacity,
    unit,
    usableShare: figure(label, "ratio", utilizationFormula, demand.likely, usableCapacity),
    source: source ?? row.source
  };
}

/** Returns the item with the highest value, or the first one in a tie. The list must not be empty. */
export function selectByMaxValue<T>(items: readonly T[], value: (item: T) => Value): T {
  const [only] = items;
  if (only !== undefined && items.length === 1) return only;
  const index = branchOn((...values) => values.indexOf(Math.max(...values)), ...items.map(value));
  return items[index] as T;
}

/** Whether usage is comfortably below a limit ("ok"), close to it ("tight") or above it ("over"). */
export type UtilizationStatus = "ok" | "tight" | "over";

/**
 * Returns the utilization ratio at which a limit becomes tight, which is where usage starts to consume the headroom.
 * With zero headroom, the threshold comes from rules.csv, so that there is still time to act.
 */
export function getTightUtilizationThreshold(
  {headroomPercent}: Pick<Scenario, "headroomPercent">,
  catalog: Catalog
): number {
  return headroomPercent ? 1 - headroomPercent / 100 : getRuleRow(catalog, "utilisation-tight").value;
}

/** Classifies a utilization ratio as ok, tight or over. `tight` is the ratio at which the tight range starts. */
export function classifyUtilization(utilization: number, tight: number): UtilizationStatus {
  if (utilization > 1) return "over";
  return utilization < tight ? "ok" : "tight";
}

/** Returns whether a hard limit is exceeded and no flag can raise it. */
export function isFatalLimitBreach(limit: Pick<PlanLimit, "id" | "class" | "status">, catalog: Catalog): boolean {
  return limit.class === "hard" && limit.status === "over" && getLimitRow(limit.id, catalog).mend !== "flags";
}

/** Returns a scenario whose limits are measured against the actual node sizes instead of the largest available node. */
export function withFixedNodeSizes(scenario: Scenario): Scenario {
  return getSizingBasisTraits(scenario).nodesGrow ? {...scenario, basis: "larger"} : scenario;
}

/** Formats the usage of a limit, such as "60 namespaces; Kubernetes is tested to 10,000". */
export function formatLimitUsage({
  sentence,
  demand,
  capacity
}: Pick<PlanLimit, "sentence" | "demand" | "capacity">): string {
  // Keep the decimals if rounding would hide the difference, as with 10.4 minutes against a limit of 10.
  const areClose = Math.round(demand) === Math.round(capacity);
  const formatAmount = (number: number) => formatRoundedNumber(number < 10 || areClose ? number : Math.round(number));
  return sentence.replace("{demand}", formatAmount(demand)).replace("{capacity}", formatAmount(capacity));
}

type LimitUsageText = Pick<LimitValues, "sentence" | "demand" | "capacity">;

/** Returns the fields that `formatLimitUsage()` formats, with demand and capacity as plain numbers. */
export const toNumericLimitUsage = ({sentence, demand, capacity}: LimitUsageText): Evaluated<LimitUsageText> => ({
  sentence,
  demand: toConcreteNumber(demand),
  capacity: toConcreteNumber(capacity)
});

/** Below this utilization ratio, a plan is described as far from its limits. */
const FAR_UTILIZATION = 0.5;

/** The limit that a plan is closest to, with its status and a sentence that describes it. */
export interface ClosestLimitAssessment {
  readonly status: UtilizationStatus;
  readonly nearest: PlanLimit | undefined;
  readonly message: string;
}

/**
 * Finds the limit that a plan is closest to, assuming the flags in the generated configuration. If the database
 * exceeds the quota of the user's running etcd, that takes precedence.
 *
 * @param limits the plan's limits, sorted by descending utilization
 */
export function assessClosestLimit(
  limits: readonly PlanLimit[],
  catalog: Pick<Catalog, "sentences">
): ClosestLimitAssessment {
  const exceededEtcdQuota = limits.find(({id, withoutFlags}) => id === "etcd-db" && withoutFlags?.status === "over");
  const nearest = exceededEtcdQuota ? {...exceededEtcdQuota, ...exceededEtcdQuota.withoutFlags} : limits[0];
  if (!nearest) return {status: "ok", nearest, message: formatMessage(catalog, "verdict/none")};

  const distance = nearest.utilisation < FAR_UTILIZATION ? "far" : "near";
  const message = formatMessage(catalog, `verdict/${nearest.status === "over" ? "over" : distance}`, {
    use: formatLimitUsage(nearest)
  });
  return {status: nearest.status, nearest, message};
}
