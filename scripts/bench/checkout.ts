// Finds source files in the checkout of any commit.

import {existsSync} from "node:fs";
import {resolve} from "node:path";

/** Returns the absolute path of a module in src/lib. Older commits have no folder for the pipeline stage. */
export function locateModule(root: string, stage: string, file: string): string {
  const path = resolve(root, "src/lib", stage, file);
  return existsSync(path) ? path : resolve(root, "src/lib", file);
}
