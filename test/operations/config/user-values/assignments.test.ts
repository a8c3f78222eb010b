// biome-ignore-all lint/suspicious/noTemplateCurlyInString: the strings are shell code
import {describe, expect, test} from "vitest";
import {
  findLastNonEmptyAssignment,
  parseShellAssignments
} from "../../../../src/operations/config/user-values/assignments.js";

describe("shell assignment parsing", () => {
  test.each([
    ["A=x", "x", true],
    ['export A="${A:-x y}" # comment', "x y", true],
    ['export A="${A:-}"', "", true],
    ["  A='x $y'", "x $y", true],
    ['A="first\nB=second"', "first\nB=second", true],
    ['A="$HOME/x"', "$HOME/x", false]
  ])("parses the name and value of %j", (statement, value, isLiteral) => {
    const [assignment, ...others] = parseShellAssignments(`# B=comment\n${statement}\nlowercase=x\n`);
    expect(assignment).toMatchObject({name: "A", value, isLiteral, statement, previousLine: "# B=comment"});
    expect(others).toEqual([]);
  });
});

describe("shell variable lookup", () => {
  test("returns the last value, and ignores an empty export after it", () => {
    expect(findLastNonEmptyAssignment(parseShellAssignments('A=1\nA=2\nexport A="${A:-}"\n'), "A")?.value).toBe("2");
  });
});
