import {writeFileSync} from "node:fs";
import {join} from "node:path";
import {gzipSync} from "node:zlib";
import {expect, test} from "vitest";
import {readInputFile} from "../../src/system/read-file.js";
import {folderOfFile} from "../temporary.js";

const folder = folderOfFile();
const written = (bytes: string | Uint8Array) => {
  const path = join(folder, "file");
  writeFileSync(path, bytes);
  return path;
};

test("readFile(path) reads UTF-8 and UTF-16 with their marks, and what gzip has packed", () => {
  const utf16 = Buffer.from("\ufeffgrün", "utf16le");
  const forms = ["grün", "\ufeffgrün", utf16, Buffer.from(utf16).swap16(), gzipSync("grün"), gzipSync(utf16)];
  for (const form of forms) expect(readInputFile(written(form))).toBe("grün");
});

test("readFile(path) names the line that is in an older code page instead of changing its letters", () => {
  const latin1 = Buffer.from("name,price\ngrün,1\n", "latin1");
  expect(() => readInputFile(written(latin1))).toThrowError(
    "must be UTF-8 text, but line 2 contains an invalid character"
  );
});

test("readFile(path, most) says how large a file may be, packed or without a size of its own", () => {
  expect(() => readInputFile(written("x".repeat(11)), 10)).toThrowError(/^must be at most 0 MB$/);
  expect(() => readInputFile("/dev/zero", 3_000_000)).toThrowError(/^must be at most 3 MB$/);
  expect(() => readInputFile(written(gzipSync(Buffer.alloc(9_000_000))), 3_000_000)).toThrowError(
    "must be at most 3 MB"
  );
  expect(() => readInputFile(written(gzipSync("x").subarray(0, 12)))).toThrowError(
    "cannot be decompressed: unexpected end of file"
  );
  expect(() => readInputFile(folder)).toThrowError("cannot be read: it is a directory, not a file");
});
