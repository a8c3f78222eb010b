// Simulates the P90 of the load on each node pool, and sizes the pools for it.

import {range, sort} from "d3-array";
import type {Catalog} from "../../inputs/catalog/tables.js";
import {pickNonDefaultFields} from "../../inputs/scenario/scenario.js";
import {type CpuAndMemory, type CpuOrMemoryKey, mapCpuAndMemory} from "../../model/base/resources.js";
import {listPoolLoads} from "../../model/fleet/pool-loads.js";
import {type BomPlan, planBom} from "../../model/plan/bom-plan.js";
import {buildTraceablePlan, type Plan} from "../../model/plan/plan.js";
import {editPools, lockHardware, type PoolEdit} from "../hardware/edits.js";
import {getPoolKey, listPoolRows, type PoolRow} from "../hardware/pool-rows.js";
import {simulateOnPlannedHardware} from "./load-ranges.js";
import {defaultSimulationSettings, type SimulationSettings} from "./parameters.js";
import {samplePlanParameters} from "./risk.js";
import {type ParameterValuesPerSimulation, replaySimulation} from "./simulate.js";
import {summarizeSamples} from "./summary.js";

/** The simulated load on a plan's node pools. */
export interface PoolSimulation {
  /** The P90 of the vCPU and memory (GiB) used on each node with one node down, by `getPoolKey()`. */
  readonly p90: Readonly<Record<string, CpuAndMemory<number>>>;
  readonly settings: SimulationSettings;
  readonly draws: ParameterValuesPerSimulation;
  /** Returns a pool's load per node in every simulation. */
  readonly getLoads: (row: PoolRow, resource: CpuOrMemoryKey) => Float64Array;
}

const resources = ["vcpu", "memoryGiB"] as const;

export function simulatePoolLoads(
  planned: Plan,
  catalog: Catalog,
  settings: SimulationSettings = defaultSimulationSettings
): PoolSimulation {
  const draws = samplePlanParameters(planned, catalog, settings);
  const columns = simulateOnPlannedHardware(planned, catalog, draws, (resolved) =>
    Object.fromEntries(
      listPoolLoads(resolved).flatMap((load) => {
        const key = getPoolKey({location: {pool: load.role, environment: load.environment, region: load.region}});
        return resources.map((resource) => [`${key} ${resource}`, load[resource].plan]);
      })
    )
  );

  const getLoads: PoolSimulation["getLoads"] = (row, resource) =>
    columns.get(`${getPoolKey(row)} ${resource}`) ?? new Float64Array();
  const p90 = listPoolRows(planned, catalog).map((row) => [
    getPoolKey(row),
    mapCpuAndMemory((resource) => summarizeSamples(getLoads(row, resource))?.p90 ?? row.usage[resource].used)
  ]);
  return {p90: Object.fromEntries(p90), settings, draws, getLoads};
}

/**
 * Lists the edits that enlarge each pool whose P90 exceeds its nodes. More nodes do not divide every load, so another
 * simulation can be at the P90 of an enlarged pool. The enlarged pools are therefore checked once more.
 */
export function sizeForP90(bomPlan: BomPlan, catalog: Catalog, simulation: PoolSimulation): PoolEdit[] {
  const edits = enlargeOverloadedPools(bomPlan, catalog, simulation);
  if (!edits.length) return edits;

  const pools = editPools(bomPlan.ordered, catalog, edits);
  const sized = planBom({...pickNonDefaultFields(bomPlan.inputs, catalog), pools}, catalog);
  const corrections = enlargeOverloadedPools(
    sized,
    catalog,
    simulatePoolLoads(sized.ordered, catalog, simulation.settings)
  );
  return edits.map(([row, hardware]) => [
    row,
    corrections.find(([other]) => getPoolKey(other) === getPoolKey(row))?.[1] ?? hardware
  ]);
}

/** Gives each overloaded pool the hardware that the plan would give it in the simulation at its P90, with headroom. */
function enlargeOverloadedPools(bomPlan: BomPlan, catalog: Catalog, simulation: PoolSimulation): PoolEdit[] {
  return listPoolRows(bomPlan.ordered, catalog).flatMap((row): PoolEdit[] => {
    let enlarged = row;
    for (const resource of resources) {
      const p90 = simulation.p90[getPoolKey(row)]?.[resource] ?? 0;
      if (p90 <= row.usage[resource].nodeSize) continue;

      const loads = simulation.getLoads(row, resource);
      const atOrAboveP90 = sort(
        range(loads.length).filter((draw) => (loads[draw] as number) >= p90),
        (draw) => loads[draw]
      );
      enlarged = enlargePool(enlarged, bomPlan, catalog, simulation.draws, atOrAboveP90[0] ?? 0);
      // A control plane's load includes per-node pods that its sizing rule omits, so it can grow only above the P90.
      if (isUnchanged(enlarged, row))
        enlarged = enlargePool(row, bomPlan, catalog, simulation.draws, atOrAboveP90[atOrAboveP90.length >> 1] ?? 0);
    }

    const {count, size} = enlarged.hardware;
    return isUnchanged(enlarged, row) ? [] : [[row, {count, size}]];
  });
}

const isUnchanged = ({hardware}: PoolRow, original: PoolRow): boolean =>
  hardware.count === original.hardware.count && hardware.size === original.hardware.size;

/** Returns a pool after it has grown to carry its load in one simulation. The lock keeps its pods where they are. */
function enlargePool(
  row: PoolRow,
  bomPlan: BomPlan,
  catalog: Catalog,
  draws: ParameterValuesPerSimulation,
  draw: number
): PoolRow {
  const planned = bomPlan.ordered;
  const edits = listPoolRows(planned, catalog).map(
    (other): PoolEdit => [other, getPoolKey(other) === getPoolKey(row) ? row.hardware : other.hardware]
  );
  const locked = {
    ...pickNonDefaultFields(planned.scenario, catalog),
    ...lockHardware(bomPlan, catalog),
    pools: editPools(planned, catalog, edits)
  };
  const rows = replaySimulation(locked, catalog, draws, draw, (scenario) =>
    listPoolRows(buildTraceablePlan(scenario, catalog, {enlargesChosenPools: true}) as Plan, catalog)
  );
  return rows.find((other) => getPoolKey(other) === getPoolKey(row)) ?? row;
}
