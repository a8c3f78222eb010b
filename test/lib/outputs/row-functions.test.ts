import {sum} from "d3-array";
import * as fc from "fast-check";
import {describe, expect, test} from "vitest";
import {toFleet} from "../../../src/components/workbook/fleet.js";
import {createPageRowSource} from "../../../src/components/workbook/row-source.js";
import {loadBuiltInPlaces} from "../../../src/data/tables.js";
import {buildBom} from "../../../src/lib/analyses/bom/bom.js";
import {sumBomLines} from "../../../src/lib/analyses/bom/groups.js";
import {priceBookIds} from "../../../src/lib/inputs/catalog/price-books.js";
import type {ScenarioInput} from "../../../src/lib/inputs/scenario/fields.js";
import {formatScenarioQuery, parseScenarioQuery} from "../../../src/lib/inputs/scenario/link.js";
import {planBom} from "../../../src/lib/model/plan/bom-plan.js";
import {prepareScenario} from "../../../src/lib/model/plan/prepare.js";
import {listBomRows, listSweepRows} from "../../../src/lib/outputs/row-functions.js";
import {insurer} from "../../support/fleet-tables.js";
import {catalog, priceBook} from "../../support/library.js";
import {scenario} from "../../support/scenarios.js";
import {tries} from "../../support/tries.js";

const today = "2027-01-15";
const books = await Promise.all(priceBookIds.map((id) => priceBook(id)));
const source = createPageRowSource(
  {catalog, books, places: loadBuiltInPlaces()},
  () => "",
  () => today
);

describe("sweep", () => {
  test("tells a plan within its limits from one that is only feasible", () => {
    const rows = listSweepRows(source, {clusters: [100, 4_000]}, {layout: "single"});
    expect(rows).toMatchObject([
      {feasible: true, withinLimits: true},
      {feasible: true, withinLimits: false}
    ]);
  });

  const cities = ["London", "Frankfurt", "Sydney"];
  const named: ScenarioInput = {
    clusters: 90,
    provider: "aws",
    layout: "regional",
    regions: cities.map((name) => ({name, share: 1 / 3}))
  };
  const getCost = (settings: ScenarioInput) => listSweepRows(source, {}, settings)[0]?.monthlyUsd;

  test("keeps the first named regions for a count, and drops the settings of the others", () => {
    const rows = listSweepRows(source, {regions: [2, 3] as never[]}, {...named, residency: ["Sydney"]});
    const two = cities.slice(0, 2).map((name) => ({name, share: 0.5}));
    expect(rows.map(({monthlyUsd}) => monthlyUsd)).toEqual([getCost({...named, regions: two}), getCost(named)]);
  });

  test("sweeps the regions of a hybrid fleet and of a fleet table", () => {
    const hybrid = {...named, provider: "vsphere", regionProviders: ["Sydney:aws"]} as const;
    for (const fleet of [hybrid, {...insurer, layout: "regional"} as const])
      expect(listSweepRows(source, {regions: [1, 4] as never[]}, fleet)).toMatchObject([
        {managementClusters: 1},
        {managementClusters: 4}
      ]);
  });

  test("discounts only the plan's own cloud", () => {
    const listed = {clusters: 90, provider: "aws"} as const;
    const [own, other] = listSweepRows(source, {priceBook: ["aws", "gcp"]}, {...listed, discountPercent: 20});
    expect(Number(own?.monthlyUsd) / Number(getCost(listed))).toBeCloseTo(0.8, 2);
    expect(other?.monthlyUsd).toBe(getCost({...listed, priceBook: "gcp"}));
  });

  test("lets the later spelling of a setting win", () => {
    const [on, off] = [true, false].map((centraliseMetrics) => getCost({centraliseMetrics}));
    expect(getCost({centraliseMetrics: true, centralizeMetrics: false} as ScenarioInput)).toBe(off);
    expect(listBomRows(source, {centralizeMetrics: false, centraliseMetrics: true} as ScenarioInput)).toEqual(
      listBomRows(source, {centraliseMetrics: true})
    );
    expect(on).not.toBe(off);
  });

  test("keeps the proportions of cluster profiles", () => {
    const {input} = parseScenarioQuery("?classes=edge:90:1:2:1,core:10:3:47:2&v=14", catalog);
    const [row] = listSweepRows(source, {clusters: [200]}, toFleet(input, catalog));
    expect(row).toMatchObject({clusters: 200, machines: 180 * 3 + 20 * 50});
  });
});

describe("a page's fleet", () => {
  test("keeps its machines per cluster in a copy and in a sweep", () => {
    const fleet = toFleet({clusters: 400, machines: 10_000}, catalog);
    expect(fleet.machines).toBe(10_000);
    expect(listSweepRows(source, {}, {...fleet, clusters: 50})[0]?.machines).toBe(1_250);
    expect(listSweepRows(source, {clusters: [50]}, fleet)[0]?.machines).toBe(1_250);
  });

  test("has the BOM of the link that it came from", async () => {
    await fc.assert(
      fc.property(scenario, (drawn) => {
        const {input} = parseScenarioQuery(formatScenarioQuery(drawn, catalog), catalog);
        const prepared = prepareScenario(input, source.getPricedCatalog(input), today);
        const shown = sumBomLines(
          buildBom(planBom(input, prepared.catalog).ordered, {currency: {code: "USD", rate: 1}}).lines
        );
        const rows = listBomRows(source, toFleet(input, catalog));
        expect(sum(rows, (row) => row.vcpu)).toBe(shown.vcpu);
        expect(sum(rows, (row) => row.monthlyUsd)).toBeCloseTo(shown.monthly, 1);
      }),
      {numRuns: tries(60)}
    );
  });
});
