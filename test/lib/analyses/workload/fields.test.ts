import * as fc from "fast-check";
import {describe, expect, test} from "vitest";
import {
  formatWorkloadClusterQuery,
  parseWorkloadClusterQuery,
  workloadClusterFieldDefinitions
} from "../../../../src/lib/analyses/workload/fields.js";
import {scenarioFields} from "../../../../src/lib/inputs/scenario/fields.js";
import {
  appendQueryParameters,
  extractPageSpecificQueryParams,
  formatScenarioQuery,
  parseScenarioQuery
} from "../../../../src/lib/inputs/scenario/link.js";
import {catalog} from "../../../support/library.js";
import {scenario} from "../../../support/scenarios.js";
import {tries} from "../../../support/tries.js";

const getConstant = (id: string) => catalog.workloadConstants.find((row) => row.id === id)?.likely ?? Number.NaN;
const numbersIn = (text: string) =>
  [...text.matchAll(/\d[\d,.]*\d|\d/g)].map(([number]) => Number(number.replaceAll(",", "")));

describe("field help text", () => {
  test('describes each "auto" default with the numbers that the model uses', () => {
    const constantsByField = {
      pods: ["pods-per-node"],
      namespaces: ["pods-per-namespace"],
      services: ["pods-per-service"],
      requests: ["requests-per-node"],
      churn: ["pods-changed-per-second", "pods-at-churn"],
      dnsQueries: ["dns-queries-per-pod"],
      policies: ["pods-per-policy"],
      volumes: ["pods-per-volume"]
    } as const;
    for (const [key, ids] of Object.entries(constantsByField)) {
      const [, auto = ""] = workloadClusterFieldDefinitions[key as keyof typeof constantsByField].help.split(". Auto ");
      expect([key, numbersIn(auto)]).toEqual([key, ids.map(getConstant)]);
    }
  });

  test("states the NKP scaling guide's maximum cluster counts as recorded in the catalog", () => {
    const inXl = catalog.rules.find(({id}) => id === "xl-policy-cap")?.value;
    const elsewhere = catalog.limits.find(({id}) => id === "clusters-per-management-cluster")?.value;
    expect(numbersIn(scenarioFields.policyCap.help)).toEqual([elsewhere, inXl]);
  });
});

describe("workload cluster URL parameters", () => {
  test("are parsed separately from the scenario's parameters", () => {
    const query = "?clusters=300&w.nodes=500&regions=a,b&w.ownEventsEtcd=true&w.pods=auto";
    expect(parseWorkloadClusterQuery(query)).toEqual({
      input: {nodes: 500, ownEventsEtcd: true, pods: "auto"},
      problems: []
    });
    expect(parseScenarioQuery(query, catalog)).toMatchObject({input: {clusters: 300}, problems: []});
    expect(parseWorkloadClusterQuery("")).toEqual({input: {}, problems: []});
    expect(parseWorkloadClusterQuery("?nodes=500")).toEqual({input: {}, problems: []});
  });

  test("round-trip in the same URL as a scenario without affecting it", async () => {
    const cluster = fc.record(
      {
        nodes: fc.integer({min: 1, max: 100_000}),
        cacheHit: fc.nat(1_000).map((tenths) => tenths / 10),
        ownEventsEtcd: fc.constant(true),
        podRange: fc.integer({min: 4, max: 30})
      },
      {requiredKeys: []}
    );
    await fc.assert(
      fc.property(scenario, cluster, (input, settings) => {
        const scenarioLink = formatScenarioQuery(input, catalog);
        const workloadQuery = formatWorkloadClusterQuery(settings);
        const link = appendQueryParameters(scenarioLink, workloadQuery);
        expect(parseScenarioQuery(link, catalog)).toEqual(parseScenarioQuery(scenarioLink, catalog));
        expect(formatWorkloadClusterQuery(parseWorkloadClusterQuery(link).input)).toBe(workloadQuery);
        expect(parseWorkloadClusterQuery(link).problems).toEqual([]);
        expect(extractPageSpecificQueryParams(link)).toBe(workloadQuery);
      }),
      {numRuns: tries(100)}
    );
  });
});
