import {describe, expect, test} from "vitest";
import {observabilityMemoryGB} from "../../src/evidence/systems.js";
import {catalog, reference} from "../support/library.js";

const rows = catalog.acmObservability;

describe("ACM observability memory formula", () => {
  test("reproduces the output of Red Hat's sizing notebook", () => {
    expect(observabilityMemoryGB(150 * 4_500, rows)).toBeCloseTo(7.0513821, 5);
    expect(observabilityMemoryGB(3_000 * 4_500, rows)).toBeCloseTo(212.852983, 4);
  });

  test("is within 15% of measured memory at 501 clusters and above", () => {
    for (const {clusters, timeSeries, obsMemoryGB} of reference.acmHub.slice(1))
      expect([clusters, Math.abs(observabilityMemoryGB(timeSeries, rows) / obsMemoryGB - 1) < 0.15]).toEqual([
        clusters,
        true
      ]);
  });
});
