import type {Constant, LimitRow, ObjectKind} from "../../catalog/demand-schemas.js";
import type {Catalog} from "../../catalog/tables.js";
import {hasReached} from "../../catalog/versions.js";
import {
  type DemandFigure,
  demandFigures,
  factsOf,
  type Provider,
  perLabels,
  perUnits
} from "../../catalog/vocabulary.js";
import {clampedDifference, sumOfProducts, sumValues} from "../../engine/common-formulas.js";
import type {Estimate} from "../../engine/estimates.js";
import type {Formula} from "../../engine/formula.js";
import {memoize} from "../../engine/memoize.js";
import {
  currentEvaluator,
  type Evaluator,
  estimateOf,
  figure,
  fromScenario,
  fromTable,
  type Operand,
  type SourcedRow,
  type Value,
  withLocation
} from "../../engine/value.js";
import {estimateIn, rowById, ruleValue} from "../../model/catalog-lookup.js";
import type {ClusterClass, Field} from "../../scenario/field-kinds.js";
import {type FieldKey, fields, type Scenario} from "../../scenario/fields.js";
import {sumOfClasses} from "../../scenario/parse.js";

const CONSTANTS = "demand/constants.csv";
const LIMITS = "limits.csv";

export interface SizingContext {
  readonly scenario: Scenario;
  readonly catalog: Catalog;
  readonly constant: (id: string) => Estimate<Value>;
  readonly rule: (id: string) => Value;
  readonly limit: (id: string) => Value;
  readonly counts: UnitCounts;
  readonly input: (key: FieldKey) => Value;
}

/** What does not depend on the scenario: made once for a catalogue, not for every plan. */
const sharedOf = memoize((catalog: Catalog, _way: Evaluator, isOld: boolean) => ({
  constant: memoize((id: string) => constantOf(constantFor(id, isOld, catalog), catalog)),
  rule: memoize((id: string) => ruleValue(catalog, id)),
  limit: memoize((id: string) => fromTable(LIMITS, limitRowOf(id, catalog), "value")),
  countsOf: memoize((provider: Provider) => unitCounts(catalog, provider))
}));

/** One for a scenario, whoever asks: what is remembered by its context is worked out once for a plan. */
export const createSizingContext = memoize(
  (scenario: Scenario, catalog: Catalog): SizingContext => {
    const {constant, rule, limit, countsOf} = sharedOf(catalog, currentEvaluator(), isOfRun2023(scenario.capiVersion));
    const input = memoize((key: FieldKey) => {
      const {label, unit = ""}: Field = fields[key];
      return fromScenario(key, label, unit, Number(scenario[key]));
    });
    return {scenario, catalog, constant, rule, limit, counts: countsOf(scenario.provider), input};
  },
  (scenario, catalog) => [currentEvaluator(), catalog, scenario]
);

export const isOfRun2023 = memoize((capiVersion: string) => !hasReached(capiVersion, "v1.5"));

/** The row of a constant: where the releases that Metal3 measured in 2023 differ, they have one of their own. */
export function constantFor(id: string, isOld: boolean, {constants}: Catalog): string {
  const usual = id.replace(/-to-v1\.4$/, "");
  return (isOld && constants.find((row) => row.id === `${usual}-to-v1.4`)?.id) || usual;
}

export function limitRowOf(id: string, catalog: Catalog): LimitRow {
  return rowById(catalog.limits, id, LIMITS);
}

export function constantRowOf(id: string, catalog: Catalog): Constant {
  return rowById(catalog.constants, id, CONSTANTS);
}

export function constantOf(id: string, catalog: Catalog): Estimate<Value> {
  return estimateIn(CONSTANTS, catalog.constants, id);
}

export function figureOf(key: DemandFigure): (template: TemplateStringsArray, ...terms: Operand[]) => Estimate<Value>;
export function figureOf(key: DemandFigure, rule: Formula, ...terms: Operand[]): Estimate<Value>;
export function figureOf(key: DemandFigure, rule?: Formula, ...terms: Operand[]): unknown {
  const {label, unit} = demandFigures[key];
  if (rule) return estimateOf(figure(label, unit, rule, ...terms));
  return (template: TemplateStringsArray, ...inIt: Operand[]) => estimateOf(figure(label, unit)(template, ...inIt));
}

const usualSizes = {
  workerGiB: "worker-memory",
  controlPlaneVcpu: "workload-control-plane-vcpu",
  controlPlaneGiB: "workload-control-plane-memory"
} as const;

const machineSizeLabels = {
  workerVcpu: "vCPU per worker",
  workerGiB: "Memory per worker (GiB)",
  controlPlaneVcpu: "vCPU per control plane machine",
  controlPlaneGiB: "Memory per control plane machine (GiB)"
} as const;

/** What a machine of a workload cluster has: as entered, or a usual size. */
export function machineSize(key: "workerVcpu" | keyof typeof usualSizes, context: SizingContext): Value {
  const own = context.scenario.machineSizes[key];
  if (own !== undefined) return fromScenario("machineSizes", machineSizeLabels[key], "", own);
  return key === "workerVcpu" ? context.constant("vcpu-per-worker").likely : context.rule(usualSizes[key]);
}

/** With the range of usual workers, unless their size was entered. */
export const workerVcpu = (context: SizingContext): Operand =>
  context.scenario.machineSizes.workerVcpu ? machineSize("workerVcpu", context) : context.constant("vcpu-per-worker");

export interface ClusterLoad extends FleetShare {
  readonly controlPlaneMachines: Value;
  readonly workers: Value;
  readonly machineDeployments: Value;
  /** Workers in pools, of one's own or of a managed cluster, and those of their machines that are Machine objects. */
  readonly pools?: {
    readonly kind: keyof typeof poolUnits;
    readonly count: Value;
    readonly machineObjects: Value;
  };
}

/** Management clusters have the classes of the fleet in its proportions: their parts are then not whole numbers. */
export function computeClusterLoad(part: FleetShare, context: SizingContext): ClusterLoad {
  const {id, region, clusters, machines} = part;
  const {scenario} = context;
  const {controlPlaneMachines, machineDeployments} = scenario.classes.length
    ? shareOfClasses(part, context)
    : alike(part, context);
  const workers = figure("Workers", "machines", clampedDifference, machines, controlPlaneMachines);
  return withPools({id, region, clusters, machines, controlPlaneMachines, workers, machineDeployments}, context);
}

/**
 * One machine of each cluster is its control plane, where it has any. Its others are not taken off: the demand would
 * fall where the same machines are spread over more clusters.
 */
function alike({clusters, machines}: FleetShare, {input}: SizingContext) {
  return {
    controlPlaneMachines: figure("Control plane machines", "machines")`
      min({machines}${machines}, {control plane machines per cluster}${input("controlPlaneMachines")}
      × {clusters}${clusters})`,
    machineDeployments: figure("MachineDeployments", "MachineDeployments")`
      min({MachineDeployments per cluster}${input("machineDeployments")} × {clusters}${clusters},
      max(0, {machines}${machines} − min(1, {control plane machines per cluster}${input("controlPlaneMachines")})
      × {clusters}))`
  };
}

function shareOfClasses({clusters, machines}: FleetShare, {scenario: {classes}}: SizingContext) {
  const sums = sumOfClasses(classes);
  const total = (what: string, unit: string, number: number) =>
    fromScenario("classes", `${what} in all cluster profiles`, unit, number);
  const each = (of: (row: ClusterClass) => number) => classes.reduce((sum, row) => sum + row.clusters * of(row), 0);
  const controlPlane = each((row) => row.controlPlaneMachines);
  const deployments = each(({machineDeployments, workers}) => Math.min(machineDeployments, workers));
  return {
    controlPlaneMachines: figure("Control plane machines", "machines")`
      {machines}${machines} / {fleet machines}${total("Machines", "machines", sums.machines)}
      × {fleet control plane machines}${total("Control plane machines", "machines", controlPlane)}`,
    machineDeployments: figure("MachineDeployments", "MachineDeployments")`
      {clusters}${clusters} / {fleet clusters}${total("Clusters", "clusters", sums.clusters)}
      × {fleet MachineDeployments}${total("MachineDeployments", "MachineDeployments", deployments)}`
  };
}

/** How many of a management cluster's clusters are of some classes: it has all classes in the proportions of the fleet. */
export function clustersOfClasses(
  label: string,
  clusters: Value,
  which: string,
  some: readonly ClusterClass[],
  {classes}: Scenario
): Value {
  const total = (of: string, rows: readonly ClusterClass[]) =>
    fromScenario("classes", `Clusters in ${of}`, "clusters", sumOfClasses(rows).clusters);
  return figure(label, "clusters")`
    {clusters}${clusters} / {fleet clusters}${total("all cluster profiles", classes)}
    × {matching fleet clusters}${total(`profiles ${which}`, some)}`;
}

export const fleetLoad = (context: SizingContext) =>
  computeClusterLoad(
    {id: "fleet", region: "", clusters: context.input("clusters"), machines: context.input("machines")},
    context
  );

const poolUnits = {"machine-pools": "machinePool", "managed-pools": "managedPool"} as const;

/** Each pool stands in the place of a MachineDeployment. Source: Cluster API v1.14.0, core/reconcilers/machinepool. */
function withPools(load: ClusterLoad, {scenario, catalog}: SizingContext): ClusterLoad {
  const {provider, workersIn} = scenario;
  if (workersIn === "machine-deployments") return load;
  const kind = workersIn === "pool-machines" ? "machine-pools" : workersIn;
  const units = kindsOf(catalog, provider).flatMap((row) => (row.provider === provider ? [row.per] : []));
  if (!units.includes(poolUnits[kind])) return load;
  const none = (label: string) => fromScenario("workersIn", label, "objects", 0);
  const isEach = workersIn === "pool-machines" || (kind === "machine-pools" && factsOf(provider).poolsHaveMachines);
  const hasMachines = isEach && units.includes("poolMachine");
  const machineObjects = hasMachines ? load.workers : none("Machine objects in pools");
  return {
    ...load,
    machineDeployments: none("MachineDeployments"),
    pools: {kind, count: load.machineDeployments, machineObjects}
  };
}

/** The load as Cluster API sees it: machines of pools are none where the provider makes no object for each. */
export function withMachineObjects(load: ClusterLoad): ClusterLoad {
  const {id, region, clusters, controlPlaneMachines, workers, machineDeployments, pools} = load;
  if (!pools) return load;
  const machines = sumValues("Machine objects", "machines", [controlPlaneMachines, pools.machineObjects]);
  return {id, region, clusters, machines, controlPlaneMachines, workers, machineDeployments, pools};
}

export interface PartLoad {
  readonly clusters: Value;
  readonly machines: Value;
}

export interface FleetShare extends PartLoad {
  readonly id: string;
  readonly region: string;
}

type Per = (typeof perUnits)[number];
type PerUnit = Readonly<Record<Per, Value>>;

type UnitCounts = ReturnType<typeof unitCounts>;

const KINDS = "demand/object-kinds.csv";

/** kB for each unit. A row without objects has the bytes that its unit adds to an object of another row. */
export function sizeOfKind(row: ObjectKind): Value {
  const [size, bytes] = [figure(`${row.type} size`, "kB"), fromTable(KINDS, row, "bytes")];
  return row.count ? size`(${fromTable(KINDS, row, "count")} × ${bytes}) / 1000` : size`${bytes} / 1000`;
}

export const bytesOfKind = ({count, bytes}: ObjectKind) => (count || 1) * bytes;

function unitCounts(catalog: Catalog, provider: Provider) {
  const kinds = kindsOf(catalog, provider);
  const customResources = kinds.filter(({customResource}) => customResource);
  const native = kinds.filter(({customResource}) => !customResource);
  const secrets = kinds.filter(({type}) => type === "Secret");
  const count = (row: ObjectKind) => fromTable(KINDS, row, "count");
  return {
    objects: sums("Objects", "objects", kinds, count),
    customResources: sums("Custom resources", "objects", customResources, count),
    secrets: sums("Secrets", "objects", secrets, count),
    customKB: sums("Custom resource size", "kB", customResources, sizeOfKind),
    nativeKB: sums("Built-in object size", "kB", native, sizeOfKind),
    ownObjects: sums("Provider objects", "objects", ownKinds(catalog, provider), count),
    cachedKB: sums("Provider cache size", "kB", cachedKinds(catalog, provider), sizeOfKind),
    series: sums("Series", "series", catalog.seriesPerObject, (row) =>
      fromTable("demand/series-per-object.csv", row, "series")
    )
  };

  function sums<R extends SourcedRow & {per: Per}>(
    what: string,
    unit: string,
    rows: readonly R[],
    value: (row: R) => Value
  ): PerUnit {
    const terms = (per: Per) => rows.flatMap((row) => (row.per === per ? [withLocation(row.id, value(row))] : []));
    const sum = (per: Per) => sumValues(`${what} per ${perLabels[per]}`, unit, terms(per));
    return Object.fromEntries(perUnits.map((per) => [per, sum(per)])) as PerUnit;
  }
}

/** Units that a load has none of are left out. */
export function unitsOf(load: ClusterLoad): Partial<PerUnit> {
  const {clusters: cluster, controlPlaneMachines: controlPlaneMachine, pools} = load;
  if (!pools) return {cluster, machineDeployment: load.machineDeployments, controlPlaneMachine, worker: load.workers};
  const {kind, count, machineObjects} = pools;
  return kind === "machine-pools"
    ? {cluster, controlPlaneMachine, machinePool: count, poolMachine: machineObjects}
    : {cluster, controlPlaneMachine, managedPool: count};
}

/** Unit counts times the units of a load; sizes in kB come to MB by a rule of their own. */
export function countIn(
  {label, unit}: {label: string; unit: string},
  counts: PerUnit,
  load: ClusterLoad,
  rule = sumOfProducts
): Value {
  const units = unitsOf(load);
  const terms: Value[] = [];
  for (const per of perUnits) if (units[per] !== undefined) terms.push(counts[per], units[per]);
  return figure(label, unit, rule, ...terms);
}

/** The kinds of objects that a provider's clusters have, the same list each time. */
export const kindsOf = memoize(
  ({objectKinds}: Pick<Catalog, "objectKinds">, provider: Provider): readonly ObjectKind[] =>
    objectKinds.filter((row) => row.provider === null || row.provider === provider)
);

function ownKinds(catalog: Pick<Catalog, "objectKinds">, provider: Provider): readonly ObjectKind[] {
  return kindsOf(catalog, provider).filter((row) => row.provider === provider && row.customResource);
}

/** The kinds that a provider's manager keeps in memory: its own, and what else it reads through its cache. */
function cachedKinds(catalog: Pick<Catalog, "objectKinds" | "cachedKinds">, provider: Provider): readonly ObjectKind[] {
  const own = ownKinds(catalog, provider);
  const others = catalog.cachedKinds.filter((row) => row.provider === null || row.provider === provider);
  return kindsOf(catalog, provider).filter((row) => own.includes(row) || others.some(({type}) => type === row.type));
}

/** Clusters count beside machines: their own objects are written again and again until a control plane is ready. */
export function creationLoad(
  quantity: {readonly label: string; readonly unit: string},
  id: string,
  {clusters, machines}: PartLoad,
  {constant}: SizingContext
): Estimate<Value> {
  return figure(quantity.label, quantity.unit)`
    ${constant(`${id}-per-cluster`)} × ${clusters} + ${constant(`${id}-per-machine`)} × ${machines}`;
}
