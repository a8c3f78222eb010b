import {ascending, least, max, rollups, sort, sum} from "d3-array";
import type {Catalog} from "../catalog/tables.js";
import {checkExistingHostFit, hasKnownHosts, type OwnHosts} from "../cost/existing-hosts.js";
import {defineLazyProperties} from "../engine/value.js";
import {formatMessage} from "../model/messages.js";
import {orderWords} from "../plan/headline.js";
import {hardwareOf, type Plan} from "../plan/plan.js";
import {contractEnd} from "../plan/version-notices.js";
import {upgradeSteps} from "../rollout/upgrade-order.js";
import type {Scenario} from "../scenario/fields.js";
import {limitRowOf} from "../sizing/base/context.js";
import {limitUsed} from "../sizing/base/limits.js";
import {ownNodesOf} from "../sizing/nodes/existing-nodes.js";
import {dayText, monthText} from "../text/dates.js";
import type {MessageParams} from "../text/message-template.js";
import {toSentenceCase} from "../text/sentence-case.js";
import {dateText} from "./dates.js";
import {arrivalOf, type Deadline, isGrowing} from "./fleet.js";
import {forecastGrowth, type GrowthForecast} from "./forecast.js";
import {isDueOnDelivery, purchaseWords} from "./headline.js";
import {createHeadroomSearch, type Shortage} from "./headroom/search.js";
import {forecastHeadroom} from "./headroom/table.js";
import {type GrowthMonth, inCents} from "./inventory.js";
import type {Money} from "./money.js";
import {dueDate, type GrowthPurchase, isDueNow} from "./purchases.js";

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
  {months, purchases, money}: Pick<GrowthForecast, "months" | "purchases" | "money">,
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
      (all) => ({months: all.length, usd: inCents(sum(all, ({usd}) => usd))}),
      ({year}) => Number(year)
    ).map(([year, sums]) => ({year, ...sums})),
    total: months.at(-1)?.spent?.plan,
    money,
    hosts: hostsAhead(months, catalog)
  };
}

function hostsAhead(months: readonly GrowthMonth[], catalog: Catalog): Outlook["hosts"] {
  const now = months[0] && checkExistingHostFit(months[0].plan, catalog);
  const full = now && months.find(({plan}) => !checkExistingHostFit(plan, catalog)?.fitsWithOneLost);
  return now && {...now, tooFewFrom: full?.fleet.date};
}

function outlookMonth(
  {fleet: {date, clusters, machines}, plan, cost}: GrowthMonth,
  reserved: Size | undefined,
  catalog: Catalog
): OutlookMonth {
  const {vcpu, memoryGiB, storageGB} = hardwareOf(plan);
  const planned = {vcpu: vcpu.plan, memoryGiB: memoryGiB.plan, storageGB: Math.round(storageGB.plan)};
  const has = checkExistingHostFit(plan, catalog)?.free ?? ownNodesSize(plan) ?? reserved ?? planned;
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

export const actionKinds = ["order", "reserve", "flags", "quota", "management-clusters", "version", "limit"] as const;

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
  /** The id of the row of the room that runs out without it; "" where none does. */
  readonly reason: string;
  /** The figure that it comes from, as `explainGrowth` takes it; "" for what no figure decides. */
  readonly path: string;
}

/** An action before it is put in words: those of its id, or of its kind. */
interface Task {
  readonly kind: Action["kind"];
  readonly id?: string;
  readonly at: Omit<Deadline, "month">;
  readonly words: MessageParams;
  /** Its reason, where room runs out without it. */
  readonly shortage?: Shortage | undefined;
  readonly path?: string;
}

/** All that a growing fleet asks one to do, the next first: for the first page, the memo, the order list and the files alike. */
export function scheduleActions(ahead: GrowthForecast, catalog: Catalog): Action[] {
  const {scenario, start, today} = ahead.growth;
  const {shortagesIn, supplies} = createHeadroomSearch(ahead);
  const isLater = ({kind}: Shortage) => kind !== "quota"; // a full etcd takes no change
  const shortages = sort(
    ahead.months.flatMap((_, month) => shortagesIn(month)),
    isLater
  );
  const isRunning = ownNodesOf(scenario).length > 0;
  const ownUntil = supplies.hardware.find(({month, changes}) => month >= 0 && !changes)?.month ?? ahead.months.length;
  const purchases = ahead.purchases.filter(({month}) => !isRunning || month >= ownUntil);
  const tasks = [
    ...(isRunning ? [] : [...started(ahead), ...firstWorkers(ahead)]),
    ...shortages.flatMap((shortage) => mended(shortage, ahead, purchases)),
    ...purchases.flatMap((purchase) => bought(purchase, ahead, shortagesIn(purchase.month))),
    ...flags(ahead),
    ...ahead.warnings.flatMap(quota),
    ...versions(ahead, catalog),
    ...upgrades(ahead)
  ];
  const actions = tasks.map(({kind, id = kind, at: {date, orderBy, late}, words, shortage, path = ""}) => {
    const why = shortage ? shortageWords(shortage, catalog) : formatMessage(catalog, `reason/${id}`, words);
    const isFirst = date === start && !shortage;
    const isOrdered = kind === "order" && id !== "objects" && id !== "nodes" && isDueNow(orderBy, today);
    const arrival = isOrdered && arrivalOf(scenario, today);
    const delivery = arrival && arrival > (isFirst ? today : date) && dayText(arrival);
    return {
      kind,
      date: max([orderBy, today]) ?? today,
      neededBy: date,
      late,
      what: formatMessage(catalog, `action/${id}`, words),
      why: formatMessage(catalog, "reason/late", {why, arrival: delivery, isWaiting: isFirst && Boolean(delivery)}),
      reason: shortage?.reason ?? "",
      path
    };
  });
  return actions.sort((a, b) => ascending(a.date, b.date));
}

/** "memory runs out in September 2027, beyond 108 clusters". */
export function shortageWords({lack, clusters, month, date}: Shortage, catalog: Catalog): string {
  return formatMessage(catalog, "reason/shortage", {lack, clusters, date: month && dateText(date)});
}

/** Formats an action and its reason on one line, without a final period: "Now: Reserve 44 vCPU. Required today for 60 clusters". */
export function actionText({what, why, ...action}: Action, today: string): string {
  return `${whenWords(action, today)}: ${what}. ${toSentenceCase(why).replace(/\.$/, "")}`;
}

export function whenWords({date}: Pick<Action, "date">, today: string): string {
  return isDueNow(date, today) ? "Now" : `By ${dateText(date)}`;
}

/** For what takes no time to get. */
const on = (date: string) => ({date, orderBy: date, late: false});
const pathAt = (month: number) => `growth.${month}.bought.totals.vcpu.plan`;

/** In a cloud what the start takes is no purchase of the growth. */
function started({months: [now], purchases}: GrowthForecast): Task[] {
  if (!now?.plan.bought || purchases[0]?.month === 0) return [];
  const {date, clusters} = now.fleet;
  const words = {what: orderWords(now.plan.bought), clusters};
  return [{kind: "order", id: "start", at: on(date), words, path: pathAt(0)}];
}

/** What takes a shortage away, where no purchase does. */
function mended(shortage: Shortage, ahead: GrowthForecast, purchases: readonly GrowthPurchase[]): Task[] {
  const {kind, month, date} = shortage;
  const {growth, months, catalog} = ahead;
  const {plan, fleet} = months[month] as GrowthMonth;
  const [due, path] = [dueDate(fleet, growth), pathAt(month)];
  if (kind === "quota") return [{kind: "flags", id: "etcd-quota", at: on(date), words: {}, shortage}];
  if (kind === "account") return []; // one request names all quotas
  if (kind === "objects") return [{kind: "order", id: "objects", at: due, words: {}, shortage, path}];
  if (kind === "limits") {
    const words = {isSplit: limitRowOf(shortage.reason, catalog).mend === "clusters"};
    return [{kind: "limit", at: on(date), words, shortage}];
  }
  if (kind === "management") {
    const added = ahead.rises.filter((rise) => rise.month === month);
    const places = growth.scenario.regions.length > 1 && added.map(({region}) => region);
    const isFirst = isDueOnDelivery(shortage, ahead) && ahead.rises[0]?.month === month;
    const all = plan.management.clusters;
    const words = {
      more: sum(added, ({from, to}) => to - from) || all - 1,
      places,
      all,
      now: months[0]?.plan.management.clusters
    };
    const id = isFirst ? "first-management-clusters" : "management-clusters";
    return [
      {kind: "management-clusters", id, at: on(date), words, shortage, path: `growth.${month}.management.clusters`}
    ];
  }
  const changes = createHeadroomSearch(ahead).supplies.hardware.find((supply) => supply.month === month)?.changes;
  if (changes)
    return changes.map(({own, what, of}): Task => {
      const tier = own.role === "worker" ? "platform" : own.role;
      const words = {
        what,
        machines: formatMessage(catalog, `machines/${tier}`),
        resource: formatMessage(catalog, `own-hosts/${of}`)
      };
      const isFirst = changes.length === 1 || shortage.reason === `machines/${tier}`;
      return {kind: "order", id: "nodes", at: on(date), words, shortage: isFirst ? shortage : undefined};
    });
  const isTooSmall =
    hasKnownHosts(growth.scenario) && !purchases.some((one) => one.month === month && one.hosts.length);
  return isTooSmall ? [{kind: "order", id: "larger-hosts", at: due, words: {}, shortage, path}] : [];
}

/** Hosts that are added at the start are an order beside the room that is reserved. */
function bought(purchase: GrowthPurchase, ahead: GrowthForecast, shortages: readonly Shortage[]): Task[] {
  const {month, reserved, hosts} = purchase;
  const {growth, months, catalog} = ahead;
  const {plan, fleet} = months[month] as GrowthMonth;
  const [first] = shortages;
  const own = shortages.find(({kind}) => kind === "hardware");
  const isForManagement = first?.kind === "management" && first.clusters >= (own?.clusters ?? 0);
  const until = !month && ahead.money?.forGrowth && dateText(months[purchase.lastsTo]?.fleet.date ?? "");
  const words = {clusters: fleet.clusters, date: dateText(fleet.date), isKnown: hasKnownHosts(growth.scenario), until};
  const task = (kind: "order" | "reserve", what: string, shortage?: Shortage): Task => {
    const id = shortage || !month ? kind : "renewal";
    return {kind, id, at: purchase, words: {...words, what}, shortage, path: pathAt(month)};
  };
  const shortage = isForManagement ? first : own;
  const kind = reserved && !hosts.length ? "reserve" : "order";
  if (month || !reserved) return [task(kind, purchaseWords(purchase, catalog), shortage)];
  const what = purchaseWords({...purchase, hosts: []}, catalog);
  const lasts = !words.isKnown && purchase.lastsTo > 0 && dateText(months[purchase.lastsTo]?.fleet.date ?? "");
  const fits = checkExistingHostFit(plan, catalog)?.fitsWithOneLost === true;
  const growthWords = describeReservedGrowth(purchase, months);
  const room = {...task("reserve", what), words: {...words, ...growthWords, what, lasts, fits}};
  return hosts.length ? [task("order", purchaseWords(purchase, catalog), shortage), room] : [room];
}

/** Returns the placeholders that explain why the first reservation exceeds today's hardware, or none if it does not. */
function describeReservedGrowth({reserved, lastsTo}: GrowthPurchase, months: readonly GrowthMonth[]): MessageParams {
  const {plan} = months[0] as GrowthMonth;
  const {vcpu, memoryGiB} = hardwareOf(plan);
  if (!reserved || (reserved.after.vcpu <= vcpu.plan && reserved.after.memoryGiB <= memoryGiB.plan)) return {};

  const added = (months[lastsTo] as GrowthMonth).plan.management.clusters - plan.management.clusters;
  return {vcpu: vcpu.plan, memoryGiB: memoryGiB.plan, laterManagers: Math.max(0, added)};
}

function flags({limits, growth}: GrowthForecast): Task[] {
  const hasQuota = growth.scenario.ownNodes.etcdQuotaGiB !== undefined; // which is among what runs out
  const first = least(
    limits.flatMap(({id, unset}) => (unset && !(id === "etcd-db" && hasQuota) ? [{id, ...unset}] : [])),
    ({month}) => month
  );
  if (!first?.limit.withoutFlags) return [];
  const path = `growth.${first.month}.limits.${first.id}.withoutFlags.utilisation`;
  return [{kind: "flags", at: on(first.date), words: {use: limitUsed(first.limit.withoutFlags)}, path}];
}

function quota({code, date, message}: GrowthForecast["warnings"][number]): Task[] {
  return code === "quotas" ? [{kind: "quota", at: on(date), words: {request: message}}] : [];
}

/** Small management clusters have none: all their pods run on the control plane. */
function firstWorkers({months}: GrowthForecast): Task[] {
  const then = months.find(({plan}) => plan.bill.some(({role}) => role === "platform"));
  if (!then?.fleet.month) return [];
  const {month, date, clusters} = then.fleet;
  return [{kind: "management-clusters", id: "workers", at: on(date), words: {clusters}, path: pathAt(month)}];
}

/** Where somebody has said who goes first, or environments say it. */
function upgrades({months: [now], catalog}: GrowthForecast): Task[] {
  const isAsked = now && (now.plan.management.environments || now.plan.scenario.upgradeFirst !== "auto");
  const steps = isAsked && upgradeSteps(now.plan, catalog).join(", then ");
  return steps ? [{kind: "version", id: "upgrade-order", at: on(now.fleet.date), words: {steps}}] : [];
}

function versions({growth, months}: GrowthForecast, catalog: Catalog): Task[] {
  const ends = contractEnd(growth.scenario, catalog);
  if (!ends?.endsOn || ends.endsOn > (months.at(-1)?.fleet.date ?? "")) return [];
  const date = `${ends.endsOn}-01`;
  const words = {provider: ends.name, release: ends.endsWith, month: monthText(date), contract: ends.id};
  return [{kind: "version", at: on(date), words}];
}

export type Ahead = NonNullable<ReturnType<typeof summarizeGrowth>>;

/** What a plan says of its years, where the scenario says how its fleet grows. */
export function summarizeGrowth(scenario: Scenario, catalog: Catalog, today: string) {
  if (!isGrowing(scenario)) return undefined;
  const ahead = forecastGrowth(scenario, catalog, today);
  return defineLazyProperties(
    {},
    {
      outlook: () => outlookOf(ahead, catalog),
      actions: () => scheduleActions(ahead, catalog),
      room: () => forecastHeadroom(ahead)
    }
  );
}
