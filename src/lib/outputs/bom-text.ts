// Formats a plan's hardware for a terminal: its tiers, its servers and its first order. `headroom plan` and
// `headroom bom` share these sections.

import {type Bom, bomCostColumnKeys, buildBom, describeExistingNodes, isFirstOrderLineId} from "../analyses/bom/bom.js";
import {bomCostColumns, bomHardwareColumns} from "../analyses/bom/columns.js";
import {
  type BomGroup,
  type BomTotals,
  describeBomLineSizes,
  describeVmSpecification,
  getMachineNoun,
  groupBom,
  sumBomLines
} from "../analyses/bom/groups.js";
import type {GrowthForecast} from "../analyses/growth/forecast.js";
import {buildOrderBom} from "../analyses/growth/order-bom.js";
import {addsHardware} from "../analyses/growth/orders/item.js";
import {getFirstOrder} from "../analyses/growth/orders/pending.js";
import {isHardwarePurchase, listPurchases} from "../analyses/growth/orders/purchases.js";
import {getOrder} from "../analyses/growth/orders/schedule.js";
import {type Currency, formatCurrencyAmount} from "../common/text/currency.js";
import {formatNumber, joinParagraphs} from "../common/text/format.js";
import {formatBulletList, formatTerminalTable, formatTitledSection, wrapText} from "../common/text/terminal.js";
import type {Catalog} from "../inputs/catalog/tables.js";
import type {ScenarioInput} from "../inputs/scenario/fields.js";
import {getSizingMethodTraits} from "../model/base/basis-traits.js";
import type {BomPlan} from "../model/plan/bom-plan.js";
import {getPurchasedServerCount} from "../model/plan/hardware.js";
import type {Plan} from "../model/plan/plan.js";
import {describeManagementClusters} from "../notices/headline.js";
import {listPlanProblems} from "../notices/problems.js";
import {describeSizedFleet} from "../notices/summary.js";
import {formatFlagsForText} from "./flags-to-add.js";
import {isNarrowTerminal} from "./narrow-terminal.js";
import {formatPurchasesSection} from "./purchases.js";

/** The specification gives the size of the object storage, so it needs no column. */
const hardwareColumns = bomHardwareColumns.filter(({key}) => key !== "objectTB");

/** Formats the report of `headroom bom`: the servers, the tiers and the total cost. */
export function formatBomReport(forecast: GrowthForecast): string {
  const {bomPlan, catalog, growth} = forecast;
  const sizedFor = describeSizedFleet(bomPlan, growth.today);
  const {lines, currency} = buildOrderBom(forecast);
  const {upfront, monthly} = sumBomLines(lines);
  const total = `Total: ${formatCurrencyAmount(upfront, currency)} upfront and ${formatCurrencyAmount(monthly, currency)}/month.`;

  return joinParagraphs(
    sizedFor && wrapText(`${sizedFor}.`),
    formatHardwareSections(bomPlan, catalog, forecast),
    wrapText(`${total} ${listPlanProblems(bomPlan.ordered).find(({code}) => code === "no-price")?.message ?? ""}`)
  );
}

export interface HardwareSectionOptions {
  /** The wrapped paragraphs to print below the tier table. */
  readonly notes?: readonly string[];
  /** Whether to list the licenses that have no price. */
  readonly listsUnpriced?: boolean | undefined;
}

/** Formats the tiers and the purchases. The purchases come first if they include servers. */
export function formatHardwareSections(
  bomPlan: BomPlan,
  catalog: Catalog,
  forecast: GrowthForecast | undefined,
  {notes = [], listsUnpriced}: HardwareSectionOptions = {}
): string {
  const plan = bomPlan.ordered;
  const bom = buildOrderBom({bomPlan, money: forecast?.money});
  const order = forecast && getFirstOrder(forecast);
  const purchases = listPurchases(plan, catalog, order);
  const shown = listsUnpriced ? purchases : purchases.filter(({unitPrice}) => unitPrice !== undefined);
  const clusters = describeManagementClusters(plan, catalog, getSizingMethodTraits(plan.scenario).usesScaleTiers);

  const sections = [
    formatTitledSection(`Bill of materials (${clusters})`, formatTierTable(bom, plan), ...notes),
    formatPurchasesSection(shown, bom.currency, order)
  ];
  return joinParagraphs(...(purchases.some(isHardwarePurchase) ? sections.reverse() : sections));
}

/** Formats one row per tier and their total. In a narrow terminal, the specifications can move below the table. */
function formatTierTable(bom: Bom, plan: Plan): string {
  const isAmortized = bom.lines.some(({amortized, monthly}) => amortized !== monthly);
  const hasRoom = !isNarrowTerminal() || !bom.lines.some(({upfront}) => upfront);
  const row = (name: string, sizes: readonly string[], totals: BomTotals) => [
    name,
    hasRoom ? sizes.join("\n") : "",
    ...listHardwareCells(totals),
    ...bomCostColumnKeys.map((key) =>
      key === "amortized" && !isAmortized ? "" : formatCost(totals[key], bom.currency)
    )
  ];
  const groupRow = (group: BomGroup) => row(group.name, listSizes(group), group);

  const tierGroups = groupBom(bom, "tier");
  const today = tierGroups.filter(({key}) => !isFirstOrderLineId(key));
  const added = tierGroups.filter(({key}) => isFirstOrderLineId(key));
  const isToday = plan.scenario.sizedFor === "today";
  const rows = [
    ...today.map(groupRow),
    row(bom.scope, [], sumBomLines(today.flatMap(({lines}) => lines))),
    ...(added.length
      ? [
          ...added.map(groupRow),
          row(isToday ? "First order" : "To pay", [], {...sumBomLines([]), upfront: sumBomLines(bom.lines).upfront})
        ]
      : [])
  ];

  const costHeadings = bomCostColumns.map(({heading}) => toTerminalHeading(heading));
  const table = formatTerminalTable([...listHardwareHeadings(bom, plan), ...costHeadings], rows);
  if (hasRoom) return table;

  const sizes = tierGroups.filter(({tier}) => tier).map((group) => `${group.name}: ${listSizes(group).join("; ")}`);
  return `${table}\n${formatBulletList(sizes)}`;
}

/** Returns the plan of the first order if the BOM is sized for today and has other hardware, or else `undefined`. */
export function findDifferentFirstOrder(forecast: GrowthForecast): Plan | undefined {
  const {ordered} = forecast.bomPlan;
  const first = forecast.periods[0]?.plan;
  if (!first || ordered.scenario.sizedFor !== "today" || !getOrder(forecast, 0).some(addsHardware)) return undefined;
  return identifyHardware(first) === identifyHardware(ordered) ? undefined : first;
}

/** Returns a key that is the same for two plans with the same node pools, buckets and number of new servers. */
function identifyHardware(plan: Plan): string {
  const pools = buildBom(plan).lines.filter(({tier}) => tier);
  return JSON.stringify([
    getPurchasedServerCount(plan.provisioned)?.plan,
    pools.map((line) => [line.id, line.quantity, describeVmSpecification(line)])
  ]);
}

/**
 * Says that a BOM for today's fleet is not the hardware to order. Returns "" if it is.
 *
 * @param given The settings that are already on the command line.
 */
export function formatFirstOrderNote(forecast: GrowthForecast, given: ScenarioInput): string {
  if (!findDifferentFirstOrder(forecast)) return "";
  return wrapText(describeTodaysBom(formatFlagsForText({sizedFor: "first-order"}, given)));
}

export const describeTodaysBom = (flags: string): string =>
  `This is the hardware for today's fleet. The first order differs, because it also covers growth. To print it, add ${flags}.`;

function listSizes({tier, lines}: BomGroup): string[] {
  return tier ? [...describeBomLineSizes(lines), describeExistingNodes(lines)].filter(Boolean) : [];
}

function listHardwareHeadings({lines}: Bom, {cost}: Plan): string[] {
  const count = (cost && cost.priceBook !== "onprem") || getMachineNoun(lines) !== "VM" ? "COUNT" : "VMs";
  const headings = hardwareColumns.map(({key, heading}) => (key === "vms" ? count : toTerminalHeading(heading)));
  return ["TIER", "SPECIFICATION", ...headings];
}

const listHardwareCells = (totals: BomTotals): string[] => hardwareColumns.map(({key}) => formatWhole(totals[key]));

/** Puts each word of a heading on a line of its own, in capitals unless it is a unit such as "vCPU" or "(GiB)". */
const toTerminalHeading = (heading: string): string =>
  heading.replace(/\b[A-Z]?[a-z]+\b/g, (word) => word.toUpperCase()).replaceAll(" ", "\n");

/** Rounds an amount to an integer and formats it. Returns "" for 0. */
export function formatWhole(amount: number): string {
  return amount ? formatNumber(Math.round(amount)) : "";
}

/** Formats an amount that is already converted to `currency`, or returns "" for zero. */
export function formatCost(amount: number, currency: Currency): string {
  return amount ? formatCurrencyAmount(amount, currency) : "";
}
