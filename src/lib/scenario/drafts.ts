// Converts cluster profiles and regions to and from drafts, which hold the unvalidated text of a form's rows.

import {sum} from "d3-array";
import {formatNumber} from "../text/format.js";
import {readNumber} from "../text/numbers.js";
import type {ClusterClass, Region} from "./field-kinds.js";
import {fields} from "./fields.js";
import {
  type Count,
  classCounts,
  classesProblem,
  countKeys,
  leastOf,
  type RegionText,
  wholeNumber,
  wrongCount
} from "./parse.js";
import {scenarioProblem} from "./scenario.js";

/** The unvalidated text of one cluster profile in a form. */
export type ClassDraft = Readonly<Record<keyof ClusterClass, string>>;

export const classLabels = {
  name: "Name",
  clusters: "Clusters",
  controlPlaneMachines: "Control plane machines",
  workers: "Workers",
  machineDeployments: "MachineDeployments"
} as const;

const mapCounts = <T>(value: (key: Count) => T) =>
  Object.fromEntries(countKeys.map((key) => [key, value(key)])) as Record<Count, T>;

export function toClassDrafts(classes: readonly ClusterClass[]): ClassDraft[] {
  return classes.map((row) => ({name: row.name, ...mapCounts((key) => String(row[key]))}));
}

export function fromClassDrafts(drafts: readonly ClassDraft[]): ClusterClass[] {
  return drafts.map((draft) => ({name: draft.name.trim(), ...mapCounts((key) => wholeNumber(draft[key], "typed"))}));
}

/** Returns the first error in the cluster profile drafts as a sentence, or `undefined` if they are valid. */
export function draftProblem(drafts: readonly ClassDraft[]): string | undefined {
  const classes = fromClassDrafts(drafts);
  for (const [row, draft] of drafts.entries()) {
    const key = classes[row] && wrongCount(classes[row]);
    if (key) {
      const subject = `Row ${row + 1}: ${classLabels[key]}`;
      const limits = `${leastOf(key)} to ${formatNumber(classCounts[key])}`;
      return `${subject} must be a whole number from ${limits}, got ${draft[key].trim() || "an empty value"}.`;
    }
    const problem = classesProblem(classes.slice(0, row + 1), fields.classes.most);
    if (problem) return `Row ${row + 1}: Cluster profiles ${problem}.`;
  }
  const problem = scenarioProblem({classes});
  return problem && `Cluster profiles ${problem.message}.`;
}

/** Returns an unused name for a new row, such as "region-3". */
export function freeName(noun: string, rows: readonly {readonly name: string}[], number = rows.length + 1): string {
  return rows.some(({name}) => name === `${noun}-${number}`) ? freeName(noun, rows, number + 1) : `${noun}-${number}`;
}

export function nextDraft(drafts: readonly ClassDraft[]): ClassDraft {
  return {
    name: freeName("profile", drafts),
    clusters: "1",
    controlPlaneMachines: "3",
    workers: "17",
    machineDeployments: "1"
  };
}

/** The unvalidated text of a region or environment and its percentage share in a form. */
export interface Draft {
  readonly name: string;
  readonly percent: string;
  readonly priceRegion?: string;
}

/** Shares have two decimals, so three equal shares miss 100% by 0.01. This tolerance accepts such totals. */
const TOLERANCE_PERCENT = 0.05;
const EQUAL_SHARE_TOLERANCE = 2e-4;

export function toDrafts(regions: readonly Region[]): Draft[] {
  return toPercentDrafts(regions.map(({share, ...region}) => ({...region, weight: share})));
}

/** Converts drafts to regions. Shares are omitted if they are all equal apart from rounding. */
export function fromDrafts(drafts: readonly Draft[]): RegionText[] {
  const total = sum(drafts, parsePercent);
  const isEven = drafts.every(
    (draft) => Math.abs(parsePercent(draft) / total - 1 / drafts.length) < EQUAL_SHARE_TOLERANCE
  );
  return drafts.map(({name, percent: _, ...rest}, index) => ({
    ...rest,
    name: name.trim(),
    ...(!isEven && {share: Number((parsePercent(drafts[index]) / total).toFixed(8))})
  }));
}

/** Returns an error sentence if a share is missing or the shares do not total 100%, and otherwise `undefined`. */
export function shareProblem(drafts: readonly Draft[]): string | undefined {
  const invalid = drafts.find((draft) => !(parsePercent(draft) > 0));
  if (invalid?.percent.trim() === "") return `Enter a share for ${invalid.name || "each region"}, such as 50%.`;
  if (invalid) return `The share for ${invalid.name || "each region"} must be greater than 0%, got ${invalid.percent}.`;
  const total = sum(drafts, parsePercent);
  if (Math.abs(total - 100) <= TOLERANCE_PERCENT) return undefined;
  return `Shares must add up to 100%. The current total is ${formatNumber(total)}%.`;
}

/** Rescales shares to 100% after a row is added or removed. A row without a share gets 1/n of the total. */
export function withEqualShares(drafts: readonly Draft[]): Draft[] {
  const withShare = drafts.filter((draft) => parsePercent(draft) > 0);
  const total = sum(withShare, parsePercent) || 1;
  const equalShare = 1 / drafts.length;
  const remainingShare = 1 - equalShare * (drafts.length - withShare.length);
  return toPercentDrafts(
    drafts.map((draft) => ({
      ...draft,
      weight: parsePercent(draft) > 0 ? (remainingShare * parsePercent(draft)) / total : equalShare
    }))
  );
}

/** Converts weights to percentages with two decimals. The first row absorbs rounding, so that they total 100. */
function toPercentDrafts(regions: readonly (Omit<Draft, "percent"> & {readonly weight: number})[]): Draft[] {
  const total = sum(regions, ({weight}) => weight);
  const hundredths = regions.map(({weight}) => Math.round((10_000 * weight) / total));
  const roundingError = 10_000 - sum(hundredths);
  return regions.map(({weight: _, ...region}, index) => ({
    ...region,
    percent: String(((hundredths[index] ?? 0) + (index === 0 ? roundingError : 0)) / 100)
  }));
}

function parsePercent(draft: Draft | undefined): number {
  const text = draft?.percent ?? "";
  // A percentage never has a thousands separator, so 33,333 is a decimal number.
  const parsed = readNumber(text, {unit: "%", decimal: text.includes(",") ? "," : "."});
  return "value" in parsed ? parsed.value : Number.NaN;
}
