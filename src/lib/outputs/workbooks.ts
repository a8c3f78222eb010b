// Builds the Excel workbooks for cost, ordering, quotes and the decision memo. Pages load this module lazily.

import type {Row} from "write-excel-file/universal";
import writeExcelFile from "write-excel-file/universal";
import {buildBom} from "../analyses/bom/bom.js";
import {findExtraHostPurchase} from "../analyses/growth/money.js";
import {exactCostSumFormula} from "../common/engine/common-formulas.js";
import {type ColumnDefinitions, keyColumnsByTitle} from "../common/text/columns.js";
import {USD} from "../common/text/currency.js";
import type {CsvCell} from "../common/text/format.js";
import type {Catalog} from "../inputs/catalog/tables.js";
import {describeOverrides} from "../inputs/scenario/overrides/describe.js";
import {listOmittedCostNames} from "../model/cost/cost.js";
import type {Plan} from "../model/plan/plan.js";
import {listUnmergedBomRows} from "../model/plan/roll-up.js";
import {buildBomColumns} from "./bom.js";
import {buildCostTableRows, defineExcelCostLineItemSheet} from "./cost.js";
import type {CostTableRow} from "./cost-lines.js";
import type {DetailedBomRow} from "./detailed-bom.js";
import {
  buildPurchaseOrderRows,
  futurePurchasesSheetDefinition,
  type PurchaseOrderRow,
  purchaseOrderSheetDefinition
} from "./order.js";
import {buildExcelRows, excelFormulaResultCachePlugin} from "./sheet.js";
import {buildTcoSheetTables, type ForecastCostsWithP90Budget} from "./tco-tables.js";

const columnWidths = (...widths: readonly number[]) => widths.map((width) => ({width}));

const boldRow = (headings: readonly CsvCell[]): Row =>
  headings.map((value) => ({value: String(value), fontWeight: "bold"}));
const TOTAL: PurchaseOrderRow = {item: "Total", list: "total", upfront: 0, eachMonth: 0};
const QUOTE_COLUMNS = columnWidths(28, 60, 10, 14, 28, 22, 26, 22, 20, 12, 12, 22, 28);

/** Builds the cost workbook, which has sheets for the line items, the TCO and the scenario details. */
export function buildCostWorkbook(
  plan: Plan,
  catalog: Catalog,
  permalink: string,
  costForecast: ForecastCostsWithP90Budget,
  displayedColumns?: ColumnDefinitions<CostTableRow>
): Promise<Blob> {
  const data = buildExcelRows(
    defineExcelCostLineItemSheet(plan, catalog, displayedColumns),
    buildCostTableRows(plan, catalog)
  );
  const columns = columnWidths(28, 16, 24, 28, 16, 16, 16, 20, 24, 24, 16, 16, 16, 16, 16);
  const sheet = {sheet: "Cost", data, columns, stickyRowsCount: 1};
  return writeExcelFile([sheet, ...buildSummarySheets(plan, catalog, permalink, costForecast)]).toBlob();
}

/**
 * Builds the purchase order workbook. Its first sheet lists what to order from vendors; other costs and the BOM follow.
 */
export function buildPurchaseOrderWorkbook(
  permalink: string,
  displayedColumns: ColumnDefinitions<DetailedBomRow>,
  ...orderArgs: Parameters<typeof buildPurchaseOrderRows>
): Promise<Blob> {
  const [plan, catalog, , forecast] = orderArgs;
  const rows = buildPurchaseOrderRows(...orderArgs);
  const rowsInList = (list: PurchaseOrderRow["list"]) => rows.filter((row) => row.list === list);

  const buildListSheet = (sheet: string, items: readonly PurchaseOrderRow[]) => {
    const usd = (key: "upfront" | "eachMonth") => exactCostSumFormula.apply(0, ...items.map((row) => row[key] ?? 0));
    const specification = "This sheet only. See the TCO sheet for the full cost.";
    const total = {...TOTAL, specification, upfront: usd("upfront"), eachMonth: usd("eachMonth")};
    return {sheet, data: buildExcelRows(purchaseOrderSheetDefinition, [...items, total]), columns: QUOTE_COLUMNS};
  };

  const later = buildExcelRows(futurePurchasesSheetDefinition, rowsInList("later"));
  const lines = buildExcelRows(
    {columns: keyColumnsByTitle(displayedColumns), numberFormats: {}},
    listUnmergedBomRows(plan)
  );
  const bom = buildBom(plan, {currency: USD, addedPurchase: findExtraHostPurchase(plan, forecast.money)});
  const bomRows = buildExcelRows({columns: buildBomColumns(USD), numberFormats: {}}, bom.lines);

  const sheets = [
    buildListSheet("Order list", rowsInList("order")),
    ...(later.length > 1 ? [{sheet: "Later", data: later, columns: columnWidths(50, 70, 12, 12)}] : []),
    buildListSheet("Other costs", rowsInList("other")),
    {sheet: "BOM", data: bomRows, columns: columnWidths(16, 20, 22, 28, 16, 10, ...Array(12).fill(24))},
    {sheet: "BOM details", data: lines, columns: columnWidths(28, 24, 40, 40, ...Array(20).fill(16))}
  ].map((sheet) => ({...sheet, stickyRowsCount: 1}));
  return writeExcelFile([...sheets, ...buildSummarySheets(plan, catalog, permalink, forecast)], {
    features: [excelFormulaResultCachePlugin]
  }).toBlob();
}

/** Builds a request-for-quote workbook in which a vendor enters prices. It reveals no expected price or budget. */
export function buildQuoteRequestWorkbook(...orderArgs: Parameters<typeof buildPurchaseOrderRows>): Promise<Blob> {
  const rows = buildPurchaseOrderRows(...orderArgs).flatMap(
    ({unitUpfront, upfront, unitEachMonth, eachMonth, quantityAdjustment: extraQuantity = 0, ...row}) => {
      const quantity = (row.quantity ?? 0) + extraQuantity;
      return row.list === "order" && quantity ? {...row, quantity} : [];
    }
  );
  const data = buildExcelRows(purchaseOrderSheetDefinition, [...rows, TOTAL]);
  const sheet = {sheet: "Request for quote", data, columns: QUOTE_COLUMNS, stickyRowsCount: 1};
  return writeExcelFile([sheet], {features: [excelFormulaResultCachePlugin]}).toBlob();
}

/** Returns the TCO and About sheets that end a workbook. */
function buildSummarySheets(plan: Plan, catalog: Catalog, permalink: string, costForecast: ForecastCostsWithP90Budget) {
  const data = buildTcoSheetTables(costForecast, catalog).flatMap(([header = [], ...rows]): Row[] => [
    boldRow(header),
    ...rows.map((row) => row.map((value) => (typeof value === "number" ? {value, format: "#,##0"} : value))),
    []
  ]);
  return [
    {sheet: "TCO", data, columns: columnWidths(32, 14, 14, 14)},
    {sheet: "About", data: buildAboutRows(plan, catalog, permalink), columns: columnWidths(24, 100)}
  ];
}

/** Builds a workbook with a single sheet of wrapped cells, in which the first column is bold. */
export function buildSingleSheetWorkbook(sheet: string, cells: readonly (readonly CsvCell[])[]): Promise<Blob> {
  const style = {wrap: true, alignVertical: "top"} as const;
  const data = cells.map((row) =>
    row.map((value = null, column) =>
      value === null ? null : {value, ...style, ...(column === 0 && {fontWeight: "bold" as const})}
    )
  );
  return writeExcelFile([{sheet, data, columns: [{width: 28}, ...Array(6).fill({width: 44})]}]).toBlob();
}

function buildAboutRows({scenario, dataVersion, cost}: Plan, catalog: Catalog, permalink: string): Row[] {
  return [
    ["Scenario", scenario.name || `${scenario.clusters} clusters with ${scenario.machines} machines`],
    ["Link", permalink],
    ["Price book", cost ? cost.ownBook || cost.priceBook : "not loaded"],
    ["Price book version", cost?.bookVersion ?? ""],
    ["Data version", dataVersion],
    ["Not included", cost ? listOmittedCostNames(cost).join("; ") : ""],
    ...describeOverrides(scenario, catalog).map(({label, value}) => ["Override", `${label}: ${value}`])
  ];
}
