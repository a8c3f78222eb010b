import {groups, rollup, sum} from "d3-array";
import {type PriceBook, priceFile} from "../catalog/price-books.js";
import type {VolumeRow} from "../catalog/price-schemas.js";
import type {Catalog} from "../catalog/tables.js";
import type {Role} from "../catalog/vocabulary.js";
import {sumOfProducts, sumValues} from "../engine/common-formulas.js";
import {type Bound, eachBound, fixedRange, type Range} from "../engine/estimates.js";
import {type Formula, formula, variadicFormula} from "../engine/formula.js";
import {GB_PER_GIB} from "../engine/formula-compiler.js";
import {
  branchOnFields,
  defineLazyProperties,
  type Evaluated,
  figure,
  fromScenario,
  fromTable,
  representativeNumber,
  type Value,
  withLocation
} from "../engine/value.js";
import type {BillLineValues} from "../model/bill.js";
import {rowById} from "../model/catalog-lookup.js";
import {formatMessage} from "../model/messages.js";
import {formatList, formatNumber} from "../text/format.js";
import {
  createdMachines,
  type HostSetting,
  hostSettingOf,
  isObjectStorage,
  keepsData,
  machineOn,
  memoryOfPart,
  vcpuOfPart
} from "./host-packing.js";
import {carriedLines, type HostsOf, weightsOf} from "./hosts.js";
import {machinesOf, partText, wholeGiB} from "./instance-purchases.js";
import {type FitOf, leastGiB, systemStorage} from "./instances.js";
import {
  type CostablePlan,
  memoizeByLineSize,
  type PricedLines,
  type Pricing,
  type SizedLine,
  sizeAt,
  sizedLine
} from "./pricing.js";
import {hostOf, serverInput} from "./servers.js";

export type Priced = PricedLines & {readonly fits: readonly FitOf[]; readonly hosts: readonly HostsOf[]};

export function summarizePurchases(plan: CostablePlan, cost: Priced, pricing: Pricing): BoughtValues {
  const onHosts = pricing.book.id === "onprem";
  const lines = onHosts ? buyVirtualMachines(plan, cost, pricing) : instancesOf(plan, cost, pricing);
  const orders = () =>
    onHosts && pricing.scenario.hosts === "new" ? hostsOrdered(cost, pricing) : instancesOrdered(lines);
  return defineLazyProperties({lines}, {orders, totals: () => boughtTotals(lines)});
}

function instancesOf({bill}: CostablePlan, {fits}: Priced, pricing: Pricing): BoughtLineValues[] {
  return fits.map((fit) => {
    const line = rowById(bill, fit.lineId, "bill");
    return {...placeOf(line), ...buyInstances(line, fit, pricing), hosts: null};
  });
}

function placeOf({id: lineId, role, region, managementCluster}: BillLineValues) {
  return {lineId, role, region, managementCluster};
}

function hostsOrdered({lines, hosts}: Priced, pricing: Pricing): HardwareOrder[] {
  const server = hosts[0]?.server ?? "";
  const servers = lines.filter(({kind}) => kind === "server");
  if (!servers.length) return [];
  const each = servers.map(({id, quantity}) => withLocation(id, quantity));
  const count = sumValues("Hosts", "hosts", each);
  const [cores, memoryGiB] = [serverInput("cores", server, pricing), serverInput("memory-gib", server, pricing)];
  return [{id: "host", count, cores, memoryGiB}];
}

/** The plan's instances by type, virtual machines by size; a type that only the high end takes is no order. */
function instancesOrdered(lines: readonly BoughtLineValues[]): HardwareOrder[] {
  const sizeOf = ({vcpu, memoryGiB}: BoughtLineValues) =>
    `${formatNumber(representativeNumber(vcpu.plan))} vCPU, ${formatNumber(representativeNumber(memoryGiB.plan))} GiB`;
  const orders = groups(lines, (line) => (line.hosts ? sizeOf(line) : line.item)).map(([id, alike]): HardwareOrder => {
    const {vcpu, memoryGiB} = alike[0] as BoughtLineValues;
    return {
      id,
      count: sumOfCounts(`Instances (${id})`, "instances", alike),
      cores: vcpu.plan,
      memoryGiB: memoryGiB.plan
    };
  });
  const size = ({count, cores}: HardwareOrder) => representativeNumber(count.plan) * representativeNumber(cores);
  return orders.sort((a, b) => size(b) - size(a) || (a.id < b.id ? -1 : 1));
}

const storageOfDisks = variadicFormula((...terms) => `${GB_PER_GIB} × (${sumOfProducts.write(...terms)})`);

export function boughtTotals(lines: readonly BoughtLineValues[]): BoughtValues["totals"] {
  if (!lines.length) return nothingBought();
  const products = (label: string, unit: string, size: "vcpu" | "memoryGiB") => {
    const terms = lines.flatMap((line) => [withLocation(line.lineId, line.count), line[size]]);
    return figure(label, unit, sumOfProducts, ...terms);
  };
  const disks = lines.flatMap(({lineId, count, disk, systemDisk}) => [
    ...(disk ? [withLocation(lineId, count), disk.sizeGiB] : []),
    ...(systemDisk ? [withLocation(lineId, count), systemDisk.sizeGiB] : [])
  ]);
  return {
    instances: sumOfCounts(hardwareNames.nodes, "machines", lines),
    vcpu: products(hardwareNames.vcpu, "vCPU", "vcpu"),
    memoryGiB: products(hardwareNames.memoryGiB, "GiB", "memoryGiB"),
    storageGB: figure(hardwareNames.storageGB, "GB", storageOfDisks, ...disks)
  };
}

function nothingBought(): BoughtValues["totals"] {
  const none = (unit: string) => fixedRange(fromScenario("priceBook", "No priced items", unit, 0));
  return {instances: none("machines"), vcpu: none("vCPU"), memoryGiB: none("GiB"), storageGB: none("GB")};
}

function sumOfCounts(label: string, unit: string, lines: readonly BoughtLineValues[]): Range<Value> {
  const each = lines.map(({lineId, count}) => withLocation(lineId, count));
  return sumValues(label, unit, each);
}

function machinesBought(parts: number) {
  return formula(parts === 1 ? "{units}" : `{units} × ${parts}`);
}

function buyInstances(line: BillLineValues, fit: FitOf, pricing: Pricing) {
  const {book} = pricing;
  const {chosen} = fit;
  const {system} = chosen.plan;
  const size = (column: "vcpu" | "memoryGiB") =>
    eachBound((bound) => fromTable(priceFile(book.id, "shapes"), shapeOf(book, chosen[bound].instance), column));
  return {
    item: chosen.plan.instance,
    itemAtHigh: chosen.high.instance,
    count: eachBound((bound) =>
      figure("Instances", "instances", machinesBought(chosen[bound].parts), machinesOf(line, bound))
    ),
    vcpu: size("vcpu"),
    memoryGiB: size("memoryGiB"),
    disk: diskOf(line, fit, pricing),
    systemDisk: system && systemDisk(system.volume, volumeOf(system.volume, book)?.minGiB ?? 0, pricing)
  };
}

function systemDisk(item: string, leastGiB: number, {catalog}: Pricing): SystemDisk {
  return {item, sizeGiB: figure("Boot disk size", "GiB", diskGiB(1, leastGiB), systemStorage(catalog))};
}

const volumeOf = (item: string, book: PriceBook) => book.volumes.find(({id}) => id === `${book.id}/${item}`);

const diskGiB = (parts: number, atLeast: number) => formula(wholeGiB(atLeast, partText("storage in GB", parts)));

function diskOf(line: BillLineValues, {chosen, warnings}: FitOf, pricing: Pricing): BoughtDisk | null {
  const {volume: item} = chosen.plan.disk;
  if (item === "none") return null;
  const volume = volumeOf(item, pricing.book);
  const iopsAsked = line.iops === null ? 0 : representativeNumber(line.iops);
  const sizeGiB = eachBound((bound) => {
    const {parts, disk} = chosen[bound];
    const isWhole = volume?.minGiB === volume?.maxGiB;
    const least = volume ? (isWhole ? disk.sizeGiB : (leastGiB(iopsAsked / parts, {volume}) ?? 0)) : 0;
    return figure("Disk size", "GiB", diskGiB(parts, least), line.storageGB[bound]);
  });
  const iops = volume ? volumeIops(line, volume, sizeGiB.plan, pricing) : localIops(chosen.plan.instance, pricing);
  return {item, sizeGiB, iops, targets: warnings.includes("latency-unknown") ? "unknown" : "met"};
}

function volumeIops({iops}: BillLineValues, volume: VolumeRow, sizeGiB: Value, pricing: Pricing): Value {
  const cell = (column: "includedIops" | "iopsPerGiB" | "maxIops") =>
    fromTable(priceFile(pricing.book.id, "volumes"), volume, column);
  const ofDisk = figure("Disk IOPS", "IOPS");
  if (volume.iopsBy === "size")
    return ofDisk`
      min({baseline IOPS}${cell("includedIops")} + {IOPS per GiB}${cell("iopsPerGiB")} × {GiB}${sizeGiB},
      {maximum IOPS}${cell("maxIops")})`;
  if (volume.iopsBy === "fixed" || iops === null) return cell("includedIops");
  return ofDisk`max(${cell("includedIops")}, ${iops})`;
}

function localIops(instance: string, {book}: Pricing): Value | null {
  const shape = shapeOf(book, instance);
  return shape.localIops === null ? null : fromTable(priceFile(book.id, "shapes"), shape, "localIops");
}

const shapeOf = ({id, shapes}: PriceBook, instance: string) =>
  rowById(shapes, `${id}/${instance}`, priceFile(id, "shapes"));

function buyVirtualMachines(plan: CostablePlan, cost: Priced, pricing: Pricing): BoughtLineValues[] {
  const setting = hostSettingOf(hostOf(pricing, cost.hosts[0]?.server), pricing);
  const shares = new Map(
    cost.lines.flatMap(({kind, lineId, quantity}) => (kind === "hosts" ? [[lineId, quantity]] : []))
  );
  return carriedLines(plan, cost, pricing).flatMap(({region, lines}) => {
    const parts = pricing.scenario.hosts === "existing" ? shares : partsOfHosts(region, lines, cost, pricing);
    return lines.flatMap((line) => {
      const hosts = parts.get(line.id);
      return hosts && !isObjectStorage(line)
        ? Object.assign(placeOf(line), machinesFor(line, setting, pricing), {hosts})
        : [];
    });
  });
}

/** What each line takes of the hosts that are bought for its region. */
function partsOfHosts(region: string, lines: readonly BillLineValues[], cost: Priced, pricing: Pricing) {
  const hosts = cost.lines.find((line) => line.kind === "server" && line.region === region)?.quantity;
  if (!hosts || !lines.length) return new Map<string, Range<Value>>();
  const weights = weightsOf(lines, pricing);
  const all = sumValues("Total allocation weight", "", weights);
  const partOf = (weight: Value) =>
    figure("Allocated share of servers", "hosts")`{hosts}${hosts} × {weight}${weight} / {total weight}${all}`;
  return new Map(lines.map(({id}, index) => [id, partOf(weights[index] as Value)]));
}

const machinesFor = memoizeByLineSize((line, setting: HostSetting, pricing: Pricing) => {
  const created = createdMachines(line, pricing);
  const numbers = {line: sizedLine(created), setting};
  const parts = eachBound((bound) => branchOnFields(numbers, ({line, setting}) => partsAt(line, setting, bound)));
  const each = (label: string, unit: string, part: (parts: number) => Formula, size: Range<Value>) =>
    eachBound((bound) => figure(label, unit, part(parts[bound]), size[bound]));
  const disk = (): BoughtDisk => ({
    item: "hosts",
    sizeGiB: each("Disk size", "GiB", (parts) => diskGiB(parts, 0), line.storageGB),
    iops: line.iops,
    targets: line.latencyMs === null ? "met" : "unknown"
  });
  return {
    item: "virtual machine",
    itemAtHigh: "virtual machine",
    count: eachBound((bound) => figure("VMs", "machines", machinesBought(parts[bound]), machinesOf(line, bound))),
    vcpu: each("vCPU per VM", "vCPU", vcpuOfPart, line.vcpu),
    ...(line.unsharedVcpu && {unsharedVcpu: line.unsharedVcpu}),
    memoryGiB: each("RAM per VM", "GiB", memoryOfPart, line.memoryGiB),
    disk: keepsData(line) ? disk() : null,
    systemDisk: keepsData(line) ? null : systemDisk("hosts", 0, pricing)
  };
});

function partsAt(line: SizedLine, setting: Evaluated<HostSetting>, bound: Bound): number {
  const {nodes, count} = sizeAt(line, bound);
  const units = Math.max(nodes, count);
  return units > 0 ? machineOn(line, bound, setting).count / units : 1;
}

/** Whether a disk does what the line's targets ask for; unknown where nobody publishes how long its writes take. */
type TargetsMet = "met" | "missed" | "unknown";

export interface BoughtDisk {
  /** A type of volume such as gp3, `local` for NVMe in the machine, `hosts` for the disks of one's own hosts. */
  readonly item: string;
  readonly sizeGiB: Range<Value>;
  /** Write IOPS that it gives; null where nobody states them. */
  readonly iops: Value | null;
  readonly targets: TargetsMet;
}

interface SystemDisk {
  readonly item: string;
  readonly sizeGiB: Value;
}

interface BoughtLineValues {
  readonly lineId: string;
  readonly role: Role;
  readonly region: string;
  readonly managementCluster: string | null;
  /** An instance type of a cloud, or `virtual machine` on own hardware. */
  readonly item: string;
  /** The larger type that the high end takes, where the plan's is too small for it. */
  readonly itemAtHigh: string;
  readonly count: Range<Value>;
  readonly vcpu: Range<Value>;
  /** Of each, what shares no core where the rest does. */
  readonly unsharedVcpu?: Value;
  readonly memoryGiB: Range<Value>;
  readonly disk: BoughtDisk | null;
  readonly systemDisk: SystemDisk | null;
  /** How many own hardware the line takes of those it shares, such as 0.4; null in clouds. */
  readonly hosts: Range<Value> | null;
}

interface HardwareOrder {
  /** The instance type, or `host`. */
  readonly id: string;
  readonly count: Range<Value>;
  readonly cores: Value;
  readonly memoryGiB: Value;
}

/** What a plan buys, beside its bill, which says what is asked for. Lines without a price are in none of it. */
export interface BoughtValues {
  readonly lines: readonly BoughtLineValues[];
  /** The plan's types, those with the most vCPU in all first. */
  readonly orders: readonly HardwareOrder[];
  /** Instances or virtual machines, and what they have together; storage in GB (10^9 B). */
  readonly totals: {
    readonly instances: Range<Value>;
    readonly vcpu: Range<Value>;
    readonly memoryGiB: Range<Value>;
    readonly storageGB: Range<Value>;
  };
}

export type Bought = Evaluated<BoughtValues>;
export type BoughtLine = Evaluated<BoughtLineValues>;

/**
 * What the hardware of a plan is called wherever it stands as it is bought. Its machines are virtual ones everywhere: a
 * cloud sells them, and on own hardware the hosts that are bought carry them.
 */
export const hardwareNames = {
  hosts: "New servers",
  nodes: "VMs",
  vcpu: "Total vCPU",
  memoryGiB: "Total RAM",
  storageGB: "Total disk"
} as const;

/** How many machines of a type of a cloud come; below 0 where they go, because others stand in for them. */
export interface MachineChange {
  readonly item: string;
  /** @TJS-type integer */
  readonly added: number;
}

/** Changes added up by type; types that stay as they are are left out. */
export function addChanges(changes: readonly MachineChange[]): MachineChange[] {
  const byItem = rollup(
    changes,
    (alike) => sum(alike, ({added}) => added),
    ({item}) => item
  );
  return Array.from(byItem, ([item, added]) => ({item, added})).filter(({added}) => added !== 0);
}

/** What is ordered, and what it replaces: "3 × r6i.2xlarge in place of 2 × r6i.xlarge"; empty where nothing is ordered. */
export function changeWords(changes: readonly MachineChange[], catalog: Pick<Catalog, "sentences">): string {
  const types = (of: readonly MachineChange[]) =>
    formatList(of.map(({item, added}) => `${formatNumber(Math.abs(added))} × ${item}`));
  const [come, go] = [changes.filter(({added}) => added > 0), changes.filter(({added}) => added < 0)].map(types);
  return come ? formatMessage(catalog, "machines-changed", {come, go}) : "";
}
