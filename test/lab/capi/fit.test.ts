import {expect, test} from "vitest";
import {fitResourceUse, readCapiMeasurementTables, solveLeastSquares} from "../../../lab/capi-tables.js";

const recorded = readCapiMeasurementTables("data/measurements");
const runs = recorded.runs.filter(({date}) => date === "2026-12-01");

test("leastSquares(rows, values) finds the weights that made the values", () => {
  const rows = [
    [1, 10, 130],
    [1, 50, 370],
    [1, 100, 1_020],
    [1, 0, 0]
  ];
  const values = rows.map(([one = 0, clusters = 0, machines = 0]) => 451 * one + 0.57 * clusters + 0.055 * machines);
  const weights = solveLeastSquares(rows, values) ?? [];
  for (const [index, weight] of [451, 0.57, 0.055].entries()) expect(weights[index]).toBeCloseTo(weight, 6);
});

test("leastSquares(rows, values) gives none where clusters and machines grow together", () => {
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
  expect(solveLeastSquares([[1, 5, 25]], [1])).toBeNull();
  expect(solveLeastSquares([], [])).toEqual([]);
});

test("fitRows(rows) finds in the recorded campaign what its report says: 1.9 MB, 114 kB a cluster, 18.7 kB a machine", () => {
  const [stored] = fitResourceUse({...recorded, runs}) ?? [];
  expect(stored?.base).toBeCloseTo(1.9, 1);
  expect((stored?.perCluster ?? 0) * 1e3).toBeCloseTo(114, -1);
  expect((stored?.perMachine ?? 0) * 1e3).toBeCloseTo(18.7, 0);
  expect(stored?.largestMiss).toBeLessThan(0.03);
});

test("fitRows(rows) also fits the heaps, and gives none for two fleets", () => {
  const figures = fitResourceUse({...recorded, runs})?.map(({figure}) => figure);
  expect(figures).toEqual([
    "stored without events, MB",
    "live heap of api-server, MB",
    "live heap of core, MB",
    "live heap of kcp, MB",
    "live heap of cabpk, MB"
  ]);
  expect(fitResourceUse({...recorded, runs: runs.slice(0, 2)})).toBeNull();
});
