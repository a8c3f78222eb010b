import type {Field, NumberField} from "../scenario/field-kinds.js";
import {type FieldKey, fields, flagOf, type ScenarioInput} from "../scenario/fields.js";
import {checkField, equalRegions, parseField} from "../scenario/parse.js";
import {type Cell, formatNumber} from "../text/format.js";
import {readNumber} from "../text/numbers.js";
import {splitList, throwInvalidValue, valueOrThrow} from "../text/parse.js";

export const MOST_SCENARIOS = 1_000_000;

/** Every combination of the points of its axes; the last axis varies fastest. */
export interface Grid {
  readonly axes: readonly Axis[];
  readonly fixed: ScenarioInput;
}

export function gridOf(axes: readonly Axis[], fixed: ScenarioInput): Grid {
  const varied = new Set<string>(axes.map(({key}) => key));
  return {axes, fixed: Object.fromEntries(Object.entries(fixed).filter(([key]) => !varied.has(key)))};
}

export function gridSize({axes}: Pick<Grid, "axes">): number {
  return axes.reduce((size, {points}) => size * points.length, 1);
}

export function gridProblem(grid: Pick<Grid, "axes">): string | undefined {
  const size = gridSize(grid);
  if (size <= MOST_SCENARIOS) return undefined;
  const axes = grid.axes.map(({flag, points}) => `--${flag} (${formatNumber(points.length)})`).join(" × ");
  return `${axes} must produce at most ${formatNumber(MOST_SCENARIOS)} scenarios, got ${formatNumber(size)}`;
}

export function scenarioAt({axes, fixed}: Grid, place: number): ScenarioInput {
  return {...fixed, ...Object.fromEntries(pointsAt(axes, place).map(({key, value}) => [key, value]))};
}

export function pointsAt(axes: readonly Axis[], place: number) {
  return axes.map(({key, flag, points}, index) => {
    const stride = gridSize({axes: axes.slice(index + 1)});
    return {key, flag, ...points[Math.floor(place / stride) % points.length]};
  });
}

export interface Axis {
  readonly key: FieldKey;
  readonly flag: string;
  readonly text: string;
  readonly points: readonly {readonly value: unknown; readonly cell: Cell}[];
  /** How many points were asked for; more than there are where some were equal. */
  readonly asked: number;
}

export const REGIONS_COUNT = "regions-count";

const regionsCount: NumberField = {...fields.clusters, unit: "regions", max: fields.regions.most};

/** Whether a text has several values for a field; those of texts, regions, classes, amounts and names always count as one. */
export function isAxis({type}: Field, text: string): boolean {
  if (type === "number" && text.includes("..")) return true;
  return (type === "number" || type === "choice" || type === "switch") && /[,;]/.test(text);
}

/** @throws Error whose message stands after the name of the flag */
export function readAxis(key: FieldKey, text: string, field: Field = fields[key]): Axis {
  const range = field.type === "number" && text.includes("..") ? rangeValues(field, text) : undefined;
  const values = range?.values ?? listValues(field, text);
  for (const value of values) valueOrThrow(checkField(field, value));
  const points = [...new Set(values)].map((value) => ({value, cell: value as Cell}));
  return {key, flag: flagOf(key), text, points, asked: range?.asked ?? values.length};
}

export function readRegionsCount(text: string): Axis {
  const axis = readAxis("regions", text, regionsCount);
  return {
    ...axis,
    flag: REGIONS_COUNT,
    points: axis.points.map(({cell}) => ({cell, value: equalRegions(Number(cell))}))
  };
}

function listValues(field: Field, text: string): unknown[] {
  const parts = splitList(text);
  if (parts.some((part) => /^0\d/.test(part)))
    throwInvalidValue("must be comma-separated, without commas inside numbers", text);
  if (field.type === "number" && isUnclear(field, text))
    throw new Error(
      `is ambiguous: write ${text.replaceAll(",", "")} for one number, or "${parts.join(", ")}" for a list`
    );
  return parts.map((part) => valueOrThrow(parseField(field, part)));
}

/** Whether commas may as well stand between thousands: 1,500 may, and 100,200 only where so much is taken. */
function isUnclear({min, max}: NumberField, text: string): boolean {
  return text.includes(",") && !text.includes(";") && "value" in readNumber(text, {whole: true, min, max});
}

/** Points of fields that take fractions lie on thousandths. */
const DECIMALS = 3;
const RANGE = /^((?:[^,/]|,\d{3})+?)\.\.((?:[^,/]|,\d{3})+)(?:\/(lin|log)?(\d+))?$/;
/** Exact roots take the longer the more there are: a thousand take a fraction of a second, ten thousand minutes. */
const MOST_ROOTS = 1_000;

/**
 * Reads a range of a number: 1..5 is every whole number, 1..100/lin10 and 1..100/10 are ten points at even distances,
 * 1..100/log10 ten at even ratios. Fields of whole numbers get whole points. `asked` counts them before those that
 * round to the same fall away.
 */
function rangeValues(field: NumberField, text: string) {
  const [, low, high, spacing = "lin", points] = RANGE.exec(text) ?? [];
  if (low === undefined || high === undefined)
    throwInvalidValue("must be a list such as 1,2,3 or a range such as 1..100, 1..100/lin10 or 1..100/log10", text);
  const [from, to, isLog] = [endOf(field, low), endOf(field, high), spacing === "log"];
  if (points === undefined && !field.whole)
    throwInvalidValue(`must include the number of points, such as ${text}/10`, text);
  if (from > to) throwInvalidValue("must be an ascending range, such as 1..100", text);
  if (isLog && from === 0) throwInvalidValue("must start above 0 for a logarithmic range, such as 1..100/log10", text);
  const asked = Number(points ?? to - from + 1);
  const [least, most] = [from === to ? 1 : 2, isLog ? MOST_ROOTS : MOST_SCENARIOS];
  if (asked < least || asked > most)
    throwInvalidValue(`must have ${least} to ${most} points in a ${isLog ? "logarithmic" : "linear"} range`, text);
  const values = asked === 1 ? [from] : spacedPoints(from, to, asked, spacing as Spacing, field.whole ? 0 : DECIMALS);
  return {values, asked};
}

function endOf(field: NumberField, text: string): number {
  const value = valueOrThrow(parseField(field, text.trim()));
  if (typeof value === "number" && value === Number(value.toFixed(DECIMALS))) return value;
  return throwInvalidValue(`must have at most ${DECIMALS} decimal places at each end of a range`, text);
}

type Spacing = "lin" | "log";

/**
 * Points from one end to the other, each rounded half up to so many decimals, without those that round to the same. The
 * ends come out as they go in. All of it is whole-number arithmetic, so that every machine gets the same points.
 *
 * @param from a number of at least 0, above 0 for even ratios, with no more than `decimals` decimals
 * @param to a number of at least `from`, likewise
 * @param count at least 2
 */
export function spacedPoints(from: number, to: number, count: number, spacing: Spacing, decimals: number): number[] {
  const scale = 10 ** decimals;
  const [first, end] = [from, to].map((value) => BigInt(Math.round(value * scale))) as [bigint, bigint];
  const last = BigInt(count - 1);
  const pointAt = spacing === "lin" ? evenDistance : evenRatio;
  const points = Array.from({length: count}, (_, step) => pointAt(first, end, BigInt(step), last));
  return [...new Set(points)].map((point) => Number(point) / scale);
}

function evenDistance(from: bigint, to: bigint, step: bigint, last: bigint): bigint {
  return (2n * (from * last + (to - from) * step) + last) / (2n * last);
}

/** The root of a product of powers. Floating point guesses it; which whole number is nearest, the powers decide. */
function evenRatio(from: bigint, to: bigint, step: bigint, last: bigint): bigint {
  const power = (from ** (last - step) * to ** step) << last;
  let point = BigInt(Math.round(Number(from) * (Number(to) / Number(from)) ** (Number(step) / Number(last))));
  while ((2n * point + 1n) ** last <= power) point += 1n;
  while ((2n * point - 1n) ** last > power) point -= 1n;
  return point;
}
