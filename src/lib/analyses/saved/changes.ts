// Names what differs between the result that a plan was saved with and its result today.

import {index} from "d3-array";
import {isSameData} from "../../common/engine/memoize-by-value.js";
import {formatUsdInCurrency, getDisplayCurrency} from "../../common/text/currency.js";
import {formatCount, formatList, formatNumber} from "../../common/text/format.js";
import {getRuleFraction} from "../../inputs/catalog/lookup.js";
import type {Catalog} from "../../inputs/catalog/tables.js";
import type {ScenarioInput} from "../../inputs/scenario/fields.js";
import {validateScenario} from "../../inputs/scenario/file.js";
import {omitResult, type UnsealedResult} from "../../inputs/scenario/saved-result.js";
import {findConflictBetweenScenarioFields} from "../../inputs/scenario/scenario.js";
import {getServerSpec, isCompleteServerSize} from "../../inputs/scenario/server-spec.js";
import {findConfiguration} from "../../model/cost/server-models.js";
import {type BomPlan, planBom} from "../../model/plan/bom-plan.js";
import {getPurchasedServerCount} from "../../model/plan/hardware.js";
import type {Plan} from "../../model/plan/plan.js";
import {lockHardware} from "../hardware/edits.js";
import {getPoolKey, listPoolRows, type PoolRow} from "../hardware/pool-rows.js";

export interface HardwareChanges {
  /** One sentence for each difference, such as "Saved with 8 servers; this release suggests 9." */
  readonly sentences: readonly string[];
  /** The settings that restore the saved hardware. */
  readonly lock: ScenarioInput;
}

/** The settings that `lockHardware()` writes. A record can change no others. */
const lockKeys = [
  "pools",
  "lockHardware",
  "managementClusters",
  "lockedCounts",
  "keptPlacement",
  "layout",
  "lookahead",
  "server",
  "serverCount",
  "serverSize"
];

/** Compares a plan's hardware with the recorded one. Returns `undefined` if it is the same, or none was recorded. */
export function findHardwareChanges(
  {hardware}: UnsealedResult,
  bomPlan: BomPlan,
  catalog: Catalog
): HardwareChanges | undefined {
  const lock = hardware && readLock(hardware, bomPlan.inputs);
  if (!lock || isSameData(hardware, lockHardware(bomPlan, catalog))) return undefined;

  const saved = planBom({...omitResult(bomPlan.inputs), ...lock}, catalog).ordered;
  const current = bomPlan.ordered;
  const differences = [
    compareCounts(saved.management.clusters, current.management.clusters, "management clusters"),
    lock.serverCount && compareServers(saved, current),
    ...(lock.pools ? comparePools(saved, current, catalog) : [])
  ];
  const sentences = [...new Set(differences.filter(Boolean) as string[])];
  return sentences.length ? {sentences, lock} : undefined;
}

/** Says how the TCO has changed, or returns "" if it is about the same or was not recorded. */
export function describeTcoChange(
  {tco: saved}: UnsealedResult,
  tco: number | undefined,
  input: ScenarioInput,
  catalog: Catalog
): string {
  if (saved === undefined || tco === undefined) return "";
  if (Math.abs(tco - saved) <= getRuleFraction(catalog, "costs-alike") * saved) return "";

  const format = (usd: number) => formatUsdInCurrency(Math.round(usd), getDisplayCurrency(input));
  return `Saved with a TCO of ${format(saved)}; it is now ${format(tco)}.`;
}

function readLock(hardware: Readonly<Record<string, unknown>>, input: ScenarioInput): ScenarioInput | undefined {
  try {
    const lock = validateScenario(
      Object.fromEntries(Object.entries(hardware).filter(([key]) => lockKeys.includes(key)))
    );
    // A server that the user specified can have a name and a price, which a plan file's cost omits.
    const {server: _, ...withoutServer} = lock;
    const kept = isCompleteServerSize(getServerSpec(input.server ?? [])) ? withoutServer : lock;
    return findConflictBetweenScenarioFields({...input, ...kept}) ? undefined : kept;
  } catch {
    return undefined; // The plan opens without a damaged record.
  }
}

const contrast = (saved: string, current: string): string => `Saved with ${saved}; this release suggests ${current}.`;

function compareCounts(saved: number, current: number, noun: string): string {
  return saved === current ? "" : contrast(formatCount(saved, noun), formatNumber(current));
}

function compareServers(saved: Plan, current: Plan): string {
  const count = ({provisioned}: Plan) => getPurchasedServerCount(provisioned)?.plan ?? 0;
  const getModel = ({cost}: Plan) => cost?.hosts[0]?.server ?? "";
  const describe = (planned: Plan) => `${formatCount(count(planned), "servers")} of ${describeServer(planned)}`;
  if (getModel(saved) !== getModel(current)) return contrast(describe(saved), describe(current));
  return compareCounts(count(saved), count(current), "servers");
}

function describeServer({cost, provisioned}: Plan): string {
  const {cores = 0, memoryGiB = 0} = provisioned?.orders.find(({id}) => id === "host") ?? {};
  const diskTB = findConfiguration(cost?.hosts[0]?.server ?? "")?.diskTB;
  return formatList([`${cores} cores`, `${formatNumber(memoryGiB)} GiB`, ...(diskTB ? [`${diskTB} TB`] : [])]);
}

/** Compares the pools that were recorded. */
function comparePools(saved: Plan, current: Plan, catalog: Catalog): string[] {
  const before = index(listPoolRows(saved, catalog), getPoolKey);
  const after = index(listPoolRows(current, catalog), getPoolKey);

  return [...new Set([...before.keys(), ...after.keys()])].flatMap((key) => {
    const [old, row] = [before.get(key), after.get(key)];
    if (!old) return row && !row.isInGlobalTier ? contrast(`no ${row.name} pool`, describeNodes(row)) : [];
    if (!old.chosen.count) return [];

    const isOneOfSeveral = [...before.values()].some((other) => other !== old && other.name === old.name);
    const name = isOneOfSeveral && old.location.region ? `${old.name} in ${old.location.region}` : old.name;
    const pool = `${name} on ${describeNodes(old)}`;
    if (!row) return contrast(pool, "no such pool");
    if (describeNodes(old) !== describeNodes(row)) return contrast(pool, describeNodes(row));
    const [oldDisk, disk] = [old, row].map(({diskGiB}) => `${formatNumber(Math.round(diskGiB))} GiB`);
    return oldDisk === disk ? [] : contrast(`${name} on disks of ${oldDisk}`, `${disk}`);
  });
}

function describeNodes({hardware: {count, size}}: PoolRow): string {
  return `${formatCount(count, "nodes")} of ${size.replace(/^(\d+)x([\d.]+)$/, "$1 vCPU and $2 GiB")}`;
}
