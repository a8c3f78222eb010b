import {describe, expect, test} from "vitest";
import {explainScalingGuideTotal} from "../../../../src/lib/analyses/explain/explain.js";
import {recomputeScalingGuideTotals} from "../../../../src/lib/inputs/catalog/stated-totals.js";
import {evaluate} from "../../../support/explanation-checker.js";
import {catalog, reference} from "../../../support/library.js";

const ids = reference.corrections.map(({id}) => id);

describe("audit of the NKP scaling guide's totals", () => {
  test("checks every total printed in the NKP scaling guide", () => {
    const audited = recomputeScalingGuideTotals(catalog);
    expect(audited).toHaveLength(catalog.stated.length);
  });

  test("has a documented correction for each total that does not add up, and for no others", () => {
    const differing = recomputeScalingGuideTotals(catalog).filter(({differs}) => differs);
    expect(differing.map(({correction}) => correction).sort()).toEqual(ids.slice(0, 10).sort());
  });

  test("recomputes the grand totals of the scale tiers", () => {
    const total = (id: string) => recomputeScalingGuideTotals(catalog).find((row) => row.id === id);
    expect(total("small/total/storage")).toMatchObject({low: 600, high: 1_050, statedLow: 650});
    expect(total("large/total/storage")).toMatchObject({low: 5_300, high: 11_200});
    expect(total("extreme/total/vcpu")).toMatchObject({low: 3_808, high: 7_424});
    expect(total("extreme/total/memory")).toMatchObject({low: 14_960, high: 29_216});
  });

  test("explains each recomputed total with a formula that evaluates to it", () => {
    for (const {id, low, high} of recomputeScalingGuideTotals(catalog)) {
      expect([
        id,
        evaluate(explainScalingGuideTotal(catalog, id, "low")),
        evaluate(explainScalingGuideTotal(catalog, id, "high"))
      ]).toEqual([id, low, high]);
    }
  });

  test("rejects a request to explain an unknown total", () => {
    expect(() => explainScalingGuideTotal(catalog, "nothing", "low")).toThrowError(
      "stated.nothing.low: is not a total in the NKP scaling guide"
    );
  });
});
