// Checks the links, paths and names in the documentation.

import {existsSync, readdirSync, readFileSync} from "node:fs";
import {dirname, join} from "node:path";
import {describe, expect, test} from "vitest";
import {explain} from "../../src/lib/analyses/explain/explain.js";
import {explainJsonPath} from "../../src/lib/analyses/growth/json-paths.js";
import {findScaleTier} from "../../src/lib/model/base/guide.js";
import {withoutOrder} from "../../src/lib/model/plan/bom-plan.js";
import {plan} from "../../src/lib/model/plan/plan.js";
import {commandLine, commandOutput} from "../support/cli-files.js";
import {helpText} from "../support/help.js";
import {catalog} from "../support/library.js";
import {aws as priced} from "../support/priced.js";

const ARCHITECTURE = "docs/contributing/architecture.md";

const readmes = ["README.md", "data/README.md", "data/providers/README.md"];
const documents = [...readmes, "CONTRIBUTING.md", "CHANGELOG.md", ...markdownIn("docs")];

describe("documentation", () => {
  test("links only to files that exist", () => {
    const links = documents.flatMap((file) =>
      [...readFileSync(file, "utf8").matchAll(/\]\(([^)#:]+)(?:#[^)]*)?\)/g)].map(([, target = ""]) => ({file, target}))
    );
    expect(links.length).toBeGreaterThan(20);
    expect(links.filter(({file, target}) => !existsSync(join(dirname(file), target)))).toEqual([]);
  });

  test("links only to headings that exist", () => {
    const links = documents.flatMap((file) =>
      [...readFileSync(file, "utf8").matchAll(/\]\(([^)#:]*)#([^)]+)\)/g)].map(([, path, anchor = ""]) => ({
        file,
        target: path ? join(dirname(file), path) : file,
        anchor
      }))
    );
    expect(links.length).toBeGreaterThan(20);
    expect(links.filter(({target, anchor}) => !listAnchors(target).includes(anchor))).toEqual([]);
  });

  test("mentions only existing files and directories in architecture.md", () => {
    const text = readFileSync(ARCHITECTURE, "utf8");
    const named = [...text.matchAll(/`([\w.*-]+\/[\w./*-]*)`/g)].map(([, place = ""]) => place);
    expect(named.length).toBeGreaterThan(50);
    expect(named.filter((place) => !pathExists(place))).toEqual([]);
  });

  test("refers only to existing files and npm scripts in GitHub workflows", () => {
    const texts = readdirSync(".github/workflows").map((file) => readFileSync(`.github/workflows/${file}`, "utf8"));
    const found = (pattern: RegExp) =>
      texts.flatMap((text) => [...text.matchAll(pattern)].map(([, name = ""]) => name));
    const hashed = found(/hashFiles\((.*)\)/g).flatMap((names) => names.split(", "));
    expect(hashed.length).toBeGreaterThan(0);
    expect(hashed.filter((name) => !existsSync(name.replaceAll("'", "").replace("/**", "")))).toEqual([]);
    const {scripts} = JSON.parse(readFileSync("package.json", "utf8"));
    expect(found(/npm run ([\w:]+)/g).filter((name) => !(name in scripts))).toEqual([]);
  });

  test("names only existing files in the contributor guides", () => {
    const guides = documents.filter((file) => /contributing/i.test(file)).map((file) => readFileSync(file, "utf8"));
    const paths = guides.flatMap((text) => text.match(/(?<=`)(?:src|data|test|scripts)\/[\w./-]+\.\w+(?=`)/g) ?? []);
    expect(paths).toContain("src/lib/inputs/scenario/fields.ts");
    expect(paths.filter((path) => !existsSync(path))).toEqual([]);
  });

  test("uses only example paths, such as cost.month.plan, that explain() can resolve", () => {
    const texts = [helpText(), ...[...documents, "src/library.ts"].map((file) => readFileSync(file, "utf8"))];
    const paths = texts.flatMap((text) =>
      [...text.matchAll(/(?:such as |explain |, ")((?:bill|bom|limits|totals|cost)\.[\w.-]+\w)/g)].map(
        ([, path = ""]) => path
      )
    );
    expect(paths.length).toBeGreaterThan(3);
    const planned = plan({clusters: 300, priceBook: "aws"}, priced);
    for (const path of paths)
      expect(explainJsonPath(withoutOrder(planned), priced, path, "2026-12-31", explain).value, path).toEqual(
        expect.any(Number)
      );
  });
});

describe("the manual's examples", () => {
  test("have a growth file that opens without a warning", async () => {
    const [growth = ""] = /\{"schema": "headroom\.growth-input.*?\}/.exec(readFileSync("docs/cli.md", "utf8")) ?? [];
    expect((await commandLine("grow --growth growth.json", {"growth.json": growth})).said).toEqual([]);
  });

  test("give the bounds and the preset of each scale tier", async () => {
    const text = readFileSync("docs/concepts.md", "utf8").replace(/(?<=\d),(?=\d)/g, "");
    const rows = [...text.matchAll(/^\| (\w+) \| (.+) \| (.+) \| (\d+) clusters, (\d+) machines \|$/gm)];
    expect(rows).toHaveLength(5);
    for (const [, name = "", maxClusters = "", maxMachines = "", clusters, machines] of rows) {
      const id = name.toLowerCase();
      const {scenario} = JSON.parse(await commandOutput(`plan --scale-tier ${id} --format json`));
      expect(scenario).toMatchObject({clusters: Number(clusters), machines: Number(machines)});
      if (id === "extreme") continue;

      const largest = {clusters: readBound(maxClusters), machines: readBound(maxMachines)};
      expect(findScaleTier(largest, catalog)).toBe(id);
      expect(findScaleTier({...largest, clusters: largest.clusters + 1}, catalog)).not.toBe(id);
      expect(findScaleTier({...largest, machines: largest.machines + 1}, catalog)).not.toBe(id);
    }
  });
});

/** Returns the largest count that a phrase such as "Up to 20" or "Fewer than 500" includes. */
const readBound = (phrase: string): number => Number(phrase.replace(/\D/g, "")) - (phrase.startsWith("Fewer") ? 1 : 0);

/** Returns whether a path exists. An asterisk matches any name. */
function pathExists(place: string): boolean {
  const [folder = "", rest] = place.split("*");
  if (rest === undefined) return existsSync(place) || existsSync(`src/lib/${place}`);
  return readdirSync(folder).some((name) =>
    rest.startsWith("/") ? existsSync(folder + name + rest) : name.endsWith(rest)
  );
}

/** Returns the anchors of a Markdown file: its explicit ids, and its headings as GitHub converts them. */
function listAnchors(file: string): string[] {
  const text = readFileSync(file, "utf8");
  const ids = [...text.matchAll(/ id="([^"]+)"/g)].map(([, id = ""]) => id);
  const headings = [...text.matchAll(/^#+ (.+)$/gm)].map(([, heading = ""]) => heading.toLowerCase());
  return [...ids, ...headings.map((heading) => heading.replace(/[^\w -]/g, "").replaceAll(" ", "-"))];
}

function markdownIn(folder: string): string[] {
  return readdirSync(folder, {recursive: true, encoding: "utf8"})
    .filter((file) => file.endsWith(".md"))
    .map((file) => join(folder, file));
}
