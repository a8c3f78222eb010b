import {expect, test} from "vitest";
import {
  findProfileDraftProblem,
  type ProfileDraft,
  parseProfileDrafts,
  parseRegionDrafts,
  type ShareDraft,
  toProfileDrafts,
  toRegionDrafts
} from "../../../src/lib/scenario/drafts.js";
import {parseClusterProfiles, typicalClusterProfiles} from "../../../src/lib/scenario/parse.js";

const drafts = toProfileDrafts(parseClusterProfiles("edge:36:1:0:0,standard:18:3:17:1"));
const but = (row: number, change: Partial<ProfileDraft>) =>
  drafts.map((draft, index) => (index === row ? {...draft, ...change} : draft));

test("fromClassDrafts(toClassDrafts(classes)) gives the same classes", () => {
  expect(parseProfileDrafts(toProfileDrafts(typicalClusterProfiles))).toEqual(typicalClusterProfiles);
  expect(parseProfileDrafts([])).toEqual([]);
  expect(parseProfileDrafts(but(0, {name: " far edge ", clusters: " 7 "}))[0]).toMatchObject({
    name: "far edge",
    clusters: 7
  });
});

test("draftProblem(drafts) names the row and what its cell takes", () => {
  expect(findProfileDraftProblem(drafts)).toBeUndefined();
  expect(findProfileDraftProblem(but(1, {workers: ""}))).toBe(
    "Row 2: Workers must be a whole number from 0 to 100,000, got an empty value."
  );
  expect(findProfileDraftProblem(but(0, {controlPlaneMachines: "2"}))).toMatch(/^Row 1: .* to 0, 1, 3 or 5, got 2/);
  expect(findProfileDraftProblem(but(1, {name: "a,b"}))).toMatch(
    /^Row 2: Cluster profiles must have names of 1 to 40 characters, without control characters or separators \(, :\)/
  );
});

const regionsWith = (...percents: string[]): ShareDraft[] =>
  percents.map((percent, index) => ({name: "abcdefghij"[index] ?? "", percent}));
const percents = (list: readonly ShareDraft[]) => list.map(({percent}) => percent);

test("toDrafts(regions) writes per cent that add up to 100 as written", () => {
  expect(
    percents(
      toRegionDrafts([
        {name: "a", share: 0.7},
        {name: "b", share: 0.3}
      ])
    )
  ).toEqual(["70", "30"]);
  expect(percents(toRegionDrafts(["a", "b", "c"].map((name) => ({name, share: 1 / 3}))))).toEqual([
    "33.34",
    "33.33",
    "33.33"
  ]);
});

test("fromDrafts(drafts) gives shares that add up to 1, or none where they are even", () => {
  expect(parseRegionDrafts(regionsWith("70", "30"))).toEqual([
    {name: "a", share: 0.7},
    {name: "b", share: 0.3}
  ]);
  expect(parseRegionDrafts(regionsWith("33.34", "33.33", "33.33"))).toEqual([{name: "a"}, {name: "b"}, {name: "c"}]);
  const shares = parseRegionDrafts(regionsWith("33.4", "33.4", "33.21")).map(({share}) => share ?? 0);
  expect(shares.reduce((a, b) => a + b, 0)).toBeCloseTo(1, 6);
});
