import {describe, expect, test} from "vitest";
import {commandOutput} from "../support/cli-files.js";

describe("the Markdown report of headroom compare", () => {
  const files = {"plan.json": JSON.stringify({provider: "azure", regions: [{name: "<!-- eu"}]})};
  const compare = "compare plan.json plan.json --format markdown";

  test("ends with a line that describes the failed check, with Markdown in names escaped", async () => {
    const lastLine = (await commandOutput(`${compare} --fail-on quota`, files)).trim().split("\n").at(-1);
    expect(lastLine).toMatch(/^\*\*Check failed:\*\* .*azure\/vcpu/);
    expect(lastLine).toContain("\\<!-- eu");
    expect(lastLine).not.toMatch(/[^\\]</);
  });

  test("has no failure line if the checks pass", async () => {
    expect(await commandOutput(`${compare} --fail-on hard`, files)).not.toContain("Check failed");
  });
});
