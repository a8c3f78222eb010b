import fc from "fast-check";
import {expect, test} from "vitest";
import {priceBookIds} from "../../src/lib/catalog/price-books.js";
import {quantityInTierFormula} from "../../src/lib/cost/pricing.js";
import type {Formula} from "../../src/lib/engine/formula.js";
import {figure, fromScenario} from "../../src/lib/engine/value.js";
import {analyzeSingleFailure} from "../../src/lib/failure/failure.js";
import {computeBlastRadii} from "../../src/lib/failure/losses.js";
import {explainForecastValue, forecastGrowth} from "../../src/lib/growth/forecast.js";
import {computeLayoutFigures} from "../../src/lib/layout/layouts.js";
import {evaluateWithExplanations} from "../../src/lib/model/explanation.js";
import {explain} from "../../src/lib/plan/explain.js";
import {buildPlan, plan} from "../../src/lib/plan/plan.js";
import {buildRolloutValues} from "../../src/lib/rollout/rollout.js";
import {type ScenarioInput, sizingMethodIds} from "../../src/lib/scenario/fields.js";
import {scenarioPresets} from "../../src/lib/scenario/scenario.js";
import {evaluateWorkloadCluster} from "../../src/lib/workload/workload.js";
import {withPlaces} from "../lib/layout/region-coordinates.js";
import {catalog, priceBook, pricedCatalog, reference} from "../library.js";
import {scenario} from "../scenarios.js";
import {tries} from "../tries.js";
import {workloadInput} from "../workload-input.js";
import {nothingFound, textChecker} from "./check-texts.js";
import {extremeScenario} from "./extreme-scenario.js";
import {codeOf, declarationFinder, declaredRules} from "./inventory.js";

const {SEED = 20_261_201} = process.env;
const seed = Number(SEED);
const scenarios = tries(160, 24);
const findings = nothingFound();
const check = textChecker(findings);
const books = Object.fromEntries(
  await Promise.all(priceBookIds.map(async (id) => [id, await pricedCatalog(id)] as const))
);
const catalogOf = ({priceBook = "onprem"}: ScenarioInput) => books[priceBook] ?? catalog;
const explained = (input: ScenarioInput) => evaluateWithExplanations(() => buildPlan(input, catalogOf(input)));

test("the text of every number of the presets gives that number, whatever basis and price book", () => {
  for (const priceBook of priceBookIds)
    for (const basis of sizingMethodIds)
      for (const {input} of scenarioPresets) check(explained({...input, basis, priceBook}));
  expect(findings.lies).toEqual([]);
  expect(findings.texts).toBeGreaterThan(5_000);
});

test("the text of every number of any scenario gives that number", async () => {
  const inputs = [
    ...fc.sample(scenario, {numRuns: scenarios, seed}),
    ...fc.sample(extremeScenario(await priceBook("onprem")), {numRuns: scenarios / 2, seed}),
    {clusters: 90, controlPlaneMachines: 0, hostedControlPlanes: "hypershift", tenants: {ocm: 30, own: 2}} as const,
    {clusters: 90, controlPlaneMachines: 0, hostedControlPlanes: "kamaji", provider: "metal3"} as const,
    {clusters: 90, controlPlaneMachines: 0, hostedControlPlanes: "kkp", provider: "aws"} as const, // volumes decide
    {clusters: 300, crsPayloadKB: 20_000, basis: "larger"} as const, // hard limits raise its management clusters
    {clusters: 250, priceBook: "aws", commitment: "3yr", machines: 6_250} as const, // bounds buy other disks
    {priceBook: "aws", managedMetrics: true, licences: {fleetCore: 100, managementVcpu: 50}} as const,
    {clusters: 60, platform: "acm", basis: "larger"} as const // control planes with etcd, in an odd number
  ];
  for (const input of inputs) check(explained(input));
  expect(findings.lies).toEqual([]);
}); // a hundred thousand texts: half a minute alone, more beside other files

test("the text of every part of a price with tiers gives that part", async () => {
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
  check(evaluateWithExplanations(() => buildPlan(input, {...catalog, prices: {...book, services}})));
  expect(findings.rules).toContain(quantityInTierFormula);
  expect(findings.lies).toEqual([]);
});

test("the text of every number of rollouts and layouts gives that number", () => {
  const hosted = {clusters: 90, controlPlaneMachines: 0, hostedControlPlanes: "kamaji", provider: "metal3"} as const;
  for (const input of [
    ...scenarioPresets.map(({input}) => input),
    hosted,
    ...fc.sample(scenario, {numRuns: 20, seed})
  ]) {
    const planned = evaluateWithExplanations(() => buildPlan(input, catalog));
    check(evaluateWithExplanations(() => buildRolloutValues(planned, catalog)));
    check(evaluateWithExplanations(() => computeLayoutFigures(planned, catalog)));
  }
  const regions = ["us-east-1", "us-west-2"].map((priceRegion) => ({name: priceRegion, share: 0.5, priceRegion}));
  for (const layout of ["multi", "regional", "hierarchical"] as const) {
    const planned = evaluateWithExplanations(() =>
      buildPlan({clusters: 1_300, regions, layout, residency: ["us-east-1"]}, withPlaces)
    );
    check(evaluateWithExplanations(() => computeLayoutFigures(planned, withPlaces)));
    for (const loss of evaluateWithExplanations(() => computeBlastRadii(planned, withPlaces)))
      check(evaluateWithExplanations(() => analyzeSingleFailure(loss, planned, withPlaces)));
  }
  const losses: ScenarioInput[] = [
    {clusters: 900, priceBook: "aws", layout: "regional", regions},
    {clusters: 900, basis: "guide"}, // with a site go two of five nodes
    {clusters: 300, layout: "single", regions, controlPlaneMachines: 0, hostedControlPlanes: "kkp"}
  ];
  for (const lost of losses) {
    const planned = explained(lost);
    for (const loss of evaluateWithExplanations(() => computeBlastRadii(planned, catalogOf(lost))))
      check(evaluateWithExplanations(() => analyzeSingleFailure(loss, planned, catalogOf(lost))));
  }
  expect(findings.lies).toEqual([]);
});

test("the text of every number of a workload cluster gives that number", () => {
  const fleet = plan({clusters: 300}, catalog);
  for (const input of [{}, ...fc.sample(workloadInput, {numRuns: tries(200), seed})])
    check(evaluateWithExplanations(() => evaluateWorkloadCluster(fleet, input, {catalog, reference})));
  expect(findings.lies).toEqual([]);
});

test("the text of every sum, stated total and capacity that explain() adds gives that number", () => {
  const planned = plan({}, catalog);
  for (const {id} of catalog.stated)
    for (const end of ["low", "high"]) check(explain(planned, catalog, `stated.${id}.${end}`));
  const priced = plan({clusters: 1_800, machines: 45_000, priceBook: "aws"}, books.aws ?? catalog);
  const alike = `cost.lines.like=${priced.cost?.lines[0]?.id ?? ""}`;
  const sums = ["bill.role=platform.total.vcpu.plan", "cost.byLine.role=platform.month.plan", `${alike}.month.plan`];
  for (const path of [...sums, `${alike}.quantity.plan`, "with:basis=demand.totals.vcpu.plan"])
    check(explain(priced, books.aws ?? catalog, path));
  const {months} = forecastGrowth({clusters: 300, horizon: 12, clustersPercent: 50}, catalog, "2026-11-22");
  check(explainForecastValue(months, planned, catalog, "growth.12.totals.nodes.plan"));
  expect(findings.lies).toEqual([]);
});

test("a text that gives another number, or calls a formula prose, is found", () => {
  const liesOf = (rule: Omit<Formula, "names">) => {
    const found = nothingFound();
    const half = evaluateWithExplanations(() => {
      const terms = [7, 2].map((value) => fromScenario("clusters", "Clusters", "", value));
      return figure("Half", "", {names: ["all", "two"], ...rule}, ...terms);
    });
    textChecker(found)(half);
    return found.lies;
  };
  const apply = (all: number, two: number) => all / two;
  expect(liesOf({format: (all, two) => `${all} / ${two}`, apply})).toEqual([]);
  expect(liesOf({format: (all, two) => `${all} × ${two}`, apply})).toEqual([
    expect.stringMatching(/^Half is 3.5, not 7 × 2: with exact terms it gives 1[34]\./)
  ]);
  expect(liesOf({format: (all, two) => `ceil(${all} / ${two})`, apply})).toHaveLength(1);
  expect(liesOf({format: (all, two) => `half of ${all}, not ${two}`, apply})).toHaveLength(1);
  expect(liesOf({format: (all, two) => `${all} / ${two}`, apply, prose: "searched"})).toEqual([
    expect.stringContaining("though it calls itself prose")
  ]);
});

test("every rule in code was met", async () => {
  const declared = await declaredRules();
  const find = declarationFinder(declared);
  expect([...findings.rules].filter((rule) => !rule.calculation && !find(rule)).map(codeOf)).toEqual([]);
  const met = new Set([...findings.rules].map((rule) => find(rule)?.name));
  expect(declared.map(({name}) => name).filter((name) => !met.has(name))).toEqual([]);
  expect(met).toContain("model/sums.ts sum");
});

test("rules that are no formulas say so, and these are all", async () => {
  const declared = await declaredRules();
  const prose = declared.flatMap(({name, rule}) => (rule.prose ? [`${name}: ${rule.prose}`] : []));
  expect(prose.sort()).toEqual(
    [
      "model/apportion.ts regionSeats: apportioned",
      "cost/pricing.ts greatCircle: distance",
      "sizing/management.ts raisedTo: searched",
      "rollout/scale-out.ts linearPart: fitted",
      "rollout/scale-out.ts quadraticPart: fitted",
      "sizing/node-sizes.ts vcpuOfClass: looked-up",
      "sizing/room-to-grow.ts carriedClusters: searched",
      "workload/figures.ts paceByDefault: searched"
    ].sort()
  );
});

test("words behind a formula are these and hold no number, and names of terms are told apart", () => {
  expect([...findings.remarks].sort()).toEqual([
    "",
    "because the scale tier has no upper bound",
    "billed to both sender and receiver",
    "listed on one BOM line per instance",
    "remainder assigned in order",
    "sized for N+1",
    "so that the shares add up"
  ]);
  expect([...findings.rules].filter(({names}) => new Set(names).size < names.length).map(({names}) => names)).toEqual(
    []
  );
});

test("a reader with the digits shown is rarely more than 0.01 % off", () => {
  expect(findings.texts).toBeGreaterThan(50_000);
  expect(findings.roundedOff / findings.texts).toBeLessThan(0.01);
});
