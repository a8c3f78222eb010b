import {existsSync, mkdirSync, readdirSync, readFileSync, statSync, symlinkSync, writeFileSync} from "node:fs";
import {join} from "node:path";
import {describe, expect, test} from "vitest";
import {writeFilesToDirectory} from "../../src/system/write-files.js";
import {tempDirForTest} from "../support/temporary.js";

const files = [
  {path: "a/b/patch.yaml", text: "a: 1\n", language: "yaml"},
  {path: "run.sh", text: "#!/bin/sh\n", language: "shell"}
] as const;

describe("writing generated files", () => {
  test("creates directories and makes only scripts executable", () => {
    const directory = join(tempDirForTest(), "new", "one");
    writeFilesToDirectory(directory, files);
    expect(readFileSync(join(directory, "a/b/patch.yaml"), "utf8")).toBe("a: 1\n");
    expect(statSync(join(directory, "run.sh")).mode & 0o111).toBe(0o111);
    expect(statSync(join(directory, "a/b/patch.yaml")).mode & 0o111).toBe(0);
  });

  test("refuses a non-empty directory unless forced", () => {
    const directory = tempDirForTest();
    writeFileSync(join(directory, "mine.txt"), "mine");
    expect(() => writeFilesToDirectory(directory, files)).toThrow(
      "is not empty. Choose another directory, or add --force to write to it."
    );
    expect(readdirSync(directory)).toEqual(["mine.txt"]);
    writeFilesToDirectory(directory, files, {force: true});
    expect(readFileSync(join(directory, "mine.txt"), "utf8")).toBe("mine");
    expect(existsSync(join(directory, "run.sh"))).toBe(true);
  });

  test("refuses a target that is a file", () => {
    const directory = tempDirForTest();
    writeFileSync(join(directory, "mine.txt"), "mine");
    expect(() => writeFilesToDirectory(join(directory, "mine.txt"), files)).toThrow("is a file, not a directory");
  });

  test("writes nothing if any path is outside the target directory", () => {
    for (const path of ["../out.yaml", "/tmp/out.yaml", "a/../../out.yaml", "..", "", "a/.."]) {
      const directory = join(tempDirForTest(), "inside");
      expect(() => writeFilesToDirectory(directory, [...files, {...files[0], path}])).toThrow(
        "is outside the directory"
      );
      expect(existsSync(directory)).toBe(false);
    }
  });

  test("accepts a folder name that starts with two dots", () => {
    const dots = tempDirForTest();
    writeFilesToDirectory(dots, [{...files[0], path: "..a/b.yaml"}]);
    expect(existsSync(join(dots, "..a/b.yaml"))).toBe(true);
  });

  test("refuses to follow symbolic links out of the directory", () => {
    const directory = tempDirForTest();
    const elsewhere = tempDirForTest();
    symlinkSync(elsewhere, join(directory, "a"));
    expect(() => writeFilesToDirectory(directory, files, {force: true})).toThrow(
      "cannot write through the symbolic link a"
    );
    const other = tempDirForTest();
    mkdirSync(join(other, "x"));
    symlinkSync(join(elsewhere, "run.sh"), join(other, "run.sh"));
    expect(() => writeFilesToDirectory(other, files, {force: true})).toThrow(
      "cannot write through the symbolic link run.sh"
    );
    expect(readdirSync(elsewhere)).toEqual([]);
  });

  test("leaves the directory unchanged if a write fails partway", () => {
    const directory = tempDirForTest();
    writeFileSync(join(directory, "run.sh"), "mine");
    const broken = {path: "a/b/patch.yaml/below.yaml", text: "a: 1\n", language: "yaml"} as const;
    expect(() => writeFilesToDirectory(directory, [...files, broken], {force: true})).toThrow();
    expect(readdirSync(directory)).toEqual(["run.sh"]);
    expect(readFileSync(join(directory, "run.sh"), "utf8")).toBe("mine");
    const absent = join(tempDirForTest(), "new");
    expect(() => writeFilesToDirectory(absent, [...files, broken])).toThrow();
    expect(readdirSync(join(absent, ".."))).toEqual([]);
  });

  test("fails immediately if the target directory cannot be created", () => {
    const link = join(tempDirForTest(), "link");
    symlinkSync("missing", link);
    expect(() => writeFilesToDirectory(join(link, "headroom"), files)).toThrow("EEXIST");
  });
});
