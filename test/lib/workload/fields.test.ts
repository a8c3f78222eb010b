import fc from "fast-check";
import {expect, test} from "vitest";
import {fields} from "../../../src/lib/scenario/fields.js";
import {extractPageParameters, formatLink, parseLink, withPageParameters} from "../../../src/lib/scenario/link.js";
import {formatWorkloadParameters, parseWorkloadParameters, workloadFields} from "../../../src/lib/workload/fields.js";
import {catalog, reference} from "../../library.js";
import {scenario} from "../../scenarios.js";
import {tries} from "../../tries.js";

const constantOf = (id: string) => reference.workloadConstants.find((row) => row.id === id)?.likely ?? Number.NaN;
const numbersIn = (text: string) =>
  [...text.matchAll(/\d[\d,.]*\d|\d/g)].map(([number]) => Number(number.replaceAll(",", "")));

test("what auto takes, as the help of a field says it, is the constant that the model takes", () => {
  const taken = {
    pods: ["pods-per-node"],
    namespaces: ["pods-per-namespace"],
    services: ["pods-per-service"],
    requests: ["requests-per-node"],
    churn: ["pods-changed-per-second", "pods-at-churn"],
    dnsQueries: ["dns-queries-per-pod"],
    policies: ["pods-per-policy"],
    volumes: ["pods-per-volume"]
  } as const;
  for (const [key, ids] of Object.entries(taken)) {
    const [, auto = ""] = workloadFields[key as keyof typeof taken].help.split(". Auto ");
    expect([key, numbersIn(auto)]).toEqual([key, ids.map(constantOf)]);
  }
});

test("the cap of the guide, as the help of the own cap says it, is that of its tables", () => {
  const inXl = catalog.rules.find(({id}) => id === "xl-policy-cap")?.value;
  const elsewhere = catalog.limits.find(({id}) => id === "clusters-per-management-cluster")?.value;
  expect(numbersIn(fields.policyCap.help)).toEqual([elsewhere, inXl]);
});

test("parseWorkload(query) reads its own parameters and leaves the scenario's alone", () => {
  const query = "?clusters=300&w.nodes=500&regions=a,b&w.ownEventsEtcd=true&w.pods=auto";
  expect(parseWorkloadParameters(query)).toEqual({
    input: {nodes: 500, ownEventsEtcd: true, pods: "auto"},
    problems: []
  });
  expect(parseLink(query, catalog)).toMatchObject({input: {clusters: 300}, problems: []});
  expect(parseWorkloadParameters("")).toEqual({input: {}, problems: []});
  expect(parseWorkloadParameters("?nodes=500")).toEqual({input: {}, problems: []});
});

test("a workload cluster beside a scenario comes back from the link, and neither changes the other", () => {
  const cluster = fc.record(
    {
      nodes: fc.integer({min: 1, max: 100_000}),
      cacheHit: fc.nat(1_000).map((tenths) => tenths / 10),
      ownEventsEtcd: fc.constant(true),
      podRange: fc.integer({min: 4, max: 30})
    },
    {requiredKeys: []}
  );
  fc.assert(
    fc.property(scenario, cluster, (input, own) => {
      const [alone, beside] = [formatLink(input, catalog), formatWorkloadParameters(own)];
      const link = withPageParameters(alone, beside);
      expect(parseLink(link, catalog)).toEqual(parseLink(alone, catalog));
      expect(formatWorkloadParameters(parseWorkloadParameters(link).input)).toBe(beside);
      expect(parseWorkloadParameters(link).problems).toEqual([]);
      expect(extractPageParameters(link)).toBe(beside);
    }),
    {numRuns: tries(100)}
  );
});
