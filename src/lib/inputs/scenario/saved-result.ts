// Defines the result that a link or file records, and ties it to the settings that it was calculated for.

import {sum} from "d3-array";
import {deflateSync, inflateSync, strFromU8, strToU8} from "fflate";
import {memoize} from "../../common/engine/memoize.js";
import {decodeBase64Url, encodeBase64Url} from "../../common/text/base64.js";
import {computeFnv1aHash, isObject} from "../../common/text/parse.js";
import type {Catalog} from "../catalog/tables.js";
import type {SavedResult, ScenarioInput} from "./fields.js";
import {scenarioFields} from "./fields.js";
import {isKeptHub} from "./kept-placement.js";
import {hasFields, isCountIn, isFlag, isListOf, isNumberIn, isText, optional} from "./record-shape.js";
import {completeScenario, omitFieldsWithNoEffect, pickNonDefaultFields} from "./scenario.js";

/** A result without its checksum. */
export type UnsealedResult = Omit<SavedResult, "checksum">;

const MAX_RECORD_BYTES = 100_000;

const isCount = isCountIn(1, 1_000);
const checkRecord = hasFields<SavedResult>({
  checksum: isText,
  counts: optional((value) => (isObject(value) && Object.values(value).every((n) => !isCount(n, "")) ? "" : "counts")),
  placement: optional(isListOf(isKeptHub)),
  isKept: optional(isFlag),
  hardware: optional((value) => (isObject(value) ? "" : "hardware")),
  tco: optional(isNumberIn(0, Number.MAX_SAFE_INTEGER)),
  version: optional(isCount)
});

/** Returns a value as a record, or `undefined` if it is damaged. A plan opens without such a record. */
export const toRecord = (value: unknown): SavedResult | undefined =>
  checkRecord(value, "") ? undefined : (value as SavedResult);

/** Formats JSON with sorted keys, so that reformatting a file keeps its checksum. */
const formatSorted = (value: unknown): string =>
  JSON.stringify(value, (_, item) =>
    isObject(item) ? Object.fromEntries(Object.entries(item).sort(([a], [b]) => (a < b ? -1 : 1))) : item
  );

/**
 * Gives a result the checksum of some settings. A link or file uses its settings exactly as it writes them, so that
 * any later release can verify them.
 */
export function sealResult(result: UnsealedResult, settings: unknown): SavedResult {
  const {checksum: _, ...content} = result as SavedResult;
  return {checksum: String(computeFnv1aHash(formatSorted([settings, content]))), ...content};
}

export const isSealedFor = (record: SavedResult, settings: unknown): boolean =>
  sealResult(record, settings).checksum === record.checksum;

/** Lists what the checksum of an open plan covers. Copies of a plan change the other settings, which size nothing. */
const pickSizedSettings = memoize((input: ScenarioInput, catalog: Catalog): ScenarioInput => {
  const complete = omitFieldsWithNoEffect(completeScenario(input, catalog));
  const {name: _name, currency: _currency, ownBook: _book, start: _start, ...settings} = complete;
  const {fleetReading: _reading, confirmed: _confirmed, ...sized} = settings;
  return pickNonDefaultFields(sized, catalog);
});

/** Returns whether two scenarios have the same recorded result. */
export const hasSameResult = (a: ScenarioInput, b: ScenarioInput, catalog: Catalog): boolean =>
  formatSorted(pickSizedSettings(a, catalog)) === formatSorted(pickSizedSettings(b, catalog));

/** Returns a scenario with a result, which applies until an input changes. */
export function attachResult(input: ScenarioInput, result: UnsealedResult, catalog: Catalog): ScenarioInput {
  const {isKept: _, ...current} = result;
  return {...input, saved: sealResult(current, pickSizedSettings(input, catalog))};
}

/** What is left of a record that is damaged, or whose settings were edited. It has no counts if it is unreadable. */
export interface LostRecord extends Pick<SavedResult, "counts"> {
  /** Whether an earlier release saved the plan without any result. */
  readonly isAbsent?: true;
  /** Whether the count became the plan's minimum. */
  readonly isKept?: true;
}

export const NO_RECORD: LostRecord = {isAbsent: true};

/**
 * Opens settings without their record. Its count becomes their minimum if an earlier release chose it, because today's
 * rules could drop a running management cluster whatever the edit was.
 */
export function dropRecord(
  input: ScenarioInput,
  record: SavedResult | undefined,
  isFromEarlierRelease: boolean
): {input: ScenarioInput; lostRecord: LostRecord} {
  const counts = record?.counts;
  if (!counts) return {input, lostRecord: {}};

  const {managementClusters = "auto", minManagementClusters = "none"} = input;
  const total = Math.min(scenarioFields.minManagementClusters.max, sum(Object.values(counts)));
  const isKept = isFromEarlierRelease && total > 1 && managementClusters === "auto" && minManagementClusters === "none";
  return isKept
    ? {input: {...input, minManagementClusters: total}, lostRecord: {counts, isKept}}
    : {input, lostRecord: {counts}};
}

/** Returns the result that a scenario carries, or `undefined` if it has none or an input has changed since. */
export function findResult(input: ScenarioInput, catalog: Catalog): SavedResult | undefined {
  const {saved} = input;
  return saved && isSealedFor(saved, pickSizedSettings(input, catalog)) ? saved : undefined;
}

/** Returns a scenario's settings alone. */
export function omitResult(input: ScenarioInput): ScenarioInput {
  const {saved, ...settings} = input;
  return saved ? settings : input;
}

/** Writes a record as text for a link. */
export const encodeResult = (record: SavedResult): string =>
  encodeBase64Url(deflateSync(strToU8(JSON.stringify(record))));

/** Reads the text of `encodeResult()`. Returns `undefined` if it is damaged. */
export function decodeResult(text: string): SavedResult | undefined {
  if (!text) return undefined;
  try {
    return toRecord(JSON.parse(strFromU8(inflateSync(decodeBase64Url(text), {out: new Uint8Array(MAX_RECORD_BYTES)}))));
  } catch {
    return undefined;
  }
}
