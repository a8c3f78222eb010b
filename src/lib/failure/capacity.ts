import {group} from "d3-array";
import type {Catalog} from "../catalog/tables.js";
import type {Role} from "../catalog/vocabulary.js";
import {addChanges, type MachineChange} from "../cost/purchase-summary.js";
import {cents, fractionOf, product, sumOfCents, sumOver, sumValues} from "../engine/common-formulas.js";
import {figure, fromScenario, numberOf, type Value, withLocation} from "../engine/value.js";
import type {BillLineValues} from "../model/bill.js";
import {isRunByCloud, type PlanValues} from "../plan/plan.js";
import {limitUsed, plainUse} from "../sizing/base/limits.js";
import {sitesOf} from "./losses.js";

export interface HardwareAmounts {
  readonly nodes: Value;
  readonly vcpu: Value;
  readonly memoryGiB: Value;
  /** USD a month to have it at hand before anything fails; undefined without prices. */
  readonly month?: Value;
}

export interface MissingRole extends HardwareAmounts {
  readonly role: Role;
}

/** Hardware of the management that is missing after a failure: a surplus in one role does not make up for another. */
export interface MissingHardware extends HardwareAmounts {
  readonly byRole: readonly MissingRole[];
  /** What that is in a cloud: machines to start, and below 0 those that they replace. None on hosts or without prices. */
  readonly machines: readonly MachineChange[];
}

const units = {nodes: "nodes", vcpu: "vCPU", memoryGiB: "GiB", month: "USD/month"} as const;
type Amount = keyof typeof units;

function amounts(isPriced: boolean, of: (amount: Amount, unit: string) => Value): HardwareAmounts {
  const at = (amount: Amount) => of(amount, units[amount]);
  return {nodes: at("nodes"), vcpu: at("vcpu"), memoryGiB: at("memoryGiB"), ...(isPriced && {month: at("month")})};
}

export function missingInAll(
  byRole: readonly MissingRole[],
  changes: readonly MachineChange[],
  isPriced: boolean
): MissingHardware {
  const total = amounts(isPriced, (amount, unit) => {
    if (!byRole.length) return fromScenario("layout", "No shortfall", unit, 0);
    const each = byRole.map((role) => withLocation(role.role, role[amount] ?? 0));
    return amount === "month"
      ? figure("Total shortfall", unit, sumOfCents, ...each)
      : sumValues("Total shortfall", unit, each);
  });
  return {...total, byRole, machines: addChanges(changes)};
}

/**
 * What is left of a plan falls short by of the plan that has taken over, and what that costs, role by role: so that a
 * layer which the others no longer need pays for nothing.
 *
 * @param lostRegion the region whose servers are gone, where a whole one fails
 */
export function missingAfter(
  isGone: (line: BillLineValues) => boolean,
  before: PlanValues,
  after: PlanValues,
  lostRegion: string | undefined
): MissingHardware {
  const left = before.bill.filter((line) => !isGone(line));
  const isPriced = before.cost !== undefined && after.cost !== undefined;
  const isPaid = hostsSuffice(before, after, lostRegion);
  const byRole = Array.from(
    group(after.bill, ({role}) => role),
    ([role, needed]): MissingRole => {
      const there = left.filter((line) => line.role === role);
      const short = (amount: Amount, unit: string) => {
        if (amount === "month" && isPaid) return fromScenario("priceBook", "Fits on the remaining servers", unit, 0);
        return figure(`Shortfall: ${role}`, unit)`
        max(0, {required}${sumOver(`Required: ${role}`, unit, needed, (line) => amountOf(amount, line, after))}
        − {remaining}${sumOver(`Remaining: ${role}`, unit, there, (line) => amountOf(amount, line, before))})`;
      };
      return {role, ...amounts(isPriced, short)};
    }
  );
  const lacking = new Set(byRole.filter((role) => isShort(role)).map(({role}) => role));
  const changes = (lines: readonly BillLineValues[], plan: PlanValues, sign: number) =>
    lines.flatMap((line) =>
      lacking.has(line.role) ? machinesFor(line, plan, sign * numberOf(amountOf("nodes", line, plan))) : []
    );
  return missingInAll(byRole, [...changes(after.bill, after, 1), ...changes(left, before, -1)], isPriced);
}

/** Whether hardware is missing, and not only money. */
export function isShort({nodes, vcpu, memoryGiB}: HardwareAmounts): boolean {
  return [nodes, vcpu, memoryGiB].some((amount) => numberOf(amount) > 0);
}

/** Whether own hardware carries what takes over without one server more: its cost is shared out anew, and does not rise. */
function hostsSuffice(before: PlanValues, after: PlanValues, lostRegion: string | undefined): boolean {
  const [there, needed] = [before, after].map(({cost}) => cost?.hosts ?? []);
  if (!needed?.length) return false;
  const inRegion = (name: string) => there?.find(({region}) => region === name)?.hosts.plan ?? 0;
  return needed.every(({region, hosts}) => region !== lostRegion && hosts.plan <= inRegion(region));
}

/** What is missing once the nodes of one site are gone: every line can do without one node, and lacks the others. */
export function missingWithSite(region: string, plan: PlanValues, catalog: Catalog): MissingHardware {
  const machines: MachineChange[] = [];
  const lacking = plan.bill.flatMap((line): MissingRole[] => {
    const nodes = amountOf("nodes", line, plan);
    const lost = figure(`Nodes lost beyond N+1: ${line.role}`, "nodes")`
      max(0, ceil({nodes}${nodes} / {zones}${sitesOf(catalog)}) − 1)`;
    if (line.region !== region || numberOf(lost) === 0) return [];
    machines.push(...machinesFor(line, plan, numberOf(lost)));
    const part = (amount: Amount, unit: string) => {
      if (amount === "nodes") return lost;
      const each = figure("Per node", unit, fractionOf, amountOf(amount, line, plan), nodes);
      const missing = `Shortfall: ${line.role}`;
      return amount === "month" ? figure(missing, unit, cents, each, lost) : figure(missing, unit, product, lost, each);
    };
    return [{role: line.role, ...amounts(plan.cost !== undefined, part)}];
  });
  return missingInAll(lacking, machines, plan.cost !== undefined);
}

/** What is bought and paid for a line of the bill; no machine where a cloud runs it, and what it asks for before there are prices. */
function amountOf(amount: Amount, line: BillLineValues, plan: PlanValues): Value {
  const unit = units[amount];
  if (amount === "month")
    return (
      plan.cost?.byLine.find(({id}) => id === line.id)?.month.plan ??
      fromScenario("prices", `No price for ${line.id}`, unit, 0)
    );
  if (isRunByCloud(line, plan)) return fromScenario("managedControlPlane", "Managed by the cloud provider", unit, 0);
  const bought = plan.bought?.lines.find(({lineId}) => lineId === line.id);
  if (amount === "nodes") return (bought?.count ?? line.nodes).plan;
  return bought
    ? figure(`Provisioned ${unit}: ${line.role}`, unit, product, bought.count.plan, bought[amount].plan)
    : line.total[amount].plan;
}

/** A change of so many machines of the type that a line of the bill runs on in a cloud; none on hosts or without prices. */
function machinesFor(line: BillLineValues, plan: PlanValues, added: number): MachineChange[] {
  const machines = plan.bought?.lines.find(({lineId}) => lineId === line.id);
  return !machines || machines.hosts || isRunByCloud(line, plan) ? [] : [{item: machines.item, added}];
}

export type OverLimit = ReturnType<typeof overLimits>[number];

export function overLimits(taken: PlanValues, before: PlanValues) {
  const known = new Set(before.limits.filter(({status}) => status === "over").map(({id}) => id));
  return taken.limits
    .filter((limit) => limit.class !== "policy" && limit.status === "over")
    .map((limit) => ({
      id: limit.id,
      class: limit.class,
      words: limitUsed(plainUse(limit)),
      alreadyOver: known.has(limit.id)
    }));
}
