// Finds the rows of a cluster or host list whose name cell stands for several clusters or hosts.

import type {MessageId} from "../../lib/inputs/catalog/names.js";
import {
  formatInventoryImportMessage,
  type InventoryImportLookupTables,
  listQuotedRowNames,
  toOneLine
} from "./messages.js";
import type {RawImportedTableRow} from "./raw-table.js";

const NAME_SEPARATOR = /\s*[,;&+]\s*(?:and\s+)?|\s+(?:and|\/)\s+/;
/** Matches a name such as "live-web" or "esx01". A plain word may be part of one name, as in "Portland, Oregon". */
const IDENTIFIER = /^(?=.*[\d._-])[a-z][\w.-]*$/i;
/** Matches a range or count of names, such as "edge-[01-20]", "edge-01..20", "web-{a,b}" or "store (x40)". */
const NAME_RANGE =
  /\d ?(?:\.\.+|–| to | through | - ) ?\S*\d|[[{(]\w+[-,:.]+\w+[\]})]|(?:^|[ (])(?:[x×] ?\d+|\d+ ?[x×])(?:$|[ )])|\*$/i;

/** Returns the names that a cell clearly lists, or else the cell itself. */
function splitNames(cell: string): string[] {
  const names = cell.split(NAME_SEPARATOR);
  return names.length > 1 && names.every((name) => IDENTIFIER.test(name)) ? names : [cell];
}

function listsIdentifiers(cell: string): boolean {
  const names = cell.split(/[\s/]+/);
  return names.length > 1 && names.every((name) => IDENTIFIER.test(name));
}

/** Returns whether a cell could be read as several names. */
const mayListSeveralNames = (cell: string): boolean =>
  NAME_SEPARATOR.test(cell) || NAME_RANGE.test(cell.slice(0, 200)) || listsIdentifiers(cell);

/** Gives each cluster or host that a name cell lists its own row, and reports the cells that may list several. */
export function splitRowsByName<Row extends RawImportedTableRow>(
  rows: readonly Row[],
  index: number,
  countField: string,
  tables: InventoryImportLookupTables
): {rows: Row[]; notes: string[]} {
  const named = rows.map((row) => {
    const name = toOneLine(row.cells[index] ?? "");
    return {row, name, names: splitNames(name)};
  });
  const describe = (id: MessageId, matching: typeof named) =>
    matching.length
      ? [formatInventoryImportMessage(tables, id, {names: listQuotedRowNames(matching), countField})]
      : [];
  const split = named.filter(({names}) => names.length > 1);
  const unclear = named.filter(({name, names}) => names.length === 1 && mayListSeveralNames(name));
  return {
    rows: named.flatMap(({row, names}) =>
      names.length > 1 ? names.map((name) => ({...row, cells: row.cells.with(index, name)})) : row
    ),
    notes: [...describe("split-names", split), ...describe("several-names", unclear)]
  };
}
