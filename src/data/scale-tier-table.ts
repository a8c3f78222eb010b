// Plans the example fleet of each scale tier by both sizing methods, for the table on the Scale map page.

import * as aq from "arquero";
import {z} from "zod";
import {buildBom} from "../lib/analyses/bom/bom.js";
import type {Catalog} from "../lib/inputs/catalog/tables.js";
import {scalingGuideTierIds} from "../lib/inputs/catalog/vocabulary.js";
import {scaleTierPresets} from "../lib/inputs/scenario/scale-tiers.js";
import {findNumericPerformanceTarget} from "../lib/model/demand/targets.js";
import {planBom} from "../lib/model/plan/bom-plan.js";
import type {Plan} from "../lib/model/plan/plan.js";
import {describeDesignProblem} from "../lib/notices/problems.js";

const methods = ["demand", "guide"] as const;

const rowSchema = z.strictObject({
  tier: z.enum(scalingGuideTierIds),
  method: z.enum(methods),
  managementClusters: z.int().positive(),
  /** Why the plan exceeds a capacity limit, or "" if it exceeds none. */
  problem: z.string(),
  etcdIops: z.int().positive(),
  etcdLatencyMs: z.number().positive(),
  vms: z.int().positive(),
  vcpu: z.int().positive(),
  memoryGiB: z.number().positive(),
  diskGiB: z.number().positive(),
  objectTB: z.number().nonnegative(),
  /**
   * The upfront cost in USD. Costs are not rounded to dollars, so that currency conversion gives the same amounts as on
   * the Overview page.
   */
  upfront: z.number().nonnegative(),
  monthly: z.number().positive(),
  amortized: z.number().positive()
});

/**
 * A row of the Scale map page's table: the management plane hardware and cost for the example fleet of one scale tier
 * (Small to Extreme), sized either from calculated load or by the NKP scaling guide.
 */
export type ScaleTierCostRow = z.infer<typeof rowSchema>;

type Line = Record<"quantity" | "vcpu" | "memoryGiB" | "diskGiB" | "objectTB", number>;

/**
 * Returns the rows of the table on the Scale map page. The example fleet of each scale tier gets two rows: one sized
 * from its calculated load, and one sized by the NKP scaling guide.
 *
 * @param catalog The tables with the on-premises price book.
 * @throws ZodError if a value is missing or implausible, which fails the build.
 */
export function buildScaleTierTable(catalog: Catalog): ScaleTierCostRow[] {
  const plans = scaleTierPresets.flatMap(({id, input}) =>
    methods.map((method) => ({tier: id, method, planned: planBom({...input, basis: method}, catalog)}))
  );

  const lines = plans.flatMap(({tier, method, planned}) =>
    buildBom(planned.ordered).lines.map((line) => ({...line, tier, method}))
  );
  const hardware = aq
    .from(lines)
    .groupby("tier", "method")
    .rollup({
      vms: (d: Line) => aq.op.sum(d.quantity),
      vcpu: (d: Line) => aq.op.sum(d.quantity * d.vcpu),
      memoryGiB: (d: Line) => aq.op.sum(d.quantity * d.memoryGiB),
      diskGiB: (d: Line) => aq.op.sum(d.quantity * d.diskGiB),
      objectTB: (d: Line) => aq.op.round(10 * aq.op.sum(d.objectTB)) / 10
    });

  const designs = aq.from(
    plans.map(({tier, method, planned}) => ({tier, method, ...summarizeDesign(planned.ordered, catalog)}))
  );
  return z.array(rowSchema).length(plans.length).parse(designs.join(hardware).objects());
}

function summarizeDesign(planned: Plan, _catalog: Catalog): Partial<Record<keyof ScaleTierCostRow, unknown>> {
  const {management, targets, cost} = planned;
  return {
    managementClusters: management.clusters,
    problem: describeDesignProblem(planned),
    etcdIops: findNumericPerformanceTarget(targets, "iops"),
    etcdLatencyMs: findNumericPerformanceTarget(targets, "fsync-p99"),
    upfront: cost?.upfront.plan,
    monthly: cost?.eachMonth.plan,
    amortized: cost?.month.plan
  };
}
