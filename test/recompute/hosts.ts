import {readDataFile} from "../../src/data/read-data.js";
import type {BillLine} from "../../src/lib/model/bill.js";
import type {Plan} from "../../src/lib/plan/plan.js";
import {type Decimal, decimal, times, toCents} from "./decimal.js";
import type {Entry, Recomputed} from "./entry.js";
import {countOf, isCritical, isDivisible} from "./machines.js";
import {type Bound, type Bounds, bounds, each, hostInput} from "./tables.js";

/** What differs between the sizes of servers; of those to buy the plan says which it takes. */
const sized: readonly string[] = ["server-usd", "cores", "memory-gib", "disk-tb"];

/** The quotes of the smaller servers have five years of support in them, which counts unless the user says otherwise. */
function supportOf(plan: Plan): number {
  const size = plan.cost?.hosts[0]?.server;
  const isSaid = Object.hasOwn(plan.scenario.prices, "onprem/support-rate");
  return size && !isSaid ? 0 : hostInput("support-rate", plan.scenario);
}

/** An input of the plan's servers. */
function serverInput(id: string, {scenario, cost}: Plan): number {
  const size = cost?.hosts[0]?.server;
  return hostInput(size && sized.includes(id) ? `${size}/${id}` : id, scenario);
}

/** What each machine takes of hosts that are there, by vCPU, memory and disk, with its part of the spare ones. */
function shares(plan: Plan): Recomputed {
  const {scenario} = plan;
  const input = (id: string) => hostInput(id, scenario);
  const kilowatt = Number(wattsOf(plan)) / 1e24 / 1_000;
  const month =
    input("server-usd") / input("amortisation-months") +
    (input("server-usd") * input("support-rate")) / 12 +
    (input("cores") * input("licence-usd-per-core")) / 12 +
    kilowatt * 730 * input("pue") * input("usd-per-kwh") +
    kilowatt * input("usd-per-kw-month");
  const all = input("hosts-in-cluster");
  const price = (month * all) / Math.max(1, all - input("reserve-hosts"));
  const room = roomOf(plan);
  const weigh = (vcpu: number, gib: number, gb: number) =>
    vcpu * input("weight-vcpu") + gib * input("weight-gib") + gb * input("weight-gb");
  const host = weigh(room.cores * input("overcommit"), room.memoryGiB, room.storageGB);
  const system = SYSTEM_GB;
  const entries = plan.bill
    .filter((line) => (line.objectTB ? !isObjectElsewhere(plan) : line.vcpu.plan > 0 && standsOnHosts(line, plan)))
    .map((line): Entry => {
      const usual = input("overcommit") / input("overcommit-etcd");
      const cents = each((bound) => {
        const data = line.objectTB ? line.objectTB[bound] * 1_000 : line.storageGB[bound];
        const disk = line.objectTB || line.storageGB.high > 0 ? data : system;
        const vcpu = upTo(2, line.vcpu[bound]);
        const alone = isCritical(line) ? (line.unsharedVcpu ?? vcpu) : 0;
        const weight = weigh(alone * usual + vcpu - alone, upTo(4, line.memoryGiB[bound]), disk);
        return Math.round(((price * countOf(line, bound) * weight) / host) * 100 + SLACK);
      });
      return {lineId: line.id, kind: "hosts", region: line.region, cents};
    });
  return {entries: [...entries, ...objectsOf(plan)], unpriced: tooLarge(plan)};
}

/** The disk that a machine without data starts from, as rules.csv has it. */
const SYSTEM_GB = Number(/^node-system-storage,(?:"[^"]*"|[^,]*),(\d+)/m.exec(readDataFile("rules.csv"))?.[1]);

/** Object storage is on the hosts unless a TB of it has a price. */
const isObjectElsewhere = ({scenario}: Plan) => hostInput("object-usd-per-tb-month", scenario) > 0;

function objectsOf(plan: Plan): Entry[] {
  if (!isObjectElsewhere(plan)) return [];
  const price = decimal(hostInput("object-usd-per-tb-month", plan.scenario));
  return plan.bill.flatMap(({id: lineId, region, objectTB}): Entry[] => {
    if (!objectTB) return [];
    return [{lineId, kind: "object", region, cents: each((bound) => toCents(times(decimal(objectTB[bound]), price)))}];
  });
}

const tooLarge = (plan: Plan) =>
  plan.bill.filter((line) => line.vcpu.plan > 0 && !standsOnHosts(line, plan)).map(({id}) => id);

/** The cost of own hardware, with the number of hosts taken from the plan. */
export function onprem(plan: Plan): Recomputed {
  if (plan.scenario.hosts === "existing") return shares(plan);
  const input = (id: string) => decimal(serverInput(id, plan));
  const bought = (region: string, what: "server" | "drives", price: Decimal, watts: Decimal, count: Bounds<number>) => {
    const kilowatt = times(watts, decimal("0.001"));
    // divided last, so that half a cent stays half a cent
    const entry = (kind: Entry["kind"], usd: (hosts: bigint) => Decimal): Entry => {
      return {lineId: null, kind, region, cents: each((bound) => toCents(usd(BigInt(count[bound]))))};
    };
    return [
      {
        ...entry(what, (hosts) => (price * hosts * decimal(1)) / input("amortisation-months")),
        upfront: each((bound) => toCents(price * BigInt(count[bound])))
      },
      entry(
        "support",
        (hosts) => (times(price, what === "server" ? decimal(supportOf(plan)) : input("support-rate")) * hosts) / 12n
      ),
      entry("power", (hosts) => times(kilowatt * hosts, decimal(730), input("pue"), input("usd-per-kwh"))),
      entry("space", (hosts) => times(kilowatt * hosts, input("usd-per-kw-month")))
    ];
  };
  const entries = (plan.cost?.hosts ?? []).flatMap(({region, hosts, drives}) => [
    ...bought(region, "server", input("server-usd"), wattsOf(plan), hosts),
    ...(drives.plan > 0 ? bought(region, "drives", input("drives-usd"), drivesWattsOf(plan), drives) : [])
  ]);
  return {entries: [...entries, ...objectsOf(plan)], unpriced: tooLarge(plan)};
}

/** Electric power of a host in W, without what cooling adds. */
export function wattsOf(plan: Plan): Decimal {
  const input = (id: string) => decimal(serverInput(id, plan));
  const idle = input("watts-idle-per-thread");
  const thread = idle + times(input("utilisation"), input("watts-full-per-thread") - idle);
  return (
    times(input("cores"), input("threads-per-core"), thread) +
    times(input("memory-gib"), input("watts-per-gib")) +
    times(input("disk-tb"), input("watts-per-tb"))
  );
}

/** Electric power of the hard drives of a server in W. */
export function drivesWattsOf({scenario}: Plan): Decimal {
  return times(decimal(hostInput("drives-tb", scenario)), decimal(hostInput("watts-per-drives-tb", scenario)));
}

/** Servers of a region that take hard drives where object storage stands on some: N copies, and what may fail. */
export function drivesFor(plan: Plan, region: string, hosts: Bounds<number>): Bounds<number> {
  const input = (id: string) => hostInput(id, plan.scenario);
  const gb = usableGB(input("drives-tb"), plan);
  return each((bound) => {
    const servers = Math.ceil(objectGB(plan, region, bound) / gb - SLACK);
    return Math.min(hosts[bound], Math.max(servers, input("replication-factor")) + input("reserve-hosts"));
  });
}

/** What raw disks hold of data: some copies of each block, and some room left free. */
function usableGB(rawTB: number, {scenario}: Plan): number {
  return ((rawTB * 1_000) / hostInput("replication-factor", scenario)) * hostInput("fill-limit", scenario);
}

/** Object storage on the hosts of a region. */
function objectGB(plan: Plan, region: string, bound: Bound): number {
  if (isObjectElsewhere(plan) || region !== plan.scenario.regions[0]?.name) return 0;
  return plan.bill.reduce((sum, {objectTB}) => sum + 1_000 * (objectTB?.[bound] ?? 0), 0);
}

/** What sums of fractions may be off by. */
const SLACK = 1e-9;

interface Size {
  readonly cores: number;
  readonly memoryGiB: number;
  readonly storageGB: number;
  readonly iops: number;
}

/** A virtual machine; those of a group stand on hosts of their own. */
interface Vm extends Size {
  readonly group: string | null;
}

/** What the machines of a host may take. */
function roomOf(plan: Plan): Size {
  const input = (id: string) => serverInput(id, plan);
  return {
    cores: input("cores") - input("cvm-cores") - input("host-reserve-cores"),
    memoryGiB: input("memory-gib") - input("cvm-memory-gib") - input("host-reserve-memory-gib"),
    storageGB: usableGB(input("disk-tb"), plan),
    iops: input("disk-iops")
  };
}

/** Whether a host is large enough for the line at every bound; disks are pooled and so never too small. */
function standsOnHosts(line: BillLine, plan: Plan): boolean {
  const room = roomOf(plan);
  return bounds.every((bound) => {
    const {cores, memoryGiB} = vmOf(line, plan, bound, room);
    return cores <= room.cores + SLACK && memoryGiB <= room.memoryGiB + SLACK;
  });
}

/** Nothing needs no host, and not minus none. */
const wholeHosts = (share: number) => Math.max(0, Math.ceil(share - SLACK));

/** Machines are created with pairs of vCPU and with steps of 4 GiB. */
const upTo = (step: number, size: number) => step * Math.ceil(size / step - SLACK);

/** A machine of the line, and how many parts a unit is split into. */
function vmOf(line: BillLine, {scenario}: Plan, bound: Bound, room: Size): Vm & {readonly parts: number} {
  const critical = isCritical(line);
  const [vcpu, memoryGiB] = [upTo(2, line.vcpu[bound]), upTo(4, line.memoryGiB[bound])];
  const alone = critical ? Math.min(vcpu, line.unsharedVcpu ?? vcpu) : 0; // pods beside a control plane share cores
  const cores = alone / hostInput("overcommit-etcd", scenario) + (vcpu - alone) / hostInput("overcommit", scenario);
  const whole = Math.max(cores / room.cores, memoryGiB / room.memoryGiB);
  const parts = isDivisible(line) ? Math.max(1, Math.ceil(whole - SLACK)) : 1;
  return {
    parts,
    cores: cores / parts,
    memoryGiB: memoryGiB / parts,
    storageGB: (line.storageGB.high > 0 ? line.storageGB[bound] : SYSTEM_GB) / parts,
    iops: line.iops ?? 0,
    group: critical ? line.id : null
  };
}

function vmsOf(plan: Plan, region: string, bound: Bound, room: Size): Vm[] {
  const [first] = plan.scenario.regions;
  return plan.bill
    .filter((line) => (line.region === "global" ? first?.name : line.region) === region)
    .filter((line) => line.vcpu.plan > 0 && standsOnHosts(line, plan))
    .flatMap((line) => {
      const vm = vmOf(line, plan, bound, room);
      return Array.from({length: countOf(line, bound) * vm.parts}, () => vm);
    });
}

export interface Floor {
  /** Hosts that no packing goes below, the reserve not counted. */
  readonly needs: Readonly<Record<"cpu" | "memory" | "disk" | "anti-affinity", number>>;
  /** Hosts that first fit takes, the largest machines first. */
  readonly firstFit: number;
}

/** What the machines of a region ask of hosts, by each resource alone and by a packing of one's own. */
export function floorsOf(plan: Plan, region: string): Bounds<Floor> {
  const room = roomOf(plan);
  return each((bound) => {
    const vms = vmsOf(plan, region, bound, room);
    const hasDrives = plan.cost?.hosts.some((own) => own.region === region && own.drives.plan > 0);
    const stored = objectGB(plan, region, bound);
    const drives = usableGB(hostInput("drives-tb", plan.scenario), plan);
    const by = (resource: keyof Size, more = 0) =>
      wholeHosts((more + vms.reduce((sum, vm) => sum + vm[resource], 0)) / room[resource]);
    const groups = new Map<string, number>();
    for (const {group} of vms) if (group !== null) groups.set(group, (groups.get(group) ?? 0) + 1);
    return {
      needs: {
        cpu: by("cores"),
        memory: by("memoryGiB"),
        disk: Math.max(
          by("storageGB", hasDrives ? 0 : stored),
          by("iops"),
          hasDrives ? wholeHosts(stored / drives) : 0
        ),
        "anti-affinity": Math.max(0, ...groups.values())
      },
      firstFit: firstFit(vms, room)
    };
  });
}

/** First fit by cores and memory, the largest machines first; the disks of all hosts are one pool. */
function firstFit(vms: readonly Vm[], room: Size): number {
  const share = ({cores, memoryGiB}: Vm) => Math.max(cores / room.cores, memoryGiB / room.memoryGiB);
  const hosts: {cores: number; memoryGiB: number; groups: Set<string>}[] = [];
  for (const vm of [...vms].sort((a, b) => share(b) - share(a))) {
    let host = hosts.find(
      ({cores, memoryGiB, groups}) =>
        cores >= vm.cores - SLACK && memoryGiB >= vm.memoryGiB - SLACK && !(vm.group !== null && groups.has(vm.group))
    );
    if (!host) {
      host = {cores: room.cores, memoryGiB: room.memoryGiB, groups: new Set()};
      hosts.push(host);
    }
    host.cores -= vm.cores;
    host.memoryGiB -= vm.memoryGiB;
    if (vm.group !== null) host.groups.add(vm.group);
  }
  return hosts.length;
}
