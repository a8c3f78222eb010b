// Defines the rows of the order schedule, and derives them from the quantities that a fleet holds in each month.

/** The resources that are reserved on existing hosts. */
export const capacityKinds = ["vcpu", "memoryGiB", "diskGiB", "objectTB"] as const;
export type CapacityKind = (typeof capacityKinds)[number];

/**
 * `node` is a node of a running management cluster, `vm` has a chargeback price, and `service` is billed by the hour,
 * like a load balancer.
 */
export type OrderItemKind =
  | CapacityKind
  | "server"
  | "drives"
  | "instance"
  | "vm"
  | "volume"
  | "service"
  | "commitment"
  | "renewal"
  | "node"
  | "management-cluster"
  | "one-time";

/** Something that can be ordered in one region. */
export interface Product {
  readonly kind: OrderItemKind;
  /** The display name, such as "CPU" or "m6a.xlarge". */
  readonly name: string;
  readonly specification: string;
  /** The fleet region that receives the product, or "" for a cost without a location. */
  readonly region: string;
  /** The provider's name for the region. It is set only in a cloud. */
  readonly cloudRegion?: string;
  readonly unit: string;
  /** The size of one instance or node. */
  readonly size?: {readonly vcpu: number; readonly memoryGiB: number};
  /** The instance family that a commitment covers. */
  readonly family?: string;
}

/** A change in the quantity of a product. Amounts are in USD, and are 0 if the product has no price. */
export interface OrderItem extends Product {
  /** The forecast month from which the change applies. */
  readonly month: number;
  /** The added quantity. It is negative if the product is released. */
  readonly quantity: number;
  /** The quantity held afterward, or `undefined` for products that expire or are used up. */
  readonly total: number | undefined;
  readonly upfront: number;
  /** The change in the monthly payment once the whole quantity is in use. */
  readonly monthly: number;
}

/** The quantity of a product that the fleet holds in one month. */
export interface Holding {
  readonly product: Product;
  readonly quantity: number;
  /** The monthly payment for one unit in USD. */
  readonly unitMonthly: number;
}

export const getProductKey = ({kind, name, specification, region}: Product): string =>
  [kind, name, specification, region].join("\n");

/** Removes the floating-point noise from a difference or sum of quantities, which have at most one decimal. */
export const roundQuantity = (quantity: number): number => Math.round(10 * quantity) / 10;

/** Rounds a requirement up to one decimal, so that the order covers it. */
export const roundUpQuantity = (quantity: number): number => Math.ceil(10 * quantity - 1e-9) / 10 || 0;

/** Returns the items that turn each month's holdings into the next month's, starting from nothing. */
export function listHoldingChanges(holdingsByMonth: readonly (readonly Holding[])[]): OrderItem[] {
  let previous = new Map<string, Holding>();

  return holdingsByMonth.flatMap((holdings, month) => {
    const before = previous;
    const after = new Map(holdings.map((holding) => [getProductKey(holding.product), holding]));
    previous = after;

    const keys = new Set([...after.keys(), ...before.keys()]);
    return [...keys].flatMap((key): OrderItem[] => {
      const {product, unitMonthly} = (after.get(key) ?? before.get(key)) as Holding;
      const total = after.get(key)?.quantity ?? 0;
      const quantity = roundQuantity(total - (before.get(key)?.quantity ?? 0));
      return quantity ? [{...product, month, quantity, total, upfront: 0, monthly: quantity * unitMonthly}] : [];
    });
  });
}
