import {join} from "node:path";
import {expect, test} from "vitest";
import {describeFileError} from "../../src/system/file-failure.js";
import {headroom} from "../headroom.js";
import {folderOfTest} from "../temporary.js";

const failed = (code: string, message: string) => Object.assign(new Error(message), {code, syscall: "open"});

test("fileFailure(error, done) gives the reason in plain words, without code, call or name", () => {
  const open = failed("ENOENT", "ENOENT: no such file or directory, open '/a/b.csv.vm-30022.partial'");
  expect(describeFileError(open, "read")).toBe("cannot be read: it does not exist");
  expect(describeFileError(open, "written")).toBe(
    "cannot be written: its directory does not exist or does not allow new files"
  );
  expect(describeFileError(failed("ENOSPC", ""), "written")).toBe("cannot be written: the disk is full");
  expect(describeFileError(failed("EIO", "EIO: i/o error, read"), "read")).toBe("cannot be read: i/o error");
  expect(describeFileError(failed("E2", "E2: a fault, open '/a, b\n'"), "read")).toBe("cannot be read: a fault");
  expect(describeFileError(new Error("is not empty"), "written")).toBe("is not empty");
  expect(describeFileError("odd", "read")).toBe("odd");
});

test("headroom names files that it cannot read or write as they were typed", () => {
  const folder = folderOfTest();
  const gone = join(folder, "gone", "x.csv");
  const written = "cannot be written: its directory does not exist or does not allow new files";
  expect(headroom("sweep", "--clusters", "1..2", "--out", gone)).toMatchObject({
    status: 2,
    stderr: [`headroom: --out ${gone}: ${written}`]
  });
  expect(headroom("config", "--out", "/proc/xx").stderr).toEqual([`headroom: --out /proc/xx: ${written}`]);
  expect(headroom("config", "--check", ".").stderr).toEqual([
    "headroom: --check .: cannot be read: it is a directory, not a file"
  ]);
});
