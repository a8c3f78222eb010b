// Defines the Excel file's storage and network sheets, for the BOM and for the end of the forecast.

import {
  describeGoverningEtcdTarget,
  findScalingGuideDiskTargets,
  isComparedWithScalingGuide,
  type ScalingGuideDiskTargets,
  selectThroughputField
} from "../analyses/bom/disk-targets.js";
import {endpointItemNames, listEndpointRows} from "../analyses/bom/endpoints.js";
import {listNetworkRows, type NetworkRow} from "../analyses/bom/network.js";
import {type EtcdDiskTargets, getEtcdDiskTargets} from "../analyses/bom/prerequisites.js";
import {listVolumeRows, storageClassNames, type VolumeRow} from "../analyses/bom/storage.js";
import type {GrowthForecast} from "../analyses/growth/forecast.js";
import type {Currency} from "../common/text/currency.js";
import type {Catalog} from "../inputs/catalog/tables.js";
import {roundUpQuantity} from "../model/cost/disk-size.js";
import {type BomPlan, withoutOrder} from "../model/plan/bom-plan.js";
import {findSizedDate} from "../notices/summary.js";
import type {SpreadsheetTableDefinition} from "./sheet.js";

/** The plan for the fleet on one ISO date. */
export interface DatedPlan {
  readonly period: "Today" | "First order" | "End of forecast";
  readonly date: string;
  readonly bomPlan: BomPlan;
}

type Dated<Row> = Row & Omit<DatedPlan, "bomPlan">;

/** Returns the BOM's plan and the plan of a forecast's last month. */
export function listPlansToExport({bomPlan, growth, months}: GrowthForecast): DatedPlan[] {
  const end = months
    .slice(-1)
    .map((last): DatedPlan => ({period: "End of forecast", date: last.fleet.date, bomPlan: withoutOrder(last.plan)}));
  const date = findSizedDate(bomPlan, growth.today);
  return [{period: date ? "First order" : "Today", date: date ?? growth.today, bomPlan}, ...end];
}

interface StorageSheetRow extends Dated<VolumeRow>, EtcdDiskTargets {
  readonly minWriteMBps: number | null | undefined;
  readonly guide?: ScalingGuideDiskTargets | undefined;
  readonly governingTarget?: string;
}

export function listDatedStorageRows(plans: readonly DatedPlan[], catalog: Catalog): StorageSheetRow[] {
  return plans.flatMap(({bomPlan, ...date}) => {
    const plan = bomPlan.ordered;
    const etcd = {
      guide: isComparedWithScalingGuide(plan) ? findScalingGuideDiskTargets(bomPlan.today.tier.id, catalog) : undefined,
      governingTarget: describeGoverningEtcdTarget(plan)
    };
    return listVolumeRows(plan, catalog).map((row) => ({
      ...date,
      ...row,
      minWriteMBps: row.line?.[selectThroughputField(row.line)],
      ...(row.line && getEtcdDiskTargets([row.line], plan)),
      ...(row.line?.hostsEtcd && etcd)
    }));
  });
}

export const storageSheet: SpreadsheetTableDefinition<StorageSheetRow> = {
  columns: {
    Period: (row) => row.period,
    Date: (row) => row.date,
    Region: (row) => row.region,
    "Storage class": (row) => storageClassNames[row.storageClass],
    "Volume type": (row) => row.volumeType,
    Disks: (row) => row.disks,
    "Disk capacity (GiB)": (row) => row.diskGiB,
    "Object storage (TB)": ({objectTB}) => objectTB && roundUpQuantity(objectTB),
    "Peak read IOPS": (row) => row.readIops,
    "Peak write IOPS": (row) => row.writeIops,
    "Average GET/s": (row) => row.getsPerSecond,
    "Average PUT/s": (row) => row.putsPerSecond,
    "Block size (kB)": (row) => row.blockKB,
    "Peak read (MB/s)": (row) => row.readMBps,
    "Peak write (MB/s)": (row) => row.writeMBps,
    "Min. write IOPS per disk": (row) => row.minIopsPerDisk,
    "Max. p99 write latency (ms)": (row) => row.maxLatencyMs,
    "Min. etcd sequential IOPS": (row) => row.sequentialIops,
    "Min. etcd throughput (MB/s)": (row) => row.throughputMBps,
    Volume: (row) => row.name,
    "Size per disk (GiB)": ({disks, diskGiB}) => disks && diskGiB && diskGiB / disks,
    "Min. write MB/s per disk": (row) => row.minWriteMBps,
    "NKP guide min. IOPS": (row) => row.guide?.iops?.value,
    "NKP guide max. p99 latency (ms)": (row) => row.guide?.latency?.value,
    "Governing etcd target": (row) => row.governingTarget
  },
  numberFormats: {
    Disks: "whole",
    "Disk capacity (GiB)": "whole",
    "Object storage (TB)": "tenths",
    "Peak read IOPS": "whole",
    "Peak write IOPS": "whole",
    "Average GET/s": "rate",
    "Average PUT/s": "rate",
    "Block size (kB)": "whole",
    "Peak read (MB/s)": "rate",
    "Peak write (MB/s)": "rate",
    "Min. write IOPS per disk": "whole"
  }
};

/** A link with its bandwidth, or a network resource with its quantity and monthly cost in USD. */
interface NetworkSheetRow extends Partial<NetworkRow> {
  readonly type: string;
  readonly count?: number;
  readonly monthly?: number | null;
}

export function listDatedNetworkRows(plans: readonly DatedPlan[], catalog: Catalog): Dated<NetworkSheetRow>[] {
  return plans.flatMap(({bomPlan: {ordered: plan}, ...date}) => [
    ...listNetworkRows(plan, catalog).map((row) => ({...date, ...row, type: "Link"})),
    ...listEndpointRows(plan, catalog).map(({item, purpose, region, count, monthly}) => ({
      ...date,
      type: endpointItemNames[item],
      link: purpose,
      from: region,
      count,
      monthly
    }))
  ]);
}

export function defineNetworkSheet({code, rate}: Currency): SpreadsheetTableDefinition<Dated<NetworkSheetRow>> {
  const monthly = `Monthly (${code})`;
  return {
    columns: {
      Period: (row) => row.period,
      Date: (row) => row.date,
      Type: (row) => row.type,
      Name: (row) => row.link,
      Region: (row) => row.from,
      "To region": (row) => row.to,
      Traffic: (row) => row.traffic,
      "Average (Mbit/s)": (row) => row.averageMbps,
      "Peak (Mbit/s)": (row) => row.peakMbps,
      "Max. RTT (ms)": (row) => row.maxRttMs,
      Quantity: (row) => row.count,
      [monthly]: (row) => row.monthly && row.monthly * rate,
      "Expected RTT (ms)": ({rttMs}) => rttMs && Math.ceil(rttMs)
    },
    numberFormats: {"Average (Mbit/s)": "rate", "Peak (Mbit/s)": "rate", Quantity: "whole", [monthly]: "usd"}
  };
}
