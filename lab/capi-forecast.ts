// Uses the model to predict the memory, duration and tuned flags of a lab run before it starts.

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

// The model does not size the controller manager or the in-memory workload clusters, so their memory is added.
const OVERHEAD_GIB = 0.2;
const OVERHEAD_MIB_PER_CLUSTER = 1.9;
const OVERHEAD_MIB_PER_MACHINE = 0.05;

/**
 * Estimates the peak memory of all lab processes in GiB. Copying clusters restarts the API server, which lowers its
 * peak.
 */
export function memoryFor(fleet: Fleet, areCopies: boolean): number {
  return sum(plan(fleetOf(fleet), catalog).demand.managementClusters, (demand) => {
    const apiGB = areCopies ? demand.apiServerRestartMemoryGB : demand.apiServerMemoryGB;
    const overheadGiB =
      OVERHEAD_GIB + (OVERHEAD_MIB_PER_CLUSTER * fleet.clusters + OVERHEAD_MIB_PER_MACHINE * fleet.machines) / 1_024;
    return (
      (apiGB.likely * 1e9) / 2 ** 30 + demand.etcdMemoryGiB.likely + demand.controllerMemoryGiB.likely + overheadGiB
    );
  });
}

/** Estimates the seconds that two idle cores need to take over a copied fleet, and to restart the managers in turn. */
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

/** Each lab component is started with these flags in addition to its defaults. */
export type Flags = Readonly<Record<"api-server" | "core" | "kcp" | "cabpk", readonly string[]>>;

export const noFlags: Flags = {"api-server": [], core: [], kcp: [], cabpk: []};

/**
 * Returns the flags that `headroom config` changes for a fleet, except leader election, which one replica does not use.
 */
export function plannedFlags(fleet: Fleet): Flags {
  const planned = plan({...fleetOf(fleet), capiVersion: "v1.14"}, catalog);
  const tables = loadConfigTables(readData, listData, library);
  const context = {plan: planned, catalog, tables, versions: versionsFor(planned.scenario, {}, tables)};

  const formatChanged = (values: readonly ConfigValue[]) =>
    changedOf(values)
      .map(argumentOf)
      .filter((flag) => !flag.startsWith("--leader-elect"));
  const managers = tunedManagers(context);
  const managerFlags = (name: string) => formatChanged(managers.find(({manager}) => manager === name)?.settings ?? []);
  return {
    "api-server": formatChanged(apiServerSettings(context)),
    core: managerFlags("core"),
    kcp: managerFlags("kcp"),
    cabpk: managerFlags("cabpk")
  };
}
