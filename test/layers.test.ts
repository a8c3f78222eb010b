import {existsSync, readdirSync, readFileSync} from "node:fs";
import {expect, test} from "vitest";
import {type Import, importsOf, sourceFiles} from "./imports.js";

const lib = "src/lib";

/** From the ground up: a folder imports only from folders on lines above its own. */
const order = [
  ["text"],
  ["catalog"],
  ["scenario"],
  ["model"],
  ["sizing"],
  ["cost", "rollout"],
  ["plan"],
  ["failure"],
  ["bom"],
  ["lists", "layout", "growth", "sweep", "whatif", "verify", "config"],
  ["operations", "workload"],
  ["risk"],
  ["compare"],
  ["export"],
  ["cli"]
];

test("src/lib has the folders of the order, and no others", () => {
  const folders = readdirSync(lib, {withFileTypes: true}).filter((entry) => entry.isDirectory());
  expect(folders.map(({name}) => name).sort()).toEqual(order.flat().sort());
});

test("architecture.md has the folders in this order, each with a module to read first", () => {
  const text = readFileSync("docs/contributing/architecture.md", "utf8");
  const rows = [...text.matchAll(/^\| `(\w+)` \| .* \| `([\w/.-]+)` \|$/gm)];
  expect(rows.map(([, folder]) => folder)).toEqual(order.flat());
  const first = rows.map(([, folder, module = ""]) => (module.includes("/") ? module : `${lib}/${folder}/${module}`));
  const drawn = [...text.matchAll(/components\/[\w-]+\.ts/g)].map(([module]) => `src/${module}`);
  expect(drawn.length).toBeGreaterThan(5);
  expect([...first, ...drawn].filter((module) => !existsSync(module))).toEqual([]);
});

test("a folder imports only from folders below it, types too", () => {
  const imports = sourceFiles(lib).flatMap((file) => importsOf(file, readFileSync(file, "utf8")));
  expect(imports.length).toBeGreaterThan(1_000); // a reader that finds nothing would find nothing wrong
  expect(upward(imports)).toEqual([]);
});

test("an import from above is found, with the file and what it imports", () => {
  const text = 'import type {Plan} from "../plan/plan.js";\nconst later = () => import("../export/plan.js");';
  expect(upward(importsOf("src/lib/cost/cost.ts", text))).toEqual([
    "src/lib/cost/cost.ts imports src/lib/plan/plan.js",
    "src/lib/cost/cost.ts imports src/lib/export/plan.js"
  ]);
  expect(upward(importsOf("src/lib/cost/cost.ts", 'export {a} from "../rollout/a.js";'))).toHaveLength(1);
  expect(upward(importsOf("src/lib/cost/cost.ts", 'import {b} from "../model/b.js";'))).toEqual([]);
});

test("no modules import each other in circles", () => {
  const files = sourceFiles(lib);
  const imports = new Map(files.map((file) => [file, importsOf(file, readFileSync(file, "utf8")).map(targetFile)]));
  expect(circles(imports)).toEqual([]);
  expect(circles(new Map(Object.entries({a: ["b"], b: ["c"], c: ["b"]})))).toEqual(["b", "c"]);
});

const targetFile = ({target}: Import) => target.replace(/\.js$/, ".ts");

/** What is left once those that import nothing of the others, and those that none of them imports, are taken away. */
function circles(imports: ReadonlyMap<string, readonly string[]>): string[] {
  const isHeld = (file: string) =>
    imports.get(file)?.some((target) => imports.has(target)) &&
    [...imports.values()].some((targets) => targets.includes(file));
  const left = new Map([...imports].filter(([file]) => isHeld(file)));
  return left.size === imports.size ? [...left.keys()] : circles(left);
}

function upward(imports: readonly Import[]): string[] {
  return imports.filter(({file, target}) => !isBelow(folderOf(target), folderOf(file))).map(said);
}

function said({file, target}: Import): string {
  return `${file} imports ${target}`;
}

/** Whether a file in `above` may import from `below`. */
function isBelow(below: string, above: string): boolean {
  return below === above || (line(below) >= 0 && line(below) < line(above));
}

function line(folder: string): number {
  return order.findIndex((folders) => folders.includes(folder));
}

function folderOf(file: string): string {
  return file.split("/")[2] ?? "";
}
