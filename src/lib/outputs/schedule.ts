// Exports the order schedule as CSV, as an Excel sheet and as a terminal table.

import {nameLine, type OrderItem} from "../analyses/growth/orders/item.js";
import {describeItemSinceApproval} from "../analyses/growth/orders/record-notes.js";
import type {ColumnDefinitions} from "../common/text/columns.js";
import {type Currency, formatUsdInCurrency} from "../common/text/currency.js";
import {formatDelta, formatNumber, joinNotes} from "../common/text/format.js";
import {formatTerminalTable, type TerminalTableRow} from "../common/text/terminal.js";
import {isNarrowTerminal} from "./narrow-terminal.js";
import {formatSheetCsv, type SpreadsheetTableDefinition} from "./sheet.js";

/** Formats a row's added quantity. Only units of measure are stated, because the item names what is counted. */
function formatScheduleQuantity({quantity, unit}: OrderItem): string {
  return ["vCPU", "cores", "GiB", "TB"].includes(unit) ? `${formatDelta(quantity)} ${unit}` : formatDelta(quantity);
}

/** The columns that mark approved rows. A file has them only if it has such rows. */
export const approvalColumns: ColumnDefinitions<Pick<OrderItem, "approval">> = {
  Status: ({approval}) => approval && `Approved on ${approval.date}`,
  "Delivery by": ({approval}) => approval?.delivery
};

/** Defines the schedule's columns in a currency. Approved amounts have their own, so that no sum counts them again. */
export function defineScheduleSheet(
  currency: Currency,
  rows: readonly OrderItem[]
): SpreadsheetTableDefinition<OrderItem> {
  const {code, rate} = currency;
  const unitUpfront = `Unit price, upfront (${code})`;
  const upfront = `Upfront (${code})`;
  const unitMonthly = `Unit price, monthly (${code})`;
  const monthly = `Monthly (${code})`;
  const approvedUpfront = `Approved upfront (${code})`;
  const approvedMonthly = `Approved monthly (${code})`;
  // An approval from before 0.6.0 has no monthly amounts, and does not say which items lack a price.
  const convert = (row: OrderItem, key: "upfront" | "monthly", units = 1) =>
    row.priceNote === "Not priced" || (row.approval && !row[key])
      ? undefined
      : Number((row[key] * rate).toFixed(2)) / units;

  return {
    columns: {
      "Fiscal year": (row) => row.year,
      Quarter: (row) => row.quarter,
      Item: (row) => row.name,
      Specification: (row) => row.specification,
      Region: (row) => row.region,
      "Cloud region": (row) => row.cloudRegion,
      "Added quantity": (row) => row.quantity,
      Unit: (row) => row.unit,
      "Quantity after order": (row) => row.total,
      [unitUpfront]: (row) => convert(row, "upfront", row.quantity),
      [upfront]: (row) => (row.approval ? undefined : convert(row, "upfront")),
      [unitMonthly]: (row) => convert(row, "monthly", row.quantity),
      [monthly]: (row) => (row.approval ? undefined : convert(row, "monthly")),
      "Order by": (row) => row.orderBy,
      "Needed by": (row) => row.neededBy,
      Late: (row) => (row.late ? "yes" : ""),
      "Paid on": (row) => row.paidOn,
      "Node pool": nameLine,
      Note: (row) => joinNotes(row.priceNote, describeItemSinceApproval(row, currency)),
      ...(rows.some(({approval}) => approval) && {
        ...approvalColumns,
        [approvedUpfront]: (row: OrderItem) => row.approval && convert(row, "upfront"),
        [approvedMonthly]: (row: OrderItem) => row.approval && convert(row, "monthly")
      })
    },
    numberFormats: {
      "Added quantity": "count",
      "Quantity after order": "count",
      [unitUpfront]: "share",
      [upfront]: "usd",
      [unitMonthly]: "price",
      [monthly]: "usd",
      [approvedUpfront]: "usd",
      [approvedMonthly]: "usd"
    },
    products: {[upfront]: ["Added quantity", unitUpfront], [monthly]: ["Added quantity", unitMonthly]},
    sums: [upfront, monthly, approvedUpfront, approvedMonthly]
  };
}

export function formatScheduleCsv(rows: readonly OrderItem[], currency: Currency): string {
  return formatSheetCsv(defineScheduleSheet(currency, rows), rows);
}

/** Formats the schedule for a terminal. In a narrow one, the delivery dates become subheadings. */
export function formatScheduleTable(rows: readonly OrderItem[], currency: Currency): string {
  const hasRegions = new Set(rows.flatMap(({region}) => region || [])).size > 1;
  const formatAmount = (usd: number) => (usd ? formatUsdInCurrency(usd, currency) : "");

  const isNarrow = isNarrowTerminal();
  const toCells = (row: OrderItem) => [
    row.role && row.kind !== "node"
      ? `${nameLine(row)} ${row.name === "VM" ? `${row.size?.vcpu}x${row.size?.memoryGiB}` : row.name}`
      : row.name,
    hasRegions ? row.region : "",
    row.kind === "recurring" ? "" : formatScheduleQuantity(row),
    row.total === undefined ? "" : formatNumber(row.total),
    formatAmount(row.upfront),
    row.priceNote ?? formatAmount(row.monthly),
    row.approval ? "Approved" : `${row.orderBy}${row.late ? " (late)" : ""}`,
    isNarrow ? "" : row.neededBy
  ];

  return formatTerminalTable(
    ["ITEM", "REGION", "ADDED", "TOTAL", "UPFRONT", "MONTHLY", "ORDER BY", "NEEDED BY"],
    rows.flatMap((row, index): TerminalTableRow[] => {
      const startsGroup = isNarrow && row.neededBy !== rows[index - 1]?.neededBy;
      return startsGroup ? [`Needed by ${row.neededBy}:`, toCells(row)] : [toCells(row)];
    })
  );
}
