import {range} from "d3-array";
import {describe, expect, test} from "vitest";
import {convertYamlScenario} from "../../src/importers/scenario-yaml.js";
import {parseYamlDocuments} from "../../src/importers/table/yaml-documents.js";
import {parseClusterList} from "../support/cluster-list.js";
import {formatClusterManifests} from "../support/cluster-manifests.js";
import {operations} from "../support/library.js";

describe("merge keys", () => {
  test("give way to a list item's own values", () => {
    const list = "- &store {name: a, nodes: 5}\n- {<<: *store, name: b}\n- {nodes: 9, <<: *store, name: c}";
    expect(parseClusterList(list, operations).totals).toBe("3 clusters and 19 machines");
  });

  test.each(["{x: 1}", "{}"])("cannot multiply %s without bound", (seed) => {
    const levels = range(1, 9).map((level) => `a${level}: &a${level} {<<: [${`*a${level - 1}, `.repeat(6)}]}`);
    expect(() => parseYamlDocuments([`a0: &a0 ${seed}`, ...levels].join("\n"), 100)).toThrow("expand to over 10 MB");
  });

  test("cannot refer to their own mapping", () => {
    expect(() => parseYamlDocuments("a: &a {x: 1, <<: *a}", 100)).toThrow("is not valid YAML");
  });
});

describe("several documents", () => {
  test("have the file's line numbers in an error", () => {
    expect(() => parseYamlDocuments("a: 1\n---\nb: 1\nb: 2", 100)).toThrow("at line 4");
  });

  test("can start with a directive", () => {
    expect(parseYamlDocuments("%YAML 1.2\n---\na: 1\n---\nb: 2", 100)).toEqual([{a: 1}, {b: 2}]);
  });

  test("are read from 50 MB of rendered manifests", () => {
    const data = `    kind: Cluster ${"x".repeat(81)}\n`.repeat(2_500);
    const configMap = `---\napiVersion: v1\ndata:\n  addon: |\n${data}kind: ConfigMap\nmetadata:\n  name: addon\n`;
    const text = configMap.repeat(200) + formatClusterManifests({"eu-west-1": 40});
    expect(parseClusterList(text, operations).totals).toBe("40 clusters and 480 machines");
  });
});

test.each(["", "  "])("a scenario with 100,000 keys is refused before it is parsed (indent %j)", (indent) => {
  const keys = range(100_000).map((index) => `${indent}k${index}: 1\n`);
  expect(() => convertYamlScenario(`prices:\n${keys.join("")}`)).toThrow("too large for a YAML scenario");
});

describe("the limits of one document", () => {
  const repeat = (count: number, format: (index: number) => string) =>
    Array.from({length: count}, (_, index) => format(index)).join("\n");

  test("allow 1,000 stores to share one anchor", () => {
    const text = `- &store {workers: 2}\n${repeat(1_000, (index) => `- {<<: *store, name: s${index}}`)}`;
    expect((parseYamlDocuments(text, 50_000)[0] as unknown[]).at(-1)).toEqual({workers: 2, name: "s999"});
  });

  test.each([
    ["lists", (index: number) => `a${index + 1}: &a${index + 1} [*a${index}, *a${index}]`],
    ["merges", (index: number) => `a${index + 1}: &a${index + 1} {<<: [*a${index}, *a${index}]}`]
  ])("refuse %s that double 40 times", (_, format) => {
    expect(() => parseYamlDocuments(`a0: &a0 {k: v}\n${repeat(40, format)}`, 50_000)).toThrow("expand to over 10 MB");
  });

  test("find a repeated key at the end of 30,000", () => {
    const text = `kind: Cluster\nstatus:\n${repeat(30_000, (index) => `  k${index}: v`)}\n  k7: v`;
    expect(() => parseYamlDocuments(text, 50_000)).toThrow("Map keys must be unique at line 30003, column 3");
  });
});
