import {commitmentWords} from "../catalog/price-books.js";
import type {Catalog} from "../catalog/tables.js";
import {type Role, roles} from "../catalog/vocabulary.js";
import {FLEET, inWholeUsd} from "../cost/cost.js";
import {hardwareNames} from "../cost/hardware.js";
import {priceDates} from "../cost/notices.js";
import {failureOf} from "../failure/failure.js";
import {failureScopes} from "../failure/losses.js";
import {type FailureRow, minutesWithoutManagement, worstFailure} from "../failure/messages.js";
import type {Money} from "../growth/money.js";
import type {Ahead} from "../growth/outlook.js";
import {faultOf, isNoBetter, type LayoutOption, layoutsOf} from "../layout/layouts.js";
import type {Notice} from "../model/bill.js";
import {fixedRange, type Range} from "../model/estimates.js";
import {notice} from "../model/say.js";
import {purchaseRegions} from "../plan/headline.js";
import {hostsOf, type Plan} from "../plan/plan.js";
import {rollUpOfRole} from "../plan/roll-up.js";
import {type FieldKey, fieldKeys, fields, type Scenario, type ScenarioInput} from "../scenario/fields.js";
import {optionText, shownValue} from "../scenario/link.js";
import {listed} from "../text/fill.js";
import {formatNumber, formatPercent} from "../text/format.js";

export interface Compared {
  readonly name: string;
  readonly plan: Plan;
  /** The tables that it was planned with, its price book among them. */
  readonly catalog: Catalog;
  /** What comes until the day that the scenario names; missing without a number to grow to. */
  readonly ahead?: Ahead;
  readonly money?: Money | undefined;
}

export const comparedFigures = {
  managementClusters: {label: "Management clusters", unit: ""},
  hosts: {label: hardwareNames.hosts, unit: ""},
  virtualMachines: {label: hardwareNames.nodes, unit: ""},
  virtualVcpu: {label: hardwareNames.vcpu, unit: ""},
  virtualMemory: {label: hardwareNames.memoryGiB, unit: "GiB"},
  nodes: {label: "Nodes needed", unit: ""},
  vcpu: {label: "vCPU needed", unit: ""},
  memoryGiB: {label: "Memory needed", unit: "GiB"},
  storageGB: {label: "Block storage", unit: "GB"},
  objectTB: {label: "Object storage", unit: "TB"},
  usdPerMonth: {label: "Cost spread over the years", unit: "USD/month"},
  usdAtStart: {label: "Paid at the start", unit: "USD"},
  usdEachMonth: {label: "Paid each month after", unit: "USD"},
  usdInAll: {label: "Paid in all", unit: "USD"},
  usdAhead: {label: "Spread cost of all months planned", unit: "USD"},
  clustersDown: {label: "Workload clusters that go down", unit: ""},
  clustersUnmanaged: {label: "Workload clusters that cannot be changed", unit: ""},
  recoveryMinutes: {label: "Management restored after", unit: "min"},
  missingVcpu: {label: "Missing capacity", unit: "vCPU"},
  missingUsdPerMonth: {label: "Cost to add it", unit: "USD/month"}
} as const;

export type ComparedFigure = keyof typeof comparedFigures;

/** The totals in their order, each with its place in the plan. */
const totalFigures = {
  managementClusters: {path: "management.clusters", of: ({management}) => only(management.clusters)},
  hosts: {path: "bought.orders.host.count", of: ({bought}) => hostsOf(bought)},
  virtualMachines: {path: "bought.totals.instances", of: ({bought}) => bought?.totals.instances},
  virtualVcpu: {path: "bought.totals.vcpu", of: ({bought}) => bought?.totals.vcpu},
  virtualMemory: {path: "bought.totals.memoryGiB", of: ({bought}) => bought?.totals.memoryGiB},
  nodes: {path: "totals.nodes", of: ({totals}) => totals.nodes},
  vcpu: {path: "totals.vcpu", of: ({totals}) => totals.vcpu},
  memoryGiB: {path: "totals.memoryGiB", of: ({totals}) => totals.memoryGiB},
  storageGB: {path: "totals.storageGB", of: ({totals}) => totals.storageGB},
  objectTB: {path: "totals.objectTB", of: ({totals}) => totals.objectTB},
  usdPerMonth: {path: "cost.month", of: ({cost}) => cost?.month},
  usdAtStart: {path: "cost.upfront", of: ({cost}) => cost?.upfront},
  usdEachMonth: {path: "cost.eachMonth", of: ({cost}) => cost?.eachMonth}
} as const satisfies Partial<
  Record<ComparedFigure, {readonly path: string; readonly of: (plan: Plan) => Range | undefined}>
>;
type TotalFigure = keyof typeof totalFigures;

/** One figure of all plans: low, plan and high of each, and how far each lies from the first; undefined where it has none. */
export interface ComparedRow {
  readonly level: "total" | "role" | "line" | "failure";
  /** What fails, the role or the line of the bill, or a part of the cost beside them; empty for totals. */
  readonly id: string;
  readonly figure: ComparedFigure;
  readonly values: readonly (Range | undefined)[];
  readonly deltas: readonly (number | undefined)[];
}

export function compare(plans: readonly Plan[]): ComparedRow[] {
  return [...compareTotals(plans), ...roleRows(plans), ...lineRows(plans)];
}

export function compareTotals(plans: readonly Plan[]): ComparedRow[] {
  const figures = Object.keys(totalFigures) as TotalFigure[];
  return present(figures.map((figure) => comparedRow("total", "", figure, plans.map(totalFigures[figure].of))));
}

export const partFigures = ["nodes", "vcpu", "memoryGiB", "storageGB", "objectTB", "usdPerMonth"] as const;
type PartFigures = Partial<Record<(typeof partFigures)[number], Range | undefined>>;

function partRows<P>(
  level: "role" | "line",
  id: string,
  plans: readonly P[],
  partOf: (plan: P) => PartFigures
): ComparedRow[] {
  const parts = plans.map(partOf);
  const valuesOf = (figure: (typeof partFigures)[number]) => parts.map((part) => part[figure]);
  return present(partFigures.map((figure) => comparedRow(level, id, figure, valuesOf(figure))));
}

function roleRows(plans: readonly Plan[]): ComparedRow[] {
  const paidFor = ({cost}: Plan, id: Role | "transfer" | "own") => ({
    usdPerMonth: cost?.byRole.find((share) => share.id === id)?.month
  });
  return [
    ...roles.flatMap((role) =>
      partRows("role", role, plans, (plan) => ({...rollUpOfRole(plan, role), ...paidFor(plan, role)}))
    ),
    ...(["transfer", "own"] as const).flatMap((id) => partRows("role", id, plans, (plan) => paidFor(plan, id)))
  ];
}

function lineRows(plans: readonly Plan[]): ComparedRow[] {
  const ids = new Set([...plans.flatMap(({bill}) => bill.map(({id}) => id)), FLEET]);
  const readers = plans.map(({bill, cost}) => {
    const lines = new Map(bill.map((line) => [line.id, line]));
    const paid = new Map(cost?.byLine.map(({id, month}) => [id, month]));
    return (id: string) => {
      const line = lines.get(id);
      return {...line?.total, nodes: line?.nodes, objectTB: line?.objectTB, usdPerMonth: paid.get(id)};
    };
  });
  return [...ids].flatMap((id) => partRows("line", id, readers, (read) => read(id)));
}

function comparedRow(
  level: ComparedRow["level"],
  id: string,
  figure: ComparedFigure,
  values: readonly (Range | undefined)[]
): ComparedRow {
  const base = values[0]?.plan ?? 0;
  // without the noise of the binary form of cents
  const deltas = values.map((value) => Math.round(((value?.plan ?? 0) - base) * 1e6) / 1e6);
  return {level, id, figure, values, deltas};
}

/** The rows in which some plan has more than nothing. */
function present(rows: readonly ComparedRow[]): ComparedRow[] {
  return rows.filter(({values}) => values.some((value) => value !== undefined && value.high > 0));
}

function only(value: number): Range {
  return {low: value, plan: value, high: value};
}

/** What a failure comes to, each by its figure of a comparison and by where it stands in a failure's row. */
const failureFigures = {
  clustersDown: {path: "down.clusters", of: ({down}) => only(down.clusters)},
  clustersUnmanaged: {path: "unmanaged.clusters", of: ({unmanaged}) => only(unmanaged.clusters)},
  recoveryMinutes: {
    path: "recoveryMinutes.likely",
    of: (row) => {
      const minutes = minutesWithoutManagement(row);
      return minutes && {low: minutes.low, plan: minutes.likely, high: minutes.high};
    }
  },
  missingVcpu: {path: "missing.vcpu", of: ({missing}) => only(missing.vcpu)},
  missingUsdPerMonth: {
    path: "missing.month",
    of: ({missing}) => (missing.month === undefined ? undefined : only(missing.month))
  }
} as const satisfies Partial<
  Record<ComparedFigure, {readonly path: string; readonly of: (row: FailureRow) => Range | undefined}>
>;

type FailureFigure = keyof typeof failureFigures;

/** What the worst loss of a site, a management cluster and a region does to each plan, side by side. */
export function compareFailures(compared: readonly Compared[]): ComparedRow[] {
  const failures = compared.map(({plan, catalog}) => failureOf(plan, catalog));
  return failureScopes.flatMap((scope) => {
    const worst = failures.map((failure) => worstFailure(failure, scope));
    const figures = Object.keys(failureFigures) as FailureFigure[];
    return present(
      figures.map((figure) => comparedRow("failure", scope, figure, worst.map(failureFigures[figure].of)))
    );
  });
}

export function compareAll(compared: readonly Compared[]): ComparedRow[] {
  const row = (figure: ComparedFigure, all: readonly (number | undefined)[]) =>
    comparedRow(
      "total",
      "",
      figure,
      all.map((usd) => (usd === undefined ? undefined : fixedRange(usd)))
    );
  const inAll = row(
    "usdInAll",
    compared.map(({money}) => money?.total)
  );
  const spread = row(
    "usdAhead",
    compared.map(({ahead}) => ahead?.outlook.total)
  );
  return [...compare(compared.map(({plan}) => plan)), ...present([inAll, spread]), ...compareFailures(compared)];
}

/** Rows to be read: amounts in whole USD, of which those of the roles add up to their total. */
export function withoutCents(rows: readonly ComparedRow[]): ComparedRow[] {
  const parts = rows.filter(({level, figure}) => level === "role" && figure === "usdPerMonth");
  return rows.map((row) => {
    if (!comparedFigures[row.figure].unit.startsWith("USD")) return row;
    const among = parts.includes(row) ? parts : [row];
    const whole = (index: number) =>
      inWholeUsd(among.map(({values}) => values[index]?.plan ?? 0))[among.indexOf(row)] ?? 0;
    return comparedRow(
      row.level,
      row.id,
      row.figure,
      row.values.map((value, index) => value && only(whole(index)))
    );
  });
}

/** How far a value lies from the base's, with its sign, and in per cent of it: "+12 (+4 %)"; "same" for none. */
export function deltaText(delta: number, base: number, write: (value: number) => string = formatNumber): string {
  if (write(Math.abs(delta)) === write(0)) return "same";
  const sign = delta > 0 ? "+" : "−";
  const share = base > 0 ? ` (${sign}${formatPercent(Math.abs(delta) / base)})` : "";
  return `${sign}${write(Math.abs(delta))}${share}`;
}

/** Fields of machines that a cloud sells; own hardware has none of them. */
const ofClouds: readonly FieldKey[] = ["commitment", "architecture"];
const isVoid = (key: FieldKey, {priceBook}: Scenario) => priceBook === "onprem" && ofClouds.includes(key);

export function differences(scenarios: readonly Scenario[]) {
  const written = (key: FieldKey, scenario: Scenario) =>
    JSON.stringify(isVoid(key, scenario) ? fields[key].default : scenario[key]);
  return inWords(
    fieldKeys.filter((key) => key !== "name" && new Set(scenarios.map((one) => written(key, one))).size > 1),
    scenarios
  );
}

/** Fields with their values in words; nothing is a dash, and what no scenario has is left out. */
export function inWords(keys: readonly FieldKey[], scenarios: readonly Scenario[]) {
  return keys
    .filter((key) => !scenarios.every((scenario) => isVoid(key, scenario)))
    .map((key) => ({
      key,
      label: fields[key].label,
      values: scenarios.map((scenario) => (isVoid(key, scenario) ? "" : shownValue(key, scenario)) || "–")
    }));
}

/** A notice with the plans that it is about, by their index. */
export interface SharedNotice extends Notice {
  readonly of: readonly number[];
}

export function sharedNotices(plans: readonly Pick<Plan, "notices">[]): SharedNotice[] {
  const found = new Map<string, SharedNotice>();
  for (const [index, {notices}] of plans.entries())
    for (const notice of notices) {
      const key = `${notice.code}|${notice.message}`;
      found.set(key, {...notice, of: [...(found.get(key)?.of ?? []), index]});
    }
  return [...found.values()].sort((a, b) => Number(a.level === "info") - Number(b.level === "info"));
}

/** Says that plans are priced by different books, or by other versions of one: a difference may be one of time. */
export function mixedDates(compared: readonly Compared[], catalog: Catalog): Notice | undefined {
  const priced = compared.flatMap(({name, plan}) => (plan.cost ? [{name, ...bookOf(plan.cost)}] : []));
  if (new Set(priced.map(({key}) => key)).size < 2) return undefined;
  const books = priced.map(({name, book, dates}) => `${name}: ${book}, ${dates}`).join("; ");
  return notice(catalog, "mixed-dates/plans", {books});
}

function bookOf(cost: NonNullable<Plan["cost"]>) {
  const book = cost.ownBook || optionText(fields.priceBook, cost.priceBook);
  const dates = priceDates(cost.lines);
  return {book, dates, key: `${book} ${cost.bookVersion}`};
}

/** Whose prices a cost is made of, in words; own hardware has no commitment. */
export function pricedBy(cost: NonNullable<Plan["cost"]>): string {
  const {ownBook, priceBook, commitment} = cost;
  const book = ownBook || optionText(fields.priceBook, priceBook);
  return priceBook === "onprem" ? book : `${book} (${listed(purchaseRegions(cost))}), ${commitmentWords[commitment]}`;
}

/** More options than these are no decision any more. */
const MOST_TO_DECIDE = 3;

/** Layouts that work in the present regions of which none is beaten in cost and in losses, better ones first. */
export function layoutsToDecide(input: ScenarioInput, catalog: Catalog): ScenarioInput[] {
  const options = layoutsOf(input, catalog);
  const others = options.filter(({isCurrent, hypothetical, plan}) => !isCurrent && !hypothetical && !faultOf(plan));
  const current = options.find(({isCurrent}) => isCurrent);
  const worth = others.filter((option, index) => {
    const isBeaten = (other: LayoutOption, place: number) =>
      other !== option && isNoBetter(option, other) && (place < index || !isNoBetter(other, option));
    return !others.some(isBeaten) && !(current && isNoBetter(option, current));
  });
  const better = worth.filter((option) => current && isNoBetter(current, option));
  const chosen = [...new Set([...better, ...worth])].slice(0, MOST_TO_DECIDE - 1);
  return [input, ...chosen.map((option) => named(input, option))];
}

function named({name}: ScenarioInput, {id, input}: LayoutOption): ScenarioInput {
  const end = `, ${optionText(fields.layout, id)}`;
  return name ? {...input, name: name.slice(0, fields.name.most - end.length) + end} : input;
}
