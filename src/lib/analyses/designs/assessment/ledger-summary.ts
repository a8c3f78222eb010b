// Reduces a forecast's orders and payments to the parts of its TCO that a what-if compares. The result is plain data, so
// that a worker can send it to a page.

import {groups, rollups, sum} from "d3-array";
import {isAddedHostLine, sumAddedHostCost} from "../../../model/cost/added-hosts.js";
import {isChargebackLine} from "../../../model/cost/host-shares.js";
import {getMeter, isMetered} from "../../../model/cost/metered.js";
import type {CostCategory} from "../../../model/cost/pricing.js";
import {getUsageShare} from "../../../model/plan/bucket-fill.js";
import {lacksPrices} from "../../../model/plan/hardware.js";
import {sumHostDepreciation} from "../../growth/depreciation.js";
import type {GrowthForecast} from "../../growth/forecast.js";
import type {GrowthForecastMonth} from "../../growth/forecast-month.js";
import type {ForecastCostTotals} from "../../growth/money.js";
import type {OrderItem} from "../../growth/orders/item.js";

/** Some hardware purchases of a forecast. */
export interface Purchases {
  /** The number of months with a purchase. */
  readonly orders: number;
  readonly quantity: number;
  readonly usd: number;
}

/** A kind of cost other than hardware purchases. "hosts" is only what is paid to run existing hosts. */
export type SpendingKind = CostCategory | "chargeback";

/** The purchases, the spending, the one-time costs and the depreciation add up to the TCO. Amounts are in USD. */
export interface LedgerSummary {
  readonly money: ForecastCostTotals;
  readonly firstServers: Purchases;
  /** The size of the first order's servers, such as "48 cores, 384 GiB RAM, 7.68 TB SSD". */
  readonly serverModel: string;
  /** The servers that are added or replaced after the first order. */
  readonly laterServers: Purchases;
  readonly drives: Purchases;
  readonly spending: Readonly<Partial<Record<SpendingKind, number>>>;
  /** The part of the spending and depreciation that later orders add in a cloud or on existing hosts. */
  readonly laterCapacityUsd: number;
  /** The fleet and its object storage at the planning horizon. */
  readonly last: {readonly clusters: number; readonly objectTB: number};
}

/** The kinds of cost that follow the nodes in a cloud or on existing hosts. */
export const capacitySpendingKinds: readonly SpendingKind[] = [
  "compute",
  "block",
  "network",
  "fee",
  "hosts",
  "chargeback"
];

/** Returns `undefined` if the TCO is missing or incomplete. */
export function summarizeLedger({money, months, orders, periods}: GrowthForecast): LedgerSummary | undefined {
  if (!money || periods.some(({plan}) => lacksPrices(plan))) return undefined;

  const paid = orders.filter(({paidOn, quantity}) => paidOn && quantity > 0);
  const servers = paid.filter(({unit}) => unit === "servers" || unit === "hosts");
  const first = servers.filter(({month}) => !month);
  const purchases = {
    firstServers: sumPurchases(first),
    laterServers: sumPurchases(servers.filter(({month}) => month)),
    drives: sumPurchases(paid.filter(({unit}) => unit === "sets"))
  };

  const paidMonths = months.slice(0, -1);
  const amounts = groups(paidMonths, ({period}) => period).flatMap(([, inPeriod]) => listSpending(inPeriod));
  // What remains is commitments in a cloud, and otherwise the running cost of servers that the plan no longer needs.
  const known = sum(Object.values(purchases), ({usd}) => usd) + money.ownAtStart + money.depreciation;
  const kinds = amounts.map(([kind]) => kind);
  const restKind = (["compute", "hosts"] as const).find((kind) => kinds.includes(kind)) ?? "power";
  amounts.push([restKind, money.tco - known - sum(amounts, ([, usd]) => usd)]);

  const capacity = paidMonths.map(({period: {plan}}) =>
    sum(plan.cost?.lines ?? [], ({kind, month}) => (capacitySpendingKinds.includes(kind) ? month.plan : 0))
  );
  const {fleet, period} = months.at(-1) as GrowthForecastMonth;
  return {
    money,
    ...purchases,
    serverModel: first.find(({unit}) => unit === "servers")?.specification ?? "",
    spending: Object.fromEntries(
      rollups(
        amounts,
        (same) => sum(same, ([, usd]) => usd),
        ([kind]) => kind
      )
    ),
    laterCapacityUsd: sum(capacity, (usd) => Math.max(0, usd - (capacity[0] ?? 0))),
    last: {clusters: fleet.clusters, objectTB: period.plan.totals.objectTB.plan}
  };
}

const sumPurchases = (items: readonly OrderItem[]): Purchases => ({
  orders: new Set(items.map(({month}) => month)).size,
  quantity: sum(items, ({quantity}) => quantity),
  usd: sum(items, ({upfront}) => upfront)
});

/** Lists the recurring payments of the months of one purchase period. */
function listSpending(months: readonly GrowthForecastMonth[]): [SpendingKind, number][] {
  const {cost, scenario} = (months[0] as GrowthForecastMonth).period.plan;
  if (!cost) return [];

  const usage = sum(months, ({fleet}) => getUsageShare(fleet, scenario));
  const byTraffic = cost.lines.filter((line) => isMetered(line) && getMeter(line) === "traffic");
  const storageUsd = sum(months, ({metered}) => metered) - usage * sum(byTraffic, ({month}) => month.plan);
  const depreciation = sumHostDepreciation(cost) - sumAddedHostCost(cost.lines);

  const amounts = cost.lines.flatMap((line): [SpendingKind, number][] => {
    if (isAddedHostLine(line)) return [];
    if (isMetered(line)) return byTraffic.includes(line) ? [[line.kind, usage * line.month.plan]] : [];
    return [[isChargebackLine(line) ? "chargeback" : line.kind, line.upfront ? 0 : months.length * line.month.plan]];
  });
  amounts.push(["object", storageUsd]);
  if (depreciation) amounts.push(["hosts", -months.length * depreciation]);
  return amounts;
}
