import {commitmentWords} from "../catalog/price-books.js";
import type {Catalog} from "../catalog/tables.js";
import {roles} from "../catalog/vocabulary.js";
import {type Cost, FLEET, inWholeUsd} from "../cost/cost.js";
import {priceDates} from "../cost/notices.js";
import {fleetKinds} from "../cost/pricing.js";
import {hardwareNames} from "../cost/purchase-summary.js";
import {fixedRange, type Range} from "../engine/estimates.js";
import {failureOf} from "../failure/failure.js";
import {failureScopes} from "../failure/losses.js";
import {type FailureRow, minutesWithoutManagement, worstFailure} from "../failure/messages.js";
import type {Ahead} from "../growth/actions.js";
import {type Amount, amounts} from "../growth/inventory.js";
import {type Money, roundDepreciation, tcoLabel} from "../growth/money.js";
import {isDominatedBy, type LayoutOption, layoutsOf, rejectionReason} from "../layout/layouts.js";
import type {Notice} from "../model/bill.js";
import {createNotice} from "../model/messages.js";
import {purchaseRegions} from "../plan/headline.js";
import {hostsOf, type Plan} from "../plan/plan.js";
import {rollUpOfRole} from "../plan/roll-up.js";
import {fields, type ScenarioInput} from "../scenario/fields.js";
import {optionText} from "../scenario/link.js";
import {formatNumber, formatPercent, formatUsd} from "../text/format.js";
import {listed} from "../text/message-template.js";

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
  nodes: {label: "Kubernetes nodes", unit: ""},
  vcpu: {label: "Raw vCPU requirement", unit: ""},
  memoryGiB: {label: "Raw RAM requirement", unit: "GiB"},
  storageGB: {label: "Disk", unit: "GB"},
  objectTB: {label: "Object storage", unit: "TB"},
  usdAtStart: {label: "Upfront (CapEx) for today's fleet", unit: "USD"},
  usdEachMonth: {label: "Monthly (OpEx)", unit: "USD"},
  usdPerMonth: {label: "Amortized monthly", unit: "USD/month"},
  usdTco: {label: "TCO", unit: "USD"},
  usdDepreciation: {label: "TCO: depreciation of existing hosts", unit: "USD"},
  usdInAll: {label: "TCO: total payments", unit: "USD"},
  usdAhead: {label: "Cumulative amortized cost", unit: "USD"},
  clustersDown: {label: "Workload clusters down", unit: ""},
  clustersUnmanaged: {label: "Workload clusters unmanaged", unit: ""},
  recoveryMinutes: {label: "RTO", unit: "min"},
  missingVcpu: {label: "Capacity shortfall", unit: "vCPU"},
  missingUsdPerMonth: {label: "Amortized monthly cost of the shortfall", unit: "USD/month"}
} as const;

export type ComparedFigure = keyof typeof comparedFigures;

type Figures<Of> = {readonly [Figure in ComparedFigure]?: (of: Of) => Range | number | undefined};

const totalFigures: Figures<Plan> = {
  managementClusters: ({management}) => management.clusters,
  hosts: ({bought}) => hostsOf(bought),
  virtualMachines: ({bought}) => bought?.totals.instances,
  virtualVcpu: ({bought}) => bought?.totals.vcpu,
  virtualMemory: ({bought}) => bought?.totals.memoryGiB,
  ...amountFigures(({totals}: Plan) => totals),
  usdPerMonth: ({cost}) => cost?.month,
  usdAtStart: ({cost}) => cost?.upfront,
  usdEachMonth: ({cost}) => cost?.eachMonth
};

const yearFigures: Figures<Compared> = {
  usdInAll: ({money}) => money?.total,
  usdAhead: ({ahead}) => ahead?.outlook.total,
  usdTco: ({money}) => money?.tco,
  usdDepreciation: ({money}) => money?.depreciation
};

const failureFigures: Figures<FailureRow> = {
  clustersDown: ({down}) => down.clusters,
  clustersUnmanaged: ({unmanaged}) => unmanaged.clusters,
  recoveryMinutes(row) {
    const minutes = minutesWithoutManagement(row);
    return minutes && {low: minutes.low, plan: minutes.likely, high: minutes.high};
  },
  missingVcpu: ({missing}) => missing.vcpu,
  missingUsdPerMonth: ({missing}) => missing.month
};

function amountFigures<Of>(
  amountsOf: (of: Of) => {readonly [key in Amount]?: Range | undefined} | undefined
): Figures<Of> {
  return Object.fromEntries(amounts.map((amount) => [amount, (of: Of) => amountsOf(of)?.[amount]]));
}

/** One figure of all plans: low, plan and high of each, and how far each lies from the first; undefined where it has none. */
export interface ComparedRow {
  readonly level: "total" | "role" | "line" | "failure";
  /** What fails, the role or the line of the bill, or a part of the cost beside them; empty for totals. */
  readonly id: string;
  readonly figure: ComparedFigure;
  readonly values: readonly (Range | undefined)[];
  readonly deltas: readonly (number | undefined)[];
}

export function compareAll(compared: readonly Compared[]): ComparedRow[] {
  const plans = compared.map(({plan}) => plan);
  return [...compare(plans), ...rowsOf("total", "", yearFigures, compared), ...compareFailures(compared)];
}

export const compareTotals = (plans: readonly Plan[]) => rowsOf("total", "", totalFigures, plans);

export function compare(plans: readonly Plan[]): ComparedRow[] {
  const ofRoles = [...roles, ...fleetKinds].flatMap((id) => {
    const role = roles.find((one) => one === id);
    const sums = plans.map((plan) => ({...(role && rollUpOfRole(plan, role)), paid: plan.cost?.byRole}));
    return partRows("role", id, sums);
  });
  const ids = new Set([...plans.flatMap(({bill}) => bill.map(({id}) => id)), FLEET]);
  const ofLines = [...ids].flatMap((id) => {
    const lines = plans.map(({bill, cost}) => {
      const {total, nodes, objectTB} = bill.find((line) => line.id === id) ?? {};
      return {...total, nodes, objectTB, paid: cost?.byLine};
    });
    return partRows("line", id, lines);
  });
  return [...compareTotals(plans), ...ofRoles, ...ofLines];
}

type Part = {readonly [key in Amount]?: Range | undefined} & {
  readonly paid: readonly {readonly id: string; readonly month: Range}[] | undefined;
};

function partRows(level: "role" | "line", id: string, parts: readonly Part[]): ComparedRow[] {
  const usdPerMonth = ({paid}: Part) => paid?.find((share) => share.id === id)?.month;
  return rowsOf(level, id, {...amountFigures((part: Part) => part), usdPerMonth}, parts);
}

/** What the worst loss of a site, a management cluster and a region does to each plan. */
export function compareFailures(compared: readonly Compared[]): ComparedRow[] {
  const failures = compared.map(({plan, catalog}) => failureOf(plan, catalog));
  return failureScopes.flatMap((scope) => {
    const worst = failures.map((failure) => worstFailure(failure, scope));
    return rowsOf("failure", scope, failureFigures, worst);
  });
}

/** A row for each figure of which some plan has more than nothing. */
function rowsOf<Of>(level: ComparedRow["level"], id: string, figures: Figures<Of>, all: readonly Of[]): ComparedRow[] {
  return Object.entries(figures).flatMap(([figure, figureOf]) => {
    const values = all.map(figureOf).map((value) => (typeof value === "number" ? fixedRange(value) : value));
    const row = withDeltas({level, id, figure: figure as ComparedFigure, values});
    return values.some((value) => value && value.high > 0) ? [row] : [];
  });
}

/** Without the noise of the binary form of cents. */
function withDeltas(row: Omit<ComparedRow, "deltas">): ComparedRow {
  const base = row.values[0]?.plan ?? 0;
  return {...row, deltas: row.values.map((value) => Math.round(((value?.plan ?? 0) - base) * 1e6) / 1e6)};
}

/** Rows to be read: amounts in whole USD, of which those of the roles add up to their total. */
export function withoutCents(rows: readonly ComparedRow[]): ComparedRow[] {
  const parts = rows.filter(({level, figure}) => level === "role" && figure === "usdPerMonth");
  const exact = (figure: ComparedFigure, index: number) =>
    rows.find((row) => row.figure === figure)?.values[index]?.plan ?? 0;

  const round = (row: ComparedRow, index: number): number => {
    if (row.figure === "usdDepreciation")
      return roundDepreciation({total: exact("usdInAll", index), tco: exact("usdTco", index)});
    const among = parts.includes(row) ? parts : [row];
    return inWholeUsd(among.map(({values}) => values[index]?.plan ?? 0))[among.indexOf(row)] ?? 0;
  };

  return rows.map((row) => {
    if (!isUsd(row.figure)) return row;
    return withDeltas({...row, values: row.values.map((value, index) => value && fixedRange(round(row, index)))});
  });
}

const isUsd = (figure: ComparedFigure): boolean => comparedFigures[figure].unit.startsWith("USD");

/**
 * Returns the totals for display, in whole USD and with the costs in their standard order. The TCO is the only total over
 * the horizon, and is split into depreciation and payments if a plan uses existing hosts.
 */
export function summarizeTotals(compared: readonly Compared[]): ComparedRow[] {
  const rows = [...compareTotals(compared.map(({plan}) => plan)), ...rowsOf("total", "", yearFigures, compared)];
  const hasDepreciation = rows.some(({figure}) => figure === "usdDepreciation");
  const shown = rows.filter(({figure}) => figure !== "usdAhead" && (figure !== "usdInAll" || hasDepreciation));

  const order = Object.keys(comparedFigures);
  return withoutCents(shown).sort((a, b) => order.indexOf(a.figure) - order.indexOf(b.figure));
}

/** Returns the name of the plans' TCO: "3-year TCO", or "TCO (36 / 60 months)" if their horizons differ. */
export function sharedTcoLabel(compared: readonly Pick<Compared, "money">[]): string {
  const horizons = compared.flatMap(({money}) => money?.months ?? []);
  const [first = 0] = horizons;
  return horizons.every((months) => months === first) ? tcoLabel(first) : `TCO (${horizons.join(" / ")} months)`;
}

/** Returns the heading of a row. It includes the unit, except for costs, whose values have a dollar sign. */
export function figureName(figure: ComparedFigure, compared: readonly Pick<Compared, "money">[]): string {
  if (figure === "usdTco") return sharedTcoLabel(compared);
  const {label, unit} = comparedFigures[figure];
  return unit && !isUsd(figure) ? `${label} (${unit})` : label;
}

/** Formats a value of a row: "$1,234" for costs and "1,234" for everything else. */
export function formatFigure(figure: ComparedFigure, value: number): string {
  return isUsd(figure) ? formatUsd(value) : formatNumber(value);
}

/** Formats a change with its sign and as a percentage of the baseline: "+12 (+4%)". Returns "" if there is no change. */
export function deltaText(delta: number, base: number, write: (value: number) => string = formatNumber): string {
  if (write(Math.abs(delta)) === write(0)) return "";
  const sign = delta > 0 ? "+" : "−";
  const share = base > 0 ? ` (${sign}${formatPercent(Math.abs(delta) / base)})` : "";
  return `${sign}${write(Math.abs(delta))}${share}`;
}

/** Says that plans are priced by different books, or by other versions of one: a difference may be one of time. */
export function mixedDates(compared: readonly Compared[], catalog: Catalog): Notice | undefined {
  const priced = compared.flatMap(({name, plan: {cost}}) => (cost ? {name, cost} : []));
  if (new Set(priced.map(({cost}) => `${bookName(cost)} ${cost.bookVersion}`)).size < 2) return undefined;
  const books = priced.map(({name, cost}) => `${name}: ${bookName(cost)}, ${priceDates(cost.lines)}`).join("; ");
  return createNotice(catalog, "mixed-dates/plans", {books});
}

const bookName = ({ownBook, priceBook}: Cost) => ownBook || optionText(fields.priceBook, priceBook);

/** Whose prices a cost is made of, in words; own hardware has no commitment. */
export function pricedBy(cost: Cost): string {
  if (cost.priceBook === "onprem") return bookName(cost);
  return `${bookName(cost)} (${listed(purchaseRegions(cost))}), ${commitmentWords[cost.commitment]}`;
}

/** More options than these are no decision any more. */
const MOST_TO_DECIDE = 3;

/** Layouts that work in the present regions of which none is beaten in cost and in losses, better ones first. */
export function layoutsToDecide(input: ScenarioInput, catalog: Catalog): ScenarioInput[] {
  const options = layoutsOf(input, catalog);
  const others = options.filter(
    ({isCurrent, hypothetical, plan}) => !isCurrent && !hypothetical && !rejectionReason(plan)
  );
  const current = options.find(({isCurrent}) => isCurrent);
  const worth = others.filter((option, index) => {
    const isBeaten = (other: LayoutOption, place: number) =>
      other !== option && isDominatedBy(option, other) && (place < index || !isDominatedBy(other, option));
    return !others.some(isBeaten) && !(current && isDominatedBy(option, current));
  });
  const better = worth.filter((option) => current && isDominatedBy(current, option));
  const chosen = [...new Set([...better, ...worth])].slice(0, MOST_TO_DECIDE - 1);
  return [input, ...chosen.map((option) => named(input, option))];
}

function named({name}: ScenarioInput, {id, input}: LayoutOption): ScenarioInput {
  const end = `, ${optionText(fields.layout, id)}`;
  return name ? {...input, name: name.slice(0, fields.name.most - end.length) + end} : input;
}
