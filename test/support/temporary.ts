// Creates temporary directories that are removed whether tests pass or fail.

import {mkdtempSync, rmSync} from "node:fs";
import {tmpdir} from "node:os";
import {join} from "node:path";
import {afterAll, onTestFinished} from "vitest";

function createTempDir(hook: (remove: () => void) => void): string {
  const folder = mkdtempSync(join(tmpdir(), "headroom-test-"));
  hook(() => rmSync(folder, {recursive: true, force: true}));
  return folder;
}

/** Creates an empty directory that is removed when the test ends. */
export const tempDirForTest = (): string => createTempDir(onTestFinished);

/** Creates an empty directory that is removed after the file's last test. */
export const tempDirForFile = (): string => createTempDir(afterAll);
