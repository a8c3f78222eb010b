// Itemizes the licenses of an order: one item per product, for all regions.

import {groups} from "d3-array";
import {joinNotes} from "../../../common/text/format.js";
import {formatMessage} from "../../../inputs/catalog/messages.js";
import type {Catalog} from "../../../inputs/catalog/tables.js";
import {HYPERVISOR_LICENSE_NAME} from "../../../model/cost/licenses.js";
import type {GrowthForecast} from "../forecast.js";
import {roundToNearestCent} from "../prepayments.js";
import {sumQuantity} from "./describe.js";
import type {OrderItem, UndatedItem} from "./item.js";
import {getFirstOrder} from "./pending.js";
import {isHardwarePurchase, type LicensePurchase, listPurchases} from "./purchases.js";
import {getOrder} from "./schedule.js";
import {renderItemText} from "./texts.js";

type License = Pick<OrderItem, "name" | "specification" | "unit" | "quantity">;

function listLicenses(forecast: GrowthForecast): LicensePurchase[] {
  return listPurchases(forecast.plan, forecast.catalog, getFirstOrder(forecast)).flatMap((purchase) =>
    isHardwarePurchase(purchase) ? [] : purchase
  );
}

/** The first order has every license that is missing. A later one has only those for its servers. */
export function itemizeLicenses(forecast: GrowthForecast, month: number): UndatedItem[] {
  const {catalog, growth} = forecast;
  const licenses = listLicenses(forecast);
  const bought = month
    ? listHypervisorLicenses(getOrder(forecast, month), catalog)
    : licenses.filter(({quantity}) => quantity > 0);
  return bought.map((license) => describeLicense(license, licenses, growth.settings.horizon - month, catalog));
}

function listHypervisorLicenses(items: readonly OrderItem[], catalog: Catalog): License[] {
  return groups(
    items.filter(({kind}) => kind === "license"),
    ({specification}) => specification
  ).map(([product, same]) => {
    const servers = sumQuantity(
      items.filter(({region}) => same.some((license) => license.region === region)),
      "server"
    );
    const specification = formatMessage(catalog, "purchase/hypervisor-license", {product, servers});
    return {name: HYPERVISOR_LICENSE_NAME, specification, unit: "cores", quantity: sumQuantity(same, "license")};
  });
}

/** A license has a monthly amount only if the management plane's cost includes it. */
function describeLicense(
  license: License,
  licenses: readonly LicensePurchase[],
  termMonths: number,
  catalog: Catalog
): UndatedItem {
  const {name, specification, unit, quantity} = license;
  const priced = licenses.find((other) => other.name === name && other.unit === unit);
  const {kind, includedWith, unitPrice, monthly = 0, required = 0} = priced ?? {};
  const owned = licenses.find((other) => other === license)?.owned;
  const params = {name, specification, unit, termMonths, owned, includedWith};
  const text = renderItemText(catalog, owned ? "list/added-licenses" : "list/license", {
    ...params,
    isHypervisor: kind === "hypervisor-license"
  });
  const isWorkload = kind === "workload-license";

  return {
    kind: isWorkload ? kind : "license",
    ...text,
    ...(isWorkload && {note: joinNotes("Not part of the management plane's total", text.note)}),
    region: "",
    quantity,
    total: undefined,
    upfront: 0,
    monthly: isWorkload || !required ? 0 : roundToNearestCent((monthly * quantity) / required),
    ...(unitPrice === undefined ? {priceNote: includedWith ? "Included" : "Not priced"} : {yearlyUnitPrice: unitPrice})
  };
}
