import {max} from "d3-array";
import {csvParseRows} from "d3-dsv";
import type {ListedCloud} from "../lib/catalog/price-books.js";
import type {Commitment} from "../lib/catalog/vocabulary.js";
import type {ListedPrice, ListRequest, PriceList} from "../lib/cli/files.js";
import {readJson, readLines} from "./download.js";

/** The public price list of each cloud, in the formats that its documentation describes. */
export const priceLists: Readonly<Record<ListedCloud, PriceList>> = {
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

const HOURS = {"1yr": 8_760, "3yr": 26_280} as const;

/** Pages that a list may have, so that one whose last page names the first ends. */
const MOST_PAGES = 200;

type Json = Readonly<Record<string, unknown>>;

/** The rows of a page; an answer of another form is told, as a list that changes would otherwise look empty. */
function rowsOf(page: unknown, key: string, address: string): Json[] {
  const rows = (page as Json | null)?.[key];
  if (!Array.isArray(rows))
    throw new Error(`${address} returned no "${key}" field. Check that the URL points to a price list.`);
  return rows as Json[];
}

const textOf = (value: unknown) => (typeof value === "string" ? value : "");

function latest(prices: readonly ListedPrice[]): ListedPrice[] {
  const found = new Map<string, ListedPrice>();
  for (const price of prices) {
    const key = `${price.instance} ${price.term}`;
    const known = found.get(key);
    if (!known || known.asOf < price.asOf) found.set(key, price);
  }
  return [...found.values()];
}

/** Machines that one request names: their names make the address longer. */
const AZURE_NAMES = 12;

async function readAzure(request: ListRequest): Promise<ListedPrice[]> {
  const {shapes, region, address, download} = request;
  const prices: ListedPrice[] = [];
  for (let from = 0; from < shapes.length; from += AZURE_NAMES) {
    const names = shapes.slice(from, from + AZURE_NAMES).map(({instance}) => `armSkuName eq '${instance}'`);
    let url: URL | undefined = new URL(address);
    url.searchParams.set(
      "$filter",
      `serviceName eq 'Virtual Machines' and armRegionName eq '${region}' and (${names.join(" or ")})`
    );
    for (let page = 1; url && page <= MOST_PAGES; page++) {
      const answer = await readJson(url, download);
      prices.push(...rowsOf(answer, "Items", address).flatMap((item) => azurePrice(item, request)));
      url = nextPage(textOf((answer as Json).NextPageLink), address);
    }
  }
  return latest(prices);
}

/** The next page of the list that was asked; its own name for itself counts for nothing. */
function nextPage(link: string, address: string): URL | undefined {
  if (!link) return undefined;
  const url = new URL(address);
  url.search = new URL(link, address).search;
  return url;
}

/** Linux on demand or reserved; Windows, spot machines and prices that begin later have rows of their own. */
function azurePrice(item: Json, {today}: ListRequest): ListedPrice[] {
  const {armSkuName, retailPrice, currencyCode, type, reservationTerm, productName, skuName} = item;
  const asOf = textOf(item.effectiveStartDate).slice(0, 10);
  const isOther = /windows|cloud ?services/i.test(textOf(productName)) || /spot|low priority/i.test(textOf(skuName));
  if (isOther || currencyCode !== "USD" || typeof retailPrice !== "number" || retailPrice <= 0 || asOf > today)
    return [];
  const instance = textOf(armSkuName);
  if (type === "Consumption") return [{instance, term: "on-demand", usd: retailPrice, allUpfront: false, asOf}];
  const term = reservationTerm === "1 Year" ? "1yr" : reservationTerm === "3 Years" ? "3yr" : undefined;
  if (type !== "Reservation" || !term) return [];
  return [{instance, term, usd: retailPrice / HOURS[term], allUpfront: true, asOf}];
}

/** What every line for a plain Linux machine holds: others are passed by unread, as a region has hundreds of megabytes. */
const AWS_MARKS = ['"Compute Instance"', '"Linux"', '"Shared"', '"Used"'];

async function readAws({region, shapes, address, download}: ListRequest): Promise<ListedPrice[]> {
  const url = new URL(`${address}/${region}/index.csv`);
  const wanted = new Set(shapes.map(({instance}) => instance));
  return readLines(url, download, async (lines) => {
    const prices: ListedPrice[] = [];
    let [columns, asOf, bytes, reported]: [string[] | undefined, string, number, number] = [undefined, "", 0, 0];
    for await (const line of lines) {
      bytes += line.length;
      if (bytes - reported > 100e6) {
        reported = bytes;
        download.say(`${region}: downloaded ${Math.round(bytes / 1e6)} MB`);
      }
      if (!columns) {
        const [first = "", second = ""] = cellsOf(line);
        if (first === "SKU") columns = cellsOf(line);
        else if (first === "Publication Date") asOf = second.slice(0, 10);
      } else if (AWS_MARKS.every((mark) => line.includes(mark))) {
        const cells = cellsOf(line);
        const row = Object.fromEntries(columns.map((column, index) => [column, cells[index] ?? ""]));
        if (wanted.has(row["Instance Type"] ?? "")) prices.push(...awsPrice(row, asOf));
      }
    }
    if (!columns)
      throw new Error('returned no header row that starts with "SKU". Check that the URL points to a price list.');
    return latest(prices);
  });
}

const cellsOf = (line: string) => csvParseRows(line.replace(/\r$/, ""))[0] ?? [];

/** On demand, or a standard reservation that is paid at its start; other ways to pay have rows of their own. */
function awsPrice(row: Readonly<Record<string, string>>, asOf: string): ListedPrice[] {
  const instance = row["Instance Type"] ?? "";
  const usd = Number(row.PricePerUnit);
  if (row["Pre Installed S/W"] !== "NA" || row.Currency !== "USD" || !(usd > 0)) return [];
  if (row.TermType === "OnDemand")
    return row.Unit === "Hrs" ? [{instance, term: "on-demand", usd, allUpfront: false, asOf}] : [];
  const [, years] = /^([13]) ?yr$/.exec(row.LeaseContractLength ?? "") ?? [];
  const isPaidAtStart = row.OfferingClass === "standard" && row.PurchaseOption === "All Upfront";
  if (!years || !isPaidAtStart || row.Unit !== "Quantity") return [];
  const term = years === "1" ? "1yr" : "3yr";
  return [{instance, term, usd: usd / HOURS[term], allUpfront: true, asOf}];
}

/** What Google asks for a vCPU or a GiB of a family, with how many regions it holds for. */
interface Rate {
  readonly usd: number;
  readonly regions: number;
  readonly asOf: string;
}

const googleTerms: Readonly<Record<string, Commitment>> = {OnDemand: "on-demand", Commit1Yr: "1yr", Commit3Yr: "3yr"};

/**
 * Google prices each vCPU and GiB of a family, not machines: they are added up. Machines with disks of their own have a
 * price for those as well, and are left out.
 */
async function readGoogle({region, shapes, address, download}: ListRequest): Promise<ListedPrice[]> {
  const rates = new Map<string, Rate>();
  const url = new URL(address);
  url.searchParams.set("pageSize", "5000");
  for (let page = 1; page <= MOST_PAGES; page++) {
    const answer = await readJson(url, download);
    for (const sku of rowsOf(answer, "skus", address)) keepRate(sku, region, rates);
    const next = textOf((answer as Json).nextPageToken);
    if (!next) break;
    url.searchParams.set("pageToken", next);
    download.say(`${region}: downloaded page ${page}`);
  }
  return shapes
    .filter(({localDiskGB}) => localDiskGB === null)
    .flatMap(({instance, vcpu, memoryGiB}) =>
      Object.values(googleTerms).flatMap((term) => {
        const family = instance.split("-")[0] ?? "";
        const [core, ram] = [rates.get(`${family} core ${term}`), rates.get(`${family} ram ${term}`)];
        if (!core || !ram) return [];
        const usd = vcpu * core.usd + memoryGiB * ram.usd;
        return [{instance, term, usd, allUpfront: false, asOf: max([core.asOf, ram.asOf]) ?? ""}];
      })
    );
}

/** "N2D AMD Instance Core running in Americas", or "Commitment v1: N2D AMD Cpu in Americas for 1 Year". */
const GOOGLE_NAMES = [
  /^(\w+)(?: AMD| Arm)? Instance (Core|Ram) running in /,
  /^Commitment v\d+: (\w+)(?: AMD| Arm)? (Cpu|Ram) in /
];

/** Of several rates the one for fewer regions counts: a region's own beats that of a continent. */
function keepRate(sku: Json, region: string, rates: Map<string, Rate>): void {
  const description = textOf(sku.description);
  const [, family = "", part = ""] = GOOGLE_NAMES.map((name) => name.exec(description)).find(Boolean) ?? [];
  const term = googleTerms[textOf((sku.category as Json | undefined)?.usageType)];
  const regions = Array.isArray(sku.serviceRegions) ? sku.serviceRegions : [];
  if (!family || !term || !regions.includes(region)) return;
  const rate = googleRate(sku, regions.length);
  const key = `${family.toLowerCase()} ${part === "Ram" ? "ram" : "core"} ${term}`;
  const known = rates.get(key);
  if (rate && (!known || rate.regions < known.regions)) rates.set(key, rate);
}

function googleRate({pricingInfo}: Json, regions: number): Rate | undefined {
  const info = (pricingInfo as Json[] | undefined)?.at(-1);
  const expression = info?.pricingExpression as Json | undefined;
  const price = (expression?.tieredRates as Json[] | undefined)?.at(-1)?.unitPrice as Json | undefined;
  const usd = Number(price?.units ?? 0) + Number(price?.nanos ?? 0) / 1e9;
  const isHourly = ["h", "GiBy.h"].includes(textOf(expression?.usageUnit));
  if (!(usd > 0) || !isHourly || price?.currencyCode !== "USD") return undefined;
  return {usd, regions, asOf: textOf(info?.effectiveTime).slice(0, 10)};
}
