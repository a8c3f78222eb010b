import {describe, expect, test} from "vitest";
import type {ConfigSettingWithRationale} from "../../src/operations/config/config-file.js";
import {everyCase} from "../support/fleet-context.js";
import {readFormula, sixDigits} from "./grammar.js";
import type {Interval} from "./interval.js";

/** Settings whose reason has a multiplication sign but lacks the numbers to calculate the value. */
const proseOnlySettings = ["--election-timeout", "CustomResourcesOverAdvice"];

/** Reasons that give their calculation in prose, each with the formula that it describes. */
const proseFormulas: readonly (readonly [RegExp, string])[] = [
  [/^Twice the QPS limit of (\d+), and at least the default of (\d+)/, "max($2, 2 × $1)"],
  [/^Covers the (\d+) machines that .* at least the default of (\d+)/, "max($1, $2)"],
  [/^Newer versions raised the default to (\d+) /, "$1"],
  [/^Capped at (\d+) minutes instead of the planned (\d+)/, "min($1, $2)"],
  [/The plan needs (\d+) for .* at least (\d+), but stays below Ironic's limit of (\d+)/, "min($3 - 1, max($1, $2))"],
  [/^([\d.]+) s or (\d+)× the RTT between etcd members \(([\d.]+) ms\)/, "max($1, $2 × $3 / 1000)"],
  [/^The default of (\d+) or the plan's highest reconcile concurrency \((\d+)\)/, "max($1, $2)"],
  [/^High enough that the largest rollout batch \((\d+)\) .* at least (\d+)/, "max($1, $2)"],
  [/^Equals ([\d,]+) minutes?\./, "$1 × 60"],
  [/Allows ([\d.]+) min to create .* plus (\d+) consecutive startups of ([\d.]+) min/, "ceil($1 + $2 × $3) × 60"],
  [
    /Allows (\d+) times the rate needed to send (\d+) series every (\d+) s at (\d+) samples .* at least (\d+)/,
    "max($5, ceil($1 × $2 / $3 / $4))"
  ],
  [/^Two-thirds of the (\d+) total seats/, "$1 - ceil($1 / 3)"],
  [/^One-third of the (\d+) total seats/, "ceil($1 / 3)"],
  [
    /^(\d+)× the sum of the machine startup time \(([\d.]+) min\) .* batch \(([\d.]+) min\)(, rounded up to a multiple of \d+)/,
    "$1 × ($2 + $3)$4"
  ]
];

/** Returns the formulas of a reason: the one after "Formula:", and those that its prose describes. */
function extractFormulas({why}: ConfigSettingWithRationale): string[] {
  const [, written] = /Formula: (.+?)(?:\. |$)/.exec(why) ?? [];
  const described = proseFormulas.flatMap(
    ([pattern, formula]) => pattern.exec(why)?.[0].replace(pattern, formula) ?? []
  );
  return written ? [written, ...described] : described;
}

function evaluate(formula: string): Interval {
  const [, step] = /, rounded up to a multiple of (\d+)/.exec(formula) ?? [];
  const [low, high] = readFormula(formula, sixDigits).evaluate();
  const upTo = (x: number) => (step ? Math.ceil(x / Number(step) - 1e-9) * Number(step) : x);
  return [upTo(low), upTo(high)];
}

describe("generated configuration", () => {
  test("justifies each value with a formula that evaluates to that value", () => {
    const values = new Map<string, ConfigSettingWithRationale>();
    for (const {files} of everyCase())
      for (const value of files().flatMap(({values}) => values))
        values.set(`${value.name} ${value.value} ${value.why}`, value);
    const all = [...values.values()].map((value) => ({...value, gives: extractFormulas(value).map(evaluate)}));
    const mismatches = all.filter(({value, gives}) => {
      // Values such as 600m and 448Mi are numbers with a unit.
      const number = Number.parseFloat(String(value));
      return !Number.isNaN(number) && gives.some(([low, high]) => number < low || number > high);
    });
    expect(mismatches).toEqual([]);
    expect(all.filter(({gives}) => gives.length).length).toBeGreaterThan(100);
    const wordy = all.filter(({why, gives}) => !gives.length && /×|max\(|ceil\(/.test(why)).map(({name}) => name);
    expect(wordy.filter((name) => !proseOnlySettings.includes(name))).toEqual([]);
  });
});
