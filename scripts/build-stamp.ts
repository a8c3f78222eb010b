// Records which sources dist/ was built from. The stamp is kept outside dist/, which must be reproducible.

import {existsSync, mkdirSync, readFileSync, statSync, writeFileSync} from "node:fs";
import {dirname, join} from "node:path";
import {computeFingerprint} from "./fingerprint.js";

const STAMP = "src/.observablehq/build-stamp";
/** A build writes this file last, so an interrupted build does not have it. */
const LAST_FILE = "dist/content-security-policy.txt";

/** Returns whether dist/ holds a complete build of the current sources. */
export function isBuildCurrent(root = "."): boolean {
  if (![STAMP, LAST_FILE].every((file) => existsSync(join(root, file)))) return false;
  return readFileSync(join(root, STAMP), "utf8") === formatStamp(computeFingerprint(root), root);
}

/** Records a finished build. Take the fingerprint before the build, so that an edit during the build is noticed. */
export function recordBuild(fingerprint: string, root = "."): void {
  mkdirSync(dirname(join(root, STAMP)), {recursive: true});
  writeFileSync(join(root, STAMP), formatStamp(fingerprint, root));
}

function formatStamp(fingerprint: string, root: string): string {
  return `${fingerprint} ${statSync(join(root, LAST_FILE)).mtimeMs}`;
}
