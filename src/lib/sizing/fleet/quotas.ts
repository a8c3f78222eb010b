import {greatest, group} from "d3-array";
import type {ProviderLimitRow, Taker} from "../../catalog/operations-schemas.js";
import {bookOf} from "../../catalog/price-books.js";
import type {Catalog} from "../../catalog/tables.js";
import {factsOf, type Provider} from "../../catalog/vocabulary.js";
import {clampedDifference, sum, sumValues} from "../../engine/common-formulas.js";
import {memoize} from "../../engine/memoize.js";
import {
  branchOn,
  type Evaluated,
  figure,
  fromScenario,
  fromTable,
  representativeNumber,
  type Value
} from "../../engine/value.js";
import type {BillLineValues} from "../../model/bill.js";
import {estimateIn} from "../../model/catalog-lookup.js";
import {formatMessage} from "../../model/messages.js";
import {fields, type Scenario} from "../../scenario/fields.js";
import {GLOBAL} from "../../scenario/parse.js";
import {formatList} from "../../text/format.js";
import type {MessageParams} from "../../text/message-template.js";
import {
  computeClusterLoad,
  createSizingContext,
  machineSize,
  type SizingContext,
  withMachineObjects
} from "../base/context.js";
import {fullestOf, type Status, share, statusAt, tightFrom} from "../base/limits.js";
import {paceOf} from "../demand/controllers.js";
import {eachOf, hostedClusters} from "../demand/hosted-control-planes.js";
import {managedClusters, managedInRegions, type RegionLoad} from "../placement/placement.js";
import type {FiguresValues} from "./size-fleet.js";

const FILE = "providers/*/quotas.csv";

/** What a fleet takes of a quota in one place. */
interface QuotaPlace {
  /** The region; empty where an account has the quota once for all of them. */
  readonly id: string;
  readonly demand: Value;
  /** What was entered as the quota, or else the provider's default. */
  readonly capacity: Value;
  readonly isEntered: boolean;
  readonly utilisation: Value;
  readonly status: Status;
  /** The first workload cluster there that finds nothing left; beyond the largest fleet where clusters take none. */
  readonly endsAt: Value;
}

/**
 * What a provider gives an account, subscription or project until it is asked for more, at the place that needs most of it.
 * More management clusters do not help: no plan has more of them for a quota, nor fails by one.
 */
export interface QuotaValues extends QuotaPlace {
  readonly label: string;
  /** What is counted, behind its number: "Elastic IPs". */
  readonly noun: string;
  readonly region: string;
  /** Whether the provider gives more when asked, another account helps, or managers that look less often. */
  readonly remedy: "ask" | "account" | "resync";
  readonly places: readonly QuotaPlace[];
  readonly source: string;
}

export type Quota = Evaluated<QuotaValues>;

/** A quota without a number: the provider has no default and none was entered, or the plan does not count what takes of it. */
export interface UncheckedQuotaValues extends Pick<QuotaValues, "id" | "label" | "noun" | "region" | "source"> {
  readonly demand: Value | null;
}

interface Fleet {
  readonly scenario: Scenario;
  readonly regions: readonly RegionLoad[];
  readonly managers: readonly ManagersIn[];
}

type ManagersIn = {readonly region: string} & Readonly<Record<Exclude<Taker, "calls" | "balancers">, Value>>;

type Planned = Pick<FiguresValues, "scenario" | "management" | "bill">;

/** Management clusters with the machines that they run on. Their prices say where they stand: in another cloud they take nothing. */
export function managersIn({scenario, management, bill}: Planned): ManagersIn[] {
  if (bookOf(scenario.provider) !== scenario.priceBook) return [];
  const isOwn = ({role}: BillLineValues) =>
    !scenario.managedControlPlane || (role !== "control-plane" && role !== "etcd");
  return management.regions.flatMap(({name: region, managementClusters: own}, index) => {
    const clusters =
      management.canary === region
        ? figure("Management clusters, including the canary", "clusters")`{management clusters}${own} + 1`
        : own;
    const lines = bill.filter((line) => (line.region === region || (line.region === GLOBAL && !index)) && isOwn(line));
    if (!lines.length) return [];
    const total = (unit: string, of: (line: BillLineValues) => Value) =>
      sumValues(`BOM total in ${region}: ${unit}`, unit, lines.map(of));
    const [vcpu, memoryGiB] = [
      total("vCPU", (one) => one.total.vcpu.plan),
      total("GiB", (one) => one.total.memoryGiB.plan)
    ];
    return {region, clusters, machines: total("machines", ({nodes}) => nodes.plan), vcpu, memoryGiB};
  });
}

/** What a fleet takes of the quotas of its provider; the one that it comes to first stands first. */
export function quotasOf(fleet: Fleet, catalog: Catalog) {
  const rows = quotaRows(catalog.providerLimits, fleet.scenario.provider);
  const context = createSizingContext(fleet.scenario, catalog);
  const counted = rows.length ? countedPlaces(fleet, context) : [];
  const found = rows.map((row) => quotaOf(row, counted, context));
  const checked = found.flatMap(({checked}) => checked ?? []).sort((a, b) => b.filled - a.filled);
  return {quotas: checked.map(({quota}) => quota), unchecked: found.flatMap(({unchecked}) => unchecked ?? [])};
}

export const quotaRows = memoize((limits: Catalog["providerLimits"], provider: Provider) =>
  limits.filter((row) => row.provider === provider && row.remedy)
);

/** What takes of quotas in a region, or under an empty name in all of them together. */
interface Counted {
  readonly id: string;
  readonly clusters: Value;
  /** Those of which the provider runs the control planes. */
  readonly managed: Value;
  readonly machines: Value;
  readonly managers: readonly ManagersIn[];
}

function countedPlaces({scenario, regions, managers}: Fleet, {input}: SizingContext): Counted[] {
  const managed = managedClusters(scenario);
  const inRegions = managedInRegions(managed, scenario.regions);
  return [
    {id: "", machines: input("machines"), clusters: input("clusters"), managed, managers},
    ...regions.map(({name: id, machines, workloadClusters: clusters}, index) => ({
      id,
      machines,
      clusters,
      managed: inRegions[index] ?? managed,
      managers: managers.filter(({region}) => region === id)
    }))
  ];
}

function quotaOf(row: ProviderLimitRow, counted: readonly Counted[], context: SizingContext) {
  const {id, limit: label, unit: noun, against, source} = row;
  const isWhole = !against.endsWith("-per-region");
  const used = counted.filter((place) => (place.id === "") === isWhole && branchOn(isSome, clustersOf(row, place)));
  if (!against) return {unchecked: used.length ? {id, label, noun, region: "", demand: null, source} : undefined};
  const needs = used.map((place) => needOf(row, place, context));
  const open = needs.filter(({capacity}) => !capacity);
  const most = open.length ? fullestOf(open, ({demand}) => demand) : undefined;
  const unchecked = most && {id, label, noun, region: most.id, demand: most.demand, source};
  const filled = needs.flatMap((need) => (need.capacity ? placeOf(row, need, need.capacity, context) : []));
  if (!filled.length) return {unchecked};
  const fullest = fullestOf(filled, ({place}) => place.utilisation);
  const [remedy, places] = [row.remedy || "ask", filled.map(({place}) => place)];
  const quota: QuotaValues = {...fullest.place, id, label, noun, region: fullest.place.id, remedy, places, source};
  return {checked: {quota, filled: fullest.filled}, unchecked};
}

const isSome = (count: number) => count > 0;
const takerOf = ({against}: ProviderLimitRow) => against.replace("-per-region", "") as Taker;

/** What takes of a quota: clusters with or without the provider's control plane, or their machines, for calls those that are objects. */
function countOf(row: ProviderLimitRow, place: Counted, context: SizingContext): Value {
  const [{id, clusters, machines}, taker] = [place, takerOf(row)];
  if (taker === "clusters") return clustersOf(row, place);
  if (taker === "machines") return machines;
  if (taker === "balancers") {
    const [own, hosted] = [clustersOf(row, place), hostedClusters(place, context)];
    if (hosted === null) return own;
    return figure("API server load balancers", "load balancers")`
      max(0, {clusters}${own} − {hosted control planes}${hosted})
      + {hosted control planes} × {load balancers per hosted control plane}${eachOf("balancers", context)}`;
  }
  const load = computeClusterLoad({id, region: id, clusters, machines}, context);
  if (taker === "calls") return withMachineObjects(load).machines;
  const of = taker === "vcpu" ? "Vcpu" : "GiB";
  return figure(`Workload cluster total: ${row.unit}`, row.unit)`
    {workers}${load.workers} × {worker size}${machineSize(`worker${of}`, context)}
    + {control plane machines}${load.controlPlaneMachines}
    × {control plane machine size}${machineSize(`controlPlane${of}`, context)}`;
}

function clustersOf({managed, unit}: ProviderLimitRow, place: Counted): Value {
  if (!managed) return place.clusters;
  if (managed === "clusters") return place.managed;
  return figure(`Clusters with their own ${unit}`, "clusters", clampedDifference, place.clusters, place.managed);
}

/** What so many clusters or machines take of a quota; of calls, at each resync. */
function takenBy(row: ProviderLimitRow, who: string, count: Value, context: SizingContext): Value {
  const own = context.scenario.quotaEach[row.id];
  const each =
    own === undefined ? fromTable(FILE, row, "each") : fromScenario("quotaEach", "Quota usage per unit", row.unit, own);
  const taken = figure(`${row.limit}: used by ${who}`, row.unit);
  return takerOf(row) === "calls"
    ? taken`{calls per machine}${each} × {machines}${count} / (60 × {minutes between resyncs}${resyncMinutes(context)})`
    : taken`{usage per unit}${each} × {units}${count}`;
}

/** What is taken beside workload clusters: by those that manage them, by every account, and while machines are created. */
function takenByOthers(row: ProviderLimitRow, place: Counted, context: SizingContext): Value {
  const isAlike = !row.managed || (row.managed === "clusters") === context.scenario.managedControlPlane;
  const taker = takerOf(row);
  const ofManagers = (key: Exclude<keyof ManagersIn, "region">) => place.managers.map((one) => one[key]);
  const isShared =
    taker === "balancers" && hostedClusters(place, context) !== null && !branchOn(isSome, eachOf("balancers", context));
  // few machines, and not always Cluster API's
  const own = isAlike && taker !== "calls" ? ofManagers(taker === "balancers" ? "clusters" : taker) : [];
  const counts = isShared ? [...own, ...ofManagers("clusters")] : own;
  const all = () => sumValues("Management plane units counted toward the quota", "", counts);
  const parts = [
    ...(counts.length ? [takenBy(row, "management clusters", all(), context)] : []),
    ...(row.taken === null ? [] : [fromTable(FILE, row, "taken")]),
    ...(row.creating === null ? [] : [callsToCreate(row, context)])
  ];
  if (!parts.length) return fromScenario("priceBook", "No usage outside workload clusters", row.unit, 0);
  return sumValues(`${row.limit}: other usage`, row.unit, parts);
}

/** Calls while as many machines are created as the provider makes at once. */
function callsToCreate(row: ProviderLimitRow, context: SizingContext): Value {
  const minutes = estimateIn("rollout/constants.csv", context.catalog.rolloutConstants, "node-add").likely;
  return figure(`${row.limit}: used during provisioning`, row.unit)`
    {calls per machine}${fromTable(FILE, row, "creating")} × {concurrency}${paceOf(context).atOnce}
    / (60 × {minutes per machine}${minutes})`;
}

/** What is needed in a place, and the quota there: that entered for the region, for all of them, or the provider's. */
function needOf(row: ProviderLimitRow, place: Counted, context: SizingContext) {
  const {quota} = context.scenario;
  const count = countOf(row, place, context);
  const [own, others] = [takenBy(row, "workload clusters", count, context), takenByOthers(row, place, context)];
  const demand = figure(`${row.limit}: required${place.id && ` in ${place.id}`}`, row.unit, sum, own, others);
  const entered = quota[`${row.id}@${place.id}`] ?? quota[row.id];
  const byDefault = row.value === null ? undefined : fromTable(FILE, row, "value");
  const capacity =
    entered === undefined ? byDefault : fromScenario("quota", `Your quota for ${row.unit}`, row.unit, entered);
  const clusters = takerOf(row) === "clusters" ? count : place.clusters;
  return {id: place.id, own, others, demand, capacity, clusters, isEntered: entered !== undefined};
}

/** Each cluster is taken to need as much as the others. */
function placeOf(
  row: ProviderLimitRow,
  need: ReturnType<typeof needOf>,
  capacity: Value,
  {scenario, catalog}: SizingContext
) {
  const {id, own, others, demand, clusters, isEntered} = need;
  const name = `${row.limit}${id && ` in ${id}`}`;
  const utilisation = figure(`Utilization: ${name}`, "ratio", share, demand, capacity);
  const status = statusAt(representativeNumber(utilisation), tightFrom(scenario, catalog));
  const endsAt = branchOn(isSome, own)
    ? figure(`First cluster to exceed the quota: ${name}`, "")`
      max(0, floor(({quota}${capacity} − {other usage}${others}) × {clusters}${clusters}
      / {workload cluster usage}${own})) + 1`
    : fromScenario("quotaEach", "Never reached: clusters do not use this quota", "", fields.clusters.max + 1);
  const left = representativeNumber(capacity) - representativeNumber(others);
  return {
    place: {id, demand, capacity, isEntered, utilisation, status, endsAt},
    /** Of what is left for workload clusters. */
    filled: left > 0 ? representativeNumber(own) / left : Number.MAX_VALUE
  };
}

/** A provider's manager may not wait longer than a rule of its own allows, whatever the others do. */
function resyncMinutes({scenario, input, rule}: SizingContext): Value {
  const {syncPeriodRule, manager} = factsOf(scenario.provider);
  if (!syncPeriodRule) return input("syncPeriodMin");
  return figure(`${manager?.toUpperCase()} sync period`, "min")`
    min(${rule(syncPeriodRule)}, ${input("syncPeriodMin")})`;
}

export const quotasOver = <Q extends {readonly status: Status}>(quotas: readonly Q[]) =>
  quotas.filter(({status}) => status === "over");

/** "look" is for a quota without a number. */
export interface Needed extends Pick<Quota, "noun" | "capacity" | "isEntered" | "region" | "demand"> {
  readonly remedy: Quota["remedy"] | "look";
}

type Placed = Pick<Scenario, "provider" | "regions" | "syncPeriodMin">;

/**
 * All that a fleet needs more of than it has, each at the place that needs most. What is asked for is one request. The quota
 * that takes most accounts stands for all that take some: with so many there is enough of the others.
 */
export function quotasText(quotas: readonly Needed[], scenario: Placed, catalog: Catalog): string {
  const accounts = quotas.filter(({remedy}) => remedy === "account");
  const most = greatest(accounts, ({demand, capacity}) => demand / capacity);
  const said = quotas.filter((quota) => quota.remedy !== "account" || quota === most);
  const requests = Array.from(
    group(said, (quota) => `${fillingsOf(quota, scenario).region || ""}/${quota.remedy}`),
    ([, alike]) => {
      const [first] = alike as [Needed, ...Needed[]];
      const needed = formatList(
        alike.map((quota) => formatMessage(catalog, "quota/needed", fillingsOf(quota, scenario)))
      );
      return formatMessage(catalog, `quota/${first.remedy}`, {...fillingsOf(first, scenario), needed});
    }
  );
  return requests.join(". ");
}

function fillingsOf({noun, capacity, isEntered, demand, region}: Needed, scenario: Placed): MessageParams {
  const {holder = "account", askedOf = "the provider"} = factsOf(scenario.provider).quotas ?? {};
  const isNamed = scenario.regions.length > 1 || region !== fields.regions.default[0]?.name;
  return {
    ...{noun, capacity, isEntered, holder, askedOf, region: isNamed && region},
    demand: Math.ceil(demand),
    accounts: Math.ceil(demand / capacity),
    minutes: Math.ceil((scenario.syncPeriodMin * demand) / capacity)
  };
}
