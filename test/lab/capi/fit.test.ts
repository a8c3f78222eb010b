import {describe, expect, test} from "vitest";
import {fitResourceUse, readCapiMeasurementTables, solveLeastSquares} from "../../../lab/capi-tables.js";

const recorded = readCapiMeasurementTables("data/measurements");
const runs = recorded.runs.filter(({date}) => date === "2026-12-01");

describe("least-squares fitting", () => {
  test("recovers the coefficients of exactly linear data", () => {
    const rows = [
      [1, 10, 130],
      [1, 50, 370],
      [1, 100, 1_020],
      [1, 0, 0]
    ];
    const values = rows.map(
      ([intercept = 0, clusters = 0, machines = 0]) => 451 * intercept + 0.57 * clusters + 0.055 * machines
    );
    const weights = solveLeastSquares(rows, values) ?? [];
    for (const [index, weight] of [451, 0.57, 0.055].entries()) expect(weights[index]).toBeCloseTo(weight, 6);
  });

  test("returns null when clusters and machines are collinear", () => {
    expect(
      solveLeastSquares(
        [
          [1, 5, 25],
          [1, 10, 50],
          [1, 20, 100]
        ],
        [1, 2, 3]
      )
    ).toBeNull();
  });

  test("returns null when there are fewer rows than coefficients", () => {
    expect(solveLeastSquares([[1, 5, 25]], [1])).toBeNull();
  });

  test("returns no coefficients for empty input", () => {
    expect(solveLeastSquares([], [])).toEqual([]);
  });
});

describe("fitting recorded Cluster API measurements", () => {
  test("fits the stored data size as 1.9 MB plus 114 kB per cluster and 18.7 kB per machine", () => {
    const [stored] = fitResourceUse({...recorded, runs}) ?? [];
    expect(stored?.base).toBeCloseTo(1.9, 1);
    expect((stored?.perCluster ?? 0) * 1e3).toBeCloseTo(114, -1);
    expect((stored?.perMachine ?? 0) * 1e3).toBeCloseTo(18.7, 0);
    expect(stored?.largestMiss).toBeLessThan(0.03);
  });

  test("fits a model for stored data size and for the heap of the API server and each controller", () => {
    const figures = fitResourceUse({...recorded, runs})?.map(({figure}) => figure);
    expect(figures).toEqual([
      "stored without events, MB",
      "live heap of api-server, MB",
      "live heap of core, MB",
      "live heap of kcp, MB",
      "live heap of cabpk, MB"
    ]);
  });

  test("returns null when only two runs are available", () => {
    expect(fitResourceUse({...recorded, runs: runs.slice(0, 2)})).toBeNull();
  });
});
