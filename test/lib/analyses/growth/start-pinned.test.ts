import {describe, expect, test} from "vitest";
import {withExplicitStartDate} from "../../../../src/lib/model/fleet/projection.js";
import {catalog} from "../../../support/library.js";

describe("setting a fixed forecast start date when a plan is saved", () => {
  test("starts on the first of next month and keeps the other settings", () => {
    expect(withExplicitStartDate({clusters: 90}, catalog, "2026-12-26")).toEqual({clusters: 90, start: "2027-01-01"});
  });

  test("starts after the three-month lead time if the plan starts on delivery", () => {
    expect(withExplicitStartDate({provider: "metal3", startsOnDelivery: true}, catalog, "2026-12-26").start).toBe(
      "2027-04-01"
    );
    expect(withExplicitStartDate({provider: "metal3"}, catalog, "2026-12-26").start).toBe("2027-01-01");
  });

  test("keeps the start date when the plan is saved again later", () => {
    const saved = withExplicitStartDate({}, catalog, "2026-12-26");
    expect(withExplicitStartDate(saved, catalog, "2027-06-15")).toEqual(saved);
  });
});
