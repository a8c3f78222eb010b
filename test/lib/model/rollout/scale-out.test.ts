import * as fc from "fast-check";
import {describe, expect, test} from "vitest";
import {evaluateAsNumbers} from "../../../../src/lib/common/engine/value.js";
import type {ScenarioInput} from "../../../../src/lib/inputs/scenario/fields.js";
import {plan} from "../../../../src/lib/model/plan/plan.js";
import {estimateCreationAndUpgradeTimes} from "../../../../src/lib/model/rollout/rollout.js";
import {
  fitClusterCreationTimeToBenchmark,
  fitQuadraticThroughOrigin,
  getTunedMetal3ScaleOutTimings
} from "../../../../src/lib/model/rollout/scale-out.js";
import {realInRange} from "../../../support/distributions.js";
import {catalog} from "../../../support/library.js";
import {scenario} from "../../../support/scenarios.js";
import {tries} from "../../../support/tries.js";

const planRollout = (input: ScenarioInput) => estimateCreationAndUpgradeTimes(plan(input, catalog), catalog);
const batches = (input: ScenarioInput) =>
  planRollout(input).batches.phases.map((phase) => [phase.clusters, phase.batches]);

describe("the scale-out batch schedule", () => {
  test("follows the NKP scaling guide: batches of 10 up to 100 clusters, of 50 up to 500, then one shard at a time", () => {
    expect(batches({clusters: 100})).toEqual([
      [100, 10],
      [100, 0],
      [100, 0]
    ]);
    expect(batches({clusters: 7})).toEqual([
      [7, 1],
      [7, 0],
      [7, 0]
    ]);
    expect(batches({clusters: 320})).toEqual([
      [100, 10],
      [320, 5],
      [320, 0]
    ]);
    expect(batches({clusters: 700, layout: "single"})).toEqual([
      [100, 10],
      [500, 8],
      [700, 2]
    ]);
  });

  test("takes the longer of controller time and provisioning time, plus pauses", () => {
    const {phases, hours} = planRollout({clusters: 100}).batches;
    // The 2,000 machines take 200 minutes at 10 per minute, and there are 10 pauses of 300 s.
    expect(phases[0]?.providerMinutes).toBeCloseTo(200, 9);
    expect(hours).toBeCloseTo((200 + 50) / 60, 9);
    const quick = planRollout({clusters: 100, machines: 100, prismConcurrency: 200, prismCreateSeconds: 5}).batches;
    expect(quick.hours).toBeCloseTo(((quick.phases[0]?.controllerMinutes ?? 0) + 50) / 60, 9);
  });

  test("covers the whole fleet with phases that add up to the total time", async () => {
    await fc.assert(
      fc.property(scenario, (input) => {
        const {
          clusters,
          machines,
          batches: {phases, extrapolated},
          scaleOut,
          provisioning
        } = planRollout(input);
        expect(phases.at(-1)?.clusters).toBe(clusters);
        const total = (key: "controllerMinutes" | "providerMinutes") =>
          phases.reduce((sum, phase) => sum + phase[key], 0);
        expect(total("controllerMinutes") / scaleOut.minutes).toBeCloseTo(1, 6);
        expect(total("providerMinutes") / (provisioning.hours * 60)).toBeCloseTo(1, 6);
        expect(phases.every((phase) => phase.batches * phase.size >= 0 && Number.isInteger(phase.batches))).toBe(true);
        expect(extrapolated).toBe(clusters > 1_000);
        expect(machines).toBeGreaterThanOrEqual(clusters);
      }),
      {numRuns: tries(60)}
    );
  });
});

const pointsOnCurve = (a: number, b: number) =>
  [100, 200, 400, 700].map((n): [number, number] => [n, a * n + b * n ** 2]);
const squaredError = (points: [number, number][], {a, b}: {a: number; b: number}) =>
  points.reduce((sum, [n, t]) => sum + (t - a * n - b * n ** 2) ** 2, 0);

describe("scale-out curve fitting", () => {
  test("recovers the coefficients of an exact quadratic", () => {
    const {a, b} = fitQuadraticThroughOrigin(pointsOnCurve(0.07, 0.0002));
    expect(a).toBeCloseTo(0.07, 9);
    expect(b).toBeCloseTo(0.0002, 12);
  });

  test("has a smaller squared error than any nearby curve", async () => {
    const points = fc.array(fc.integer({min: 1, max: 1_000}), {minLength: 3, maxLength: 10});
    const offset = fc.tuple(fc.constantFrom(1, -1), realInRange(0, 1)).map(([sign, size]) => sign * size);
    await fc.assert(
      fc.property(points, offset, offset, (minutes, u, v) => {
        const series = minutes.map((t, index): [number, number] => [(index + 1) * 100, t]);
        const best = fitQuadraticThroughOrigin(series);
        const nearby = {a: Math.max(0, best.a + u), b: Math.max(0, best.b + v / 1_000)};
        expect(squaredError(series, best)).toBeLessThanOrEqual(squaredError(series, nearby) * (1 + 1e-9) + 1e-6);
      })
    );
  });
});

const estimateScaleOut = (clusters: number) =>
  evaluateAsNumbers(() => fitClusterCreationTimeToBenchmark(clusters, catalog));

describe("scale-out time", () => {
  // This is golden-domain case G61, from S003.
  test("is within five minutes of the Metal3 benchmark", () => {
    for (const [clusters, minutes] of Object.entries({100: 10, 700: 140, 1000: 255}))
      expect(Math.abs(estimateScaleOut(Number(clusters)).minutes - minutes)).toBeLessThan(5);
  });

  test("is fitted to consecutive Metal3 benchmark steps with identical controller settings", () => {
    const steps = getTunedMetal3ScaleOutTimings(catalog);
    expect(steps.map(({from}) => from)).toEqual([0, ...steps.slice(0, -1).map(({to}) => to)]);
    expect(new Set(steps.map(({qps, burst, concurrency}) => `${qps} ${burst} ${concurrency}`)).size).toBe(1);
  });

  test("increases with the cluster count", () => {
    const minutes = [1, 100, 1_000, 50_000].map((clusters) => estimateScaleOut(clusters).minutes);
    expect([...minutes].sort((a, b) => a - b)).toEqual(minutes);
  });

  test("is marked as extrapolated above 1,000 clusters", () => {
    expect([1_000, 1_001].map((clusters) => estimateScaleOut(clusters).extrapolated)).toEqual([false, true]);
  });
});
