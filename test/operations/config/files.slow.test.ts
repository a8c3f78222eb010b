import {readFileSync} from "node:fs";
import {describe, expect, test} from "vitest";
import {parse, parseAllDocuments} from "yaml";
import {explain} from "../../../src/lib/analyses/explain/explain.js";
import type {ScenarioInput} from "../../../src/lib/inputs/scenario/fields.js";
import {parseScenarioQuery} from "../../../src/lib/inputs/scenario/link.js";
import {plan} from "../../../src/lib/model/plan/plan.js";
import type {ConfigAndAlertGenerationInputs} from "../../../src/operations/config/context.js";
import {detectExistingOptionalFileGroups, generateConfigFiles} from "../../../src/operations/config/files.js";
import {listDistinctSettings} from "../../../src/operations/config/notices.js";
import {OPTIONAL_FILE_GROUPS} from "../../../src/operations/config/optional-files.js";
import {resolveTargetComponentVersions} from "../../../src/operations/config/versions.js";
import {tables} from "../../support/config-context.js";
import {everyCase, everyFile, fleetContextFor} from "../../support/fleet-context.js";
import {catalog} from "../../support/library.js";

describe("generated file paths", () => {
  test("stay inside the output folder and are unique ignoring case", () => {
    for (const {name, files} of everyCase()) {
      const paths = files().map(({path}) => path);
      expect([name, paths.filter((path) => !/^[\w+-][\w.+-]*(\/[\w+-][\w.+-]*)*$/.test(path))]).toEqual([name, []]);
      expect(new Set(paths.map((path) => path.toLowerCase())).size).toBe(paths.length);
    }
  });
});

const listPaths = (context: ConfigAndAlertGenerationInputs, ...wanted: string[]) =>
  generateConfigFiles(context, wanted).map(({path}) => path);

describe("generated configuration files", () => {
  test("use block-style YAML, and keep shell commands within 120 columns", () => {
    for (const {name, files} of everyCase())
      for (const {path, language, text} of files()) {
        const isDense = (line: string) =>
          language === "shell"
            ? /^(?!\s*#).{121}/.test(line)
            : language === "yaml" && /^[ -]*[\w.]+: [[{][^\]}]/.test(line);
        expect(text.split("\n").filter(isDense), `${name} ${path}`).toEqual([]);
      }
  });

  test("still include all default files when an optional file group is added", () => {
    const context = fleetContextFor({clusters: 60, provider: "aws"});
    const planned = listPaths(context);
    expect(detectExistingOptionalFileGroups(new Set(planned), context)).toEqual([]);
    const inPlanOrNone = ["compare", "kubeadm", "shards", "thanos"];
    const all = listPaths(context, "all");
    for (const {name} of OPTIONAL_FILE_GROUPS.filter(({name}) => !inPlanOrNone.includes(name))) {
      const paths = listPaths(context, name);
      expect(paths).toEqual(expect.arrayContaining(planned));
      expect(all).toEqual(expect.arrayContaining(paths));
      expect(detectExistingOptionalFileGroups(new Set(paths), context)).toEqual([name]);
    }
  });

  test("still include every file path from the last release", () => {
    const released: Record<string, {scenario: ScenarioInput; paths: string}> = parse(
      readFileSync("test/released/config-paths.yaml", "utf8")
    );
    for (const [name, {scenario, paths}] of Object.entries(released)) {
      const written = listPaths(fleetContextFor(scenario), "all");
      // NKP cannot connect to an external etcd.
      const etcd = [
        "kubeadm/external-etcd.yaml",
        "etcd/start-member.sh",
        "etcd/certificates.sh",
        "etcd/install-member.sh"
      ];
      expect([name, paths.split(" ").filter((path) => !written.includes(path))]).toEqual([
        name,
        name === "NKP" ? etcd : []
      ]);
    }
  });

  test("are not generated if a provider's template is missing, and the error names the data file", () => {
    const context = fleetContextFor({clusters: 8, provider: "vsphere"});
    const without = (table: "providerTemplates" | "infrastructure") => () =>
      generateConfigFiles({
        ...context,
        tables: {...tables, [table]: tables[table].filter(({provider}) => provider !== "vsphere")}
      });
    expect(without("providerTemplates")).toThrow("providers/vsphere/template.yaml: no entry VSphereCluster");
    expect(without("infrastructure")).toThrow("providers/vsphere/infrastructure.csv: no rows");
  });

  test("list each Deployment's requests and limits exactly once", () => {
    for (const {name: caseName, files} of everyCase()) {
      const unsharded = files().filter(({path}) => !path.startsWith("shards/"));
      const rows = listDistinctSettings(unsharded).filter(({component}) => component === "deployment");
      const labels = rows.map(({of, name}) => `${of} ${name}`);
      expect([caseName, labels.length, labels.filter((row) => row.startsWith("undefined"))]).toEqual([
        caseName,
        new Set(labels).size,
        []
      ]);
      expect(labels.length % 3).toBe(0);
    }
  });

  test("have a share link in their header that reproduces the plan and its selected versions", () => {
    for (const chosen of [{}, {kubernetes: "v1.30"}, {etcd: "v3.5"}, {etcd: "v3.4", kubernetes: "v1.36"}]) {
      const scenario = {clusters: 60, provider: "aws", platform: "cluster-api"} as const;
      const context = fleetContextFor(scenario, chosen);
      const text = everyFile(context).find(({path}) => path === "etcd/start-member.sh")?.text;
      const query = /: configuration(\?\S+)$/m.exec(text ?? "")?.[1] ?? "";
      const opened = plan(parseScenarioQuery(query, catalog).input, catalog);
      expect({...opened.scenario, saved: null}).toEqual(context.plan.scenario);
      expect(opened.scenario.saved?.counts).toEqual({"": context.plan.management.clusters});
      const linked = Object.fromEntries(
        [...new URLSearchParams(query)]
          .filter(([name]) => name.startsWith("c."))
          .map(([name, value]) => [name.slice(2), value])
      );
      expect(linked).toEqual(chosen);
      expect(resolveTargetComponentVersions(opened.scenario, linked, tables)).toEqual(context.versions);
    }
  });

  /** Joins a file's comment lines into one string. */
  const joinComments = (text: string) => (text.match(/^# .*$/gm) ?? []).map((line) => line.slice(2)).join(" ");

  test("parse without errors and describe their purpose in a comment", () => {
    const seen = new Set<string>();
    for (const {name, files} of everyCase())
      for (const {path, language, text, about} of files()) {
        if (seen.has(text)) continue;
        seen.add(text);
        expect(text.length, `${name} ${path}`).toBeGreaterThan(20);
        expect(text, `${name} ${path}`).not.toMatch(/undefined|NaN|Infinity|\[object/);
        expect(about, path).toMatch(/\.$/);
        if (language === "yaml" || language === "shell") expect(joinComments(text), `${name} ${path}`).toContain(about);
        if (language === "yaml")
          for (const document of parseAllDocuments(text)) expect(document.errors, `${name} ${path}`).toEqual([]);
        if (language === "json") JSON.parse(text);
      }
  });

  test("give every setting a reason and a known source", () => {
    const sources = new Set(catalog.sources.map(({id}) => id));
    for (const scenario of [
      {clusters: 300},
      {clusters: 1_800, machines: 45_000, rttMs: 40},
      {clusters: 1, machines: 3}
    ]) {
      const context = fleetContextFor(scenario);
      for (const {path, values} of everyFile(context))
        for (const {name, why, source, explain: explanationPath} of values) {
          expect(why.length, `${path} ${name}`).toBeGreaterThan(5);
          expect(sources, `${path} ${name}`).toContain(source);
          if (explanationPath)
            expect(
              Number.isFinite(explain(context.bomPlan, catalog, explanationPath).value),
              `${path} ${explanationPath}`
            ).toBe(true);
        }
    }
  });
});
