// Compiles a program against the published type declarations.

import {spawnSync} from "node:child_process";
import {cpSync, mkdirSync, mkdtempSync, readdirSync, rmSync, writeFileSync} from "node:fs";
import {tmpdir} from "node:os";
import {join, resolve} from "node:path";
import {expect, test} from "vitest";
import {generateLibraryDeclarations} from "../scripts/library-types.js";

test("a program that uses the library compiles in strict mode", ({onTestFinished}) => {
  const folder = mkdtempSync(join(tmpdir(), "headroom-types-"));
  onTestFinished(() => rmSync(folder, {recursive: true}));
  cpSync("test/fixtures/library-consumer.ts", join(folder, "consumer.ts"));
  const programs = readdirSync(folder);
  mkdirSync(join(folder, "node_modules/headroom"), {recursive: true});
  writeFileSync(join(folder, "node_modules/headroom/index.d.ts"), generateLibraryDeclarations());

  const flags = ["--strict", "--noEmit", "--module", "nodenext", "--target", "es2022"];
  const tsc = resolve("node_modules/typescript/bin/tsc");
  const {status, stdout} = spawnSync(process.execPath, [tsc, ...flags, ...programs], {cwd: folder, encoding: "utf8"});
  expect(stdout).toBe("");
  expect(status).toBe(0);
});

test("the declarations change no global type", () => {
  expect(generateLibraryDeclarations()).not.toContain("declare global");
});
