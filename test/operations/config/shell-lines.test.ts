import {execFileSync} from "node:child_process";
import {describe, expect, test} from "vitest";
import {wrapShellLines} from "../../../src/operations/config/shell-lines.js";

const WORDS = "one two three four five ".repeat(8).trim();
const run = (script: string) => execFileSync("bash", ["-ec", script], {encoding: "utf8"});

describe("wrapShellLines", () => {
  test.each([
    ["arguments and a comment", `printf '<%s>' ${WORDS} 'a  b' "c # d" # it's a comment`],
    ["a message", `echo "${WORDS} $((1 + 2)) \${UNSET:-a b} \\" ${WORDS}"`],
    ["a command substitution", `x="$(printf '%s,' ${WORDS} | tr o 0)"; echo "$x"`],
    ["an array", `x=(${WORDS}); echo \${#x[@]}`],
    ["a pipeline with a here-document", `cat <<END | sed ${"-e s/x/y/ ".repeat(20)}\nit's x\nEND\necho ${WORDS}`]
  ])("wraps %s without changing what Bash prints", (_, script) => {
    const wrapped = wrapShellLines(script);
    expect(wrapped.split("\n").filter((line) => line.length > 120)).toEqual([]);
    expect(run(wrapped)).toBe(run(script));
  });

  test.each([`cat <<'END'\n${WORDS}\nEND`, `x='\n${WORDS}\n'`, `x="${WORDS}"`])(
    "does not wrap here-documents or quoted values (case %#)",
    (script) => {
      expect(wrapShellLines(script)).toBe(script);
    }
  );
});
