import {expect, test} from "vitest";
import {fixedEstimate} from "../../../src/lib/engine/estimates.js";
import {formula, variadicFormula} from "../../../src/lib/engine/formula.js";
import {memoize} from "../../../src/lib/engine/memoize.js";
import {
  evaluateAsNumbers,
  figure,
  fromScenario,
  getActiveEvaluator,
  lazy,
  toConcreteNumber,
  withLocation
} from "../../../src/lib/engine/value.js";
import {evaluateWithExplanations} from "../../../src/lib/model/explanation.js";

test("figure(label, unit) works a formula out, at each level where a term is low, likely and high", () => {
  const each = {low: 1, likely: 2, high: 5};
  expect(figure("Memory", "MB")`{base}${10} + {each}${3}`).toBe(13);
  expect(figure("Memory", "MB")`{base}${10} + {each}${each} × {count}${3}`).toEqual({low: 13, likely: 16, high: 25});
  expect(figure("Memory", "MB", formula("{count} × {each}"), 3, each)).toEqual({low: 3, likely: 6, high: 15});
  expect(figure("Memory", "MB")`{count}${3} × {each}${fixedEstimate(4)}`).toEqual(fixedEstimate(12));
});

test("explaining(work) gives numbers that name their terms as the formula does, or else by their labels", () => {
  const [named, unnamed] = evaluateWithExplanations(() => {
    const [a, b] = [fromScenario("clusters", "Here", "", 3), fromScenario("clusters", "There", "", 4)];
    const sum = variadicFormula((...terms) => terms.join(" + "));
    return [figure("Sum", "", formula("{one} + {other}"), a, b), figure("Sum", "", sum, a, b)] as const;
  });
  expect([named.formula, named.substituted, named.value]).toEqual(["one + other", "3 + 4", 7]);
  expect([unnamed.formula, unnamed.substituted, unnamed.value]).toEqual(["Here + There", "3 + 4", 7]);
});

test("what is put off until somebody asks is worked out in the way of what it belongs to", () => {
  const three = () => fromScenario("clusters", "Clusters", "", 3);
  const [explained, plain] = [evaluateWithExplanations(() => lazy(three)), lazy(three)];
  expect(explained()).toMatchObject({label: "Clusters", value: 3});
  expect(evaluateWithExplanations(() => plain())).toBe(3);
  expect(evaluateWithExplanations(() => evaluateAsNumbers(three))).toBe(3);
  expect(evaluateWithExplanations(() => toConcreteNumber(withLocation("mc1", three())))).toBe(3);
});

test("what is remembered by currentWay() is worked out in each way by itself", () => {
  let made = 0;
  const clusters = memoize(
    ({count}: {count: number}) => {
      made++;
      return fromScenario("clusters", "Clusters", "", count);
    },
    (row) => [getActiveEvaluator(), row]
  );
  const row = {count: 2};
  expect([clusters(row), clusters(row)]).toEqual([2, 2]);
  expect(evaluateWithExplanations(() => clusters(row))).toMatchObject({value: 2});
  expect([clusters(row), made]).toEqual([2, 2]);
});

test("a way that breaks off leaves the one before in force", () => {
  expect(() =>
    evaluateWithExplanations(() => {
      throw new Error("broken off");
    })
  ).toThrow("broken off");
  expect(fromScenario("clusters", "Clusters", "", 3)).toBe(3);
});
