import {describe, expect, test} from "vitest";
import type {ScenarioInput} from "../../../../src/lib/inputs/scenario/fields.js";
import {completeScenario} from "../../../../src/lib/inputs/scenario/scenario.js";
import {evaluateWithExplanations} from "../../../../src/lib/model/base/explanation.js";
import {cacheInPlanner} from "../../../../src/lib/model/base/planner.js";
import {catalog} from "../../../support/library.js";

const createContext = (input: ScenarioInput) => ({catalog, scenario: completeScenario(input, catalog)});

describe("cacheInPlanner", () => {
  const readPrices = cacheInPlanner(["prices"], ({scenario}) => ({...scenario.prices}));

  test("reuses a result until a listed setting changes", () => {
    const first = readPrices(createContext({prices: {a: 1}}));
    expect(readPrices(createContext({prices: {a: 2}}))).toEqual({a: 2});
    expect(readPrices(createContext({prices: {a: 1}, clusters: 7}))).toBe(first);
  });

  test("hides the settings that are not listed", () => {
    // @ts-expect-error The calculation does not list `regions`.
    const readRegions = cacheInPlanner(["prices"], ({scenario}) => scenario.regions);
    expect(readRegions(createContext({}))).toBeUndefined();
  });

  test("keeps the results of each evaluator apart", () => {
    const context = createContext({});
    expect(evaluateWithExplanations(() => readPrices(context))).not.toBe(readPrices(context));
  });
});
