import {groups, least, sum} from "d3-array";
import {describe, expect, test} from "vitest";
import {buildBom} from "../../../../src/lib/analyses/bom/bom.js";
import {buildDecisionMemo} from "../../../../src/lib/analyses/compare/memo.js";
import {rankRisks} from "../../../../src/lib/analyses/decision/risks.js";
import {assessDesign} from "../../../../src/lib/analyses/designs/assessment/assess.js";
import {createFleet} from "../../../../src/lib/analyses/designs/candidates/settings.js";
import {listAllOptions} from "../../../../src/lib/analyses/designs/options/all.js";
import {type Depth, listOptions} from "../../../../src/lib/analyses/designs/options/list.js";
import {
  findFailover,
  getCurrentOption,
  type Option,
  type OptionList
} from "../../../../src/lib/analyses/designs/options/rows.js";
import {runSteps} from "../../../../src/lib/analyses/designs/steps.js";
import {approvePlan} from "../../../../src/lib/analyses/growth/approve.js";
import {forecastGrowth} from "../../../../src/lib/analyses/growth/forecast.js";
import {formatUsd} from "../../../../src/lib/common/text/format.js";
import type {ScenarioInput} from "../../../../src/lib/inputs/scenario/fields.js";
import {parseScenarioQuery} from "../../../../src/lib/inputs/scenario/link.js";
import {createEqualRegions} from "../../../../src/lib/inputs/scenario/parse.js";
import {withoutOrder} from "../../../../src/lib/model/plan/bom-plan.js";
import {plan} from "../../../../src/lib/model/plan/plan.js";
import {getCatalog} from "../../../sizing-properties/fleets.js";
import {mutual} from "../../../support/fleet-tables.js";
import {manufacturer} from "../../../support/geography.js";
import {catalog} from "../../../support/library.js";
import {inCities} from "../../../support/places.js";
import {buildLayoutSheet, readSlide, sumCsvRows} from "../../../support/sheet.js";
import {xlOnNkp} from "../../../support/xl.js";

const today = "2026-12-29";
const compare = (input: ScenarioInput, depth: Depth | "all" = "short") => {
  const fleet = createFleet(input, getCatalog(input), today);
  return runSteps(depth === "all" ? listAllOptions(fleet) : listOptions(fleet, depth));
};
const getRow = ({rows}: OptionList, name: string) => rows.find((row) => row.name === name) as Option;
const listNames = ({rows}: OptionList) => rows.map(({name}) => name);
const listTcos = ({rows}: OptionList) => rows.map(({name, offer}) => [name, offer.design.tco]);
const getTco = (input: ScenarioInput) => forecastGrowth(input, getCatalog(input), today).money?.tco;

/** Each region of this fleet outgrows one management cluster within the horizon. */
const outgrown: ScenarioInput = {...xlOnNkp, machines: 58_500};

describe("the Mutual plan", () => {
  const list = compare(mutual);

  test("has one row per outcome, from the cheapest", () => {
    expect(list.rows).toMatchObject([
      {name: "Centralized", isCurrent: true, isRecommended: true, isLowestCost: true, roundTrip: {ms: 97}},
      {name: "2 hubs with failover", hubs: ["Frankfurt", "Ashburn"], roundTrip: {ms: 19}},
      {name: "Regional", roundTrip: undefined},
      {name: "Regional with shared failover", roundTrip: undefined}
    ]);
    const regional = {...mutual, layout: "regional", survive: "region"} as const;
    expect(list.rows[3]?.offer.design.tco).toBeLessThan(Number(getTco(regional)));
  });

  test("gets the failover that setting the requirement gives", () => {
    expect(findFailover(list.rows)?.offer.design.tco).toBe(getTco({...mutual, survive: "region"}));
  });

  test.each([1, 2])("keeps its list, and gets neither advice nor the label, once row %i is used", (index) => {
    const row = list.rows[index] as Option;
    const applied = compare({...mutual, ...row.changes});

    expect(listTcos(applied)).toEqual(listTcos(list));
    expect(applied.rows.filter(({isRecommended}) => isRecommended)).toEqual([]);
    expect(getCurrentOption(applied.rows)).toMatchObject({name: row.name, isBest: true});
    const euros = (option?: Option) => Math.round(0.92 * Number(option?.offer.design.tco));
    const added = euros(row) - euros(list.rows[0]);
    expect(getCurrentOption(applied.rows).reason).toContain(`€${added.toLocaleString("en-US")} more than`);
  });

  test("has every number of hubs and the guide's layout under All layouts", () => {
    const all = compare(mutual, "all");
    expect(listNames(all)).toEqual(expect.arrayContaining([...listNames(list), "2 hubs", "Regional", "Hierarchical"]));
    expect(all.rows.filter(({id}) => list.rows.some((row) => row.id === id))).toEqual(list.rows);
  });

  test("has the plan first, and labels only once all rows are there", () => {
    expect(listNames(compare(mutual, "plan"))).toEqual(["Centralized"]);
    const partial = compare(mutual, "plan");
    expect(partial.advice).toBeUndefined();
    expect(partial.rows.filter((row) => row.isRecommended || row.isLowestCost)).toEqual([]);
  });
});

describe("the recommendation", () => {
  test("has two hubs if a third only adds cost", () => {
    const regions = inCities({Warsaw: 0.56, Dallas: 0.23, Frankfurt: 0.11, "Los Angeles": 0.1});
    const withoutNkpLimit = {overrides: {"limit/nkp-clusters": 3_619}};
    const input = {clusters: 1_490, machines: 22_350, ...regions, hosts: "new", survive: "region"} as const;
    const best = compare({...input, ...withoutNkpLimit, sizedFor: "first-order"}).rows.find(
      ({isRecommended}) => isRecommended
    );
    expect(best).toMatchObject({hubs: ["Warsaw", "Dallas"], isLowestCost: true, isCurrent: false});
  });

  test("stays within 200 ms, and the list shows what a slower link would save", () => {
    const regions = inCities({"Sao Paulo": 0.52, Dallas: 0.18, Mumbai: 0.14, Toronto: 0.09, Johannesburg: 0.07});
    const {rows} = compare({clusters: 300, machines: 4_500, provider: "vsphere", hosts: "new", ...regions});
    expect(rows.find(({isRecommended}) => isRecommended)).toMatchObject({name: "3 hubs", isSlow: false});
    expect(rows.find(({hubs}) => hubs.length === 2)).toMatchObject({isSlow: true, qualifies: false});
  });

  test("says what the cheapest row would save", () => {
    const {rows} = compare(outgrown);
    const centralized = {...outgrown, layout: "multi"} as const;
    const saving = Math.round(Number(getTco(outgrown))) - Math.round(Number(getTco(centralized)));
    expect(getCurrentOption(rows).reason).toBe(
      `It manages every region locally, whereas Centralized would save ${formatUsd(saving)}.`
    );
  });

  test("keeps the hubs that the user named, without the label", () => {
    const current = getCurrentOption(compare(manufacturer).rows);
    expect(current).toMatchObject({isBest: true, isRecommended: false});
    expect(current.reason).toMatch(/more than 2 hubs with failover, and shortens the worst round trip/);
  });
});

describe("survivors that share a lost region", () => {
  const findShared = (input: ScenarioInput) =>
    compare(input).rows.find(({changes}) => changes.placement === "balanced");

  test("give region failover with six management clusters, each region at its own hub", () => {
    expect(findShared(outgrown)).toMatchObject({
      name: "Regional with shared failover",
      regions: [2, 2, 2]
    });
  });

  test("are offered with a slow takeover, like any other failover, and say so", () => {
    const far = {...outgrown, regionRtt: {"us-west/eu": 250}};
    const shared = {...far, ...(findShared(far) ?? expect.unreachable()).changes};
    const risks = rankRisks(forecastGrowth(shared, getCatalog(shared), today));
    expect(risks.map(({text}) => text).join(" ")).toContain("250 ms");
  });
});

describe("a budget that no row meets", () => {
  const hospital: ScenarioInput = {
    clusters: 12,
    machines: 90,
    regions: [
      {name: "a", share: 0.67},
      {name: "b", share: 0.33}
    ],
    centraliseMetrics: true,
    objectRetentionDays: 396,
    hosts: "new",
    survive: "region",
    replicateMetrics: true,
    sizedFor: "first-order"
  };
  const totalBudget = Math.ceil(Number(getTco(hospital)));

  test("names the server that breaks it", () => {
    const {advice, headline} = compare({...hospital, totalBudget, server: ["32x512:7.68TB@28000"]});
    expect(advice?.budgetFixes[0]).toMatchObject({changes: {server: []}, tco: getTco(hospital)});
    expect(headline).toBe("To meet your budget, let Headroom choose the servers");
  });

  test("names the pool that breaks it", () => {
    const {advice} = compare({...hospital, totalBudget, pools: ["platform=24:16x64"]});
    expect(advice?.budgetFixes[0]).toMatchObject({changes: {pools: []}, tco: getTco(hospital)});
  });
});

describe("1,200 clusters in three regions of AWS", () => {
  const regions = Object.entries({us: 0.5, eu: 0.3, apac: 0.2}).map(([name, share]) => ({name, share}));
  // As in a saved plan, apac gets its management cluster only when the fleet needs a third.
  const input: ScenarioInput = {
    clusters: 1_200,
    machines: 31_200,
    provider: "aws",
    regions,
    lookahead: "first-period",
    placement: "balanced",
    sizedFor: "today"
  };
  const comparison = compare(input);
  const {rows} = comparison;

  test("have the plan on screen beside the cheapest design of each outcome", () => {
    expect(listNames(comparison)).toEqual(expect.arrayContaining(["Centralized", "2 hubs", "Regional"]));
    expect(rows.filter(({isLowestCost}) => isLowestCost)).toEqual([least(rows, ({offer}) => offer.design.tco)]);
    expect(rows.filter(({changes}) => "commitment" in changes)).toEqual([]);
  });

  test("keep the other rows' prices whichever row is used", () => {
    const others = listTcos({...comparison, rows: rows.filter(({isCurrent}) => !isCurrent)});
    for (const {changes} of rows)
      expect(listTcos(compare({...input, ...changes}))).toEqual(expect.arrayContaining(others));
  });

  test("show the worst of every region, and what failover buys", () => {
    // The management cluster in eu also manages the 20% in apac.
    expect(getCurrentOption(rows).regionFailure).toMatchObject({down: 600, unmanaged: 240});
    expect(rows.map(({regionFailure}) => regionFailure.isCovered)).toEqual(rows.map(({level}) => level === "region"));
  });

  test("say how many workload clusters a layout moves", () => {
    const {verdict, offer} = getCurrentOption(rows);
    expect(offer.design.movedClusters).toBeGreaterThanOrEqual(240);
    expect(verdict).toContain(String(offer.design.movedClusters));
  });

  test("have a memo that requests the TCO on AWS, and takes the price of failover from the table", () => {
    const catalog = getCatalog(input);
    const memo = buildDecisionMemo(withoutOrder(plan(input, catalog)), catalog, today, comparison);

    expect(memo.decision).toContain(formatUsd(getCurrentOption(rows).offer.design.tco));
    expect(memo.decision).toContain("AWS");
    expect(memo.risks.join()).toContain(findFailover(rows)?.offer.price);
    expect([memo.decision, ...memo.warnings, ...memo.risks].join()).not.toMatch(
      /accounts|quota|Machine objects|xlarge/
    );
  });

  test("export tiers that add up to the TCO in the display currency", () => {
    const sheet = buildLayoutSheet({...input, currency: {EUR: 0.92}}, rows, today);
    const expected = rows.map(({offer}) => Math.round(0.92 * offer.design.tco));
    const current = expected[rows.findIndex(({isCurrent}) => isCurrent)] ?? 0;

    expect(sumCsvRows(sheet, /^Summary: 3-year TCO$/)).toEqual(expected);
    expect(sumCsvRows(sheet, /^3-year TCO by tier: /)).toEqual(expected);
    expect(sumCsvRows(sheet, /TCO change from this plan/)).toEqual(expected.map((amount) => amount - current));
    for (const amount of expected) expect(readSlide(sheet)).toContain(`€${amount.toLocaleString("en-US")}`);
  });
});

describe("the layout table", () => {
  const small = {clusters: 20, horizon: 6};

  test("compares one management cluster, several, and several with failover in one region", () => {
    expect(listNames(compare(small))).toEqual(["1 management cluster", "2 management clusters with failover"]);
    expect(compare(small, "all").rows).toMatchObject([
      {regions: [1], isCurrent: true},
      {regions: [2], offer: {design: {failoverReserve: "none"}}},
      {regions: [2], clusterFailure: {isCovered: true}}
    ]);
  });

  test("has no Hierarchical row for XL, whose fleet controller makes it the same as Regional", () => {
    expect(listNames(compare({...xlOnNkp, horizon: 2}, "all"))).not.toContain("Hierarchical");
  });

  test("has the Sharded layout under All layouts once the controllers need a second shard", () => {
    const input = {clusters: 1_500, machines: 9_000, provider: "vsphere", platform: "cluster-api", horizon: 2} as const;
    expect(listNames(compare(input))).not.toContain("Sharded");
    expect(listNames(compare(input, "all"))).toContain("Sharded");
  });

  test("shows that XL with failover survives the region of its global tier", () => {
    expect(findFailover(compare({...xlOnNkp, horizon: 2}).rows)?.regionFailure.isCovered).toBe(true);
  });

  test("counts moving the running clusters as a trade-off", () => {
    const fleet = {...small, regions: createEqualRegions(2)};
    const approved = {...fleet, ...approvePlan(forecastGrowth(fleet, getCatalog(fleet), today))};
    expect(getRow(compare(approved, "all"), "Regional").offer.design.tradeOff).toContain("10 workload clusters");
  });

  test("keeps a number of hubs that cannot be used under All layouts, without a label", () => {
    const central = getRow(
      compare({...small, regions: createEqualRegions(2), residency: ["region-2"]}, "all"),
      "Centralized"
    );
    expect(central).toMatchObject({meetsRequirements: false, isLowestCost: false});
    expect(central.verdict).toContain("region-2");
  });

  test("does not label a layout that drops the required failover", () => {
    const {rows} = compare({...small, regions: createEqualRegions(2), survive: "region"});
    expect(rows.filter((row) => row.meetsRequirements || row.isLowestCost)).toMatchObject([
      {level: "region", isCurrent: true}
    ]);
  });

  test("raises the count for a requirement", () => {
    const {rows} = compare({...small, maxBlastRadius: 25});
    expect(rows.filter(({meetsRequirements}) => meetsRequirements)).toMatchObject([
      {regions: [4], isRecommended: true}
    ]);
  });

  test("divides the TCO of a steady fleet as its BOM divides the monthly cost", () => {
    const input = {clusters: 200, provider: "aws", etcdNodes: "own", clustersPercent: 0, horizon: 12} as const;
    const {tcoParts} = assessDesign(input, getCatalog(input), today);
    const {lines} = buildBom(plan(input, getCatalog(input)));

    for (const [tier, inTier] of groups(lines, ({tier}) => tier))
      expect(tcoParts[tier ?? "other"]).toBeCloseTo(12 * sum(inTier, ({amortized}) => amortized), 0);
  });
});

describe("a required failure", () => {
  const fromLink = (query: string) =>
    parseScenarioQuery(`?basis=demand&sizedFor=first-order&v=19&${query}`, catalog).input;
  const inZones = fromLink(
    "clusters=120&machines=1800&regions=us-east-1:0.6,eu-west-1:0.3,ap-southeast-2:0.1&survive=zone&provider=aws&platform=flux"
  );

  test("is not traded for the same hardware under another name", () => {
    const input = fromLink(
      "regions=Frankfurt,Munich,Vienna&survive=management-cluster&platform=argo-cd&provider=vsphere" +
        "&classes=Production:30:3:14:1@Frankfurt,Production:10:3:12:1@Munich,UAT:6:3:6:1@Vienna"
    );
    const {rows} = compare(input);
    const current = getCurrentOption(rows);

    expect(current).toMatchObject({isRecommended: true, regionFailure: {isCovered: true}});
    expect(rows.filter(({offer}) => offer.design.tco === current.offer.design.tco)).toEqual([current]);
    expect(findFailover(rows)).toBeUndefined();
  });

  test("is named in the rows that drop it, which are not offered as a remedy", () => {
    const {rows} = compare(inZones);
    const failovers = rows.filter(({level}) => level === "region");

    expect(new Set(failovers.map(({problem}) => problem))).toEqual(new Set(["Not sized for the loss of a zone"]));
    expect(findFailover(rows)).toBeUndefined();
  });

  test("says what a restore of hosted control planes must add", () => {
    const {clusterFailure} = getCurrentOption(compare({...inZones, hostedControlPlanes: "kamaji"}, "plan").rows);
    expect(clusterFailure.recovery).toMatch(/^Restored from a backup in .+, onto \d+ more vCPU$/);
  });
});
