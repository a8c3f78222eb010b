// Joins what a design requires, what is bought for it and what that costs into one list of line items. Tables, CSV
// files and workbooks group this list. Amounts are USD to the cent, as billed, and nothing is rounded for display.

import {group, groups} from "d3-array";
import type {LowPlanHigh} from "../../common/engine/estimates.js";
import {defineLazyProperties, lazy, type ModelValue, type ModelValuesAsNumbers} from "../../common/engine/value.js";
import {upperFirst} from "../../common/text/format.js";
import type {TraceableBomLine} from "../base/bill.js";
import {splitPayments, type TraceablePlanCost} from "./cost.js";
import {
  getCostCategoryLabel,
  type PricingContext,
  serverCostCategories,
  sumCostAmounts,
  type TraceableCostLine
} from "./pricing.js";
import type {TraceableProvisionedHardware} from "./purchase-summary.js";

/** A unit price times a quantity, such as the hours of an instance type. It belongs to exactly one line item. */
interface TraceableCharge {
  readonly line: TraceableCostLine;
  /** The recurring payment, or `undefined` if the charge is paid upfront. */
  readonly eachMonth: LowPlanHigh<ModelValue> | undefined;
  /** The place of the charge in the cost table and the order list. */
  readonly position: number;
}

interface ItemCost {
  /** The upfront payment, if the item has one. */
  readonly atStart?: LowPlanHigh<ModelValue> | undefined;
  /** The recurring monthly payment. */
  readonly eachMonth: LowPlanHigh<ModelValue>;
  /** The amortized monthly cost. */
  readonly month: LowPlanHigh<ModelValue>;
}

interface ChargedItem {
  readonly id: string;
  readonly charges: readonly TraceableCharge[];
}

/** A node pool, a global service or a bucket. */
export interface TraceableHardwareItem extends ChargedItem {
  readonly kind: "hardware";
  readonly required: TraceableBomLine;
  /** The instances or VMs with their disks, or `undefined` for a bucket, a managed service or an unpriced item. */
  readonly machines: TraceableProvisionedHardware["lines"][number] | undefined;
  /** The item's charges plus its share of the servers, or `undefined` if nothing is billed for it. */
  readonly cost: ItemCost | undefined;
}

/** A region's new servers, with their support, power and space. Their cost is allocated to the hardware items. */
interface ServersItem extends ChargedItem {
  readonly kind: "servers";
}

/** A cost without hardware: data transfer, a managed metrics service, a license or a cost that the user entered. */
interface ExpenseItem extends ChargedItem {
  readonly kind: "expense";
  readonly name: string;
  readonly cost: ItemCost;
}

/** One thing that a design pays for. The costs of all items add up to the plan's totals, and so do their charges. */
export type TraceableLineItem = TraceableHardwareItem | ServersItem | ExpenseItem;
export type LineItem = ModelValuesAsNumbers<TraceableLineItem>;
export type HardwareItem = ModelValuesAsNumbers<TraceableHardwareItem>;

interface Prices {
  readonly cost: TraceablePlanCost;
  readonly provisioned: () => TraceableProvisionedHardware;
  readonly pricing: PricingContext;
}

/** Returns the hardware items in the order of `bill`, followed by the servers and the expenses. */
export function buildLineItems(bill: readonly TraceableBomLine[], prices?: Prices): TraceableLineItem[] {
  const indexes: Indexes = {
    machines: lazy(() => new Map(prices?.provisioned().lines.map((line) => [line.lineId, line]))),
    costs: lazy(() => new Map(prices?.cost.byLine.map((share) => [share.id, share]))),
    charges: lazy(() => group(prices ? buildCharges(prices) : [], ({line}) => getItemKey(line)))
  };
  const hardware = bill.map((line) => new LazyHardwareItem(line, indexes));
  return prices ? [...hardware, ...buildSharedItems(prices.cost, indexes)] : hardware;
}

interface Indexes {
  readonly machines: () => ReadonlyMap<string, TraceableHardwareItem["machines"]>;
  readonly costs: () => ReadonlyMap<string, ItemCost>;
  readonly charges: () => ReadonlyMap<ItemKey, readonly TraceableCharge[]>;
}

/** A forecast creates thousands of items and reads none of their costs, so the getters are on a shared prototype. */
class LazyHardwareItem implements TraceableHardwareItem {
  readonly kind = "hardware";
  readonly id: string;
  readonly required: TraceableBomLine;
  readonly #indexes: Indexes;

  constructor(required: TraceableBomLine, indexes: Indexes) {
    this.id = required.id;
    this.required = required;
    this.#indexes = indexes;
  }

  get machines() {
    return this.#indexes.machines().get(this.id);
  }

  get cost() {
    return this.#indexes.costs().get(this.id);
  }

  get charges() {
    return this.#indexes.charges().get(this.id) ?? [];
  }
}

type ItemKey = string | TraceableCostLine;

/** Identifies the item that a cost line belongs to. Each cost that the user entered is an item of its own. */
function getItemKey(line: TraceableCostLine): ItemKey {
  if (line.lineId !== null) return line.lineId;
  if (line.kind === "own") return line;
  return serverCostCategories.includes(line.kind) ? `servers/${line.region}` : line.kind;
}

function buildCharges({cost: {lines}, pricing}: Prices): TraceableCharge[] {
  const payments = new Map(splitPayments(lines, pricing).eachMonth.map(({id, month}) => [id, month]));
  // A monthly cost and a one-time cost that the user entered can have the same ID.
  return lines.map((line, position) => ({line, eachMonth: line.upfront ? undefined : payments.get(line.id), position}));
}

/** Builds the items for the cost lines that belong to no BOM line. */
function buildSharedItems(cost: TraceablePlanCost, indexes: Indexes): TraceableLineItem[] {
  const shared = cost.lines.filter(({lineId}) => lineId === null);
  return groups(shared, getItemKey).map(([key, lines]) => {
    const {kind, item, upfront} = lines[0] as TraceableCostLine;
    const id = typeof key === "string" ? key : key.id;
    const charges = () => indexes.charges().get(key) ?? [];
    if (serverCostCategories.includes(kind)) return defineLazyProperties({kind: "servers", id} as const, {charges});

    return defineLazyProperties({kind: "expense", id} as const, {
      charges,
      name: () =>
        kind === "own"
          ? (cost.notIncluded.find((excluded) => excluded.id === item)?.item ?? item)
          : upperFirst(getCostCategoryLabel(kind)),
      cost: () => {
        const month = sumCostAmounts("Amortized monthly", "USD/month", lines);
        return {atStart: upfront ?? undefined, eachMonth: month, month};
      }
    });
  });
}

/** Returns the line items of one kind. */
export function selectItems<Item extends TraceableLineItem, Kind extends TraceableLineItem["kind"]>(
  items: readonly Item[],
  kind: Kind
): Extract<Item, {kind: Kind}>[] {
  return items.filter((item): item is Extract<Item, {kind: Kind}> => item.kind === kind);
}

/** Returns the hardware item of a BOM line, or `undefined` if no line has that ID. */
export function findHardwareItem<Item extends TraceableLineItem>(
  items: readonly Item[],
  id: string | null
): Extract<Item, {kind: "hardware"}> | undefined {
  return items.find((item): item is Extract<Item, {kind: "hardware"}> => item.kind === "hardware" && item.id === id);
}

/** A charge together with the line item that incurs it. */
export interface ItemCharge extends ModelValuesAsNumbers<TraceableCharge> {
  readonly item: LineItem;
  /** The same item if it is hardware, and otherwise `undefined`. */
  readonly hardware: HardwareItem | undefined;
}

/** Lists the charges of line items in the order of the cost table. */
export function listCharges(items: readonly LineItem[]): ItemCharge[] {
  return items
    .flatMap((item) =>
      item.charges.map((charge) => ({...charge, item, hardware: item.kind === "hardware" ? item : undefined}))
    )
    .sort((a, b) => a.position - b.position);
}
