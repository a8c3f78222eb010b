// Enforces the import order of the directories in src/lib, and checks that the architecture guide documents it.

import {existsSync, readdirSync, readFileSync} from "node:fs";
import {describe, expect, test} from "vitest";
import {type Import, parseImports, sourceFiles} from "./imports.js";

const LIB = "src/lib";
const SIZING = `${LIB}/sizing`;

/** Layers are listed from lowest to highest. A directory can import only from itself and from earlier layers. */
type Layers = readonly (readonly string[])[];

const libLayers: Layers = [
  ["engine", "text"],
  ["tiers"],
  ["catalog"],
  ["scenario"],
  ["model"],
  ["sizing"],
  ["cost", "rollout"],
  ["plan"],
  ["failure"],
  ["bom"],
  ["lists", "layout"],
  ["growth", "sweep", "whatif", "workload"],
  ["risk"],
  ["compare", "queries"],
  ["export"],
  ["operations"],
  ["cli"]
];

const sizingLayers: Layers = [
  ["base"],
  ["demand"],
  ["nodes"],
  ["placement"],
  ["design"],
  ["evaluation"],
  ["cluster"],
  ["fleet"]
];

const libImports = readImports(LIB);

describe("src/lib", () => {
  test("assigns every directory to a layer", () => {
    expect(listDirectories(LIB)).toEqual(libLayers.flat().sort());
  });

  test("imports values and types only from lower layers", () => {
    expect(libImports.length).toBeGreaterThan(1_000); // Guards against an import reader that finds nothing.
    expect(findViolations(libImports, LIB, libLayers)).toEqual([]);
  });

  test("has no import cycles", () => {
    const graph = new Map<string, string[]>(sourceFiles(LIB).map((file) => [file, []]));
    for (const {file, target} of libImports) graph.get(file)?.push(target.replace(/\.js$/, ".ts"));
    expect(findCyclicModules(graph)).toEqual([]);
  });
});

describe("src/lib/sizing", () => {
  test("assigns every directory to a layer", () => {
    expect(listDirectories(SIZING)).toEqual(sizingLayers.flat().sort());
  });

  test("imports only from earlier steps of the sizing pipeline", () => {
    const internal = readImports(SIZING).filter(({target}) => target.startsWith(`${SIZING}/`));
    expect(internal.length).toBeGreaterThan(20);
    expect(findViolations(internal, SIZING, sizingLayers)).toEqual([]);
  });
});

describe("the lab directory", () => {
  test("is not imported by anything in src", () => {
    const files = sourceFiles("src").filter((file) => !file.startsWith("src/.observablehq/"));
    const imports = files.flatMap((file) => parseImports(file, readFileSync(file, "utf8")));
    expect(imports.filter(({target}) => target.startsWith("lab/"))).toEqual([]);
  });
});

describe("architecture.md", () => {
  const guide = readFileSync("docs/contributing/architecture.md", "utf8");
  const rows = [...guide.matchAll(/^\| `(\w+)` \| .* \| `([\w/.-]+)` \|$/gm)];

  test("lists the layers in order", () => {
    expect(rows.map(([, directory]) => directory)).toEqual(libLayers.flat());
  });

  test("names an existing module as the starting point for reading each layer", () => {
    const modules = rows.map(([, directory, module = ""]) =>
      module.includes("/") ? module : `${LIB}/${directory}/${module}`
    );
    expect(modules.filter((module) => !existsSync(module))).toEqual([]);
  });

  test("names only existing components", () => {
    const modules = [...guide.matchAll(/components\/[\w-]+\.ts/g)].map(([module]) => `src/${module}`);
    expect(modules.length).toBeGreaterThan(5);
    expect(modules.filter((module) => !existsSync(module))).toEqual([]);
  });
});

describe("findViolations", () => {
  const checkCostModule = (source: string) =>
    findViolations(parseImports("src/lib/cost/cost.ts", source), LIB, libLayers);

  test("reports type-only and dynamic imports from a higher layer", () => {
    const source = 'import type {Plan} from "../plan/plan.js";\nconst later = () => import("../export/plan.js");';
    expect(checkCostModule(source)).toEqual([
      "src/lib/cost/cost.ts imports src/lib/plan/plan.js",
      "src/lib/cost/cost.ts imports src/lib/export/plan.js"
    ]);
  });

  test("reports a re-export from another directory in the same layer", () => {
    expect(checkCostModule('export {a} from "../rollout/a.js";')).toHaveLength(1);
  });

  test("allows an import from a lower layer", () => {
    expect(checkCostModule('import {b} from "../model/b.js";')).toEqual([]);
  });

  test("reports a sizing step that imports a later step", () => {
    const imports = parseImports(`${SIZING}/demand/demand.ts`, 'import {a} from "../fleet/a.js";');
    expect(findViolations(imports, SIZING, sizingLayers)).toHaveLength(1);
  });
});

describe("findCyclicModules", () => {
  test("returns only the modules in the cycle", () => {
    expect(findCyclicModules(new Map(Object.entries({a: ["b"], b: ["c"], c: ["b"]})))).toEqual(["b", "c"]);
  });
});

function readImports(directory: string): Import[] {
  return sourceFiles(directory).flatMap((file) => parseImports(file, readFileSync(file, "utf8")));
}

function listDirectories(parent: string): string[] {
  const directories = readdirSync(parent, {withFileTypes: true}).filter((entry) => entry.isDirectory());
  return directories.map(({name}) => name).sort();
}

/** Describes each import whose target is neither in the importer's own subdirectory of `root` nor in a lower layer. */
function findViolations(imports: readonly Import[], root: string, layers: Layers): string[] {
  const getDirectory = (path: string) => path.replace(`${root}/`, "").split("/")[0] ?? "";
  const getLayer = (path: string) => layers.findIndex((directories) => directories.includes(getDirectory(path)));
  const isAllowed = ({file, target}: Import) =>
    getDirectory(target) === getDirectory(file) || (getLayer(target) >= 0 && getLayer(target) < getLayer(file));

  return imports.filter((entry) => !isAllowed(entry)).map(({file, target}) => `${file} imports ${target}`);
}

/** Returns the modules in import cycles, by repeatedly removing those that have no imports or no importers left. */
function findCyclicModules(graph: ReadonlyMap<string, readonly string[]>): string[] {
  const imported = new Set([...graph.values()].flat());
  const remaining = new Map(
    [...graph].filter(([file, targets]) => imported.has(file) && targets.some((target) => graph.has(target)))
  );
  return remaining.size === graph.size ? [...remaining.keys()] : findCyclicModules(remaining);
}
