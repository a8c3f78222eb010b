// Formats numbers, quantities, money, durations, lists and CSV for display and export, in US English.

/** The largest magnitude to format without `Intl`. Above it, six decimals exceed the precision of a double. */
const MAX_FAST_FORMAT_VALUE = 1e9;

/**
 * Formats a number in the en-US style, such as "1,234.5", rounding halves away from zero. It uses `Intl` only for huge
 * or non-finite numbers, because `Intl` is slow to load in Node.js.
 */
export function formatDecimal(value: number, minDecimals: number, maxDecimals: number): string {
  if (!(Math.abs(value) < MAX_FAST_FORMAT_VALUE))
    return value.toLocaleString("en-US", {minimumFractionDigits: minDecimals, maximumFractionDigits: maxDecimals});

  const [digits, power = 0] = String(Math.abs(value)).split("e");
  const rounded = Math.round(Number(`${digits}e${Number(power) + maxDecimals}`)) / 10 ** maxDecimals;
  const [whole = "", decimals = ""] = rounded.toFixed(maxDecimals).split(".");
  const fraction = decimals.replace(/0+$/, "").padEnd(minDecimals, "0");
  return `${value < 0 ? "-" : ""}${whole.replace(/\B(?=(\d{3})+$)/g, ",")}${fraction && `.${fraction}`}`;
}

const MAX_CACHED_NUMBERS = 5_000;
const formattedNumbers = new Map<number, string>();

/** Formats a number with thousands separators and up to two decimals. Results are cached. */
export function formatNumber(value: number): string {
  const cached = formattedNumbers.get(value);
  if (cached !== undefined) return cached;
  const text = formatDecimal(value, 0, 2);
  if (formattedNumbers.size >= MAX_CACHED_NUMBERS) formattedNumbers.clear();
  formattedNumbers.set(value, text);
  return text;
}

let exactFormatter: Intl.NumberFormat | undefined; // Created on first use, because loading Intl is slow.

/** Formats a number with up to ten decimals, for parameters whose exact value matters: "0.002" or "1,234.5". */
export function formatUpToTenDecimals(value: number): string {
  exactFormatter ??= new Intl.NumberFormat("en-US", {maximumFractionDigits: 10});
  return exactFormatter.format(value);
}

/** Rounds to three significant digits, or to the nearest integer if the magnitude is 100 or more. */
export function roundToThreeDigits(value: number): number {
  return Math.abs(value) >= 100 ? Math.round(value) : Number(value.toPrecision(3));
}

/** Formats a number with about three significant digits, keeping all integer digits: "0.33", "12.3" or "1,234". */
export function formatToAboutThreeDigits(value: number): string {
  // Small numbers skip the first rounding, because rounding 0.3348 twice would give 0.34.
  return formatNumber(Math.abs(value) < 10 ? value : roundToThreeDigits(value));
}

/** Formats a change with its sign, such as "+600" or "−4.5". Returns "" if it rounds to zero. */
export function formatDelta(change: number): string {
  const size = formatNumber(Math.abs(change));
  return size === "0" ? "" : `${change > 0 ? "+" : "−"}${size}`;
}

/** Formats a count with a plural noun, dropping the final "s" for a count of 1: "1 cluster" or "300 clusters". */
export function formatCount(count: number, noun: string): string {
  return `${formatNumber(count)} ${count === 1 ? noun.replace(/s$/, "") : noun}`;
}

/** Formats a ratio as a whole percentage, or with two significant digits below 10%. */
export function formatPercent(ratio: number): string {
  const percent = 100 * ratio;
  return `${formatNumber(Math.abs(percent) >= 10 ? Math.round(percent) : Number(percent.toPrecision(2)))}%`;
}

/** Formats a value with its unit, such as "1 cluster", "12 vCPU" or "$5.00/month". A ratio becomes a percentage. */
export function formatQuantity(value: number, unit: string, formatValue = formatNumber): string {
  if (!unit) return formatValue(value);
  if (unit === "ratio") return formatPercent(value);
  if (unit.startsWith("USD"))
    return (
      withDollarSign((isTotalCostUnit(unit) ? formatPriceWithoutSymbol : formatUnitPrice)(value)) +
      unit.slice("USD".length)
    );
  if (unit.startsWith("%")) return `${formatValue(value)}${unit}`;
  return `${formatValue(value)} ${value === 1 && /[a-z]{3,}s$/.test(unit) ? unit.slice(0, -1) : unit}`;
}

const SMALL_VALUE_THRESHOLD = 0.1;

/**
 * Formats an operand or result of a formula with its unit. An input (a value without `terms`) keeps up to ten decimals.
 * A calculated value keeps two, or three significant digits if it is small, so that it does not appear as 0.
 */
export function formatFormulaValueWithUnit({
  value,
  unit,
  terms
}: {
  value: number;
  unit: string;
  terms?: readonly unknown[];
}): string {
  if (!terms) return formatQuantity(value, unit, formatUpToTenDecimals);
  const formatSmallValue = (value: number) => formatUpToTenDecimals(Number(value.toPrecision(3)));
  return formatQuantity(value, unit, Math.abs(value) < SMALL_VALUE_THRESHOLD ? formatSmallValue : formatNumber);
}

/**
 * Formats a number of minutes without a unit: as a whole number if it is 10 or more, or else with two significant
 * digits.
 */
export function formatMinutesWithoutUnit(minutes: number): string {
  return formatNumber(minutes >= 10 ? Math.round(minutes) : Number(minutes.toPrecision(2)));
}

/** Formats whole dollars: "$1,234". */
export function formatUsd(usd: number): string {
  return withDollarSign(formatNumber(Math.round(usd)));
}

function withDollarSign(amount: string): string {
  return amount.startsWith("-") ? `−$${amount.slice(1)}` : `$${amount}`;
}

/** Formats an amount with exactly two decimals and no currency symbol. */
export function formatTwoDecimals(usd: number): string {
  return formatDecimal(usd, 2, 2);
}

/** Formats a USD amount without a currency symbol, with two decimals, or up to six if it is less than a cent. */
export function formatPriceWithoutSymbol(usd: number): string {
  return formatDecimal(usd, 2, Math.abs(usd) < 0.01 ? 6 : 2);
}

/** Formats a unit price without a currency symbol, with two to six decimals so that readers can verify a total. */
export function formatUnitPrice(usd: number): string {
  return formatDecimal(usd, 2, 6);
}

function isTotalCostUnit(unit: string): boolean {
  return ["USD", "USD/month", "USD/year"].includes(unit);
}

/** Formats a duration in the most readable unit: "37 min", "2.5 h" or "3.1 days". */
export function formatDuration(minutes: number): string {
  if (minutes < 1) return "less than 1 min";
  if (minutes < 90) return `${Math.round(minutes)} min`;
  const hours = minutes / 60;
  if (hours < 48) return `${formatNumber(Number(hours.toFixed(hours < 9.95 ? 1 : 0)))} h`;
  const days = hours / 24;
  return `${formatNumber(Number(days.toFixed(days < 9.95 ? 1 : 0)))} days`;
}

/** Joins items as an English list, such as "a, b and c". */
export function formatList(items: readonly string[], conjunction = "and"): string {
  return items.length < 2 ? items.join("") : `${items.slice(0, -1).join(", ")} ${conjunction} ${items.at(-1)}`;
}

/** Returns the display name of a scale tier, such as "Medium" or "XL". */
export function formatScaleTierName(id: string): string {
  return id === "xl" ? "XL" : upperFirst(id);
}

/** Matches a text that starts with a product name or a CamelCase word such as MachineDeployment. */
const PROPER_NAME =
  /^(?:Argo|Azure|Cluster API|Flux|Google|Hetzner|Kubernetes|Metal3|Nutanix|Oracle|Prism|Prometheus|Proxmox|Rancher|Thanos|[A-Z][a-z]+[A-Z]\w*)\b/;

/** Lowercases the first letter of a label for use in a sentence, unless it starts with a product name or acronym. */
export function lowerFirst(text: string): string {
  return /^[A-Z][a-z]/.test(text) && !PROPER_NAME.test(text) ? text.charAt(0).toLowerCase() + text.slice(1) : text;
}

export const splitSentences = (text: string): string[] => text.split(/(?<=[.?!]) +(?=[A-Z0-9"$]|etcd\b)/);

export const upperFirst = (text: string): string => text.charAt(0).toUpperCase() + text.slice(1);

export type CsvCell = string | number | boolean | null | undefined;

export const BYTE_ORDER_MARK = "\ufeff";

const SPREADSHEET_FORMULA_START = /^[=+\-@\t\r\0]/;

/**
 * Formats rows as CSV for spreadsheets: RFC 4180 with CRLF line endings and a byte order mark.
 *
 * To prevent formula injection, a string that a spreadsheet would evaluate gets a leading apostrophe. Numbers such as
 * -3 do not. Strings with semicolons or tabs are also quoted, because "a;=1" would otherwise put a formula in the next
 * cell in locales that use those separators.
 */
export function formatCsv(columns: readonly string[], rows: readonly Readonly<Record<string, CsvCell>>[]): string {
  const lines = [columns, ...rows.map((row) => columns.map((column) => row[column]))];
  return `${BYTE_ORDER_MARK}${lines.map(formatCsvLine).join("")}`;
}

export function formatCsvLine(cells: readonly CsvCell[]): string {
  return `${cells.map(formatCell).join(",")}\r\n`;
}

function formatCell(value: CsvCell): string {
  if (value === null || value === undefined) return "";
  if (typeof value !== "string") return String(value);
  const text = SPREADSHEET_FORMULA_START.test(value) ? `'${value}` : value;
  return /[",;\t\r\n]/.test(text) ? `"${text.replaceAll('"', '""')}"` : text;
}

/** Joins paragraphs with a blank line between them, skipping empty ones. */
export const joinParagraphs = (...texts: readonly (string | false | undefined)[]): string =>
  texts.filter(Boolean).join("\n\n");

/** Formats rows as plain text in aligned columns, with numbers right-aligned. The first row is the header. */
export function formatAlignedTable(rows: readonly (readonly string[])[]): string {
  const widths = (rows[0] ?? []).map((_, column) => Math.max(...rows.map((row) => (row[column] ?? "").length)));
  const line = (row: readonly string[]) => row.map((cell, column) => pad(cell, widths[column] ?? 0)).join("  ");
  return rows.map((row) => line(row).trimEnd()).join("\n");
}

function pad(cell: string, width: number): string {
  return /^[\d,. ()$%+−-]+$/.test(cell) ? cell.padStart(width) : cell.padEnd(width);
}

export function formatMarkdownRow(cells: readonly string[]): string {
  return `| ${cells.join(" | ")} |`;
}

export function escapeMarkdown(text: string): string {
  return text.replace(/\s+/g, " ").replace(/[\\`*_{}[\]<>|#]/g, "\\$&");
}

const MAX_REPORTED_PROBLEMS = 10;

/** Returns the first ten messages, followed by "and N more" if there are others. */
export function truncateErrorMessageList(problems: readonly string[]): readonly string[] {
  if (problems.length <= MAX_REPORTED_PROBLEMS) return problems;
  return [...problems.slice(0, MAX_REPORTED_PROBLEMS), `and ${problems.length - MAX_REPORTED_PROBLEMS} more`];
}

/** Escapes an ID such as "eu.west" for use as one segment of a dotted path to a value in the plan. */
export function escapeDottedPathSegment(id: string): string {
  return id.replaceAll("%", "%25").replaceAll(".", "%2E");
}

export function unescapeDottedPathSegment(segment: string): string {
  return segment.includes("%") ? segment.replaceAll("%2E", ".").replaceAll("%25", "%") : segment;
}

/** Joins notes into one cell, leaving out those that do not apply. */
export const joinNotes = (...notes: readonly (string | false | undefined)[]): string =>
  notes.filter(Boolean).join(". ");
