import {describe, expect, test} from "vitest";
import {buildActionPlan} from "../../../../src/lib/analyses/growth/actions.js";
import {forecastRemainingCapacity} from "../../../../src/lib/analyses/growth/capacity-table.js";
import {forecastGrowth} from "../../../../src/lib/analyses/growth/forecast.js";
import {getBomRunway} from "../../../../src/lib/analyses/growth/runway.js";
import type {PlannerQueryInputs} from "../../../../src/lib/analyses/queries/context.js";
import {createPlannerQueryService} from "../../../../src/lib/analyses/queries/service.js";
import {parseSimulationUrlQuery} from "../../../../src/lib/analyses/risk/link.js";
import {simulatePlanRisk} from "../../../../src/lib/analyses/risk/risk.js";
import {
  computeOutcomeSensitivity,
  planAtParameterExtremes,
  type SimulationOutcomeId
} from "../../../../src/lib/analyses/risk/sensitivity.js";
import type {Catalog} from "../../../../src/lib/inputs/catalog/tables.js";
import type {ScenarioInput} from "../../../../src/lib/inputs/scenario/fields.js";
import {plan} from "../../../../src/lib/model/plan/plan.js";
import {catalog, priceBook} from "../../../support/library.js";
import {onprem as priced} from "../../../support/priced.js";

const fewDraws = "u.draws=200";
const setting: PlannerQueryInputs = {
  input: {clusters: 300},
  today: "2026-12-23",
  uncertainty: fewDraws,
  book: {id: "onprem"}
};
const createService = () => createPlannerQueryService({catalog: async () => catalog, book: priceBook});

const simulateScenario = (input: ScenarioInput, tables: Catalog, query: string) =>
  simulatePlanRisk(input, tables, parseSimulationUrlQuery(query).uncertainty);

function findSensitivity({input, uncertainty}: PlannerQueryInputs, outcome: SimulationOutcomeId) {
  const run = simulateScenario(input, priced, uncertainty);
  return computeOutcomeSensitivity(outcome, run, planAtParameterExtremes(input, priced, run.risk.parameters));
}

describe("the Web Worker's query service", () => {
  test("gives the same risk results whether a parameter is set to a constant in the URL or in its data table", async () => {
    const fixed = {...setting, uncertainty: `${fewDraws}&u.constant/object-size=5`};
    const rows = catalog.constants.map((row) =>
      row.id === "object-size" ? {...row, low: 5, likely: 5, high: 5} : row
    );
    const {limits} = simulateScenario(fixed.input, priced, fixed.uncertainty).risk;
    const utilisations = (all: typeof limits) => Object.fromEntries(all.map(({id, utilisation}) => [id, utilisation]));
    expect(utilisations(limits)).toEqual(
      utilisations(simulateScenario(setting.input, {...priced, constants: rows}, setting.uncertainty).risk.limits)
    );
    expect(utilisations(limits)).not.toEqual(
      utilisations(simulateScenario(setting.input, priced, setting.uncertainty).risk.limits)
    );
    const {correlations} = findSensitivity(fixed, "limit/etcd-db");
    expect(correlations.map(({parameter}) => parameter)).not.toContain("constant/object-size");
  });

  test("centers the sensitivity chart on the user's most likely values", async () => {
    const input = {...setting.input, policyCap: 500};
    const marked = {...setting, input, uncertainty: `${fewDraws}&u.input/clusters=350~400~450`};
    const {plan: planned, base} = findSensitivity(marked, "limit/clusters-per-management-cluster");
    expect([planned, base]).toEqual([0.6, 0.8]);
  });

  test("returns the TCO with its sensitivity analysis, and none for a limit that does not apply", async () => {
    const {tco, bars} = await createService().answer({...setting, name: "sensitivity"});
    expect(tco).toBe(forecastGrowth({clusters: 300}, priced, setting.today).money?.tco);
    expect(bars.map(({parameter}) => parameter)).toEqual(expect.arrayContaining(["price/onprem/usd-per-kwh"]));
    const limit = findSensitivity(setting, "limit/objects-per-namespace");
    expect(limit).toMatchObject({plan: Number.NaN, bars: [], correlations: []});
  });

  test("runs 500 simulations for a large plan unless a count is requested", () => {
    const countDraws = (managementClusters: number, uncertainty: string) => {
      const input = {clusters: 900, machines: 9_000, layout: "multi", managementClusters} as const;
      return simulateScenario(input, catalog, uncertainty).risk.draws;
    };
    expect(countDraws(9, "")).toBe(500);
    expect(countDraws(9, fewDraws)).toBe(200);
    expect(countDraws(8, "u.draws=600")).toBe(600);
  });

  test("answers overview and forecast queries with structured-cloneable data", async () => {
    const input = {clusters: 300, to: 600, by: "2028-12-01", sizedFor: "today"} as const;
    const today = "2026-12-23";
    const answer = await createService().answer({...setting, input, name: "details"});
    const forecast = await createService().answer({...setting, input, name: "forecast"});
    const {scenario} = plan(input, priced);
    const ahead = forecastGrowth(scenario, priced, today);
    const capacity = forecastRemainingCapacity(ahead, getBomRunway(ahead));
    const actions = buildActionPlan(ahead, priced);
    const {enough, months, shortages} = forecast;
    expect([{rows: capacity.rows, enough, months, shortages}, forecast.actions]).toEqual([capacity, actions]);
    // Only a distant resource may differ from its exact row, and it must carry what its row says.
    expect(answer.utilization[0]).toEqual(capacity.rows[0]);
    expect(answer.utilization.some(({isDistant}) => isDistant)).toBe(true);
    for (const exact of capacity.rows) {
      const row = answer.utilization.find(({id}) => id === exact.id);
      if (row?.isDistant) expect(row.clusters).toBeLessThanOrEqual(exact.clusters ?? Infinity);
      else expect(row).toEqual(exact);
    }
    expect(structuredClone(forecast)).toEqual(forecast);
    expect(structuredClone(answer)).toEqual(answer);
  });

  test("answers a layouts query with structured-cloneable data", async () => {
    const answer = await createService().answer({...setting, name: "options", args: ["short"]});
    expect(answer.rows.map(({isCurrent}) => isCurrent).lastIndexOf(true)).toBe(0);
    expect(structuredClone(answer)).toEqual(answer);
  });

  test("pauses between the steps of a design search, and returns structured-cloneable data", async () => {
    const fractions: number[] = [];
    const answer = await createService().answer({...setting, name: "savings"}, async (fraction) => {
      fractions.push(fraction);
    });

    expect(fractions.length).toBeGreaterThan(3);
    expect(fractions).toEqual(fractions.toSorted((a, b) => a - b));
    expect(fractions.at(-1)).toBeLessThanOrEqual(1);
    expect(structuredClone(answer)).toEqual(answer);
  });

  test("ends a design search when the progress listener rejects", async () => {
    const cancel = () => Promise.reject(new Error("canceled"));
    await expect(createService().answer({...setting, name: "savings"}, cancel)).rejects.toThrow("canceled");
  });
});
