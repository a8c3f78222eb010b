import {readFileSync} from "node:fs";
import {describe, expect, test} from "vitest";
import {parseArguments} from "../src/cli/arguments.js";
import {runCliCommand} from "../src/cli/run.js";
import type {ScenarioInput} from "../src/lib/inputs/scenario/fields.js";
import {formatScenarioFile} from "../src/lib/inputs/scenario/file.js";
import {withVersion} from "../src/lib/inputs/scenario/file-version.js";
import type {PlanCostBreakdown} from "../src/lib/model/cost/cost.js";
import type {Plan} from "../src/lib/model/plan/plan.js";
import {explain, type PlanFile, parseScenario, plan, planJson, risk} from "../src/library.js";
import {recompute, summarizeCost, summarizeRecomputed} from "./recompute/recompute.js";
import {cliFiles} from "./support/cli-files.js";
import {catalog} from "./support/library.js";
import {reopenPlanJson} from "./support/plan-json.js";
import {formatVectorPlan, VECTOR_DATE, type Vector, vectors, withoutVersion} from "./support/vectors.js";

const halves = ["us-east", "eu-west"].map((name) => ({name, share: 0.5}));
const classes = [
  {name: "shops", clusters: 400, controlPlaneMachines: 1, workers: 2, machineDeployments: 1},
  {name: "factories", clusters: 20, controlPlaneMachines: 3, workers: 40, machineDeployments: 4}
] as const;

/**
 * Each scenario takes a different path through the model. Those that pay for traffic are sized for today, because the
 * independent calculation does not average usage over a purchase period.
 */
const scenarios: Readonly<Record<string, ScenarioInput>> = {
  "one cluster": {clusters: 1, machines: 3},
  "the default fleet": {},
  "300 clusters, reserved for a year on AWS": {clusters: 300, priceBook: "aws", commitment: "1yr", sizedFor: "today"},
  "two regions, each with its management cluster": {
    clusters: 140,
    machines: 3_100,
    regions: halves,
    layout: "regional"
  },
  "as the guide sizes it": {clusters: 300, basis: "guide"},
  "two classes of clusters on Azure": {classes, provider: "azure", priceBook: "azure"},
  "1,000 clusters of one machine on Google Cloud": {
    clusters: 1_000,
    machines: 1_000,
    priceBook: "gcp",
    sizedFor: "today"
  }
};

const currentVectors = Object.entries(scenarios).map(([name, scenario]) => buildVector(name, scenario));

describe("published test vectors", () => {
  test("in schema/vectors.json are in sync with the current plans and sources", async () => {
    const used = new Set(currentVectors.flatMap(({sources}) => sources));
    const sources = catalog.sources
      .filter(({id}) => used.has(id))
      .map(({id, title, url, date}) => ({id, title, url, date}));
    expect([...used].filter((id) => !sources.some((source) => source.id === id))).toEqual([]);
    const list = currentVectors.map((vector) => JSON.stringify(vector)).join(",\n");
    const text = `{"schema": "headroom.vectors/2",\n"sources": ${JSON.stringify(sources)},\n"vectors": [\n${list}\n]}\n`;
    await expect(text).toMatchFileSnapshot("../schema/vectors.json");
  });

  test.each(vectors())("have the cost that an independent calculation gives for their BOM: $name", (vector) => {
    const published = reopenPlanJson(formatVectorPlan(vector)) as unknown as Plan;
    expect((vector.plan as PlanFile).summary.amortizedMonthlyUsd).toBe(published.cost?.month.plan);
    expect(summarizeCost(published.cost as PlanCostBreakdown)).toEqual(summarizeRecomputed(recompute(published)));
  });

  test("match the output of headroom plan byte for byte", async () => {
    for (const vector of currentVectors) {
      const command = parseArguments(["plan", "--scenario", "fleet.json", "--today", VECTOR_DATE]);
      if (command.name !== "plan") throw new Error("not a plan");
      const {output} = await runCliCommand(
        command,
        catalog,
        cliFiles({read: () => formatScenarioFile(vector.scenario)})
      );
      expect([vector.name, withoutVersion(output) === formatVectorPlan(vector)]).toEqual([vector.name, true]);
    }
  });
});

describe("library API", () => {
  test("returns consistent results from plan(), explain() and risk()", () => {
    const scenario: ScenarioInput = {clusters: 100, priceBook: "aws"};
    const {summary} = plan(scenario);
    expect(explain(scenario, "bought.totals.instances.plan").value).toBe(summary.nodes);
    const {results, draws} = risk(scenario, {draws: 200});
    expect(draws).toBe(200);
    expect(results.month?.p10).toBeLessThan(summary.amortizedMonthlyUsd);
    expect(results.month?.p90).toBeGreaterThan(summary.amortizedMonthlyUsd);
  });

  test("names the invalid field when plan() rejects a scenario", () => {
    expect(() => plan({clusters: 0})).toThrowErrorMatchingInlineSnapshot(
      `[Error: clusters must be a whole number from 1 to 50000, got 0]`
    );
  });

  test("runs the example in docs/api.md", () => {
    const [, example = ""] = readFileSync("docs/api.md", "utf8").match(/```js\nimport .*\n([^`]*)```/) ?? [];
    const figures = "[summary.nodes, summary.monthlyUsd, value, limits[0].over]";
    const run = new Function("explain", "parseScenario", "plan", "planJson", "risk", `${example}\nreturn ${figures};`);
    const [nodes, month, vcpu, over] = run(explain, parseScenario, plan, planJson, risk);
    expect(Math.min(nodes, month, vcpu)).toBeGreaterThan(0);
    expect(over).toBeGreaterThanOrEqual(0);
  });
});

function buildVector(name: string, scenario: ScenarioInput): Vector {
  const text = planJson(scenario, {today: VECTOR_DATE});
  const sources = [...new Set(sourcesIn(reopenPlanJson(text)))].sort();
  return {name, scenario: withVersion(scenario), sources, plan: JSON.parse(withoutVersion(text))};
}

/** Collects the value of every `source` key, at any depth. */
function sourcesIn(value: unknown): string[] {
  if (typeof value !== "object" || value === null) return [];
  return Object.entries(value).flatMap(([key, entry]) =>
    key === "source" && typeof entry === "string" ? entry.split(/, ?/) : sourcesIn(entry)
  );
}
