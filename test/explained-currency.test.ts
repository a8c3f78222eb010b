import {describe, expect, test} from "vitest";
import {formatExplainedValue, formatSubstituted, namePlace} from "../src/lib/analyses/explain/display.js";
import {explainTco} from "../src/lib/analyses/growth/explain-tco.js";
import type {ScenarioInput} from "../src/lib/inputs/scenario/fields.js";
import {type Explanation, getExplanationFormula} from "../src/lib/model/base/explanation.js";
import {describeSuspiciousQuote} from "../src/lib/model/cost/price-table.js";
import {at, forecast} from "./sheet/plans.js";

const pounds = {code: "GBP", rate: 0.75};

describe.each<ScenarioInput>([
  {clusters: 150},
  {clusters: 150, provider: "aws", centraliseMetrics: true},
  {
    clusters: 150,
    provider: "vsphere",
    hosts: "new",
    prices: {"onprem/licence-usd-per-core": 300},
    ...at("Frankfurt", "Leeds")
  }
])("the explanation of the TCO of %j in pounds", (input) => {
  function listSteps() {
    const planned = forecast(input);
    const steps = new Set([explainTco(planned) as Explanation]);
    for (const step of steps) for (const term of step.terms ?? []) steps.add(term);
    return {steps: [...steps], plan: planned.plan};
  }

  test("has no dollars, and its sums and products still hold", () => {
    const {steps} = listSteps();
    expect(steps.filter((step) => formatExplainedValue(step, pounds).includes("$"))).toEqual([]);

    const arithmetic = steps.flatMap((step) => {
      const text = (getExplanationFormula(step) && formatSubstituted(step, pounds)) ?? "";
      return /^[\d.]+(?: [+×] [\d.]+)+$/.test(text) ? {step, text} : [];
    });
    expect(arithmetic.filter(({step}) => step.unit.startsWith("USD")).length).toBeGreaterThan(5);
    for (const {step, text} of arithmetic) {
      const multiply = (term: string) => term.split(" × ").reduce((product, factor) => product * Number(factor), 1);
      const result = text.split(" + ").reduce((total, term) => total + multiply(term), 0);
      const expected = step.value * (step.unit.startsWith("USD") ? 0.75 : 1);
      expect(Math.abs(result - expected), `${step.label} = ${text}`).toBeLessThan(0.01 + expected / 10_000);
    }
  });

  test("names its places", () => {
    const {steps, plan} = listSteps();
    const names = steps.flatMap(({place}) => (place ? namePlace(place, plan) : []));
    expect(names.length).toBeGreaterThan(0);
    expect(names.filter((name) => /^(?:region\d|mc\d+-)|\w\/\w+$/.test(name))).toEqual([]);
  });
});

test("a doubtful server price is questioned in the plan's currency", () => {
  const {prices} = forecast({clusters: 20}).catalog;
  const warn = (usd: number) => prices && describeSuspiciousQuote([`32x512:7.68TB@${usd}`], prices, pounds);
  expect(warn(44)).toMatch(/^Server quote: 33 GBP is [\d,]+× lower than a typical server's [\d,.]+ GBP$/);
  expect(warn(0)).toContain("a price of 0");
  expect(warn(20_000)).toBeUndefined();
});
