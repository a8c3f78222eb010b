import type {Catalog} from "../catalog/tables.js";
import {cents, fractionOf, product, sum} from "../engine/common-formulas.js";
import {fixedRange, type Range} from "../engine/estimates.js";
import {type Formula, formula} from "../engine/formula.js";
import {memoize} from "../engine/memoize.js";
import {branchOn, figure, fromScenario, type Value} from "../engine/value.js";
import {
  type CostLineValues,
  costInput,
  hostInput,
  inputRow,
  itemName,
  ownSource,
  type Pricing,
  pricedLine
} from "./pricing.js";

export type Host = ReturnType<typeof hostOf>;

/** What differs between the sizes of servers in a price book; all else is the same for all of them. */
const sizedInputs = ["server-usd", "cores", "memory-gib", "disk-tb"] as const;

/**
 * An input of a server: of the size that is named, such as one-socket, or of the first one, whose inputs have no name of a
 * size in their ids.
 */
export function serverInput(name: string, size: string, pricing: Pricing): Value {
  const isSized = size !== "" && sizedInputs.some((one) => one === name);
  return costInput(`onprem/${isSized ? `${size}/` : ""}${name}`, pricing);
}

/**
 * The sizes of servers that can be bought. Whoever says what theirs costs or has buys that one, and whoever has some buys
 * more of the same.
 */
export function serverSizes({book, scenario}: Pricing): readonly string[] {
  if (book.server !== undefined) return [book.server];
  const isOwn = sizedInputs.some((name) => {
    const id = `onprem/${name}`;
    return (
      Object.hasOwn(scenario.prices, id) || book.host.some((row) => row.id === id && row.source === ownSource.source)
    );
  });
  if (isOwn) return [""];
  const prices = book.host.filter(({id}) => id.endsWith("/server-usd"));
  return prices.map(({id}) => id.split("/").slice(1, -1).join());
}

/** The tables for whoever has servers of a size and buys more of the same; made once for each size. */
export const withServer = memoize((server: string | undefined, catalog: Catalog): Catalog => {
  const {prices} = catalog;
  if (server === undefined || !prices) return catalog;
  return {...catalog, prices: {...prices, server}};
});

const leftOver = formula("max(0, {total} − {storage controller} − {hypervisor})");

/** What disks hold of data, of which each block is there several times; a block is there at least once. */
const usableDisk = formula("{raw TB} × 1000 / max(1, {replicas}) × {maximum fill ratio}");

/** Average power of a host in W. Source: coefficients of Cloud Carbon Footprint, put together by us. */
const hostWatts = formula(
  "{cores} × {threads per core} × ({idle W} + min(1, {CPU utilization}) × ({busy W} − {idle W})) + {GiB} × {W/GiB} + {TB} × {W/TB}"
);

/** A host as the price book's inputs describe it, with hard drives for object storage where it is to have some. */
export function hostOf(pricing: Pricing, size = "", hasDrives = false) {
  const from = (label: string, unit: string, rule: Formula, ...names: string[]) =>
    figure(label, unit, rule, ...names.map((name) => serverInput(name, size, pricing)));
  const left = (what: string, unit: string, name: string) =>
    from(`${what} available to VMs per host`, unit, leftOver, name, `cvm-${name}`, `host-reserve-${name}`);
  return {
    cores: left("Cores", "cores", "cores"),
    memoryGiB: left("Memory", "GiB", "memory-gib"),
    diskGB: from("Usable disk per host", "GB", usableDisk, "disk-tb", "replication-factor", "fill-limit"),
    drivesGB: hasDrives
      ? from("Usable hard drive capacity per host", "GB", usableDisk, "drives-tb", "replication-factor", "fill-limit")
      : fromScenario("hosts", "Hard drive capacity per host", "GB", 0),
    iops: costInput("onprem/disk-iops", pricing),
    watts: from("Power draw per host", "W", hostWatts, ...processorInputs, ...otherInputs)
  };
}

const processorInputs = ["cores", "threads-per-core", "watts-idle-per-thread", "utilisation", "watts-full-per-thread"];
const otherInputs = ["memory-gib", "watts-per-gib", "disk-tb", "watts-per-tb"];

interface Equipment {
  readonly price: Value;
  readonly watts: Value;
  /** In a year, as a share of the price. */
  readonly support: Value;
}

export function drivesOf(pricing: Pricing): Equipment {
  const input = (name: string) => hostInput(name, pricing);
  const watts = figure("Hard drive power draw per server", "W")`
    {TB}${input("drives-tb")} × {W/TB}${input("watts-per-drives-tb")}`;
  return {price: input("drives-usd"), watts, support: input("support-rate")};
}

/** Support in a year as a share of a server's price; nothing where that has it in it, unless somebody says what it costs. */
function supportRate(size: string, pricing: Pricing): Value {
  const [, usual] = inputRow("onprem/support-rate", pricing.book);
  const own = `onprem/${size}/support-rate`;
  const isSaid = Object.hasOwn(pricing.scenario.prices, usual.id) || usual.source === ownSource.source;
  return costInput(!isSaid && pricing.book.host.some(({id}) => id === own) ? own : usual.id, pricing);
}

const yearlyShare = formula("{price} × {annual rate} / 12");

export function hostMonth(host: Host, size: string, pricing: Pricing): Value {
  const input = (name: string) => serverInput(name, size, pricing);
  const rate = input("licence-usd-per-core");
  const licences = figure("Licenses per month", "USD/month", yearlyShare, input("cores"), rate);
  const support = supportRate(size, pricing);
  return monthOf("Host cost", {price: input("server-usd"), watts: host.watts, support}, pricing, licences);
}

/** The part of a host's month that is its price, which is paid when it is bought. */
export function priceInMonth(pricing: Pricing): Value {
  const [price, months] = [serverInput("server-usd", "", pricing), costInput("onprem/amortisation-months", pricing)];
  const share = figure("Depreciation per month", "USD/month", monthlyDepreciation, price, months);
  return figure("Depreciation share of host cost", "ratio", fractionOf, share, hostMonth(hostOf(pricing), "", pricing));
}

export function drivesMonth(pricing: Pricing): Value {
  return monthOf("Hard drive cost", drivesOf(pricing), pricing);
}

/** A price in parts of a month; less than a month is no time to pay off. */
const monthlyDepreciation = formula("{price} / max(1, {depreciation months})");

const kilowatts = formula("{hosts} × {W per host} / 1000");

const kilowattHours = formula("{hosts} × {W per host} / 1000 × 730 × {PUE}");

function monthOf(name: string, {price, watts, support}: Equipment, pricing: Pricing, ...more: Value[]): Value {
  const input = (id: string) => hostInput(id, pricing);
  const usd = (what: string, rule: Formula, ...terms: Value[]) =>
    figure(`${what} per month`, "USD/month", rule, ...terms);
  const one = fromScenario("hosts", "One host", "hosts", 1);
  const energy = figure("Energy per month", "kWh", kilowattHours, one, watts, input("pue"));
  return usd(
    name,
    sum,
    usd("Depreciation", monthlyDepreciation, price, input("amortisation-months")),
    usd("Support", yearlyShare, price, support),
    ...more,
    usd("Electricity", product, energy, input("usd-per-kwh")),
    usd("Rack space", product, figure("Power", "kW", kilowatts, one, watts), input("usd-per-kw-month"))
  );
}

/** Where equipment stands; `place` counts the fleet's regions from 1. */
type Site = {readonly place: number; readonly region: string};

export function serverLines(
  site: Site,
  hosts: Range<Value>,
  {size, watts}: Host & {readonly size: string},
  pricing: Pricing
): CostLineValues[] {
  const input = (name: string) => serverInput(name, size, pricing);
  const rate = input("licence-usd-per-core");
  const licence = figure("Monthly license cost per server", "USD/host-month", yearlyShare, input("cores"), rate);
  const on = {kind: "licence", item: "Licences", priced: "licence-usd-per-core", unit: "host-month"} as const;
  const licences = {...on, id: `region${site.place}/licence`, region: site.region};
  const hasLicence = branchOn((usd) => usd > 0, licence);
  const priced = size ? `${size}/server-usd` : "server-usd";
  const server = {price: input("server-usd"), watts, support: supportRate(size, pricing)};
  const lines = linesOf({...site, kind: "server", item: "Server", priced}, server, hosts, pricing);
  return hasLicence ? [lineOn(licences, licence, hosts, pricing), ...lines] : lines;
}

export function drivesLines(site: Site, servers: Range<Value>, pricing: Pricing): CostLineValues[] {
  const on = {...site, kind: "drives", item: "Hard drives of a server", priced: "drives-usd"} as const;
  return linesOf(on, drivesOf(pricing), servers, pricing);
}

function linesOf(
  {place, region, kind, item, priced}: Site & Pick<HostLine, "kind" | "item" | "priced">,
  {price, watts, support: rate}: Equipment,
  count: Range<Value>,
  pricing: Pricing
): CostLineValues[] {
  const input = (id: string) => hostInput(id, pricing);
  const over = (label: string, unit: string, rule: Formula, ...terms: Value[]) =>
    figure(label, unit, rule, count, ...terms);
  const line = (on: Pick<HostLine, "kind" | "item" | "priced" | "unit">, price: Value, quantity: Range<Value>) => {
    const part = kind === "server" || on.kind === kind ? on.kind : `${kind}-${on.kind}`;
    return lineOn({...on, id: `region${place}/${part}`, region}, price, quantity, pricing);
  };
  const unit = "host-month";
  const supportName = kind === "server" ? "Support" : "Support of hard drives";
  const perMonth = figure(
    `${itemName(item)}: depreciation per month`,
    `USD/${unit}`,
    monthlyDepreciation,
    price,
    input("amortisation-months")
  );
  const support = figure("Support per month", `USD/${unit}`, yearlyShare, price, rate);
  const energy = over("Energy per month", "kWh", kilowattHours, watts, input("pue"));
  const power = over(kind === "server" ? "Server power draw" : "Hard drive power draw", "kW", kilowatts, watts);
  const upfront = figure(`${itemName(item)}: upfront cost`, "USD", cents, price, count);
  return [
    {...line({kind, item, priced, unit}, perMonth, count), upfront},
    line({kind: "support", item: supportName, priced: "support-rate", unit}, support, count),
    line({kind: "power", item: "Electricity", priced: "usd-per-kwh", unit: "kWh"}, input("usd-per-kwh"), energy),
    line({kind: "space", item: "Space", priced: "usd-per-kw-month", unit: "kW-month"}, input("usd-per-kw-month"), power)
  ];
}

interface HostLine extends Pick<CostLineValues, "id" | "region" | "kind" | "item" | "unit"> {
  /** The input of the book that prices it. */
  readonly priced: string;
}

export function lineOn({priced, ...on}: HostLine, price: Value, quantity: Range<Value>, pricing: Pricing) {
  const [, row] = inputRow(`onprem/${priced}`, pricing.book);
  const about = {...on, priceId: row.id, lineId: null, role: null, managementCluster: null};
  return pricedLine(about, fixedRange(price), quantity, row, pricing);
}
