// What the model says of a fleet before the laboratory runs it: memory, time, and the flags of its configuration.

import {sum} from "d3";
import {listData, readData} from "../src/data/read-data.js";
import {loadCatalog, loadConfigTables} from "../src/lib/catalog/load.js";
import type {ConfigValue} from "../src/lib/operations/config/config-file.js";
import {apiServerSettings} from "../src/lib/operations/config/control-plane.js";
import {tunedManagers} from "../src/lib/operations/config/controllers/settings.js";
import {argumentOf, changedOf} from "../src/lib/operations/config/flags.js";
import {versionsFor} from "../src/lib/operations/config/versions.js";
import {plan} from "../src/lib/plan/plan.js";
import {constantRowOf} from "../src/lib/sizing/base/context.js";
import {takeoverTime} from "../src/lib/sizing/placement/recovery-time.js";
import {type Fleet, fleetOf} from "./capi-tables.js";

const library = await loadCatalog(readData);
const {catalog} = library;

/** Beside what the model sizes: the controller manager, and workload clusters in the provider's memory. */
const [OTHERS_GIB, OTHERS_MIB_PER_CLUSTER, OTHERS_MIB_PER_MACHINE] = [0.2, 1.9, 0.05];

/** GiB that all programs take at their peak; copies come with a restart of the API server, which ends its history. */
export function memoryFor(fleet: Fleet, areCopies: boolean): number {
  return sum(plan(fleetOf(fleet), catalog).demand.managementClusters, (demand) => {
    const apiGB = areCopies ? demand.apiServerRestartMemoryGB : demand.apiServerMemoryGB;
    const others =
      OTHERS_GIB + (OTHERS_MIB_PER_CLUSTER * fleet.clusters + OTHERS_MIB_PER_MACHINE * fleet.machines) / 1_024;
    return (apiGB.likely * 1e9) / 2 ** 30 + demand.etcdMemoryGiB.likely + demand.controllerMemoryGiB.likely + others;
  });
}

/** Seconds on two idle cores to take a fleet over, and to restart the managers that are restarted, one after the other. */
export function secondsFor(fleet: Fleet): {takeover: number; restarts: number} {
  const likely = (id: string) => constantRowOf(`takeover-${id}`, catalog).likely;
  const work = likely("seconds-per-cluster") * fleet.clusters + likely("seconds-per-machine") * fleet.machines;
  const {demand, scenario} = plan({...fleetOf(fleet), capiVersion: "v1.14"}, catalog);
  const managers = demand.managementClusters.flatMap(({controllers}) => controllers);
  return {
    takeover: takeoverTime.apply(work, likely("resyncs"), scenario.syncPeriodMin),
    restarts: sum(managers, ({restartMinutes}) => 60 * (restartMinutes?.likely ?? 0))
  };
}

/** Arguments of programs beside their usual ones. */
export type Flags = Readonly<Record<"api-server" | "core" | "kcp" | "cabpk", readonly string[]>>;

export const noFlags: Flags = {"api-server": [], core: [], kcp: [], cabpk: []};

/** What `headroom config` changes for a fleet, but for the election of a leader, which one manager has none of. */
export function plannedFlags(fleet: Fleet): Flags {
  const planned = plan({...fleetOf(fleet), capiVersion: "v1.14"}, catalog);
  const tables = loadConfigTables(readData, listData, library);
  const context = {plan: planned, catalog, tables, versions: versionsFor(planned.scenario, {}, tables)};
  const written = (values: readonly ConfigValue[]) =>
    changedOf(values)
      .map(argumentOf)
      .filter((flag) => !flag.startsWith("--leader-elect"));
  const managers = tunedManagers(context);
  const of = (name: string) => written(managers.find(({manager}) => manager === name)?.settings ?? []);
  return {"api-server": written(apiServerSettings(context)), core: of("core"), kcp: of("kcp"), cabpk: of("cabpk")};
}
