// Builds an approval from the JSON of a plan that has none, such as one from release 0.4.0. Every figure comes from the
// file, because today's model would size and price the same fleet differently.

import {groups, min, sort, sum} from "d3-array";
import {z} from "zod";
import {mergeHoldings, subtractHoldings} from "../lib/analyses/growth/orders/item.js";
import {describeNode} from "../lib/analyses/growth/orders/nodes.js";
import {recordItem} from "../lib/analyses/growth/orders/record.js";
import {ONE_TIME_FAMILY} from "../lib/analyses/growth/owned-lots.js";
import {listServersAndCloudCommitments, type ServerOrCloudCommitment} from "../lib/analyses/growth/prepayments.js";
import {roundToCents} from "../lib/common/engine/formula-compiler.js";
import {formatNumber} from "../lib/common/text/format.js";
import type {Catalog} from "../lib/inputs/catalog/tables.js";
import {
  type Approval,
  type ApprovedItem,
  hasRunningPools,
  listRunningPools,
  type OwnedClusters,
  type OwnedHosts,
  type OwnedPool
} from "../lib/inputs/scenario/approval.js";
import {getHostListKey} from "../lib/inputs/scenario/field-kinds.js";
import type {Scenario} from "../lib/inputs/scenario/fields.js";
import {CANARY_ENVIRONMENT} from "../lib/inputs/scenario/pool-choices.js";
import {getRegionPriceBookId} from "../lib/inputs/scenario/region-providers.js";
import {globalBomTiers} from "../lib/inputs/tiers/registry.js";
import {getFirstDayOfNextMonth} from "../lib/model/base/forecast-dates.js";
import {getHostRegion} from "../lib/model/base/host-region.js";
import {nameExpense} from "../lib/model/cost/bom-costs.js";
import {type CostLineItem, getPrepaidTermMonths, type PlanCostBreakdown} from "../lib/model/cost/cost.js";
import {roundUpQuantity, roundUpToOrderableDiskGiB} from "../lib/model/cost/disk-size.js";
import {hasExistingHostInventory} from "../lib/model/cost/existing-hosts.js";
import {getHardwareKind} from "../lib/model/cost/paid-prices.js";
import {appendCluster} from "../lib/model/fleet/recorded-design.js";
import {keepsExistingNodes} from "../lib/model/fleet/size-design.js";

const text = z.string();
const amount = z.object({plan: z.number()});
const disk = <Size extends z.ZodType>(sizeGiB: Size) => z.object({sizeGiB}).nullish();
const regions = z.array(z.object({hasStandby: z.boolean().optional()})).default([]);

const planSchema = z.object({
  date: z.iso.date().optional(),
  management: z.object({
    layout: text,
    regions,
    environments: z.array(z.object({name: text, layout: text, ids: z.array(text), regions})).optional()
  }),
  bill: z.array(
    z.object({
      id: text,
      region: text,
      managementCluster: text.nullable(),
      role: text,
      component: text,
      instances: z.number().optional(),
      nodes: amount,
      vcpu: amount,
      memoryGiB: amount,
      storageGB: amount,
      objectTB: amount.optional(),
      choice: z
        .object({size: z.object({instanceType: text.optional()}).optional(), isOwned: z.boolean().optional()})
        .optional()
    })
  ),
  bought: z.object({
    lines: z.array(
      z.object({
        lineId: text,
        region: text,
        item: text,
        count: amount,
        vcpu: amount,
        memoryGiB: amount,
        disk: disk(amount),
        systemDisk: disk(z.number()),
        hosts: amount.nullable()
      })
    ),
    orders: z.array(z.object({id: text, cores: z.number(), memoryGiB: z.number()}))
  }),
  cost: z.object({
    lines: z.array(
      z.object({
        id: text.default(""),
        kind: text,
        region: text,
        item: text,
        priceId: text,
        quantity: amount,
        month: amount,
        upfront: amount.nullable()
      })
    ),
    places: z.array(z.looseObject({region: text, priceRegion: text})),
    hosts: z.array(
      z.object({
        region: text,
        server: text.default(""),
        ownedId: text.optional(),
        hosts: amount,
        drives: amount.default({plan: 0}),
        drivesPerSet: z.number().optional(),
        reserve: z.number().optional(),
        used: z.number()
      })
    ),
    notIncluded: z.array(z.object({id: text, item: text}))
  }),
  outlook: z
    .object({
      from: text,
      months: z.array(z.object({clusters: z.number(), machines: z.number()})),
      money: z
        .object({atStart: z.number(), servers: z.number(), total: z.number(), tco: z.number().optional()})
        .optional()
    })
    .optional(),
  actions: z.array(z.object({kind: text, date: text, neededBy: text, what: text})).default([])
});

type SavedPlan = z.infer<typeof planSchema>;

export interface ImportedApproval {
  readonly approval: Approval;
  /** What the file does not record, and what was assumed instead. */
  readonly assumptions: readonly string[];
}

/**
 * Records a saved plan as approved.
 *
 * @param catalog The tables with the plan's price books, which name the instance families.
 * @throws Error that names the first missing or invalid figure
 */
export function importApproval(
  content: unknown,
  scenario: Scenario,
  catalog: Catalog,
  today: string
): ImportedApproval {
  const {data: saved, error} = planSchema.safeParse(content);
  if (!saved) {
    const path = error.issues[0]?.path.join(".");
    throw new Error(`is a plan without a valid ${path}. Use the complete output of "headroom plan --format json"`);
  }

  const {outlook, actions, bill} = saved;
  // A file without a date was written by the time that its forecast starts, or its first action is due.
  const dates = [outlook?.from ?? [], actions.map(({date}) => date)].flat();
  const written = saved.date ?? min(dates.filter((day) => day <= today));
  const date = written ?? today;
  const start = outlook?.from ?? (scenario.start === "auto" ? getFirstDayOfNextMonth(date) : scenario.start);
  const assets = addGrowthHardware(listAssets(saved, scenario, catalog), saved, scenario, catalog);
  const running = listRunningLines(saved, scenario);
  const lines = saved.bought.lines.filter(({lineId}) => running.every(({id}) => id !== lineId));
  const added = {...saved, bought: {...saved.bought, lines}};
  const hosts = recordHosts(lines.length ? saved : added, assets, scenario);
  const clusters = recordClusters(saved, running, scenario);
  const oneTime = listOneTimeCosts(saved);
  const tco = outlook?.money?.tco ?? outlook?.money?.total;

  const approval: Approval = {
    date,
    ...(!written && {isUndated: true}),
    start,
    clusters: outlook?.months.map(({clusters}) => clusters) ?? [scenario.clusters],
    machines: outlook?.months[0]?.machines ?? scenario.machines,
    ...(tco !== undefined && {tco}),
    order: [...listOrder(added, [...assets, ...oneTime], hosts, scenario), ...listResizes(clusters, scenario)],
    nodesBefore: listRunningPools(scenario.ownNodes),
    design: {
      clusters,
      globalTier: bill.flatMap((line) =>
        isClusterPool(line) || line.objectTB ? [] : {id: line.id, ...recordPool(line, saved)}
      ),
      hosts,
      ...(saved.cost.hosts.length > 0 && {hostList: getHostListKey(scenario.ownHosts)}),
      prepaid: [...assets, ...oneTime].map((asset) => ({...asset, since: start}))
    }
  };
  return {approval, assumptions: listAssumptions(saved, hosts, start)};
}

function listAssumptions(saved: SavedPlan, hosts: readonly OwnedHosts[], start: string): string[] {
  if (!saved.outlook)
    return [
      `the plan has no forecast, so only its BOM counts as approved, with a start date of ${start}. To approve a first order and its forecast, save the plan with --sized-for first-order`
    ];

  const isDivided = hosts.length > 1 && (countGrowthServers(saved) > 0 || hosts[0]?.kind === "reserved");
  return isDivided ? ["the plan does not say which regions get its hardware for growth, so it is divided by load"] : [];
}

function recordPool(line: SavedPlan["bill"][number], {bought}: SavedPlan): OwnedPool {
  const vcpu = line.vcpu.plan;
  const memoryGiB = line.memoryGiB.plan;
  const machine = bought.lines.find(({lineId}) => lineId === line.id);
  const chosen = line.choice?.isOwned ? undefined : line.choice?.size;
  // Running nodes keep their size, even if they are priced as a larger instance type.
  const isLarger = machine && !line.choice?.isOwned && (machine.vcpu.plan > vcpu || machine.memoryGiB.plan > memoryGiB);
  return {
    role: line.role as OwnedPool["role"],
    component: line.component,
    count: line.instances ?? line.nodes.plan,
    vcpu,
    memoryGiB,
    diskGB: line.storageGB.plan,
    ...(isLarger && {provisioned: [machine.vcpu.plan, machine.memoryGiB.plan]}),
    ...(chosen && {isChosenSize: true}),
    ...(chosen?.instanceType && {instanceType: chosen.instanceType}),
    ...(line.choice?.isOwned && {isRunning: true})
  };
}

/** Lists the BOM lines that stand for existing nodes. Before 0.5.0, the BOM showed a new management cluster instead. */
function listRunningLines({bill, management}: SavedPlan, scenario: Scenario): SavedPlan["bill"] {
  const owned = bill.filter(({choice}) => choice?.isOwned);
  if (owned.length || !listRunningPools(scenario.ownNodes).length || !keepsExistingNodes(scenario)) return owned;

  const firsts = management.environments?.map(({ids}) => ids[0]) ?? ["mc1"];
  return bill.filter(({managementCluster}) => managementCluster && firsts.includes(managementCluster));
}

/** Lists the nodes that a plan adds to the existing ones, or replaces. */
function listResizes(clusters: readonly OwnedClusters[], {ownNodes}: Scenario): ApprovedItem[] {
  const running = clusters.filter(hasRunningPools);
  const list = (getPools: (cluster: OwnedClusters) => OwnedPool[]) =>
    mergeHoldings(
      running.flatMap((cluster) =>
        getPools(cluster).map((pool) => ({
          product: describeNode(pool.role, pool, cluster.region),
          quantity: cluster.count * pool.count,
          unitMonthly: 0
        }))
      )
    );
  const after = list(({pools}) => pools.filter(({isRunning}) => isRunning));
  const before = list(() => listRunningPools(ownNodes));
  return before.length ? subtractHoldings(after, before).map(recordItem) : [];
}

/** Under the scaling guide, a global tier also has lines that name a management cluster. */
const isClusterPool = ({managementCluster, role}: SavedPlan["bill"][number]): boolean =>
  Boolean(managementCluster) && !globalBomTiers.some(({roles}) => role in roles);

function recordClusters(saved: SavedPlan, running: SavedPlan["bill"], scenario: Scenario): OwnedClusters[] {
  const {environments, layout} = saved.management;
  const lines = saved.bill.filter((line) => isClusterPool(line) && line.nodes.plan);
  const recorded: OwnedClusters[] = [];
  for (const [id, pools] of groups(lines, ({managementCluster}) => managementCluster ?? "")) {
    const environment = environments?.find(({ids}) => ids.includes(id));
    const isCanary = id === CANARY_ENVIRONMENT;
    const isReplaced = pools.some((line) => running.includes(line) && !line.choice?.isOwned);
    const hasStandby = !isCanary && (environment ?? saved.management).regions.some((region) => region.hasStandby);
    const next: OwnedClusters = {
      environment: isCanary ? id : (environment?.name ?? ""),
      layout: (isCanary ? "single" : (environment?.layout ?? layout)) as OwnedClusters["layout"],
      region: pools[0]?.region ?? "",
      count: 1,
      ...(hasStandby && {hasStandby}),
      priceBook: getRegionPriceBookId(pools[0]?.region ?? "", scenario),
      pools: isReplaced ? listRunningPools(scenario.ownNodes) : pools.map((line) => recordPool(line, saved))
    };
    appendCluster(recorded, next);
  }
  return recorded;
}

/** Lists the servers, drives and cloud commitments that the plan's cost lines pay for. */
function listAssets({cost}: SavedPlan, scenario: Scenario, catalog: Catalog): ServerOrCloudCommitment[] {
  return listServersAndCloudCommitments(cost as unknown as PlanCostBreakdown, scenario, catalog);
}

function listOneTimeCosts({cost}: SavedPlan): ServerOrCloudCommitment[] {
  return cost.lines.flatMap((line) => {
    if (line.kind !== "own" || !line.upfront) return [];
    const kind = nameExpense(line as CostLineItem, cost as unknown as PlanCostBreakdown);
    const price = {upfrontPerUnit: line.upfront.plan, monthlyPerUnit: 0};
    return {kind, region: "", family: ONE_TIME_FAMILY, termMonths: 0, units: 1, ...price};
  });
}

const countGrowthServers = ({outlook, cost}: SavedPlan): number =>
  Math.max(0, (outlook?.money?.servers ?? 0) - sum(cost.hosts, ({hosts}) => hosts.plan));

/** Reads a quantity of the first order from the action plan, which is the only place that states it. */
function readFirstOrder({actions, outlook}: SavedPlan, kind: string, pattern: RegExp): number {
  const steps = actions.filter((action) => action.kind === kind && action.neededBy === outlook?.from);
  const [digits = "0"] = steps.flatMap(({what}) => pattern.exec(what)?.[1] ?? []);
  return Number(digits.replaceAll(",", ""));
}

/** Adds the servers, drives or hosts that the first order has besides those in the cost lines. */
function addGrowthHardware(
  assets: readonly ServerOrCloudCommitment[],
  saved: SavedPlan,
  scenario: Scenario,
  {prices}: Catalog
): ServerOrCloudCommitment[] {
  const {cost, outlook} = saved;
  const servers = countGrowthServers(saved);
  const extraUsd = (outlook?.money?.atStart ?? 0) - sum(cost.lines, ({upfront}) => upfront?.plan);
  const [first] = cost.hosts;
  if (!first) {
    // The hosts were added to the listed ones.
    const region = scenario.regions[0]?.name ?? "";
    const host = {kind: getHardwareKind("hosts", region), region, family: "hosts", termMonths: 0, monthlyPerUnit: 0};
    return servers ? [...assets, {...host, units: servers, upfrontPerUnit: extraUsd / servers}] : [...assets];
  }

  const fullestFirst = sort(cost.hosts, ({used}) => -used).map(({region}) => region);
  const withServers = assets.map((asset) => {
    if (asset.family !== "hosts") return asset;
    const added = Math.ceil((servers - fullestFirst.indexOf(asset.region)) / fullestFirst.length);
    return {...asset, units: asset.units + Math.max(0, added)};
  });

  const drives =
    readFirstOrder(saved, "order", /hard drives for ([\d,]+)/) - sum(cost.hosts, ({drives}) => drives.plan);
  if (drives <= 0) return withServers;

  const priced = withServers.find(({family}) => family === "drives");
  if (priced) return withServers.map((asset) => (asset === priced ? {...asset, units: asset.units + drives} : asset));

  const serverUsd = servers * (assets.find(({family}) => family === "hosts")?.upfrontPerUnit ?? 0);
  const upfrontPerUnit = Math.max(0, extraUsd - serverUsd) / drives;
  const termMonths = prices ? getPrepaidTermMonths(scenario, prices) : 1;
  const {region, server} = first;
  const kind = getHardwareKind("drives", region, server);
  const price = {upfrontPerUnit, monthlyPerUnit: upfrontPerUnit / termMonths};
  return [...withServers, {kind, region, family: "drives", termMonths, units: drives, ...price}];
}

function recordHosts(saved: SavedPlan, assets: readonly ServerOrCloudCommitment[], scenario: Scenario): OwnedHosts[] {
  const count = (family: string, region: string) =>
    sum(assets, (asset) => (asset.family === family && asset.region === region ? asset.units : 0));
  const objectTB = readFirstOrder(saved, "order", /([\d,.]+) TB of object storage/);
  if (saved.cost.hosts.length)
    return saved.cost.hosts.map(({region, server, ownedId, drivesPerSet, reserve = 1}, index) => ({
      kind: "servers",
      region,
      model: server,
      count: sum(assets, ({kind, units}) => (kind === getHardwareKind("hosts", region, server) ? units : 0)),
      withDrives: ownedId ? 0 : count("drives", region),
      ...(drivesPerSet && !ownedId && count("drives", region) > 0 && {drivesPerSet}),
      ...(reserve > 1 && {spares: reserve}),
      ...(index === 0 && objectTB > 0 && {objectTB})
    }));

  const reservations = recordReservations(saved, scenario);
  if (!hasExistingHostInventory(scenario)) return reservations;

  const hasSeparateStorage = readsSeparateStorage(saved);
  return reservations.map(({region, objectTB}) => ({
    kind: "listed",
    region,
    count: count("hosts", region),
    ...(hasSeparateStorage && objectTB && {objectTB})
  }));
}

const readsSeparateStorage = ({actions, outlook}: SavedPlan): boolean =>
  actions.some(({what, neededBy}) => neededBy === outlook?.from && what.includes("separate object storage"));

const reservedAmountPatterns = {
  vcpu: /([\d,]+) vCPU/,
  memoryGiB: /([\d,]+) GiB RAM/,
  diskGiB: /([\d,]+) GiB of disk/,
  objectTB: /([\d,.]+) TB of object storage/
};

/** Gives each region its VMs, and the same share of the reservation for growth. */
function recordReservations(saved: SavedPlan, scenario: Scenario): OwnedHosts[] {
  const onHosts = saved.bought.lines.filter(({hosts}) => hosts);
  const today = groups(onHosts, ({region}) => getHostRegion(region, scenario)).map(([region, lines]) => ({
    region,
    vms: lines.map(({count, vcpu, memoryGiB}) => [count.plan, vcpu.plan, memoryGiB.plan] as const),
    vcpu: sum(lines, ({count, vcpu}) => count.plan * vcpu.plan),
    memoryGiB: sum(lines, ({count, memoryGiB}) => count.plan * memoryGiB.plan),
    diskGiB: sum(
      lines,
      ({count, disk, systemDisk}) =>
        count.plan * sum([disk?.sizeGiB.plan ?? 0, systemDisk?.sizeGiB ?? 0], roundUpToOrderableDiskGiB)
    ),
    objectTB: sum(saved.bill, (line) => (getHostRegion(line.region, scenario) === region ? line.objectTB?.plan : 0))
  }));

  // An order of one pool gives the size of each VM.
  const vms = readFirstOrder(saved, "reserve", /(\d+) VMs, each/) || 1;
  return today.map((needs) => {
    const reserve = (key: keyof typeof reservedAmountPatterns) => {
      const total = sum(today, (other) => other[key]);
      const reserved = vms * readFirstOrder(saved, "reserve", reservedAmountPatterns[key]) || total;
      return total && (reserved * needs[key]) / total;
    };
    return {
      kind: "reserved",
      ...needs,
      vcpu: Math.round(reserve("vcpu")),
      memoryGiB: Math.round(reserve("memoryGiB")),
      diskGiB: Math.round(reserve("diskGiB")),
      objectTB: roundUpQuantity(reserve("objectTB"))
    };
  });
}

function listOrder(
  {bought}: SavedPlan,
  assets: readonly ServerOrCloudCommitment[],
  hosts: readonly OwnedHosts[],
  scenario: Scenario
): ApprovedItem[] {
  const formatSize = (cpu: string, memoryGiB: number) => `${cpu}, ${formatNumber(memoryGiB)} GiB RAM`;
  const server = bought.orders.find(({id}) => id === "host");
  const serverSize = server ? formatSize(`${server.cores} cores`, server.memoryGiB) : "Same as your existing hosts";

  const prepaid = assets.map(({kind, family, region, units, upfrontPerUnit, termMonths}): ApprovedItem => {
    const amounts = {region, quantity: units, upfront: roundToCents(units * upfrontPerUnit)};
    if (family === "hosts") return {name: "Server", specification: serverSize, unit: "servers", ...amounts};
    if (family === "drives")
      return {name: "Hard drives", specification: "One set per server", unit: "sets", ...amounts};
    if (family === ONE_TIME_FAMILY) return {name: kind, specification: "Cost that you entered", unit: "", ...amounts};
    return {name: `${family} commitment`, specification: `${termMonths} months`, unit: "vCPU", ...amounts};
  });

  const requested = bought.lines.filter((line) => !line.hosts || hosts[0]?.kind !== "servers");
  const machines = requested.map((line) => ({
    name: line.hosts ? "VM" : line.item,
    specification: formatSize(`${line.vcpu.plan} vCPU`, line.memoryGiB.plan),
    region: getHostRegion(line.region, scenario),
    quantity: line.count.plan,
    unit: line.hosts ? "VMs" : "instances",
    upfront: 0
  }));
  const merged = groups(machines, ({name, specification, region}) => [name, specification, region].join()).map(
    ([, same]) => ({...(same[0] as ApprovedItem), quantity: sum(same, ({quantity}) => quantity)})
  );
  return [...prepaid, ...merged];
}
