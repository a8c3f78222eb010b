import {expect, test} from "vitest";
import type {ConfigValue} from "../../src/lib/config/config-file.js";
import {everyCase} from "../fleet-context.js";
import {readFormula, sixDigits} from "./grammar.js";
import type {Interval} from "./interval.js";

/** Reasons that begin with words, though a formula stands in them. */
const inWords = ["--election-timeout", "--max-requests-inflight", "--max-mutating-requests-inflight"];

/** What the formula at the beginning of a reason gives; undefined where there is none. */
function reasoned({why}: ConfigValue): Interval | undefined {
  const [head = ""] = why.split(/[:;]|\. /);
  const [, step] = /, rounded up to a multiple of (\d+)/.exec(head) ?? [];
  if (!/[×/(]/.test(head) || !/^(?:\d|max|min|ceil)/.test(head)) return undefined;
  const [low, high] = readFormula(head, sixDigits).evaluate();
  const upTo = (x: number) => (step ? Math.ceil(x / Number(step) - 1e-9) * Number(step) : x);
  return [upTo(low), upTo(high)];
}

test("everyFile(every preset, provider and version): the formula of a value gives the value", () => {
  const values = new Map<string, ConfigValue>();
  for (const {files} of everyCase())
    for (const value of files().flatMap(({values}) => values))
      values.set(`${value.name} ${value.value} ${value.why}`, value);
  const all = [...values.values()].map((value) => ({...value, gives: reasoned(value)}));
  const lies = all.filter(({value, gives: [low, high] = [Number.NEGATIVE_INFINITY, Number.POSITIVE_INFINITY]}) => {
    const number = Number.parseFloat(String(value)); // 600m and 448Mi are numbers with a unit
    return !Number.isNaN(number) && (number < low || number > high);
  });
  expect(lies).toEqual([]);
  expect(all.filter(({gives}) => gives).length).toBeGreaterThan(100);
  const wordy = all.filter(({why, gives}) => !gives && /×|max\(|ceil\(/.test(why)).map(({name}) => name);
  expect([...new Set(wordy)].sort()).toEqual([...inWords].sort());
});
