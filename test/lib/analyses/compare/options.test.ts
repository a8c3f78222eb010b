import {describe, expect, test} from "vitest";
import {nameOptions} from "../../../../src/lib/analyses/compare/sheet/names.js";
import {addPlan} from "../../../../src/lib/analyses/compare/sheet/options.js";
import {applyOption, createSheet} from "../../../../src/lib/analyses/compare/sheet/sheet.js";
import {forecastGrowth} from "../../../../src/lib/analyses/growth/forecast.js";
import {getLayoutTitle} from "../../../../src/lib/analyses/queries/layout-title.js";
import type {ScenarioInput} from "../../../../src/lib/inputs/scenario/fields.js";
import {getCatalog} from "../../../sizing-properties/fleets.js";
import {catalog} from "../../../support/library.js";
import {catalogs} from "../../../support/priced.js";
import {numberedRegions} from "../designs/fleets.js";

const today = "2026-11-22";
const context = {catalog, today, books: Object.values(catalogs).flatMap(({prices}) => prices ?? [])};

/** Adds each plan to the sheet of the first, with any name at its index. */
function listNames([first = {}, ...others]: readonly ScenarioInput[], names: readonly string[] = []): string[] {
  const sheet = others.reduce(
    (added, input, index) => addPlan(added, input, context, names[index + 1]).sheet,
    createSheet(first)
  );
  const titles = sheet.options.map((option) => {
    const {input} = applyOption(sheet, option);
    return getLayoutTitle(forecastGrowth(input, getCatalog(input), today));
  });
  return nameOptions(sheet, titles, catalog);
}

describe("the name of an option", () => {
  const fleet = {name: "Bank", clusters: 120, regions: numberedRegions(2)};
  const regional = {...fleet, layout: "regional"} as const;

  test("is that of its layout, and says what sets it apart from an earlier one", () => {
    const plans = [
      {...fleet, layout: "multi"},
      {...regional, survive: "region"},
      regional,
      {...regional, clusters: 150}
    ] as const;
    expect(listNames(plans)).toEqual(["Centralized", "Regional with failover", "Regional", "Regional (150 clusters)"]);
  });

  test("has its place if that is not the first option's, and its commitment if two share a cloud", () => {
    const inCloud = {...regional, priceBook: "aws"} as const;
    expect(listNames([regional, inCloud, {...inCloud, commitment: "3yr"}])).toEqual([
      "Regional",
      "Regional on AWS",
      "Regional on AWS (3-year commitment)"
    ]);
  });

  test("has its sizing method if nothing else differs", () => {
    expect(
      listNames([
        {...regional, basis: "demand"},
        {...regional, basis: "guide"}
      ])
    ).toEqual(["Regional", expect.stringMatching(/guide/)]);
  });

  test("is the user's own, made unique", () => {
    const plans = [5, 10, 20, 30].map((clusters) => ({clusters}));
    expect(listNames(plans, ["", "Q3", "Q3", "Q4"]).slice(1)).toEqual(["Q3", "Q3 (20 clusters)", "Q4"]);
  });
});

test("a plan that differs only in its name or its currency is no new option", () => {
  expect(
    listNames([{clusters: 350}, {clusters: 350}, {clusters: 350, name: "Q3", currency: {EUR: 0.92}}])
  ).toHaveLength(1);
});
