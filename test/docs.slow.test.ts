import {existsSync, readdirSync, readFileSync} from "node:fs";
import {dirname, join} from "node:path";
import {csvParse, sum} from "d3";
import {describe, expect, test} from "vitest";
import {explain} from "../src/lib/analyses/explain/explain.js";
import {explainJsonPath} from "../src/lib/analyses/growth/json-paths.js";
import {compileFormula, evaluateFormula} from "../src/lib/common/engine/formula-compiler.js";
import {memoize} from "../src/lib/common/engine/memoize.js";
import {findScaleTier} from "../src/lib/model/base/guide.js";
import {withoutOrder} from "../src/lib/model/plan/bom-plan.js";
import {plan} from "../src/lib/model/plan/plan.js";
import {commandLine, commandOutput} from "./support/cli-files.js";
import {helpText} from "./support/help.js";
import {catalog} from "./support/library.js";
import {aws as priced} from "./support/priced.js";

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

  test("keeps the worked example in model.md consistent with plan()", () => {
    const planned = plan({clusters: 300, machines: 6_000, priceBook: "aws", sizedFor: "today"}, priced);
    const text = readFileSync("docs/model.md", "utf8");
    const rows = [...text.matchAll(/^\| [^|]+ \|([^|]*)\| \$?([\d,]+(?:\.(\d+))?)[ \w]* \| `(.+)` \|$/gm)];
    expect(rows).toHaveLength(text.match(/` \|$/gm)?.length ?? Number.NaN);
    for (const [, arithmetic = "", quoted = "", decimals = "", path = ""] of rows) {
      const {value} = explain(withoutOrder(planned), priced, path);
      expect(quoted.replaceAll(",", ""), path).toBe(value.toFixed(decimals.length));
      if (arithmetic.trim())
        expect(evaluateFormula(compileFormula(arithmetic.trim(), 0), []) / value, path).toBeCloseTo(1, 2);
    }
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

describe("the README's samples", () => {
  const readme = readFileSync("README.md", "utf8");
  const files = {"examples/fleet.csv": readFileSync("examples/fleet.csv", "utf8")};
  const samples = Array.from(
    readme.matchAll(/^npm run --silent headroom -- (.+)\n```\n\n```text\n([^`]+)\n```/gm),
    ([, command = "", sample = ""]) => ({command, sample})
  );

  test("cover a fleet list and a preset", () => {
    expect(samples.map(({command}) => command)).toEqual(["bom examples/fleet.csv", "bom --scale-tier xl"]);
  });

  test.each(samples)("quote the output of $command", async ({command, sample}) => {
    const output = await commandOutput(command, files);
    for (const section of sample.split("\n\n")) expect(output).toContain(`${section}\n\n`);
  });

  test.each(samples)("state the totals of $command", async ({command}) => {
    const rows = csvParse(await commandOutput(`${command} --format csv`, files));
    const total = (column: string) => Math.round(sum(rows, (row) => Number(row[column]))).toLocaleString("en-US");
    expect(readme).toContain(
      `${total("Quantity")} VMs with ${total("Total vCPU")} vCPU, and costs $${total("Monthly (USD)")}/month`
    );
  });
});

describe("the samples in overrides.md", () => {
  const page = readFileSync("docs/overrides.md", "utf8");
  const samples = Array.from(
    page.matchAll(/^```sh\nheadroom (.+)\n```\n\n```text\n([^`]+)```/gm),
    ([, command = "", sample = ""]) => ({command, sample})
  );

  test("give the output of every command", () => {
    expect(samples).toHaveLength(page.match(/^headroom /gm)?.length ?? Number.NaN);
  });

  test.each(samples)("quote the output of $command", async ({command, sample}) => {
    const {output, said} = await commandLine(`${command} --today 2026-12-31`);
    expect(output).toContain(sample);
    expect(said).toEqual([]);
  });
});

describe("the manual's examples", () => {
  const guideFleet = "plan --classes examples/fleet.csv --provider vsphere --hosts new";
  const withEvent = `${guideFleet} --growth-events 2028-07:120`;
  const withFailover = `${withEvent} --rto-minutes 60 --layout regional --survive region`;
  const firstOrder = "plan --clusters 300";
  const edgeFleet = "plan --clusters 3000 --machines 9000";

  const files = {"examples/fleet.csv": readFileSync("examples/fleet.csv", "utf8")};
  const printTable = memoize((command: string) => commandOutput(`${command} --today 2026-12-31 --format table`, files));

  // Each row has a page, a command, a pattern that captures figures in the command's output, and the page's wording
  // with a # for each figure.
  test.each<[string, string, RegExp, string]>([
    [
      "user-guide",
      guideFleet,
      /need 1 management cluster.* (\$\S+) Purchase of 4 /,
      "in Frankfurt, on four servers, which cost #."
    ],
    ["user-guide", guideFleet, /growth to (\d+) clusters/, "to # clusters"],
    ["user-guide", withEvent, /(\$\S+) Purchase of 4 /, "more memory and cost #."],
    ["user-guide", withFailover, /(\$\S+) Purchase of 8 /, "eight servers, which cost #."],
    ["user-guide", withFailover, /3-year TCO (\S+)/, "3-year TCO of # "],
    ["cost", withFailover, /Upfront \(CapEx\) (\S+)/, "| Upfront (CapEx) | # |"],
    ["cost", withFailover, /Monthly \(OpEx\) (\S+)/, "| Monthly (OpEx) | # |"],
    ["cost", withFailover, /Amortized monthly (\$\S+)/, "| Amortized monthly | # |"],
    ["cost", withFailover, /3-year TCO (\S+)/, "| 3-year TCO | # |"],
    ["cost", withFailover, /P90 budget: (\S+)\./, "| P90 budget | # |"],
    ["cost", "plan --clusters 300 --provider aws", /\(OpEx\) (\S+)/, "#/month in the default region"],
    [
      "cost",
      "plan --clusters 300 --provider aws --regions London",
      /\(OpEx\) (\S+)/,
      "#/month with `--regions London`"
    ],
    ["cost", `${firstOrder} --hosts new`, /3-year TCO (\S+)/, "raises the TCO from # to"],
    ["cost", `${firstOrder} --hosts new --prices onprem/license-usd-per-core:350`, /3-year TCO (\S+)/, " to #."],
    [
      "cost",
      firstOrder,
      /Order (\d+) VMs now, and 1 more by (October 2027)/,
      "# VMs now and one more a year later. The lead time is three months, so the second order is due in #"
    ],
    [
      "concepts",
      "plan --clusters 300",
      /Control plane (\d) × .*? workers (\d+) × /,
      "# control plane nodes and # platform workers"
    ],
    [
      "designs",
      `${withEvent.replace("plan", "layouts")} --rto-minutes 60`,
      /with failover \S+ unmanaged.*? in (\d+) min/,
      "take over in # minutes"
    ],
    ["designs", "plan --clusters 1200", /need (\d) management/, "the plan starts with #."],
    [
      "designs",
      "plan --clusters 300 --regions us,eu --layout regional",
      /workers (\d+) × /,
      "two regions has # workers."
    ],
    ["designs", "plan --clusters 300 --regions us,eu --survive region", /workers (\d+) × /, "it has #, so that"],
    [
      "hardware",
      "plan --clusters 300 --pool platform=4:8x32",
      /needs (\S+) vCPU with headroom, and has (\d+)/,
      "needs # vCPU, and has only #."
    ],
    [
      "hardware",
      `${firstOrder} --hosts new`,
      /4 × (\d+) cores, (\d+) GiB RAM, (\S+) TB SSD .*?(\S+) upfront/,
      "four servers with # cores, # GiB of RAM and # TB of SSD, for #."
    ],
    ["hardware", `${firstOrder} --hosts new`, /(\S+) TB usable/, "× 70% = # TB"],
    ["model", `${edgeFleet} --set rule/node-pods=110`, /workers (\d+) × /, "reduces the workers from # to"],
    ["model", edgeFleet, /workers (\d+) × /, " to #. See"],
    ["model", "plan --clusters 300 --sized-for today", /Required today \d+ (\d+)/, "needs # vCPU today"],
    [
      "model",
      firstOrder,
      /growth to (\d+) .* First order \d+ (\d+)/,
      "reaches # clusters within a year, and then needs # vCPU"
    ],
    ["model", firstOrder, /Capacity: (\d+) clusters, limited by platform worker CPU/, "capacity of # clusters"],
    [
      "contributing/sizing-rules",
      "plan --clusters 5000 --regions 3 --basis guide",
      /recommends (\d+)/,
      "three regions get # management"
    ],
    [
      "storage-and-network",
      "bom --clusters 300 --table storage",
      /Details:.* Control plane (\S+) \d+ \d+ (\d+)/,
      "# write IOPS with a p99 latency of at most # ms"
    ],
    ["storage-and-network", "plan --scale-tier xl", /Object storage (\S+) TB/, "then stores # TB"],
    [
      "storage-and-network",
      "plan --scale-tier xl --tiered-retention false",
      /Object storage (\S+) TB/,
      "same preset stores # TB"
    ]
  ])("%s.md agrees with %s", async (page, command, pattern, wording) => {
    const output = await printTable(command);
    const [, ...figures] = output.replace(/\s+/g, " ").match(pattern) ?? [];
    expect(figures.length, output).toBeGreaterThan(0);
    expect(readFileSync(`docs/${page}.md`, "utf8")).toContain(wording.replace(/#/g, () => figures.shift() ?? ""));
  });

  test("have a growth file that opens without a warning", async () => {
    const [growth = ""] = /\{"schema": "headroom\.growth-input.*?\}/.exec(readFileSync("docs/cli.md", "utf8")) ?? [];
    expect((await commandLine("grow --growth growth.json", {"growth.json": growth})).said).toEqual([]);
  });

  test("name the JSON fields that hold the cost figures", async () => {
    const json = JSON.parse(await commandOutput(`${withFailover} --today 2026-12-31 --format json`, files));
    const rows = [...readFileSync("docs/cost.md", "utf8").matchAll(/\| \$([\d,]+) \|.*\| `([\w.]+)` \|$/gm)];
    expect(rows).toHaveLength(4);
    for (const [, quoted = "", path = ""] of rows) {
      const value = path.split(".").reduce((parent, key) => parent[key], json);
      expect(Math.round(value.plan ?? value), path).toBe(Number(quoted.replaceAll(",", "")));
    }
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
