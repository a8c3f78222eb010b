import {describe, expect, test} from "vitest";
import {type ScenarioInput, scenarioFields} from "../../../../src/lib/inputs/scenario/fields.js";
import {unitPickerFormsBySetting} from "../../../../src/lib/inputs/scenario/forms/unit-forms.js";
import {completeScenario} from "../../../../src/lib/inputs/scenario/scenario.js";
import {catalog} from "../../../support/library.js";

// At 0.8 euros per dollar, these are €16 per vCPU, a server for €12,000 and so on.
const input: ScenarioInput = {
  clusters: 60,
  hosts: "new",
  currency: {EUR: 0.8},
  budget: 5_000,
  server: ["32x512:7.68TB@15000"],
  vmSizes: ["small=4x16@100", "large=16x64"],
  prices: {"onprem/usd-per-vcpu-month": 20, "onprem/pue": 1.4},
  ownCosts: {people: 1_000}
};

const enter = (code: string, value: string) =>
  unitPickerFormsBySetting.currency.toChanges([{code, value}], {
    input,
    scenario: completeScenario(input, catalog),
    catalog
  });

describe("the currency form", () => {
  test.each([
    ["1.085", 1.085],
    ["0,920", 0.92],
    ["1,08", 1.08],
    ["1380", 1_380],
    ["16 250", 16_250]
  ])("reads the rate %s", (text, rate) => {
    expect(enter("CHF", text)).toEqual({currency: {CHF: rate}});
  });

  test("refuses a rate that could have a decimal comma or a thousands separator", () => {
    expect(() => enter("CHF", "1,085")).toThrow("1.085 or 1085");
  });

  test("keeps the amounts that the user entered when the exchange rate is corrected", () => {
    expect(enter("EUR", "0.5")).toEqual({
      currency: {EUR: 0.5},
      budget: 8_000,
      server: ["32x512:7.68TB@24000"],
      vmSizes: ["small=4x16@160", "large=16x64"],
      prices: {"onprem/usd-per-vcpu-month": 32, "onprem/pue": 1.4},
      ownCosts: {people: 1_600}
    });
  });

  test("keeps every setting that is in USD", () => {
    const fields = Object.entries(scenarioFields).filter(
      ([, field]) => "unit" in field && field.unit.startsWith("USD")
    );
    const amounts = fields.map(([key, {type}]) => [key, type === "number" ? 100 : {any: 100}]);
    const settings = {currency: {EUR: 0.8}, ...Object.fromEntries(amounts)};
    const context = {input: settings, scenario: completeScenario(input, catalog), catalog};
    expect(unitPickerFormsBySetting.currency.toChanges([{code: "EUR", value: "0.4"}], context)).toEqual({
      currency: {EUR: 0.4},
      ...Object.fromEntries(fields.map(([key, {type}]) => [key, type === "number" ? 200 : {any: 200}]))
    });
  });

  test("converts the amounts into another currency", () => {
    expect(enter("GBP", "0.5")).toEqual({currency: {GBP: 0.5}});
  });
});
