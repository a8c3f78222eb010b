// `npm run lock` regenerates package-lock.json after a change to package.json, with checksums for every platform.

import {execFileSync} from "node:child_process";
import {readFileSync, writeFileSync} from "node:fs";

const file = "package-lock.json";

execFileSync("npm", ["install"], {stdio: "inherit"});
const lock = JSON.parse(readFileSync(file, "utf8")) as {
  packages: Record<string, {integrity?: string; inBundle?: boolean}>;
};

// Remove entries without a checksum. npm would keep them as they are, but it fetches missing entries from the registry.
const isComplete = ([path, {integrity, inBundle}]: [string, (typeof lock.packages)[string]]) =>
  path === "" || inBundle || integrity;
lock.packages = Object.fromEntries(Object.entries(lock.packages).filter(isComplete));
writeFileSync(file, JSON.stringify(lock));
execFileSync("npm", ["install", "--package-lock-only", "--ignore-scripts"], {stdio: "inherit"});
