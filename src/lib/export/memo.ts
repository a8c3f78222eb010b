import type {Catalog} from "../catalog/tables.js";
import {sharedTcoLabel} from "../compare/compare.js";
import {lastingRow, type Memo, type MemoOption, recommendation} from "../compare/memo.js";
import {failureScopes} from "../failure/losses.js";
import {scopeWords} from "../failure/messages.js";
import {moneyRows, roundDepreciation} from "../growth/money.js";
import {describeReserveNow} from "../growth/reserve.js";
import {managersWords, purchaseText} from "../plan/headline.js";
import {limitUsed} from "../sizing/limits.js";
import {BYTE_ORDER_MARK, type Cell, formatCsvLine, formatUsd} from "../text/format.js";

interface OptionRow {
  readonly name: string;
  readonly of: (option: MemoOption) => string | number;
}

export function optionRows(options: readonly MemoOption[]): OptionRow[] {
  return [
    {name: "Layout", of: ({plan, catalog}) => managersWords(plan, catalog)},
    ...(options.some(({obstacle}) => obstacle)
      ? [{name: "Feasible", of: ({obstacle}: MemoOption) => obstacle || "yes"}]
      : []),
    {name: "Required today", of: ({plan: {bought}, catalog}) => (bought ? purchaseText(bought, catalog) : "loading")},
    ...reserveRows(options),
    ...paidRows(options),
    ...failureScopes.map((scope) => ({
      name: `If ${scopeWords[scope]} fails`,
      of: ({losses}: MemoOption) => losses[scope] ?? ""
    })),
    lastingRow(options),
    {name: "Tightest limit", of: ({plan: {limits}}) => (limits[0] ? limitUsed(limits[0]) : "none")}
  ];
}

/** Returns a row for the hardware to reserve now, if any option reserves more than it requires today. */
function reserveRows(options: readonly MemoOption[]): OptionRow[] {
  if (!options.some(({years}) => describeReserveNow(years))) return [];
  const of = ({years}: MemoOption): string => {
    const reserve = describeReserveNow(years);
    return reserve ? `${reserve.hardware} (covers growth to ${reserve.until})` : "same as today";
  };
  return [{name: "Reserve now", of}];
}

/** Returns the headline costs in their standard order, then the depreciation in the TCO if any option has some. */
function paidRows(options: readonly MemoOption[]): OptionRow[] {
  const rowsOf = ({money, catalog}: MemoOption) => (money ? moneyRows(money, catalog) : []);
  const costs = options
    .slice(0, 1)
    .flatMap(rowsOf)
    .map(({id, name}, index): OptionRow => {
      const label = id === "total" ? sharedTcoLabel(options) : name;
      return {name: `${label}, USD`, of: (option) => rowsOf(option)[index]?.usd ?? ""};
    });

  const depreciation: OptionRow = {
    name: "Depreciation of existing hosts in the TCO, USD",
    of: ({money}) => (money ? roundDepreciation(money) : "")
  };
  return options.some(({money}) => money?.depreciation) ? [...costs, depreciation] : costs;
}

export function memoCells(
  {title, date, options, fleet, unknowns, restsOn}: Memo,
  reason: string,
  catalog: Catalog,
  budget?: number
): Cell[][] {
  const tco = options[0]?.money && moneyRows(options[0].money, catalog, budget).at(-1);
  return [
    [title, date],
    ["Summary", recommendation(options, fleet, catalog)],
    ...(tco ? [[tco.name, `${formatUsd(tco.usd)}. ${tco.notes.join(" ")}`]] : []),
    ...(reason ? [["Rationale", reason]] : []),
    [],
    ["Option", ...options.map(({letter, name}) => `${letter.toUpperCase()}: ${name}`)],
    ...optionRows(options).map(({name, of}) => [name, ...options.map(of)]),
    ...(options.some(({actions}) => actions.length)
      ? [["Action plan", ...options.map(({actions}) => actions.join(". "))]]
      : []),
    [],
    ...unknowns.map((text) => ["Open issue", text]),
    ...restsOn.map((text) => ["Assumption", text])
  ];
}

export function memoCsv(cells: readonly (readonly Cell[])[]): string {
  return `${BYTE_ORDER_MARK}${cells.map(formatCsvLine).join("")}`;
}
