import {describe, expect, test} from "vitest";
import {defineFormulaFromTemplate, formatOperandsInChunks, formula} from "../../../../src/lib/common/engine/formula.js";

describe("a formula definition", () => {
  test("evaluates and formats its named operands in the declared order", () => {
    const hours = formula("{machines} × {seconds each} / 3600");
    expect(hours.names).toEqual(["machines", "seconds each"]);
    expect(hours.apply(60, 120)).toBe(2);
    expect(hours.format("60", "120")).toBe("60 × 120 / 3600");
    expect(formula("{low} + {share} × ({high} − {low})", "share", "low", "high").apply(0.5, 4, 7)).toBe(5.5);
  });

  test("drops the [bracketed] part of its text if the optional operand in that part is missing", () => {
    const memory = formula("({each} × {count}[ + {once}]) / 2");
    expect([memory.format("a", "b"), memory.format("a", "b", "c")]).toEqual(["(a × b) / 2", "(a × b + c) / 2"]);
    expect([memory.apply(3, 4), memory.apply(3, 4, 2)]).toEqual([6, 7]);
  });

  test("takes its operands from the placeholders of a tagged template", () => {
    const rule = (template: TemplateStringsArray, ..._terms: number[]) => defineFormulaFromTemplate(template);
    const named = rule`
    {machines}${1} × {seconds each}${2}
    + {machines}`;
    expect(named.format("5", "7")).toBe("5 × 7 + 5");
    expect(named.apply(5, 7)).toBe(40);
    const unnamed = rule`max(${1}, ${2})`;
    expect(unnamed.names).toEqual([]);
    expect(unnamed.apply(5, 7)).toBe(7);
  });

  test("can format its operands in groups, such as pairs of count × size", () => {
    expect(formatOperandsInChunks(2, ["a", "b", "c", "d"], (count, size) => `${count} × ${size}`)).toEqual([
      "a × b",
      "c × d"
    ]);
  });
});
