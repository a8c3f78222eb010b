import {join} from "node:path";
import {describe, expect, test} from "vitest";
import {describeFileError} from "../../src/system/file-failure.js";
import {headroom} from "../support/headroom.js";
import {tempDirForTest} from "../support/temporary.js";

const systemError = (code: string, message: string) => Object.assign(new Error(message), {code, syscall: "open"});

describe("file error messages", () => {
  test("give a plain reason without the error code, system call or path", () => {
    const open = systemError("ENOENT", "ENOENT: no such file or directory, open '/a/b.csv.vm-30022.partial'");
    expect(describeFileError(open, "read")).toBe("cannot be read: it does not exist");
    expect(describeFileError(open, "written")).toBe(
      "cannot be written: its directory does not exist or does not allow new files"
    );
    expect(describeFileError(systemError("ENOSPC", ""), "written")).toBe("cannot be written: the disk is full");
    expect(describeFileError(systemError("EIO", "EIO: i/o error, read"), "read")).toBe("cannot be read: i/o error");
    expect(describeFileError(systemError("E2", "E2: a fault, open '/a, b\n'"), "read")).toBe("cannot be read: a fault");
  });

  test("pass through errors that do not come from the file system", () => {
    expect(describeFileError(new Error("is not empty"), "written")).toBe("is not empty");
    expect(describeFileError("odd", "read")).toBe("odd");
  });

  test("quote the flag and path as the user typed them", () => {
    const folder = tempDirForTest();
    const missingPath = join(folder, "gone", "x.csv");
    const writeFailure = "cannot be written: its directory does not exist or does not allow new files";
    expect(headroom("sweep", "--clusters", "1..2", "--out", missingPath)).toMatchObject({
      status: 2,
      stderr: [`headroom: --out ${missingPath}: ${writeFailure}`]
    });
    expect(headroom("config", "--out", "package.json/xx").stderr).toEqual([
      expect.stringMatching(/^headroom: --out package\.json\/xx: .*not a directory$/)
    ]);
    expect(headroom("config", "--check", ".").stderr).toEqual([
      "headroom: --check .: cannot be read: it is a directory, not a file"
    ]);
  });
});
