// Converts the comparison by number of regions to rows for a chart.

import {applyChanges} from "../analyses/designs/candidates/settings.js";
import type {Option} from "../analyses/designs/options/rows.js";
import {getDisplayCurrency} from "../common/text/currency.js";
import {formatCount} from "../common/text/format.js";
import type {ScenarioInput} from "../inputs/scenario/fields.js";
import {hasPrice} from "./layouts.js";

/** A layout with management clusters in a number of regions. Amounts are in USD. */
export interface RegionCostRow {
  /** The number of regions that have management clusters. */
  readonly regions: number;
  /** That number in words, such as "2 regions". */
  readonly name: string;
  readonly current: boolean;
  /** Whether the fleet would have to open another region. */
  readonly addsRegion: boolean;
  readonly managementClusters: number;
  readonly upfrontUsd: number;
  readonly monthlyUsd: number;
  readonly tcoUsd: number;
  /** The TCO above that of the previous row, rounded like the difference between the displayed amounts. */
  readonly addedUsd: number | null;
  /** The longest known round trip to another region. It is 0 if all are managed locally, and NaN if none is known. */
  readonly roundTripMs: number;
  /** The largest share of the fleet that keeps running unmanaged when a region is lost, from 0 to 1. */
  readonly unmanagedShare: number;
  readonly meetsRequirements: boolean;
  /** The whole scenario of this layout, which any other function accepts. */
  readonly scenario: ScenarioInput;
}

/** Lists the options that work. */
export function toRegionCostRows(options: readonly Option[], input: ScenarioInput): RegionCostRow[] {
  const {rate} = getDisplayCurrency(input);
  const priced = options.filter(hasPrice);
  const shown = priced.map(({offer}) => Math.round(offer.design.tco * rate));
  return priced.map(({offer: {design}, ...option}, index) => ({
    regions: option.hubs.length,
    name: formatCount(option.hubs.length, "regions"),
    current: option.isCurrent,
    addsRegion: option.changes.regions !== undefined,
    managementClusters: design.managementClusters,
    upfrontUsd: design.upfront,
    monthlyUsd: design.monthly,
    tcoUsd: design.tco,
    addedUsd: index ? ((shown[index] ?? 0) - (shown[index - 1] ?? 0)) / rate : null,
    roundTripMs: option.roundTrip ? (option.roundTrip.ms ?? Number.NaN) : 0,
    unmanagedShare: option.unmanagedShare,
    meetsRequirements: option.meetsRequirements,
    scenario: structuredClone(applyChanges(input, option.changes))
  }));
}
