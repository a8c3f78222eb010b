// Lists the node sizes that the user can choose for a pool.

import {sort} from "d3-array";
import {formatNumber} from "../../common/text/format.js";
import type {Catalog} from "../../inputs/catalog/tables.js";
import type {Scenario} from "../../inputs/scenario/fields.js";
import type {NodeShape} from "../../inputs/scenario/vm-sizes.js";
import {formatNodeShape, listCustomVmSizes, standardVmSizes} from "../../inputs/scenario/vm-sizes.js";
import {findPriceRegion} from "../../model/base/price-regions.js";
import {getCloudRegionOfferings} from "../../model/cost/instances.js";
import {getRegionCatalog} from "../../model/cost/pricing.js";

export interface NodeSizeOption {
  /** The size as a pool choice names it, such as "8x32" or "m6i.2xlarge". */
  readonly value: string;
  readonly label: string;
  /** The price of one node, without its disks on a cloud. It is `undefined` if the size has no price of its own. */
  readonly usdPerMonth: number | undefined;
}

export const describeNodeShape = ({vcpu, memoryGiB}: NodeShape): string =>
  `${formatNumber(vcpu)} vCPU, ${formatNumber(memoryGiB)} GiB`;

/** Lists the user's VM sizes, or else the allowed instance types on a cloud and the standard sizes on premises. */
export function listNodeSizeOptions(region: string, scenario: Scenario, catalog: Catalog): NodeSizeOption[] {
  const book = getRegionCatalog(region, scenario, catalog).prices;
  const priceRegion = book && book.id !== "onprem" ? findPriceRegion(region, {book, scenario}) : undefined;
  const bySize = <Size extends NodeShape>(sizes: readonly Size[]) =>
    sort(
      sizes,
      ({vcpu}) => vcpu,
      ({memoryGiB}) => memoryGiB
    );
  if (book && priceRegion) {
    const {offers} = getCloudRegionOfferings(book, priceRegion, scenario);
    return bySize(offers.map(({shape, usdPerMonth}) => ({...shape, usdPerMonth}))).map((type) => ({
      value: type.instance,
      label: `${type.instance} (${describeNodeShape(type)})`,
      usdPerMonth: type.usdPerMonth
    }));
  }

  const custom = listCustomVmSizes(scenario.vmSizes);
  return bySize(custom.length ? custom : standardVmSizes).map((size) => ({
    value: formatNodeShape(size),
    label: size.name ? `${size.name} (${describeNodeShape(size)})` : describeNodeShape(size),
    usdPerMonth: size.usdPerMonth
  }));
}
