// Lists and prices what a plan runs in a cloud. Object storage and data transfer are billed by usage, and not ordered.

import {groups, index, sum} from "d3-array";
import {HOURS_PER_MONTH} from "../../../common/engine/common-formulas.js";
import {formatNumber, upperFirst} from "../../../common/text/format.js";
import type {PlanBomLine} from "../../../model/base/bill.js";
import {getHostRegion} from "../../../model/base/host-region.js";
import {findPriceRegionMapping, getCloudRegionToDeployIn} from "../../../model/base/price-regions.js";
import type {CostLineItem} from "../../../model/cost/cost.js";
import {getCostItemLabel} from "../../../model/cost/pricing.js";
import type {VmsProvisionedForBomLine} from "../../../model/cost/purchase-summary.js";
import {isOwnedPool} from "../../../model/design/design.js";
import type {Plan} from "../../../model/plan/plan.js";
import {endpointItemNames} from "../../bom/endpoints.js";
import {type Holding, identifyLine, mergeHoldings, type Product} from "./item.js";

/** The quantity of a product that one BOM line uses, and its monthly payment in USD. */
interface Usage {
  readonly product: Product;
  readonly quantity: number;
  readonly monthly: number;
}

/** Lists a plan's instances, volume capacity and hourly services in each region. */
export function listCloudHoldings(plan: Plan): Holding[] {
  const lines = plan.cost?.lines ?? [];
  const linesByBomLine = new Map(groups(lines, ({lineId}) => lineId));
  const bill = index(plan.bill, ({id}) => id);
  const owned = plan.bill.filter(isOwnedPool).map(({id}) => id);
  const pools = plan.provisioned?.lines.filter(({hosts, lineId}) => hosts === null && !owned.includes(lineId)) ?? [];

  const usages = [
    ...pools.map((pool) =>
      getInstanceUsage(pool, bill.get(pool.lineId) as PlanBomLine, linesByBomLine.get(pool.lineId) ?? [], plan)
    ),
    ...pools.flatMap((pool) => listVolumeUsages(pool, linesByBomLine.get(pool.lineId) ?? [], plan)),
    ...lines.filter(({kind, unit}) => unit === "h" && kind !== "compute").map((line) => getServiceUsage(line, plan))
  ];

  return mergeHoldings(
    usages.map(({product, quantity, monthly}) => ({product, quantity, unitMonthly: quantity && monthly / quantity}))
  );
}

/** A prepaid line has no monthly payment. Its prepayment is listed as a commitment. */
const sumMonthly = (lines: readonly CostLineItem[]): number =>
  sum(lines, ({upfront, month}) => (upfront ? 0 : month.plan));

export function locateInCloud(lineRegion: string, {scenario, cost}: Plan): Pick<Product, "region" | "cloudRegion"> {
  const region = getHostRegion(lineRegion, scenario);
  const place = findPriceRegionMapping(cost?.places ?? [], region);
  return {region, cloudRegion: place ? getCloudRegionToDeployIn(place) : region};
}

function getInstanceUsage(
  pool: VmsProvisionedForBomLine,
  line: PlanBomLine,
  lines: readonly CostLineItem[],
  plan: Plan
): Usage {
  const size = {vcpu: pool.vcpu.plan, memoryGiB: pool.memoryGiB.plan};
  const specification = `${formatNumber(size.vcpu)} vCPU, ${formatNumber(size.memoryGiB)} GiB RAM`;
  return {
    product: {
      kind: "instance",
      name: pool.item,
      specification,
      ...locateInCloud(pool.region, plan),
      unit: "instances",
      size,
      ...identifyLine(line)
    },
    quantity: pool.count.plan,
    monthly: sumMonthly(lines.filter(({kind}) => kind === "compute"))
  };
}

/** Volumes can be enlarged in place, so they are ordered by capacity. Their price includes provisioned performance. */
function listVolumeUsages(pool: VmsProvisionedForBomLine, lines: readonly CostLineItem[], plan: Plan): Usage[] {
  const {disk, systemDisk, lineId} = pool;
  const disks = [
    ...(disk ? [{type: disk.item, sizeGiB: disk.sizeGiB.plan, isBootDisk: false}] : []),
    ...(systemDisk ? [{type: systemDisk.item, sizeGiB: systemDisk.sizeGiB, isBootDisk: true}] : [])
  ];

  return disks
    .filter(({type}) => type !== "local")
    .map(({type, sizeGiB, isBootDisk}) => ({
      product: {
        kind: "volume",
        name: `${type} volumes`,
        specification: "",
        ...locateInCloud(pool.region, plan),
        unit: "GiB"
      },
      quantity: pool.count.plan * sizeGiB,
      monthly: sumMonthly(
        lines.filter(({kind, id}) => kind === "block" && id.startsWith(`${lineId}/system`) === isBootDisk)
      )
    }));
}

export function getServiceUsage(line: CostLineItem, plan: Plan): Usage {
  const [, endpointName] = Object.entries(endpointItemNames).find(([item]) => line.item === `network/${item}`) ?? [];
  const name = endpointName ?? upperFirst(getCostItemLabel(line.item));
  return {
    product: {kind: "service", name, specification: "", ...locateInCloud(line.region, plan), unit: ""},
    quantity: Math.round(line.quantity.plan / HOURS_PER_MONTH),
    monthly: sumMonthly([line])
  };
}

/** Returns whether a plan runs on cloud instances, which can be added and returned in any month. */
export const rentsInstances = ({cost}: Plan): boolean => cost !== undefined && cost.priceBook !== "onprem";

/** Returns the vCPU and memory that a hybrid plan rents in clouds next to its hosts. Both are 0 for any other plan. */
export function sumRentedAlongside({cost, provisioned}: Plan): {vcpu: number; memoryGiB: number} {
  const rented = cost?.priceBook === "onprem" ? (provisioned?.lines.filter(({hosts}) => !hosts) ?? []) : [];
  const total = (key: "vcpu" | "memoryGiB") => sum(rented, (line) => line.count.plan * line[key].plan);
  return {vcpu: total("vcpu"), memoryGiB: total("memoryGiB")};
}
