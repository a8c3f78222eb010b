// Makes this process read the frozen coefficients whenever it reads a table in data/. Load it with `node --import`.

import fs from "node:fs";
import {syncBuiltinESMExports} from "node:module";
import {resolve} from "node:path";
import {fileURLToPath} from "node:url";
import {freezeTable, frozenTables} from "./frozen-coefficients.js";

const {readFileSync} = fs;
const texts = new Map(
  Object.entries(frozenTables).map(([table, values]) => {
    const path = resolve("data", table);
    return [path, freezeTable(readFileSync(path, "utf8"), values)];
  })
);

fs.readFileSync = ((file: fs.PathOrFileDescriptor, encoding: BufferEncoding) => {
  const path = file instanceof URL ? fileURLToPath(file) : resolve(String(file));
  return (encoding === "utf8" && texts.get(path)) || readFileSync(file, encoding);
}) as typeof readFileSync;
syncBuiltinESMExports();
