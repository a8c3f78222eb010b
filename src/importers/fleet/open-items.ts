// Describes the values and rows of a fleet list that the user must settle, with the edits that would.

import {memoize} from "../../lib/common/engine/memoize.js";
import {quoteForMessage} from "../../lib/common/text/parse.js";
import {toSheetChoice} from "../../lib/common/text/sheets.js";
import {quoteShellWord} from "../../lib/common/text/shell.js";
import {toOneLine} from "../table/messages.js";
import {editColumns, LIKE_TOTAL_ROW, type Meaning, type Reading} from "./reading.js";
import type {OpenItem} from "./row-results.js";

interface OpenResult {
  readonly state: "open";
  readonly item: OpenItem;
}

const offer = (heading: string, text: string, meanings: Readonly<Record<string, Meaning>>): OpenItem["answers"] =>
  Object.entries(meanings).map(([label, meaning]) => ({
    label,
    edit: editColumns([heading], {values: {[text]: meaning}})
  }));

const COUNT_OR_SKIP = {Count: "count", Skip: "skip"} as const;
const ROLES = {"Control plane": "controlPlane", Worker: "worker", Skip: "skip"} as const;

/**
 * Returns the result of every row with an open value.
 *
 * @param problem Why a cell is not a valid number.
 */
export const openValue = memoize(
  (kind: "number" | "status" | "role" | "word", heading: string, text: string, problem?: string): OpenResult => {
    const value = text ? quoteForMessage(text) : "empty";
    const isEverything = {label: "Count every word", edit: editColumns([heading], {rule: "sum"})};
    const {reason, answers} = {
      number: {reason: problem, answers: offer(heading, text, {Skip: "skip"})},
      status: {reason: `is ${value}, which may or may not be in service`, answers: offer(heading, text, COUNT_OR_SKIP)},
      role: {reason: `is ${value}, which is not a known role`, answers: offer(heading, text, ROLES)},
      word: {
        reason: `counts ${value}, which is not a known role`,
        answers: [isEverything, ...offer(heading, text, ROLES)]
      }
    }[kind];
    return {
      state: "open",
      item: {
        kind: kind === "word" ? "role" : kind,
        reason: `"${heading}" ${reason}`,
        detail: reason,
        headings: [heading],
        text,
        answers
      }
    };
  }
);

/** Returns the result of a row that is in doubt as a whole. The cell that names it settles it. */
export function openRow(reason: string, heading: string, name: string): OpenResult {
  const doubt = `${reason === LIKE_TOTAL_ROW ? "may not be a cluster" : "may not be in service"}, because ${reason}`;
  return {
    state: "open",
    item: {
      kind: "row",
      reason: `${quoteForMessage(name)} ${doubt}`,
      detail: `is ${quoteForMessage(name)}, which ${doubt}`,
      headings: [heading],
      text: name,
      answers: offer(heading, name, COUNT_OR_SKIP)
    }
  };
}

/** Writes an edit as the flag that makes it. */
export function formatFlag({sheets, columns = {}}: Reading): string {
  const quote = (text: string) => (/["$`\\!]/.test(text) ? quoteShellWord(text) : `"${text}"`);
  if (sheets) return `--sheets ${quote(sheets.map(toSheetChoice).join())}`;

  const pairs = Object.entries(columns).flatMap(
    ([heading, {field, rule, values = {}}]): [string, Meaning | string | undefined][] =>
      (field ?? rule)
        ? [[heading, field ?? rule]]
        : Object.entries(values).map(([text, meaning]) => [`${heading}:${text}`, meaning])
  );
  const text = pairs.map(([name, value]) => `${toOneLine(name).replaceAll("=", " ")}=${value}`).join();
  return `${Object.values(columns).some(({field}) => field) ? "--columns" : "--cells"} ${quote(text)}`;
}
