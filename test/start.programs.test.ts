import {spawnSync} from "node:child_process";
import {readdirSync, readFileSync, writeFileSync} from "node:fs";
import {join} from "node:path";
import {describe, expect, test} from "vitest";
import {bundleCli} from "../scripts/bundle.js";
import {tempDirForTest} from "./support/temporary.js";

describe("CLI startup", () => {
  test("caches compiled code and rebuilds a corrupt cache", async () => {
    const folder = tempDirForTest();
    await bundleCli(folder);
    const start = () => spawnSync(process.execPath, [join(folder, "start.js"), "plan", "--clusters", "300"]);
    const listCacheFiles = () => readdirSync(folder).filter((name) => name.endsWith(process.version));
    const first = start();
    expect(first).toMatchObject({status: 0, stderr: Buffer.of()});
    expect(listCacheFiles()).toContain(`cli.js.${process.version}`);
    for (const name of listCacheFiles()) writeFileSync(join(folder, name), "no code");
    expect(start().stdout).toEqual(first.stdout);
    expect(listCacheFiles().filter((name) => readFileSync(join(folder, name), "utf8") === "no code")).toEqual([]);
  });
});
