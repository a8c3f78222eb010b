// Checks the WAN price and the break-even price.

import {sum} from "d3-array";
import {describe, expect, test} from "vitest";
import {createFleet} from "../../src/lib/analyses/designs/candidates/settings.js";
import {listOptions} from "../../src/lib/analyses/designs/options/list.js";
import type {Option} from "../../src/lib/analyses/designs/options/rows.js";
import {runSteps} from "../../src/lib/analyses/designs/steps.js";
import {describeWanBreakEven, findWanBreakEven} from "../../src/lib/analyses/designs/wan-break-even.js";
import {forecastGrowth} from "../../src/lib/analyses/growth/forecast.js";
import type {ScenarioInput} from "../../src/lib/inputs/scenario/fields.js";
import {plan} from "../../src/library.js";
import {eightRegions} from "../support/geography.js";
import {inCities} from "../support/places.js";
import {onprem} from "../support/priced.js";

const today = "2027-01-04";
const toFleet = (input: ScenarioInput) => createFleet(input, onprem, today);
const listWanLines = (input: ScenarioInput) =>
  (plan(input, {today, details: true}).costLines ?? []).filter(({item}) => item === "WAN bandwidth");

const two: ScenarioInput = {clusters: 200, centraliseMetrics: true, hosts: "new", ...inCities(["London", "Paris"])};

describe("the WAN price", () => {
  test("has no default", () => {
    expect(listWanLines(two)).toEqual([]);
  });

  test("adds its price for each Mbit/s of peak bandwidth", () => {
    const lines = listWanLines({...two, wanPrice: 12});
    const mbps = sum(lines, ({quantity}) => quantity.plan);
    const getMonthly = (input: ScenarioInput) => plan(input, {today}).summary.amortizedMonthlyUsd;
    expect(mbps).toBeGreaterThan(1);
    expect(getMonthly({...two, wanPrice: 12}) - getMonthly(two)).toBeCloseTo(12 * mbps, 1);
  });

  test("adds nothing in one region, or in a cloud, which charges for transfer", () => {
    expect(listWanLines({clusters: 200, wanPrice: 12})).toEqual([]);
    expect(listWanLines({...two, provider: "aws", wanPrice: 12})).toEqual([]);
  });
});

describe("the break-even price", () => {
  const withRows = (input: ScenarioInput) => {
    const fleet = toFleet(input);
    return [runSteps(listOptions(fleet)).rows, fleet] as const;
  };

  test.each([two, eightRegions])("is where the two layouts change places when it is entered (%#)", (input) => {
    const {cheaper, other, usd} = findWanBreakEven(...withRows(input)) ?? expect.fail("There is no break-even price.");
    const getTco = ({changes}: Option, wanPrice: number) =>
      forecastGrowth({...input, ...changes, wanPrice}, onprem, today).money?.tco ?? Number.NaN;
    expect(getTco(cheaper, 0.95 * usd)).toBeLessThan(getTco(other, 0.95 * usd));
    expect(getTco(cheaper, 1.05 * usd)).toBeGreaterThan(getTco(other, 1.05 * usd));
  });

  test("is stated only while the WAN has no price", () => {
    expect(describeWanBreakEven(...withRows(two))).toMatch(
      /^This plan costs less than Regional while the WAN costs under \$/
    );
    expect(describeWanBreakEven(...withRows({...two, wanPrice: 5}))).toBe("");
  });
});
