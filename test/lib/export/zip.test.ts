import {strFromU8, unzipSync} from "fflate";
import {expect, test} from "vitest";
import {zipConfigFiles} from "../../../src/lib/operations/config/zip.js";
import {everyFile, fleetContextFor} from "../../fleet-context.js";

const files = everyFile(fleetContextFor({clusters: 300, layout: "sharded", shards: 3}));

test("zipFiles(files) holds every file, and comes back letter by letter", () => {
  const read = Object.entries(unzipSync(zipConfigFiles(files))).map(([path, bytes]) => [path, strFromU8(bytes)]);
  expect(read).toEqual(files.map(({path, text}) => [path, text]));
  const odd = [{path: "ü/é.yaml", text: "naïve: – ✓\n", language: "yaml"}] as const;
  expect(strFromU8(unzipSync(zipConfigFiles(odd))["ü/é.yaml"] as Uint8Array)).toBe(odd[0].text);
  expect(unzipSync(zipConfigFiles([]))).toEqual({});
});

test("zipFiles(files) is the same for the same files", () => {
  expect(Buffer.from(zipConfigFiles(files)).equals(Buffer.from(zipConfigFiles(files)))).toBe(true);
});

test("zipFiles(files) keeps scripts executable", () => {
  const modes = modesOf(Buffer.from(zipConfigFiles(files)));
  expect(modes.length).toBeGreaterThan(20);
  expect(modes).toEqual(files.map(({path, language}) => [path, language === "shell" ? 0o100755 : 0o100644]));
});

/** Names and Unix modes in the central directory of an archive, in their order. Source: PKWARE's APPNOTE 4.3.12. */
function modesOf(archive: Buffer): [string, number][] {
  const modes: [string, number][] = [];
  for (let at = archive.indexOf("PK\x01\x02"); at >= 0; at = archive.indexOf("PK\x01\x02", at + 46)) {
    const name = archive.toString("utf8", at + 46, at + 46 + archive.readUInt16LE(at + 28));
    modes.push([name, archive.readUInt32LE(at + 38) >>> 16]);
  }
  return modes;
}
