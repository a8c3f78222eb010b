import {spawnSync} from "node:child_process";
import {readdirSync, readFileSync, writeFileSync} from "node:fs";
import {join} from "node:path";
import {expect, test} from "vitest";
import {compileCommand} from "../scripts/bundle.js";
import {folderOfTest} from "./temporary.js";

test("a start keeps its compiled code for the next one, and makes it again where it is broken", async () => {
  const folder = folderOfTest();
  await compileCommand(folder);
  const start = () => spawnSync(process.execPath, [join(folder, "start.js"), "plan", "--clusters", "300"]);
  const kept = () => readdirSync(folder).filter((name) => name.endsWith(process.version));
  const first = start();
  expect(first).toMatchObject({status: 0, stderr: Buffer.of()});
  expect(kept()).toContain(`cli.js.${process.version}`);
  for (const name of kept()) writeFileSync(join(folder, name), "no code");
  expect(start().stdout).toEqual(first.stdout);
  expect(kept().filter((name) => readFileSync(join(folder, name), "utf8") === "no code")).toEqual([]);
});
