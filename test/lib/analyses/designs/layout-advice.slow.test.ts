import {describe, expect, test} from "vitest";
import {
  buildLayoutCostTable,
  describeAmortizedVsPaidCost,
  roundLayoutCostColumn
} from "../../../../src/lib/analyses/designs/candidates/describe.js";
import {explainPlanValueInAnyLayout} from "../../../../src/lib/analyses/designs/candidates/explain.js";
import {explainWhyLayoutIsRuledOut} from "../../../../src/lib/analyses/designs/candidates/layouts.js";
import {
  answerLayoutQuestions,
  describeAdvisedLayout
} from "../../../../src/lib/analyses/designs/offers/layout-advice.js";
import {analyzeZoneClusterAndRegionOutages} from "../../../../src/lib/analyses/failure/failure.js";
import {countMaxClustersDown, findWorstFailure} from "../../../../src/lib/analyses/failure/messages.js";
import type {ScenarioInput} from "../../../../src/lib/inputs/scenario/fields.js";
import {parseScenarioQuery} from "../../../../src/lib/inputs/scenario/link.js";
import {createEqualRegions} from "../../../../src/lib/inputs/scenario/parse.js";
import {withoutOrder} from "../../../../src/lib/model/plan/bom-plan.js";
import {plan} from "../../../../src/lib/model/plan/plan.js";
import {scheduleUpgradeStages} from "../../../../src/lib/model/rollout/upgrade-order.js";
import {planAllLayouts} from "../../../support/designs.js";
import {catalog} from "../../../support/library.js";
import {aws, onprem} from "../../../support/price-books.js";

const onAws = {...catalog, prices: aws};

const onHosts = {...catalog, prices: onprem};
const today = "2026-11-22";

/** Describes the automatic layout, which follows from the answers without a search. */
const recommendLayout = (input: ScenarioInput) =>
  describeAdvisedLayout({...input, horizon: 1}, {}, input.provider === "aws" ? onAws : onHosts, today);
const askQuestions = (input: ScenarioInput) =>
  answerLayoutQuestions({...input, horizon: 1}, input.provider === "aws" ? onAws : onHosts, today);

function fleet(link: string, regions = 0): ScenarioInput {
  const {input, problems} = parseScenarioQuery(`?${link.replaceAll("%", "%25")}&v=5`, catalog);
  expect(problems).toEqual([]);
  return regions ? {...input, regions: createEqualRegions(regions)} : input;
}

const inRegions = ({regions}: {regions: readonly {managementClusters: number}[]}) =>
  regions.map((item) => item.managementClusters);
const hosted =
  "clusters=200&machines=2000&controlPlaneMachines=0&hostedControlPlanes=hypershift&provider=aws&platform=cluster-api";

// These seven organizations have published their layouts and reasons. Unpublished fleet sizes are assumed.

describe("layout advice for published architectures", () => {
  // Source: github.com/openshift-online/rosa-regional-platform
  test("recommends regional hosted control planes with a canary for a fleet like Red Hat ROSA's", () => {
    const {layout, management} = recommendLayout(fleet(`${hosted}&remoteManagement=false&upgradeFirst=canary`, 10));
    expect([layout, inRegions(management), management.canary]).toEqual(["regional", Array(10).fill(1), "region-1"]);
  });

  // Source: github.com/telekom/das-schiff
  test("recommends a management cluster per region and environment for a telco fleet like Das Schiff's", () => {
    const link = "clusters=2000&machines=12000&provider=metal3&platform=flux&applicationsPerCluster=1";
    const {layout, management} = recommendLayout(
      fleet(`${link}&environments=production:80%,reference:20%&remoteManagement=false`, 3)
    );
    expect(layout).toBe("regional");
    expect(management.environments?.map(inRegions)).toEqual([
      [1, 1, 1],
      [1, 1, 1]
    ]);
  });

  // Source: docs.giantswarm.io/overview/architecture/aws
  test("recommends a management cluster per region or environment for a fleet like Giant Swarm's", () => {
    const link = "clusters=40&provider=aws&platform=flux";
    expect(inRegions(recommendLayout(fleet(`${link}&remoteManagement=false`, 2)).management)).toEqual([1, 1]);
    const {environments} = recommendLayout(fleet(`${link}&environments=production,development`)).management;
    expect(environments?.map(({name, ids}) => [name, ids])).toEqual([
      ["production", ["mc1"]],
      ["development", ["mc2"]]
    ]);
  });

  // Source: github.com/k0rdent/docs, regional clusters
  test("recommends the Regional layout for a fleet like k0rdent's, and says why no central fleet controller is needed", () => {
    const input = fleet("clusters=150&provider=aws&platform=flux&remoteManagement=false&outageMinutes=0", 3);
    const advice = {...recommendLayout(input), ...askQuestions(input)};
    expect([advice.layout, inRegions(advice.management)]).toEqual(["regional", [1, 1, 1]]);
    expect(advice.fleetController).toMatch(
      /^These requirements do not call for a fleet controller, .*\(\+\$[\d,]+\/month; /
    );
  });

  // Source: Gardener's blog, April 17, 2025. Cross-region traffic offsets part of the saving from consolidation.
  test("recommends one management cluster for a fleet like Gardener's, unless data residency applies", () => {
    const link = "clusters=300&provider=aws&regions=us@us-east-1,eu@eu-central-1&centraliseMetrics=true";
    expect(recommendLayout(fleet(link)).management.clusters).toBe(1);
    expect(inRegions(recommendLayout(fleet(`${link}&residency=eu`)).management)).toEqual([1, 1]);
    const options = planAllLayouts(fleet(link), onAws).filter(({id}) => id === "single" || id === "regional");
    const [single, regional] =
      buildLayoutCostTable(options, onAws).find(({name}) => name === "Cross-region remote write")?.cells ?? [];
    expect(single?.usd).toBeGreaterThan(100);
    expect(regional?.usd).toBe(0);
  });

  // Source: medium.com/chick-fil-atech. Each of the 2,800 restaurants pulls its configuration from Git.
  test("recommends no management cluster for poorly connected sites, like Chick-fil-A's", () => {
    const link = "clusters=2800&machines=8400&provider=metal3&platform=argo-cd";
    const {layout, sentence} = recommendLayout(fleet(`${link}&connection=unsteady`));
    const {sites} = askQuestions(fleet(`${link}&connection=unsteady`));
    expect([layout, sentence]).toEqual(["none", expect.stringMatching(/^Your sites do not need a management cluster/)]);
    expect(sites.map(({name}) => name)).toContain("Network requirements");
    expect(recommendLayout(fleet(link)).layout).toBe("multi");
    expect(recommendLayout(fleet("clusters=12&connection=unsteady")).layout).toBe("single");
  });

  // Source: marcofabbri.com/nkp-starter-vs-ultimate
  test("gives production its own management cluster while test and edge share one, as in an NKP design", () => {
    const {environments} = recommendLayout(
      fleet("environments=production:10,test:8,edge:12=test&upgradeFirst=part")
    ).management;
    expect(environments?.map(({name, workloadClusters, ids}) => [name, workloadClusters, ids.length])).toEqual([
      ["production", 10, 1],
      ["test and edge", 20, 1]
    ]);
  });
});

describe("layout advice", () => {
  test("rules out a single management cluster for multi-region hosted control planes", () => {
    const options = planAllLayouts(fleet(hosted, 10), catalog);
    const summarizeOption = (id: string) =>
      options
        .filter((item) => item.id === id)
        .map(({isCurrent, losses, plan}) => [
          isCurrent,
          countMaxClustersDown(losses, "region"),
          explainWhyLayoutIsRuledOut(plan)
        ]);
    expect(summarizeOption("regional")).toEqual([[true, 20, ""]]);
    expect(summarizeOption("single")).toEqual([[false, 200, expect.stringContaining("far from their nodes")]]);
  });

  test("predicts how the monthly cost would change with each alternative answer in the layout questionnaire", () => {
    const input = fleet("clusters=120&provider=aws", 2);
    const before = plan(input, onAws).cost?.month.plan ?? 0;
    const {questions} = askQuestions(input);
    expect(questions.map(({answers}) => answers.filter(({instead}) => !instead).length)).toEqual([1, 1, 1, 1, 1]);
    for (const [questionIndex, {answers}] of questions.entries())
      for (const [index, {instead}] of answers.entries()) {
        if (!instead) continue;
        const changed = {...input, ...instead.changes};
        expect(askQuestions(changed).questions[questionIndex]?.answers[index]?.instead).toBeNull();
        expect((plan(changed, onAws).cost?.month.plan ?? 0) - before).toBeCloseTo(instead.month ?? Number.NaN, 2);
      }
  });

  test("keeps the user's layout for an answer that it can follow, and releases it for one that it cannot", () => {
    const {questions} = askQuestions(fleet("clusters=120&provider=aws&layout=multi&managementClusters=3", 2));
    const findChanges = (question: string, answer: string) =>
      questions.find(({id}) => id === question)?.answers.find(({id}) => id === answer)?.instead?.changes;
    expect(findChanges("upgrades", "canary")).toEqual({upgradeFirst: "canary"});
    expect(findChanges("remote", "no")).toEqual({layout: "auto", managementClusters: "auto", remoteManagement: false});
  });

  test("recommends two management clusters when a restore would take longer than the RTO", () => {
    const restoreMinutes = findWorstFailure(
      analyzeZoneClusterAndRegionOutages(plan({}, catalog), catalog),
      "management-cluster"
    ).recoveryMinutes.likely;
    expect(
      [Math.floor(restoreMinutes), Math.ceil(restoreMinutes)].map(
        (outageMinutes) => plan({growthPercent: 0, outageMinutes}, catalog).management.clusters
      )
    ).toEqual([2, 1]);
    expect(explainWhyLayoutIsRuledOut(plan({outageMinutes: 0, layout: "single"}, catalog))).toContain(
      "take longer than your RTO"
    );
  });

  test("allows over five hours for a Rancher restore in the high estimate (rancher#40681)", () => {
    const [rancher, bare] = (["rancher", "cluster-api"] as const).map((platform) =>
      analyzeZoneClusterAndRegionOutages(
        plan({clusters: 60, machines: 360, provider: "vsphere", platform}, catalog),
        catalog
      )
    );
    const [minutes, without] = [rancher, bare].map((item) => item?.rows[1]?.recoveryMinutes);
    expect(minutes?.high).toBeGreaterThan(5 * 60);
    expect(minutes?.likely).toBeGreaterThan((without?.likely ?? 0) + 10);
    expect(minutes?.likely).toBeLessThan(3 * 60);
    expect([rancher?.note, bare?.note]).toEqual([
      expect.stringContaining("Cluster API and Rancher objects"),
      expect.stringContaining("but not platform users, tokens or agents")
    ]);
  });

  test("breaks each layout's monthly cost into rows that add up to it and that explain() can trace", () => {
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
      expect(explainPlanValueInAnyLayout(withoutOrder(current), onAws, path).value).toBe(usd);
  });

  test("upgrades the canary management cluster, then the test environment, the smallest region and the rest", () => {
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

  test("recommends one management cluster per 26,000 machines (the benchmarked limit), rounded up", () => {
    // With 20 machines per cluster, Machines are the binding limit. The benchmark had 26,000.
    for (const machines of [26_000, 26_020, 30_000, 77_000]) {
      const input = {
        growthPercent: 0,
        clusters: Math.round(machines / 20),
        machines,
        platform: "cluster-api",
        provider: "aws"
      } as const;
      const {management} = recommendLayout(input);
      const {rule} = askQuestions(input);
      expect(management.clusters).toBe(Math.ceil(machines / 26_000));
      expect(rule).toContain(
        machines > 26_000
          ? `scaling limits raise the number to ${management.clusters}`
          : "no limit requires additional management clusters"
      );
    }
  });

  test("states how much of the amortized on-premises cost is OpEx", () => {
    const input = fleet("clusters=400");
    const cloudPlan = plan(fleet("clusters=400&provider=aws"), onAws);
    const [, paid] = /at (\$[\d,]+)\/month/.exec(recommendLayout(input).sentence) ?? [];
    expect(describeAmortizedVsPaidCost(plan(input, onHosts), onHosts)).toContain(`includes ${paid}/month in OpEx`);
    expect(describeAmortizedVsPaidCost(cloudPlan, onAws)).toBe("");
  });

  test("treats the question about managing clusters from another region as irrelevant for a one-region fleet", () => {
    const decisive = (link: string) =>
      askQuestions(fleet(link)).questions.flatMap((question) =>
        question.answers.some(({instead}) => instead?.changesPlan) ? question.id : []
      );
    expect(decisive("clusters=60&provider=aws")).not.toContain("remote");
    expect(decisive("clusters=60&provider=aws&regions=us-east-1,eu-west-1")).toContain("remote");
  });

  test("rounds a column of cost differences so that it adds up to its total", () => {
    // At 0.5 per USD the parts are 5.4, 5.3 and 10.2, which round to 20, and the total is 20.9.
    expect(roundLayoutCostColumn([10.8, 10.6, 20.4], 41.8, {code: "EUR", rate: 0.5})).toEqual([6, 5, 10]);
  });
});
