import {strFromU8, unzipSync} from "fflate";
import {describe, expect, test} from "vitest";
import {zipConfigFiles} from "../../../src/operations/config/zip.js";
import {everyFile, fleetContextFor} from "../../support/fleet-context.js";

const files = everyFile(fleetContextFor({clusters: 300, layout: "sharded", shards: 3}));

describe("ZIP archive of generated files", () => {
  test("round-trips every file's path and contents", () => {
    const read = Object.entries(unzipSync(zipConfigFiles(files))).map(([path, bytes]) => [path, strFromU8(bytes)]);
    expect(read).toEqual(files.map(({path, text}) => [path, text]));
  });

  test("preserves non-ASCII paths and contents", () => {
    const unicodeFiles = [{path: "ü/é.yaml", text: "naïve: – ✓\n", language: "yaml"}] as const;
    expect(strFromU8(unzipSync(zipConfigFiles(unicodeFiles))["ü/é.yaml"] as Uint8Array)).toBe(unicodeFiles[0].text);
  });

  test("is valid with no files", () => {
    expect(unzipSync(zipConfigFiles([]))).toEqual({});
  });

  test("is byte-for-byte reproducible", () => {
    expect(Buffer.from(zipConfigFiles(files)).equals(Buffer.from(zipConfigFiles(files)))).toBe(true);
  });

  test("marks only shell scripts as executable", () => {
    const modes = readFileModes(Buffer.from(zipConfigFiles(files)));
    expect(modes.length).toBeGreaterThan(20);
    expect(modes).toEqual(files.map(({path, language}) => [path, language === "shell" ? 0o100755 : 0o100644]));
  });
});

/** Returns the names and Unix modes in an archive's central directory. Source: PKWARE's APPNOTE 4.3.12. */
function readFileModes(archive: Buffer): [string, number][] {
  const modes: [string, number][] = [];
  for (let offset = archive.indexOf("PK\x01\x02"); offset >= 0; offset = archive.indexOf("PK\x01\x02", offset + 46)) {
    const name = archive.toString("utf8", offset + 46, offset + 46 + archive.readUInt16LE(offset + 28));
    modes.push([name, archive.readUInt32LE(offset + 38) >>> 16]);
  }
  return modes;
}
