// Checks the limits on the number and size of stored objects: per type, per namespace and in total.

import {
  percentOfTotalFormula,
  productFormula,
  sumOfProductsDividedBy1000Formula,
  sumOfProductsFormula
} from "../../common/engine/common-formulas.js";
import {createExactLowLikelyHigh} from "../../common/engine/estimates.js";
import {formula} from "../../common/engine/formula.js";
import {memoize} from "../../common/engine/memoize.js";
import {
  branchOnNestedModelValues,
  createValueCitingTableCell,
  figure,
  type ModelValue,
  type ModelValuesAsNumbers
} from "../../common/engine/value.js";
import type {EtcdFootprintRow} from "../../inputs/catalog/demand-schemas.js";
import {getModelParameterValue, getRuleFraction} from "../../inputs/catalog/lookup.js";
import type {Catalog} from "../../inputs/catalog/tables.js";
import type {InfrastructureProviderId} from "../../inputs/catalog/vocabulary.js";
import {
  type ClusterContext,
  computeEtcdFootprintBytes,
  computeEtcdFootprintKB,
  getCapacityLimitRow,
  getCountsByScalingUnit,
  listProviderObjectKinds,
  type ManagedMachineCountsByRole,
  type ValuesByScalingUnit
} from "../base/context.js";
import {type CapacityLimitUsage, createCapacityLimitUsage, selectByMaxValue} from "../base/limits.js";
import {getTestedMachines} from "../base/tested-machines.js";
import {listApiLoadPerNonCapiOperator, type OperatorApiServerLoad} from "../demand/platform.js";
import type {CapacityLimitCheckInput, CountLimitCheckInput} from "./limit-check.js";

const averageFormula = formula("{total} / max(1, {count})");

const OBJECT_KINDS_FILE = "demand/object-kinds.csv";
const LARGEST_RUNS_FILE = "demand/largest-runs.csv";

/** The maximum object count and total size (MB) of one custom resource type. */
interface PerTypeLimits {
  readonly count: number;
  /**
   * The largest machine count that has been benchmarked. If set, it is the only limit on resource types that have one
   * object per machine.
   */
  readonly maxMachines?: number;
  readonly megabytes: number;
}

/** A custom resource type with its rows in object-kinds.csv. */
interface ResourceType {
  readonly name: string;
  readonly rows: readonly EtcdFootprintRow[];
  /** Whether each machine has exactly one object of this type. */
  readonly isPerMachine: boolean;
  /** If the rows count several types together, this rule holds the type's share of their objects. */
  readonly shareRule?: string;
  /** The value of that rule as a fraction, or else 1. */
  readonly share: number;
}

/** Maps each entry of object-kinds.csv that stands for several resource types to the most numerous of them. */
const largestTypes: Readonly<Record<string, Pick<ResourceType, "name"> & {readonly shareRule: string}>> = {
  "Azure resource": {name: "VirtualNetworksSubnet", shareRule: "azure-subnet-share"}
};

/** The total object count or size of the custom resource type that is closest to a per-type limit. */
export interface CrdClosestToLimit {
  readonly type: string;
  /** Whether the object count or the total size is closer to its limit. */
  readonly by: "count" | "megabytes";
  /** The total for the type, in objects or MB according to `by`. */
  readonly all: ModelValue;
  /** Whether each machine has exactly one object of this type. */
  readonly isPerMachine: boolean;
}

/** Finds the custom resource type that is closest to its limit on object count or total size. */
export function findCrdClosestToLimit(
  load: ManagedMachineCountsByRole,
  maximums: PerTypeLimits,
  catalog: Catalog,
  provider: InfrastructureProviderId
): CrdClosestToLimit {
  const units = getCountsByScalingUnit(load);
  const types = listResourceTypes(catalog, provider);
  const encodedType = branchOnNestedModelValues(units, (counts) => encodeClosestType(types, counts, maximums));
  const {
    name: type,
    rows,
    isPerMachine,
    shareRule
  } = types[Math.floor(encodedType / 2)] ?? {name: "", rows: [], isPerMachine: false};

  const buildOperands = (getPerUnit: (row: EtcdFootprintRow) => ModelValue) =>
    rows.flatMap((row) => {
      const unit = units[row.per];
      if (unit === undefined) return [];
      if (!shareRule) return [getPerUnit(row), unit];
      const share = getModelParameterValue(catalog, shareRule);
      return [figure(`${type} objects per ${row.per}`, "", percentOfTotalFormula, share, getPerUnit(row)), unit];
    });

  if (encodedType % 2 === 0) {
    const total = figure(
      `${type} objects`,
      "objects",
      sumOfProductsFormula,
      ...buildOperands((row) => createValueCitingTableCell(OBJECT_KINDS_FILE, row, "count"))
    );
    return {type, by: "count", all: total, isPerMachine};
  }
  const total = figure(
    `Size of all ${type} objects`,
    "MB",
    sumOfProductsDividedBy1000Formula,
    ...buildOperands(computeEtcdFootprintKB)
  );
  return {type, by: "megabytes", all: total, isPerMachine};
}

/**
 * Finds the resource type that is closest to its object count limit or its size limit. Returns 2 × its index for the
 * count limit, or 2 × its index + 1 for the size limit. A single number lets Monte Carlo samples be grouped by result.
 */
function encodeClosestType(
  types: readonly ResourceType[],
  counts: ModelValuesAsNumbers<Partial<ValuesByScalingUnit>>,
  maximums: PerTypeLimits
): number {
  let encodedType = 0;
  let maxRatio = -1;

  types.forEach(({rows, isPerMachine, share}, index) => {
    let count = 0;
    let bytes = 0;
    for (const row of rows) {
      count += share * row.count * (counts[row.per] ?? 0);
      bytes += share * computeEtcdFootprintBytes(row) * (counts[row.per] ?? 0);
    }

    const benchmarkedCount = isPerMachine && maximums.maxMachines;
    const countRatio = count / (benchmarkedCount || maximums.count);
    if (countRatio > maxRatio) {
      encodedType = 2 * index;
      maxRatio = countRatio;
    }

    const sizeRatio = bytes / 1e6 / maximums.megabytes;
    if (!benchmarkedCount && sizeRatio > maxRatio) {
      encodedType = 2 * index + 1;
      maxRatio = sizeRatio;
    }
  });
  return encodedType;
}

const listResourceTypes = memoize((catalog: Catalog, provider: InfrastructureProviderId): ResourceType[] => {
  const rows = listProviderObjectKinds(catalog, provider).filter(({customResource}) => customResource);
  const names = [...new Set(rows.map(({type}) => type))];
  return names.map((name) => {
    const typeRows = rows.filter(({type}) => type === name);
    const isPerMachine = typeRows.some(({per, count}) => per === "worker" && count === 1);
    const largest = largestTypes[name];
    const share = largest ? getRuleFraction(catalog, largest.shareRule) : 1;
    return {...largest, name: largest?.name ?? name, rows: typeRows, isPerMachine, share};
  });
});

/**
 * Finds the benchmark that ran the most objects of `kind`, or returns `undefined` if there is none. `kind` is an
 * operator ID, a Kubernetes resource name, or "machine" for resource types with one object per machine.
 */
function findLargestBenchmark(kind: string, {scenario, catalog}: ClusterContext) {
  const run = catalog.largestRuns.find(({id, resource}) => id === kind || resource === kind);
  return run?.id === "machine" ? getTestedMachines(scenario, catalog) : run;
}

/**
 * Compares an object count with the largest count that a benchmark has run successfully. A tested size is not a
 * resource, so no headroom is subtracted. Returns `undefined` if the catalog has no benchmark for `kind`, such as
 * "machine" or "argo-cd".
 */
function checkObjectCountAgainstBenchmarkMax(
  kind: string,
  objects: ModelValue,
  subject: string,
  context: ClusterContext
): CapacityLimitUsage | undefined {
  const row = findLargestBenchmark(kind, context);
  if (!row) return undefined;
  const capacity = createValueCitingTableCell(LARGEST_RUNS_FILE, row, "objects");
  const details = {of: subject, source: row.source, attribution: row, usable: capacity};
  return createCapacityLimitUsage(
    "objects-per-type",
    createExactLowLikelyHigh(objects),
    capacity,
    "objects",
    context,
    details
  );
}

/**
 * Returns Kubernetes' recommended maximum for an operator ID or a resource name. It is higher for Flux, whose CRDs have
 * no conversion webhook. Cluster API's have one, and a custom operator's may.
 */
function getRecommendedMaximum(id: string, kind: string, {limit, rule, catalog}: ClusterContext): ModelValue {
  if (!isFlux(kind)) return limit(id);
  const {label, unit} = getCapacityLimitRow(id, catalog);
  return figure(
    `${label}, without a conversion webhook`,
    unit,
    productFormula,
    rule("no-conversion-factor"),
    limit(id)
  );
}

const isFlux = (kind: string): boolean => kind === "flux" || kind.endsWith(".toolkit.fluxcd.io");

/** Kubernetes measured the higher limit, but does not recommend it. */
const WITHOUT_WEBHOOK = {
  by: "tested by Kubernetes without a conversion webhook",
  sentence: "{demand} {of} objects vs. about {capacity} in the Kubernetes scale tests"
};

/** Compares the objects of an operator or a named resource with their tested maximum, or else the recommended one. */
export function checkObjectCount(
  kind: string,
  objects: ModelValue,
  subject: string,
  context: ClusterContext
): CapacityLimitUsage {
  if (kind.endsWith(".kommander.d2iq.io")) return compareWithNkpBenchmark(objects, subject, context);

  const id = "objects-per-type";
  return (
    checkObjectCountAgainstBenchmarkMax(kind, objects, subject, context) ??
    createCapacityLimitUsage(
      id,
      createExactLowLikelyHigh(objects),
      getRecommendedMaximum(id, kind, context),
      "objects",
      context,
      {of: subject, ...(isFlux(kind) && {attribution: WITHOUT_WEBHOOK})}
    )
  );
}

/** Compares NKP's most numerous resource type with its tested maximum. Returns `undefined` without NKP's objects. */
export function checkNkpObjects({demand, context}: CountLimitCheckInput): CapacityLimitUsage | undefined {
  const nkp = listApiLoadPerNonCapiOperator(demand, context).find(({id}) => id === "nkp");
  if (!nkp) return undefined;

  const type = "HelmReleaseStatus";
  const share = context.rule("nkp-largest-type-share");
  return compareWithNkpBenchmark(
    figure(`${type} objects`, "objects", percentOfTotalFormula, share, nkp.objects),
    type,
    context
  );
}

function compareWithNkpBenchmark(objects: ModelValue, type: string, context: ClusterContext): CapacityLimitUsage {
  const id = "nkp-objects";
  const usable = context.limit(id);
  return createCapacityLimitUsage(id, createExactLowLikelyHigh(objects), usable, "objects", context, {
    of: type,
    usable
  });
}

/**
 * Returns the utilization of the per-type limit (object count or total size) for the custom resource type that is
 * closest to it. NKP's types have a limit of their own.
 */
export function checkPerCrdLimits(checkInput: CountLimitCheckInput): CapacityLimitUsage | undefined {
  const byCount = "objects-per-type";
  const byBytes = "bytes-per-type";
  const {demand, context} = checkInput;
  const clusterApiUsage = checkClosestType(checkInput, byCount, byBytes);

  const operatorTypes = listApiLoadPerNonCapiOperator(demand, context)
    .filter(({id}) => id !== "nkp")
    .flatMap((load) => splitByType(load, context));
  const others = operatorTypes.flatMap(({id, label: subject, objects, megabytes}) => {
    const count = checkObjectCount(id, objects, subject, context);
    // A benchmark of an object count also covers the size of those objects.
    if (findLargestBenchmark(id, context)) return [count];
    const maxMB = getRecommendedMaximum(byBytes, id, context);
    return [count, createCapacityLimitUsage(byBytes, megabytes, maxMB, "MB", context, {of: subject})];
  });

  if (!clusterApiUsage || !others.length) return clusterApiUsage;
  const found = selectByMaxValue([clusterApiUsage, ...others], ({usableShare}) => usableShare);
  return {...found, row: getCapacityLimitRow(byCount, context.catalog)};
}

/** Maps each Flux resource type to the row of data/rules.csv that holds its share of all Flux objects. */
const fluxTypeShareRules = {
  "Flux HelmRelease": "flux-helm-release-share",
  "Flux Kustomization": "flux-kustomization-share",
  "Flux source": "flux-source-share"
} as const;

type OperatorObjects = Pick<OperatorApiServerLoad, "id" | "label" | "objects" | "megabytes">;

/**
 * Splits an operator's objects by resource type. Except for Flux, nearly all of an operator's objects have one type,
 * such as Argo CD's Application.
 */
function splitByType(load: OperatorObjects, {rule}: ClusterContext): OperatorObjects[] {
  if (load.id !== "flux") return [load];
  return Object.entries(fluxTypeShareRules).map(([label, shareRule]) => ({
    id: load.id,
    label,
    objects: figure(`${label} objects`, "objects", percentOfTotalFormula, rule(shareRule), load.objects),
    megabytes: figure(`Size of ${label} objects`, "MB", percentOfTotalFormula, rule(shareRule), load.megabytes)
  }));
}

/** Compares the total size of all custom resources with its limit. All operators count, because they share one etcd. */
export function checkTotalCustomResourceSizeLimit({demand, context}: CapacityLimitCheckInput): CapacityLimitUsage {
  const id = "custom-resource-bytes";
  return createCapacityLimitUsage(id, demand.customResourceMB, context.limit(id), "MB", context);
}

/** Compares the total number of custom resources, from all operators, with its limit. */
export function checkTotalCustomResourceCountLimit({demand, context}: CapacityLimitCheckInput): CapacityLimitUsage {
  const id = "custom-resources";
  const largestReported = context.limit(id);
  return createCapacityLimitUsage(id, demand.customResources, largestReported, "objects", context, {
    usable: largestReported
  });
}

/**
 * Compares the objects per namespace with their limit in the sharded layout, where workload clusters share namespaces.
 * Other layouts are assumed to use one namespace per cluster.
 */
export function checkObjectsPerNamespaceLimit(checkInput: CapacityLimitCheckInput): CapacityLimitUsage | undefined {
  return checkInput.isSharded
    ? checkClosestType(checkInput, "objects-per-namespace", "bytes-per-namespace", checkInput.shards)
    : undefined;
}

function checkClosestType(
  {demand, context}: CountLimitCheckInput,
  id: string,
  byBytes: string,
  shards?: ModelValue
): CapacityLimitUsage | undefined {
  const {scenario, catalog, limit} = context;
  const run = shards === undefined ? findLargestBenchmark("machine", context) : undefined;
  // The recommendations keep headroom and the benchmark does not, so types are compared by their usable capacity.
  const usableShare = 1 - scenario.headroomPercent / 100;
  const maximums = {
    count: usableShare * getCapacityLimitRow(id, catalog).value,
    megabytes: usableShare * getCapacityLimitRow(byBytes, catalog).value,
    ...(run && {maxMachines: context.ignoresMachineBenchmark ? Number.MAX_SAFE_INTEGER : run.objects})
  };

  const {
    type: subject,
    by,
    all: total,
    isPerMachine
  } = findCrdClosestToLimit(demand, maximums, catalog, scenario.provider);
  const unit = by === "count" ? "objects" : "MB";
  const amount =
    shards === undefined ? total : figure(`${subject} objects per shard`, unit, averageFormula, total, shards);
  const benchmarkUsage =
    run && isPerMachine && checkObjectCountAgainstBenchmarkMax("machine", amount, subject, context);
  if (benchmarkUsage) return benchmarkUsage;

  const capacity = by === "count" ? id : byBytes;
  const use = createCapacityLimitUsage(capacity, createExactLowLikelyHigh(amount), limit(capacity), unit, context, {
    of: subject
  });
  return {...use, row: getCapacityLimitRow(id, catalog)};
}
