// Generates random mutations of valid inputs.

import * as fc from "fast-check";
import {uniform} from "../support/distributions.js";

/** Fragments that often break parsers: delimiters, extreme numbers, prototype keys and long repetitions. */
const hostile = [
  ..."{}[]()\"'`<>&|;:,.=+-#@%$!*?\\/\n\r\t\0 ",
  "\ufeff",
  "\u202e",
  "\ud800",
  "__proto__",
  "constructor",
  "1e999",
  "-0",
  "NaN",
  "0x10",
  "1,500",
  "null",
  "--",
  "---\n",
  "{{",
  "}}",
  "&a ",
  "*a",
  "<<: ",
  "!!js/function ",
  "$(",
  "<<EOF\n",
  " ".repeat(5_000),
  "[".repeat(2_000),
  "a:".repeat(1_000),
  "&,".repeat(1_000),
  "-".repeat(5_000)
];

type Change = readonly [kind: "cut" | "twice" | "put" | "end", at: number, length: number, text: string];

const change: fc.Arbitrary<Change> = fc.tuple(
  fc.constantFrom("cut", "twice", "put", "end"),
  fc.oneof({weight: 8, arbitrary: uniform(0, 1)}, fc.constantFrom(0, 1)),
  fc.nat(200),
  fc.oneof(fc.constantFrom(...hostile), fc.string({unit: "grapheme", maxLength: 8}))
);

/** Generates one of the texts with up to eight deletions, duplications, insertions or truncations. */
export function mutated(texts: readonly string[]): fc.Arbitrary<string> {
  return fc
    .tuple(fc.constantFrom(...texts), fc.array(change, {maxLength: 8}))
    .map(([text, changes]) => changes.reduce(applyChange, text));
}

function applyChange(text: string, [kind, position, length, inserted]: Change): string {
  const at = Math.floor(position * text.length);
  const before = text.slice(0, at);
  const part = text.slice(at, at + length);
  const after = text.slice(at + length);
  if (kind === "cut") return before + after;
  if (kind === "twice") return before + part + part + after;
  return kind === "end" ? before : before + inserted + part + after;
}
