import {describe, expect, test} from "vitest";
import {listNetworkRows} from "../../../src/lib/analyses/bom/network.js";
import type {ScenarioInput} from "../../../src/lib/inputs/scenario/fields.js";
import {listSlowLinks} from "../../../src/lib/model/placement/latency.js";
import {plan} from "../../../src/lib/model/plan/plan.js";
import {listWarnings} from "../../../src/lib/notices/plan-notices.js";
import {aws} from "../../support/priced.js";

const planIn = (names: readonly string[], input: ScenarioInput = {}) =>
  plan({clusters: 60, provider: "aws", regions: names.map((name) => ({name, share: 1 / names.length})), ...input}, aws);

const warns = (...args: Parameters<typeof planIn>) =>
  listWarnings(planIn(...args)).some(({code}) => code === "latency");

describe("the latency limit", () => {
  // Microsoft measures about 250 ms between Frankfurt and Sydney.
  test("names the region that is too far from its management cluster", () => {
    expect(listSlowLinks(planIn(["Frankfurt", "Virginia", "Sydney"]), aws)).toMatchObject([
      {region: "Sydney", manager: "Frankfurt", ms: expect.closeTo(250, -1), maxMs: 200}
    ]);
  });

  test.each([
    [200, false],
    [201, true]
  ])("with an entered round trip of %d ms, warns: %s", (ms, expected) => {
    expect(warns(["a", "b"], {regionRtt: {"a/b": ms}})).toBe(expected);
  });

  test("ignores a region of unknown location", () => {
    expect(warns(["Frankfurt", "plant-7"], {maxRttMs: 10})).toBe(false);
  });

  test("ignores a region that has its own management cluster", () => {
    expect(warns(["Frankfurt", "Sydney"], {layout: "regional"})).toBe(false);
  });

  test("changes neither the design nor its verdict", () => {
    const [near, far] = [20, 400].map((ms) => planIn(["a", "b"], {regionRtt: {"a/b": ms}}));
    expect(far?.design).toEqual(near?.design);
    expect(far?.evaluation.verdict).toBe("passes");
  });

  test("appears in the network table, beside the round trip of each remotely managed region", () => {
    const rows = listNetworkRows(planIn(["a", "b", "c"], {regionRtt: {"a/b": 240}}), aws);
    const times = rows.flatMap(({kind, from, rttMs, maxRttMs}) =>
      kind === "workload-clusters" ? [[from, rttMs, maxRttMs]] : []
    );
    expect(times).toEqual([
      ["a", null, 200],
      ["b", 240, 200],
      ["c", null, 200]
    ]);
  });
});
