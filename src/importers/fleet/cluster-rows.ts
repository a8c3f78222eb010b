// Interprets the rows of a cluster list: which nodes are control plane machines, and which rows form one cluster.

import {groups, sum} from "d3-array";
import type {ClusterProfile} from "../../lib/inputs/scenario/field-kinds.js";
import {type ScenarioInput, scenarioFields} from "../../lib/inputs/scenario/fields.js";
import {roundMean} from "../../lib/inputs/scenario/fleet/profiles.js";
import {
  type ClusterProfileNumericField,
  clusterProfileFieldMaximums,
  getClusterProfileFieldMinimum,
  isMeanField
} from "../../lib/inputs/scenario/parse.js";
import {CellError} from "../table/cell-numbers.js";
import type {ColumnToFieldMapping, MappedTable} from "../table/column-mapping.js";
import {namesExternal, namesSelfManaged} from "./control-plane-types.js";
import {isServiceCell} from "./managed.js";
import {type FleetRow, groupByCluster} from "./reshape.js";

/** The rows of a list as clusters, groups or pools, each with its size per cluster. */
interface FleetTable extends MappedTable {
  readonly rows: readonly FleetRow[];
  readonly has: (field: string) => boolean;
}

/**
 * A group of same-size clusters from an imported cluster list. If the list's control plane machine count is missing or
 * inconsistent, `assumption` selects the note that tells the user how the count was chosen.
 */
export interface ImportedClusterProfile {
  readonly profile: ClusterProfile;
  /** The row of the list, or the first row of a cluster that has one per node pool. */
  readonly row: FleetRow;
  /** The machines per cluster that each of its pools or nodes has. */
  readonly parts?:
    | readonly {readonly index: number; readonly machines: number; readonly isControlPlane: boolean}[]
    | undefined;
  /** The final name of its region, once the list's places are resolved. It is "" if the row names none. */
  readonly region?: string;
  /** Whether it names a provider that Headroom does not list, and so gets the generic one. */
  readonly isUnlisted?: boolean;
  readonly assumption: "assumed" | "added" | "external" | "mismatch" | undefined;
}

/** Returns the number of control plane machines to assume for a cluster whose row does not state it. */
function getAssumedControlPlaneMachines(scenario: ScenarioInput): number {
  const isExternal = isHosted(scenario) || scenario.workersIn === "managed-pools";
  return scenario.controlPlaneMachines ?? (isExternal ? 0 : scenarioFields.controlPlaneMachines.default);
}

/** Returns the number of control plane machines to assume for a cluster that is known to have some. */
export function getSelfManagedControlPlaneMachines(scenario: ScenarioInput): number {
  return scenario.controlPlaneMachines || scenarioFields.controlPlaneMachines.default;
}

const INSTANCE_TYPE =
  /^(?:Standard_[A-Z]\w+|[a-z]\d[a-z-]*\.(?:\d*x?large|medium|small|metal)|[a-z]\d[a-z]?-(?:standard|high[a-z]+|custom)-\d\S*)$/;

/** Returns the control plane machines that a row's provider implies, or `undefined` if it implies no count. */
function inferControlPlaneMachines({cell, isManaged}: FleetRow, scenario: ScenarioInput): number | undefined {
  if (namesSelfManaged(cell("provider"))) return getSelfManagedControlPlaneMachines(scenario);
  return isManaged || namesExternal(cell("provider")) ? 0 : undefined;
}

const isHosted = ({hostedControlPlanes = "managed"}: ScenarioInput) => hostedControlPlanes !== "managed";

/**
 * Converts the rows of an imported cluster list to cluster sizes (profiles), one per row. If the rows are node pools,
 * it combines the pools of each cluster.
 *
 * @param attempt Reads some rows, or leaves them open and returns nothing if a count is invalid.
 */
export function convertRowsToClusterProfiles(
  table: FleetTable,
  scenario: ScenarioInput,
  attempt: <Result>(rows: readonly FleetRow[], read: () => Result[]) => Result[]
): ImportedClusterProfile[] {
  const {rows, has, tool} = table;
  const assumed = tool?.service ? 0 : getAssumedControlPlaneMachines(scenario);

  // A list that marks some clusters as having no control plane describes a mixed fleet, so its counts are machines.
  const isMixedFleet = rows.some(
    ({cell, controlPlaneType}) =>
      controlPlaneType ||
      (cell("controlPlaneReplicas") ? cell("controlPlaneReplicas") === "0" : cell("workers") && !isHosted(scenario))
  );
  const replicasArePods = assumed === 0 && !isMixedFleet;

  // A list of workers gets no control plane if any cell names a managed service. So does a new kind of list with a
  // cloud's instance types, if none of its pools is a control plane.
  const hasPools = !has("node") && (has("nodePool") || has("nodeRole"));
  const listsOnlyWorkers =
    (hasPools || (has("workers") && !has("machines"))) &&
    !has("controlPlaneReplicas") &&
    !table.source.isFromObjects &&
    !scenario.controlPlaneMachines;
  const mayBeCloudPools = hasPools && !rows.some((row) => row.isControlPlane);
  const isManaged = ({cells}: FleetRow) =>
    cells.some((cell) => isServiceCell(cell) || (mayBeCloudPools && INSTANCE_TYPE.test(cell)));
  const getControlPlane = (row: FleetRow) => {
    const inferred = inferControlPlaneMachines(row, scenario) ?? (listsOnlyWorkers && isManaged(row) ? 0 : undefined);
    return {machines: inferred ?? assumed, isPods: inferred === undefined ? replicasArePods : inferred === 0};
  };
  if (!hasPools)
    return rows.flatMap((row) => {
      const {machines, isPods} = getControlPlane(row);
      const parts = row.nodes?.map(({index, isControlPlane}) => ({index, machines: 1, isControlPlane}));
      return attempt(row.nodes ?? [row], () => [Object.assign(interpretRow(row, table, machines, isPods), {parts})]);
    });

  const hasOwnControlPlanes = !tool?.service && !has("controlPlaneMachines") && !has("controlPlaneReplicas");
  const countNodes = (pool: FleetRow) => parseCount(pool, "workers", has("workers") ? "workers" : "machines") ?? 0;
  const joinPools = (all: readonly FleetRow[]): ImportedClusterProfile => {
    const first = all[0] as FleetRow;
    // Only the name of a pool must be unique, and not its role or instance type.
    const isNamed = tool || /pool|group/i.test(first.getHeading("nodePool"));
    const duplicate = isNamed && groups(all, ({cell}) => cell("nodePool")).find(([, same]) => same.length > 1)?.[1][1];
    if (duplicate)
      throw new CellError(
        duplicate,
        table.columns.find(({field}) => field === "nodePool") as ColumnToFieldMapping,
        `lists the node pool "${duplicate.cell("nodePool")}" of "${first.name}" twice`
      );

    const controlPools = all.filter((pool) => hasOwnControlPlanes && pool.isControlPlane);
    const pools = all.filter((pool) => !controlPools.includes(pool));
    const {machines, isPods} = getControlPlane(first);
    const own = Math.min(sum(controlPools, countNodes), clusterProfileFieldMaximums.controlPlaneMachines);
    const listed = controlPools.length
      ? own
      : parseCount(
          first,
          "controlPlaneMachines",
          isPods ? "controlPlaneMachines" : findControlPlaneField(first, table)
        );
    const profile = {
      name: first.name,
      clusters: parseCount(first, "clusters") ?? 1,
      controlPlaneMachines: listed ?? machines,
      workers: sum(all, countNodes) - own,
      machineDeployments: pools.length
    };
    const parts = all.map((pool) => ({
      index: pool.index,
      machines: countNodes(pool),
      isControlPlane: controlPools.includes(pool)
    }));
    return {
      profile,
      row: first,
      parts,
      assumption: listed === undefined ? (machines ? "added" : "external") : undefined
    };
  };
  const valid = rows.flatMap((pool) => attempt([pool], () => (countNodes(pool) >= 0 ? [pool] : [])));
  return groupByCluster(valid, "nodePool").flatMap((all) => attempt(all, () => [joinPools(all)]));
}

function parseCount(
  {number, getHeading}: FleetRow,
  key: ClusterProfileNumericField,
  field: string = key
): number | undefined {
  const integer = !(isMeanField(key) && getHeading("clusters"));
  return number(field, {integer, min: getClusterProfileFieldMinimum(key), max: clusterProfileFieldMaximums[key]});
}

function findControlPlaneField({cell}: FleetRow, {has}: FleetTable): string {
  return has("controlPlaneReplicas") && !cell("controlPlaneMachines") ? "controlPlaneReplicas" : "controlPlaneMachines";
}

function interpretRow(
  row: FleetRow,
  table: FleetTable,
  assumed: number,
  replicasArePods: boolean
): ImportedClusterProfile {
  const {name, cell, number} = row;
  const createCluster = (
    controlPlaneMachines: number,
    workers: number,
    assumption?: ImportedClusterProfile["assumption"]
  ) => {
    const machineDeployments = cell("machineDeployments") ? (parseCount(row, "machineDeployments") ?? 1) : 1;
    const clusters = parseCount(row, "clusters") ?? 1;
    return {profile: {name, clusters, controlPlaneMachines, workers, machineDeployments}, row, assumption};
  };

  // An empty cell is allowed if the total determines it, and a record can omit its control plane.
  const field = findControlPlaneField(row, table);
  const isPods = replicasArePods && field === "controlPlaneReplicas";
  const isOmitted = !cell(field) && (!table.source.separator || (cell("machines") && cell("workers")));
  const controlPlane = isOmitted || isPods ? undefined : parseCount(row, "controlPlaneMachines", field);
  const workers = cell("machines") && !cell("workers") ? undefined : parseCount(row, "workers");

  if (workers === undefined) {
    const total = number("machines", {integer: true, min: controlPlane ?? 0}) ?? 0;
    if (controlPlane !== undefined) return createCluster(controlPlane, total - controlPlane);
    const machines = total >= assumed ? assumed : Math.min(total, 1);
    return createCluster(machines, total - machines, assumed ? "assumed" : "external");
  }

  if (controlPlane !== undefined) {
    const total = /^\d+$/.test(cell("machines")) ? Number(cell("machines")) : undefined;
    // A total can be per cluster, or cover the whole row as in the fleet table.
    const clusters = parseCount(row, "clusters") ?? 1;
    const isMismatch =
      total !== undefined && [1, clusters].every((count) => total !== Math.round(count * (controlPlane + workers)));
    return createCluster(controlPlane, workers, isMismatch ? "mismatch" : undefined);
  }
  if (isPods || !cell("machines")) return createCluster(assumed, workers, assumed ? "added" : "external");

  const total = number("machines", {
    integer: true,
    min: workers,
    max: workers + clusterProfileFieldMaximums.controlPlaneMachines
  });
  // Means can leave a fraction, which counts toward the workers.
  const machines = Math.floor(roundMean((total ?? workers) - workers));
  return createCluster(machines, (total ?? workers) - machines);
}
