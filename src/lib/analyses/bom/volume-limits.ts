// Looks up the performance of a cloud volume and of the instance that it is attached to.

import {findRowById} from "../../inputs/catalog/lookup.js";
import type {InstanceTypeRow, VolumeTypeRow} from "../../inputs/catalog/price-schemas.js";
import type {Catalog} from "../../inputs/catalog/tables.js";
import {findMachines} from "../../model/cost/bom-costs.js";
import {getRegionCatalog} from "../../model/cost/pricing.js";
import {computeVolumeMBps} from "../../model/cost/volume-performance.js";
import type {Plan} from "../../model/plan/plan.js";

/** The sustained performance of a BOM line's cloud data disk. A figure is `null` if the price book lacks it. */
export interface CloudDiskPerformance {
  /** The volume type, or `undefined` for the instance's local disks. */
  readonly volume: VolumeTypeRow | undefined;
  readonly instance: InstanceTypeRow;
  readonly volumeIops: number | null;
  /** The throughput that the volume's price includes. */
  readonly volumeMBps: number | null;
  /** The instance's limits for all of its volumes together. */
  readonly instanceIops: number | null;
  readonly instanceMBps: number | null;
}

/** Returns the performance of a BOM line's data disk, or `undefined` if it has none or is not in a cloud. */
export function findCloudDiskPerformance(
  plan: Plan,
  catalog: Catalog,
  lineId: string
): CloudDiskPerformance | undefined {
  const machines = findMachines(plan, lineId);
  const {prices} = getRegionCatalog(machines?.region ?? "", plan.scenario, catalog);
  const instance = prices?.shapes.find((shape) => shape.instance === machines?.item);
  if (!prices || !instance || !machines?.disk) return undefined;

  const volume = findRowById(prices.volumes, `${prices.id}/${machines.disk.item}`);
  const mbps = volume && computeVolumeMBps(volume, machines.disk.iops ?? 0);
  return {
    volume,
    instance,
    volumeIops: machines.disk.iops,
    volumeMBps: mbps ? Math.round(mbps) : null,
    instanceIops: volume ? instance.volumeIops : null,
    instanceMBps: volume ? instance.volumeMBps : null
  };
}
