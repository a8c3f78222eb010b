import {max, sum} from "d3-array";
import type {Role} from "../catalog/vocabulary.js";
import {product} from "../engine/common-formulas.js";
import {type Bound, fixedRange, type Range} from "../engine/estimates.js";
import {formula} from "../engine/formula.js";
import {
  branchOn,
  branchOnFields,
  type Evaluated,
  figure,
  fromScenario,
  shownNumbers,
  type Value
} from "../engine/value.js";
import {type BillLineValues, unitsOfLine} from "../model/bill.js";
import {formatMessage} from "../model/messages.js";
import {GLOBAL} from "../scenario/parse.js";
import type {MessageParams} from "../text/message-template.js";
import {systemStorage} from "./instances.js";
import {
  costInput,
  memoizeByLineSize,
  type Pricing,
  type SizedLine,
  sizeAt,
  sizedLine,
  type Unpriced
} from "./pricing.js";
import type {Host} from "./servers.js";

const MOST_PARTS = 100;

const critical: readonly Role[] = ["control-plane", "etcd", "fleet-control-plane", "federation-controller"];

/** Roles that are control planes or hold an etcd: no shared cores, and no two of their nodes on one host. */
export function isCritical(role: Role): boolean {
  return critical.includes(role);
}

/** What the guide gives as a cluster in one: it runs on several machines as well as on one. */
export function isDivisible(role: Role): boolean {
  return role === "central-observability" || role === "regional-observability";
}

export function isObjectStorage({role}: Pick<BillLineValues, "role">): boolean {
  return role === "object-storage";
}

/** Whether object storage is paid for elsewhere, by the TB; without a price of one it stands on the hosts. */
export function isObjectStorageElsewhere(pricing: Pricing): boolean {
  return branchOn((usd) => usd > 0, costInput("onprem/object-usd-per-tb-month", pricing));
}

export function overcommitOf(pricing: Pricing) {
  return {critical: costInput("onprem/overcommit-etcd", pricing), other: costInput("onprem/overcommit", pricing)};
}

/** The cores that the vCPU of a machine take: etcd and control planes share none, and pods beside them do. */
export function coresOf(
  {role, unsharedVcpu}: {readonly role: Role; readonly unsharedVcpu?: number | undefined},
  vcpu: number,
  {critical, other}: Evaluated<HostSetting>["overcommit"]
): number {
  const alone = isCritical(role) ? Math.min(vcpu, unsharedVcpu ?? vcpu) : 0;
  return alone / critical + (vcpu - alone) / other;
}

/** The machines of a line at a bound. What no host is large enough for is split into equal parts where it is a cluster itself. */
export function machineOn(line: SizedLine, bound: Bound, {host, overcommit}: Evaluated<HostSetting>): Vm {
  const {id, role} = line;
  const {vcpu, memoryGiB, storageGB, nodes, count, iops} = sizeAt(line, bound);
  const isObjects = isObjectStorage({role});
  const cores = isObjects ? 0 : coresOf(line, vcpu, overcommit);
  const isOnDrives = host.drivesGB > 0 && isObjects;
  const parts = isDivisible(role) ? partsFor(cores, memoryGiB, host) : 1;
  return {
    id,
    group: isCritical(role) ? id : null,
    count: Math.max(nodes, count) * parts,
    cores: cores / parts,
    memoryGiB: memoryGiB / parts,
    diskGB: isOnDrives ? 0 : storageGB / parts,
    drivesGB: isOnDrives ? storageGB : 0,
    iops: iops ?? 0
  };
}

/** The fewest equal parts that fit a host; one where hosts are too small for any sensible number. */
function partsFor(cores: number, memoryGiB: number, host: HostSize): number {
  const parts = Math.max(1, hostsFor(cores, host.cores), hostsFor(memoryGiB, host.memoryGiB));
  return parts <= MOST_PARTS ? parts : 1;
}

export type Hosted = ReturnType<typeof hostedLines>[number];

/** The bill by the region whose hosts carry it, in the order of the fleet's regions. */
export function hostedLines(bill: readonly BillLineValues[], host: Host, pricing: Pricing) {
  const setting = hostSettingOf(host, pricing);
  return pricing.scenario.regions.map(({name: region}, index) => {
    const unpriced = (lineId: string, wrong: MessageParams): Unpriced => {
      const message = formatMessage(pricing.catalog, "unpriced/host", {line: lineId, end: "", ...wrong});
      return {lineId, region, message, field: "prices"};
    };
    const there = linesIn(bill, region, index === 0, pricing);
    // A simulated VM that outgrows the plan's server still counts with its load: a larger server would be bought for it.
    if (pricing.book.packing) return {region, lines: there, unpriced: []};
    const judged = there.map((line) => ({line, wrong: wrongOf(line, setting)}));
    return {
      region,
      lines: judged.flatMap(({line, wrong}) => (wrong === undefined ? [line] : [])),
      unpriced: judged.flatMap(({line, wrong}) => (wrong === undefined ? [] : [unpriced(line.id, wrong)]))
    };
  });
}

/** What of hosts decides which machines fit them: the host's size, and how many vCPU share a core. */
export function hostSettingOf({cores, memoryGiB, diskGB, drivesGB, iops}: Host, pricing: Pricing) {
  return {host: {cores, memoryGiB, diskGB, drivesGB, iops}, overcommit: overcommitOf(pricing)};
}

export type HostSetting = ReturnType<typeof hostSettingOf>;

/** Why no host is large enough for a line, or undefined where it fits. What fits at its high end fits at all. */
const wrongOf = memoizeByLineSize((own, setting: HostSetting): MessageParams | undefined => {
  const numbers = {line: sizedLine(own), setting};
  const wrongAt = ({line, setting}: Evaluated<typeof numbers>, bound: Bound) =>
    misfit(machineOn(line, bound, setting), setting.host);
  if (branchOnFields(numbers, (all) => !wrongAt(all, "high"))) return undefined;
  const shown = shownNumbers(numbers);
  return wrongAt(shown, "plan") ?? {...wrongAt(shown, "high"), end: "high"};
});

/** The lines of a region that stand on hosts; those of the fleet layer stand in the first. */
export function linesIn(bill: readonly BillLineValues[], region: string, isFirst: boolean, pricing: Pricing) {
  const there = bill.filter((line) => line.region === region || (isFirst && line.region === GLOBAL));
  const isElsewhere = there.some(isObjectStorage) && isObjectStorageElsewhere(pricing);
  return isElsewhere ? there.filter((line) => !isObjectStorage(line)) : there;
}

/** Nobody creates a virtual machine of 7 vCPU and 17 GiB: vCPU come in pairs, the threads of a core. */
const VCPU_STEP = 2;
/** Sizes of clouds are multiples of 4 GiB but for the smallest; own hardware is planned alike. */
const GIB_STEP = 4;

/**
 * A line with the sizes of the virtual machines that one creates for it on own hardware. Those that keep no data have a disk
 * for their system; the disks of the others have room for it.
 */
export function createdMachines(line: BillLineValues, pricing: Pricing): BillLineValues {
  return isObjectStorage(line) ? withObjectDisk(line) : {...line, ...createdSizes(line, pricing)};
}

const createdSizes = memoizeByLineSize((line, {catalog}: Pricing) => {
  const total = (label: string, unit: string, each: Range<Value>) =>
    figure(label, unit, product, unitsOfLine(line), each);
  const vcpu = figure("vCPU per VM", "vCPU", vcpuOfPart(1), line.vcpu);
  const memoryGiB = figure("RAM per VM", "GiB", memoryOfPart(1), line.memoryGiB);
  const system = keepsData(line) ? undefined : fixedRange(systemStorage(catalog));
  return {
    vcpu,
    memoryGiB,
    storageGB: system ?? line.storageGB,
    total: {
      vcpu: total("Total vCPU", "vCPU", vcpu),
      memoryGiB: total("Total RAM", "GiB", memoryGiB),
      storageGB: system ? total("Total boot disk size", "GB", system) : line.total.storageGB
    }
  };
});

/** Object storage with the disk that it takes of hosts; other lines as they are. */
export function withObjectDisk(line: BillLineValues): BillLineValues {
  const {objectTB, total} = line;
  if (!objectTB) return line;
  const disk = figure("Disk for object storage", "GB");
  const storageGB = disk`{TB}${objectTB} × 1000`;
  const instances = fromScenario("centraliseMetrics", "Object stores", "", 1);
  return {...line, instances, storageGB, total: {...total, storageGB}};
}

export function keepsData({storageGB}: Pick<BillLineValues, "storageGB">): boolean {
  return branchOn((gb) => gb > 0, storageGB.high);
}

/** A size up to the next whole step; where a unit is split over hosts, that of each part. */
function roundUpToStep(step: number, parts: number) {
  return formula(`${step} × ceil(${parts === 1 ? "{required}" : `{required} / ${parts}`} / ${step})`);
}

export const vcpuOfPart = (parts: number) => roundUpToStep(VCPU_STEP, parts);
export const memoryOfPart = (parts: number) => roundUpToStep(GIB_STEP, parts);

/** What decides the number of hosts, in the order that decides between equal needs; disks by capacity or by IOPS. */
const hostReasons = ["cpu", "memory", "disk", "anti-affinity"] as const;
export type HostReason = (typeof hostReasons)[number];

/** With more hosts than these, one is few per cent of them, and to look for the emptiest each time takes long. */
const MOST_SPREAD = 30;
/** Machines are spread one by one. */
const MOST_SPREAD_MACHINES = 5_000;

type Packing = ReturnType<typeof packHosts>;

/**
 * Packs virtual machines onto equal hosts: from what cores, memory, disks and groups ask for on, in steps of one per cent,
 * until they fit. The same machines give the same packing.
 *
 * @throws Error where a host for each machine is not enough: each has to fit an empty one, which `misfit` tells
 */
export function packHosts(vms: readonly Vm[], host: HostSize) {
  const {needs, reason} = hostsByLoad(vms, host);
  const bound = needs[reason];
  const sorted = largestFirst(vms, host);
  const machines = vms.reduce((all, {count}) => all + count, 0);
  const roomsOn = (hosts: number) => placedOn(sorted, host, [{...host, hosts}]);
  const refuse = () => new Error(`cannot place these VMs on any number of hosts: ${vms.map(({id}) => id).join(", ")}`);
  if (!Number.isSafeInteger(Math.ceil(machines)) || Object.values(needs).some(Number.isNaN)) throw refuse();
  let hosts = bound;
  let rooms = roomsOn(hosts);
  while (!rooms) {
    if (hosts >= machines + vms.length) throw refuse();
    hosts += Math.max(1, Math.ceil(hosts / 100));
    rooms = roomsOn(hosts);
  }
  return {
    /** Hosts without reserve. */
    hosts,
    /** Hosts that each reason alone would ask for; no packing has fewer than the largest. */
    needs,
    /** The largest need; of equal ones the first in the order of `hostReasons`. */
    reason,
    gaps: hosts - bound,
    rooms
  };
}

export interface HostsByLoad {
  /** How many hosts each resource requires by itself. */
  readonly needs: Readonly<Record<HostReason, number>>;
  /** The resource that requires the most. */
  readonly reason: HostReason;
}

/** Counts the hosts that the total load requires, without packing the VMs. */
export function hostsByLoad(vms: readonly Vm[], host: HostSize): HostsByLoad {
  const needs = needsOf(vms, host);
  const most = Math.max(...hostReasons.map((reason) => needs[reason]));
  return {needs, reason: hostReasons.find((candidate) => needs[candidate] === most) ?? "cpu"};
}

/** So many hosts of one size. */
export type Hosts = HostSize & {readonly hosts: number};

/** Whether machines find room on hosts of several sizes, the largest first. Small hosts are filled before large ones. */
export function fitOn(vms: readonly Vm[], sizes: readonly Hosts[]): boolean {
  const [largest] = sizes;
  const hasDisk = loadOf(vms, "diskGB") <= sum(sizes, ({hosts, diskGB}) => (hosts + ROUNDING_ERROR) * diskGB);
  return Boolean(largest && hasDisk && placedOn(largestFirst(vms, largest), largest, sizes.toReversed()));
}

function placedOn(vms: readonly Vm[], largest: HostSize, sizes: readonly Hosts[]) {
  const canSpread =
    sum(sizes, ({hosts}) => hosts) <= MOST_SPREAD && sum(vms, ({count}) => count) <= MOST_SPREAD_MACHINES;
  return placed(vms, largest, sizes) ?? (canSpread ? placed(vms, largest, sizes, true) : undefined);
}

/** What of a machine fits no host, with the most that one has; undefined where all fits. */
export function misfit({cores, memoryGiB, diskGB, iops}: Vm, host: HostSize): MessageParams | undefined {
  if (memoryGiB > host.memoryGiB + ROUNDING_ERROR) return {memoryGiB, most: host.memoryGiB};
  if (cores > host.cores + ROUNDING_ERROR) return {cores, most: host.cores};
  if (diskGB > 0 && host.diskGB <= 0) return {diskGB, most: 0};
  return iops > 0 && host.iops <= 0 ? {iops, most: 0} : undefined;
}

function hostsFor(load: number, capacity: number): number {
  return load > 0 ? Math.ceil(load / capacity - ROUNDING_ERROR) : 0;
}

function needsOf(vms: readonly Vm[], host: HostSize): Record<HostReason, number> {
  const load = {cores: 0, memoryGiB: 0, diskGB: 0, drivesGB: 0, iops: 0};
  const groupSizes = new Map<string, number>();
  for (const {count, group, cores, memoryGiB, diskGB, drivesGB, iops} of vms) {
    load.cores += count * cores;
    load.memoryGiB += count * memoryGiB;
    load.diskGB += count * diskGB;
    load.drivesGB += count * drivesGB;
    load.iops += count * iops;
    if (group !== null) groupSizes.set(group, (groupSizes.get(group) ?? 0) + count);
  }

  const by = (size: keyof HostSize) => hostsFor(load[size], host[size]);
  return {
    cpu: by("cores"),
    memory: by("memoryGiB"),
    disk: Math.max(by("diskGB"), by("drivesGB"), by("iops")),
    "anti-affinity": Math.ceil(max(groupSizes.values()) ?? 0)
  };
}

export const loadOf = (vms: readonly Vm[], size: keyof HostSize) =>
  vms.reduce((all, vm) => all + vm.count * vm[size], 0);

/** Returns a number of hosts that no packing of the machines can go below. It is much cheaper than a packing. */
export function fewestHosts(vms: readonly Vm[], host: HostSize): number {
  return Math.max(...Object.values(needsOf(vms, host)));
}

const MAX_RECENT_PACKINGS = 32;
const recentPackings: {readonly vms: readonly Vm[]; readonly host: HostSize; readonly packing: Packing}[] = [];

/** Packs like `packHosts`, but reuses a recent packing of the same sizes: the regions of a large fleet are alike, and so are bounds. */
export function packedOnce(vms: readonly Vm[], host: HostSize): Omit<Packing, "rooms"> {
  const recent = recentPackings.find((other) => isSameSize(other.host, host) && areSameVms(other.vms, vms));
  if (recent) return recent.packing;

  const packing = packHosts(vms, host);
  // A simulation reuses its host object, so the cache keeps a copy.
  if (recentPackings.unshift({vms, host: {...host}, packing}) > MAX_RECENT_PACKINGS) recentPackings.pop();
  return packing;
}

function areSameVms(a: readonly Vm[], b: readonly Vm[]): boolean {
  if (a.length !== b.length) return false;
  return a.every((vm, index) => {
    const other = b[index] as Vm;
    return vm.count === other.count && (vm.group === null) === (other.group === null) && isSameSize(vm, other);
  });
}

function isSameSize(a: HostSize, b: HostSize): boolean {
  return (
    a.cores === b.cores &&
    a.memoryGiB === b.memoryGiB &&
    a.diskGB === b.diskGB &&
    a.drivesGB === b.drivesGB &&
    a.iops === b.iops
  );
}

/** Virtual machines that are alike. Those of a group stand on different hosts. */
export interface Vm extends HostSize {
  readonly id: string;
  readonly group: string | null;
  readonly count: number;
}

/** What a host has for virtual machines, or one of them takes. Disks are pooled: a machine may use those of other hosts as well. */
export interface HostSize {
  readonly cores: number;
  readonly memoryGiB: number;
  readonly diskGB: number;
  /** Of object storage on hard drives. */
  readonly drivesGB: number;
  readonly iops: number;
}

/** Sums such as 0.1 + 0.2 are forgiven what the computer adds to them. */
const ROUNDING_ERROR = 1e-9;

function largestFirst(vms: readonly Vm[], host: HostSize): Vm[] {
  const sizeOf = ({cores, memoryGiB}: Vm) => Math.max(cores / host.cores, memoryGiB / host.memoryGiB);
  const apart = ({group}: Vm) => Number(group !== null); // of one size, those that must stand apart choose first
  return vms.toSorted(
    (a, b) => sizeOf(b) - sizeOf(a) || apart(b) - apart(a) || b.cores - a.cores || b.memoryGiB - a.memoryGiB
  );
}

/** Hosts that carry the same: a plan has millions of machines at most, and few kinds of them. */
interface Rooms {
  hosts: number;
  /** What is free on each. */
  cores: number;
  memoryGiB: number;
  /** How many machines of a kind stand on each. */
  readonly machines: {readonly vm: Vm; readonly each: number}[];
}

function fitting({hosts, cores, memoryGiB, machines}: Rooms, vm: Vm): number {
  const most = Math.floor(Math.min((cores + ROUNDING_ERROR) / vm.cores, (memoryGiB + ROUNDING_ERROR) / vm.memoryGiB));
  if (!(hosts >= 1 && most > 0)) return 0;
  if (vm.group === null) return most;
  return machines.some((other) => other.vm.group === vm.group) ? 0 : 1;
}

/** Returns the index of the first of the emptiest hosts that can take a machine, or -1. */
function findEmptiest(rooms: readonly Rooms[], vm: Vm, host: HostSize): number {
  let emptiest = -1;
  let mostFree = Number.NEGATIVE_INFINITY;
  for (let index = 0; index < rooms.length; index++) {
    const room = rooms[index] as Rooms;
    const free = Math.min(room.cores / host.cores, room.memoryGiB / host.memoryGiB);
    if (free > mostFree && fitting(room, vm) > 0) {
      emptiest = index;
      mostFree = free;
    }
  }
  return emptiest;
}

/**
 * What stands on each host; undefined where a machine finds no room. Machines fill one host after the other, or are spread:
 * three large nodes beside three that must stand apart take three hosts so, and four otherwise.
 */
function placed(
  vms: readonly Vm[],
  host: HostSize,
  sizes: readonly Hosts[],
  areSpread = false
): readonly Rooms[] | undefined {
  const rooms = sizes.map(({hosts, cores, memoryGiB}): Rooms => ({hosts, cores, memoryGiB, machines: []}));
  const most = areSpread ? 1 : Number.POSITIVE_INFINITY;
  for (const vm of vms) {
    let left = vm.count;
    while (left > 0) {
      const index = areSpread ? findEmptiest(rooms, vm, host) : rooms.findIndex((room) => fitting(room, vm) > 0);
      if (index < 0) return undefined;
      const room = rooms[index] as Rooms;
      const each = Math.min(fitting(room, vm), left, most);
      const taken = Math.min(room.hosts, Math.floor(left / each), most);

      // The hosts that take no machine split off and keep their free space.
      const {hosts, cores, memoryGiB, machines} = room;
      if (hosts > taken) rooms.splice(index + 1, 0, {hosts: hosts - taken, cores, memoryGiB, machines: [...machines]});
      room.hosts = taken;
      room.cores -= each * vm.cores;
      room.memoryGiB -= each * vm.memoryGiB;
      machines.push({vm, each});
      left -= taken * each;
    }
  }
  return rooms;
}
