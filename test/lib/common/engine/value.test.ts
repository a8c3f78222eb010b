import {describe, expect, test} from "vitest";
import {createExactLowLikelyHigh} from "../../../../src/lib/common/engine/estimates.js";
import {defineVariadicFormula, formula} from "../../../../src/lib/common/engine/formula.js";
import {memoize} from "../../../../src/lib/common/engine/memoize.js";
import {
  createValueCitingScenarioField,
  evaluateAsNumbers,
  figure,
  getActiveEvaluator,
  labelValueWithPlanSection,
  lazy,
  toNumberBranchingOnSamples
} from "../../../../src/lib/common/engine/value.js";
import {evaluateWithExplanations} from "../../../../src/lib/model/base/explanation.js";

describe("formula evaluators", () => {
  test("evaluate a formula at the low, likely and high estimate of each operand", () => {
    const each = {low: 1, likely: 2, high: 5};
    expect(figure("Memory", "MB")`{base}${10} + {each}${3}`).toBe(13);
    expect(figure("Memory", "MB")`{base}${10} + {each}${each} × {count}${3}`).toEqual({low: 13, likely: 16, high: 25});
    expect(figure("Memory", "MB", formula("{count} × {each}"), 3, each)).toEqual({low: 3, likely: 6, high: 15});
    expect(figure("Memory", "MB")`{count}${3} × {each}${createExactLowLikelyHigh(4)}`).toEqual(
      createExactLowLikelyHigh(12)
    );
  });

  test("name each operand after its placeholder, or else after its own label", () => {
    const [named, unnamed] = evaluateWithExplanations(() => {
      const a = createValueCitingScenarioField("clusters", "Here", "", 3);
      const b = createValueCitingScenarioField("clusters", "There", "", 4);
      const sum = defineVariadicFormula((...terms) => terms.join(" + "));
      return [figure("Sum", "", formula("{one} + {other}"), a, b), figure("Sum", "", sum, a, b)] as const;
    });
    expect([named.formula, named.substituted, named.value]).toEqual(["one + other", "3 + 4", 7]);
    expect([unnamed.formula, unnamed.substituted, unnamed.value]).toEqual(["Here + There", "3 + 4", 7]);
  });

  test("compute a deferred value with the evaluator that was active when it was defined, not when it is read", () => {
    const three = () => createValueCitingScenarioField("clusters", "Clusters", "", 3);
    const explained = evaluateWithExplanations(() => lazy(three));
    const plain = lazy(three);
    expect(explained()).toMatchObject({label: "Clusters", value: 3});
    expect(evaluateWithExplanations(() => plain())).toBe(3);
    expect(evaluateWithExplanations(() => evaluateAsNumbers(three))).toBe(3);
    expect(evaluateWithExplanations(() => toNumberBranchingOnSamples(labelValueWithPlanSection("mc1", three())))).toBe(
      3
    );
  });

  test("keep separate memoized results per evaluator", () => {
    let callCount = 0;
    const clusters = memoize(
      ({count}: {count: number}) => {
        callCount++;
        return createValueCitingScenarioField("clusters", "Clusters", "", count);
      },
      (row) => [getActiveEvaluator(), row]
    );
    const row = {count: 2};
    expect([clusters(row), clusters(row)]).toEqual([2, 2]);
    expect(evaluateWithExplanations(() => clusters(row))).toMatchObject({value: 2});
    expect([clusters(row), callCount]).toEqual([2, 2]);
  });

  test("restore the previous evaluator after an exception", () => {
    expect(() =>
      evaluateWithExplanations(() => {
        throw new Error("broken off");
      })
    ).toThrow("broken off");
    expect(createValueCitingScenarioField("clusters", "Clusters", "", 3)).toBe(3);
  });
});
