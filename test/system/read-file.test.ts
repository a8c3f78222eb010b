import {writeFileSync} from "node:fs";
import {join} from "node:path";
import {gzipSync} from "node:zlib";
import {describe, expect, test} from "vitest";
import {readInputFile} from "../../src/system/read-file.js";
import {tempDirForFile} from "../support/temporary.js";

const folder = tempDirForFile();
const writeFixture = (bytes: string | Uint8Array) => {
  const path = join(folder, "file");
  writeFileSync(path, bytes);
  return path;
};

describe("reading a text file", () => {
  test("decodes UTF-8, UTF-16 with a byte order mark, and gzip", () => {
    const utf16 = Buffer.from("\ufeffgrün", "utf16le");
    const forms = ["grün", "\ufeffgrün", utf16, Buffer.from(utf16).swap16(), gzipSync("grün"), gzipSync(utf16)];
    for (const form of forms) expect(readInputFile(writeFixture(form))).toBe("grün");
  });

  test("rejects Latin-1 text and reports the first invalid line", () => {
    const latin1 = Buffer.from("name,price\ngrün,1\n", "latin1");
    expect(() => readInputFile(writeFixture(latin1))).toThrowError(
      "must be UTF-8 text, but line 2 contains an invalid character"
    );
  });

  test("enforces the size limit on regular files, devices and decompressed data", () => {
    expect(() => readInputFile(writeFixture("x".repeat(11)), 10)).toThrowError(/^must be at most 0 MB$/);
    expect(() => readInputFile("/dev/zero", 3_000_000)).toThrowError(/^must be at most 3 MB$/);
    expect(() => readInputFile(writeFixture(gzipSync(Buffer.alloc(9_000_000))), 3_000_000)).toThrowError(
      "must be at most 3 MB"
    );
  });

  test("rejects a truncated gzip file", () => {
    expect(() => readInputFile(writeFixture(gzipSync("x").subarray(0, 12)))).toThrowError(
      "cannot be decompressed: unexpected end of file"
    );
  });

  test("rejects a directory", () => {
    expect(() => readInputFile(folder)).toThrowError("cannot be read: it is a directory, not a file");
  });
});
