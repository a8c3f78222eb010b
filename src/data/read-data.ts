import {readdirSync, readFileSync} from "node:fs";

/** By a name, since Vite makes an address of a browser from the usual `new URL(…, import.meta.url)`. */
const here = import.meta.url;

/** Returns the text of a file below data/; loaders, command line and tests all read through here. */
export function readData(path: string): string {
  return readFileSync(new URL(`../../data/${path}`, here), "utf8");
}

/** The files below a folder of data/, by their paths there; what editors leave beside them is left out. */
export function listData(folder: string): string[] {
  const paths = readdirSync(new URL(`../../data/${folder}`, here), {recursive: true, encoding: "utf8"});
  return paths
    .map((path) => path.replaceAll("\\", "/"))
    .filter((path) => /\.(sh|md|yaml)$/.test(path))
    .sort();
}
