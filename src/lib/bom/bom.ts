/**
 * Builds the bill of materials that the site shows and exports: one line per node pool, as it is ordered. Costs are whole
 * amounts in the display currency, rounded so that any grouping of the lines adds up to the plan's totals.
 */

import {group, sum} from "d3-array";
import {type BillRole, billTierGroups} from "../catalog/vocabulary.js";
import {roundPreservingTotal} from "../cost/cost.js";
import {computeDiskPerVmGiB} from "../cost/disk-size.js";
import type {ProvisionedLine} from "../cost/purchase-summary.js";
import type {BillLine} from "../model/bill.js";
import {isRunByCloud, type Plan} from "../plan/plan.js";
import {listNonHardwareCosts} from "../plan/roll-up.js";
import {GLOBAL_REGION} from "../scenario/parse.js";
import {type Currency, getDisplayCurrency} from "../text/currency.js";
import {formatCount, formatNumber} from "../text/format.js";

export type TierId = (typeof billTierGroups)[number]["id"];

export const costKeys = ["upfront", "monthly", "amortized"] as const;
export type CostKey = (typeof costKeys)[number];
export type Costs = Readonly<Record<CostKey, number>>;

export interface BomLine extends Costs {
  /** The id of the line in `plan.bill`, or of the cost that belongs to no tier. */
  readonly id: string;
  /** A region, "global" for what serves all regions, or "" for a cost that belongs to no tier. */
  readonly region: string;
  readonly managementCluster: string;
  /** `undefined` for a cost that belongs to no tier, such as data transfer or licenses. */
  readonly tier: TierId | undefined;
  readonly role: BillRole | undefined;
  readonly component: string;
  /** What is ordered: "VM", an instance type, "Object storage", "Managed service" or "Not priced". */
  readonly item: string;
  /** The number of VMs; 0 for object storage and services. */
  readonly quantity: number;
  /** Per VM. */
  readonly vcpu: number;
  readonly memoryGiB: number;
  readonly diskGiB: number;
  readonly objectTB: number;
  /** The minimum IOPS and the maximum p99 write latency of each disk; `undefined` if there is no target. */
  readonly iops: number | undefined;
  readonly latencyMs: number | undefined;
  /** The on-premises servers that the line shares with the rest of its region; "" in a cloud. */
  readonly runsOn: string;
}

export interface Bom {
  readonly lines: readonly BomLine[];
  readonly currency: Currency;
  /** Which hardware the BOM lists: "Required today", or "Reserve now" with the date that it covers. */
  readonly scope: string;
}

export interface BomOptions {
  /** The scenario's display currency by default. */
  readonly currency?: Currency;
  /** Hardware that the first order has in addition to today's plan. Only the forecast knows it. */
  readonly addedPurchase?: AddedPurchase | undefined;
}

export interface AddedPurchase {
  readonly name: string;
  readonly usd: number;
}

export const ADDED_PURCHASE_ID = "added-purchase";

export function buildBom(plan: Plan, options: BomOptions = {}): Bom {
  const {currency = getDisplayCurrency(plan.scenario), addedPurchase} = options;
  const bought = new Map(plan.bought?.lines.map((line) => [line.lineId, line]));
  const costs = new Map(plan.cost?.byLine.map((line) => [line.id, line]));

  const hardware = plan.bill.map((line): BomLine => {
    const cost = costs.get(line.id);
    const usd = {
      upfront: cost?.atStart.plan ?? 0,
      monthly: cost?.eachMonth.plan ?? 0,
      amortized: cost?.month.plan ?? 0
    };
    return {...describeLine(line, bought.get(line.id), plan), ...usd};
  });
  const others = listNonHardwareCosts(plan).map(({id, name, month, atStart}) =>
    costOnlyLine(id, name, {upfront: atStart?.plan ?? 0, monthly: month.plan, amortized: month.plan})
  );
  if (addedPurchase)
    others.push(
      costOnlyLine(ADDED_PURCHASE_ID, addedPurchase.name, {upfront: addedPurchase.usd, monthly: 0, amortized: 0})
    );

  return {lines: roundCosts([...hardware, ...others], currency.rate), currency, scope: "Required today"};
}

const tierByRole = new Map(
  billTierGroups.flatMap(({id, roles}) => roles.map((role): [BillRole, TierId] => [role, id]))
);

/** Returns the name of the tier that a role belongs to. */
export function tierNameOfRole(role: BillRole): string {
  const tier = tierByRole.get(role);
  return tier ? tierName(tier) : role;
}

export function tierName(tier: TierId): string {
  return billTierGroups.find(({id}) => id === tier)?.name ?? tier;
}

function describeLine(line: BillLine, bought: ProvisionedLine | undefined, plan: Plan): Omit<BomLine, CostKey> {
  const hasTargets = !isRunByCloud(line, plan);
  return {
    id: line.id,
    region: line.region,
    managementCluster: line.managementCluster ?? "",
    tier: tierByRole.get(line.role),
    role: line.role,
    component: line.component,
    item: itemOf(line, bought, plan),
    quantity: bought?.count.plan ?? 0,
    vcpu: bought?.vcpu.plan ?? 0,
    memoryGiB: bought?.memoryGiB.plan ?? 0,
    diskGiB: bought ? computeDiskPerVmGiB(bought) : 0,
    objectTB: Math.round(10 * (line.objectTB?.plan ?? 0)) / 10,
    iops: (hasTargets && line.iops) || undefined,
    latencyMs: (hasTargets && line.latencyMs) || undefined,
    runsOn: bought?.hosts ? describeServers(bought.region, plan) : ""
  };
}

/** Returns, for example, "4 new servers in dc1 (64 cores and 512 GiB RAM each)". */
function describeServers(region: string, {bought, cost, scenario}: Plan): string {
  const [order] = bought?.orders ?? [];
  if (order?.id !== "host") return "Existing hosts";

  // The global tier runs in the first region.
  const site = region === GLOBAL_REGION ? scenario.regions[0]?.name : region;
  const pool = cost?.hosts.find((candidate) => candidate.region === site);
  const servers = pool ? `${formatCount(pool.hosts.plan, "new servers")} in ${site}` : "New servers";
  return `${servers} (${formatNumber(order.cores)} cores and ${formatNumber(order.memoryGiB)} GiB RAM each)`;
}

function itemOf(line: BillLine, bought: ProvisionedLine | undefined, plan: Plan): string {
  if (bought) return bought.hosts ? "VM" : bought.item;
  if (line.objectTB) return "Object storage";
  return isRunByCloud(line, plan) ? "Managed service" : "Not priced";
}

function costOnlyLine(id: string, name: string, usd: Costs): BomLine {
  return {
    id,
    region: "",
    managementCluster: "",
    tier: undefined,
    role: undefined,
    component: name,
    item: name,
    quantity: 0,
    vcpu: 0,
    memoryGiB: 0,
    diskGiB: 0,
    objectTB: 0,
    iops: undefined,
    latencyMs: undefined,
    runsOn: "",
    ...usd
  };
}

type MutableLine = {-readonly [Key in keyof BomLine]: BomLine[Key]};

/** Converts the costs from USD and rounds them, so that each column adds up to its rounded total. */
function roundCosts(lines: readonly BomLine[], rate: number): BomLine[] {
  const rounded: MutableLine[] = lines.map((line) => ({...line}));
  const totalOf = (key: CostKey) => Math.round(Number(sum(lines, (line) => line[key]).toFixed(2)) * rate);
  const withoutAmortization = new Set(rounded.filter(({monthly, amortized}) => monthly === amortized));

  roundColumn(rounded, "upfront", rate, totalOf("upfront"));
  roundColumn(rounded, "monthly", rate, totalOf("monthly"));

  // A line with nothing to amortize shows the same amount in both columns.
  for (const line of withoutAmortization) line.amortized = line.monthly;
  const others = rounded.filter((line) => !withoutAmortization.has(line));
  roundColumn(others, "amortized", rate, totalOf("amortized") - sum(withoutAmortization, ({monthly}) => monthly));
  return rounded;
}

/** Rounds the tiers to the total first and then the lines to their tier, so that a tier costs the same in every table. */
function roundColumn(lines: readonly MutableLine[], key: CostKey, rate: number, total: number): void {
  const tiers = [...group(lines, ({tier, id}) => tier ?? id).values()];
  const amounts = tiers.map((tier) => tier.map((line) => line[key] * rate));
  const exactTotals = amounts.map((tier) => sum(tier));
  const tierTotals = roundPreservingTotal(exactTotals, total);

  for (const [index, tier] of tiers.entries()) {
    const whole = roundPreservingTotal(amounts[index] ?? [], tierTotals[index]);
    for (const [position, line] of tier.entries()) line[key] = whole[position] ?? 0;
  }
}
