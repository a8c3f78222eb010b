import type {BillRow, StatedTotal} from "../catalog/schemas.js";
import type {Catalog} from "../catalog/tables.js";
import {linesAlike} from "../cost/cost.js";
import {boughtTotals} from "../cost/purchase-summary.js";
import {product, sumOfCents, sumValues} from "../engine/common-formulas.js";
import {memoize} from "../engine/memoize.js";
import {figure, fromScenario, fromTable, type Value, withLocation} from "../engine/value.js";
import {BILL, filterBillLines} from "../model/bill.js";
import {ruleValue} from "../model/catalog-lookup.js";
import {type Explanation, explaining} from "../model/explanation.js";
import {rolloutWith} from "../rollout/rollout.js";
import {type FieldKey, fields, type Scenario} from "../scenario/fields.js";
import {unescaped} from "../text/format.js";
import {buildPlan, type Plan, type PlanValues, plan} from "./plan.js";

/**
 * Explains a number of the plan: a tree of formulas down to inputs of the scenario and rows of data/.
 *
 * A path follows the plan's JSON; lines are named by their id and targets by role and metric:
 * `totals.nodes.plan`, `bill.mc1-etcd.vcpu.high`, `targets.etcd.iops`. A condition instead of a line's id sums over
 * the lines that meet it, `bill.role=etcd.total.vcpu.plan`, `bought.role=etcd.vcpu.plan` or
 * `cost.byLine.role=etcd.month.plan`; linesWhere says how conditions are written, and `cost.lines.like=mc1-etcd/compute.month.plan` sums over cost lines bought alike. An id
 * with dots may be written with %2E. `with:basis=guide.totals.nodes.plan` is a number of the same fleet by another
 * choice of a field. Beside the plan, `stated.<id>.low` is the sum of the guide's rows for a total that the guide prints, and `rollout.<key>` is a
 * number of its rollout.
 *
 * @throws Error that names the part of the path that leads nowhere.
 */
export function explain(planned: Plan, catalog: Catalog, path: string): Explanation {
  const explained = explainedOf(planned, catalog);
  const {scenario, bill} = planned;
  const keys = path.split(".");
  if (keys[0] === "costInterval")
    throw new Error(`${path}: comes from simulations, not from a formula; run headroom risk to see what drives it`);
  if (keys[0] === "stated") return explainStated(catalog, keys[1] ?? "", keys[2] ?? "");
  if (keys[0] === "scenario") return explainInput(scenario, keys.slice(1), path);
  if (keys[0]?.startsWith("with:")) return explainChanged(scenario, catalog, keys, path);
  if (keys[0] === "cost" && keys[1] === "lines" && keys[2]?.startsWith("like=")) {
    const alike = linesAlike(explained.cost?.lines ?? [], unescaped(keys[2].slice("like=".length)));
    return sumOver(
      alike,
      keys.slice(3),
      `${path}: no matching cost line has this value; try a path such as cost.month.plan`
    );
  }
  const [list, part = "", inPart = ""] = keys;
  const among = <Line>(lines: readonly Line[] = [], idOf: (line: Line) => string, condition: string) => {
    const asked = new Set(filterBillLines(bill, condition).map(({id}) => id));
    return lines.filter((line) => asked.has(idOf(line)));
  };
  const sumAmong = (condition: string, rest: readonly string[], lines: readonly {readonly id: string}[] = []) => {
    const missing = `${path}: no matching BOM line has this value; try a path such as bill.role=control-plane.total.vcpu.plan`;
    const labelOf = ({unit, label}: Explanation) => `Sum of ${unit.startsWith("USD") ? "line items" : label}`;
    const asked = among(lines, ({id}) => id, condition);
    return sumOver(asked, rest, missing, labelOf);
  };
  const at = (from: unknown, rest = keys) => numberAt(walk(from, rest, path), path);
  if (list === "rollout") return at({rollout: explaining(() => rolloutWith(explained, catalog))});
  if (list === "bill" && part.includes("=")) return sumAmong(part, keys.slice(2), explained.bill);
  if (list === "cost" && part === "byLine" && inPart.includes("="))
    return sumAmong(inPart, keys.slice(3), explained.cost?.byLine);
  if (list !== "bought" || !part.includes("=")) return at(explained);
  const totals = explaining(() => boughtTotals(among(explained.bought?.lines, ({lineId}) => lineId, part)));
  return at(totals, keys.slice(2));
}

const explainedOf = memoize(
  ({scenario}: Plan, catalog: Catalog): PlanValues => explaining(() => buildPlan(scenario, catalog))
);

function sumOver(
  lines: readonly {readonly id: string}[],
  keys: readonly string[],
  missing: string,
  labelOf = ({label}: Explanation) => label
): Explanation {
  const terms = lines.flatMap((line) => {
    const at = keys.reduce<unknown>(step, line);
    return isExplanation(at) ? [explaining(() => withLocation(line.id, at))] : [];
  });
  const [first] = terms;
  if (!first) throw new Error(missing);
  const [label, unit] = [labelOf(first), first.unit];
  return explaining(() =>
    unit.startsWith("USD") ? figure(label, unit, sumOfCents, ...terms) : sumValues(label, unit, terms)
  );
}

/** A number of the plan with another choice of a field: what a table of choices shows beside the present one. */
function explainChanged(scenario: Scenario, catalog: Catalog, keys: readonly string[], path: string): Explanation {
  const [field = "", choice = ""] = (keys[0] ?? "").slice("with:".length).split("=");
  const known = Object.hasOwn(fields, field) ? fields[field as FieldKey] : undefined;
  if (known?.type !== "choice" || !(known.options as readonly string[]).includes(choice))
    throw new Error(
      `${path}: ${JSON.stringify(keys[0])} is not a valid setting and option; use a prefix such as with:basis=guide`
    );
  return explain(plan({...scenario, [field]: choice}, catalog), catalog, keys.slice(1).join("."));
}

function explainInput(scenario: Plan["scenario"], keys: readonly string[], path: string): Explanation {
  const value = walk(scenario, keys, path);
  if (typeof value !== "number")
    throw new Error(`${path}: is not a numeric setting; try a path such as scenario.clusters`);
  return explaining(() => fromScenario(keys[0] ?? "", keys.join("."), "", value));
}

function numberAt(at: unknown, path: string): Explanation {
  if (isExplanation(at)) return at;
  const value = typeof at === "object" && at !== null && "metric" in at && "value" in at ? at.value : undefined;
  if (isExplanation(value)) return value;
  throw new Error(`${path}: is not a number in the plan; try a path such as totals.nodes.plan`);
}

/**
 * Explains the sum of the guide's own rows that stands beside a total it prints; `bound` is low or high.
 *
 * @throws Error that names a total or a bound that does not exist.
 */
export function explainStated(catalog: Catalog, id: string, bound: string): Explanation {
  const stated = catalog.stated.find((row) => row.id === id);
  if (!stated || (bound !== "low" && bound !== "high"))
    throw new Error(
      `stated.${id}.${bound}: is not a total in the NKP scaling guide; try a path such as stated.${catalog.stated[0]?.id}.low`
    );
  const end = bound === "low" ? "Low" : "High";
  const table = stated.table === "xl-three-regions" ? "xl" : stated.table;
  const rows = catalog.bill.filter(
    (row) => row.table === table && (stated.row === "total" || row.id === `${table}/${stated.row}`)
  );
  const label = `Sum of ${stated.quantity} in the guide's ${table} table (${bound})`;
  return explaining(() => {
    const terms = rows.map((row) => amount(row, stated, end) as Explanation);
    const unit = terms[0]?.unit ?? "";
    const sum = sumValues(label, unit, terms);
    if (stated.table === table) return sum;
    return figure(`${label}, all regions`, unit, product, ruleValue(catalog, "regions-in-the-guide"), sum);
  });
}

function amount(row: BillRow, {quantity}: StatedTotal, end: "Low" | "High"): Value {
  const size = fromTable(BILL, row, `${quantity}${end}`) as Explanation;
  if (quantity === "nodes") return size;
  const count = fromTable(BILL, row, `${row.instancesLow === null ? "nodes" : "instances"}${end}`);
  return figure(`${row.component}: total`, size.unit, product, count, size);
}

/**
 * What stands at a path of a plan, over numbers or explanations.
 *
 * @throws Error that names the part of the path that leads nowhere.
 */
export function walk(from: unknown, keys: readonly string[], path: string): unknown {
  let value = from;
  for (let at = 0; at < keys.length; ) {
    const [next, taken] = following(value, keys, at);
    if (next === undefined)
      throw new Error(
        `${path}: ${JSON.stringify(keys[at])} does not exist; use a path into the plan's JSON, such as totals.nodes.plan`
      );
    value = next;
    at += taken;
  }
  return value;
}

/** What the next key leads to, and how many parts of the path it is: names such as m6i.4xlarge have dots in them. */
function following(value: unknown, keys: readonly string[], at: number): readonly [value: unknown, taken: number] {
  let key = keys[at] ?? "";
  for (let end = at + 1; end <= keys.length; end++) {
    const next = step(value, key);
    if (next !== undefined) return [next, end - at];
    key += `.${keys[end]}`;
  }
  return [undefined, 0];
}

/** One step down: a key of an object, an id or else an index in a list, or role and then metric of a target. */
function step(value: unknown, part: string): unknown {
  const key = unescaped(part);
  if (Array.isArray(value)) return namesIn(value).get(key) ?? (/^\d+$/.test(key) ? value[Number(key)] : undefined);
  if (typeof value !== "object" || value === null || isExplanation(value)) return undefined;
  return Object.hasOwn(value, key) ? (value as Record<string, unknown>)[key] : undefined;
}

type Named = Partial<Readonly<Record<"id" | "lineId" | "role" | "metric", string>>>;

/** Ids, or else those of the line of the bill, count before metrics, and metrics before roles; of equal names the first. */
const namesIn = memoize((list: readonly Named[]): Map<string, unknown> => {
  const names = new Map<string, unknown>();
  const add = (key: string | undefined, value: unknown) => {
    if (key !== undefined && !names.has(key)) names.set(key, value);
  };
  for (const entry of list) add(entry.id ?? entry.lineId, entry);
  const targets = list.filter(({metric}) => metric !== undefined);
  if (!targets.length) return names;
  for (const entry of targets) add(entry.metric, entry);
  const ofRole = (role: string | undefined) => targets.filter((other) => other.role === role);
  for (const {role} of targets) add(role, ofRole(role));
  return names;
});

export function isExplanation(value: unknown): value is Explanation {
  return typeof value === "object" && value !== null && "label" in value && "value" in value && "unit" in value;
}
