// Lists the network equipment and object storage software that come with an order of servers. They have no price.

import {sum} from "d3-array";
import {getRegionProvider} from "../../../inputs/scenario/region-providers.js";
import {sumObjectStorageOnHostsTB} from "../../../model/cost/cost.js";
import type {GrowthForecast} from "../forecast.js";
import {sumQuantity} from "./describe.js";
import type {OrderItem, Product, UndatedItem} from "./item.js";
import {isItemOf} from "./pending.js";
import {countNetworkEquipment, SWITCHES_PER_SERVER} from "./purchases.js";
import {renderItemText} from "./texts.js";

export function listAccessories(item: OrderItem, forecast: GrowthForecast): UndatedItem[] {
  const {unit, region, quantity, total = quantity} = item;
  if (unit !== "servers" || quantity <= 0) return [];

  const [{plan}] = forecast.periods;
  const owned = total - quantity + countOtherServers(item, forecast);
  const objectTB = owned ? 0 : Math.ceil(sumObjectStorageOnHostsTB(region, plan));
  // The switches must also have ports for the later orders.
  const later = forecast.orders.filter((other) => other.month > item.month && other.region === region);
  const params = {
    servers: quantity + Math.max(0, sumQuantity(later, "server")),
    paths: SWITCHES_PER_SERVER,
    [getRegionProvider(region, plan.scenario)]: true
  };
  return Object.entries({"object-store": objectTB, ...countNetworkEquipment({owned, quantity})})
    .filter(([, count]) => count > 0)
    .map(([id, count]) => ({
      kind: id === "object-store" ? "service" : "equipment",
      ...renderItemText(forecast.catalog, `list/${id}`, params),
      region,
      quantity: count,
      total: undefined,
      upfront: 0,
      monthly: 0,
      priceNote: "Not priced"
    }));
}

/** Counts the servers of other models that an order's region has before it. */
function countOtherServers(item: OrderItem, {installed}: GrowthForecast): number {
  const isOther = (product: Product) =>
    product.unit === item.unit && product.region === item.region && !isItemOf(item, product);
  return sum(installed, ({product, quantity}) => (isOther(product) ? quantity : 0));
}
