import {bisector, greatest, least, max, range, rollup, sum} from "d3-array";
import type {Catalog} from "../catalog/tables.js";
import {GB_PER_GIB} from "../engine/formula-compiler.js";
import {type Evaluated, evaluateAsNumbers} from "../engine/value.js";
import {formatMessage} from "../model/messages.js";
import {type Amounts, sizesIn} from "../scenario/field-kinds.js";
import type {Scenario} from "../scenario/fields.js";
import {GLOBAL} from "../scenario/parse.js";
import {objectsCarried} from "./cost.js";
import {
  coresOf,
  fitOn,
  type HostSize,
  type Hosts,
  isCritical,
  loadOf,
  misfit,
  overcommitOf,
  type Vm
} from "./host-packing.js";
import {costInput, type Pricing, pricingFor} from "./pricing.js";
import type {Bought} from "./purchase-summary.js";
import {hostOf, serverInput, serverSizes} from "./servers.js";

/** What hosts can have too little of; `hosts` are those that keep the members of an etcd apart. */
export type HostResource = "vcpu" | "memoryGiB" | "storageGB" | "objectTB" | "hosts";

/** What machines take of something, and how much of it there is for them with one host down. */
export interface HostUse {
  readonly of: HostResource;
  readonly used: number;
  readonly capacity: number;
}

export const filled = ({used, capacity}: HostUse) => used / (capacity || 1e-9);

/** Whether the machines of a plan fit the hosts one has, in the region where they fit worst. */
export interface OwnHosts {
  readonly region: string;
  /** 0 where the scenario only says what is free on them. */
  readonly hosts: number;
  /** Those of all regions that have machines. */
  readonly hostsInAll: number;
  /** What the hosts of all regions have free for machines when one of each is lost: in GiB and GB; null for disks of which nobody said the size. */
  readonly free: {readonly vcpu: number; readonly memoryGiB: number; readonly storageGB: number | null};
  /** Of each thing whose size somebody said. */
  readonly uses: readonly HostUse[];
  readonly fits: boolean;
  /** Whether everything still runs when a host is lost. */
  readonly fitsWithOneLost: boolean;
  /** Hosts that it takes with one to lose: those that are there, and more of their largest size. */
  readonly needed: number;
  /** How many of them are missing, in all regions. */
  readonly more: number;
  /** What there is too little of: "memory"; "" where they fit with one host lost. */
  readonly lack: string;
  /** Whether their disks hold the object storage as well, in every region; not where nobody said how large they are. */
  readonly objectsFit: boolean;
  /** What one more host costs. */
  readonly usd: number;
}

type Hosted = Parameters<typeof objectsCarried>[1] & {readonly bought?: Bought};

/** Whether machines run on hosts that are there, of which the scenario says what they are or what is free on them. */
export function hasKnownHosts({priceBook, hosts, ownHosts, free}: Scenario): boolean {
  return priceBook === "onprem" && hosts === "existing" && Object.keys({...ownHosts, ...free}).length > 0;
}

/** Undefined where the scenario names no hosts, or where they do not run the machines. */
export function checkExistingHostFit(plan: Hosted, catalog: Catalog): OwnHosts | undefined {
  const judged = ownHostsIn(plan, catalog);
  const worst = greatest(judged, ({more, fitsWithOneLost}) => more + Number(!fitsWithOneLost));
  if (!worst) return undefined;
  return {
    ...worst,
    hostsInAll: sum(judged, ({hosts}) => hosts),
    free: {
      vcpu: sum(judged, ({free}) => free.vcpu),
      memoryGiB: sum(judged, ({free}) => free.memoryGiB),
      storageGB: worst.free.storageGB === null ? null : sum(judged, ({free}) => free.storageGB ?? 0)
    },
    more: sum(judged, ({more}) => more),
    objectsFit: judged.every(({objectsFit}) => objectsFit)
  };
}

/** Each region by itself, with so many hosts `added` to those that the scenario names. */
export function ownHostsIn(plan: Hosted, catalog: Catalog, added: ReadonlyMap<string, number> = new Map()): OwnHosts[] {
  const {scenario} = plan;
  const pricing = pricingFor(scenario, catalog);
  if (!hasKnownHosts(scenario) || !pricing) return [];
  const [largest = evaluateAsNumbers(() => ownSize({}, pricing)), ...smaller] = sizesIn(scenario.ownHosts)
    .map((size) => evaluateAsNumbers(() => ownSize(size, pricing)))
    .sort((a, b) => b.whole.memoryGiB - a.whole.memoryGiB || b.whole.cores - a.whole.cores);
  const judge = Object.keys(scenario.free).length ? onWhatIsFree : onWholeHosts;
  return scenario.regions.flatMap(({name: region}) => {
    const load = loadIn(region, plan, pricing);
    if (!load.vms.length) return [];
    const {count, uses, ...verdict} = judge(load, added.get(region) ?? 0, [largest, ...smaller], scenario);
    const capacity = (resource: HostResource) => uses.find(({of}) => of === resource)?.capacity;
    const storageGB = capacity("storageGB") ?? null;
    const apart = uses.find(({of, used, capacity}) => of === "hosts" && used > capacity);
    const short = !verdict.fitsWithOneLost && (apart ?? greatest(uses, filled));
    return {
      ...{region, hosts: count, hostsInAll: count, uses, ...verdict},
      free: {vcpu: capacity("vcpu") ?? load.vcpu, memoryGiB: capacity("memoryGiB") ?? load.memoryGiB, storageGB},
      more: verdict.needed - count,
      lack: short ? formatMessage(catalog, `own-hosts/${short.of}`, {members: short.used}) : "",
      objectsFit: load.objectTB === 0 || load.storageGB + 1000 * load.objectTB <= (storageGB ?? 0),
      usd: largest.usd
    };
  });
}

type Load = ReturnType<typeof loadIn>;

/** The machines that the hosts of a region carry, with their sums; those of the whole fleet stand in the first region. */
export function loadIn(region: string, plan: Hosted, pricing: Pricing) {
  const places = region === plan.scenario.regions[0]?.name ? [region, GLOBAL] : [region];
  const lines = plan.bought?.lines.filter((line) => places.includes(line.region)) ?? [];
  const overcommit = evaluateAsNumbers(() => overcommitOf(pricing));
  const vms = lines.map(
    (line): Vm => ({
      id: line.lineId,
      group: isCritical(line.role) ? line.lineId : null,
      count: line.count.plan,
      cores: coresOf(line, line.vcpu.plan, overcommit),
      memoryGiB: line.memoryGiB.plan,
      diskGB: GB_PER_GIB * ((line.disk?.sizeGiB.plan ?? 0) + (line.systemDisk?.sizeGiB ?? 0)),
      drivesGB: 0,
      iops: 0
    })
  );
  const vcpu = sum(lines, (line) => line.count.plan * line.vcpu.plan);
  return {
    vms,
    vcpu,
    /** How many of these vCPU a core carries. */
    vcpuOfCore: vcpu / loadOf(vms, "cores"),
    memoryGiB: loadOf(vms, "memoryGiB"),
    storageGB: Math.round(loadOf(vms, "diskGB")),
    objectTB: objectsCarried(region, plan),
    members: max(vms, ({group, count}) => (group === null ? 0 : count)) ?? 0
  };
}

type OwnSize = Evaluated<ReturnType<typeof ownSize>>;
/** The largest first: hosts that are added are of that size. */
type OwnSizes = readonly [OwnSize, ...OwnSize[]];

/**
 * A host as it is bought and what of it machines may take; sizes not given are the price book's. One more costs what the
 * cheapest server does that is as large.
 */
function ownSize(
  {hosts = 0, usedPercent = 0, cpuPercent = usedPercent, cores, memoryGiB, diskTB}: Amounts,
  pricing: Pricing
) {
  const sizes = {"onprem/cores": cores, "onprem/memory-gib": memoryGiB, "onprem/disk-tb": diskTB};
  const given = Object.fromEntries(Object.entries(sizes).filter(([, size]) => size !== undefined));
  const prices = {...pricing.scenario.prices, ...given} as Scenario["prices"];
  const own = {...pricing, scenario: {...pricing.scenario, prices}};
  const left = hostOf(own);
  const whole = {
    cores: costInput("onprem/cores", own),
    memoryGiB: costInput("onprem/memory-gib", own),
    diskGB: left.diskGB
  };
  const input = (name: string, size: string) => Number(serverInput(name, size, pricing));
  const isAsLarge = (size: string) =>
    input("cores", size) >= Number(whole.cores) && input("memory-gib", size) >= Number(whole.memoryGiB);
  const size =
    given["onprem/cores"] && least(serverSizes(pricing).filter(isAsLarge), (one) => input("server-usd", one));
  const used = {cores: cpuPercent, memoryGiB: usedPercent, diskGB: usedPercent};
  return {hosts, used, hasDisk: diskTB !== undefined, whole, left, usd: input("server-usd", size || "")};
}

/** Nothing is taken off what somebody says is free. Each host that is added brings all that it has for machines. */
function onWhatIsFree(load: Load, added: number, [{left}]: OwnSizes, {free}: Scenario) {
  const given = [
    {of: "vcpu", used: load.vcpu, free: free.vcpu, each: Math.floor(left.cores * load.vcpuOfCore)},
    {of: "memoryGiB", used: load.memoryGiB, free: free.memoryGiB, each: left.memoryGiB},
    {of: "storageGB", used: load.storageGB, free: free.diskTB && 1000 * free.diskTB, each: Math.floor(left.diskGB)},
    {of: "hosts", used: load.members, free: free.hosts, each: 1}
  ] as const;
  const known = given.flatMap(({free, ...use}) =>
    free === undefined ? [] : {...use, capacity: free + added * use.each}
  );
  const missing = known.map(({used, capacity, each}) => (used > capacity ? Math.ceil((used - capacity) / each) : 0));
  const [count, more] = [(free.hosts ?? 0) + added, Math.max(0, ...missing)];
  const uses = known.map(({of, used, capacity}): HostUse => ({of, used, capacity}));
  return {count, uses, fits: !more, fitsWithOneLost: !more, needed: more < MOST_HOSTS ? count + more : count};
}

const MOST_HOSTS = 5_000;

/** What each host has for machines where the load of others fills all alike: with some added, and one of a size `lost`. */
function roomOn(sizes: OwnSizes, added: number, lost?: OwnSize): Hosts[] {
  const standing = (size: OwnSize) => size.hosts + (size === sizes[0] ? added : 0) - Number(size === lost);
  const freeOf = (of: keyof OwnSize["whole"]) => {
    const weight = ({whole}: OwnSize) => whole[of] / (sizes[0].whole[of] || 1);
    const taken = sum(sizes, (size) => size.hosts * size.used[of] * weight(size)) / 100;
    return Math.max(0, 1 - taken / (sum(sizes, (size) => standing(size) * weight(size)) || 1));
  };
  return sizes.map((size) => {
    const most = (of: keyof OwnSize["whole"]) => Math.min(size.left[of], size.whole[of] * freeOf(of));
    return {
      ...size.left,
      hosts: standing(size),
      cores: most("cores"),
      memoryGiB: most("memoryGiB"),
      diskGB: most("diskGB")
    };
  });
}

/** Machines are packed onto hosts, of which any one may be lost: that with most memory need not have most cores. */
function onWholeHosts(load: Load, added: number, sizes: OwnSizes) {
  const [{hasDisk}] = sizes;
  const vms = hasDisk ? load.vms : load.vms.map((vm) => ({...vm, diskGB: 0}));
  const anywhere = vms.map((vm) => ({...vm, group: null})); // members of one etcd may share a host until the lost one is back
  const isEnough = (more: number) =>
    fitOn(vms, roomOn(sizes, more)) && sizes.every((lost) => fitOn(anywhere, roomOn(sizes, more, lost)));
  const [count, rooms] = [sum(sizes, ({hosts}) => hosts) + added, roomOn(sizes, added)];
  const fitsWithOneLost = isEnough(added);
  const larger = fitsWithOneLost ? [] : range(1, MOST_HOSTS);
  const missing = larger[bisector((more: number) => Number(isEnough(added + more))).left(larger, 1)] ?? 0;
  const left = sizes.flatMap((lost) => usesOn(roomOn(sizes, added, lost), load));
  const worst = rollup(
    left,
    (uses) => least(uses, ({capacity}) => capacity) ?? [],
    ({of}) => of
  );
  const apart = vms.flatMap((vm): HostUse | [] => {
    const capacity = sum(rooms, (room) => (misfit(vm, room) ? 0 : room.hosts)) || count; // where none holds it, a size is short
    return vm.group !== null && vm.count > capacity ? {of: "hosts", used: vm.count, capacity} : [];
  });
  const uses = [...worst.values(), greatest(apart, filled) ?? []]
    .flat()
    .filter(({of}) => hasDisk || of !== "storageGB");
  return {count, uses, fits: fitOn(vms, rooms), fitsWithOneLost, needed: count + missing};
}

export function usesOn(sizes: readonly Hosts[], load: Load): HostUse[] {
  const all = (of: keyof HostSize) => sum(sizes, (size) => size.hosts * size[of]);
  return [
    {of: "vcpu", used: load.vcpu, capacity: Math.floor(all("cores") * load.vcpuOfCore + 1e-9)},
    {of: "memoryGiB", used: load.memoryGiB, capacity: Math.floor(all("memoryGiB"))},
    {of: "storageGB", used: load.storageGB, capacity: Math.floor(all("diskGB"))}
  ];
}

export function ownHostsWords(own: OwnHosts, catalog: Catalog): string {
  const {hosts, hostsInAll, fits, fitsWithOneLost, more, lack, objectsFit, free, usd} = own;
  const verdict = fitsWithOneLost ? "safe" : fits ? "full" : "short";
  const inAll = hostsInAll > hosts && hostsInAll;
  const said = formatMessage(catalog, `own-hosts/${verdict}`, {hosts, inAll, lack, more, usd: more * usd});
  const isKnown = free.storageGB !== null;
  return objectsFit ? said : `${said} ${formatMessage(catalog, "own-hosts/objects", {isKnown})}`;
}
