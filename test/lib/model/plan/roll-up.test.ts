import * as aq from "arquero";
import * as fc from "fast-check";
import {describe, expect, test} from "vitest";
import {explain} from "../../../../src/lib/analyses/explain/explain.js";
import {bomLineRoleIds, getBomRoleDisplayName} from "../../../../src/lib/inputs/catalog/vocabulary.js";
import {withoutOrder} from "../../../../src/lib/model/plan/bom-plan.js";
import {plan} from "../../../../src/lib/model/plan/plan.js";
import {type BomSubtotal, groupIdenticalBomLines} from "../../../../src/lib/model/plan/roll-up.js";
import {sumBomByComponentRole, sumBomByTier} from "../../../support/bom-subtotals.js";
import {catalog} from "../../../support/library.js";
import {scenarioPresets} from "../../../support/presets.js";
import {scenario} from "../../../support/scenarios.js";
import {tries} from "../../../support/tries.js";

const total = (rows: readonly BomSubtotal[], getValue: (row: BomSubtotal) => number) =>
  rows.reduce((sum, row) => sum + getValue(row), 0);

describe("a grouped BOM", () => {
  test("adds up to the plan totals in every grouping, for any scenario", async () => {
    await fc.assert(
      fc.property(scenario, (input) => {
        const planned = plan(input, catalog);
        const {totals} = planned;

        for (const rows of [
          sumBomByTier(planned),
          sumBomByComponentRole(planned),
          groupIdenticalBomLines(planned).map(({sum}) => sum)
        ]) {
          expect(total(rows, ({nodes}) => nodes.plan)).toBe(totals.nodes.plan);
          expect(total(rows, ({vcpu}) => vcpu.low)).toBe(totals.vcpu.low);
          expect(total(rows, ({memoryGiB}) => memoryGiB.high)).toBe(totals.memoryGiB.high);
          expect(total(rows, ({storageGB}) => storageGB.plan)).toBeCloseTo(totals.storageGB.plan, 6);
          expect(total(rows, ({objectTB}) => objectTB.plan)).toBeCloseTo(totals.objectTB.plan, 6);
          expect(total(rows, ({lines}) => lines)).toBe(planned.bill.length);
        }
      }),
      {numRuns: tries(80)}
    );
  });

  /** Returns the role ID for a display name. */
  const findRole = (name: string) => bomLineRoleIds.find((role) => getBomRoleDisplayName(role) === name) ?? name;

  test("matches an independent group-by-role aggregation of the BOM lines", () => {
    for (const {input} of scenarioPresets) {
      const planned = plan(input, catalog);
      const frame = aq
        .from(planned.bill.map(({role, total, nodes}) => ({role, vcpu_total: total.vcpu.plan, nodes: nodes.plan})))
        .groupby("role")
        .rollup({vcpu: aq.op.sum("vcpu_total"), nodes: aq.op.sum("nodes")})
        .objects() as {role: string; vcpu: number; nodes: number}[];
      const rows = sumBomByComponentRole(planned).map(({name, vcpu, nodes}) => ({
        role: findRole(name),
        vcpu: vcpu.plan,
        nodes: nodes.plan
      }));
      expect(rows.sort((a, b) => a.role.localeCompare(b.role))).toEqual(
        frame.sort((a, b) => a.role.localeCompare(b.role))
      );
    }
  });

  test("merges identical lines into groups whose totals explain() can trace", () => {
    const planned = plan({...scenarioPresets.find(({id}) => id === "extreme")?.input, basis: "guide"}, catalog);
    const folds = groupIdenticalBomLines(planned);
    expect(folds.map(({line, count, regions}) => [line.role, count, regions.length])).toEqual([
      ["control-plane", 30, 5],
      ["etcd", 30, 5],
      ["platform", 30, 5],
      ["federation-controller", 1, 1],
      ["central-observability", 1, 1],
      ["regional-observability", 5, 5],
      ["object-storage", 1, 1]
    ]);
    for (const {sum} of [...folds.slice(0, 2), ...folds.slice(5, 6)]) {
      expect(explain(withoutOrder(planned), catalog, `bill.${sum.condition}.total.vcpu.plan`).value).toBe(
        sum.vcpu.plan
      );
    }
  });
});
