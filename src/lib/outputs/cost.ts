// Exports the cost line items of a plan as a CSV file.

import {
  type ColumnDefinitions,
  defineConstantValueColumns,
  expandToLowPlanHighColumns
} from "../common/text/columns.js";
import type {Catalog} from "../inputs/catalog/tables.js";
import {indexMonthlyPayments} from "../model/cost/bom-costs.js";
import {createPricingContext} from "../model/cost/pricing.js";
import type {Plan} from "../model/plan/plan.js";
import {priceWarningAndNoteCodes} from "../notices/cost-notices.js";
import {listNotices} from "../notices/plan-notices.js";
import {buildCostTableColumns, type CostTableRow} from "./cost-lines.js";
import {formatSheetCsv, type SpreadsheetTableDefinition} from "./sheet.js";

/** Returns a row for each cost line item, followed by the total. Returns no rows if the price book is not loaded. */
export function buildCostTableRows({cost, bill, scenario}: Plan, catalog: Catalog): CostTableRow[] {
  const pricing = createPricingContext(scenario, catalog);
  if (!cost || !pricing) return [];

  const payments = indexMonthlyPayments(cost, pricing);
  const lines = cost.lines.map((line) => ({
    line,
    required: bill.find(({id}) => id === line.lineId),
    month: line.month.plan,
    upfront: line.upfront?.plan ?? 0,
    eachMonth: payments.get(line) ?? 0
  }));
  return [...lines, {month: cost.month.plan, upfront: cost.upfront.plan, eachMonth: cost.eachMonth.plan}];
}

/** Returns the sheet definition for the cost line items: the columns and their number formats. */
export function defineCostLineItemSheet(
  plan: Plan,
  catalog: Catalog,
  columns = buildCostTableColumns(plan, catalog)
): SpreadsheetTableDefinition<CostTableRow> {
  const sums = {"Cost a month (USD)": "usd", "Paid at the start (USD)": "usd"} as const;
  return {
    columns,
    numberFormats: {Quantity: "count", "Unit price (USD)": "price", ...sums}
  };
}

/** Formats the cost line items as CSV. Machine-readable columns, which link each item to its BOM line, come last. */
export function formatCostCsv(
  plan: Plan,
  catalog: Catalog,
  permalink: string,
  displayedColumns?: ColumnDefinitions<CostTableRow>
): string {
  const columns = {
    ...buildCostTableColumns(plan, catalog),
    ...machineReadableColumns(plan, catalog, permalink),
    ...displayedColumns
  };
  return formatSheetCsv(defineCostLineItemSheet(plan, catalog, columns), buildCostTableRows(plan, catalog));
}

function machineReadableColumns(
  plan: Plan,
  {sources}: Pick<Catalog, "sources">,
  permalink: string
): ColumnDefinitions<CostTableRow> {
  const {cost, scenario, dataVersion} = plan;
  const notices = listNotices(plan);
  const warnings = notices.filter(({level, code}) => level === "warning" || priceWarningAndNoteCodes.includes(code));

  return {
    cost_line: ({line}) => line?.id,
    line: ({line}) => line?.lineId,
    region: ({line}) => line?.region,
    management_cluster: ({line}) => line?.managementCluster,
    role: ({line}) => line?.role,
    component: (row) => row.required?.component,
    ...expandToLowPlanHighColumns({nodes: (row: CostTableRow) => row.required?.nodes}),
    instances: (row) => row.required?.instances,
    ...expandToLowPlanHighColumns({
      vcpu_per_unit: (row: CostTableRow) => row.required?.vcpu,
      memory_gib_per_unit: (row: CostTableRow) => row.required?.memoryGiB,
      storage_gb_per_unit: (row: CostTableRow) => row.required?.storageGB
    }),
    kind: ({line}) => line?.kind,
    item: ({line}) => line?.item,
    price_id: ({line}) => line?.priceId,
    unit: ({line}) => line?.unit,
    ...expandToLowPlanHighColumns({
      unit_price_usd: ({line}: CostTableRow) => line?.unitPrice,
      quantity: ({line}: CostTableRow) => line?.quantity,
      usd_month: ({line}: CostTableRow) => line?.month
    }),
    share: ({line, month}) => line && (cost?.month.plan ? month / cost.month.plan : 0),
    ...expandToLowPlanHighColumns({upfront_usd: ({line}: CostTableRow) => line?.upfront ?? undefined}),
    price_as_of: ({line}) => line && (line.asOf ?? "undated"),
    confidence: ({line}) => line?.confidence,
    price_kind: ({line}) => line?.priceKind,
    price_changed: ({line}) => line?.priceId && Object.hasOwn(scenario.prices, line.priceId),
    source: ({line}) => line?.source,
    source_title: ({line}) => sources.find(({id}) => id === line?.source)?.title,
    ...defineConstantValueColumns({
      price_book: cost?.priceBook,
      book_version: cost?.bookVersion,
      own_book: cost?.ownBook,
      commitment: cost?.commitment,
      notices: [...new Set(warnings.map(({code}) => code))].join(" "),
      scenario: scenario.name,
      permalink,
      data_version: dataVersion
    }),
    usd_each_month: ({eachMonth}) => eachMonth
  };
}
