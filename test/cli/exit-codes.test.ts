import {readFileSync} from "node:fs";
import {describe, expect, test} from "vitest";
import {getExitCode} from "../../src/cli/exit-codes.js";
import {commandLine} from "../support/cli-files.js";
import {helpText} from "../support/help.js";

describe("exit codes", () => {
  test("are documented identically in the help and in docs/cli.md", () => {
    const rows = (helpText().split("Exit codes:\n")[1] ?? "")
      .split("\n")
      .map((line) => /^ {2}(\d) {2}(.+)$/.exec(line)?.slice(1) ?? []);
    expect(rows.map(([code]) => code)).toEqual(["0", "1", "2", "3", "4"]);
    const page = readFileSync("docs/cli.md", "utf8").replaceAll("`", "");
    const table = [...page.matchAll(/^\| (\d) \| (.+) \|$/gm)].map(([, code, meaning]) => [code, meaning]);
    expect(table).toEqual(rows);
  });

  test("map each outcome to its documented number", () => {
    expect([getExitCode("done"), getExitCode("nothingDone"), getExitCode("badInput"), getExitCode("failed")]).toEqual([
      0, 1, 2, 3
    ]);
    expect(getExitCode("nothingChecked")).toBe(4);
  });
});

describe("monthly cost limit check", () => {
  const plan = "plan --clusters 20 --format json";

  test("fails only if the cost exceeds the limit", async () => {
    const usd = JSON.parse((await commandLine(plan)).output).summary.amortizedMonthlyUsd;
    expect((await commandLine(`${plan} --fail-on cost>${Math.ceil(usd)}`)).over).toBe("");
    expect((await commandLine(`${plan} --fail-on cost>99`)).over).toMatch(/exceeds the limit of \$99\/month$/);
  });

  test("fails if a BOM item has no price", async () => {
    const {over} = await commandLine(`${plan} --provider aws --pool control-plane=3:256x4096 --fail-on cost>99999`);
    expect(over).toContain("no-price");
  });
});
