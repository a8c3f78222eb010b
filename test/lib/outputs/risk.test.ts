import {csvParse} from "d3";
import {describe, expect, test} from "vitest";
import {simulatePlanRisk} from "../../../src/lib/analyses/risk/risk.js";
import {formatMonteCarloResultsCsv} from "../../../src/lib/outputs/risk.js";
import {onprem as priced} from "../../support/priced.js";

const input = {clusters: 300, name: "=1+1"};
const {risk} = simulatePlanRisk(input, priced, {marks: {}, draws: 100, seed: 7});
const origin = {scenario: input.name, permalink: "https://example.org/", seed: 7, draws: 100, data_version: "test"};
const read = (text: string) => csvParse(text.replace(/^\ufeff/, ""));

describe("risk CSV", () => {
  test("contains the simulation's percentiles and the probability of exceeding each capacity limit", () => {
    const rows = read(formatMonteCarloResultsCsv(risk, origin));
    const rowsOfKind = (what: string) => rows.filter((row) => row.what === what);
    const month = rows.find(({id}) => id === "month");
    expect(["p10", "p50", "p90", "mean"].map((key) => Number(month?.[key]))).toEqual(
      (["p10", "p50", "p90", "mean"] as const).map((key) => risk.results.month?.[key])
    );
    expect(Number(month?.plan)).toBe(risk.plan.cost?.month.plan);
    expect(
      rowsOfKind("result")
        .map(({id}) => id)
        .sort()
    ).toEqual(Object.keys(risk.results).sort());
    expect(rowsOfKind("limit").map(({id, p90, chance_over}) => [id, Number(p90), Number(chance_over)])).toEqual(
      risk.limits.map(({id, utilisation, over}) => [id, utilisation.p90, over])
    );
    for (const what of ["tier", "management clusters"])
      expect(rowsOfKind(what).reduce((sum, {chance}) => sum + Number(chance), 0)).toBeCloseTo(1, 12);
    expect(rows[0]).toMatchObject({scenario: "'=1+1", seed: "7", draws: "100", data_version: "test"});
  });
});
