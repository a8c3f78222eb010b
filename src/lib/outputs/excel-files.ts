// Builds the Excel files: the plan, the request for quote and the decision memo. Pages load this module lazily.

import writeExcelFile, {type Row} from "write-excel-file/universal";
import type {BomLine} from "../analyses/bom/bom.js";
import {bomCostColumns, bomHardwareColumns} from "../analyses/bom/columns.js";
import {listScenarioSettingsForPrintout} from "../analyses/compare/assumptions.js";
import {stateTopRisks} from "../analyses/decision/caveats.js";
import {MAX_TOP_RISKS} from "../analyses/decision/risks.js";
import type {GrowthForecast} from "../analyses/growth/forecast.js";
import {buildOrderBom} from "../analyses/growth/order-bom.js";
import {getFirstOrder} from "../analyses/growth/orders/pending.js";
import {isHardwarePurchase, listPurchases, type Purchase} from "../analyses/growth/orders/purchases.js";
import {buildOrderSchedule} from "../analyses/growth/orders/table.js";
import {renderItemText} from "../analyses/growth/orders/texts.js";
import {type Currency, getDisplayCurrency} from "../common/text/currency.js";
import type {CsvCell} from "../common/text/format.js";
import {listOmittedCostNames} from "../model/cost/cost.js";
import type {BomPlan} from "../model/plan/bom-plan.js";
import {listUnusedPriceWarnings} from "../notices/plan-notices.js";
import {describeSizedFleet} from "../notices/summary.js";
import {
  buildBomColumns,
  buildCostNoteColumn,
  buildExistingColumn,
  buildInstallerColumn,
  buildShortfallColumn
} from "./bom.js";
import {definePurchaseSheet, getPurchasesTitle, listDueCells} from "./purchases.js";
import {buildQuoteRequestRows, defineQuoteSheet} from "./quote-request.js";
import {defineScheduleSheet} from "./schedule.js";
import {buildExcelRows, excelFormulaResultCachePlugin} from "./sheet.js";
import {
  defineNetworkSheet,
  listDatedNetworkRows,
  listDatedStorageRows,
  listPlansToExport,
  storageSheet
} from "./storage-network.js";
import {warnIfInfeasible} from "./tables/table.js";
import {buildTcoSheetTables, type ForecastCostsWithP90Budget} from "./tco-tables.js";

const columnWidths = (...widths: readonly number[]) => widths.map((width) => ({width}));

const boldRow = (headings: readonly CsvCell[]): Row =>
  headings.map((value) => ({value: String(value), fontWeight: "bold"}));

/** Builds the plan's Excel file in the display currency. Its totals are formulas, so they follow edits. */
export function buildPlanExcelFile(
  bomPlan: BomPlan,
  forecast: GrowthForecast & ForecastCostsWithP90Budget,
  permalink: string
): Promise<Blob> {
  const currency = getDisplayCurrency(bomPlan.inputs);
  const plans = listPlansToExport(forecast);
  const purchases = listPurchases(bomPlan.ordered, forecast.catalog, getFirstOrder(forecast));
  const bomSheet = {
    sheet: "BOM",
    data: buildBomRows(purchases, forecast, currency),
    columns: columnWidths(16, 20, 22, 28, 16, 24, 30, ...Array(15).fill(14), 50, 50)
  };
  const purchaseSheet = {
    sheet: getPurchasesTitle(purchases),
    data: buildPurchaseRows(purchases, forecast, currency),
    columns: columnWidths(30, 14, 44, 10, 10, 18, ...Array(5).fill(18), 44)
  };
  const sheets = purchases.length ? [bomSheet, purchaseSheet] : [bomSheet];

  const tables = [
    ...(purchases.some(isHardwarePurchase) ? sheets.reverse() : sheets),
    {
      sheet: "Order schedule",
      data: buildScheduleRows(forecast, currency),
      columns: columnWidths(10, 9, 26, 26, 16, 16, ...Array(17).fill(14))
    },
    {
      sheet: "Storage",
      data: buildExcelRows(storageSheet, listDatedStorageRows(plans, forecast.catalog)),
      columns: columnWidths(16, 12, 16, 20, 16, ...Array(12).fill(14))
    },
    {
      sheet: "Network",
      data: buildExcelRows(defineNetworkSheet(currency), listDatedNetworkRows(plans, forecast.catalog)),
      columns: columnWidths(16, 12, 18, 36, 16, 16, 40, ...Array(5).fill(14))
    }
  ].map((sheet) => ({...sheet, stickyRowsCount: 1}));

  const summaries = [
    {
      sheet: "TCO",
      data: [...buildTcoRows(forecast, currency), ...buildRiskRows(forecast)],
      columns: columnWidths(32, ...Array(RISK_CELL.columns).fill(14))
    },
    {
      sheet: "Assumptions",
      data: buildAssumptionRows(bomPlan, forecast, permalink),
      columns: columnWidths(20, 40, 60, 12)
    }
  ];
  // The Excel file opens on its first sheet.
  const warning = warnIfInfeasible(bomPlan.ordered);
  const warnings = warning
    ? [{sheet: "Warning", data: [[{value: warning, wrap: true}]], columns: columnWidths(100)}]
    : [];
  return writeExcelFile([...warnings, ...tables, ...summaries], {features: [excelFormulaResultCachePlugin]}).toBlob();
}

function buildBomRows(purchases: readonly Purchase[], forecast: GrowthForecast, currency: Currency): Row[] {
  const {lines} = buildOrderBom(forecast, currency);
  const costs = bomCostColumns.map(({heading}) => `${heading} (${currency.code})`);
  const products = {
    "Total vCPU": ["Quantity", "vCPU each"],
    "Total RAM (GiB)": ["Quantity", "RAM each (GiB)"],
    "Total disk (GiB)": ["Quantity", "Disk each (GiB)"]
  } as const;
  const sums = [...bomHardwareColumns.map(({fileHeading}) => fileHeading), ...costs];
  const numberFormats = Object.fromEntries(sums.map((name) => [name, costs.includes(name) ? "usd" : "whole"] as const));

  return buildExcelRows<BomLine>(
    {
      columns: {
        ...buildBomColumns(currency),
        ...buildShortfallColumn(lines),
        ...buildInstallerColumn(lines),
        ...(purchases.some(isHardwarePurchase) && buildCostNoteColumn()),
        ...buildExistingColumn(lines)
      },
      numberFormats: {...numberFormats, "Object storage (TB)": "tenths"},
      products,
      sums
    },
    lines
  );
}

function buildPurchaseRows(purchases: readonly Purchase[], forecast: GrowthForecast, currency: Currency): Row[] {
  const sheet = definePurchaseSheet(currency, purchases);
  const due = purchases.some(isHardwarePurchase) ? listDueCells(getFirstOrder(forecast), currency) : [];
  const columns = Object.fromEntries(
    Object.keys(sheet.columns).map((heading) => [heading, (row: (typeof due)[number]) => row[heading]])
  );
  const [, ...dueRows] = buildExcelRows({columns, numberFormats: sheet.numberFormats}, due);
  return [...buildExcelRows(sheet, purchases), ...(due.length ? [[], ...dueRows] : [])];
}

function buildScheduleRows(forecast: GrowthForecast, currency: Currency): Row[] {
  const rows = buildOrderSchedule(forecast);
  return buildExcelRows(defineScheduleSheet(currency, rows), rows);
}

function buildTcoRows(forecast: GrowthForecast & ForecastCostsWithP90Budget, currency: Currency): Row[] {
  return buildTcoSheetTables(forecast, currency).flatMap(([header = [], ...rows]): Row[] => [
    boldRow(header),
    ...rows.map((row) => row.map((value) => (typeof value === "number" ? {value, format: "#,##0"} : value))),
    []
  ]);
}

/** The width of a risk's merged cells, in columns and in characters. Excel does not fit a merged cell's row to its text. */
const RISK_CELL = {columns: 6, characters: 80};
const LINE_HEIGHT = 15;

function buildRiskRows(forecast: GrowthForecast): Row[] {
  const rows = stateTopRisks(forecast, MAX_TOP_RISKS).map(
    ({text}, index): Row => [
      {value: `Risk ${index + 1}`, alignVertical: "top"},
      {
        value: text,
        wrap: true,
        alignVertical: "top",
        columnSpan: RISK_CELL.columns,
        height: LINE_HEIGHT * Math.ceil(text.length / RISK_CELL.characters)
      },
      ...Array(RISK_CELL.columns - 1).fill(null)
    ]
  );
  return [boldRow(["Risks"]), ...rows];
}

function buildAssumptionRows(bomPlan: BomPlan, forecast: GrowthForecast, permalink: string): Row[] {
  const {dataVersion, cost} = bomPlan.ordered;
  const {scenario, today} = forecast.growth;
  const about = [
    ["Scenario", scenario.name || `${scenario.clusters} clusters with ${scenario.machines} machines`],
    ["Link", permalink],
    ["Date", forecast.growth.today],
    ["BOM", describeSizedFleet(bomPlan, today) || "Sized for today's fleet"],
    ["Price book", cost ? cost.ownBook || cost.priceBook : "not loaded"],
    ...listUnusedPriceWarnings(bomPlan.ordered).map(({message}) => ["Warning", message]),
    ["Price book version", cost?.bookVersion ?? ""],
    ["Data version", dataVersion],
    ["Not included", cost ? listOmittedCostNames(cost).join("; ") : ""]
  ];
  const settings = listScenarioSettingsForPrintout(scenario, forecast.catalog, forecast.growth.today);

  return [
    boldRow(["Group", "Setting", "Value", "Source"]),
    ...about.map((cells) => ["About", ...cells]),
    ...settings.flatMap(({name, assumptions}) =>
      assumptions.map(({label, value, isDefault}) => [name, label, value, isDefault ? "Default" : "Entered"])
    )
  ];
}

/** Builds a request for quote, as an Excel file in which a vendor enters prices. It reveals no expected price or budget. */
export function buildQuoteRequestExcelFile(forecast: GrowthForecast): Promise<Blob> {
  const {cost, scenario} = forecast.bomPlan.ordered;
  const currency = getDisplayCurrency(scenario);
  const terms = renderItemText(forecast.catalog, "quote/terms", {
    currency: currency.code,
    buysServers: Boolean(cost?.hosts.length)
  });
  const rows = buildQuoteRequestRows(forecast);
  const data: Row[] = [
    ...buildExcelRows(defineQuoteSheet(rows, currency), rows),
    [],
    [
      {value: terms.name, fontWeight: "bold", alignVertical: "top"},
      {value: terms.specification, wrap: true}
    ]
  ];
  const columns = columnWidths(28, 60, 10, 14, 28, 22, 26, 22, 20, 12, 12, 22, 28, 24, 12);
  return writeExcelFile([{sheet: "Request for quote", data, columns, stickyRowsCount: 1}], {
    features: [excelFormulaResultCachePlugin]
  }).toBlob();
}

/** Builds an Excel file with a single sheet of wrapped cells, in which the first column is bold. */
export function buildSingleSheetExcelFile(sheet: string, cells: readonly (readonly CsvCell[])[]): Promise<Blob> {
  const style = {wrap: true, alignVertical: "top"} as const;
  const data = cells.map((row) =>
    row.map((value = null, column) =>
      value === null ? null : {value, ...style, ...(column === 0 && {fontWeight: "bold" as const})}
    )
  );
  return writeExcelFile([{sheet, data, columns: [{width: 28}, ...Array(6).fill({width: 44})]}]).toBlob();
}
