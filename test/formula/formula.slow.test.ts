import * as fc from "fast-check";
import {describe, expect, test} from "vitest";
import {computeLayoutBlastRadiusAndLatency} from "../../src/lib/analyses/designs/candidates/layouts.js";
import {explain} from "../../src/lib/analyses/explain/explain.js";
import {analyzeOutageImpactAndRecovery} from "../../src/lib/analyses/failure/failure.js";
import {computeBlastRadiusPerFailureDomain} from "../../src/lib/analyses/failure/losses.js";
import {explainForecastValue} from "../../src/lib/analyses/growth/explain.js";
import {forecastGrowth} from "../../src/lib/analyses/growth/forecast.js";
import {computeTraceableWorkloadClusterSizing} from "../../src/lib/analyses/workload/workload.js";
import type {Formula} from "../../src/lib/common/engine/formula.js";
import {createValueCitingScenarioField, figure} from "../../src/lib/common/engine/value.js";
import {priceBookIds} from "../../src/lib/inputs/catalog/price-books.js";
import {type ScenarioInput, sizingMethodIds} from "../../src/lib/inputs/scenario/fields.js";
import {evaluateWithExplanations} from "../../src/lib/model/base/explanation.js";
import {quantityInPriceTierFormula} from "../../src/lib/model/cost/pricing.js";
import {withoutOrder} from "../../src/lib/model/plan/bom-plan.js";
import {buildTraceablePlan, plan} from "../../src/lib/model/plan/plan.js";
import {traceCreationAndUpgradeTimes} from "../../src/lib/model/rollout/rollout.js";
import {catalog, priceBook, pricedCatalog, reference} from "../support/library.js";
import {scenarioPresets} from "../support/presets.js";
import {scenario} from "../support/scenarios.js";
import {tries} from "../support/tries.js";
import {workloadInput} from "../support/workload-input.js";
import {emptyFindings, textChecker} from "./check-texts.js";
import {extremeScenario} from "./extreme-scenario.js";
import {declarationFinder, formulaSource, listDeclaredFormulas} from "./inventory.js";

const {SEED = 20_261_201} = process.env;
const seed = Number(SEED);
const scenarios = tries(160, 24);
const findings = emptyFindings();
const check = textChecker(findings);
const books = Object.fromEntries(
  await Promise.all(priceBookIds.map(async (id) => [id, await pricedCatalog(id)] as const))
);
const catalogOf = ({priceBook = "onprem"}: ScenarioInput) => books[priceBook] ?? catalog;
const explained = (input: ScenarioInput) => evaluateWithExplanations(() => buildTraceablePlan(input, catalogOf(input)));

describe("explanation formulas", () => {
  test("evaluate to the explained value for every preset, sizing method and price book", () => {
    for (const priceBook of priceBookIds)
      for (const basis of sizingMethodIds)
        for (const {input} of scenarioPresets) check(explained({...input, basis, priceBook}));
    expect(findings.mismatches).toEqual([]);
    expect(findings.texts).toBeGreaterThan(5_000);
  });

  test("evaluate to the explained value for random and extreme scenarios", async () => {
    const inputs = [
      ...(await fc.sample(scenario, {numRuns: scenarios, seed})),
      ...(await fc.sample(extremeScenario(await priceBook("onprem")), {numRuns: scenarios / 2, seed})),
      {clusters: 90, controlPlaneMachines: 0, hostedControlPlanes: "hypershift", tenants: {ocm: 30, own: 2}} as const,
      {clusters: 90, controlPlaneMachines: 0, hostedControlPlanes: "kamaji", provider: "metal3"} as const,
      // Volumes determine the node count.
      {clusters: 90, controlPlaneMachines: 0, hostedControlPlanes: "kkp", provider: "aws"} as const,
      // Hard limits raise the management cluster count.
      {clusters: 300, crsPayloadKB: 20_000, basis: "larger"} as const,
      // The low and high estimates use different disks.
      {clusters: 250, priceBook: "aws", commitment: "3yr", machines: 6_250} as const,
      {priceBook: "aws", managedMetrics: true, licences: {fleetCore: 100, managementVcpu: 50}} as const,
      // Control planes with etcd need an odd number of nodes.
      {clusters: 60, platform: "acm", basis: "larger"} as const
    ];
    for (const input of inputs) check(explained(input));
    expect(findings.mismatches).toEqual([]);
  }); // This checks about 100,000 formulas, which takes 30 seconds on an idle machine.

  test("evaluate to the explained value for prices with volume tiers", async () => {
    const book = await priceBook("aws");
    const services = book.services.flatMap((row) =>
      row.item.startsWith("transfer")
        ? [
            {...row, upTo: 100},
            {...row, id: `${row.id}/100`, above: 100, upTo: 250},
            {...row, id: `${row.id}/250`, above: 250}
          ]
        : [row]
    );
    const regions = ["us-east-1", "eu-west-1"].map((priceRegion) => ({name: priceRegion, share: 0.5, priceRegion}));
    const input = {clusters: 1_800, machines: 45_000, priceBook: "aws", regions} as const;
    check(evaluateWithExplanations(() => buildTraceablePlan(input, {...catalog, prices: {...book, services}})));
    expect(findings.rules).toContain(quantityInPriceTierFormula);
    expect(findings.mismatches).toEqual([]);
  });

  test("evaluate to the explained value for rollouts, layouts and failures", async () => {
    const hosted = {clusters: 90, controlPlaneMachines: 0, hostedControlPlanes: "kamaji", provider: "metal3"} as const;
    for (const input of [
      ...scenarioPresets.map(({input}) => input),
      hosted,
      ...(await fc.sample(scenario, {numRuns: 20, seed}))
    ]) {
      const planned = evaluateWithExplanations(() => buildTraceablePlan(input, catalog));
      check(evaluateWithExplanations(() => traceCreationAndUpgradeTimes(planned, catalog)));
      check(evaluateWithExplanations(() => computeLayoutBlastRadiusAndLatency(planned, catalog)));
    }
    const regions = ["us-east-1", "us-west-2"].map((priceRegion) => ({name: priceRegion, share: 0.5, priceRegion}));
    for (const layout of ["multi", "regional", "hierarchical"] as const) {
      const planned = evaluateWithExplanations(() =>
        buildTraceablePlan({clusters: 1_300, regions, layout, residency: ["us-east-1"]}, catalog)
      );
      check(evaluateWithExplanations(() => computeLayoutBlastRadiusAndLatency(planned, catalog)));
      for (const loss of evaluateWithExplanations(() => computeBlastRadiusPerFailureDomain(planned, catalog)))
        check(evaluateWithExplanations(() => analyzeOutageImpactAndRecovery(loss, planned, catalog)));
    }
    const losses: ScenarioInput[] = [
      {clusters: 900, priceBook: "aws", layout: "regional", regions},
      // Losing a site takes down two of five nodes.
      {clusters: 900, basis: "guide"},
      {clusters: 300, layout: "single", regions, controlPlaneMachines: 0, hostedControlPlanes: "kkp"}
    ];
    for (const lost of losses) {
      const planned = explained(lost);
      for (const loss of evaluateWithExplanations(() => computeBlastRadiusPerFailureDomain(planned, catalogOf(lost))))
        check(evaluateWithExplanations(() => analyzeOutageImpactAndRecovery(loss, planned, catalogOf(lost))));
    }
    expect(findings.mismatches).toEqual([]);
  });

  test("evaluate to the explained value for workload cluster sizing", async () => {
    const fleet = plan({clusters: 300}, catalog);
    for (const input of [{}, ...(await fc.sample(workloadInput, {numRuns: tries(200), seed}))])
      check(evaluateWithExplanations(() => computeTraceableWorkloadClusterSizing(fleet, input, {catalog, reference})));
    expect(findings.mismatches).toEqual([]);
  });

  test("evaluate to the explained value for totals that explain() computes on request", () => {
    const planned = plan({}, catalog);
    for (const {id} of catalog.stated)
      for (const end of ["low", "high"]) check(explain(withoutOrder(planned), catalog, `stated.${id}.${end}`));
    const priced = plan({clusters: 1_800, machines: 45_000, priceBook: "aws"}, books.aws ?? catalog);
    const alike = `cost.lines.like=${priced.cost?.lines[0]?.id ?? ""}`;
    const sums = ["bill.role=platform.total.vcpu.plan", "cost.byLine.role=platform.month.plan", `${alike}.month.plan`];
    for (const path of [...sums, `${alike}.quantity.plan`, "with:basis=demand.totals.vcpu.plan"])
      check(explain(withoutOrder(priced), books.aws ?? catalog, path));
    check(explain(withoutOrder(planned), catalog, "room.clusters"));
    const {months} = forecastGrowth({clusters: 300, horizon: 12, clustersPercent: 50}, catalog, "2026-11-22");
    check(explainForecastValue(months, withoutOrder(planned), catalog, "growth.12.totals.nodes.plan"));
    expect(findings.mismatches).toEqual([]);
  });

  test("are flagged if their text gives the wrong value or their arithmetic is marked as prose", () => {
    const findMismatches = (rule: Omit<Formula, "names">) => {
      const found = emptyFindings();
      const half = evaluateWithExplanations(() => {
        const terms = [7, 2].map((value) => createValueCitingScenarioField("clusters", "Clusters", "", value));
        return figure("Half", "", {names: ["all", "two"], ...rule}, ...terms);
      });
      textChecker(found)(half);
      return found.mismatches;
    };
    const apply = (all: number, two: number) => all / two;
    expect(findMismatches({format: (all, two) => `${all} / ${two}`, apply})).toEqual([]);
    expect(findMismatches({format: (all, two) => `${all} × ${two}`, apply})).toEqual([
      expect.stringMatching(/^Half is 3.5, not 7 × 2: with exact terms it gives 1[34]\./)
    ]);
    expect(findMismatches({format: (all, two) => `ceil(${all} / ${two})`, apply})).toHaveLength(1);
    expect(findMismatches({format: (all, two) => `half of ${all}, not ${two}`, apply})).toHaveLength(1);
    expect(findMismatches({format: (all, two) => `${all} / ${two}`, apply, prose: "searched"})).toEqual([
      expect.stringContaining("though it calls itself prose")
    ]);
  });

  test("are all exercised by the tests in this file", async () => {
    const declared = await listDeclaredFormulas();
    const find = declarationFinder(declared);
    expect([...findings.rules].filter((rule) => !rule.calculation && !find(rule)).map(formulaSource)).toEqual([]);
    const exercised = new Set([...findings.rules].map((rule) => find(rule)?.name));
    expect(declared.map(({name}) => name).filter((name) => !exercised.has(name))).toEqual([]);
    expect(exercised).toContain("common/engine/common-formulas.ts sumFormula");
  });

  test("use prose instead of arithmetic only in listed cases, such as searches, curve fits and lookups", async () => {
    const declared = await listDeclaredFormulas();
    const prose = declared.flatMap(({name, rule}) => (rule.prose ? [`${name}: ${rule.prose}`] : []));
    expect(prose.sort()).toEqual(
      [
        "common/engine/apportion.ts createMinPeakLoadSplitFormula: apportioned",
        "common/engine/apportion.ts createWeightedSplitFormula: apportioned",
        "inputs/catalog/distance.ts greatCircleDistanceFormula: distance",
        "model/placement/count.ts createManagementClusterCountFormula: searched",
        "model/rollout/scale-out.ts creationTimeLinearCoefficientFormula: fitted",
        "model/rollout/scale-out.ts creationTimeQuadraticCoefficientFormula: fitted",
        "model/tiers/etcd.ts createEtcdExampleMachineFormula: looked-up",
        "model/sizes/node-catalog.ts createVmSizeLookupFormula: looked-up",
        "model/nodes/size-ladder.ts createMemoryStepFormula: searched",
        "model/nodes/size-ladder.ts createVcpuStepFormula: searched",
        "analyses/explain/room.ts createMaxClusterCountFormula: searched",
        "analyses/workload/figures.ts hpaScalingMinutesFormula: searched"
      ].sort()
    );
  });

  test('end only with approved remarks, such as "sized for N+1"', () => {
    expect([...findings.remarks].sort()).toEqual([
      "",
      "because the scale tier has no upper bound",
      "billed to both sender and receiver",
      "listed on one BOM line per instance",
      "remainder assigned in order",
      "sized for N+1",
      "so that the shares add up"
    ]);
  });

  test("never use the same name for two operands", () => {
    expect([...findings.rules].filter(({names}) => new Set(names).size < names.length).map(({names}) => names)).toEqual(
      []
    );
  });

  test("rarely differ by more than 0.01% when recomputed from the displayed digits", () => {
    expect(findings.texts).toBeGreaterThan(tries(50_000, 50_000));
    expect(findings.roundedOff / findings.texts).toBeLessThan(0.01);
  });
});
