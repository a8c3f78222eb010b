import {pbkdf2} from "node:crypto";
import {mkdirSync, readdirSync, readFileSync, writeFileSync} from "node:fs";
import {dirname, join} from "node:path";
import {promisify} from "node:util";
import {describe, expect, test} from "vitest";
import {writeLinesToFile} from "../../src/system/write-lines.js";
import {tempDirForTest} from "../support/temporary.js";

/** Occupies the four threads of Node's I/O pool, so that file operations are delayed. */
function busyThreads(): Promise<unknown> {
  const derive = promisify(pbkdf2);
  return Promise.all(Array.from({length: 8}, () => derive("", "", 200_000, 64, "sha512")));
}

describe("writing lines to a file", () => {
  test("writes every line and leaves no temporary file", async () => {
    const directory = tempDirForTest();
    await writeLinesToFile(join(directory, "a.csv"), ["1\n", "2\n"]);
    expect(readFileSync(join(directory, "a.csv"), "utf8")).toBe("1\n2\n");
    expect(readdirSync(directory)).toEqual(["a.csv"]);
  });

  test("does not overwrite an existing file unless forced", async () => {
    const directory = tempDirForTest();
    const path = join(directory, "a.csv");
    writeFileSync(path, "old");
    await expect(writeLinesToFile(path, ["new"])).rejects.toThrowErrorMatchingInlineSnapshot(
      `[Error: already exists. Choose another name, or add --force to overwrite it.]`
    );
    expect(readFileSync(path, "utf8")).toBe("old");
    await writeLinesToFile(path, ["new"], {force: true});
    expect(readFileSync(path, "utf8")).toBe("new");
  });

  test("refuses to overwrite a directory even when forced", async () => {
    const directory = tempDirForTest();
    mkdirSync(join(directory, "b"));
    await expect(
      writeLinesToFile(join(directory, "b"), ["new"], {force: true})
    ).rejects.toThrowErrorMatchingInlineSnapshot(`[Error: cannot be overwritten because it is not a regular file]`);
  });

  test("keeps the old file and leaves no partial file if the line generator throws", async () => {
    const directory = tempDirForTest();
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

  test("lets only one of two concurrent writers create the file", async () => {
    const path = join(tempDirForTest(), "a.csv");
    const ended = await Promise.allSettled([writeLinesToFile(path, ["1"]), writeLinesToFile(path, ["1"])]);
    expect(ended.map(({status}) => status).sort()).toEqual(["fulfilled", "rejected"]);
    expect(readdirSync(dirname(path))).toEqual(["a.csv"]);
  });
});
