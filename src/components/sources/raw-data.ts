// Lets the user browse every data table of the model.

import {sort} from "d3-array";
import {formatCount, formatUpToTenDecimals} from "../../lib/common/text/format.js";
import type {Catalog, OperationsPageTables, ReferenceTables} from "../../lib/inputs/catalog/tables.js";
import {getDataColumnLabel, getDataTableLabel} from "../data-labels.js";
import {el} from "../dom.js";
import {renderTable} from "../table.js";
import {renderSourceDocumentLinks, sourceKindLabels} from "./source-list.js";

const FIRST_TABLE = "tiers";
const sourceColumns = ["source", "sources", "evidenceSources", "supportedIn", "foundIn"];

export function createRawDataBrowser(
  catalog: Catalog,
  reference: ReferenceTables,
  operations: OperationsPageTables
): HTMLElement {
  const entries = Object.entries({...catalog, ...reference, ...operations});
  const tables = new Map(
    entries.flatMap(([name, rows]): [string, object[]][] => (Array.isArray(rows) && rows.length ? [[name, rows]] : []))
  );
  const names = sort(tables.keys(), (name) => getDataTableLabel(name).toLowerCase());
  const options = names.map((name) => new Option(getDataTableLabel(name), name, false, name === FIRST_TABLE));
  const select = el("select", "", options);
  const tableContainer = el("div", "");

  function render(): void {
    const rows = (tables.get(select.value) ?? []).map((row) => formatRow(row, catalog));
    tableContainer.replaceChildren(
      renderTable(`${getDataTableLabel(select.value)} (${formatCount(rows.length, "rows")})`, rows, {initialRows: 30})
    );
  }

  select.addEventListener("change", render);
  render();
  return el("div", "", el("p", "", el("label", "row", "Table", select)), tableContainer);
}

function formatRow(row: object, catalog: Catalog): Record<string, Node | string> {
  const cells = Object.entries(row).map(([column, value]) => [
    getDataColumnLabel(column),
    formatCell(column, value, catalog)
  ]);
  return Object.fromEntries(cells);
}

function formatCell(column: string, value: unknown, catalog: Catalog): Node | string {
  if (value === null || value === "") return "–";
  if (sourceColumns.includes(column)) return renderSourceDocumentLinks([value].flat().map(String), catalog);
  if (column === "kind" && typeof value === "string") return sourceKindLabels[value] ?? value;
  if (typeof value === "number") return formatUpToTenDecimals(value);
  if (typeof value === "boolean") return value ? "Yes" : "No";
  if (Array.isArray(value)) return value.join(", ");
  return typeof value === "object" ? JSON.stringify(value) : String(value);
}
