// Arranges the order schedule with one row per item, and one column per quarter in which something is ordered.

import {groups, index, min, sum} from "d3-array";
import {isDueWithinOneMonth} from "../../../model/base/forecast-dates.js";
import {getFiscalPeriod} from "../fiscal-year.js";
import {getProductKey, type OrderItem, type Product, roundQuantity} from "./item.js";
import {buildOrderSchedule, type Ledger} from "./schedule.js";

/** The items of one forecast month, which are ordered together. */
export interface Order {
  readonly month: number;
  readonly items: readonly OrderItem[];
  readonly deadline: string;
  /** Whether it is the first order, or must be placed within a month. */
  readonly isDue: boolean;
}

export function listOrders(ledger: Ledger): Order[] {
  return groups(buildOrderSchedule(ledger), ({month}) => month).map(([month, items]) => {
    const deadline = min(items, ({orderBy}) => orderBy) as string;
    return {month, items, deadline, isDue: !month || isDueWithinOneMonth(deadline, ledger.growth.today)};
  });
}

/** The orders that are placed now, or in one fiscal quarter. Amounts are in USD. */
export interface OrderQuarter {
  /** "Now", or a quarter such as "2027 Q3". */
  readonly label: string;
  readonly orderBy: string;
  readonly neededBy: string;
  readonly isLate: boolean;
  readonly upfront: number;
  readonly monthly: number;
  /** The fiscal quarters of the upfront payments. */
  readonly paidIn: readonly string[];
}

export interface OrderRow {
  readonly product: Product;
  /** The first order of the product, which gives its price. */
  readonly priced: OrderItem | undefined;
  readonly have: number;
  /** The change in each quarter. */
  readonly quantities: readonly number[];
  /** The quantity at the planning horizon, or `undefined` for products that expire or are used up. */
  readonly final: number | undefined;
}

export interface OrdersByQuarter {
  readonly quarters: readonly OrderQuarter[];
  readonly rows: readonly OrderRow[];
}

export function arrangeOrdersByQuarter(ledger: Ledger): OrdersByQuarter {
  const {installed, growth} = ledger;
  const formatQuarter = ({year, quarter}: {year: string; quarter: string}) => `${year} ${quarter}`;
  const orders = listOrders(ledger).toSorted((a, b) => +b.isDue - +a.isDue || a.deadline.localeCompare(b.deadline));
  const columns = groups(orders, ({isDue, deadline}) =>
    isDue ? "Now" : formatQuarter(getFiscalPeriod(deadline, growth.scenario))
  ).map(([label, inQuarter]) => ({label, items: inQuarter.flatMap(({items}) => items)}));

  const quarters = columns.map(({label, items}) => ({
    label,
    orderBy: min(items, ({orderBy}) => orderBy) as string,
    neededBy: min(items, ({neededBy}) => neededBy) as string,
    isLate: items.some(({late}) => late),
    upfront: sum(items, ({upfront}) => upfront),
    monthly: sum(items, ({monthly}) => monthly),
    paidIn: [...new Set(items.filter(({upfront}) => upfront).map(formatQuarter))]
  }));

  const schedule = buildOrderSchedule(ledger);
  const products = new Map(
    [...installed.map(({product}) => product), ...schedule].map((product) => [getProductKey(product), product])
  );
  const regionsWithVms = new Set([...products.values()].flatMap(({kind, region}) => (kind === "vm" ? region : [])));
  const held = index(
    groups(installed, ({product}) => getProductKey(product)),
    ([key]) => key
  );

  const rows = [...products].flatMap(([key, product]): OrderRow | [] => {
    // A team requests VMs, which include their CPU and memory.
    if ((product.kind === "vcpu" || product.kind === "memoryGiB") && regionsWithVms.has(product.region)) return [];

    const isProduct = (item: OrderItem) => getProductKey(item) === key;
    const own = schedule.filter(isProduct);
    const [first] = own;
    const quantities = columns.map(({items}) => roundQuantity(sum(items.filter(isProduct), ({quantity}) => quantity)));
    let have = sum(held.get(key)?.[1] ?? [], ({quantity}) => quantity);

    // The ledger lists only the management clusters that are added to the first ones.
    if (product.kind === "management-cluster" && first) {
      const initial = (first.total ?? 0) - first.quantity;
      if (installed.length || !orders[0]?.isDue) have = initial;
      else quantities[0] = (quantities[0] ?? 0) + initial;
    }
    const expires = product.kind === "commitment" || own.some(({total}) => total === undefined);
    const priced = own.find(({quantity}) => quantity > 0);
    return {product, priced, have, quantities, final: expires ? undefined : roundQuantity(have + sum(quantities))};
  });

  const kinds = [...new Set(rows.map(({product}) => product.kind))];
  return {quarters, rows: rows.toSorted((a, b) => kinds.indexOf(a.product.kind) - kinds.indexOf(b.product.kind))};
}
