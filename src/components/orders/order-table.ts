// Renders the hardware and the cost of each purchase period, with one row per node pool and size.

import {group, groups, sort, sum} from "d3-array";
import {type ForecastCostTotals, OWED_LABEL} from "../../lib/analyses/growth/money.js";
import {
  capacityKinds,
  getLineId,
  getProductKey,
  isUsedUp,
  nameLine,
  type OrderItemKind,
  type Product,
  roundQuantity
} from "../../lib/analyses/growth/orders/item.js";
import {roundPeriodCosts} from "../../lib/analyses/growth/orders/period-costs.js";
import type {OrderColumn, OrderRow, OrderTable} from "../../lib/analyses/growth/orders/table.js";
import type {OrdersForecast} from "../../lib/analyses/queries/orders.js";
import {
  type Currency,
  formatCurrencyAmount,
  formatCurrencyWithDecimals,
  formatUsdInCurrency
} from "../../lib/common/text/currency.js";
import {formatCount, formatNumber, upperFirst} from "../../lib/common/text/format.js";
import {getBomRoleDisplayName} from "../../lib/inputs/catalog/vocabulary.js";
import {bomTiers, getBomTierContainingRole} from "../../lib/inputs/tiers/registry.js";
import {formatShortMonth} from "../../lib/model/base/forecast-dates.js";
import {formatTcoLabel} from "../../lib/model/cost/cost.js";
import {createButton, type ElementChild, el} from "../dom.js";
import {renderLicenseNote} from "../license-note.js";
import {openFieldEditor} from "../page-scenario.js";
import type {BackgroundCalculationResult} from "../state/live-plan.js";
import {renderSwatch} from "../swatch.js";
import {makeFocusableWhenScrollable} from "../table.js";

const TITLE = "Hardware by purchase period";

/** With more periods than this, a change goes below its quantity instead of beside it. */
const MAX_WIDE_PERIODS = 3;

/** The selected region and the expanded tiers. They are module state so that they survive the table's rebuild. */
let selectedRegion = "";
const expandedTiers = new Set<string>(["lines"]);

export function renderOrderTable({plan, value, currency}: BackgroundCalculationResult<OrdersForecast>): HTMLElement {
  const regions = plan.scenario.regions.map(({name}) => name);
  if (!regions.includes(selectedRegion)) selectedRegion = "";

  const box = el("div", {class: "table order-table", role: "region", "aria-label": TITLE});
  const draw = () => box.replaceChildren(renderTable(value, currency, draw));
  draw();

  const select = el(
    "select",
    {"aria-label": "Region"},
    ["", ...regions].map((name) => new Option(name || "All regions", name))
  );
  select.value = selectedRegion;
  select.addEventListener("change", () => {
    selectedRegion = select.value;
    draw();
  });
  const actions = [
    regions.length > 1 && select,
    createButton("Set purchase period", () => openFieldEditor("purchaseMonths")),
    plan.scenario.priceBook === "onprem" && createButton("Set lead time", () => openFieldEditor("leadMonths"))
  ];

  return el(
    "div",
    "",
    el("div", "section-head", el("h2", "", TITLE), el("span", "actions", actions)),
    makeFocusableWhenScrollable(box),
    value.money && el("p", "order-total", renderTco(value.money, currency), el("small", "", renderLicenseNote(plan))),
    el("p", "footnote", "These orders are for the management plane. The workload clusters' own hosts are not included.")
  );
}

function renderTco({owedAfterward, months, tco}: ForecastCostTotals, currency: Currency): ElementChild {
  return [
    owedAfterward !== undefined && el("span", "", `${OWED_LABEL}: ${formatUsdInCurrency(owedAfterward, currency)}`),
    el("b", "", `${formatTcoLabel(months)}: ${formatUsdInCurrency(tco, currency)}`)
  ];
}

function renderTable(table: OrdersForecast, currency: Currency, redraw: () => void): HTMLElement {
  const {opening, periods, approved} = table;
  const rows = table.rows.filter(({product}) => !selectedRegion || product.region === selectedRegion);
  const ofKinds = (...kinds: OrderItemKind[]) =>
    kinds.flatMap((kind) => rows.filter(({product}) => product.kind === kind));
  const renderProducts = (members: readonly OrderRow[]) =>
    mergeRegions(members).map((same) =>
      renderQuantities(nameProduct(same[0].product), describeSize(same[0].product), same, table)
    );

  const nodes = ofKinds("node", "vm", "instance");
  const units = new Set(nodes.map(({product}) => product.unit));
  const fleet = [opening, ...periods].map(({clusters}) => formatNumber(clusters));
  const body = [
    !selectedRegion && renderRow("Workload clusters", "", fleet),
    renderProducts(ofKinds("management-cluster", "server", "drives", "license")),
    renderTiers(nodes, table, redraw),
    renderQuantities(units.size === 1 ? upperFirst([...units].join()) : "Nodes", "", nodes, table, "total"),
    renderProducts(ofKinds(...capacityKinds, "volume", "service", "commitment", "renewal", "one-time"))
  ];

  const heading = (className: string, ...content: ElementChild[]) =>
    el("th", {scope: "col", class: className}, content);
  const headings = [
    heading("", "Tier"),
    heading("", "Size"),
    approved
      ? heading("numeric", "Approved", el("small", "", `Delivery by ${formatShortMonth(approved.delivery)}`))
      : heading("numeric", opening.label),
    periods.map(({label, deadline}) => heading("numeric", label, el("small", "", deadline)))
  ];
  return el(
    "table",
    [approved && "has-approved", !opening.isOwned && "new-plan", periods.length <= MAX_WIDE_PERIODS && "wide-periods"]
      .filter(Boolean)
      .join(" "),
    el("caption", "visually-hidden", TITLE),
    el("thead", "", el("tr", "", headings)),
    el("tbody", "", body),
    table.money && el("tfoot", "", renderCosts(table, currency))
  );
}

/** Groups the rows that differ only in their region. */
function mergeRegions(rows: readonly OrderRow[]): [OrderRow, ...OrderRow[]][] {
  return groups(rows, ({product}) => getProductKey({...product, region: ""})).map(([, same]) => same as [OrderRow]);
}

/** Renders a row for each node pool and size. A tier with several pools is one row until it is expanded. */
function renderTiers(nodes: readonly OrderRow[], table: OrderTable, redraw: () => void): ElementChild {
  const getRole = ({product}: OrderRow) => product.role ?? "platform";
  const byTier = group(nodes, (row) => getBomTierContainingRole(getRole(row)));

  return sort(byTier, ([tier]) => bomTiers.indexOf(tier)).map(([{id, name: label}, members]) => {
    const swatch = () => renderSwatch(id);
    const pools = groups(members, ({product}) => getLineId(product));
    const renderPools = (className: string) =>
      pools.flatMap(([, sizes]) =>
        mergeRegions(sizes).map((same) =>
          renderQuantities(
            [!className && swatch(), nameLine(same[0].product) || getBomRoleDisplayName(getRole(same[0]))],
            describeSize(same[0].product),
            same,
            table,
            className
          )
        )
      );
    if (pools.length === 1) return renderPools("");

    const isExpanded = expandedTiers.has(id);
    const toggle = createButton(
      formatCount(pools.length, id === "lines" ? "lines" : "node pools"),
      () => {
        if (!expandedTiers.delete(id)) expandedTiers.add(id);
        redraw();
      },
      "expander"
    );
    toggle.ariaExpanded = String(isExpanded);
    toggle.ariaLabel = `${label}: ${toggle.textContent}`;
    return [renderQuantities([swatch(), label], toggle, members, table), isExpanded && renderPools("part")];
  });
}

function nameProduct({name, unit}: Product): string {
  // The quantities of hosts exclude those that the user listed.
  if (unit === "hosts") return "Additional hosts";
  return ["vCPU", "cores", "GiB", "TB"].includes(unit) ? `${name} (${unit})` : name;
}

function describeSize({kind, name, specification, role, priceNote}: Product): string {
  const hasType = role && kind !== "node" && name !== "VM" && name !== "Node";
  return [hasType && name, specification, !role && priceNote?.toLowerCase()].filter(Boolean).join(", ");
}

/** Renders the sum of some rows. A new plan orders all of its first period, so that column shows no change. */
function renderQuantities(
  name: ElementChild,
  size: ElementChild,
  rows: readonly OrderRow[],
  {opening, periods}: OrderTable,
  className = ""
): HTMLElement {
  const total = (getQuantity: (row: OrderRow) => number | undefined) => roundQuantity(sum(rows, getQuantity));
  const isBought = rows.some(({product}) => isUsedUp(product));

  const cells = periods.map((_, index) => {
    const change = index > 0 || opening.isOwned ? total(({added}) => added[index]) : 0;
    return renderQuantity(isBought && change ? change : total(({held}) => held[index]), change);
  });
  const approved = total((row) => row.approved);
  const first = renderQuantity(isBought && approved ? approved : total((row) => row.opening), approved);
  return renderRow(name, size, [first, ...cells], className);
}

/** Renders a quantity with the change that it includes, such as "9 (1 new)" or "4 (2 fewer)". */
function renderQuantity(quantity: number, change: number): ElementChild {
  if (!change) return quantity ? formatNumber(quantity) : "–";

  // An approved order is larger than the quantity if only a part of it arrived.
  const word = change < 0 ? "fewer" : change > quantity ? "ordered" : "new";
  const note = change === quantity ? word : `${formatNumber(Math.abs(change))} ${word}`;
  return [formatNumber(quantity), el("b", "change", ` (${note})`)];
}

/** Monthly amounts keep their cents, so that a reader who multiplies them gets the cost of the period. */
function renderCosts({opening, periods, money, annual, approved}: OrdersForecast, currency: Currency): ElementChild {
  const scope = selectedRegion && "All regions";
  const format = (usd: number) => (usd ? formatCurrencyWithDecimals(usd * currency.rate, currency) : "");
  const renderMonthly = (name: string, getUsd: (column: OrderColumn) => number, note = "", className = "") =>
    periods.some((period) => getUsd(period) >= 0.01) &&
    renderRow(
      name,
      scope || note,
      [opening, ...periods].map((column) => format(getUsd(column))),
      className
    );

  const costs = annual ? roundPeriodCosts(periods, annual, currency) : periods;
  return [
    [approved, ...periods].some((column) => column?.upfront) &&
      renderRow("Upfront (CapEx)", scope, [
        approved && formatUsdInCurrency(approved.upfront, currency),
        ...costs.map(({upfront}) => formatCurrencyAmount(upfront, currency))
      ]),
    renderMonthly("Monthly (OpEx)", ({monthly}) => monthly),
    renderMonthly("Data transfer", ({transfer}) => transfer, "Billed by use, on average", "part"),
    renderMonthly(
      "Metrics storage",
      ({metered, transfer}) => metered - transfer,
      "Billed by use; a new bucket starts empty",
      "part"
    ),
    money?.earlierPurchases
      ? renderMonthly("Remaining value per month", ({depreciation}) => depreciation, "Of what you have or approved")
      : renderMonthly("Depreciation per month", ({depreciation}) => depreciation),
    renderRow("Months", "", ["", ...periods.map(({months}) => String(months))]),
    renderRow(
      "Cost of the period",
      scope,
      ["", ...costs.map(({cost}) => formatCurrencyAmount(cost, currency))],
      "total"
    )
  ];
}

function renderRow(
  name: ElementChild,
  size: ElementChild,
  cells: readonly ElementChild[],
  className = ""
): HTMLElement {
  return el(
    "tr",
    className,
    el("th", {scope: "row"}, name),
    el("td", "", size),
    cells.map((cell) => el("td", "numeric", cell))
  );
}
