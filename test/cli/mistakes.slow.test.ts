import {readFileSync} from "node:fs";
import {join} from "node:path";
import {describe, expect, test} from "vitest";
import {headroom} from "../support/headroom.js";
import {tempDirForTest} from "../support/temporary.js";

describe("--out", () => {
  test("writes what would be printed, and overwrites it only with --force", () => {
    const file = join(tempDirForTest(), "bom.csv");
    const {stdout: printed} = headroom("bom", "--format", "csv");
    expect(headroom("bom", "--out", file)).toMatchObject({status: 0, stdout: ""});
    expect(headroom("bom", "--clusters", "900", "--out", file).status).toBe(2);
    expect(readFileSync(file, "utf8")).toBe(printed);

    expect(headroom("bom", "--clusters", "900", "--out", file, "--force", "--fail-on", "cost>1").status).toBe(3);
    expect(readFileSync(file, "utf8")).not.toBe(printed);
  });
});
