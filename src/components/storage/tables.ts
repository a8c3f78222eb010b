// Renders the tables for the storage and network teams.

import {greatest} from "d3-array";
import {endpointItemNames, listEndpointRows} from "../../lib/analyses/bom/endpoints.js";
import {groupLinksByHub, type HubLinks} from "../../lib/analyses/bom/hub-links.js";
import {listNetworkRows, type NetworkRow} from "../../lib/analyses/bom/network.js";
import {listStorageRows, type StorageRow, storageClassNames} from "../../lib/analyses/bom/storage.js";
import {memoize} from "../../lib/common/engine/memoize.js";
import {formatUsdInCurrency} from "../../lib/common/text/currency.js";
import {formatDecimal, formatNumber} from "../../lib/common/text/format.js";
import {roundUpQuantity} from "../../lib/model/cost/disk-size.js";
import {el} from "../dom.js";
import type {PlanRenderContext} from "../state/live-plan.js";
import {renderExplainableNumber, renderTable} from "../table.js";
import {mergeIdenticalRegions, type RegionalRow} from "./merge-regions.js";

const getStorageRows = memoize(listStorageRows);

const formatOrderedTB = (value: number) => formatDecimal(roundUpQuantity(value), 0, 1);
const formatMaxMs = (ms: number) => `≤ ${formatNumber(ms)} ms`;

/** Formats an estimated rate as a whole number or, below 10, with two significant digits. */
function formatRate(value: number): string {
  return value >= 10 ? formatNumber(Math.round(value)) : formatDecimal(Number(value.toPrecision(2)), 0, 6);
}

/** Builds the rows of a table that starts with a Region column, unless the fleet has only one region. */
function buildRegionalRows<Row extends {readonly region: string}>(
  rows: readonly Row[],
  {plan}: PlanRenderContext,
  buildCells: (row: Row) => RegionalRow["cells"]
): RegionalRow["cells"][] {
  const {length} = plan.scenario.regions;
  if (length === 1) return rows.map(buildCells);

  const name = (regions: string) => ({Region: regions.replace(/^each /, "Each ")});
  return mergeIdenticalRegions(
    rows.map((row) => ({region: row.region, name, cells: buildCells(row)})),
    length
  );
}

export function renderStorageTable(live: PlanRenderContext): HTMLElement {
  const storage = getStorageRows(live.plan, live.catalog);
  const hasRegions = live.plan.scenario.regions.length > 1;
  const rows = buildRegionalRows(storage, live, buildStorageCells);
  const footnote = el(
    "p",
    "footnote",
    "Totals are before storage replication. IOPS and MB/s are the expected peak of all disks together, not the sum of their minimums.",
    storage.some(({objectTB}) => objectTB) && " GET/s and PUT/s are monthly averages.",
    hasRegions && ` Global services count in ${live.plan.scenario.regions[0]?.name}.`
  );
  const table = renderTable("Storage by region and class", rows, {hideCaption: true, initialRows: 24});
  return el("div", "", table, footnote);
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
    Capacity: isBucket ? cell("objectTB", "TB", formatOrderedTB) : cell("diskGiB", "GiB"),
    "Expected read IOPS": isBucket ? cell("getsPerSecond", "GET/s") : cell("readIops"),
    "Expected write IOPS": isBucket ? cell("putsPerSecond", "PUT/s") : cell("writeIops"),
    "Block size": isBucket ? cell("blockKB", "MB", (kB) => formatRate(kB / 1_000)) : cell("blockKB", "kB"),
    "Expected read MB/s": cell("readMBps"),
    "Expected write MB/s": cell("writeMBps")
  };
}

const formatMbps = (mbps: number) => `${formatRate(mbps)} Mbit/s`;

const buildLinkCells = (row: NetworkRow): RegionalRow["cells"] => ({
  Traffic: row.traffic,
  Average: renderExplainableNumber(row.averageMbps, `network.${row.id}.averageMbps`, formatMbps),
  Peak: renderExplainableNumber(row.peakMbps, `network.${row.id}.peakMbps`, formatMbps),
  "Expected round trip": renderRtt(row),
  "Allowed round trip": renderExplainableNumber(row.maxRttMs, `network.${row.id}.maxRttMs`, formatMaxMs)
});

export function renderNetworkTable(live: PlanRenderContext): HTMLElement {
  const {regions} = live.plan.scenario;
  const {hubs, others} = groupLinksByHub(listNetworkRows(live.plan, live.catalog), live.plan);
  const links = others.map((row) => ({...nameLink(row, regions[0]?.name), cells: buildLinkCells(row)}));
  const rows = [...hubs.map(buildHubCells), ...mergeIdenticalRegions(links, regions.length)];
  const table = renderTable("Bandwidth by link", rows, {hideCaption: true});
  const footnote = el("p", "footnote", "Traffic that crosses several links appears in each of their rows.");
  return el("div", "", table, footnote, hubs.map(renderHubLinks));
}

/** Shows a hub's total bandwidth, and the round trip of its most distant region. */
function buildHubCells({hub, links, averageMbps, peakMbps}: HubLinks): RegionalRow["cells"] {
  const slowest = greatest(links, ({rttMs}) => rttMs ?? 0) as NetworkRow;
  const name = links.length > 1 ? `${links.length} regions together` : slowest.from;
  return {
    Link: `${name} → ${hub}`,
    ...buildLinkCells(slowest),
    Average: el("span", "numeric", formatMbps(averageMbps)),
    Peak: el("span", "numeric", formatMbps(peakMbps))
  };
}

/** The hubs whose links are open. They stay open while a slider moves. */
const openHubs = new Set<string>();

function renderHubLinks({hub, links}: HubLinks): HTMLElement {
  const title = `Links to ${hub}`;
  const summary = el("summary", "", `${title} (${links.length})`);
  const details = el("details", {class: "hub-links", open: openHubs.has(hub) && ""}, summary);
  const show = () => {
    openHubs[details.open ? "add" : "delete"](hub);
    if (!details.open || details.children.length > 1) return;
    const rows = links.map((row) => ({Link: row.link, ...buildLinkCells(row)}));
    details.append(renderTable(title, rows, {hideCaption: true, initialRows: rows.length}));
  };
  details.addEventListener("toggle", show);
  show();
  return details;
}

function renderRtt({id, rttMs, maxRttMs}: NetworkRow): HTMLElement | string {
  const time = renderExplainableNumber(rttMs, `network.${id}.rttMs`, (ms) => `${formatNumber(Math.ceil(ms))} ms`);
  const isOver = rttMs !== null && maxRttMs !== null && rttMs > maxRttMs;
  return isOver ? el("span", "numeric", time, el("small", "warning", "Over the limit")) : time;
}

/** Separates a link's name from its region. Between two regions, that is the end away from the `hub`. */
function nameLink({kind, link, from, to}: NetworkRow, hub: string | undefined): Omit<RegionalRow, "cells"> {
  if (kind === "regions" && from !== hub && from !== to)
    return {region: from, name: (regions) => ({Link: `${regions} → ${to}`})};

  // The name of any other link ends with its region.
  const region = kind === "regions" ? to : from;
  return {region, name: (regions) => ({Link: link.slice(0, link.length - region.length) + regions})};
}

export function renderEndpointTable(live: PlanRenderContext): HTMLElement {
  const formatMoney = (usd: number) => formatUsdInCurrency(usd, live.currency);
  const rows = buildRegionalRows(listEndpointRows(live.plan, live.catalog), live, (row) => ({
    Item: endpointItemNames[row.item],
    Purpose: row.purpose,
    Quantity: renderExplainableNumber(row.count, `endpoints.${row.id}.count`),
    Monthly: renderExplainableNumber(row.monthly, `endpoints.${row.id}.monthly`, formatMoney)
  }));
  const table = renderTable("Load balancers and addresses", rows, {hideCaption: true});
  const footnote = el("p", "footnote", "Each load balancer also needs an IP address.");
  return el("div", "", table, footnote);
}
