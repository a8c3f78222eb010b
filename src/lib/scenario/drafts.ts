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

export type ClassDraft = Readonly<Record<keyof ClusterClass, string>>;

export const classLabels = {
  name: "Name",
  clusters: "Clusters",
  controlPlaneMachines: "Control plane machines",
  workers: "Workers",
  machineDeployments: "MachineDeployments"
} as const;

const eachCount = <T>(value: (key: Count) => T) =>
  Object.fromEntries(countKeys.map((key) => [key, value(key)])) as Record<Count, T>;

export function toClassDrafts(classes: readonly ClusterClass[]): ClassDraft[] {
  return classes.map((row) => ({name: row.name, ...eachCount((key) => String(row[key]))}));
}

export function fromClassDrafts(drafts: readonly ClassDraft[]): ClusterClass[] {
  return drafts.map((draft) => ({name: draft.name.trim(), ...eachCount((key) => wholeNumber(draft[key], "typed"))}));
}

export function draftProblem(drafts: readonly ClassDraft[]): string | undefined {
  const classes = fromClassDrafts(drafts);
  for (const [row, draft] of drafts.entries()) {
    const key = classes[row] && wrongCount(classes[row]);
    if (key) {
      const called = `Row ${row + 1}: ${classLabels[key]}`;
      const limits = `${leastOf(key)} to ${formatNumber(classCounts[key])}`;
      return `${called} must be a whole number from ${limits}, got ${draft[key].trim() || "an empty value"}.`;
    }
    const problem = classesProblem(classes.slice(0, row + 1), fields.classes.most);
    if (problem) return `Row ${row + 1}: Cluster profiles ${problem}.`;
  }
  const problem = scenarioProblem({classes});
  return problem && `Cluster profiles ${problem.message}.`;
}

/** The name of one more row: region-3, or the next that no row has. */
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

export interface Draft {
  readonly name: string;
  readonly percent: string;
  readonly priceRegion?: string;
}

/** Shares are written with two decimals; three equal ones then miss 100 by a hundredth. */
const TOLERANCE_PERCENT = 0.05;
const ROUNDING = 2e-4;

export function toDrafts(regions: readonly Region[]): Draft[] {
  return written(regions.map(({share, ...region}) => ({...region, weight: share})));
}

/** The regions of drafts; with even shares, or shares that are even but for their rounding, none has one of its own. */
export function fromDrafts(drafts: readonly Draft[]): RegionText[] {
  const total = sum(drafts, percentOf);
  const even = drafts.every((draft) => Math.abs(percentOf(draft) / total - 1 / drafts.length) < ROUNDING);
  return drafts.map(({name, percent: _, ...rest}, index) => ({
    ...rest,
    name: name.trim(),
    ...(!even && {share: Number((percentOf(drafts[index]) / total).toFixed(8))})
  }));
}

export function shareProblem(drafts: readonly Draft[]): string | undefined {
  const wrong = drafts.find((draft) => !(percentOf(draft) > 0));
  if (wrong?.percent.trim() === "") return `Enter a share for ${wrong.name || "each region"}, such as 50%.`;
  if (wrong) return `The share for ${wrong.name || "each region"} must be greater than 0%, got ${wrong.percent}.`;
  const total = sum(drafts, percentOf);
  if (Math.abs(total - 100) <= TOLERANCE_PERCENT) return undefined;
  return `Shares must add up to 100%. The current total is ${formatNumber(total)}%.`;
}

/** The drafts after one came or went: a new one, without a share, gets an equal part; the others keep their proportions. */
export function withEqualShares(drafts: readonly Draft[]): Draft[] {
  const known = drafts.filter((draft) => percentOf(draft) > 0);
  const total = sum(known, percentOf) || 1;
  const part = 1 / drafts.length;
  const left = 1 - part * (drafts.length - known.length);
  return written(
    drafts.map((draft) => ({...draft, weight: percentOf(draft) > 0 ? (left * percentOf(draft)) / total : part}))
  );
}

/** Writes weights as per cent with two decimals that add up to 100 as they are written. */
function written(regions: readonly (Omit<Draft, "percent"> & {readonly weight: number})[]): Draft[] {
  const total = sum(regions, ({weight}) => weight);
  const hundredths = regions.map(({weight}) => Math.round((10_000 * weight) / total));
  const rest = 10_000 - sum(hundredths);
  return regions.map(({weight: _, ...region}, index) => ({
    ...region,
    percent: String(((hundredths[index] ?? 0) + (index === 0 ? rest : 0)) / 100)
  }));
}

function percentOf(draft: Draft | undefined): number {
  const text = draft?.percent ?? "";
  const read = readNumber(text, {unit: "%", decimal: text.includes(",") ? "," : "."}); // 33,333 has no thousands
  return "value" in read ? read.value : Number.NaN;
}
