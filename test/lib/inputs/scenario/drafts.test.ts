import {describe, expect, test} from "vitest";
import {
  type ClusterProfileFormRow,
  findClusterProfileFormError,
  parseClusterProfileFormRows,
  parseRegionFormRows,
  type RegionOrEnvironmentFormRow,
  toClusterProfileFormRows,
  toRegionFormRows
} from "../../../../src/lib/inputs/scenario/drafts.js";
import {parseClusterProfiles} from "../../../../src/lib/inputs/scenario/parse.js";

const drafts = toClusterProfileFormRows(parseClusterProfiles("edge:36:1:0:0,standard:18:3:17:1"));
const editRow = (row: number, change: Partial<ClusterProfileFormRow>) =>
  drafts.map((draft, index) => (index === row ? {...draft, ...change} : draft));

describe("cluster profile form rows", () => {
  test("round-trip cluster profiles", () => {
    const profiles = parseClusterProfiles("edge:6:1:0:0,standard:3:3:17:1,large:1:3:97:1");
    expect(parseClusterProfileFormRows(toClusterProfileFormRows(profiles))).toEqual(profiles);
    expect(parseClusterProfileFormRows([])).toEqual([]);
  });

  test("trim whitespace around names and numbers", () => {
    expect(parseClusterProfileFormRows(editRow(0, {name: " far edge ", clusters: " 7 "}))[0]).toMatchObject({
      name: "far edge",
      clusters: 7
    });
  });

  test("report the row and expected value of an invalid cell", () => {
    expect(findClusterProfileFormError(drafts)).toBeUndefined();
    expect(findClusterProfileFormError(editRow(1, {workers: ""}))).toBe(
      "Row 2: Workers must be a whole number from 0 to 100,000, got an empty value."
    );
    expect(findClusterProfileFormError(editRow(0, {controlPlaneMachines: "2"}))).toMatch(
      /^Row 1: .* to 0, 1, 3 or 5, got 2/
    );
    expect(findClusterProfileFormError(editRow(1, {name: "a,b"}))).toMatch(
      /^Row 2: Cluster profiles must have names of 1 to 40 characters, without control characters or separators \(, :\)/
    );
  });
});

const regionsWith = (...percents: string[]): RegionOrEnvironmentFormRow[] =>
  percents.map((percent, index) => ({name: "abcdefghij"[index] ?? "", percent}));
const percents = (list: readonly RegionOrEnvironmentFormRow[]) => list.map(({percent}) => percent);

describe("region form rows", () => {
  test("round percentages so that they add up to 100", () => {
    expect(
      percents(
        toRegionFormRows([
          {name: "a", share: 0.7},
          {name: "b", share: 0.3}
        ])
      )
    ).toEqual(["70", "30"]);
    expect(percents(toRegionFormRows(["a", "b", "c"].map((name) => ({name, share: 1 / 3}))))).toEqual([
      "33.34",
      "33.33",
      "33.33"
    ]);
  });

  test("convert percentages to shares that add up to 1, omitting equal shares", () => {
    expect(parseRegionFormRows(regionsWith("70", "30"))).toEqual([
      {name: "a", share: 0.7},
      {name: "b", share: 0.3}
    ]);
    expect(parseRegionFormRows(regionsWith("33.34", "33.33", "33.33"))).toEqual([
      {name: "a"},
      {name: "b"},
      {name: "c"}
    ]);
    const shares = parseRegionFormRows(regionsWith("33.4", "33.4", "33.21")).map(({share}) => share ?? 0);
    expect(shares.reduce((a, b) => a + b, 0)).toBeCloseTo(1, 6);
  });
});
