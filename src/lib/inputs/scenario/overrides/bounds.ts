// Derives the values that an override may have from the parameter's unit and default.

/** The allowed values of an override. */
export interface OverrideBounds {
  readonly min: number;
  readonly max: number;
  readonly integer: boolean;
}

/** An invalid override. The message starts with the override's ID. */
export interface OverrideProblem {
  /** The setting that contains `id`. Component counts multiply the per-node overhead, so they can be the cause too. */
  readonly field: "overrides" | "components";
  readonly id: string;
  readonly message: string;
}

interface ParameterFacts {
  readonly id: string;
  readonly unit: string;
  readonly defaultValue: number;
  readonly lowEstimate: unknown;
}

/** A value that differs from the default by more than this factor was almost certainly entered in the wrong unit. */
const MAX_FACTOR = 100;

/**
 * The largest allowed override for a parameter whose default is 0. Others are capped at a multiple of their default.
 */
const UNSCALED_MAX = 10_000;

const fraction = {min: 0, max: 1};

/** The allowed ranges of the parameters whose range cannot be derived from their unit. */
const specialBounds: Readonly<Record<string, Partial<OverrideBounds>>> = {
  "constant/argo-memory-allowance": {max: 1_000},
  "constant/history-share": fraction,
  "constant/manager-memory-at-rest": fraction,
  "layout/move-limit-holds": fraction,
  "layout/sites": {max: 9},
  "rule/alert-metrics": {min: 0, max: 1, integer: true},
  "rule/ceph-copies": {min: 0, max: 9, integer: true},
  "rule/control-plane-nodes": {min: 3, max: 9},
  "rule/data-foundation-memory": {min: 0},
  "rule/data-foundation-vcpu": {min: 0},

  "rule/edition-plan-share": fraction,
  "rule/flux-interval": {min: 0.1, max: 1_440},
  "rule/memory-kept": {min: 0, max: 50},
  "rule/nkp-request-share": {max: 100},
  "rule/nkp-workspaces": {min: 0, max: 1_000, integer: true},
  "rule/place-by-load": {min: 0, max: 1, integer: true},
  "rule/trim-metrics": {min: 0, max: 1, integer: true},
  "rule/prometheus-replicas": {max: 9},
  "rule/utilisation-tight": fraction,

  // These defaults changed after a release, and saved files can hold any value in the released range.
  "component/argo-cd/coresPerCluster": {max: UNSCALED_MAX},
  "component/argo-cd/coresPerObject": {max: 0.05},
  "component/argo-cd/memoryGiBPerCluster": {max: 8},
  "component/argo-cd/memoryGiBPerObject": {max: 0.2},
  "component/flux/coresPerObject": {max: UNSCALED_MAX},
  "component/nkp-autoscaler/memoryGiBPerCluster": {max: 5.86},
  "operator/argo-cd/meanKB": {max: 1_500},
  "component/ocm/coresPerObject": {max: UNSCALED_MAX},
  "component/ocm/memoryGiBPerObject": {max: UNSCALED_MAX},
  "constant/thanos-store-caches": {max: 225_000},
  "io/etcd-write-amplification": {min: 0.03},
  "rule/etcd-ios-per-write": {max: 400},
  "rule/receive-cloud-series": {max: 50_000_000},
  "tested/machine": {min: 200}
};

const COUNT_UNIT =
  /^(?:clusters|machines|nodes|hosts|replicas|instances|hubs|regions|sites|gateways|objects|namespaces|pods|volumes|load balancers|interfaces|vCPU)$/;

/**
 * Matches the IDs of parameters that are only added to a total, and so may be 0. Other parameters can be divisors, so
 * they must be positive.
 */
const ADDITIVE_ID =
  /^(?:component|cache|series|operator|writes)\/|^rule\/nat-gateways|\/(?:routers|balancers|volumes|surgePercent)$/;

/** Returns the range of a parameter, and whether its value must be a whole number. */
export function getOverrideBounds({id, unit, defaultValue, lowEstimate}: ParameterFacts): OverrideBounds {
  if (unit === "bits") return {min: 1, max: 30, integer: true};
  // A custom kube-state-metrics configuration can export many more series than the generated one.
  if (id.startsWith("series/")) return {min: 0, max: UNSCALED_MAX, integer: true};

  const integer = COUNT_UNIT.test(unit) && Number.isInteger(defaultValue);
  const isPercentage = unit.startsWith("%");
  const allowsZero = defaultValue === 0 || lowEstimate === 0 || ADDITIVE_ID.test(id);

  const smallest = integer || isPercentage ? Math.ceil(defaultValue / MAX_FACTOR) : round(defaultValue / MAX_FACTOR);
  const largest = round(defaultValue * MAX_FACTOR) || UNSCALED_MAX;
  // A limit that defaults to all of a vendor's maximum can be raised beyond that maximum.
  const isShare = isPercentage && defaultValue < 100;
  return {min: allowsZero ? 0 : smallest, max: isShare ? 100 : largest, integer, ...specialBounds[id]};
}

const round = (value: number) => Number(value.toPrecision(10));
