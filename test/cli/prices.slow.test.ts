import {createServer, type IncomingMessage, type ServerResponse} from "node:http";
import type {AddressInfo} from "node:net";
import {afterEach, describe, expect, test} from "vitest";
import type {CliEnvironment} from "../../src/cli/environment.js";
import {loadBuiltInPriceBook} from "../../src/data/tables.js";
import {loadCustomPriceBook} from "../../src/lib/model/cost/custom-price-book.js";
import {cloudPricingApiClients} from "../../src/system/price-lists.js";
import {commandLine} from "../support/cli-files.js";

type Handler = (request: IncomingMessage, response: ServerResponse) => void;

const stops: (() => void)[] = [];
afterEach(() => {
  for (const stop of stops.splice(0)) stop();
});

/** Starts a mock pricing API on loopback for one test and returns its URL. */
async function startPriceServer(handler: Handler): Promise<string> {
  const server = createServer(handler);
  await new Promise<void>((ready) => server.listen(0, "127.0.0.1", ready));
  stops.push(() => {
    server.closeAllConnections();
    server.close();
  });
  return `http://127.0.0.1:${(server.address() as AddressInfo).port}/list`;
}

const fastRetries = {idleMs: 300, retries: 2, pauseMs: 1};
const priceList: CliEnvironment["priceList"] = async (cloud) => ({
  ...cloudPricingApiClients[cloud],
  read: (request) => cloudPricingApiClients[cloud].read({...request, download: {...request.download, ...fastRetries}})
});

async function fetchPrices(flags: string, from: string) {
  const result = await commandLine(
    `prices ${flags} --from ${from}`,
    {key: "key-1\n"},
    {priceList, today: "2026-12-22"}
  );
  return {...result, text: result.lines.join("")};
}

const azureItem = (overrides: object) => ({
  currencyCode: "USD",
  retailPrice: 0.25,
  armRegionName: "westeurope",
  effectiveStartDate: "2026-12-01T00:00:00Z",
  productName: "Virtual Machines Dsv5 Series",
  skuName: "D4s v5",
  type: "Consumption",
  armSkuName: "Standard_D4s_v5",
  ...overrides
});

describe("headroom prices", () => {
  test("converts Azure's paginated price list into a valid price book", async () => {
    const requests: URL[] = [];
    const from = await startPriceServer((request, response) => {
      const url = new URL(request.url ?? "", "http://list");
      requests.push(url);
      const isFirst = !url.searchParams.has("$skip");
      const isOurs = url.searchParams.get("$filter")?.includes("'Standard_D4s_v5'") || !isFirst;
      const items = !isOurs
        ? []
        : isFirst
          ? [
              azureItem({retailPrice: 0.5, productName: "Virtual Machines Dsv5 Series Windows"}),
              azureItem({retailPrice: 0.05, skuName: "D4s v5 Spot"}),
              azureItem({retailPrice: 0.2, effectiveStartDate: "2020-01-01T00:00:00Z"}),
              azureItem({})
            ]
          : [
              azureItem({
                type: "Reservation",
                reservationTerm: "1 Year",
                retailPrice: 1314,
                effectiveStartDate: "2026-11-01"
              })
            ];
      const next = isOurs && isFirst ? "https://elsewhere.example/api?$skip=100" : null;
      response.end(JSON.stringify({Items: items, NextPageLink: next}));
    });
    const {text, said: messages, stream} = await fetchPrices("--cloud azure --region westeurope --out book.csv", from);
    const {book} = loadCustomPriceBook(text, await loadBuiltInPriceBook("azure"));
    const findPrice = (term: string) =>
      book.instances.find(({id}) => id === `azure/westeurope/Standard_D4s_v5/${term}`);
    expect(findPrice("on-demand")).toMatchObject({usd: 0.25, asOf: "2026-12-22", allUpfront: false});
    // The reservation costs $1,314 for 8,760 hours.
    expect(findPrice("1yr")).toMatchObject({usd: 0.15, allUpfront: true});
    expect(requests[0]?.searchParams.get("$filter")).toContain("armRegionName eq 'westeurope'");
    expect(messages.join("\n")).toMatch(
      /westeurope: 2 prices, 2 changed from the built-in price book \(largest: Standard_D4s_v5/
    );
    expect(messages.join("\n")).toContain("The built-in prices still apply.");
    expect(stream?.to.out).toBe("book.csv");
    expect(stream?.notes()).toEqual([
      "wrote 2 prices. Use them with --price-file book.csv, or open the file on the Cost page."
    ]);
  });

  const awsColumns =
    '"SKU","TermType","EffectiveDate","Unit","PricePerUnit","Currency","LeaseContractLength","PurchaseOption","OfferingClass","Product Family","Instance Type","Tenancy","Operating System","Pre Installed S/W","CapacityStatus"';
  const awsLine = (overrides: Readonly<Record<string, string>>) => {
    const cells: Readonly<Record<string, string>> = {
      SKU: "A",
      TermType: "OnDemand",
      Unit: "Hrs",
      PricePerUnit: "0.3000000000",
      Currency: "USD",
      "Product Family": "Compute Instance",
      "Instance Type": "m6i.xlarge",
      Tenancy: "Shared",
      "Operating System": "Linux",
      "Pre Installed S/W": "NA",
      CapacityStatus: "Used",
      ...overrides
    };
    return awsColumns.replace(/"([^"]+)"/g, (_, column: string) => `"${cells[column] ?? ""}"`);
  };

  test("streams AWS prices from the regional CSV file", async () => {
    const lines = [
      '"FormatVersion","v1.0"',
      '"Publication Date","2026-12-18T10:00:00Z"',
      awsColumns,
      awsLine({"Pre Installed S/W": "SQL Web", PricePerUnit: "9"}),
      awsLine({Tenancy: "Dedicated", PricePerUnit: "8"}),
      awsLine({"Operating System": "Windows", PricePerUnit: "7"}),
      awsLine({}),
      awsLine({
        TermType: "Reserved",
        LeaseContractLength: "3yr",
        PurchaseOption: "No Upfront",
        OfferingClass: "standard"
      }),
      awsLine({
        TermType: "Reserved",
        LeaseContractLength: "3yr",
        PurchaseOption: "All Upfront",
        OfferingClass: "standard",
        Unit: "Quantity",
        PricePerUnit: "2628"
      })
    ].join("\r\n");
    const paths: string[] = [];
    const from = await startPriceServer((request, response) => {
      paths.push(request.url ?? "");
      response.write(lines.slice(0, 300)); // A chunk can end in the middle of a line.
      setTimeout(() => response.end(lines.slice(300)), 5);
    });
    const {text} = await fetchPrices("--cloud AWS --region eu-west-1", from);
    const {book} = loadCustomPriceBook(text, await loadBuiltInPriceBook("aws"));
    const findPrice = (term: string) => book.instances.find(({id}) => id === `aws/eu-west-1/m6i.xlarge/${term}`);
    expect(paths).toEqual(["/list/eu-west-1/index.csv"]);
    expect(findPrice("on-demand")).toMatchObject({usd: 0.3, asOf: "2026-12-18"});
    expect(findPrice("3yr")).toMatchObject({usd: 0.1, allUpfront: true});
  });

  const googleSku = (description: string, usageType: string, nanos: number, regions = ["us-central1", "us-east1"]) => ({
    description,
    category: {usageType},
    serviceRegions: regions,
    pricingInfo: [
      {
        effectiveTime: "2026-12-20T00:00:00Z",
        pricingExpression: {
          usageUnit: description.includes("Ram") ? "GiBy.h" : "h",
          tieredRates: [{unitPrice: {currencyCode: "USD", units: "0", nanos}}]
        }
      }
    ]
  });

  test("sums Google Cloud's vCPU and memory prices, using an API key header", async () => {
    const from = await startPriceServer((request, response) => {
      if (request.headers["x-goog-api-key"] !== "key-1") return response.writeHead(403).end();
      const isFirst = !request.url?.includes("pageToken=next");
      const skus = isFirst
        ? [
            googleSku("N2 Instance Core running in Americas", "OnDemand", 30_000_000),
            googleSku("N2 Instance Core running in Iowa", "OnDemand", 31_000_000, ["us-central1"]),
            googleSku("N2 Custom Instance Core running in Americas", "OnDemand", 90_000_000),
            googleSku("Spot Preemptible N2 Instance Core running in Iowa", "Preemptible", 1_000_000, ["us-central1"])
          ]
        : [
            googleSku("N2 Instance Ram running in Americas", "OnDemand", 4_000_000),
            googleSku("Commitment v1: N2 Cpu in Americas for 1 Year", "Commit1Yr", 20_000_000),
            googleSku("Commitment v1: N2 Ram in Americas for 1 Year", "Commit1Yr", 2_000_000)
          ];
      response.end(JSON.stringify({skus, nextPageToken: isFirst ? "next" : ""}));
    });
    const {text} = await fetchPrices("--cloud gcp --region us-central1 --key-file key", from);
    const {book} = loadCustomPriceBook(text, await loadBuiltInPriceBook("gcp"));
    const findPrice = (term: string) =>
      book.instances.find(({id}) => id === `gcp/us-central1/n2-standard-4/${term}`)?.usd;
    expect(findPrice("on-demand")).toBeCloseTo(4 * 0.031 + 16 * 0.004, 9);
    expect(findPrice("1yr")).toBeCloseTo(4 * 0.02 + 16 * 0.002, 9);
  });

  test("retries transient failures and reports each retry", async () => {
    let count = 0;
    const from = await startPriceServer((_, response) => {
      count++;
      if (count === 1) response.writeHead(503).end();
      else if (count === 2) response.end("<html>busy</html>");
      else response.end(JSON.stringify({Items: [azureItem({})], NextPageLink: null}));
    });
    const {said: messages} = await fetchPrices("--cloud azure --region westeurope", from);
    expect(messages.filter((line) => line.includes("retrying"))).toEqual([
      expect.stringContaining("returned HTTP 503; retrying"),
      expect.stringContaining("returned invalid JSON")
    ]);
  });

  test("waits as long as Azure's throttling header asks", async () => {
    let count = 0;
    const from = await startPriceServer((_, response) => {
      if (count++) response.end(JSON.stringify({Items: [azureItem({})], NextPageLink: null}));
      else response.writeHead(429, {"x-ms-ratelimit-retailprices-retry-after": "0.25"}).end();
    });
    const {said: messages} = await fetchPrices("--cloud azure --region westeurope", from);
    expect(messages).toContainEqual(expect.stringContaining("returned HTTP 429; retrying in 0.25 s"));
  });

  test("fails on an HTTP error, a timeout, or an empty or malformed response", async () => {
    const failures: readonly (readonly [Handler, string])[] = [
      [(_, response) => response.writeHead(404).end(), "returned HTTP 404"],
      [(_, response) => response.writeHead(403).end('{"error": {"message": "API disabled"}}'), "403: API disabled"],
      [(_, response) => response.end(""), "returned an empty response (3 attempts)"],
      [(_, response) => void response.writeHead(200).write(" "), "timed out after 0.3 s without data"],
      [(_, response) => response.end('{"error": "moved"}'), 'returned no "Items" field'],
      [(_, response) => response.end('{"Items": []}'), "has no prices for the instance types in the price book"]
    ];
    for (const [handler, problem] of failures)
      await expect(fetchPrices("--cloud azure --region westeurope", await startPriceServer(handler))).rejects.toThrow(
        problem
      );
  });

  test.each([
    ["", '--cloud must be one of aws, gcp, azure. See "headroom prices --help".'],
    ["--cloud azure", "--region must list one or more regions"],
    ["--cloud gcp --region us-east1", "--cloud gcp requires --key-file"],
    ["--cloud aws --region us-east-1 --from ftp://x", "--from must be a URL"],
    ["--cloud aws --region us-east-1 --force", "--force requires --out"],
    ["--cloud aws --region us-east-1 --clusters 3", "--clusters cannot be used with prices"]
  ])("rejects the missing or invalid flags in '%s'", async (flags, problem) => {
    await expect(commandLine(`prices ${flags}`)).rejects.toThrow(problem);
  });

  test("rejects a region that the price book lacks", async () => {
    const from = await startPriceServer((_, response) => response.writeHead(404).end());
    await expect(fetchPrices("--cloud azure --region moon", from)).rejects.toThrow(
      /--region must be a region of the price book \(eastus, .*got "moon"/
    );
  });
});
