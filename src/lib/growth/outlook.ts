import {ascending, group, least, max, rollups, sum} from "d3-array";
import type {Catalog} from "../catalog/tables.js";
import {type OwnHosts, ownHostsIn, ownHostsOf} from "../cost/own-hosts.js";
import {say} from "../model/say.js";
import {orderWords} from "../plan/headline.js";
import {hardwareOf, type Plan} from "../plan/plan.js";
import {contractEnd} from "../plan/version-notices.js";
import type {Scenario} from "../scenario/fields.js";
import {limitRowOf} from "../sizing/context.js";
import {limitUsed} from "../sizing/limits.js";
import {ownNodesOf} from "../sizing/own-nodes.js";
import {monthText} from "../text/dates.js";
import type {Fillings} from "../text/fill.js";
import {formatList} from "../text/format.js";
import {addDays, addMonths, dateText, dayText} from "./dates.js";
import type {GrowthInput} from "./fields.js";
import {type Deadline, isGrowing} from "./fleet.js";
import {type GrowthAhead, growthOf} from "./growth.js";
import {purchaseWords} from "./headline.js";
import type {GrowthMonth} from "./inventory.js";
import type {Money} from "./money.js";
import {dueDate, type GrowthPurchase, monthsAhead} from "./purchases.js";

/** vCPU, GiB of memory and GB of disk. */
export interface Size {
  readonly vcpu: number;
  readonly memoryGiB: number;
  readonly storageGB: number;
}

export interface OutlookMonth {
  /** ISO date, UTC. */
  readonly date: string;
  readonly clusters: number;
  readonly machines: number;
  readonly managementClusters: number;
  /** What runs on the nodes, with what is to be kept free; undefined where the sizing guide sizes the plan. */
  readonly needed: Omit<Size, "storageGB"> | undefined;
  /** The machines that the plan has for it. */
  readonly planned: Size;
  /** What one has: what is free on the hosts that the scenario names, with one of them lost, or what is reserved on others, or else the machines. */
  readonly has: Size;
  /** The fullest limit of those that no flag raises; `utilisation` is a ratio. */
  readonly limit: {readonly id: string; readonly label: string; readonly utilisation: number} | undefined;
  /** USD for the month; undefined without prices. */
  readonly usd: number | undefined;
}

/** What a growing fleet takes from its start to a day. */
export interface Outlook {
  readonly from: string;
  readonly to: string;
  /** The start first, and the day that is looked ahead to last. */
  readonly months: readonly OutlookMonth[];
  /** USD for the months of each calendar year before that day; none without prices. */
  readonly years: readonly {readonly year: number; readonly months: number; readonly usd: number}[];
  /** USD for all of them, with hosts and terms spread over the months for which they last. */
  readonly total: number | undefined;
  /** What is paid; undefined without prices. */
  readonly money: Money | undefined;
  /** The hosts one has, for the fleet of the start, and the first month that they are too few for; undefined without any. */
  readonly hosts: (OwnHosts & {readonly tooFewFrom: string | undefined}) | undefined;
}

export function outlookOf(
  {months, purchases, money}: Pick<GrowthAhead, "months" | "purchases" | "money">,
  catalog: Catalog
): Outlook {
  const reservedIn = ({fleet}: GrowthMonth) => purchases.findLast(({month}) => month <= fleet.month)?.reserved?.after;
  const paid = months
    .slice(0, -1)
    .flatMap(({fleet, cost}) => (cost ? {year: fleet.date.slice(0, 4), usd: cost.plan} : []));
  return {
    from: months[0]?.fleet.date ?? "",
    to: months.at(-1)?.fleet.date ?? "",
    months: months.map((month) => outlookMonth(month, reservedIn(month), catalog)),
    years: rollups(
      paid,
      (all) => ({months: all.length, usd: inCents(all.reduce((sum, {usd}) => sum + usd, 0))}),
      ({year}) => Number(year)
    ).map(([year, sums]) => ({year, ...sums})),
    total: months.at(-1)?.spent?.plan,
    money,
    hosts: hostsAhead(months, catalog)
  };
}

/** Those of the start, and when there are too few of them. */
function hostsAhead(months: readonly GrowthMonth[], catalog: Catalog): Outlook["hosts"] {
  const now = months[0] && ownHostsOf(months[0].plan, catalog);
  const full = now && months.find(({plan}) => !ownHostsOf(plan, catalog)?.fitsWithOneLost);
  return now && {...now, tooFewFrom: full?.fleet.date};
}

const inCents = (usd: number) => Math.round(usd * 100) / 100;

function outlookMonth(
  {fleet: {date, clusters, machines}, plan, cost}: GrowthMonth,
  reserved: Size | undefined,
  catalog: Catalog
): OutlookMonth {
  const {vcpu, memoryGiB, storageGB} = hardwareOf(plan);
  const planned = {vcpu: vcpu.plan, memoryGiB: memoryGiB.plan, storageGB: Math.round(storageGB.plan)};
  const has = ownHostsOf(plan, catalog)?.free ?? ownNodesSize(plan) ?? reserved ?? planned;
  const fullest = plan.limits.find(({id}) => limitRowOf(id, catalog).mend !== "flags");
  return {
    date,
    clusters,
    machines,
    managementClusters: plan.management.clusters,
    needed: neededBy(plan),
    planned,
    has: {vcpu: has.vcpu, memoryGiB: has.memoryGiB, storageGB: has.storageGB ?? planned.storageGB},
    limit: fullest && {id: fullest.id, label: fullest.label, utilisation: fullest.utilisation},
    usd: cost?.plan
  };
}

/** All nodes that a running management cluster has; undefined where the scenario names none. */
function ownNodesSize({scenario}: Plan) {
  const own = ownNodesOf(scenario);
  const inAll = (key: "vcpu" | "memoryGiB") => sum(own, (size) => size.nodes * size[key]);
  return own.length ? {vcpu: inAll("vcpu"), memoryGiB: inAll("memoryGiB"), storageGB: undefined} : undefined;
}

function neededBy({platform, scenario: {headroomPercent}}: Plan): OutlookMonth["needed"] {
  if (!platform) return undefined;
  const withRoom = (key: "vcpu" | "memoryGiB") =>
    platform.parts.reduce((sum, part) => sum + part[key].plan, 0) / (1 - headroomPercent / 100);
  return {vcpu: withRoom("vcpu"), memoryGiB: withRoom("memoryGiB")};
}

export const actionKinds = ["order", "reserve", "flags", "quota", "management-clusters", "version"] as const;

/** Something to do as a fleet grows. */
export interface Action {
  readonly kind: (typeof actionKinds)[number];
  /** The last day to do it, as an ISO date: lead times are counted. What is late has the day of today. */
  readonly date: string;
  /** The day on which it must be there. */
  readonly neededBy: string;
  readonly late: boolean;
  /** "Reserve 44 vCPU, 176 GiB of memory and 1 TB of disk". */
  readonly what: string;
  /** What it is for, or what happens without it. */
  readonly why: string;
  /** The figure that it comes from, as `explainGrowth` takes it; "" for what no figure decides. */
  readonly path: string;
}

/** An action before it is put in words: those of its id, or of its kind, with what they tell. */
interface Task {
  readonly kind: Action["kind"];
  readonly id?: string;
  readonly at: Omit<Deadline, "month">;
  readonly told: Fillings;
  readonly path?: string;
}

/** All that a growing fleet asks one to do, the next first: for the first page, the memo, the order list and the files alike. */
export function actionsOf(ahead: GrowthAhead, catalog: Catalog): Action[] {
  const {today} = ahead.growth;
  const [now] = ahead.months;
  const own = now && ownNodesSize(now.plan);
  const isThere = ({month, reserved}: GrowthPurchase) => own && month === 0 && (reserved?.after.vcpu ?? 0) <= own.vcpu;
  const tasks = [
    ...(own ? [] : [...started(ahead), ...firstWorkers(ahead)]),
    ...inOneOrder(
      ahead.purchases.filter((purchase) => !isThere(purchase)).map((purchase) => bought(purchase, ahead, catalog)),
      today
    ),
    ...inOneOrder(moreHosts(ahead, catalog), today),
    ...placeForObjects(ahead, catalog),
    ...flags(ahead),
    ...ahead.warnings.flatMap(quota),
    ...managementClusters(ahead),
    ...versions(ahead, catalog)
  ];
  const actions = tasks.map(({kind, id = kind, at: {date, orderBy, late}, told, path = ""}) => ({
    kind,
    date: max([orderBy, today]) ?? today,
    neededBy: date,
    late,
    what: say(catalog, `action/${id}`, told),
    why: say(catalog, `reason/${id}`, told),
    path
  }));
  return actions.sort((a, b) => ascending(a.date, b.date));
}

/** "Now: Reserve 44 vCPU (for 60 clusters)", or "By 1 March 2028: ...". */
export function actionText({what, why, ...action}: Action, today: string): string {
  return `${whenWords(action, today)}: ${what} (${why})`;
}

export function whenWords({date, late}: Pick<Action, "date" | "late">, today: string): string {
  if (late) return "Overdue";
  return date <= today ? "Now" : `By ${dayText(date)}`;
}

/** For what takes no time to get. */
const on = (date: string) => ({date, orderBy: date, late: false});
const pathAt = (month: number) => `growth.${month}.bought.totals.vcpu.plan`;

/** In a cloud what the start takes is no purchase of the growth. */
function started({months: [now], purchases}: GrowthAhead): Task[] {
  if (!now?.plan.bought || purchases[0]?.month === 0) return [];
  const {date, clusters} = now.fleet;
  const told = {what: orderWords(now.plan.bought), clusters};
  return [{kind: "order", id: "start", at: on(date), told, path: pathAt(0)}];
}

/** What would come too late on any later day is ordered with the first. */
function inOneOrder([first, ...others]: readonly Task[], today: string): Task[] {
  if (!first) return [];
  const urgent = others.filter(({at}) => at.orderBy <= today);
  const more = formatList(urgent.map(({told}) => String(told.what)));
  const told = {...first.told, more, until: (urgent.at(-1) ?? first).told.until};
  return [{...first, told}, ...others.slice(urgent.length)];
}

function bought(purchase: GrowthPurchase, {months, growth: {today, settings}}: GrowthAhead, catalog: Catalog): Task {
  const {month, date, reserved, lastsTo, onHosts} = purchase;
  const clusters = months[month]?.fleet.clusters;
  const arrival = addDays(addMonths(today, settings.leadMonths), settings.leadDays);
  const isTooLate = month === 0 && arrival > date; // the start is nearer than the time that servers take to come
  const told = {
    what: purchaseWords(purchase, catalog),
    clusters,
    date: month && dateText(date),
    arrival: isTooLate && dayText(arrival),
    until: onHosts && dateText(months[lastsTo]?.fleet.date ?? date)
  };
  return {kind: reserved ? "reserve" : "order", at: purchase, told, path: pathAt(month)};
}

/** More hosts like those that are there, each time that a region has too few. */
function moreHosts({growth, months}: GrowthAhead, catalog: Catalog): Task[] {
  const standing = new Map<string, number>();
  return months.flatMap(({fleet, plan}, month): Task[] => {
    const short = ownHostsIn(plan, catalog, standing).filter(({more}) => more > 0);
    const ahead = short.length ? months.slice(month, month + monthsAhead(month, growth, false)) : [];
    const needs = ahead.flatMap((later) => ownHostsIn(later.plan, catalog, standing));
    const added = short.map(({region, hosts}) => {
      const needed = max(needs, (one) => (one.region === region ? one.needed : 0)) ?? 0;
      standing.set(region, needed);
      return needed - hosts;
    });
    const [first] = short;
    if (!first) return [];
    const what = say(catalog, "ordered/hosts", {hosts: sum(added), usd: sum(added) * first.usd});
    const told = {what, clusters: fleet.clusters, lack: first.lack};
    return [{kind: "order", id: "hosts", at: dueDate(fleet, growth), told, path: pathAt(month)}];
  });
}

/** A place for the object storage, once the disks of the hosts that are there do not hold it. */
function placeForObjects({growth, months}: GrowthAhead, catalog: Catalog): Task[] {
  const full = months.find(({plan}) => ownHostsOf(plan, catalog)?.objectsFit === false);
  if (!full) return [];
  const {month, clusters} = full.fleet;
  const told = {clusters, isKnown: growth.scenario.ownHosts.diskTB !== undefined};
  const path = `growth.${month}.totals.objectTB.plan`;
  return [{kind: "order", id: "objects", at: dueDate(full.fleet, growth), told, path}];
}

function flags({limits}: GrowthAhead): Task[] {
  const first = least(
    limits.flatMap(({id, unset}) => (unset ? [{id, ...unset}] : [])),
    ({month}) => month
  );
  if (!first?.limit.withoutFlags) return [];
  const path = `growth.${first.month}.limits.${first.id}.withoutFlags.utilisation`;
  return [{kind: "flags", at: on(first.date), told: {use: limitUsed(first.limit.withoutFlags)}, path}];
}

function quota({code, date, message}: GrowthAhead["warnings"][number]): Task[] {
  return code === "quotas" ? [{kind: "quota", at: on(date), told: {request: message}}] : [];
}

function managementClusters({growth, months, rises}: GrowthAhead): Task[] {
  return Array.from(group(rises, ({month}) => month)).map(([month, alike]): Task => {
    const {plan, fleet} = months[month] as GrowthMonth;
    const places = growth.scenario.regions.length > 1 && alike.map(({region, to}) => `${to} in ${region}`);
    const told = {managers: plan.management.clusters, clusters: fleet.clusters, places};
    return {kind: "management-clusters", at: on(fleet.date), told, path: `growth.${month}.management.clusters`};
  });
}

/** Small management clusters have none: all their pods run on the control plane. */
function firstWorkers({months}: GrowthAhead): Task[] {
  const then = months.find(({plan}) => plan.bill.some(({role}) => role === "platform"));
  if (!then?.fleet.month) return [];
  const {month, date, clusters} = then.fleet;
  return [{kind: "management-clusters", id: "workers", at: on(date), told: {clusters}, path: pathAt(month)}];
}

function versions({growth, months}: GrowthAhead, catalog: Catalog): Task[] {
  const ends = contractEnd(growth.scenario, catalog);
  if (!ends?.endsOn || ends.endsOn > (months.at(-1)?.fleet.date ?? "")) return [];
  const date = `${ends.endsOn}-01`;
  const told = {provider: ends.name, release: ends.endsWith, month: monthText(date), contract: ends.id};
  return [{kind: "version", at: on(date), told}];
}

export type Ahead = NonNullable<ReturnType<typeof aheadOf>>;

/** What a plan says of its years, where the scenario or a growth beside it says how many clusters there are to be. */
export function aheadOf(scenario: Scenario, catalog: Catalog, today: string, growth: GrowthInput = {}) {
  if (!isGrowing(scenario) && !Object.keys(growth).length) return undefined;
  const ahead = growthOf(scenario, growth, catalog, today);
  return {outlook: outlookOf(ahead, catalog), actions: actionsOf(ahead, catalog)};
}
