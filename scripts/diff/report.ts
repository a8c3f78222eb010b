// Compares the results of two commits, and describes the differences.

import {descending, greatest, groups, max, median, sort} from "d3-array";
import type {ScenarioInput} from "../../src/lib/inputs/scenario/fields.js";
import type {Job} from "./results.js";

/** The output of one job in the other commit and in the working tree. */
export interface Comparison extends Job {
  /** The position of the job's scenario among all scenarios, starting at 1. */
  readonly number: number;
  readonly before: string;
  readonly after: string;
}

const figureNames = ["nodes", "cost", "TCO"] as const;
type Figures = Readonly<Record<(typeof figureNames)[number], number>>;

interface Move {
  readonly comparison: Comparison;
  readonly before: Figures;
  readonly after: Figures;
  /** The largest relative change of any figure, without its sign. */
  readonly size: number;
}

/** Smaller moves are only counted. */
const MIN_MOVE = 0.01;
const ROWS_PER_GROUP = 4;

const isError = (output: string): boolean => /^\w*Error: /.test(output);
const getChange = (before: number, after: number): number => (before === after ? 0 : after / before - 1);
const formatNumber = (value: number): string => Math.round(value).toLocaleString("en-US");
const formatChange = (change: number): string => `${change > 0 ? "+" : ""}${(100 * change).toFixed(1)}%`;

/** Reads today's nodes and amortized monthly cost, and the TCO, from the JSON of `headroom grow`. */
function readFigures(output: string): Figures {
  const {forecast, summary, months, money} = JSON.parse(output);
  // The other commit can be a release up to 0.12.0, which writes headroom.growth/1.
  if (!summary) return {nodes: months.at(-1).bought.instances.plan, cost: money.amortizedMonthly, TCO: money.tco};
  return {nodes: forecast.at(-1).nodes, cost: summary.amortizedMonthlyUsd, TCO: summary.tcoUsd};
}

/** Lists a scenario's settings, except for its size. A list or a record is named without its contents. */
function listSettings({clusters: _clusters, machines: _machines, ...settings}: ScenarioInput): string[] {
  return Object.entries(settings).flatMap(([key, value]) =>
    typeof value === "object" ? key : [key, `${key}=${value}`]
  );
}

/**
 * Groups moves by the setting that they share. It repeatedly takes the setting that best separates the remaining
 * moves from the scenarios that did not move.
 */
function groupBySetting(moves: readonly Move[], unmoved: readonly Comparison[]): [heading: string, Move[]][] {
  const countUnmoved = (setting: string) =>
    unmoved.filter(({scenario}) => listSettings(scenario).includes(setting)).length;
  const candidates = groups(
    moves.flatMap((move) => listSettings(move.comparison.scenario).map((setting) => ({setting, move}))),
    ({setting}) => setting
  ).map(([setting, pairs]) => ({setting, shared: pairs.map(({move}) => move), others: countUnmoved(setting)}));

  const score = ({shared, others}: (typeof candidates)[number]) => shared.length ** 4 / (shared.length + others) ** 3;
  const best = greatest(candidates, (a, b) => score(a) - score(b) || a.setting.length - b.setting.length);
  if (!best) return moves.length ? [["Default settings", [...moves]]] : [];

  const {setting, shared, others} = best;
  const rest = moves.filter((move) => !shared.includes(move));
  return [[`${setting}: ${shared.length} of ${shared.length + others}`, shared], ...groupBySetting(rest, unmoved)];
}

function formatMove({comparison: {number, scenario}, before, after}: Move): string {
  const changes = figureNames.flatMap((name) => {
    const change = getChange(before[name], after[name]);
    return change
      ? `${name} ${formatNumber(before[name])} → ${formatNumber(after[name])} (${formatChange(change)})`
      : [];
  });
  return `  #${number} ${changes.join(", ")}\n    ${JSON.stringify(scenario)}`;
}

/** Lists the largest changes in nodes, cost and TCO. The comparisons must be of `headroom grow --format json`. */
export function formatLargestMoves(comparisons: readonly Comparison[]): string {
  const failed = comparisons.filter(({after}) => isError(after));
  const comparable = comparisons.filter(({before, after}) => !isError(before) && !isError(after));
  const all = comparable.map((comparison): Move => {
    const before = readFigures(comparison.before);
    const after = readFigures(comparison.after);
    const size = max(figureNames, (name) => Math.abs(getChange(before[name], after[name]))) ?? 0;
    return {comparison, before, after, size};
  });
  const moves = sort(
    all.filter(({size}) => size >= MIN_MOVE),
    (a, b) => descending(a.size, b.size)
  );
  const unmoved = all.flatMap(({comparison, size}) => (size < MIN_MOVE ? comparison : []));

  const sections = sort(groupBySetting(moves, unmoved), ([, [largest]]) => -(largest?.size ?? 0)).map(
    ([heading, shared]) => {
      const tco = median(shared, ({before, after}) => getChange(before.TCO, after.TCO)) ?? 0;
      return [`${heading} moved, median TCO ${formatChange(tco)}`, ...shared.slice(0, ROWS_PER_GROUP).map(formatMove)];
    }
  );
  const counts = [
    `${moves.length} moved by ${100 * MIN_MOVE}% or more`,
    `${all.filter(({size}) => size > 0 && size < MIN_MOVE).length} by less`,
    `${all.filter(({size}) => !size).length} did not move`,
    `${comparisons.length - comparable.length - failed.length} are not accepted by the other commit`,
    `${failed.length} fail now`
  ];
  return [
    ...sections.map((lines) => lines.join("\n")),
    ...failed.map(({number, scenario, after}) => `#${number} ${after}\n    ${JSON.stringify(scenario)}`),
    `Of ${comparisons.length} scenarios, ${counts.join(", ")}.`
  ].join("\n\n");
}

/** Returns whether a comparison makes the run fail. Unless it is exact, only an error in the working tree does. */
export const isFailure = ({before, after}: Comparison, isExact: boolean): boolean =>
  isError(after) || (isExact && before !== after);

function formatFirstDifference({number, before, after}: Comparison): string {
  const beforeLines = before.split("\n");
  const afterLines = after.split("\n");
  const differing = afterLines.findIndex((line, index) => line !== beforeLines[index]);
  const index = differing < 0 ? afterLines.length : differing;
  return `  #${number}, line ${index + 1}\n    - ${beforeLines[index] ?? ""}\n    + ${afterLines[index] ?? ""}`;
}

/** Lists the commands whose output differs in any way, with the first differing line of a few scenarios. */
export function formatExactDifferences(comparisons: readonly Comparison[]): string {
  const different = comparisons.filter(({before, after}) => before !== after);
  const sections = groups(different, ({command}) => command).map(([command, same]) =>
    [`${command}: ${same.length} differ`, ...same.slice(0, ROWS_PER_GROUP).map(formatFirstDifference)].join("\n")
  );
  return [...sections, `${different.length} of ${comparisons.length} outputs differ.`].join("\n\n");
}
