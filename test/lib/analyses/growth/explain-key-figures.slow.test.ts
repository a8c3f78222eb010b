// Checks that the explanations of the TCO and the capacity account for the figures of the forecast.

import {describe, expect, test} from "vitest";
import {generateScenarios} from "../../../../scripts/diff/scenarios.js";
import {approvePlan} from "../../../../src/lib/analyses/growth/approve.js";
import {forecastRemainingCapacity} from "../../../../src/lib/analyses/growth/capacity-table.js";
import {explainCapacity} from "../../../../src/lib/analyses/growth/explain-capacity.js";
import {explainTco} from "../../../../src/lib/analyses/growth/explain-tco.js";
import {forecastGrowth} from "../../../../src/lib/analyses/growth/forecast.js";
import {getBomRunway} from "../../../../src/lib/analyses/growth/runway.js";
import type {ScenarioInput} from "../../../../src/lib/inputs/scenario/fields.js";
import type {Explanation} from "../../../../src/lib/model/base/explanation.js";
import {explain} from "../../../../src/library.js";
import {referenceCases} from "../../../answers/cases.js";
import {emptyFindings, textChecker} from "../../../formula/check-texts.js";
import {getCatalog} from "../../../sizing-properties/fleets.js";
import {sampleCases} from "../../../support/tries.js";

const TODAY = "2027-01-01";
const forecast = (input: ScenarioInput, today = TODAY) => forecastGrowth(input, getCatalog(input), today);
const approve = (input: ScenarioInput): ScenarioInput => ({...input, ...approvePlan(forecast(input))});

function listTerms(root: Explanation | undefined): Explanation[] {
  const terms = new Set(root && [root]);
  for (const term of terms) for (const operand of term.terms ?? []) terms.add(operand);
  return [...terms];
}

const bank = referenceCases.bank().input;
const committed: ScenarioInput = {clusters: 300, provider: "aws", commitment: "3yr", sizedFor: "first-order"};
const cases: [string, ScenarioInput, string][] = [
  ["an approved plan, a year later", approve(bank), "2028-01-01"],
  ["approved orders that are due", approve({...bank, basis: "guide", hosts: "existing"}), TODAY],
  ["approved commitments", approve(committed), "2027-09-01"],
  ["commitments with monthly bills", {...committed, provider: "gcp"}, TODAY],
  ["a shrinking fleet with commitments", {...committed, clusters: 2000, provider: "gcp", to: 200}, TODAY],
  ["servers that are replaced", {clusters: 200, hosts: "new", horizon: 84, oneTimeCosts: {network: 9000}}, TODAY],
  ...sampleCases(generateScenarios(), 8).map((input): [string, ScenarioInput, string] => [
    JSON.stringify(input),
    input,
    TODAY
  ])
];

describe.each(cases)("%s", (_, input, today) => {
  test("has a TCO that its payments add up to, apart from a cent per month", () => {
    const planned = forecast(input, today);
    const explanation = explainTco(planned);
    expect(explanation?.value).toBe(planned.money?.tco);

    const terms = listTerms(explanation);
    const rounding = terms.filter(({label}) => label === "Rounding").map(({value}) => Math.abs(value));
    expect(Math.max(0, ...rounding)).toBeLessThan(0.03 * planned.months.length);
    expect(terms.filter(({terms, field, cell}) => !terms && !field && !cell)).toEqual([]);

    const findings = emptyFindings();
    textChecker(findings)(explanation);
    expect(findings.mismatches).toEqual([]);
  });

  test("has the capacity of the Overview", () => {
    const planned = forecast(input, today);
    const explanation = explainCapacity(planned);
    expect(explanation?.value ?? null).toBe(forecastRemainingCapacity(planned, getBomRunway(planned)).enough);
    expect(listTerms(explanation).filter(({substituted = ""}) => /undefined|NaN/.test(substituted))).toEqual([]);
  });
});

describe("the library", () => {
  test("opens the TCO into periods and payments, down to the price that the user entered", () => {
    const quoted: ScenarioInput = {
      clusters: 50,
      hosts: "new",
      server: ["32x512:7.68TB@10000"],
      serverCount: ["5"]
    };
    const {terms: [first] = []} = explain(quoted, "summary.tcoUsd", {today: TODAY});
    const [purchases, monthly] = first?.terms ?? [];

    expect(purchases).toMatchObject({label: "One-time payments", value: 5 * 10_000});
    expect(listTerms(purchases)).toContainEqual(expect.objectContaining({value: 10_000, source: "scenario"}));
    expect(monthly?.label).toBe("Monthly payments");
  });

  test("opens the capacity into the limit that the user set", () => {
    // Each cluster has 20 machines, so 2,000 Machine objects are 100 clusters.
    const input = {clusters: 90, machines: 1800, managementClusters: 1, overrides: {"tested/machine": 2000}};
    const {value, terms: [first] = []} = explain(input, "summary.capacityClusters", {today: TODAY});

    expect(value).toBe(100);
    expect(first?.terms?.map((term) => [term.label, term.value])).toEqual([
      ["Required by 101 clusters", 2020],
      ["Usable", 2000]
    ]);
  });

  test("traces pod slots to the pods of the fleet", () => {
    const input = {clusters: 300, vmSizes: ["32x128"], overrides: {"rule/node-pods": 110}} as const;
    const {terms = []} = explain(input, "summary.capacityClusters", {today: TODAY});
    const [required, usable] = terms.find(({label}) => label.endsWith("pod slots"))?.terms ?? [];

    expect(required?.value).toBeGreaterThan(Number(usable?.value));
    expect(listTerms(required).map(({label}) => label)).toContain("Pods to schedule");
  });

  test("names the key figures that it can explain", () => {
    expect(() => explain({}, "summary.servers")).toThrow("use summary.tcoUsd, summary.capacityClusters or");
  });
});
