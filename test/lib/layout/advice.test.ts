import {expect, test} from "vitest";
import {analyzeFailures} from "../../../src/lib/failure/failure.js";
import {countMaxClustersDown, findWorstFailure} from "../../../src/lib/failure/messages.js";
import {recommendLayout, doesQuestionAffectPlan} from "../../../src/lib/layout/advice.js";
import {
  buildLayoutCostTable,
  explainLayoutComparisonValue,
  roundCostColumn,
  describeAmortizationGap
} from "../../../src/lib/layout/compare.js";
import {planAllLayouts, describeLayoutRejection} from "../../../src/lib/layout/layouts.js";
import {plan} from "../../../src/lib/plan/plan.js";
import {scheduleUpgradeStages} from "../../../src/lib/rollout/upgrade-order.js";
import type {ScenarioInput} from "../../../src/lib/scenario/fields.js";
import {parseLink} from "../../../src/lib/scenario/link.js";
import {createEqualRegions} from "../../../src/lib/scenario/parse.js";
import {catalog, pricedCatalog} from "../../library.js";
import {aws} from "../../price-books.js";

const onAws = {...catalog, prices: aws};

function fleet(link: string, regions = 0): ScenarioInput {
  const {input, problems} = parseLink(`?${link.replaceAll("%", "%25")}&v=5`, catalog);
  expect(problems).toEqual([]);
  return regions ? {...input, regions: createEqualRegions(regions)} : input;
}

const inRegions = ({regions}: {regions: readonly {managementClusters: number}[]}) =>
  regions.map((one) => one.managementClusters);
const hosted =
  "clusters=200&machines=2000&controlPlaneMachines=0&hostedControlPlanes=hypershift&provider=aws&platform=cluster-api";

// Seven organisations that have said in public what they chose, and why. Sizes that they do not tell are assumed.

test("ROSA (github.com/openshift-online/rosa-regional-platform): hosted control planes in each region, canaries first", () => {
  const {layout, management} = recommendLayout(
    fleet(`${hosted}&remoteManagement=false&upgradeFirst=canary`, 10),
    catalog
  );
  expect([layout, inRegions(management), management.canary]).toEqual(["regional", Array(10).fill(1), "region-1"]);
});

test("Das Schiff (github.com/telekom/das-schiff): several for hundreds of sites, by region and environment", () => {
  const link = "clusters=2000&machines=12000&provider=metal3&platform=flux&applicationsPerCluster=1";
  const {layout, management} = recommendLayout(
    fleet(`${link}&environments=production:80%,reference:20%&remoteManagement=false`, 3),
    catalog
  );
  expect(layout).toBe("regional");
  expect(management.environments?.map(inRegions)).toEqual([
    [1, 1, 1],
    [1, 1, 1]
  ]);
});

test("Giant Swarm (docs.giantswarm.io/overview/architecture/aws): one for each region, or development apart from production", () => {
  const link = "clusters=40&provider=aws&platform=flux";
  expect(inRegions(recommendLayout(fleet(`${link}&remoteManagement=false`, 2), catalog).management)).toEqual([1, 1]);
  const {environments} = recommendLayout(fleet(`${link}&environments=production,development`), catalog).management;
  expect(environments?.map(({name, ids}) => [name, ids])).toEqual([
    ["production", ["mc1"]],
    ["development", ["mc2"]]
  ]);
});

test("k0rdent (github.com/k0rdent/docs, regional clusters): one in each region, and a sentence on why none is above them", () => {
  const advice = recommendLayout(
    fleet("clusters=150&provider=aws&platform=flux&remoteManagement=false&outageMinutes=0", 3),
    onAws
  );
  expect([advice.layout, inRegions(advice.management)]).toEqual(["regional", [1, 1, 1]]);
  expect(advice.fleetController).toMatch(/^The plan has no fleet controller, .*\(\+\$[\d,]+\/month\)/);
});

test("Gardener (its blog of 17 April 2025): few large ones unless the law wants more, and traffic eats of the saving", () => {
  const link = "clusters=300&provider=aws&regions=us@us-east-1,eu@eu-central-1&centraliseMetrics=true";
  expect(recommendLayout(fleet(link), onAws).management.clusters).toBe(1);
  expect(inRegions(recommendLayout(fleet(`${link}&residency=eu`), onAws).management)).toEqual([1, 1]);
  const options = planAllLayouts(fleet(link), onAws).filter(({id}) => id === "single" || id === "regional");
  const [single, regional] =
    buildLayoutCostTable(options, onAws).find(({name}) => name === "Cross-region remote write")?.cells ?? [];
  expect(single?.usd).toBeGreaterThan(100);
  expect(regional?.usd).toBe(0);
});

test("Chick-fil-A (medium.com/chick-fil-atech): no management cluster for 2,800 restaurants, each pulls from Git", () => {
  const link = "clusters=2800&machines=8400&provider=metal3&platform=argo-cd";
  const {layout, sentence, sites} = recommendLayout(fleet(`${link}&connection=unsteady`), catalog);
  expect([layout, sentence]).toEqual(["none", expect.stringMatching(/^Your sites do not need a management cluster/)]);
  expect(sites.map(({name}) => name)).toContain("Network requirements");
  expect(recommendLayout(fleet(link), catalog).layout).toBe("multi");
  expect(recommendLayout(fleet("clusters=12&connection=unsteady"), catalog).layout).toBe("single");
});

test("NKP (marcofabbri.com/nkp-starter-vs-ultimate): one for production, and one for tests and the edge", () => {
  const {environments} = recommendLayout(
    fleet("environments=production:10,test:8,edge:12=test&upgradeFirst=part"),
    catalog
  ).management;
  expect(environments?.map(({name, workloadClusters, ids}) => [name, workloadClusters, ids.length])).toEqual([
    ["production", 10, 1],
    ["test and edge", 20, 1]
  ]);
});

test("a region that fails takes its own hosted API servers and no others, and one for all regions is ruled out", () => {
  const options = planAllLayouts(fleet(hosted, 10), catalog);
  const of = (id: string) =>
    options
      .filter((one) => one.id === id)
      .map(({isCurrent, losses, plan}) => [
        isCurrent,
        countMaxClustersDown(losses, "region"),
        describeLayoutRejection(plan)
      ]);
  expect(of("regional")).toEqual([[true, 20, ""]]);
  expect(of("single")).toEqual([[false, 200, expect.stringContaining("far from their nodes")]]);
});

test("each other answer, once given, is the answer of the page, and costs what was said", () => {
  const input = fleet("clusters=120&provider=aws", 2);
  const before = plan(input, onAws).cost?.month.plan ?? 0;
  const {questions} = recommendLayout(input, onAws);
  expect(questions.map(({answers}) => answers.filter(({instead}) => !instead).length)).toEqual([1, 1, 1, 1, 1]);
  for (const [at, {answers}] of questions.entries())
    for (const [index, {instead}] of answers.entries()) {
      if (!instead) continue;
      const changed = {...input, ...instead.changes};
      expect(recommendLayout(changed, onAws).questions[at]?.answers[index]?.instead).toBeNull();
      expect((plan(changed, onAws).cost?.month.plan ?? 0) - before).toBeCloseTo(instead.month ?? Number.NaN, 2);
    }
});

test("a stop of all changes that is shorter than a restore takes two management clusters", () => {
  const back = findWorstFailure(analyzeFailures(plan({}, catalog), catalog), "management-cluster").recoveryMinutes
    .likely;
  expect(
    [Math.floor(back), Math.ceil(back)].map((outageMinutes) => plan({outageMinutes}, catalog).management.clusters)
  ).toEqual([2, 1]);
  expect(describeLayoutRejection(plan({outageMinutes: 0, layout: "single"}, catalog))).toContain(
    "take longer than your RTO"
  );
});

test("the time for Rancher to come back holds the five hours that were reported, and says what it counts", () => {
  const [rancher, bare] = (["rancher", "cluster-api"] as const).map((platform) =>
    analyzeFailures(plan({clusters: 60, machines: 360, provider: "vsphere", platform}, catalog), catalog)
  );
  const [minutes, without] = [rancher, bare].map((one) => one?.rows[1]?.recoveryMinutes);
  expect(minutes?.high).toBeGreaterThan(5 * 60);
  expect(minutes?.likely).toBeGreaterThan((without?.likely ?? 0) + 10);
  expect(minutes?.likely).toBeLessThan(3 * 60);
  expect([rancher?.note, bare?.note]).toEqual([
    expect.stringContaining("roles, tokens and apps"),
    expect.stringContaining("but not restoring platform users, tokens or agents")
  ]);
});

test("the rows of costs add up to each layout's month, and each that differs can be opened", () => {
  const input = fleet(
    "clusters=200&provider=aws&regions=us@us-east-1,eu@eu-central-1&centraliseMetrics=true&environments=a:70%,b:30%@eu"
  );
  const options = planAllLayouts(input, onAws);
  const rows = buildLayoutCostTable(options, onAws);
  for (const [index, option] of options.entries())
    expect(rows.reduce((sum, {cells}) => sum + (cells[index]?.usd ?? 0), 0)).toBeCloseTo(
      option.plan.cost?.month.plan ?? 0,
      2
    );
  const cells = rows.slice(0, -1).flatMap(({cells}) => cells.filter(({usd}) => usd > 0));
  const current = plan(input, onAws);
  for (const {usd, path} of cells.filter((_, index) => index % 7 === 0))
    expect(explainLayoutComparisonValue(current, onAws, path).value).toBe(usd);
});

test("upgrades go from the canary over test and the smallest region to the rest", () => {
  const input = fleet(
    "clusters=100&regions=a:0.5,b:0.2,c:0.3&environments=production:70%,test:30%@a&remoteManagement=false"
  );
  expect(
    scheduleUpgradeStages(plan(input, catalog), catalog).map(({who, managementClusters, from}) => [
      who,
      managementClusters.join(),
      from
    ])
  ).toEqual([
    ["the canary", "canary", 1],
    ["test", "mc4", 8],
    ["production in b", "mc2", 15],
    ["the rest of production", "mc1,mc3", 18]
  ]);
});

test("the number follows the rule that the page says: demand divided by what may be used, rounded up", () => {
  // one machine a cluster would be decided by the most clusters; 20,000 Machines were measured, and a fifth stays free
  for (const machines of [16_000, 16_020, 30_000, 77_000]) {
    const input = {clusters: Math.round(machines / 20), machines, platform: "cluster-api", provider: "aws"} as const;
    const {management, rule} = recommendLayout(input, catalog);
    expect(management.clusters).toBe(Math.ceil(machines / 16_000));
    expect(rule).toContain(
      machines > 16_000
        ? `scaling limits raise the number to ${management.clusters}`
        : "no limit requires additional management clusters"
    );
  }
});

test("where the table of costs has more a month than the advice, a sentence names both", async () => {
  const onHosts = await pricedCatalog("onprem");
  const [input, rented] = [fleet("clusters=400"), plan(fleet("clusters=400&provider=aws"), onAws)];
  const [, paid] = /at (\$[\d,]+)\/month/.exec(recommendLayout(input, onHosts).sentence) ?? [];
  expect(describeAmortizationGap(plan(input, onHosts), onHosts)).toContain(`includes ${paid}/month in OpEx`);
  expect(describeAmortizationGap(rented, onAws)).toBe("");
});

test("the cross-region question affects a plan only if it has several regions", () => {
  const decisive = (link: string) =>
    recommendLayout(fleet(link), onAws).questions.flatMap((question) =>
      doesQuestionAffectPlan(question, onAws) ? question.id : []
    );
  expect(decisive("clusters=60&provider=aws")).not.toContain("remote");
  expect(decisive("clusters=60&provider=aws&regions=us-east-1,eu-west-1")).toContain("remote");
});

test("a column of cost differences adds up to its total in whole units of the currency", () => {
  // At 0.5 per USD the parts are 5.4, 5.3 and 10.2, which round to 20, and the total is 20.9.
  expect(roundCostColumn([10.8, 10.6, 20.4], 41.8, {code: "EUR", rate: 0.5})).toEqual([6, 5, 10]);
});
