// Renders the tables for the storage and network teams.

import {greatest, groups, sum} from "d3-array";
import {endpointItemNames, listEndpointRows} from "../../lib/analyses/bom/endpoints.js";
import {listNetworkRows} from "../../lib/analyses/bom/network.js";
import {listStorageRows, type StorageRow, storageClassNames} from "../../lib/analyses/bom/storage.js";
import {memoize} from "../../lib/common/engine/memoize.js";
import {formatUsdInCurrency} from "../../lib/common/text/currency.js";
import {formatDecimal, formatNumber} from "../../lib/common/text/format.js";
import {dimElementWhenStale, el} from "../dom.js";
import {renderExplainableNumber, renderTable} from "../table.js";
import type {DisplayedFleet} from "./timeframe.js";

const GIB_PER_TIB = 1_024;

const getStorageRows = memoize(listStorageRows);

const formatTenths = (value: number) => formatDecimal(value, 0, 1);
const formatMaxMs = (ms: number) => `≤ ${formatNumber(ms)} ms`;

/** Formats an estimated rate as a whole number or, below 10, with two significant digits. */
function formatRate(value: number): string {
  return value >= 10 ? formatNumber(Math.round(value)) : formatDecimal(Number(value.toPrecision(2)), 0, 6);
}

/** Dims the end of the forecast while it is out of date. Today's figures are always current. */
export function dimForecastWhenStale(element: HTMLElement, {month, isCurrent}: DisplayedFleet): HTMLElement {
  return month || !isCurrent ? dimElementWhenStale(element, isCurrent) : element;
}

export function renderStorageHeading(fleet: DisplayedFleet): HTMLElement {
  const regions = groups(getStorageRows(fleet.plan, fleet.catalog), ({region}) => region);
  const [region, rows] = greatest(regions, ([, local]) => sum(local, ({diskGiB}) => diskGiB)) ?? [];
  if (!rows) return el("span", "", "IOPS and network");

  const gib = sum(rows, ({diskGiB}) => diskGiB);
  const capacity = gib < GIB_PER_TIB ? `${formatNumber(gib)} GiB` : `${formatTenths(gib / GIB_PER_TIB)} TiB`;
  const iops = formatNumber(sum(rows, ({readIops, writeIops}) => (readIops ?? 0) + (writeIops ?? 0)));
  const subject = regions.length > 1 ? `${region} needs the most storage:` : "The management plane needs";
  const text = `${subject} ${capacity} of SSD, peaking at ${iops} IOPS${fleet.month && ` in ${fleet.month}`}`;
  return dimForecastWhenStale(el("span", "", text), fleet);
}

export function renderStorageTable(fleet: DisplayedFleet): HTMLElement {
  const storage = getStorageRows(fleet.plan, fleet.catalog);
  const hasRegions = fleet.plan.scenario.regions.length > 1;
  const rows = storage.map((row) => ({...(hasRegions && {Region: row.region}), ...buildStorageCells(row)}));
  const footnote = el(
    "p",
    "footnote",
    "IOPS and MB/s are the expected peak of all disks together.",
    storage.some(({objectTB}) => objectTB) && " GET/s and PUT/s are monthly averages.",
    hasRegions && ` Global services count in ${fleet.plan.scenario.regions[0]?.name}.`
  );
  const table = renderTable("Storage by region and class", rows, {hideCaption: true, initialRows: 24});
  return dimForecastWhenStale(el("div", "", table, footnote), fleet);
}

function buildStorageCells(row: StorageRow): Record<string, HTMLElement | string> {
  type Figure = {[Key in keyof StorageRow]: StorageRow[Key] extends string ? never : Key}[keyof StorageRow];
  const cell = (key: Figure, unit = "", format = formatRate) =>
    renderExplainableNumber(row[key], `storage.${row.id}.${key}`, (value) => `${format(value)}${unit && ` ${unit}`}`);
  const isBucket = row.storageClass === "object";

  return {
    "Storage class": storageClassNames[row.storageClass],
    "Volume type": row.volumeType,
    Disks: cell("disks"),
    Capacity: isBucket ? cell("objectTB", "TB", formatTenths) : cell("diskGiB", "GiB"),
    "Read IOPS": isBucket ? cell("getsPerSecond", "GET/s") : cell("readIops"),
    "Write IOPS": isBucket ? cell("putsPerSecond", "PUT/s") : cell("writeIops"),
    "Block size": isBucket ? cell("blockKB", "MB", (kB) => formatRate(kB / 1_000)) : cell("blockKB", "kB"),
    "Read MB/s": cell("readMBps"),
    "Write MB/s": cell("writeMBps")
  };
}

export function renderNetworkTable(fleet: DisplayedFleet): HTMLElement {
  const formatMbps = (mbps: number) => `${formatRate(mbps)} Mbit/s`;
  const rows = listNetworkRows(fleet.plan, fleet.catalog).map((row) => ({
    Link: row.link,
    Traffic: row.traffic,
    Average: renderExplainableNumber(row.averageMbps, `network.${row.id}.averageMbps`, formatMbps),
    Peak: renderExplainableNumber(row.peakMbps, `network.${row.id}.peakMbps`, formatMbps),
    "Round-trip time": renderExplainableNumber(row.maxRttMs, `network.${row.id}.maxRttMs`, formatMaxMs)
  }));
  const table = renderTable("Bandwidth by link", rows, {hideCaption: true});
  const footnote = el("p", "footnote", "Traffic that crosses several links appears in each of their rows.");
  return dimForecastWhenStale(el("div", "", table, footnote), fleet);
}

export function renderEndpointTable(fleet: DisplayedFleet): HTMLElement {
  const hasRegions = fleet.plan.scenario.regions.length > 1;
  const formatMoney = (usd: number) => formatUsdInCurrency(usd, fleet.currency);
  const rows = listEndpointRows(fleet.plan, fleet.catalog).map((row) => ({
    ...(hasRegions && {Region: row.region}),
    Item: endpointItemNames[row.item],
    Purpose: row.purpose,
    Quantity: renderExplainableNumber(row.count, `endpoints.${row.id}.count`),
    Monthly: renderExplainableNumber(row.monthly, `endpoints.${row.id}.monthly`, formatMoney)
  }));
  const table = renderTable("Load balancers and addresses", rows, {hideCaption: true});
  const footnote = el("p", "footnote", "Each load balancer also needs an IP address.");
  return dimForecastWhenStale(el("div", "", table, footnote), fleet);
}
