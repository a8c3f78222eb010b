// Builds the order ledger: the differences between each month's design and the one before. The schedule, the action plan,
// the payments and the released purchase formats all read it.

import {greatest, max, sort} from "d3-array";
import type {Catalog} from "../../../inputs/catalog/tables.js";
import {getOwnedHardware} from "../../../inputs/scenario/approval.js";
import type {RegionHosts} from "../../../model/design/hosts.js";
import type {GrowthForecastInputs, MonthlyFleetSize, OrderDeadline} from "../../../model/fleet/projection.js";
import {computeOrderDeadline} from "../../../model/fleet/projection.js";
import {listOwnedHosts, planInstalledNodes} from "../../../model/plan/existing-design.js";
import type {Plan} from "../../../model/plan/values.js";
import {getFiscalPeriod} from "../fiscal-year.js";
import type {DesignedMonth} from "../monthly-hosts.js";
import type {Lot, MonthlyServerAndCommitmentCost} from "../prepayments.js";
import {listCloudHoldings} from "./cloud-resources.js";
import {listCapacityHoldings} from "./host-capacity.js";
import type {Holding, OrderItem, OrderItemKind, UndatedItem} from "./item.js";
import {subtractHoldings} from "./item.js";
import {addHeldLicense, addHypervisorLicense} from "./licenses.js";
import {listNodeHoldings} from "./nodes.js";
import {listAssetItems, listLotHoldings, listOneTimeCostItems} from "./prepaid-items.js";
import type {Ledger} from "./schedule.js";
import {listChargebackHoldings, listRecordedVmHoldings, listReservedVmHoldings} from "./vms.js";

/** Returns what is installed, and the order items of a forecast, earliest first. Month 0 orders whatever is missing. */
export function buildLedger(
  months: readonly DesignedMonth[],
  prepayments: readonly MonthlyServerAndCommitmentCost[],
  ownedLots: readonly Lot[],
  growth: GrowthForecastInputs,
  catalog: Catalog
): Pick<Ledger, "installed" | "orders"> {
  const today = (months[0] as DesignedMonth).plan;
  const installedPlan = planInstalledNodes(today);
  const highestCounts = new Map(countClustersByRegion(installedPlan ?? today));
  const orders: OrderItem[] = [];

  // On listed hosts, only the first VMs are reserved, because the fleet grows into the hosts.
  const isRecorded = getOwnedHardware(growth.scenario) !== undefined;
  const first = (isRecorded && installedPlan) || today;
  const listReserved = (hosts: readonly RegionHosts[], plan: Plan, getPeak: () => Plan) => [
    ...(!hosts[0] || hosts[0].kind === "servers"
      ? []
      : listReservedVmHoldings(hosts, hosts[0].kind === "listed" ? first : getPeak())),
    ...listCapacityHoldings(hosts, plan, first)
  ];

  let hosts: readonly RegionHosts[] | undefined = isRecorded ? listOwnedHosts(today) : undefined;
  let pools = installedPlan ? listPoolHoldings(installedPlan) : [];
  let capacity: readonly Holding[] =
    hosts?.[0]?.kind === "reserved"
      ? [...listRecordedVmHoldings(today.scenario), ...listCapacityHoldings(hosts, today, first)]
      : hosts && installedPlan
        ? listReserved(hosts, today, () => first)
        : [];
  const installed = [
    ...listLotHoldings(ownedLots, today).flatMap((holding) => addHeldLicense(holding, today, catalog)),
    ...pools,
    ...capacity
  ];

  for (const [month, {plan, design, change}] of months.entries()) {
    const before = [...pools, ...capacity];
    if (!month || change) pools = listPoolHoldings(plan);
    if (design.hosts !== hosts) {
      hosts = design.hosts;
      capacity = listReserved(hosts, plan, () =>
        findPeakPlan(months.filter((other) => other.design.hosts === design.hosts))
      );
    }

    const prepaid = listAssetItems(prepayments[month] as MonthlyServerAndCommitmentCost, plan);
    const items = [
      ...listAddedClusters(plan, highestCounts),
      ...prepaid.flatMap((item) => (item.cloudRegion === undefined ? addHypervisorLicense(item, plan, catalog) : [])),
      ...subtractHoldings([...pools, ...capacity], before),
      ...prepaid.filter(({cloudRegion}) => cloudRegion !== undefined),
      ...(month ? [] : listOneTimeCostItems(plan))
    ];
    orders.push(...sort(items, ({quantity}) => quantity < 0).map((item) => addDates(item, month, months, growth)));
  }
  return {installed, orders};
}

/** Returns the plan with the most vCPU, and then the most memory. Among equal plans, the latest has the most disk. */
export function findPeakPlan(months: readonly DesignedMonth[]): Plan {
  const size = ({provisioned}: Plan, key: "vcpu" | "memoryGiB") => provisioned?.totals[key].plan ?? 0;
  const plans = months.map(({plan}) => plan).reverse();
  return greatest(
    plans,
    (a, b) => size(a, "vcpu") - size(b, "vcpu") || size(a, "memoryGiB") - size(b, "memoryGiB")
  ) as Plan;
}

const listPoolHoldings = (plan: Plan): Holding[] => [
  ...listNodeHoldings(plan),
  ...listChargebackHoldings(plan),
  ...listCloudHoldings(plan)
];

const countClustersByRegion = ({management}: Plan) =>
  management.regions.map(({name, managementClusters}) => [name, managementClusters] as const);

/** Lists the regions that have more management clusters than ever before, and records their counts. */
function listAddedClusters(plan: Plan, highestCounts: Map<string, number>): UndatedItem[] {
  const product = {kind: "management-cluster", name: "Management cluster", specification: "", unit: ""} as const;
  return countClustersByRegion(plan).flatMap(([region, total]) => {
    const quantity = total - (highestCounts.get(region) ?? 0);
    if (quantity <= 0) return [];
    highestCounts.set(region, total);
    return {...product, region, quantity, total, upfront: 0, monthly: 0};
  });
}

const kindsWithoutLeadTime: readonly OrderItemKind[] = ["management-cluster", "node", "one-time"];

function addDates(
  item: UndatedItem,
  month: number,
  months: readonly DesignedMonth[],
  growth: GrowthForecastInputs
): OrderItem {
  const {fleet} = months[month] as DesignedMonth;
  const isRented = item.cloudRegion !== undefined;
  const hasLeadTime = item.quantity > 0 && !isRented && !kindsWithoutLeadTime.includes(item.kind);
  const {orderBy, late} = hasLeadTime ? computePurchaseDeadline(fleet, growth) : {orderBy: fleet.date, late: false};

  // Items are paid when they are needed. Servers for the last day of the forecast must be paid before it.
  const isAtHorizon = month > 0 && month === months.length - 1;
  const paidOn = isAtHorizon
    ? isRented || item.kind === "renewal"
      ? undefined
      : months[month - 1]?.fleet.date
    : fleet.date;
  return {
    ...item,
    ...getFiscalPeriod(paidOn ?? fleet.date, growth.scenario),
    month,
    orderBy: max([orderBy, growth.today]) ?? orderBy,
    neededBy: fleet.date,
    late,
    paidOn
  };
}

/**
 * Returns the last day to order the hardware that a forecast month needs. If the deadline for the first month has
 * already passed, it moves to today and is not marked late.
 */
export function computePurchaseDeadline(fleet: MonthlyFleetSize, growth: GrowthForecastInputs): OrderDeadline {
  const deadline = computeOrderDeadline(fleet, growth);
  return fleet.month === 0 && deadline.late ? {...deadline, orderBy: growth.today, late: false} : deadline;
}
