// Defines the rows of the comparison sheet. The page, the CSV, the Excel sheet, the slide and the saved page share them.

import {groups, max} from "d3-array";
import {NOTEBOOK_FACT} from "../../analyses/compare/sheet/notebook-cells.js";
import type {CostParts} from "../../analyses/designs/assessment/tco-parts.js";
import type {FailureSummary} from "../../analyses/failure/largest.js";
import type {ColumnFigures} from "../../analyses/queries/column.js";
import {formatMs, formatRoundTrip} from "../../analyses/regions/round-trips.js";
import type {Currency} from "../../common/text/currency.js";
import {convertDollarAmountsInText, formatCurrencyAmount, formatUsdInCurrency} from "../../common/text/currency.js";
import {formatCount, formatList, formatNumber, formatUpToTenDecimals, lowerFirst} from "../../common/text/format.js";
import {getRowId} from "../../inputs/scenario/notebook/rows.js";
import {formatTcoLabel} from "../../model/cost/cost.js";
import {formatWan, roundWan} from "../layouts.js";
import {
  type Column,
  type ComparisonSheet,
  getDesign,
  getSelectedColumn,
  getTco,
  isComparable,
  listShortfalls
} from "./columns.js";

export interface Cell {
  readonly text: string;
  /** The number that a spreadsheet gets instead of the text. */
  readonly value?: number | undefined;
  /** The difference from the selected column, such as "+$209,753" or "Same". */
  readonly change?: string | undefined;
  /** A second line. */
  readonly note?: string | undefined;
  readonly tone?: "good" | "bad" | undefined;
  /** The length of its bar, as a share of the row's longest. */
  readonly share?: number | undefined;
  /** The tiers that divide its bar. */
  readonly parts?: CostParts | undefined;
}

export interface Row {
  readonly id: string;
  readonly label: string;
  readonly note?: string | undefined;
  /** The unit of the cells' values, such as "USD". */
  readonly unit?: string | undefined;
  /** Whether it needs no forecast, and so follows every frame for the selected column. */
  readonly isLive?: boolean;
  /** One for each column. It is `undefined` where the row does not apply. */
  readonly cells: readonly (Cell | undefined)[];
}

export type ToCell = (figures: ColumnFigures, column: Column) => Cell | undefined;

export const listCells = ({columns}: ComparisonSheet, toCell: ToCell): (Cell | undefined)[] =>
  columns.map((column) => column.figures && toCell(column.figures, column));

/** Returns a row of amounts that are whole units of the sheet's currency. */
export function createMoneyRow(
  sheet: ComparisonSheet,
  id: string,
  label: string,
  getAmount: (figures: ColumnFigures, column: Column) => number | undefined
): Row {
  const cells = listCells(sheet, (figures, column) => {
    const value = getDesign(column) && getAmount(figures, column);
    return value === undefined ? undefined : {text: formatCurrencyAmount(value, sheet.currency), value};
  });
  return {id, label, unit: sheet.currency.code, cells};
}

/** Returns a row in a list, or no row if it is zero or empty in every column. */
export const ifAny = (row: Row): Row[] => (row.cells.some((cell) => cell && (cell.value ?? cell.text)) ? [row] : []);

export const getTcoLabel = (sheet: ComparisonSheet): string => {
  const months = getSelectedColumn(sheet).figures?.cost?.money.months;
  return months ? formatTcoLabel(months) : "TCO";
};

/** Lists the rows that are always shown. A row that does not apply is left out. */
export function listMainRows(sheet: ComparisonSheet): Row[] {
  const hasRegions = sheet.regions.length > 1;
  // The server is chosen for the whole forecast, so its count can change once a drag ends.
  const buysServers = Boolean(getSelectedColumn(sheet).figures?.servers);
  return [
    createTcoRow(sheet),
    ...listWorkloadRows(sheet),
    ...listValueRows(sheet),
    {id: "hardware", label: "Hardware", isLive: !buysServers, cells: listCells(sheet, describeHardware)},
    ...(hasRegions
      ? [createWanRow(sheet), createRoundTripRow(sheet), createRegionFailureRow(sheet)]
      : [createClusterFailureRow(sheet)]),
    ...ifAny(createShortfallRow(sheet))
  ];
}

function createTcoRow(sheet: ComparisonSheet): Row {
  const {columns, currency} = sheet;
  const selected = getSelectedColumn(sheet);
  const highest = max(columns, (column) => getDesign(column)?.tco) || 1;
  const licenses = new Set(columns.flatMap((column) => (getDesign(column) && column.figures?.licenses) ?? []));
  const label = getTcoLabel(sheet);

  const cells = listCells(sheet, (figures, column) => {
    const design = getDesign(column);
    const value = getTco(column, currency);
    if (!design || value === undefined) return undefined;

    const difference = value - (getTco(selected, currency) ?? 0);
    const amount = formatCurrencyAmount(Math.abs(difference), currency);
    const change = difference ? `${difference > 0 ? "+" : "−"}${amount}` : "Same";
    const notes = [
      formatTcoLabel(design.months) !== label && formatTcoLabel(design.months),
      licenses.size > 1 && figures.licenses,
      figures.cost?.unpriced && `${formatCount(figures.cost.unpriced, "items")} not priced`
    ];
    return {
      text: formatCurrencyAmount(value, currency),
      value,
      change: column !== selected && isComparable(column, selected, NOTEBOOK_FACT) ? change : undefined,
      note: notes.filter(Boolean).join(". "),
      share: design.tco / highest,
      parts: design.tcoParts
    };
  });
  return {id: "tco", label, note: licenses.size === 1 ? [...licenses][0] : "", unit: currency.code, cells};
}

/** The workload clusters' own costs are not the management plane's, so they stand below its TCO. */
function listWorkloadRows(sheet: ComparisonSheet): Row[] {
  const {currency, columns} = sheet;
  const convert = (usd: number) => Math.round(usd * currency.rate);
  const licenses = ifAny(
    createMoneyRow(sheet, "workload-licenses", "Workload licenses", (each) => convert(each.workloadLicensesUsd))
  );
  const total = createMoneyRow(
    sheet,
    "grand-total",
    "Grand total",
    (each, column) => (getTco(column, currency) ?? 0) + convert(each.workloadLicensesUsd)
  );
  const fees = createMoneyRow(sheet, "fees", "Workload control planes", (each) => convert(each.workloadFeesUsd));
  const hasUnequalFees = new Set(columns.flatMap(({figures}) => figures?.workloadFeesUsd ?? []).map(Boolean)).size > 1;
  return [
    ...licenses,
    ...(licenses.length ? [total] : []),
    ...(hasUnequalFees ? [{...fees, note: "Per month, not in the TCO"}] : [])
  ];
}

/** Lists the user's values that are not the same in every column, because they explain the other rows. */
function listValueRows(sheet: ComparisonSheet): Row[] {
  const all = sheet.columns.flatMap(({figures}) => figures?.values ?? []);
  return groups(all, getRowId).flatMap(([id, [first]]) => {
    const cells = listCells(sheet, ({values}) => {
      const formula = values.find((value) => getRowId(value) === id)?.formula ?? "";
      return typeof formula === "number" ? {text: formatUpToTenDecimals(formula), value: formula} : {text: formula};
    });
    const differs = new Set(cells.flatMap((cell) => cell?.text ?? [])).size > 1;
    return differs && first ? {id: `value/${id}`, label: first.name, note: first.note, cells} : [];
  });
}

const describeHardware: ToCell = ({machines, totals, servers, lineCosts}) => ({
  text: `${machines}, ${formatNumber(totals.vcpu)}\u00a0vCPU`,
  note: [
    servers && `On ${formatCount(servers, "servers")}`,
    lineCosts.length && totals.objectTB && `${formatNumber(totals.objectTB)}\u00a0TB of object storage`
  ]
    .filter(Boolean)
    .join(". ")
});

function createWanRow(sheet: ComparisonSheet): Row {
  const highest = max(sheet.columns, ({figures}) => figures?.wanMbps) || 1;
  return {
    id: "wan",
    label: "Peak WAN traffic",
    note: sheet.wanPrice === "none" ? "Not priced" : "",
    unit: "Mbit/s",
    isLive: true,
    cells: listCells(sheet, ({wanMbps}) => ({
      text: formatWan(wanMbps),
      value: roundWan(wanMbps),
      share: wanMbps / highest
    }))
  };
}

const createRoundTripRow = (sheet: ComparisonSheet): Row => ({
  id: "round-trip",
  label: "Worst round trip",
  isLive: true,
  cells: listCells(sheet, ({roundTrip, isSlow}) => ({
    text: formatRoundTrip(roundTrip),
    ...(isSlow && {tone: "bad", note: "Over the limit"})
  }))
});

const createRegionFailureRow = (sheet: ComparisonSheet): Row => ({
  id: "region-failure",
  label: `If ${sheet.failedRegion} fails`,
  cells: listCells(sheet, ({outlook, counts, level, hubs}) => {
    if (!outlook) return undefined;
    if (!Object.hasOwn(counts, outlook.region)) return {text: "Not in its fleet"};

    const {unmanaged, brief, impact} = outlook.regionFailure;
    const loss = outlook.historyRegions.includes(outlook.region) ? "Metrics history is lost" : "";
    const history = outlook.replica ? `${loss}. A replica keeps it (${outlook.replica.shortPrice})` : loss;
    const distance = outlook.slowTakeoverMs && `Then ${formatMs(outlook.slowTakeoverMs)}, over the limit`;
    const proviso = level === "none" && "While it has unused capacity";
    if (outlook.failsOver)
      return {text: "Fails over", tone: "good", note: [proviso, distance, history].filter(Boolean).join(". ")};
    if (!unmanaged) return {text: "Others stay managed", note: history};
    return {
      text: hubs.length > 1 ? impact : "Management stops",
      tone: "bad",
      note: [brief, history].filter(Boolean).join(". ")
    };
  })
});

export const createClusterFailureRow = (sheet: ComparisonSheet): Row => ({
  id: "cluster-failure",
  label: "If a management cluster fails",
  cells: listCells(sheet, ({outlook}) => outlook && describeFailure(outlook.clusterFailure))
});

const describeFailure = ({impact, recovery, isCovered}: FailureSummary): Cell => ({
  text: isCovered ? "Fails over" : impact,
  note: recovery,
  tone: isCovered ? "good" : undefined
});

const createShortfallRow = (sheet: ComparisonSheet): Row => ({
  id: "shortfalls",
  label: "Falls short",
  cells: listCells(sheet, (_, column) => ({
    text: convertDollarAmountsInText(listShortfalls(column).join(". "), sheet.currency),
    tone: "bad"
  }))
});

/** Returns whether the sheet has a map per column. Maps that would all be the same say nothing. */
export function hasMaps({columns}: ComparisonSheet): boolean {
  const drawn = columns.flatMap(({figures}) =>
    figures?.scene ? JSON.stringify([figures.counts, figures.scene.links]) : []
  );
  return drawn.length === 1 || new Set(drawn).size > 1;
}

/** Lists what a column's heading says besides its name: its state, and any facts of its own. */
export function listColumnLabels(column: Column, sheet: ComparisonSheet): string[] {
  const {ownFacts, figures} = column;
  const isApproved = sheet.columns.some((other) => other.figures?.approval);
  return [
    isApproved && figures && describeApproval(column, sheet.currency),
    figures?.missingBook && `Built-in prices, because the price book "${figures.missingBook}" is not in this browser`,
    ownFacts.length > 0 && `Has its own ${formatList(ownFacts)}, so it is not ranked`,
    column.problem && `Does not apply: ${lowerFirst(column.problem)}`
  ].flatMap((label) => label || []);
}

/** A column that builds on the approved hardware is not the approved design, and an approved design can change its price. */
function describeApproval(column: Column, currency: Currency): string {
  const {approval} = column.figures ?? {};
  if (!approval) return "Not approved";
  if (column.isVariant || !approval.isSameLayout) return "Not approved, but reuses the approved hardware";

  const {tco} = approval;
  const isSamePrice = tco === undefined || Math.round(tco * currency.rate) === getTco(column, currency);
  return isSamePrice ? "Approved" : `Approved at ${formatUsdInCurrency(tco, currency)}`;
}
