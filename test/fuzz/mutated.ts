import fc from "fast-check";
import {uniform} from "../distributions.js";

/** What trips readers up: marks of every format, numbers at their ends, names of prototypes, and very many of one thing. */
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

/** One of the texts with up to eight changes: parts cut out, doubled or put in, or the end cut off. */
export function mutated(texts: readonly string[]): fc.Arbitrary<string> {
  return fc
    .tuple(fc.constantFrom(...texts), fc.array(change, {maxLength: 8}))
    .map(([text, changes]) => changes.reduce(applied, text));
}

function applied(text: string, [kind, place, length, put]: Change): string {
  const at = Math.floor(place * text.length);
  const [before, part, after] = [text.slice(0, at), text.slice(at, at + length), text.slice(at + length)];
  if (kind === "cut") return before + after;
  if (kind === "twice") return before + part + part + after;
  return kind === "end" ? before : before + put + part + after;
}
