// Defines what a price book contains, which price books exist, and the checks for outdated or inconsistent prices.

import {group} from "d3-array";
import type {
  CostAssumptionRow,
  FamilyRateRow,
  InstanceTypeRow,
  PriceRegionRow,
  PriceRow,
  UnpricedRegionRow,
  VolumeTypeRow
} from "./price-schemas.js";

/**
 * The display names of the price books, as in "the AWS price book" or "the on-premises price book". To add a cloud, add
 * an entry here and a folder with the same name in data/prices.
 */
export const priceBookLabels = {
  onprem: "on-premises",
  aws: "AWS",
  gcp: "Google Cloud",
  azure: "Azure",
  hetzner: "Hetzner",
  oci: "Oracle Cloud"
} as const satisfies Readonly<Record<string, string>>;
/** The display names of the cloud commitment terms. */
export const cloudCommitmentTermLabels = {
  "on-demand": "on demand",
  "1yr": "1-year commitment",
  "3yr": "3-year commitment"
} as const;

export type PriceBookId = keyof typeof priceBookLabels;
export type CloudProvider = Exclude<PriceBookId, "onprem">;

export const priceBookIds = Object.keys(priceBookLabels) as [PriceBookId, ...PriceBookId[]];
export const cloudProviders = priceBookIds.filter((id): id is CloudProvider => id !== "onprem");

/** The clouds whose public price list `headroom prices` can read. */
export const cloudsWithPublicPriceList = ["aws", "gcp", "azure"] as const satisfies readonly CloudProvider[];
export type CloudWithPublicPriceList = (typeof cloudsWithPublicPriceList)[number];

/** Returns the ID of a provider's cloud price book, or of the on-premises price book if the provider has none. */
export function getProviderPriceBookId(provider: string): PriceBookId {
  return cloudProviders.find((cloud) => cloud === provider) ?? "onprem";
}

/** The smallest value that users may enter for each on-premises cost input that must not be 0, such as core count. */
export const onPremCostInputMinimums: Readonly<Record<string, number>> = {
  "onprem/cores": 1,
  "onprem/memory-gib": 1,
  "onprem/disk-tb": 0.1,
  "onprem/disk-iops": 1,
  "onprem/fill-limit": 0.01,
  "onprem/threads-per-core": 1,
  "onprem/amortisation-months": 1,
  "onprem/hosts-in-cluster": 1,
  "onprem/vms-per-rule": 1,
  "onprem/parts/cores-per-socket": 1,
  "onprem/replication-factor": 1,
  "onprem/overcommit": 0.1,
  "onprem/overcommit-etcd": 0.1,
  "onprem/pue": 1
};

/** The IDs of the cost inputs that are fractions from 0 to 1, so that 10% is 0.1. */
export const fractionalCostInputIds: readonly string[] = [
  "onprem/support-rate",
  "onprem/fill-limit",
  "onprem/utilisation",
  "traffic/queried-share"
];

/**
 * A price book holds the prices of one cloud, or of on-premises hardware. The on-premises price book has rows only in
 * `host` and `traffic`.
 */
export interface PriceBook {
  readonly id: PriceBookId;
  /** The name of a price book that the user imported. It is empty for a built-in book. */
  readonly customName: string;
  /** A 12-digit hash of the book's tables. For an imported book, "+" and an 8-digit hash of the file follow. */
  readonly version: string;
  /** The built-in book that an imported book changes. */
  readonly builtIn?: PriceBook;
  readonly regions: readonly PriceRegionRow[];
  /** The regions of all other clouds, used to map a region from another cloud to the nearest one in this price book. */
  readonly places?: readonly PriceRegionRow[];
  /** The regions of all clouds that have no built-in prices. */
  readonly unpricedRegions?: readonly UnpricedRegionRow[];
  readonly shapes: readonly InstanceTypeRow[];
  readonly volumes: readonly VolumeTypeRow[];
  /** The on-demand rates from which most instance prices are derived. */
  readonly rates: readonly FamilyRateRow[];
  /** The instance prices that are not derived. To read any price, use regional-prices.ts. */
  readonly instances: readonly PriceRow[];
  /** The prices of volumes, object storage, data transfer and managed control planes. */
  readonly services: readonly PriceRow[];
  /** The inputs from which the cost of an on-premises server is calculated. Cloud price books have none. */
  readonly host: readonly CostAssumptionRow[];

  /** The parameters for estimating the fleet's traffic between regions. */
  readonly traffic: readonly CostAssumptionRow[];
}

export const priceTableNames = [
  "regions",
  "shapes",
  "volumes",
  "rates",
  "instances",
  "services",
  "host",
  "traffic"
] as const;
export type PriceTableName = (typeof priceTableNames)[number];

/** Returns the region whose prices apply if the scenario names none. The on-premises book has no regions. */
export const getDefaultRegion = ({regions}: Pick<PriceBook, "regions">): PriceRegionRow | undefined =>
  regions.find(({isDefault}) => isDefault) ?? regions[0];

export const UNPRICED_REGIONS_FILE = "prices/unpriced-regions.csv";

/** Returns the path of a price book's table, relative to data/. */
export function getPriceTablePath(book: PriceBookId, table: PriceTableName): string {
  if (table === "traffic") return "prices/traffic.csv";
  return table === "host" ? "prices/onprem.csv" : `prices/${book}/${table}.csv`;
}

/** Returns the ID and date of every price that is undated or more than a year old. */
export function findStalePrices(
  {rates, instances, services}: PriceBook,
  today: string
): Pick<PriceRow, "id" | "asOf">[] {
  return [...rates, ...instances, ...services]
    .filter(({asOf}) => isPriceStale(asOf, today))
    .map(({id, asOf}) => ({id, asOf}));
}

/** Returns whether a price is undated or more than a year older than `today`. Both dates are ISO dates. */
export function isPriceStale(asOf: string | null, today: string): boolean {
  return asOf === null || asOf < `${Number(today.slice(0, 4)) - 1}${today.slice(4)}`;
}

/** A volume discount price tier whose upper bound does not match the start of the next price tier. */
export interface PriceTierGapOrOverlap extends Pick<PriceRow, "id" | "upTo"> {
  /** The correct value of `upTo`, or `null` for the last price tier, which must have no upper bound. */
  readonly due: number | null;
}

/** Finds the price tiers that leave a gap, overlap the next price tier, or come last but have an upper bound. */
export function findPriceTierGapsAndOverlaps(rows: readonly PriceRow[]): PriceTierGapOrOverlap[] {
  return [...group(rows, ({region, item, term}) => `${region} ${item} ${term}`).values()].flatMap((tiers) => {
    const sorted = [...tiers].sort((a, b) => a.above - b.above);
    return sorted
      .map(({id, upTo}, index) => ({id, upTo, due: sorted[index + 1]?.above ?? null}))
      .filter(({upTo, due}) => upTo !== due);
  });
}
