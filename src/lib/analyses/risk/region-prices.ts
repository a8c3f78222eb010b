// Estimates how far a plan's cloud prices can be off, because some of its regions borrow the prices of another.

import {greatest, sum} from "d3-array";
import {buildLowLikelyHigh} from "../../common/engine/estimates.js";
import type {Catalog} from "../../inputs/catalog/tables.js";
import {GLOBAL_REGION} from "../../inputs/scenario/parse.js";
import {mapToPriceRegion} from "../../model/base/price-regions.js";
import {locateRegion} from "../../model/base/region-names.js";
import {getRegionCatalog} from "../../model/cost/pricing.js";
import type {UnpricedPlan} from "../../model/fleet/size-fleet.js";

type Spread = Catalog["spreads"][number];

const isInSouthAmerica = ({latitude, longitude}: {latitude: number; longitude: number}): boolean =>
  latitude < 0 && longitude < -30;

/**
 * Returns the range of a factor on all cloud prices, or `undefined` if no region borrows its prices. Each region
 * contributes its cloud's spread, weighted by its share of the plan's cloud vCPU.
 */
export function estimateBorrowedPriceSpread({scenario, bill}: UnpricedPlan, catalog: Catalog): Spread | undefined {
  const regions = scenario.regions.flatMap((region, index) => {
    const {prices: book} = getRegionCatalog(region.name, scenario, catalog);
    if (!book || book.id === "onprem") return [];

    const lines = bill.filter((line) => line.region === region.name || (!index && line.region === GLOBAL_REGION));
    const mapping = mapToPriceRegion(region, book);
    const cloudSpread = catalog.spreads.find(({id}) => id === `region-prices-${book.id}`);
    const place = locateRegion(region.priceRegion ?? region.name, book)?.location;
    const spread =
      cloudSpread && place && isInSouthAmerica(place)
        ? catalog.spreads.find(({id}) => id === "region-prices-south-america")
        : cloudSpread;
    return {vcpu: sum(lines, ({total}) => total.vcpu.plan), spread: mapping?.origin === "nearest" ? spread : undefined};
  });

  const borrowing = regions.filter(({vcpu, spread}) => vcpu && spread);
  const largest = greatest(borrowing, ({vcpu}) => vcpu)?.spread;
  if (!largest) return undefined;

  const totalVcpu = sum(regions, ({vcpu}) => vcpu);
  const weighted = buildLowLikelyHigh(
    (level) => 1 + sum(borrowing, ({vcpu, spread}) => vcpu * ((spread?.[level] ?? 1) - 1)) / totalVcpu
  );
  return {...largest, ...weighted, id: "region-prices"};
}
