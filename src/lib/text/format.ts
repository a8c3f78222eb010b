/** Above this, six decimals more than fill the digits of a number. */
const MOST_EXACT = 1e9;

/**
 * A number as Intl writes it in en-US: "1,234.5". Its data takes Node as long to load as a plan takes to make, so it is
 * left to numbers that are too large, or none.
 *
 * @param least decimals that are written also where they are 0
 * @param most decimals to which it is rounded as it is written, halves away from zero
 */
export function formatDecimal(value: number, least: number, most: number): string {
  if (!(Math.abs(value) < MOST_EXACT))
    return value.toLocaleString("en-US", {minimumFractionDigits: least, maximumFractionDigits: most});
  const [digits, power = 0] = String(Math.abs(value)).split("e");
  const rounded = Math.round(Number(`${digits}e${Number(power) + most}`)) / 10 ** most;
  const [whole = "", decimals = ""] = rounded.toFixed(most).split(".");
  const kept = decimals.replace(/0+$/, "").padEnd(least, "0");
  return `${value < 0 ? "-" : ""}${whole.replace(/\B(?=(\d{3})+$)/g, ",")}${kept && `.${kept}`}`;
}

const MOST_REMEMBERED = 5_000;
const written = new Map<number, string>();

/** Remembered, since pages write many again and again. */
export function formatNumber(value: number): string {
  const known = written.get(value);
  if (known !== undefined) return known;
  const text = formatDecimal(value, 0, 2);
  if (written.size >= MOST_REMEMBERED) written.clear();
  written.set(value, text);
  return text;
}

let exact: Intl.NumberFormat | undefined; // made when it is first needed, as it loads the data of Intl

/** A number with every digit that it has, as constants are shown, since others multiply by it: "0.002", "1,234.5". */
export function formatExact(value: number): string {
  exact ??= new Intl.NumberFormat("en-US", {maximumFractionDigits: 10});
  return exact.format(value);
}

/** A number with three digits, or all of a larger whole one: enough in a sentence, and beside a target. */
export function toThreeDigits(value: number): number {
  return Math.abs(value) >= 100 ? Math.round(value) : Number(value.toPrecision(3));
}

/** A number for reading with three digits, or all of a larger whole one; as formatNumber() writes it where that has no more. */
export function formatShort(value: number): string {
  return formatNumber(Math.abs(value) < 10 ? value : toThreeDigits(value)); // 0.3348 rounded twice would be 0.34
}

/** Formats a change with its sign, such as "+600" or "−4.5". Returns "" if it rounds to zero. */
export function formatDelta(change: number): string {
  const size = formatNumber(Math.abs(change));
  return size === "0" ? "" : `${change > 0 ? "+" : "−"}${size}`;
}

/** "1 cluster", "300 clusters". */
export function formatCount(count: number, noun: string): string {
  return `${formatNumber(count)} ${count === 1 ? noun.replace(/s$/, "") : noun}`;
}

/** A ratio in per cent, with two digits below 10 %. */
export function formatPercent(ratio: number): string {
  const percent = 100 * ratio;
  return `${formatNumber(Math.abs(percent) >= 10 ? Math.round(percent) : Number(percent.toPrecision(2)))}%`;
}

/** A value with its unit, in the singular for one: "1 cluster", "12 vCPU", "5 ms"; a ratio in per cent. */
export function formatQuantity(value: number, unit: string, write = formatNumber): string {
  if (!unit) return write(value);
  if (unit === "ratio") return formatPercent(value);
  if (unit.startsWith("USD"))
    return withDollarSign((isAmount(unit) ? formatPrice : formatUnitPrice)(value)) + unit.slice("USD".length);
  if (unit.startsWith("%")) return `${write(value)}${unit}`;
  return `${write(value)} ${value === 1 && /[a-z]{3,}s$/.test(unit) ? unit.slice(0, -1) : unit}`;
}

const SMALL = 0.1;

/** A quantity in an explanation: what no formula gives has all its digits, and a small result is never 0. */
export function formatExplained({value, unit, terms}: {value: number; unit: string; terms?: readonly unknown[]}) {
  if (!terms) return formatQuantity(value, unit, formatExact);
  const small = (value: number) => formatExact(Number(value.toPrecision(3)));
  return formatQuantity(value, unit, Math.abs(value) < SMALL ? small : formatNumber);
}

/** Minutes without their unit: whole ones from ten on. */
export function formatMinutes(minutes: number): string {
  return formatNumber(minutes >= 10 ? Math.round(minutes) : Number(minutes.toPrecision(2)));
}

/** Formats whole dollars: "$1,234". */
export function formatUsd(usd: number): string {
  return withDollarSign(formatNumber(Math.round(usd)));
}

/** Formats a change in whole dollars: "+$37" or "−$37". */
export function formatUsdDelta(usd: number): string {
  return `${Math.round(usd) > 0 ? "+" : ""}${formatUsd(usd)}`;
}

function withDollarSign(amount: string): string {
  return amount.startsWith("-") ? `−$${amount.slice(1)}` : `$${amount}`;
}

export function formatCents(usd: number): string {
  return formatDecimal(usd, 2, 2);
}

/** An amount without its unit: to the cent, or below a cent with as many as six decimals. */
export function formatPrice(usd: number): string {
  return formatDecimal(usd, 2, Math.abs(usd) < 0.01 ? 6 : 2);
}

/** The price of a unit, such as an hour: to the cent, and with as many as six decimals, so that a product can be checked. */
export function formatUnitPrice(usd: number): string {
  return formatDecimal(usd, 2, 6);
}

function isAmount(unit: string): boolean {
  return ["USD", "USD/month", "USD/year"].includes(unit);
}

/** "37 min", "2.5 h", "12 h", "3.1 days". */
export function formatDuration(minutes: number): string {
  if (minutes < 1) return "less than 1 min";
  if (minutes < 90) return `${Math.round(minutes)} min`;
  const hours = minutes / 60;
  if (hours < 48) return `${formatNumber(Number(hours.toFixed(hours < 9.95 ? 1 : 0)))} h`;
  const days = hours / 24;
  return `${formatNumber(Number(days.toFixed(days < 9.95 ? 1 : 0)))} days`;
}

/** "a, b and c". */
export function formatList(words: readonly string[], joined = "and"): string {
  return words.length < 2 ? words.join("") : `${words.slice(0, -1).join(", ")} ${joined} ${words.at(-1)}`;
}

/** Returns the display name of a scale tier, such as "Medium" or "XL". */
export function tierName(id: string): string {
  return id === "xl" ? "XL" : upperFirst(id);
}

/** Matches a text that starts with a product name or a CamelCase word such as MachineDeployment. */
const names =
  /^(?:Argo|Azure|Cluster API|Flux|Google|Hetzner|Kubernetes|Metal3|Nutanix|Oracle|Prism|Prometheus|Proxmox|Rancher|Thanos|[A-Z][a-z]+[A-Z]\w*)\b/;

/** A label as it stands inside a sentence: "Backups of etcd" as "backups of etcd"; names and abbreviations stay. */
export function lowerFirst(text: string): string {
  return /^[A-Z][a-z]/.test(text) && !names.test(text) ? text.charAt(0).toLowerCase() + text.slice(1) : text;
}

/** The sentences of a text, of which pages have the first as their title. */
export const sentences = (text: string) => text.split(/(?<=[.?!]) +(?=[A-Z0-9"$]|etcd\b)/);

export const upperFirst = (text: string) => text.charAt(0).toUpperCase() + text.slice(1);

export type Cell = string | number | boolean | null | undefined;

export const BYTE_ORDER_MARK = "\ufeff";

const FORMULA = /^[=+\-@\t\r\0]/;

/**
 * Writes CSV as spreadsheets read it: RFC 4180 with CRLF, a byte order mark, numbers with a decimal point. A text that
 * a spreadsheet would take for a formula gets a leading apostrophe; numbers never do, since -3 is data. Semicolons and
 * tabs are quoted too: where they part cells, "a;=1" would else put a formula in the next one.
 */
export function formatCsv(columns: readonly string[], rows: readonly Readonly<Record<string, Cell>>[]): string {
  const lines = [columns, ...rows.map((row) => columns.map((column) => row[column]))];
  return `${BYTE_ORDER_MARK}${lines.map(formatCsvLine).join("")}`;
}

export function formatCsvLine(cells: readonly Cell[]): string {
  return `${cells.map(formatCell).join(",")}\r\n`;
}

function formatCell(value: Cell): string {
  if (value === null || value === undefined) return "";
  if (typeof value !== "string") return String(value);
  const text = FORMULA.test(value) ? `'${value}` : value;
  return /[",;\t\r\n]/.test(text) ? `"${text.replaceAll('"', '""')}"` : text;
}

/** With an empty line between; parts that have nothing are left out. */
export const paragraphs = (...parts: readonly (string | false | undefined)[]) => parts.filter(Boolean).join("\n\n");

/** Lines up rows of text in columns, numbers to the right; the first row is the header. */
export function textTable(rows: readonly (readonly string[])[]): string {
  const widths = (rows[0] ?? []).map((_, column) => Math.max(...rows.map((row) => (row[column] ?? "").length)));
  const line = (row: readonly string[]) => row.map((cell, column) => pad(cell, widths[column] ?? 0)).join("  ");
  return rows.map((row) => line(row).trimEnd()).join("\n");
}

function pad(cell: string, width: number): string {
  return /^[\d,. ()$%+−-]+$/.test(cell) ? cell.padStart(width) : cell.padEnd(width);
}

export function escapeMarkdown(text: string): string {
  return text.replace(/\s+/g, " ").replace(/[\\`*_{}[\]<>|#]/g, "\\$&");
}

const MOST_PROBLEMS = 10;

export function firstTen(problems: readonly string[]): readonly string[] {
  if (problems.length <= MOST_PROBLEMS) return problems;
  return [...problems.slice(0, MOST_PROBLEMS), `and ${problems.length - MOST_PROBLEMS} more`];
}

/** An id as a part of a path, which is split at dots: a region may be called eu.west. */
export function escaped(id: string): string {
  return id.replaceAll("%", "%25").replaceAll(".", "%2E");
}

export function unescaped(part: string): string {
  return part.includes("%") ? part.replaceAll("%2E", ".").replaceAll("%25", "%") : part;
}
