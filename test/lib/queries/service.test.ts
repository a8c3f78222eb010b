import {expect, test} from "vitest";
import {summarizeGrowth} from "../../../src/lib/growth/actions.js";
import {plan} from "../../../src/lib/plan/plan.js";
import type {QueryContext} from "../../../src/lib/queries/protocol.js";
import {createPlannerQueryService} from "../../../src/lib/queries/service.js";
import {parseUncertainty} from "../../../src/lib/risk/link.js";
import {simulatePlanRisk} from "../../../src/lib/risk/risk.js";
import {computeRankCorrelations, planRangeEnds, computeTornadoBars} from "../../../src/lib/risk/sensitivity.js";
import {catalog, priceBook, pricedCatalog} from "../../library.js";
import {onprem as priced} from "../../priced.js";

const few = "u.draws=200";
const setting: QueryContext = {input: {clusters: 300}, uncertainty: few, book: {id: "onprem"}};
const open = () => createPlannerQueryService({catalog: async () => catalog, book: priceBook});

test("desk.answer(setting, {about: risk}) is riskOf() without the plan", async () => {
  const desk = open();
  const {risk} = simulatePlanRisk({clusters: 300}, await pricedCatalog("onprem"), parseUncertainty(few).uncertainty);
  const {plan: _plan, parameters: _parameters, ...summary} = risk;
  expect(await desk.answer(setting, {about: "risk"})).toEqual({risk: summary, problems: []});
});

test("a parameter that is fixed elsewhere holds in every draw, as if its row said so", async () => {
  const fixed = {...setting, uncertainty: `${few}&u.constant/object-size=5`};
  const rows = catalog.constants.map((row) => (row.id === "object-size" ? {...row, low: 5, likely: 5, high: 5} : row));
  const moved = createPlannerQueryService({catalog: async () => ({...catalog, constants: rows}), book: priceBook});
  const {limits} = (await open().answer(fixed, {about: "risk"})).risk;
  const utilisations = (all: typeof limits) => Object.fromEntries(all.map(({id, utilisation}) => [id, utilisation]));
  expect(utilisations(limits)).toEqual(utilisations((await moved.answer(setting, {about: "risk"})).risk.limits));
  expect(utilisations(limits)).not.toEqual(utilisations((await open().answer(setting, {about: "risk"})).risk.limits));
  const {correlations} = await open().answer(fixed, {about: "outcome", outcome: "limit/etcd-db"});
  expect(correlations.map(({parameter}) => parameter)).not.toContain("constant/object-size");
});

test("bars go from the likeliest values where marks put those elsewhere, and the plan stays where it is", async () => {
  const input = {...setting.input, policyCap: 500};
  const marked = {...setting, input, uncertainty: `${few}&u.input/clusters=350~400~450`};
  const {plan: own, base} = await open().answer(marked, {
    about: "outcome",
    outcome: "limit/clusters-per-management-cluster"
  });
  expect([own, base]).toEqual([0.6, 0.8]);
});

test("desk.answer(setting, {about: outcome}) holds the plan's value, bars and correlations", async () => {
  const {risk, plans, sample} = simulatePlanRisk({clusters: 300}, priced, parseUncertainty(few).uncertainty);
  const answer = await open().answer(setting, {about: "outcome", outcome: "month"});
  expect([answer.plan, answer.base]).toEqual(Array(2).fill(plan({clusters: 300}, priced).cost?.month.plan));
  expect(answer.bars).toEqual(computeTornadoBars("month", planRangeEnds({clusters: 300}, priced, risk.parameters)));
  expect(answer.correlations).toEqual(computeRankCorrelations("month", plans, sample));
  const limit = await open().answer(setting, {about: "outcome", outcome: "limit/objects-per-namespace"});
  expect(limit).toMatchObject({plan: Number.NaN, bars: [], correlations: []});
});

test("plans with many management clusters are drawn less often, unless a number of draws is asked for", async () => {
  const drawn = async (managementClusters: number, uncertainty: string) => {
    const input = {clusters: 900, machines: 9_000, layout: "multi", managementClusters} as const;
    return (await open().answer({input, uncertainty}, {about: "risk"})).risk.draws;
  };
  expect(await drawn(9, "")).toBe(500);
  expect(await drawn(9, few)).toBe(200);
  expect(await drawn(8, "u.draws=600")).toBe(600);
});

test("desk.answer(setting, {about: overview}) has the years and the tiers of the plan, as data that a worker can send", async () => {
  const input = {clusters: 300, to: 600, by: "2028-12-01"};
  const today = "2026-12-23";
  const answer = await open().answer({...setting, input}, {about: "overview", today});
  const forecast = await open().answer({...setting, input}, {about: "forecast", today});
  const {scenario} = plan(input, priced);
  const {room, actions} = summarizeGrowth(scenario, priced, today) ?? {};
  const {enough, months, shortages} = forecast;
  expect([{rows: answer.utilization, enough, months, shortages}, forecast.actions]).toEqual([room, actions]);
  expect(Object.keys(answer.tierPrices)).toContain("etcd");
  expect(structuredClone(forecast)).toEqual(forecast);
  expect(structuredClone(answer)).toEqual(answer);
});

test("desk.answer(setting, {about: layouts}) is data that a worker can send", async () => {
  const answer = await open().answer(setting, {about: "layouts", today: "2026-12-23"});
  expect(answer.columns.map(({isCurrent}) => isCurrent).lastIndexOf(true)).toBe(0);
  expect(structuredClone(answer)).toEqual(answer);
});
