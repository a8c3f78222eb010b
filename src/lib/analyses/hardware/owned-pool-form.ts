// Defines the form for the node pools that the user has. One running management cluster is stored in `ownNodes`, and
// anything else in `owned`.

import {groups, sum} from "d3-array";
import {getBomRoleDisplayName} from "../../inputs/catalog/vocabulary.js";
import {
  getOwnedHardware,
  NO_HARDWARE,
  type OwnedClusters,
  type OwnedPool,
  type OwnedService
} from "../../inputs/scenario/approval.js";
import type {Scenario} from "../../inputs/scenario/fields.js";
import {
  FormError,
  type FormRowValues,
  formatNumberCell,
  type ScenarioFormContext,
  type SettingFormDefinition,
  toValidatedScenarioChanges
} from "../../inputs/scenario/forms/form.js";
import {createSizingContext} from "../../model/base/context.js";
import {splitIntoSubfleets} from "../../model/base/environments.js";
import {createNumberReader, createRegionColumns, toOwnedChanges} from "./owned-form-parts.js";

const LABEL = "Node pools";
const MAX_ROWS = 500;

/** What a row keeps of its record, besides the cells that the user edits. */
interface Source {
  readonly pool: OwnedPool | OwnedService;
  /** The management clusters that the pool belongs to. It is absent in the global tier. */
  readonly cluster?: Omit<OwnedClusters, "pools"> & {readonly key: number; readonly hasControlPlane: boolean};
}

const readSource = (row: FormRowValues | undefined): Source => JSON.parse(row?.source ?? "");

const nodeKeysByRole = {
  "control-plane": ["controlPlanes", "controlPlaneVcpu", "controlPlaneGiB"],
  platform: ["workers", "workerVcpu", "workerGiB"]
} as const;
const nodeKeys: readonly string[] = Object.values(nodeKeysByRole).flat();

/** The values that a new management cluster starts with, for the user to replace. */
const initialControlPlane: OwnedPool = {
  role: "control-plane",
  count: 3,
  vcpu: 4,
  memoryGiB: 16,
  diskGB: 0,
  isRunning: true
};
const initialWorkers: OwnedPool = {role: "platform", count: 3, vcpu: 8, memoryGiB: 32, diskGB: 0, isRunning: true};

/** Lists each part of the fleet that can have a management cluster, starting with the one that `ownNodes` describes. */
function listPlaces({scenario, catalog}: ScenarioFormContext): Pick<OwnedClusters, "environment" | "region">[] {
  return splitIntoSubfleets(createSizingContext(scenario, catalog)).flatMap(({name, context}) =>
    context.scenario.regions.map((region) => ({environment: name, region: region.name}))
  );
}

function toRow(source: Source): FormRowValues {
  const {pool, cluster} = source;
  return {
    source: JSON.stringify(source),
    region: cluster?.region ?? "",
    clusters: formatNumberCell(cluster?.count),
    count: formatNumberCell(pool.count),
    vcpu: formatNumberCell(pool.vcpu || undefined),
    memoryGiB: formatNumberCell(pool.memoryGiB || undefined)
  };
}

/** A running cluster always has a row for workers, so that the first ones can be entered. */
function toClusterRows({pools, ...rest}: OwnedClusters, key: number): FormRowValues[] {
  const has = (role: OwnedPool["role"]) => pools.some((pool) => pool.role === role);
  const lacksWorkers = !has("platform") && pools.some(({isRunning}) => isRunning);
  const cluster = {...rest, key, hasControlPlane: has("control-plane")};
  return [...pools, ...(lacksWorkers ? [{...initialWorkers, count: 0}] : [])].map((pool) => toRow({pool, cluster}));
}

function listOwnNodePools({ownNodes}: Scenario): OwnedPool[] {
  return [initialControlPlane, initialWorkers].flatMap((pool) => {
    const keys = nodeKeysByRole[pool.role as keyof typeof nodeKeysByRole];
    const [count = 0, vcpu = 0, memoryGiB = 0] = keys.map((key) => ownNodes[key]);
    return count || vcpu || memoryGiB ? {...pool, count, vcpu, memoryGiB} : [];
  });
}

function addCluster(rows: readonly FormRowValues[], context: ScenarioFormContext): FormRowValues[] {
  const clusters = rows.flatMap((row) => {
    const {cluster} = readSource(row);
    return cluster ? {...cluster, region: row.region} : [];
  });
  const places = listPlaces(context);
  const place =
    places.find(({environment, region}) =>
      clusters.every((cluster) => cluster.environment !== environment || cluster.region !== region)
    ) ?? (places[0] as (typeof places)[number]);
  const pools = context.scenario.managedControlPlane ? [initialWorkers] : [initialControlPlane, initialWorkers];
  const key = Math.max(-1, ...clusters.map((cluster) => cluster.key)) + 1;
  return [...rows, ...toClusterRows({...place, layout: "single", count: 1, pools}, key)];
}

function parsePool(rows: readonly FormRowValues[], row: number): OwnedPool {
  const {pool} = readSource(rows[row]);
  const read = createNumberReader(LABEL, rows, row);
  const count = read("count", "Nodes", {min: pool.role === "control-plane" ? 1 : 0, max: 10_000, integer: true});
  if (!count) return {...pool, count};

  const vcpu = read("vcpu", "vCPU", {min: 1, max: 10_000, unit: "vCPU"});
  const memoryGiB = read("memoryGiB", "RAM", {min: 1, max: 10_000, unit: "GiB"});
  if (vcpu === pool.vcpu && memoryGiB === pool.memoryGiB) return {...pool, count};
  const {provisioned: _provisioned, unsharedVcpu: _unshared, instanceType: _type, ...resized} = pool;
  return {...resized, count, vcpu, memoryGiB};
}

function parseClusters(rows: readonly FormRowValues[], context: ScenarioFormContext): OwnedClusters[] {
  const inClusters = [...rows.keys()].filter((row) => readSource(rows[row]).cluster);
  const places = listPlaces(context);

  const clusters = groups(inClusters, (row) => readSource(rows[row]).cluster?.key).flatMap(([, members]) => {
    const [first = 0] = members;
    const {
      key: _key,
      hasControlPlane: _has,
      ...cluster
    } = readSource(rows[first]).cluster as Required<Source>["cluster"];
    const count = createNumberReader(LABEL, rows, first)("clusters", "Clusters", {min: 1, max: 1_000, integer: true});
    const pools = members.map((row) => parsePool(rows, row)).filter((pool) => pool.count);
    const region = rows[first]?.region ?? cluster.region;
    if (region === cluster.region) return pools.length ? {...cluster, count, pools} : [];

    const inRegion = places.filter((place) => place.region === region);
    const place = inRegion.find(({environment}) => environment === cluster.environment) ?? inRegion[0];
    if (!place)
      throw new FormError(`${LABEL}, row ${first + 1}: This plan has no management cluster in ${region}.`, {
        row: first,
        column: "region"
      });
    return pools.length ? {...cluster, ...place, count, pools} : [];
  });

  // An approved layout is kept. That of running clusters follows from where they are.
  return clusters.map((cluster) => {
    const peers = clusters.filter(({environment}) => environment === cluster.environment);
    const isRunning = peers.some(({pools}) => pools.some((pool) => pool.isRunning));
    if (!isRunning && cluster.layout !== "single") return cluster;
    if (sum(peers, ({count}) => count) === 1)
      return cluster.layout === "sharded" ? cluster : {...cluster, layout: "single"};

    const regions = places.filter(({environment}) => environment === cluster.environment);
    const isRegional = regions.length > 1 && regions.every(({region}) => peers.some((peer) => peer.region === region));
    return {...cluster, layout: isRegional ? "regional" : "multi"};
  });
}

/** Returns the key of a row's pool in `OwnedCapacities`. */
export function getOwnedPoolKey(row: FormRowValues): string {
  const {pool, cluster} = readSource(row);
  return cluster ? `${pool.role}@${row.region}` : (pool as OwnedService).id;
}

export const ownedPoolsForm: SettingFormDefinition = {
  label: LABEL,
  layout: "table",
  list: {
    noun: "pool",
    addText: "Add a management cluster",
    maxRows: MAX_ROWS,
    add: addCluster,
    // A management cluster is removed with its control plane.
    afterRemove(rows) {
      const sources = rows.map(readSource);
      const isIntact = ({cluster}: Source) =>
        !cluster?.hasControlPlane ||
        sources.some((other) => other.cluster?.key === cluster.key && other.pool.role === "control-plane");
      return rows.filter((row) => isIntact(readSource(row)));
    }
  },
  columns({scenario}, rows, index) {
    const {pool, cluster} = readSource(rows[index]);
    const name = [getBomRoleDisplayName(pool.role), cluster?.environment].filter(Boolean).join(", ");
    const hasCounts = rows.some((row) => (readSource(row).cluster?.count ?? 1) > 1);
    const ofCluster = [...createRegionColumns(scenario), ...(hasCounts ? [{name: "clusters", label: "Clusters"}] : [])];
    return [
      {name: "name", label: "Pool", control: "output", placeholder: name, width: 2.2},
      ...ofCluster.map((column) => (cluster ? column : {...column, control: "output" as const})),
      {name: "count", label: "Nodes"},
      {name: "vcpu", label: "vCPU"},
      {name: "memoryGiB", label: "RAM (GiB)"}
    ];
  },
  toRows(context) {
    const {clusters, globalTier} = getOwnedHardware(context.scenario) ?? NO_HARDWARE;
    if (clusters.length) return [...clusters.flatMap(toClusterRows), ...globalTier.map((pool) => toRow({pool}))];

    const pools = listOwnNodePools(context.scenario);
    const [place] = pools.length ? listPlaces(context) : [];
    return place ? toClusterRows({...place, layout: "single", count: 1, pools}, 0) : [];
  },
  /** Moves or multiplies the whole management cluster with the edited pool. */
  afterEdit(rows, index) {
    const {cluster} = readSource(rows[index]);
    const {region = "", clusters = ""} = rows[index] ?? {};
    return rows.map((row) =>
      cluster && readSource(row).cluster?.key === cluster.key ? {...row, region, clusters} : row
    );
  },
  toChanges(rows, context) {
    const {scenario} = context;
    const clusters = parseClusters(rows, context);
    const globalTier = rows
      .flatMap((row, index) => (readSource(row).cluster ? [] : (parsePool(rows, index) as OwnedService)))
      .filter(({count}) => count);

    const [only] = clusters;
    const [place] = listPlaces(context);
    const fitsOwnNodes =
      clusters.length === 1 &&
      only?.count === 1 &&
      only.region === place?.region &&
      only.environment === place.environment &&
      only.pools.every(({role, isRunning}) => isRunning && role in nodeKeysByRole);
    const nodes = (fitsOwnNodes ? only.pools : []).flatMap(({role, count, vcpu, memoryGiB}) =>
      nodeKeysByRole[role as keyof typeof nodeKeysByRole].map((key, index) => [key, [count, vcpu, memoryGiB][index]])
    );
    const others = clusters.length ? Object.entries(scenario.ownNodes).filter(([key]) => !nodeKeys.includes(key)) : [];
    return {
      ...toValidatedScenarioChanges("ownNodes", Object.fromEntries([...nodes, ...others])),
      ...toOwnedChanges(scenario, fitsOwnNodes || !only ? {clusters: [], globalTier: []} : {clusters, globalTier})
    };
  }
};
