import {describe, expect, test} from "vitest";
import {
  explainLayoutComparisonValue,
  explainPlanValueInAnyLayout
} from "../../../../src/lib/analyses/designs/candidates/explain.js";
import {analyzeZoneClusterAndRegionOutages} from "../../../../src/lib/analyses/failure/failure.js";
import {groupFailures} from "../../../../src/lib/analyses/failure/groups.js";
import {type ScenarioInput, scenarioFields} from "../../../../src/lib/inputs/scenario/fields.js";
import {resolvePriceBookId} from "../../../../src/lib/inputs/scenario/scenario.js";
import {withoutOrder} from "../../../../src/lib/model/plan/bom-plan.js";
import {plan} from "../../../../src/lib/model/plan/plan.js";
import {planAllLayouts} from "../../../support/designs.js";
import {evaluate} from "../../../support/explanation-checker.js";
import {collectExplanationInputs} from "../../../support/explanation-inputs.js";
import {catalog, pricedCatalog} from "../../../support/library.js";
import {inCities} from "../../../support/places.js";
import {numberedRegions} from "./fleets.js";

const regions = ["a", "b", "c", "d"].map((name) => ({name, share: 0.25}));

describe("layout comparison", () => {
  test("groups regions that have identical failure outcomes", () => {
    const planned = plan({clusters: 2_000, regions, layout: "regional", fleetController: true}, catalog);
    const {rows} = analyzeZoneClusterAndRegionOutages(planned, catalog);
    const groups = groupFailures(rows, planned).filter(({worst}) => worst.scope === "region");
    // Region a differs because it hosts the fleet controller.
    expect(groups.map(({ids}) => ids.join(""))).toEqual(["a", "bcd"]);
    expect(groups[1]?.worst.stops).toEqual(["500 clusters go down."]);
  });

  const inputs: ScenarioInput[] = [
    {clusters: 60},
    {clusters: 1_500, regions: numberedRegions(3), residency: ["r2"], regionRtt: {"r1/r3": 120}},
    {
      clusters: 300,
      provider: "aws",
      regions: ["us-east-1", "us-east-2"].map((priceRegion) => ({name: priceRegion, share: 0.5, priceRegion}))
    },
    {clusters: 300, ...inCities(["Leeds", "Osaka"])}
  ];

  const numberAt = (from: unknown, path: string) =>
    path.split(".").reduce((value, key) => (value as Record<string, unknown>)[key], from);

  test("traces each RTT to scenario inputs and data table cells that cite a source", () => {
    for (const input of inputs) {
      for (const option of planAllLayouts(input, catalog)) {
        const known = option.fleetRtt.flatMap(({rtt}, index) => (rtt.ms ? `fleetRtt.${index}.rtt.ms` : []));
        for (const path of known.flatMap((ms) => [`${ms}.low`, `${ms}.likely`, `${ms}.high`])) {
          const explanation = explainLayoutComparisonValue(option, path, catalog);
          expect(explanation.value, path).toBe(numberAt(option, path));
          expect(evaluate(explanation)).toBe(explanation.value);
          for (const leaf of collectExplanationInputs(explanation)) {
            if (leaf.field) expect(Object.hasOwn(scenarioFields, leaf.field)).toBe(true);
            else expect([leaf.cell?.file, leaf.source, leaf.section, leaf.kind].every(Boolean), path).toBe(true);
          }
        }
      }
    }
  });

  test("shows the distance formula behind an estimated RTT", () => {
    const [option] = planAllLayouts(inputs[2] ?? {}, catalog);
    if (!option) throw new Error("no option");
    const explanation = explainLayoutComparisonValue(option, "fleetRtt.0.rtt.ms.likely", catalog);
    expect(explanation.formula).toBe("2 × distance × path factor / km/ms + fixed delay");
    expect(explanation.terms?.[0]?.terms?.map(({cell}) => `${cell?.row} ${cell?.column}`)).toEqual([
      "aws/us-east-1 latitude",
      "aws/us-east-1 longitude",
      "aws/us-east-2 latitude",
      "aws/us-east-2 longitude"
    ]);
  });

  const threeRegions = ["us", "eu", "ap"].map((name) => ({name, share: 1 / 3}));
  const explainedInputs: readonly ScenarioInput[] = [
    {clusters: 300},
    {clusters: 1_500, machines: 45_000, regions: threeRegions, priceBook: "aws", residency: ["eu"]}
  ];

  test("explains the cluster count, cost and blast radius of every layout", async () => {
    for (const input of explainedInputs) {
      const priced = await pricedCatalog(resolvePriceBookId(input));
      const current = plan(input, priced);
      for (const {id, plan: other, losses} of planAllLayouts(input, priced)) {
        const numbers = {
          "management.clusters": other.management.clusters,
          "cost.month.plan": other.cost?.month.plan,
          "failure.rows.1.clusterShare": losses[1]?.clusterShare
        };
        for (const [path, value = Number.NaN] of Object.entries(numbers)) {
          const explanation = explainPlanValueInAnyLayout(withoutOrder(current), priced, `layouts.${id}.${path}`);
          expect([id, path, explanation.value]).toEqual([id, path, value]);
          expect(evaluate(explanation)).toBeCloseTo(explanation.value, 6);
        }
      }
    }
  });
});
