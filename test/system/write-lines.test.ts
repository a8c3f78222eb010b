import {pbkdf2} from "node:crypto";
import {mkdirSync, readdirSync, readFileSync, writeFileSync} from "node:fs";
import {dirname, join} from "node:path";
import {promisify} from "node:util";
import {expect, test} from "vitest";
import {writeLinesToFile} from "../../src/system/write-lines.js";
import {folderOfTest} from "../temporary.js";

/** Keeps the four threads that open and write files busy, so that what is asked of them comes late. */
function busyThreads(): Promise<unknown> {
  const derive = promisify(pbkdf2);
  return Promise.all(Array.from({length: 8}, () => derive("", "", 200_000, 64, "sha512")));
}

test("writeLines(path, lines) writes them all and leaves nothing else", async () => {
  const directory = folderOfTest();
  await writeLinesToFile(join(directory, "a.csv"), ["1\n", "2\n"]);
  expect(readFileSync(join(directory, "a.csv"), "utf8")).toBe("1\n2\n");
  expect(readdirSync(directory)).toEqual(["a.csv"]);
});

test("writeLines(a file that is there) keeps it unless forced", async () => {
  const directory = folderOfTest();
  const path = join(directory, "a.csv");
  writeFileSync(path, "old");
  await expect(writeLinesToFile(path, ["new"])).rejects.toThrowErrorMatchingInlineSnapshot(
    `[Error: already exists. Choose another name, or add --force to overwrite it.]`
  );
  expect(readFileSync(path, "utf8")).toBe("old");
  await writeLinesToFile(path, ["new"], {force: true});
  expect(readFileSync(path, "utf8")).toBe("new");
  mkdirSync(join(directory, "b"));
  await expect(
    writeLinesToFile(join(directory, "b"), ["new"], {force: true})
  ).rejects.toThrowErrorMatchingInlineSnapshot(`[Error: cannot be overwritten because it is not a regular file]`);
});

test("writeLines(lines that fail half-way) leaves the file as it was, and no part of the new one", async () => {
  const directory = folderOfTest();
  const path = join(directory, "a.csv");
  writeFileSync(path, "old");
  function* failing() {
    yield "new\n";
    throw new Error("no plan");
  }
  const busy = busyThreads();
  await expect(writeLinesToFile(path, failing(), {force: true})).rejects.toThrowError("no plan");
  await busy;
  expect(readFileSync(path, "utf8")).toBe("old");
  expect(readdirSync(directory)).toEqual(["a.csv"]);
});

test("writeLines(one new file, by two at once) leaves it to the first, and tells the other", async () => {
  const path = join(folderOfTest(), "a.csv");
  const ended = await Promise.allSettled([writeLinesToFile(path, ["1"]), writeLinesToFile(path, ["1"])]);
  expect(ended.map(({status}) => status).sort()).toEqual(["fulfilled", "rejected"]);
  expect(readdirSync(dirname(path))).toEqual(["a.csv"]);
});
