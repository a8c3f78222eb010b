// Explains the numbers of plan JSON. Any other path addresses the tree of `toPlanV2()`, for the same BOM.

import type {Explanation} from "../../common/engine/value.js";
import type {Catalog} from "../../inputs/catalog/tables.js";
import type {BomPlan} from "../../model/plan/bom-plan.js";
import type {explain} from "../explain/explain.js";
import {explainCapacity} from "./explain-capacity.js";
import {explainTco} from "./explain-tco.js";
import {forecastGrowth} from "./forecast.js";

/** Returns whether a path names a key figure, which comes from the forecast. */
export const isKeyFigurePath = (path: string): boolean => path.startsWith("summary.");

/**
 * Explains the number that plan JSON has at a path.
 *
 * @param today the ISO date that the forecast starts from
 * @param explainBom explains a number of the BOM that it is given
 */
export function explainJsonPath(
  bomPlan: BomPlan,
  catalog: Catalog,
  path: string,
  today: string,
  explainBom: typeof explain
): Explanation {
  if (isKeyFigurePath(path)) return explainKeyFigure(bomPlan, catalog, path, today);
  return explainBom(bomPlan, catalog, toTreePath(path));
}

/** Locates the columns of plan JSON's rows in the tree. */
const columnPaths = new Map<string, (id: string) => string>([
  ["bom.nodes", (id) => `bought.id=${id}.instances.plan`],
  ["bom.vcpu", (id) => `bought.id=${id}.vcpu.plan`],
  ["bom.memoryGiB", (id) => `bought.id=${id}.memoryGiB.plan`],
  ["bom.vcpuPerNode", (id) => `bought.lines.${id}.vcpu.plan`],
  ["bom.memoryGiBPerNode", (id) => `bought.lines.${id}.memoryGiB.plan`],
  ["bom.upfrontUsd", (id) => `cost.byLine.id=${id}.atStart.plan`],
  ["bom.monthlyUsd", (id) => `cost.byLine.id=${id}.eachMonth.plan`],
  ["bom.amortizedMonthlyUsd", (id) => `cost.byLine.id=${id}.month.plan`],
  ["limits.load", (id) => `limits.${id}.demand`],
  ["limits.maximum", (id) => `limits.${id}.capacity`],
  ["limits.utilization", (id) => `limits.${id}.utilisation`]
]);

function toTreePath(path: string): string {
  const [, list, id = "", column] = /^(bom|limits)\.(.+)\.(\w+)$/.exec(path) ?? [];
  const locate = columnPaths.get(`${list}.${column}`);
  if (locate) return locate(id.replaceAll(".", "%2E"));
  if (list !== "bom") return path;

  const columns = [...columnPaths.keys()].flatMap((key) => (key.startsWith("bom.") ? key.slice("bom.".length) : []));
  throw new Error(`${path}: has no formula; use one of the columns ${columns.join(", ")}`);
}

const keyFigures = new Map([
  ["summary.tcoUsd", {explainFigure: explainTco, missing: "the plan has no prices"}],
  ["summary.capacityClusters", {explainFigure: explainCapacity, missing: "nothing limits the capacity"}]
]);

function explainKeyFigure({inputs}: BomPlan, catalog: Catalog, path: string, today: string): Explanation {
  const keyFigure = keyFigures.get(path);
  if (!keyFigure)
    throw new Error(
      `${path}: has no formula of its own; use ${[...keyFigures.keys()].join(", ")} or a path such as totals.vcpu.plan`
    );

  const explanation = keyFigure.explainFigure(forecastGrowth(inputs, catalog, today));
  if (!explanation) throw new Error(`${path}: is not a number, because ${keyFigure.missing}`);
  return explanation;
}
