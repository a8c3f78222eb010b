// Reads the price tables directly from CSV, independently of the catalog loader.

import {csvParse, type DSVRowArray} from "d3";
import {readDataFile} from "../../src/data/read-data.js";
import type {Scenario} from "../../src/lib/inputs/scenario/fields.js";
import {type Decimal, decimal} from "./decimal.js";

/** The three estimates, in table order. */
export const bounds = ["low", "plan", "high"] as const;
export type Bound = (typeof bounds)[number];
export type Bounds<T> = Record<Bound, T>;

export const mapBounds = <T>(value: (bound: Bound) => T): Bounds<T> => ({
  low: value("low"),
  plan: value("plan"),
  high: value("high")
});

type Row = Record<string, string>;

const tables = new Map<string, DSVRowArray>();

function table(path: string): Row[] {
  const known = tables.get(path) ?? csvParse(readDataFile(path));
  tables.set(path, known);
  return known as Row[];
}

/** Returns a cell as a number, or null if it is empty. */
export const figure = (row: Row, column: string): number | null => (row[column] ? Number(row[column]) : null);

export const number = (row: Row, column: string): number => Number(row[column]);

/** A price or price tier, with the scenario's override applied. */
export interface Price {
  readonly id: string;
  readonly usd: Decimal;
  readonly above: number;
  readonly upTo: number;
  readonly allUpfront: boolean;
}

/** A cloud's price tables, with a scenario's overrides applied. */
export interface Tables {
  readonly priceBook: Scenario["priceBook"];
  readonly shapes: readonly Row[];
  readonly volumes: readonly Row[];
  readonly continentOf: (region: string) => string | undefined;
  /** Returns the price region of a fleet region. Global resources are in the first region. */
  readonly priceRegionOf: (name: string) => string;
  readonly instance: (region: string, item: string, term: string) => Price | undefined;
  /** Returns a service's price tiers in a region, or its global tiers if it has no regional price. */
  readonly tiers: (region: string, item: string) => readonly Price[];
}

/** Loads the tables of the scenario's price book. */
export function loadPriceTables({priceBook, prices: changed, regions: places}: Scenario): Tables {
  const rows = (name: string) => table(`prices/${priceBook}/${name}.csv`);
  const services = rows("services");
  const regions = rows("regions");
  const standard = regions.find(({isDefault}) => isDefault === "yes")?.region ?? "";
  const instances = new Map(rows("instances").map((row) => [`${row.region} ${row.item} ${row.term}`, row]));
  const known = new Map<string, readonly Price[]>();
  const priced = (row: Row): Price => ({
    id: row.id ?? "",
    usd: decimal(changed[row.id ?? ""] ?? row.usd ?? ""),
    above: number(row, "above"),
    upTo: figure(row, "upTo") ?? Number.POSITIVE_INFINITY,
    allUpfront: row.allUpfront === "yes"
  });
  return {
    priceBook,
    shapes: rows("shapes"),
    volumes: rows("volumes"),
    continentOf: (region: string) => regions.find((row) => row.region === region)?.continent,
    priceRegionOf: (name: string) =>
      (places.find((place) => place.name === name) ?? places[0])?.priceRegion ?? standard,
    instance(region: string, item: string, term: string): Price | undefined {
      const row = instances.get(`${region} ${item} ${term}`);
      return row && priced(row);
    },
    tiers(region: string, item: string): readonly Price[] {
      const key = `${region} ${item}`;
      const before = known.get(key);
      if (before) return before;
      const rowsIn = (place: string) => services.filter((row) => row.item === item && row.region === place);
      const here = rowsIn(region);
      const tiers = (here.length ? here : rowsIn("all")).map(priced).sort((a, b) => a.above - b.above);
      known.set(key, tiers);
      return tiers;
    }
  };
}

/** Splits a quantity across price tiers. */
export function inTiers<T extends Pick<Price, "above" | "upTo">>(
  tiers: readonly T[],
  quantity: number
): {tier: T; quantity: number}[] {
  return tiers
    .map((tier) => ({tier, quantity: Math.min(quantity, tier.upTo) - tier.above}))
    .filter((part) => part.quantity > 0);
}

/** Reads the low, plan and high values of a table row. */
export function readRange(path: string, id: string): Bounds<number> {
  const row = table(path).find((candidate) => candidate.id === id);
  if (!row) throw new Error(`${path} has no row ${id}`);
  return {low: number(row, "low"), plan: number(row, "likely"), high: number(row, "high")};
}

/** Returns an on-premises parameter, with the scenario's override applied. */
export function hostInput(id: string, {prices}: Scenario): number {
  return prices[`onprem/${id}`] ?? readRange("prices/onprem.csv", `onprem/${id}`).plan;
}

/** Lists the IDs of every price that a scenario can override in a cloud's price book. */
export function priceIds(cloud: string): string[] {
  const files = [`prices/${cloud}/instances.csv`, `prices/${cloud}/services.csv`, "prices/traffic.csv"];
  return files.flatMap((file) => table(file).map(({id}) => id ?? ""));
}
