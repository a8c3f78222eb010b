// Checks what a forecast carries from month to month: the bucket's contents, the servers and the instances.

import {sum} from "d3-array";
import {describe, expect, test} from "vitest";
import {forecastGrowth} from "../../../../src/lib/analyses/growth/forecast.js";
import {describeOrder} from "../../../../src/lib/analyses/growth/orders/describe.js";
import type {OrderItem} from "../../../../src/lib/analyses/growth/orders/item.js";
import type {ScenarioInput} from "../../../../src/lib/inputs/scenario/fields.js";
import {plan} from "../../../../src/lib/model/plan/plan.js";
import {aws, onprem} from "../../../support/priced.js";
import {listForecastPurchases} from "../../../support/purchases.js";

const TODAY = "2026-12-28";
const metrics = {
  clusters: 100,
  provider: "aws",
  centraliseMetrics: true,
  tieredRetention: false,
  growthPercent: 0,
  horizon: 15
} as const;

describe("a new metrics bucket", () => {
  test("is billed for the samples written so far", () => {
    const fleet = {...metrics, sizedFor: "today"} as const;
    const {months, money} = forecastGrowth(fleet, aws, TODAY);
    const {cost} = plan(fleet, aws);
    const full = sum(cost?.lines ?? [], ({item, month}) => (item === "object/capacity" ? month.plan : 0));
    const billedShare = (month: number) => 1 - (Number(cost?.month.plan) - Number(months[month]?.cost?.plan)) / full;

    // Samples are kept for a year, plus a few days until they are deleted.
    expect([0, 5, 14].map(billedShare)).toEqual([1 / 12, 6 / 12, 1].map((share) => expect.closeTo(share, 1)));
    expect(money?.eachMonth).toBe(cost?.eachMonth.plan);
  });

  test("outgrows its initial size only when it has filled", () => {
    const {months} = forecastGrowth({...metrics, growthPercent: 20}, aws, TODAY);
    const sizes = months.map(({plan}) => plan.totals.objectTB.plan);
    expect(sizes[5]).toBe(sizes[0]);
    // The third period ends with the samples of months 3 to 14, whose mean size is 1.2^(8.5 / 12) = 1.14× the first.
    expect(Number(sizes[15]) / Number(sizes[0])).toBeCloseTo(1.14, 1);
  });
});

describe("outgrown servers", () => {
  test("are replaced at the full price of the new ones", () => {
    const fleet = {
      clusters: 20,
      machines: 100,
      to: 3_000,
      by: "2029-12-01",
      provider: "metal3",
      bareMetal: true,
      server: ["16x64:1.92TB"],
      platform: "acm"
    } as const;
    const forecast = forecastGrowth(fleet, onprem, TODAY);
    const {months, money} = forecast;
    const month = months.findIndex(({fleet}) => fleet.date === money?.serversOutgrownOn);
    const {cost} = months[month]?.plan ?? {};

    expect(listForecastPurchases(forecast).find((purchase) => purchase.month === month)).toMatchObject({
      items: expect.arrayContaining([
        expect.objectContaining({
          kind: "server",
          quantity: cost?.hosts[0]?.hosts.plan,
          total: cost?.hosts[0]?.hosts.plan
        })
      ]),
      upfront: cost?.upfront.plan
    });
    expect(money?.later).toBeGreaterThanOrEqual(Number(cost?.upfront.plan));
  });
});

describe("cloud workers", () => {
  test("are added when the purchased instances are full, not the specified size", () => {
    // No instance has 5 vCPU and 20 GiB, so both fleets run on 8 vCPU and 32 GiB.
    const fleet = {
      clusters: 50,
      to: 600,
      by: "2028-01-01",
      provider: "aws",
      observabilityNodes: "shared",
      controllerNodes: "shared",
      etcdNodes: "shared"
    } as const;
    const countFinalWorkers = (input: ScenarioInput) =>
      forecastGrowth(input, aws, TODAY)
        .months.at(-1)
        ?.plan.bill.find(({role}) => role === "platform")?.nodes.plan ?? expect.fail("No workers");
    expect(countFinalWorkers({...fleet, overrides: {"rule/worker-vcpu": 5, "rule/worker-memory": 20}})).toBe(
      countFinalWorkers({...fleet, overrides: {"rule/worker-vcpu": 8, "rule/worker-memory": 32}})
    );
  });
});

test("an order does not net one pool's new instances against those that another pool replaces", () => {
  const item = (role: string, name: string, quantity: number) =>
    ({kind: "instance", role, name, quantity}) as OrderItem;
  const items = [item("control-plane", "large", 3), item("control-plane", "small", -3), item("platform", "small", 1)];
  expect(describeOrder(items, aws)).toBe("1 × small, and 3 × large to replace 3 × small");
});
