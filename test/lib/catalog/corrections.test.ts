import {expect, test} from "vitest";
import {auditGuideTotals} from "../../../src/lib/catalog/stated-totals.js";
import {explainGuideTotal} from "../../../src/lib/plan/explain.js";
import {catalog, reference} from "../../library.js";
import {evaluate} from "../../sound.js";

const ids = reference.corrections.map(({id}) => id);

test("auditTotals() finds a printed total for every row, and a correction for exactly those that differ", () => {
  const audited = auditGuideTotals(catalog);
  expect(audited).toHaveLength(catalog.stated.length);
  const differing = audited.filter(({differs}) => differs);
  expect(differing.map(({correction}) => correction).sort()).toEqual(ids.slice(0, 10).sort());
});

test("auditTotals() recomputes the grand totals of the guide", () => {
  const total = (id: string) => auditGuideTotals(catalog).find((row) => row.id === id);
  expect(total("small/total/storage")).toMatchObject({low: 600, high: 1_050, statedLow: 650});
  expect(total("large/total/storage")).toMatchObject({low: 5_300, high: 11_200});
  expect(total("extreme/total/vcpu")).toMatchObject({low: 3_808, high: 7_424});
  expect(total("extreme/total/memory")).toMatchObject({low: 14_960, high: 29_216});
});

test("explainStated(id) comes to the same sums on its own way", () => {
  for (const {id, low, high} of auditGuideTotals(catalog)) {
    expect([
      id,
      evaluate(explainGuideTotal(catalog, id, "low")),
      evaluate(explainGuideTotal(catalog, id, "high"))
    ]).toEqual([id, low, high]);
  }
  expect(() => explainGuideTotal(catalog, "nothing", "low")).toThrowError(
    "stated.nothing.low: is not a total in the NKP scaling guide"
  );
});
