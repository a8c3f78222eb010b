// Downloads instance prices from the public price APIs of Azure, AWS and Google Cloud.

import {max} from "d3-array";
import {csvParseRows} from "d3-dsv";
import type {CloudWithPublicPriceList} from "../lib/inputs/catalog/price-books.js";
import type {InstanceTypeRow} from "../lib/inputs/catalog/price-schemas.js";
import type {CommitmentTerm} from "../lib/inputs/catalog/vocabulary.js";
import {downloadJson, downloadTextByLine} from "./download.js";

/** A client that downloads instance prices from one cloud's public API. */
export interface PriceListClient {
  readonly name: string;
  /** The default URL of the price list, which --from can override. */
  readonly address: string;
  readonly read: (request: PriceListRequest) => Promise<CloudListPrice[]>;
}

/** A request for the prices of the given instance types in one cloud region. */
export interface PriceListRequest {
  readonly region: string;
  readonly shapes: readonly InstanceTypeRow[];
  readonly address: string;
  readonly today: string;
  readonly download: {readonly headers: Readonly<Record<string, string>>; readonly log: (message: string) => void};
}

/** A cloud's list price for one instance type and commitment term. */
export interface CloudListPrice {
  readonly instance: string;
  readonly term: CommitmentTerm;
  /** The price in USD per hour. An upfront payment is spread over the hours of the commitment term. */
  readonly usd: number;
  readonly allUpfront: boolean;
  /** The ISO date on which the list was published or the price took effect. */
  readonly asOf: string;
}

/** The client for each cloud's public pricing API. Each client expects the response format that its cloud documents. */
export const cloudPricingApiClients: Readonly<Record<CloudWithPublicPriceList, PriceListClient>> = {
  azure: {
    name: "Azure Retail Prices",
    address: "https://prices.azure.com/api/retail/prices",
    read: readAzure
  },
  aws: {
    name: "AWS Price List",
    address: "https://pricing.us-east-1.amazonaws.com/offers/v1.0/aws/AmazonEC2/current",
    read: readAws
  },
  gcp: {
    name: "Google Cloud Billing Catalog",
    address: "https://cloudbilling.googleapis.com/v1/services/6F81-5844-456A/skus",
    read: readGoogle
  }
};

const HOURS_PER_TERM = {"1yr": 8_760, "3yr": 26_280} as const;

/** The maximum number of result pages to fetch, in case the pages link to each other in a loop. */
const MAX_PAGES = 200;

type Json = Readonly<Record<string, unknown>>;

/**
 * Returns the rows in one page of an API response. Throws on an unexpected format, so that it is not mistaken for no
 * rows.
 */
function readRows(page: unknown, key: string, address: string): Json[] {
  const rows = (page as Json | null)?.[key];
  if (!Array.isArray(rows))
    throw new Error(`${address} returned no "${key}" field. Check that the URL points to a price list.`);
  return rows as Json[];
}

const asString = (value: unknown) => (typeof value === "string" ? value : "");

/**
 * Keeps only the most recent price for each instance type and commitment term, such as on-demand or 1-year reserved.
 */
function keepLatest(prices: readonly CloudListPrice[]): CloudListPrice[] {
  const found = new Map<string, CloudListPrice>();
  for (const price of prices) {
    const key = `${price.instance} ${price.term}`;
    const known = found.get(key);
    if (!known || known.asOf < price.asOf) found.set(key, price);
  }
  return [...found.values()];
}

/** The maximum number of instance types per Azure request, which keeps the URL short enough. */
const AZURE_TYPES_PER_REQUEST = 12;

async function readAzure(request: PriceListRequest): Promise<CloudListPrice[]> {
  const {shapes, region, address, download} = request;
  const prices: CloudListPrice[] = [];
  for (let from = 0; from < shapes.length; from += AZURE_TYPES_PER_REQUEST) {
    const names = shapes.slice(from, from + AZURE_TYPES_PER_REQUEST).map(({instance}) => `armSkuName eq '${instance}'`);
    let url: URL | undefined = new URL(address);
    url.searchParams.set(
      "$filter",
      `serviceName eq 'Virtual Machines' and armRegionName eq '${region}' and (${names.join(" or ")})`
    );
    for (let page = 1; url && page <= MAX_PAGES; page++) {
      const response = await downloadJson(url, download);
      prices.push(...readRows(response, "Items", address).flatMap((item) => parseAzurePrice(item, request)));
      url = nextPage(asString((response as Json).NextPageLink), address);
    }
  }
  // A price that took effect years ago is still current on the day of the download.
  return keepLatest(prices).map((price) => ({...price, asOf: request.today}));
}

/**
 * Returns the URL of the next result page, or undefined after the last page. Only the query string is taken from the
 * response, so that requests to a mirror stay on the mirror.
 */
function nextPage(link: string, address: string): URL | undefined {
  if (!link) return undefined;
  const url = new URL(address);
  url.search = new URL(link, address).search;
  return url;
}

/** Returns a row's on-demand or reserved Linux price. Returns nothing for Windows, spot and future prices. */
function parseAzurePrice(item: Json, {today}: PriceListRequest): CloudListPrice[] {
  const {armSkuName, retailPrice, currencyCode, type, reservationTerm, productName, skuName} = item;
  const asOf = asString(item.effectiveStartDate).slice(0, 10);
  const isOther =
    /windows|cloud ?services/i.test(asString(productName)) || /spot|low priority/i.test(asString(skuName));
  if (isOther || currencyCode !== "USD" || typeof retailPrice !== "number" || retailPrice <= 0 || asOf > today)
    return [];

  const instance = asString(armSkuName);
  if (type === "Consumption") return [{instance, term: "on-demand", usd: retailPrice, allUpfront: false, asOf}];
  const term = reservationTerm === "1 Year" ? "1yr" : reservationTerm === "3 Years" ? "3yr" : undefined;
  if (type !== "Reservation" || !term) return [];
  return [{instance, term, usd: retailPrice / HOURS_PER_TERM[term], allUpfront: true, asOf}];
}

/**
 * The strings that every standard Linux row of the AWS price list contains. Rows without them are skipped unparsed,
 * because one region's list has hundreds of megabytes.
 */
const AWS_LINUX_MARKERS = ['"Compute Instance"', '"Linux"', '"Shared"', '"Used"'];

async function readAws({region, shapes, address, download}: PriceListRequest): Promise<CloudListPrice[]> {
  const url = new URL(`${address}/${region}/index.csv`);
  const wanted = new Set(shapes.map(({instance}) => instance));
  return downloadTextByLine(url, download, async (lines) => {
    const prices: CloudListPrice[] = [];
    let columns: string[] | undefined;
    let asOf = "";
    let bytes = 0;
    let reported = 0;

    for await (const line of lines) {
      bytes += line.length;
      if (bytes - reported > 100e6) {
        reported = bytes;
        download.log(`${region}: downloaded ${Math.round(bytes / 1e6)} MB`);
      }

      if (!columns) {
        const [first = "", second = ""] = parseCsvLine(line);
        if (first === "SKU") columns = parseCsvLine(line);
        else if (first === "Publication Date") asOf = second.slice(0, 10);
      } else if (AWS_LINUX_MARKERS.every((mark) => line.includes(mark))) {
        const cells = parseCsvLine(line);
        const row = Object.fromEntries(columns.map((column, index) => [column, cells[index] ?? ""]));
        if (wanted.has(row["Instance Type"] ?? "")) prices.push(...parseAwsPrice(row, asOf));
      }
    }

    if (!columns)
      throw new Error('returned no header row that starts with "SKU". Check that the URL points to a price list.');
    return keepLatest(prices);
  });
}

const parseCsvLine = (line: string) => csvParseRows(line.replace(/\r$/, ""))[0] ?? [];

/** Returns a row's on-demand price or its standard all-upfront reservation price. Returns nothing for other options. */
function parseAwsPrice(row: Readonly<Record<string, string>>, asOf: string): CloudListPrice[] {
  const instance = row["Instance Type"] ?? "";
  const usd = Number(row.PricePerUnit);
  if (row["Pre Installed S/W"] !== "NA" || row.Currency !== "USD" || !(usd > 0)) return [];
  if (row.TermType === "OnDemand")
    return row.Unit === "Hrs" ? [{instance, term: "on-demand", usd, allUpfront: false, asOf}] : [];

  const [, years] = /^([13]) ?yr$/.exec(row.LeaseContractLength ?? "") ?? [];
  const isAllUpfront = row.OfferingClass === "standard" && row.PurchaseOption === "All Upfront";
  if (!years || !isAllUpfront || row.Unit !== "Quantity") return [];
  const term = years === "1" ? "1yr" : "3yr";
  return [{instance, term, usd: usd / HOURS_PER_TERM[term], allUpfront: true, asOf}];
}

/**
 * Google Cloud's hourly price per vCPU or GiB of a machine family. `regions` is the number of regions that it covers.
 */
interface Rate {
  readonly usd: number;
  readonly regions: number;
  readonly asOf: string;
}

const googleTerms: Readonly<Record<string, CommitmentTerm>> = {
  OnDemand: "on-demand",
  Commit1Yr: "1yr",
  Commit3Yr: "3yr"
};

/**
 * Calculates instance prices from Google's rates per vCPU and GiB, because Google does not list prices by machine type.
 * Machine types with local disks are skipped, because those disks are priced separately.
 */
async function readGoogle({region, shapes, address, download}: PriceListRequest): Promise<CloudListPrice[]> {
  const rates = new Map<string, Rate>();
  const url = new URL(address);
  url.searchParams.set("pageSize", "5000");
  for (let page = 1; page <= MAX_PAGES; page++) {
    const response = await downloadJson(url, download);
    for (const sku of readRows(response, "skus", address)) recordRate(sku, region, rates);
    const next = asString((response as Json).nextPageToken);
    if (!next) break;
    url.searchParams.set("pageToken", next);
    download.log(`${region}: downloaded page ${page}`);
  }

  return shapes
    .filter(({localDiskGB}) => localDiskGB === null)
    .flatMap(({instance, vcpu, memoryGiB}) =>
      Object.values(googleTerms).flatMap((term) => {
        const family = instance.split("-")[0] ?? "";
        const core = rates.get(`${family} core ${term}`);
        const ram = rates.get(`${family} ram ${term}`);
        if (!core || !ram) return [];
        const usd = vcpu * core.usd + memoryGiB * ram.usd;
        return [{instance, term, usd, allUpfront: false, asOf: max([core.asOf, ram.asOf]) ?? ""}];
      })
    );
}

/**
 * The patterns for Google Cloud SKU descriptions, such as "N2D AMD Instance Core running in Americas" and "Commitment
 * v1: N2D AMD Cpu in Americas for 1 Year".
 */
const GOOGLE_SKU_PATTERNS = [
  /^(\w+)(?: AMD| Arm)? Instance (Core|Ram) running in /,
  /^Commitment v\d+: (\w+)(?: AMD| Arm)? (Cpu|Ram) in /
];

/**
 * Records a SKU's rate.
 * The rate that covers the fewest regions wins, so a regional rate overrides a continental one.
 */
function recordRate(sku: Json, region: string, rates: Map<string, Rate>): void {
  const description = asString(sku.description);
  const [, family = "", resource = ""] = GOOGLE_SKU_PATTERNS.map((name) => name.exec(description)).find(Boolean) ?? [];
  const term = googleTerms[asString((sku.category as Json | undefined)?.usageType)];
  const regions = Array.isArray(sku.serviceRegions) ? sku.serviceRegions : [];
  if (!family || !term || !regions.includes(region)) return;

  const rate = parseGoogleRate(sku, regions.length);
  const key = `${family.toLowerCase()} ${resource === "Ram" ? "ram" : "core"} ${term}`;
  const known = rates.get(key);
  if (rate && (!known || rate.regions < known.regions)) rates.set(key, rate);
}

function parseGoogleRate({pricingInfo}: Json, regions: number): Rate | undefined {
  const info = (pricingInfo as Json[] | undefined)?.at(-1);
  const expression = info?.pricingExpression as Json | undefined;
  const price = (expression?.tieredRates as Json[] | undefined)?.at(-1)?.unitPrice as Json | undefined;
  const usd = Number(price?.units ?? 0) + Number(price?.nanos ?? 0) / 1e9;
  const isHourly = ["h", "GiBy.h"].includes(asString(expression?.usageUnit));
  if (!(usd > 0) || !isHourly || price?.currencyCode !== "USD") return undefined;
  return {usd, regions, asOf: asString(info?.effectiveTime).slice(0, 10)};
}
