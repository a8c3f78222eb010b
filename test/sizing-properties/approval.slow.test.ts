// Approves generated fleets, and reopens them unchanged and later.

import {range} from "d3-array";
import * as fc from "fast-check";
import {describe, expect, test} from "vitest";
import {explain} from "../../src/lib/analyses/explain/explain.js";
import {approvePlan} from "../../src/lib/analyses/growth/approve.js";
import {forecastGrowth, type GrowthForecast} from "../../src/lib/analyses/growth/forecast.js";
import type {OrderItem} from "../../src/lib/analyses/growth/orders/item.js";
import type {ScenarioInput} from "../../src/lib/inputs/scenario/fields.js";
import {formatScenarioQuery, parseScenarioQuery} from "../../src/lib/inputs/scenario/link.js";
import {addDays} from "../../src/lib/model/base/forecast-dates.js";
import {withoutOrder} from "../../src/lib/model/plan/bom-plan.js";
import {plan} from "../../src/lib/model/plan/plan.js";
import {tries} from "../support/tries.js";
import {getCatalog, realisticFleet, toScenario} from "./fleets.js";

const TODAY = "2026-12-29";
const HORIZON = 30;

const variants: ScenarioInput[] = [
  {},
  {hosts: "new", oneTimeCosts: {network: 5_000}},
  {commitment: "1yr"},
  {ownHosts: {hosts: 4, cores: 32, memoryGiB: 256, usedPercent: 50}},
  {survive: "management-cluster"}
];

// Linear growth in whole clusters gives the same fleets from any month onward.
const scenarios = (
  await fc.sample(
    realisticFleet.filter(({clusters}) => clusters <= 2_000),
    {numRuns: tries(200), seed: 94}
  )
).map(
  (fleet, index): ScenarioInput => ({
    ...toScenario(fleet),
    ...variants[index % variants.length],
    mode: "linear",
    per: "month",
    clustersNumber: Math.ceil(fleet.clusters / 50),
    horizon: HORIZON
  })
);

const forecast = (input: ScenarioInput, today = TODAY): GrowthForecast =>
  forecastGrowth(input, getCatalog(input), today);

/** Approves a forecast, and passes the result through a link. */
function approve(input: ScenarioInput, original: GrowthForecast): ScenarioInput {
  const catalog = getCatalog(input);
  const {input: reopened, problems} = parseScenarioQuery(
    formatScenarioQuery({...input, ...approvePlan(original)}, catalog),
    catalog
  );
  expect(problems).toEqual([]);
  return reopened;
}

/** Load balancers follow the workload clusters, so a later fleet already has its own. */
const describeItems = (items: readonly OrderItem[]): string[] =>
  items
    .filter(({kind}) => kind !== "service")
    .map(({neededBy, quantity, name, specification, region}) =>
      [neededBy, quantity, name, specification, region].join(" ")
    )
    .sort();

test.each(scenarios.slice(0, tries(40)))("a reopened plan explains the cost that it shows: %j", (input) => {
  const catalog = getCatalog(input);
  const grown = {
    ...approve(input, forecast(input)),
    clusters: 2 * Number(input.clusters),
    machines: 2 * Number(input.machines)
  };
  const planned = plan(grown, catalog);
  expect(explain(withoutOrder(planned), catalog, "cost.month.plan").value).toBe(planned.cost?.month.plan);
});

describe.each(scenarios)("%j", (input) => {
  test("orders nothing new when it is reopened unchanged, and has the same TCO", () => {
    const original = forecast(input);
    const reopened = forecast(approve(input, original));

    expect(describeItems(reopened.orders)).toEqual(describeItems(original.orders.filter(({month}) => month > 0)));
    expect(reopened.money?.atStart).toBe(0);
    expect(Math.abs(Number(reopened.money?.tco) - Number(original.money?.tco))).toBeLessThan(1);
  });

  test("has the remaining orders when it is reopened on its forecast, before its hardware first changes", () => {
    const original = forecast(input);
    const isChange = (index: number) => original.orders.some((item) => item.month === index);
    const month = (range(1, 12).find(isChange) ?? 12) - 1;
    const {date, clusters, machines} = original.months[month]?.fleet ?? expect.unreachable();
    const later = forecast(
      {...approve(input, original), clusters, machines, horizon: HORIZON - month},
      addDays(date, -1)
    );

    expect(later.growth.start).toBe(date);
    // The reopened plan estimates the bucket's earlier contents, so later orders for it can differ slightly.
    const isCompared = ({kind, month}: OrderItem) => kind !== "objectTB" || month === 0;
    expect(describeItems(later.orders.filter(isCompared))).toEqual(
      describeItems(original.orders.filter((item) => item.month > 0 && isCompared(item)))
    );
    const getFinalTB = ({periods}: GrowthForecast) => periods.at(-1)?.plan.totals.objectTB.plan ?? 0;
    expect(Math.abs(getFinalTB(later) - getFinalTB(original))).toBeLessThanOrEqual(0.05 * getFinalTB(original));
  });
});
