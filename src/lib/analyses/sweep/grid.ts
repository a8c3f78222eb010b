// Parses the lists and ranges of a parameter sweep, and enumerates the scenarios in their Cartesian product.

import {type CsvCell, formatNumber} from "../../common/text/format.js";
import {parseLocalizedNumber} from "../../common/text/numbers.js";
import {splitCommaSeparatedList, throwInvalidValue, unwrapParseResult} from "../../common/text/parse.js";
import {misplacesDiscount} from "../../inputs/scenario/discount.js";
import type {FieldDefinition, NumberField} from "../../inputs/scenario/field-kinds.js";
import {type FieldKey, type ScenarioInput, scenarioFields, toFlagName} from "../../inputs/scenario/fields.js";
import {modernizeLegacyFlagName} from "../../inputs/scenario/flag-names.js";
import {mergeSettings} from "../../inputs/scenario/machine-ratio.js";
import {createEqualRegions, parseFieldText, validateFieldValue} from "../../inputs/scenario/parse.js";

export const MAX_SWEEP_SCENARIOS = 1_000_000;

/** The scenarios of a parameter sweep: every combination of the values of its axes. The last axis varies fastest. */
export interface SweepGrid {
  readonly axes: readonly SweepAxis[];
  readonly fixed: ScenarioInput;
}

/** Creates a sweep grid from its axes and the settings that stay fixed. An axis overrides a fixed setting. */
export function createSweepGrid(axes: readonly SweepAxis[], fixed: ScenarioInput): SweepGrid {
  const varied = new Set<string>(axes.map(({key}) => key));
  return {axes, fixed: Object.fromEntries(Object.entries(fixed).filter(([key]) => !varied.has(key)))};
}

/** Counts the scenarios in a sweep grid. */
export function countSweepScenarios({axes}: Pick<SweepGrid, "axes">): number {
  return axes.reduce((size, {points}) => size * points.length, 1);
}

/** Returns an error message if a sweep grid has too many scenarios, or `undefined` if its size is acceptable. */
export function findTooManyScenariosError(grid: Pick<SweepGrid, "axes">): string | undefined {
  const size = countSweepScenarios(grid);
  if (size <= MAX_SWEEP_SCENARIOS) return undefined;
  const axes = grid.axes
    .map(({flag, points}) => `--${modernizeLegacyFlagName(flag)} (${formatNumber(points.length)})`)
    .join(" × ");
  return `${axes} must produce at most ${formatNumber(MAX_SWEEP_SCENARIOS)} scenarios, got ${formatNumber(size)}`;
}

/** Returns the scenario at a zero-based index in a sweep grid. */
export function getSweepScenario({axes, fixed}: SweepGrid, index: number): ScenarioInput {
  const varied = Object.fromEntries(getSweepCoordinates(axes, index).map(({key, value}) => [key, value]));
  const input = mergeSettings(fixed, varied);
  return misplacesDiscount(fixed, input) ? {...input, discountPercent: 0} : input;
}

/** The value of one swept setting in one scenario, such as 200 in `--clusters 100,200,300`. */
export interface SweepAxisValue extends Pick<SweepAxis, "key" | "flag"> {
  readonly value?: unknown;
  /** The value to print in the sweep's output. For a list of regions, for example, it is the region count. */
  readonly cell?: CsvCell;
}

/** Returns the value of each axis for the scenario at a zero-based index in a sweep grid. */
export function getSweepCoordinates(axes: readonly SweepAxis[], index: number): SweepAxisValue[] {
  return axes.map(({key, flag, points}, axisIndex) => {
    const stride = countSweepScenarios({axes: axes.slice(axisIndex + 1)});
    return {key, flag, ...points[Math.floor(index / stride) % points.length]};
  });
}

/** A scenario field that a sweep varies, with its values. */
export interface SweepAxis {
  readonly key: FieldKey;
  readonly flag: string;
  readonly text: string;
  readonly points: readonly {readonly value: unknown; readonly cell: CsvCell}[];
  /** The number of values requested, which exceeds `points.length` if duplicates were removed. */
  readonly requestedCount: number;
}

/** The name of the `headroom sweep` flag that varies the number of regions, which split the fleet equally. */
export const REGION_COUNT_CLI_FLAG = "regions-count";

const regionsCount: NumberField = {...scenarioFields.clusters, unit: "regions", max: scenarioFields.regions.maxItems};

/** Returns whether a CLI flag's value is a list or range to sweep. Only number, choice and boolean fields qualify. */
export function isSweepListOrRange({type}: FieldDefinition, text: string): boolean {
  if (type === "number" && text.includes("..")) return true;
  return (type === "number" || type === "choice" || type === "switch") && /[,;]/.test(text);
}

/**
 * Parses a flag's list or range of values into a sweep axis.
 *
 * @throws Error if the text is invalid. The caller should prefix the message with the flag name.
 */
export function parseSweepAxis(key: FieldKey, text: string, field: FieldDefinition = scenarioFields[key]): SweepAxis {
  const range = field.type === "number" && text.includes("..") ? parseRange(field, text) : undefined;
  const values = range?.values ?? parseValueList(field, text);
  for (const value of values) unwrapParseResult(validateFieldValue(field, value));
  const points = [...new Set(values)].map((value) => ({value, cell: value as CsvCell}));
  return {key, flag: toFlagName(key), text, points, requestedCount: range?.asked ?? values.length};
}

/** Parses a list or range of region counts into a sweep axis. Each count becomes that many equally sized regions. */
export function parseRegionCountAxis(text: string): SweepAxis {
  const axis = parseSweepAxis("regions", text, regionsCount);
  return {
    ...axis,
    flag: REGION_COUNT_CLI_FLAG,
    points: axis.points.map(({cell}) => ({cell, value: createEqualRegions(Number(cell))}))
  };
}

function parseValueList(field: FieldDefinition, text: string): unknown[] {
  const items = splitCommaSeparatedList(text);
  if (items.some((item) => /^0\d/.test(item)))
    throwInvalidValue("must be comma-separated, without commas inside numbers", text);
  if (field.type === "number" && isAmbiguous(field, text))
    throw new Error(
      `is ambiguous: write ${text.replaceAll(",", "")} for one number, or "${items.join(", ")}" for a list`
    );
  return items.map((item) => unwrapParseResult(parseFieldText(field, item)));
}

/** Returns whether text such as 1,500 could be either a list or one valid number with a thousands separator. */
function isAmbiguous({min, max}: NumberField, text: string): boolean {
  return text.includes(",") && !text.includes(";") && "value" in parseLocalizedNumber(text, {integer: true, min, max});
}

/** The number of decimal places in a range's values, unless the scenario field is an integer. */
const DECIMALS = 3;
const RANGE = /^((?:[^,/]|,\d{3})+?)\.\.((?:[^,/]|,\d{3})+)(?:\/(lin|log)?(\d+))?$/;
/**
 * The maximum number of values in a logarithmic range. With exact integer arithmetic, 1,000 values take under a second
 * to compute, but 10,000 take minutes.
 */
const MAX_LOG_POINTS = 1_000;

/**
 * Parses a numeric range. 1..5 is every integer, 1..100/10 and 1..100/lin10 are ten evenly spaced values, and
 * 1..100/log10 is ten values on a log scale. Integer fields get integer values. `asked` is the number of values before
 * duplicates from rounding are removed.
 */
function parseRange(field: NumberField, text: string) {
  const [, low, high, spacing = "lin", points] = RANGE.exec(text) ?? [];
  if (low === undefined || high === undefined)
    throwInvalidValue("must be a list such as 1,2,3 or a range such as 1..100, 1..100/lin10 or 1..100/log10", text);

  const from = parseRangeEnd(field, low);
  const to = parseRangeEnd(field, high);
  const isLog = spacing === "log";
  if (points === undefined && !field.integer)
    throwInvalidValue(`must include the number of points, such as ${text}/10`, text);
  if (from > to) throwInvalidValue("must be an ascending range, such as 1..100", text);
  if (isLog && from === 0) throwInvalidValue("must start above 0 for a logarithmic range, such as 1..100/log10", text);

  const requested = Number(points ?? to - from + 1);
  const minPoints = from === to ? 1 : 2;
  const maxPoints = isLog ? MAX_LOG_POINTS : MAX_SWEEP_SCENARIOS;
  if (requested < minPoints || requested > maxPoints)
    throwInvalidValue(
      `must have ${minPoints} to ${maxPoints} points in a ${isLog ? "logarithmic" : "linear"} range`,
      text
    );

  const values =
    requested === 1
      ? [from]
      : generateSpacedValues(from, to, requested, spacing as Spacing, field.integer ? 0 : DECIMALS);
  return {values, asked: requested};
}

function parseRangeEnd(field: NumberField, text: string): number {
  const value = unwrapParseResult(parseFieldText(field, text.trim()));
  if (typeof value === "number" && value === Number(value.toFixed(DECIMALS))) return value;
  return throwInvalidValue(`must have at most ${DECIMALS} decimal places at each end of a range`, text);
}

type Spacing = "lin" | "log";

/**
 * Generates `count` linearly or logarithmically spaced values from `from` to `to` inclusive. Values are rounded half
 * up, and duplicates are removed. It uses integer arithmetic, so that every computer produces the same values.
 *
 * @param from at least 0, or above 0 for log spacing, with at most `decimals` decimal places
 * @param to at least `from`, with at most `decimals` decimal places
 * @param count at least 2
 */
export function generateSpacedValues(
  from: number,
  to: number,
  count: number,
  spacing: Spacing,
  decimals: number
): number[] {
  const scale = 10 ** decimals;
  const first = BigInt(Math.round(from * scale));
  const end = BigInt(Math.round(to * scale));
  const last = BigInt(count - 1);
  const pointAt = spacing === "lin" ? interpolateLinear : interpolateLog;
  const points = Array.from({length: count}, (_, step) => pointAt(first, end, BigInt(step), last));
  return [...new Set(points)].map((point) => Number(point) / scale);
}

function interpolateLinear(from: bigint, to: bigint, step: bigint, last: bigint): bigint {
  return (2n * (from * last + (to - from) * step) + last) / (2n * last);
}

/** Returns the integer nearest to the point `step / last` of the way from `from` to `to` on a log scale. */
function interpolateLog(from: bigint, to: bigint, step: bigint, last: bigint): bigint {
  // Floating point gives a first guess, and exact integer powers correct it.
  const power = (from ** (last - step) * to ** step) << last;
  let point = BigInt(Math.round(Number(from) * (Number(to) / Number(from)) ** (Number(step) / Number(last))));
  while ((2n * point + 1n) ** last <= power) point += 1n;
  while ((2n * point - 1n) ** last > power) point -= 1n;
  return point;
}
