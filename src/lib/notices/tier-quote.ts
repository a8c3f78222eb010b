// Describes what an optional BOM tier would use and cost.

import {formatMessage} from "../inputs/catalog/messages.js";
import type {Catalog} from "../inputs/catalog/tables.js";
import {getPurchasedServerCount, type Plan} from "../model/plan/plan.js";

/** A change in hardware. Negative numbers are resources that are freed. */
type HardwareChange = Readonly<Record<"nodes" | "vcpu" | "memoryGiB" | "objectTB", number>>;

/** Describes a change in hardware, such as "3 nodes and 6 vCPU" or "2 nodes (frees 32 GiB RAM)". */
export function describeHardwareChange({nodes, vcpu, memoryGiB, objectTB}: HardwareChange, catalog: Catalog): string {
  const [added, freed] = [1, -1].map((sign) => {
    const amounts = Object.entries({nodes, vcpu, memoryGiB, objectTB}).map(([key, amount]) => [
      key,
      Math.max(0, sign * amount)
    ]);
    return formatMessage(catalog, "added", Object.fromEntries(amounts));
  });
  return formatMessage(catalog, "added-and-freed", {added, freed});
}

/**
 * Describes the effect of enabling a BOM tier that does not raise the amortized monthly cost, such as "saves $39/month"
 * or "fits on the 8 planned servers". Returns `undefined` if the tier adds cost or has no price.
 */
export function describeTierCostIfFreeOrCheaper(
  month: number | undefined,
  {provisioned}: Plan,
  catalog: Catalog
): string | undefined {
  if (month === undefined || Math.round(month) > 0) return undefined;
  if (Math.round(month) < 0) return formatMessage(catalog, "added-saving", {usd: -Math.round(month)});

  const servers = getPurchasedServerCount(provisioned)?.plan;
  return formatMessage(catalog, servers ? "added-fits" : "added-same-cost", {servers});
}
