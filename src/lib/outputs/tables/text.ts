// Formats a readable table for a terminal or as Markdown.

import {escapeMarkdown, formatDecimal, formatMarkdownRow, joinParagraphs} from "../../common/text/format.js";
import {formatTerminalTable, formatTitledSection, type TerminalTableRow} from "../../common/text/terminal.js";
import {isNarrowTerminal} from "../narrow-terminal.js";
import type {ReadableTable} from "./table.js";

function formatCell(row: ReadableTable["rows"][number], heading: string, {amounts}: ReadableTable): string {
  const cell = row[heading];
  return typeof cell === "number" ? formatDecimal(cell, amounts.includes(heading) ? 2 : 0, 6) : String(cell ?? "");
}

export function formatTableMarkdown(table: ReadableTable): string {
  const {headings, rows} = table;
  const lines = [
    headings.map(escapeMarkdown),
    headings.map((heading) => (rows.some((row) => typeof row[heading] === "number") ? "--:" : "---")),
    ...rows.map((row) => headings.map((heading) => escapeMarkdown(formatCell(row, heading, table))))
  ];
  return `${joinParagraphs(escapeMarkdown(table.warning ?? ""), lines.map(formatMarkdownRow).join("\n"))}\n`;
}

/** Formats a table in parts that fit the terminal. In a narrow one, the costs and the notes have their own parts. */
export function formatTableText(table: ReadableTable): string {
  const {groups, name, details} = table.terminal;
  const costs = isNarrowTerminal() ? table.amounts : [];
  const notes: readonly string[] = isNarrowTerminal() ? details.filter((heading) => heading === "Notes") : [];
  const main = table.headings.filter((heading) => ![...groups, name, ...details, ...costs].includes(heading));
  const otherDetails = details.filter((heading) => !notes.includes(heading));
  return `${joinParagraphs(
    formatTitledSection(table.title, formatColumns(main, table) || "None."),
    formatTitledSection("Costs", formatColumns(costs, table)),
    formatTitledSection("Details", formatColumns(otherDetails, table)),
    formatTitledSection("Notes", formatColumns(notes, table))
  )}\n`;
}

/** Formats some columns after each row's name. A row with nothing in them is left out. */
function formatColumns(columns: readonly string[], table: ReadableTable): string {
  const {groups, name} = table.terminal;
  const headings = [name, ...columns];
  const lines: TerminalTableRow[] = [];
  let previous = "";

  for (const row of table.rows) {
    if (!columns.some((heading) => formatCell(row, heading, table))) continue;
    const group = groups.flatMap((heading) => row[heading] || []).join(", ");
    if (group !== previous) lines.push(group ? `${group}:` : []);
    lines.push(headings.map((heading) => formatCell(row, heading, table)));
    previous = group;
  }
  return formatTerminalTable(headings, lines);
}
