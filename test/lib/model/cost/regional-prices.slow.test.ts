import {csvParse, groups, sum} from "d3";
import {describe, expect, test} from "vitest";
import {readDataFile} from "../../../../src/data/read-data.js";
import {explain} from "../../../../src/lib/analyses/explain/explain.js";
import {approvePlan} from "../../../../src/lib/analyses/growth/approve.js";
import {forecastGrowth} from "../../../../src/lib/analyses/growth/forecast.js";
import {memoize} from "../../../../src/lib/common/engine/memoize.js";
import {withPriceBooks} from "../../../../src/lib/inputs/catalog/catalog-prices.js";
import type {PriceBook} from "../../../../src/lib/inputs/catalog/price-books.js";
import {findPrice, findPriceTiers, listReferenceRegions} from "../../../../src/lib/inputs/catalog/regional-prices.js";
import type {ScenarioInput} from "../../../../src/lib/inputs/scenario/fields.js";
import {findOverridableScenarioEntry} from "../../../../src/lib/inputs/scenario/overrides/targets.js";
import {findBorrowedPrice} from "../../../../src/lib/model/cost/borrowed-prices.js";
import {formatPriceBookCsv, loadCustomPriceBook} from "../../../../src/lib/model/cost/custom-price-book.js";
import {planBom} from "../../../../src/lib/model/plan/bom-plan.js";
import {type Plan, plan} from "../../../../src/lib/model/plan/plan.js";
import {listNotices} from "../../../../src/lib/notices/plan-notices.js";
import {catalog} from "../../../support/library.js";
import {aws, azure, gcp, onprem} from "../../../support/price-books.js";

const TODAY = "2026-12-31";
const withBook = memoize((book: PriceBook) => withPriceBooks(catalog, [book]));

const buildFleet = ({id}: PriceBook, names: string): ScenarioInput => ({
  clusters: 100,
  provider: id === "onprem" ? "nutanix" : id,
  layout: "regional",
  regions: names.split(",").map((name, _, {length}) => ({name, share: 1 / length}))
});
const planIn = (book: PriceBook, names: string, input: ScenarioInput = {}) =>
  plan({...buildFleet(book, names), ...input}, withBook(book));

const listLines = ({cost}: Plan, kind: string) => cost?.lines.filter((line) => line.kind === kind) ?? [];
const listTypes = (planned: Plan) => listLines(planned, "compute").map(({item}) => item);
const findNotice = (planned: Plan, code: string) => listNotices(planned).find((notice) => notice.code === code);

describe("regional instance prices", () => {
  test.each([
    ["aws/sa-east-1/m6a.xlarge/on-demand", 0.2754, aws],
    ["aws/ap-south-1/m6a.xlarge/on-demand", 0.1111, aws],
    ["azure/brazilsouth/Standard_D4s_v5/on-demand", 0.306, azure],
    ["gcp/asia-south1/n2d-standard-4/on-demand", 0.1115, gcp],
    // Cyclenerd lists $1,839.65 per month for 64 vCPU.
    ["gcp/europe-west2/n2-standard-4/1yr", 1839.65 / 730 / 16, gcp]
  ])("%s is within 0.1% of the published %f", (id, usd, book) => {
    expect(Math.abs(Number(findPrice(book, id)?.usd) / usd - 1)).toBeLessThan(0.001);
  });

  test.each([
    [30, aws],
    [54, azure],
    [43, gcp]
  ])("plans in %i regions pay a listed rate with a dated source", (count, book) => {
    const regions = groups(csvParse(readDataFile(`prices/${book.id}/rates.csv`)), ({region = ""}) => region);
    expect(regions).toHaveLength(count);

    for (const [region, rates] of regions) {
      const bom = planBom(buildFleet(book, region), withBook(book));
      const planned = bom.ordered;
      expect(planned.cost?.unpriced).toEqual([]);
      for (const {id, item} of listLines(planned, "compute")) {
        const shape = book.shapes.find(({instance}) => instance === item);
        const usd = Number(shape?.vcpu) * Number(rates.find(({family}) => family === shape?.family)?.usdPerVcpuHour);
        const price = explain(bom, withBook(book), `cost.lines.${id}.unitPrice.plan`);
        const listed = price.terms?.[0] ?? price; // Google's price has a sustained use discount.
        expect(Math.abs(listed.value / usd - 1), `${region} ${item}`).toBeLessThan(0.003);
        expect(listed).toMatchObject({kind: "published", asOf: expect.stringMatching(/^20\d\d-/)});
        expect(findOverridableScenarioEntry(listed, catalog)?.id).toBe(`${book.id}/${region}/${item}/on-demand`);
      }
    }
  });

  test("only the lines without a regional price are borrowed", () => {
    const {cost, scenario} = planIn(aws, "Sydney");
    const borrowed = cost?.lines.flatMap((line) => findBorrowedPrice(line, scenario, withBook(aws))?.price.id ?? []);
    expect(new Set(borrowed)).toEqual(
      new Set(["aws/ap-southeast-1/gp3/capacity", "aws/ap-southeast-1/network/nat-gateway"])
    );
  });
});

describe("a family that the region does not list", () => {
  test.each<ScenarioInput>([
    {instanceFamilies: ["m6a"]},
    {pools: ["control-plane=3:m6a.2xlarge"]},
    {architecture: "arm"}
  ])("has an estimated price with %j", (choice) => {
    const planned = planIn(aws, "Osaka", choice);
    expect(planned.cost?.unpriced).toEqual([]);
    expect(listLines(planned, "compute")[0]).toMatchObject({
      item: expect.stringMatching(/^m6a|^.7g/),
      priceKind: "estimate"
    });
    expect(findNotice(planned, "unlisted-instances")).toBeDefined();
  });

  test("is scaled by the median difference of the other families", () => {
    // Osaka's m6i, r6i and i4i cost 1.292, 1.206 and 1.174 times as much as Virginia's.
    expect(findPrice(aws, "aws/ap-northeast-3/m6a.xlarge/on-demand")?.usd).toBeCloseTo(0.1728 * 1.206, 3);
  });
});

describe("data from when only reference regions had prices", () => {
  const approveThen = (book: PriceBook, name: string, input: ScenarioInput = {}) => {
    const unpricedRegions = book.regions.filter(({isReference}) => !isReference);
    const then = {...book, regions: listReferenceRegions(book), unpricedRegions};
    const forecast = forecastGrowth({...buildFleet(book, name), ...input}, withBook(then), TODAY);
    return {before: forecast.plan, after: planIn(book, name, {...input, ...approvePlan(forecast)})};
  };

  test.each([
    ["Paris", aws],
    ["Melbourne", aws],
    ["Stockholm", gcp],
    ["Mumbai", gcp]
  ])("an approval in %s keeps its instance types", (name, book) => {
    const {before, after} = approveThen(book, name);
    expect(listTypes(planIn(book, name))).not.toEqual(listTypes(before));
    expect(listTypes(after)).toEqual(listTypes(before));
  });

  test("an approval keeps its cloud region", () => {
    expect(approveThen(aws, "Chennai").after.cost?.places[0]?.priceRegion).toBe("ap-southeast-1");
  });

  test("a mapped region stays mapped", () => {
    const planned = planIn(aws, "London", {regions: [{name: "London", share: 1, priceRegion: "eu-west-1"}]});
    expect(listLines(planned, "compute")[0]?.priceId).toMatch(/^aws\/eu-west-1\//);
  });

  const id = "aws/eu-west-1/m6a.4xlarge/on-demand";

  test("London keeps a price that was entered under Dublin's ID", () => {
    const {book} = loadCustomPriceBook(`id,usd\n${id},0.1`, aws);
    for (const planned of [planIn(aws, "London", {prices: {[id]: 0.1}}), planIn(book, "London")]) {
      expect(listLines(planned, "compute")[0]?.unitPrice.plan).toBe(0.1);
      expect(findNotice(planned, "price-region-overrides")?.level).toBe("warning");
    }
  });

  test.each([
    ["London,Dublin", id],
    ["London", "aws/eu-west-1/gp3/capacity"]
  ])("%s keeps London's own prices despite an override of %s", (names, id) => {
    expect(planIn(aws, names, {prices: {[id]: 0.1}}).cost?.places[0]?.priceRegion).toBe("eu-west-2");
  });

  test("a price book that defined London itself keeps only its own prices there", () => {
    const csv =
      "id,region,item,usd,unit,continent,latitude,longitude\naws/s3,eu-west-2,object/capacity,0.03,USD/GiB-month,europe,51.51,-0.13";
    const {book} = loadCustomPriceBook(csv, aws);
    expect(findPriceTiers(book, "eu-west-2", "object/capacity")).toMatchObject([{usd: 0.03}]);
    expect(findPriceTiers(book, "eu-west-2", "m6a.xlarge", "on-demand")).toEqual([]);
  });
});

describe("a CSV price book", () => {
  test("changes nothing if it is imported as it was downloaded", () => {
    const {book} = loadCustomPriceBook(formatPriceBookCsv(aws, ["eu-west-3"]), aws);
    expect(planIn(book, "Paris").cost?.lines).toEqual(planIn(aws, "Paris").cost?.lines);
  });

  test("makes an unlisted type available", () => {
    const {book} = loadCustomPriceBook("id,usd\naws/eu-west-3/m6a.4xlarge/on-demand,0.1", aws);
    expect(listTypes(planIn(book, "Paris"))).toContain("m6a.4xlarge");
  });
});

describe("electricity and rack prices by region", () => {
  const everywhere = {"onprem/usd-per-kwh": 0.9, "onprem/usd-per-kw-month": 3000};
  const inLondon = {"onprem/usd-per-kwh@London": 0.9, "onprem/usd-per-kw-month@London": 3000};

  test.each(["new", "existing"] as const)("apply to %s hosts in that region only", (hosts) => {
    const getCost = (name: string, prices = {}) => {
      const {cost} = planIn(onprem, "London,Dublin", {hosts, prices, serverSize: "64-cores"});
      return sum(cost?.lines ?? [], ({region, month}) => (region === name ? month.plan : 0));
    };
    expect(getCost("London", inLondon)).toBeGreaterThan(getCost("London"));
    expect(getCost("London", inLondon)).toBe(getCost("London", everywhere));
    expect(getCost("Dublin", inLondon)).toBe(getCost("Dublin"));
  });

  test.each(["new", "existing"] as const)("give the only region's %s hosts the TCO of fleet-wide prices", (hosts) => {
    const getMoney = (prices = {}) =>
      forecastGrowth(
        {...buildFleet(onprem, "London"), clusters: 900, centraliseMetrics: true, hosts, prices},
        withBook(onprem),
        TODAY
      ).money;
    expect(getMoney(inLondon)).toEqual(getMoney(everywhere));
  });

  test("are reported if the fleet lacks the region", () => {
    expect(findNotice(planIn(onprem, "Dublin", {prices: inLondon}), "unknown-price-region")).toBeDefined();
  });
});

describe("network peering", () => {
  const planMetrics = (book: PriceBook, input: ScenarioInput) =>
    planIn(book, "main", {layout: "single", centraliseMetrics: true, ...input});
  const findTransfer = (planned: Plan, name: string) =>
    planned.cost?.lines.find(({item}) => item === `transfer/${name}`);

  test("costs $0.01 per GiB at each end on Azure", () => {
    const gib = Number(findTransfer(planMetrics(azure, {}), "nat")?.quantity.plan);
    expect(findTransfer(planMetrics(azure, {remoteWritePath: "private"}), "peering")?.month.plan).toBeCloseTo(
      0.02 * gib,
      1
    );
  });

  test("is not billed once the clusters must share a network", () => {
    expect(findTransfer(planMetrics(azure, {clusters: 501, remoteWritePath: "private"}), "peering")).toBeUndefined();
  });

  test.each([
    [125, aws],
    [500, azure],
    [25, gcp]
  ])("is advised up to %i clusters", (limit, book) => {
    const getAdvice = (clusters: number) => findNotice(planMetrics(book, {clusters}), "remote-write-nat")?.message;
    expect(getAdvice(limit)).toContain("peer");
    expect(getAdvice(limit + 1)).not.toContain("peer");
  });
});
