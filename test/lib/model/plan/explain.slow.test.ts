import * as fc from "fast-check";
import {describe, expect, test} from "vitest";
import {explain} from "../../../../src/lib/analyses/explain/explain.js";
import {toPlanV2} from "../../../../src/lib/analyses/explain/plan-v2.js";
import {escapeDottedPathSegment} from "../../../../src/lib/common/text/format.js";
import type {Catalog} from "../../../../src/lib/inputs/catalog/tables.js";
import {scenarioFields} from "../../../../src/lib/inputs/scenario/fields.js";
import {formatBomLineFilterQuery} from "../../../../src/lib/model/base/bill.js";
import {type Explanation, evaluateWithExplanations} from "../../../../src/lib/model/base/explanation.js";
import {planBom, withoutOrder} from "../../../../src/lib/model/plan/bom-plan.js";
import {buildTraceablePlan, type Plan, plan} from "../../../../src/lib/model/plan/plan.js";
import {createExplanationChecker, evaluate} from "../../../support/explanation-checker.js";
import {collectExplanationInputs} from "../../../support/explanation-inputs.js";
import {catalog} from "../../../support/library.js";
import {scenarioPresets} from "../../../support/presets.js";
import {scenario} from "../../../support/scenarios.js";
import {tries} from "../../../support/tries.js";

/** Lists every number in a plan with its path, except for the scenario's regions and cluster profiles. */
function listNumbers(value: unknown, path: string[] = []): [string, number][] {
  if (typeof value === "number") return [[path.join("."), value]];
  if (typeof value !== "object" || value === null) return [];
  return Object.entries(value).flatMap(([key, next]) =>
    path[0] === "scenario" && ["regions", "classes"].includes(key)
      ? []
      : listNumbers(next, [...path, escapeDottedPathSegment(key)])
  );
}

const files: Record<string, keyof Catalog> = {
  "rules.csv": "rules",
  "guide/bill.csv": "bill",
  "guide/tiers.csv": "tiers",
  "guide/editions.csv": "editions",
  "guide/settings.csv": "settings",
  "ladder/control-plane.csv": "ladder",
  "ladder/storage-performance.csv": "storagePerformance",
  "upstream/targets.csv": "targets",
  "upstream/etcd-hardware-classes.csv": "etcdClasses",
  "upstream/acm-observability.csv": "acmObservability",
  "demand/constants.csv": "constants",
  "demand/disk-writes.csv": "diskWrites",
  "demand/io.csv": "ioParameters",
  "demand/tenants.csv": "tenants",
  "demand/object-kinds.csv": "objectKinds",
  "demand/largest-runs.csv": "largestRuns",
  "capi/versions.csv": "capiVersions",
  "demand/series-per-object.csv": "seriesPerObject",
  "capi/flag-defaults.csv": "capiDefaults",
  "providers/nutanix/flag-defaults.csv": "capiDefaults",
  "providers/nutanix/object-kinds.csv": "objectKinds",
  "providers/nutanix/vm-manager-sizes.csv": "vmManagerSizes",
  "limits.csv": "limits",
  "providers/nutanix/limits.csv": "limits",
  "providers/nutanix/constants.csv": "rolloutConstants",
  "rollout/constants.csv": "rolloutConstants",
  "platform/platforms.csv": "platforms",
  "platform/components.csv": "components",
  "platform/pods.csv": "componentPods",
  "platform/watchers.csv": "watchers",
  "platform/writes.csv": "platformWrites"
};

function readCell({cell}: Explanation, tables: Catalog): unknown {
  if (!cell) return undefined;
  const rows = tables[files[cell.file] ?? "rules"] as unknown as readonly {id: string}[];
  return (rows.find(({id}) => id === cell.row) as Record<string, unknown> | undefined)?.[cell.column];
}

/** Returns the explanation at a path of a plan that was built in explanation mode. */
function at(explained: unknown, path: string): Explanation {
  return path.split(".").reduce((value, key) => (value as Record<string, unknown>)[key], explained) as Explanation;
}

describe("explain()", () => {
  test("traces every number in a plan to scenario inputs and data table cells", () => {
    for (const {input} of scenarioPresets) {
      for (const edition of ["none", "pro"] as const) {
        const planned = plan({...input, edition}, catalog);
        const explained = evaluateWithExplanations(() =>
          toPlanV2(buildTraceablePlan({...input, edition}, catalog), catalog)
        );
        const numbers = listNumbers(toPlanV2(planned, catalog)).filter(([path]) => !path.startsWith("scenario."));
        const isSound = createExplanationChecker(isLeaf);
        const unsound = numbers.filter(([path, value]) => {
          const explanation = at(explained, path);
          return explanation.value !== value || !isSound(explanation);
        });
        expect(numbers.length).toBeGreaterThan(500);
        expect(unsound).toEqual([]);
      }
    }
  });

  /** Checks that a leaf is a scenario input or a sourced data cell with the same value. An empty cell counts as 0. */
  function isLeaf(leaf: Explanation): boolean {
    const {field, value, source, section, kind} = leaf;
    if (field) return Object.hasOwn(scenarioFields, field);
    return (readCell(leaf, catalog) ?? 0) === value && [source, section, kind].every(Boolean);
  }

  test("returns a formula that evaluates to the plan's value, for any scenario", async () => {
    await fc.assert(
      fc.property(scenario, fc.nat(), (input, index) => {
        const planned = plan(input, catalog);
        const numbers = listNumbers(toPlanV2(planned, catalog));
        const [path, value] = numbers[index % numbers.length] ?? ["", 0];
        expect(evaluate(explain(withoutOrder(planned), catalog, path))).toBe(value);
      }),
      {numRuns: tries(60)}
    );
  });

  test("stays consistent with the plan when a data table cell changes", () => {
    const input = {...scenarioPresets.find(({id}) => id === "regional")?.input, basis: "guide"} as const;
    const planned = plan(input, catalog);
    const paths = [
      "totals.vcpu.plan",
      "totals.objectTB.plan",
      "targets.etcd.iops",
      "targets.etcd.election",
      "ladder.fleet.etcd.vcpu",
      "management.clusters"
    ];
    const leaves = paths.flatMap((path) =>
      collectExplanationInputs(explain(withoutOrder(planned), catalog, path)).map((leaf) => ({path, leaf}))
    );
    const cells = new Map<string, {leaf: Explanation; paths: Set<string>}>();
    for (const {path, leaf} of leaves) {
      if (!leaf.cell || leaf.value === 0) continue;
      const known = cells.get(JSON.stringify(leaf.cell)) ?? {leaf, paths: new Set()};
      cells.set(JSON.stringify(leaf.cell), known);
      known.paths.add(path);
    }
    for (const {leaf, paths} of cells.values()) {
      const edited = edit(leaf, leaf.value * 2);
      const again = plan(input, edited);
      const found = new Map(listNumbers(toPlanV2(again, edited)));
      for (const path of paths)
        expect(evaluate(explain(withoutOrder(again), edited, path))).toBe(found.get(canonical(path, again)));
    }
    expect(cells.size).toBeGreaterThan(30);
    const doubled = edit({...(leaves.find(({leaf}) => leaf.cell?.column === "vcpuHigh")?.leaf as Explanation)}, 1_000);
    expect(plan(input, doubled).totals.vcpu.plan).toBeGreaterThan(planned.totals.vcpu.plan);
  });
});

/** Converts a target's named path to the indexed path that `listNumbers` returns. */
function canonical(path: string, {targets}: Plan): string {
  const [, role, metric] = /^targets\.([^.]+)\.([^.]+)$/.exec(path) ?? [];
  return role
    ? `targets.${targets.findIndex((target) => target.role === role && target.metric === metric)}.value`
    : path;
}

function edit({cell}: Explanation, value: number): Catalog {
  const table = files[cell?.file ?? ""] ?? "rules";
  const rows = catalog[table] as unknown as readonly {id: string}[];
  return {...catalog, [table]: rows.map((row) => (row.id === cell?.row ? {...row, [cell.column]: value} : row))};
}

describe("explain() with selectors and formulas", () => {
  test("sums the BOM lines that match a selector", () => {
    const planned = plan({...scenarioPresets.find(({id}) => id === "regional")?.input, basis: "guide"}, catalog);
    const etcd = explain(
      withoutOrder(planned),
      catalog,
      `bill.${formatBomLineFilterQuery({role: "etcd"})}.total.vcpu.plan`
    );
    expect(etcd.value).toBe(240);
    expect(etcd.terms).toHaveLength(3);
    expect(evaluate(etcd)).toBe(240);
  });

  test("selects a region whose name contains special characters", () => {
    const regions = [
      {name: "us.east & co", share: 0.5},
      {name: "b=c", share: 0.5}
    ];
    const odd = plan({clusters: 1_200, regions, basis: "guide"}, catalog);
    expect(
      explain(
        withoutOrder(odd),
        catalog,
        `bill.${formatBomLineFilterQuery({region: "us.east & co", role: "etcd"})}.nodes.plan`
      ).value
    ).toBe(5);
  });

  test("shows the formula with both variable names and substituted values", () => {
    const {formula, substituted} = explain(
      planBom({clusters: 300, basis: "guide"}, catalog),
      catalog,
      "bill.mc1-etcd.vcpu.plan"
    );
    expect(formula).toBe("round(low + position × (high − low))");
    expect(substituted).toBe("round(8 + 0.5 × (16 − 8))");
  });
});
