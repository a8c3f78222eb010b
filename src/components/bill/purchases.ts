// Renders the BOM page's table of servers and licenses, with inputs for the license prices.

import {sum} from "d3-array";
import {
  formatFullestResource,
  formatPurchaseQuantity,
  type HardwarePurchase,
  hasOwnedPurchases,
  isHardwarePurchase,
  type LicensePurchase,
  listNetworkEquipment,
  listPurchaseNotes,
  listPurchases,
  type Purchase
} from "../../lib/analyses/growth/orders/purchases.js";
import {formatUsdInCurrency} from "../../lib/common/text/currency.js";
import {formatLongDate} from "../../lib/common/text/dates.js";
import {formatCount, formatList, formatNumber} from "../../lib/common/text/format.js";
import {getCurrentPrice} from "../../lib/model/cost/paid-prices.js";
import {formatPurchaseCost, getPurchasesTitle, listDueRows} from "../../lib/outputs/purchases.js";
import {createCostOrQuotaOverrideInput} from "../amount-input.js";
import {type CurrentAndBaselinePlans, needsForecastForUpfront} from "../bom-table.js";
import {dimElementWhenStale, type ElementChild, el, type UpdatablePageSection} from "../dom.js";
import {patchChildren} from "../patch.js";
import type {PlanRenderContext} from "../state/live-plan.js";
import {renderTable} from "../table.js";
import {renderServerInputs, renderServerPartInputs, renderServerPriceInput} from "./server-inputs.js";

export type PurchaseTableState = Pick<CurrentAndBaselinePlans, "live" | "forecast">;

/** Lists the BOM's purchases. The latest forecast adds what the user has or approved, and can lag behind the inputs. */
export function listDisplayedPurchases({live, forecast}: PurchaseTableState): Purchase[] {
  const isUsable =
    forecast?.input === live.input || needsForecastForUpfront(live) || live.plan.scenario.sizedFor === "today";
  return listPurchases(live.plan, live.catalog, isUsable ? forecast?.value.firstOrder : undefined);
}

export function createPurchaseTable(): UpdatablePageSection<PurchaseTableState> {
  const element = dimElementWhenStale(el("div", "purchases"));
  let shownInput: PlanRenderContext["input"] | undefined;

  function show(state: PurchaseTableState): void {
    const {live} = state;
    const purchases = listDisplayedPurchases(state);
    const next = purchases.length ? renderPurchases(purchases, state) : el("div", "");
    // A forecast can arrive while the user types a price, so only a new scenario replaces the inputs.
    const focused = element.contains(document.activeElement) && document.activeElement?.ariaLabel;
    if (live.input === shownInput) patchPurchases(element, next);
    else element.replaceChildren(next);
    if (focused) element.querySelector<HTMLElement>(`[aria-label="${CSS.escape(focused)}"]`)?.focus();
    element.ariaBusy = live.plan.cost?.hosts.length && state.forecast?.input !== live.input ? "true" : null;
    shownInput = live.input;
  }

  return {element, show};
}

/** Updates the rows by their IDs, because a forecast can add or remove hardware above the licenses. */
function patchPurchases(element: HTMLElement, next: HTMLElement): void {
  const body = element.querySelector("tbody");
  const rows = [...(next.querySelector("tbody")?.rows ?? [])];
  for (const row of [...(body?.rows ?? [])]) if (!rows.some(({id}) => id === row.id)) row.remove();
  for (const [position, row] of rows.entries()) {
    const current = body?.rows[position];
    if (current?.id === row.id) patchChildren(current, [...row.childNodes]);
    else body?.insertBefore(row, current ?? null);
  }

  const footnote = next.querySelector(".footnote");
  if (footnote) element.querySelector(".footnote")?.replaceWith(footnote);
}

function renderPurchases(purchases: readonly Purchase[], state: PurchaseTableState): HTMLElement {
  const {live} = state;
  const hasOwned = hasOwnedPurchases(purchases);
  const rows = purchases.map((purchase) => {
    const isHardware = isHardwarePurchase(purchase);
    const isServer = isHardware && purchase.kind === "server" && !purchase.servers.ownedId;
    const later = isHardware ? findLaterServer(purchase, purchases, live) : undefined;
    const notes = [...(isHardware ? [] : [purchase.specification]), ...listPurchaseNotes(purchase)];
    const isPriced = purchase.unitPrice !== undefined;
    const fullest =
      isHardware && el("span", purchase.fullest?.isExceeded ? "warning" : "", formatFullestResource(purchase));
    return {
      Item: purchase.name,
      Region: purchase.region || "All",
      "Quantity × specification": el(
        "span",
        "",
        isServer ? renderServerInputs(purchase, live) : formatPurchaseQuantity(purchase),
        later && !isServer && [el("small", "", "For later orders:"), renderServerPartInputs(later, live)],
        notes.length > 0 && el("small", "", notes.join(". ")),
        fullest && formatFullestResource(purchase) && el("small", "fullest", fullest, " with one server down")
      ),
      ...(hasOwned && {
        Have: purchase.owned,
        Needed: purchase.required,
        Order: el("b", "number", formatNumber(purchase.quantity))
      }),
      "Unit price": el(
        "span",
        "number",
        later ? renderPaidPrice(purchase, later, live) : renderUnitPrice(purchase, live)
      ),
      Cost: el("span", isPriced ? "number" : "number unpriced", formatPurchaseCost(purchase, live.currency))
    };
  });

  const dueRows = listDueRows(purchases, state.forecast?.value.firstOrder, live.currency).map((due) => ({
    Item: due.name,
    Region: due.region,
    "Quantity × specification": `${due.quantity} × ${due.specification}`,
    ...(hasOwned && {Order: el("b", "number", due.quantity)}),
    "Unit price": el("span", "number", due.unitPrice),
    Cost: el("span", "number", due.cost)
  }));

  const title = getPurchasesTitle(purchases);
  const ids = [
    ...purchases.map((purchase) => getRowId(purchase, purchases)),
    ...dueRows.map((_, index) => `buy-due-${index}`)
  ];
  const table = renderTable(title, [...rows, ...dueRows], {ids, hideCaption: true, initialRows: ids.length});
  if (!purchases.some(isHardwarePurchase)) return el("div", "", table);

  const footnote = el("p", "footnote", describeDeadline(state), describeNetworkEquipment(purchases));
  return el("div", "", table, footnote);
}

/** Identifies hardware by its region, and a license by its position among those of its kind. */
function getRowId(purchase: Purchase, purchases: readonly Purchase[]): string {
  const ownedId = isHardwarePurchase(purchase) && purchase.servers.ownedId;
  const position = purchases.filter(({kind}) => kind === purchase.kind).indexOf(purchase);
  return `buy-${purchase.kind}-${ownedId || encodeURIComponent(purchase.region) || position}`;
}

/**
 * Returns the server that later orders would buy, for the first row of a region that orders none now. Approved and owned
 * servers keep their size and price, so that row's inputs apply only to those orders.
 */
function findLaterServer(
  purchase: HardwarePurchase,
  purchases: readonly Purchase[],
  {plan, catalog}: PlanRenderContext
): HardwarePurchase | undefined {
  const rows = purchases.filter(({kind, region}) => kind === "server" && region === purchase.region);
  const servers = plan.cost?.hosts.find(({ownedId}) => !ownedId);
  if (!servers || rows[0] !== purchase || rows.some(({quantity}) => quantity > 0)) return undefined;

  const unitPrice = getCurrentPrice(
    "server",
    purchase.region,
    servers.server,
    plan.scenario,
    catalog,
    servers.drivesPerSet
  );
  return {...purchase, servers, unitPrice};
}

const renderPaidPrice = ({unitPrice = 0}: Purchase, later: HardwarePurchase, live: PlanRenderContext): ElementChild => [
  formatUsdInCurrency(unitPrice, live.currency),
  el("small", "", "For later orders:"),
  renderServerPriceInput(later, live)
];

function renderUnitPrice(purchase: Purchase, live: PlanRenderContext): ElementChild {
  if (!isHardwarePurchase(purchase)) return createLicensePriceInput(purchase, live);
  return purchase.kind === "server" && !purchase.servers.ownedId
    ? renderServerPriceInput(purchase, live)
    : formatUsdInCurrency(purchase.unitPrice, live.currency);
}

function createLicensePriceInput(
  {name, unit, unitPrice, priceSetting}: LicensePurchase,
  {input, currency}: PlanRenderContext
): HTMLElement {
  const label = `${name} (${currency.code} per ${unit === "cores" ? "core" : unit} per year)`;
  const box = createCostOrQuotaOverrideInput(input, priceSetting.key, priceSetting.id, label, {
    unit: "USD/year",
    // A price that the user did not enter comes from a custom price book.
    placeholder: unitPrice ? formatNumber(unitPrice * currency.rate) : ""
  });
  return el("span", "license-price", box, el("small", "", `${currency.code}/year`));
}

function describeDeadline({forecast}: PurchaseTableState): string {
  const order = forecast?.value.firstOrder.items.find(({kind}) => kind === "server");
  return order ? `Order by ${formatLongDate(order.orderBy)} for delivery by ${formatLongDate(order.neededBy)}. ` : "";
}

function describeNetworkEquipment(purchases: readonly Purchase[]): string {
  const regions = listNetworkEquipment(purchases);
  const cards = sum(regions, (region) => region["network-cards"]);
  const switches = sum(regions, (region) => region.switches);
  const cables = sum(regions, (region) => region.cables);
  const items = [
    formatCount(cards, "network cards"),
    switches && `${switches} switches`,
    `${formatNumber(cables)} cables`
  ];
  return cards ? `Also required, and not priced: ${formatList(items.flatMap((item) => item || []))}.` : "";
}
