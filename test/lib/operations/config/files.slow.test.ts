import {readFileSync} from "node:fs";
import {expect, test} from "vitest";
import {parse, parseAllDocuments} from "yaml";
import type {FleetContext} from "../../../../src/lib/operations/config/context.js";
import {filesFor, partsIn} from "../../../../src/lib/operations/config/files.js";
import {distinctValues} from "../../../../src/lib/operations/config/notices.js";
import {parts} from "../../../../src/lib/operations/config/parts.js";
import {versionsFor} from "../../../../src/lib/operations/config/versions.js";
import {explain} from "../../../../src/lib/plan/explain.js";
import {plan} from "../../../../src/lib/plan/plan.js";
import {providers, type ScenarioInput} from "../../../../src/lib/scenario/fields.js";
import {parseLink} from "../../../../src/lib/scenario/link.js";
import {tables} from "../../../config-context.js";
import {everyCase, everyFile, fleetContextFor} from "../../../fleet-context.js";
import {catalog} from "../../../library.js";

test("everyFile(every case): paths stay below their directory, and are told apart on any disk", () => {
  for (const {name, files} of everyCase()) {
    const paths = files().map(({path}) => path);
    expect([name, paths.filter((path) => !/^[\w+-][\w.+-]*(\/[\w+-][\w.+-]*)*$/.test(path))]).toEqual([name, []]);
    expect(new Set(paths.map((path) => path.toLowerCase())).size).toBe(paths.length);
  }
});

const pathsOf = (context: FleetContext, ...wanted: string[]) => filesFor(context, wanted).map(({path}) => path);

test("filesFor(8 clusters on any provider) has 20 files at most, a large fleet with the metrics of all 35", () => {
  for (const provider of providers)
    for (const platform of [{}, {platform: "argo-cd"}, {platform: "flux"}] as const) {
      const small = filesFor(fleetContextFor({clusters: 8, provider, ...platform}));
      expect(small.length, provider).toBeLessThanOrEqual(20);
    }
  const regions = ["a", "b", "c"].map((name) => ({name, share: 1 / 3}));
  for (const provider of ["metal3", "openstack"] as const) {
    const context = fleetContextFor({clusters: 1_800, machines: 45_000, regions, provider, centraliseMetrics: true});
    expect(pathsOf(context).length).toBeLessThanOrEqual(35);
  }
});

test("filesFor(a part) adds files, takes none away, and partsIn() knows the folder by them", () => {
  const context = fleetContextFor({clusters: 60, provider: "aws"});
  const planned = pathsOf(context);
  expect(partsIn(new Set(planned), context)).toEqual([]);
  const inPlanOrNone = ["compare", "kubeadm", "shards", "thanos"];
  const all = pathsOf(context, "all");
  for (const {name} of parts.filter(({name}) => !inPlanOrNone.includes(name))) {
    const paths = pathsOf(context, name);
    expect(paths).toEqual(expect.arrayContaining(planned));
    expect(all).toEqual(expect.arrayContaining(paths));
    expect(partsIn(new Set(paths), context)).toEqual([name]);
  }
});

test("filesFor(all) has every path that it had in the last release", () => {
  const released: Record<string, {scenario: ScenarioInput; paths: string}> = parse(
    readFileSync("test/released/config-paths.yaml", "utf8")
  );
  for (const [name, {scenario, paths}] of Object.entries(released)) {
    const written = pathsOf(fleetContextFor(scenario), "all");
    expect([name, paths.split(" ").filter((path) => !written.includes(path))]).toEqual([name, []]);
  }
});

test("filesFor(a provider without a template) names the table", () => {
  const context = fleetContextFor({clusters: 8, provider: "vsphere"});
  const without = (table: "providerTemplates" | "infrastructure") => () =>
    filesFor({...context, tables: {...tables, [table]: tables[table].filter(({provider}) => provider !== "vsphere")}});
  expect(without("providerTemplates")).toThrow("providers/vsphere/template.yaml: no entry VSphereCluster");
  expect(without("infrastructure")).toThrow("providers/vsphere/infrastructure.csv: no rows");
});

test("distinctValues(every case): each request and limit names its Deployment, and each Deployment has it once", () => {
  for (const {name: of, files} of everyCase()) {
    const unsharded = files().filter(({path}) => !path.startsWith("shards/"));
    const rows = distinctValues(unsharded).filter(({component}) => component === "deployment");
    const told = rows.map(({of, name}) => `${of} ${name}`);
    expect([of, told.length, told.filter((row) => row.startsWith("undefined"))]).toEqual([of, new Set(told).size, []]);
    expect(told.length % 3).toBe(0);
  }
});

test("everyFile(versions): the link in a header opens the same files, also of versions that were chosen", () => {
  for (const chosen of [{}, {kubernetes: "v1.30"}, {etcd: "v3.7"}, {etcd: "v3.4", kubernetes: "v1.37"}]) {
    const scenario = {clusters: 60, provider: "aws"} as const;
    const context = fleetContextFor(scenario, chosen);
    const text = everyFile(context).find(({path}) => path === "etcd/start-member.sh")?.text;
    const query = /: configuration(\?\S+)$/m.exec(text ?? "")?.[1] ?? "";
    const opened = plan(parseLink(query, catalog).input, catalog);
    expect(opened.scenario).toEqual(context.plan.scenario);
    const linked = Object.fromEntries(
      [...new URLSearchParams(query)]
        .filter(([name]) => name.startsWith("c."))
        .map(([name, value]) => [name.slice(2), value])
    );
    expect(linked).toEqual(chosen);
    expect(versionsFor(opened.scenario, linked, tables)).toEqual(context.versions);
  }
});

/** The comments of a file as one text. */
const commentsOf = (text: string) => (text.match(/^# .*$/gm) ?? []).map((line) => line.slice(2)).join(" ");

test("everyFile(every preset, provider and version) has text that parses, and says what it is", () => {
  const read = new Set<string>();
  for (const {name, files} of everyCase())
    for (const {path, language, text, about} of files()) {
      if (read.has(text)) continue;
      read.add(text);
      expect(text.length, `${name} ${path}`).toBeGreaterThan(20);
      expect(text, `${name} ${path}`).not.toMatch(/undefined|NaN|Infinity|\[object/);
      expect(about, path).toMatch(/\.$/);
      if (language === "yaml" || language === "shell") expect(commentsOf(text), `${name} ${path}`).toContain(about);
      if (language === "yaml")
        for (const document of parseAllDocuments(text)) expect(document.errors, `${name} ${path}`).toEqual([]);
      if (language === "json") JSON.parse(text);
    }
});

test("everyFile(every case): every value has a reason, a source that exists, and a path that explain() follows", () => {
  const sources = new Set(catalog.sources.map(({id}) => id));
  for (const scenario of [
    {clusters: 300},
    {clusters: 1_800, machines: 45_000, rttMs: 40},
    {clusters: 1, machines: 3}
  ]) {
    const context = fleetContextFor(scenario);
    for (const {path, values} of everyFile(context))
      for (const {name, why, source, explain: at} of values) {
        expect(why.length, `${path} ${name}`).toBeGreaterThan(5);
        expect(sources, `${path} ${name}`).toContain(source);
        if (at) expect(Number.isFinite(explain(context.plan, catalog, at).value), `${path} ${at}`).toBe(true);
      }
  }
});
