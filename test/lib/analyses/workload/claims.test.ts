import {describe, expect, test} from "vitest";
import {readGuideItems} from "../../../support/guide-items.js";
import {catalog, reference} from "../../../support/library.js";
import {listWorkloadValueIds} from "./value-ids.js";

/**
 * Every claim in source S004, in order, with the place that covers it: a constant, a recommendation, a field, a
 * calculated value, a threshold or a correction.
 */
const claims = readGuideItems("workload-claims");

const allClaims = claims.flatMap(([, list]) => list);
const covered = new Set(allClaims.flatMap(([, ...places]) => places));
const ids = (rows: readonly {readonly id: string}[], kind: string) => rows.map(({id}) => `${kind}:${id}`);
const filterBySource = <R extends {readonly source: string}>(rows: readonly R[]) =>
  rows.filter(({source}) => source === "S004");

const known = new Set([
  ...ids(catalog.workloadConstants, "constant"),
  ...ids(reference.workloadPractices, "practice"),
  ...ids(reference.corrections, "correction"),
  ...ids(catalog.kubernetesThresholds, "threshold"),
  ...ids(catalog.rolloutConstants, "rollout"),
  ...ids(catalog.limits, "limit"),
  ...listWorkloadValueIds()
]);

describe('the workload model\'s coverage of "Container Orchestration System - Scaling Considerations"', () => {
  test("maps every claim in the document to a model entry or a documented correction", () => {
    expect(allClaims).toHaveLength(218);
    expect(claims).toHaveLength(21);
    expect([...covered].filter((place) => !known.has(place))).toEqual([]);
    expect(allClaims.filter(([, ...places]) => !places.length)).toEqual([]);
  });

  test("attributes nothing to the document that it does not state", () => {
    expect(ids(filterBySource(catalog.workloadConstants), "constant").filter((id) => !covered.has(id))).toEqual([]);
    expect(ids(filterBySource(reference.workloadPractices), "practice").filter((id) => !covered.has(id))).toEqual([]);
    const corrections = reference.corrections.filter(({id}) => id.startsWith("s004-"));
    expect(ids(corrections, "correction").filter((id) => !covered.has(id))).toEqual([]);
  });
});
