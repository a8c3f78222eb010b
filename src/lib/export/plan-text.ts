// Formats the report of `headroom plan --format table`.

import {groups} from "d3-array";
import {ADDED_PURCHASE_ID, type Bom, buildBom, costKeys} from "../bom/bom.js";
import {requiredDiskGiB} from "../bom/disk-targets.js";
import {type BomGroup, type BomTotals, describeSizes, groupBom, sumLines} from "../bom/groups.js";
import type {Catalog} from "../catalog/tables.js";
import {roleName} from "../catalog/vocabulary.js";
import {withoutPrice} from "../cost/cost.js";
import {orderableDiskGiB} from "../cost/disk-size.js";
import {checkExistingHostFit, ownHostsWords} from "../cost/existing-hosts.js";
import {regionWords} from "../cost/pricing.js";
import {answerOf, fleetSentence} from "../growth/headline.js";
import {forecastHeadroom} from "../growth/headroom/table.js";
import {findAddedPurchase} from "../growth/money.js";
import type {BillLine} from "../model/bill.js";
import {formatMessage} from "../model/messages.js";
import {describePricing, hasPrice, headline, managersWords, priceWords, spreadWords} from "../plan/headline.js";
import {type QuotaLine, quotaLines} from "../plan/open-quotas.js";
import {hardwareOf, isRunByCloud, type Plan} from "../plan/plan.js";
import {purchaseFor} from "../plan/roll-up.js";
import {canaryOffer, managedOffer, optionalTiers} from "../plan/tiers.js";
import type {FieldKey} from "../scenario/fields.js";
import {formatFlag} from "../scenario/flag-names.js";
import {traitsOf} from "../sizing/base/basis-traits.js";
import type {Limit} from "../sizing/base/limits.js";
import {type Currency, convertAmounts, formatAmount} from "../text/currency.js";
import {
  formatCount,
  formatNumber,
  formatPercent,
  formatShort,
  formatUsdDelta,
  lowerFirst,
  paragraphs
} from "../text/format.js";
import {bulletList, formatTable, keepTogether, section, type TableRow, wrap} from "../text/terminal.js";
import {metricsCompared} from "../whatif/alternatives.js";
import {
  actionPlan,
  CLOSEST_LIMITS_TITLE,
  closestLimitsNotes,
  closestLimitsTable,
  costTable,
  type Forecast,
  forecastWarnings,
  limitName,
  limitStatuses,
  limitTypes,
  noticeList,
  paymentsByYear,
  reserveNow
} from "./terminal-parts.js";

/** These options control how much the terminal report of a plan shows. */
export interface PlanTextOptions {
  /** If true, the report also includes the action plan, per-node sizing, optional tiers, all limits and notes. */
  readonly details?: boolean | undefined;
}

/** This notice says that the plan stays within its limits only with the generated configuration. */
const FLAGS_NEEDED = "flags-needed";

/**
 * Formats the summary, BOM, cost, closest limits and warnings of a plan for a terminal, at most 100 columns wide.
 *
 * @param forecast The growth forecast. If it is omitted, the report covers only the current fleet.
 */
export function planText(plan: Plan, catalog: Catalog, forecast?: Forecast, {details}: PlanTextOptions = {}): string {
  const warnings = plan.notices.filter(({level, code}) => level === "warning" || code === FLAGS_NEEDED);
  const notes = plan.notices.filter((notice) => !warnings.includes(notice));
  const bom = buildBom(plan, {addedPurchase: findAddedPurchase(plan, forecast?.money)});

  return paragraphs(
    wrap(formatSummary(plan, catalog, forecast)),
    bomSection(plan, bom, catalog, forecast),
    costSection(plan, catalog, forecast),
    forecast && closestLimitsSection(forecast, details),
    section(
      "Warnings",
      noticeList([...warnings, ...(forecast ? forecastWarnings(forecast) : [])], bom.currency),
      bulletList(forecast?.notices.map(({message}) => message) ?? [])
    ),
    details
      ? paragraphs(formatDetails(plan, bom, catalog, forecast), section("Notes", noticeList(notes, bom.currency)))
      : formatDetailsHint(notes.length)
  );
}

function formatSummary(plan: Plan, catalog: Catalog, forecast: Forecast | undefined): string {
  if (!forecast) return headline(plan, catalog);
  const {heading, lead} = answerOf(forecast);
  return `${heading} ${lead}`;
}

function formatDetailsHint(noteCount: number): string {
  const last = noteCount ? formatCount(noteCount, "notes") : "cost breakdown";
  return `Add --details for the action plan, per-node sizing, optional tiers, all limits and ${last}.`;
}

function bomSection(plan: Plan, bom: Bom, catalog: Catalog, forecast: Forecast | undefined): string {
  const row = (name: string, sizes: readonly string[], totals: BomTotals) => [
    name,
    sizes.join("\n"),
    ...[totals.vms, totals.vcpu, totals.memoryGiB, totals.diskGiB].map(formatWhole),
    ...costKeys.map((key) => formatCost(totals[key], bom.currency))
  ];
  const groupRow = (group: BomGroup) => row(group.name, group.tier ? describeSizes(group.lines) : [], group);

  const tierGroups = groupBom(bom, "tier");
  const today = tierGroups.filter(({key}) => key !== ADDED_PURCHASE_ID);
  const added = tierGroups.find(({key}) => key === ADDED_PURCHASE_ID);
  const rows = [
    ...today.map(groupRow),
    row("Required today", [], sumLines(today.flatMap(({lines}) => lines))),
    ...(added ? [groupRow(added), row("First order", [], sumLines(bom.lines))] : [])
  ];

  const countHeading = plan.cost && plan.cost.priceBook !== "onprem" ? "COUNT" : "VMs";
  const hardwareHeadings = [countHeading, "vCPU", "RAM\n(GiB)", "DISK\n(GiB)"];
  const servers = hardwareOf(plan).hosts;
  const reserve = forecast && reserveNow(forecast);
  return section(
    `Bill of materials (${managersWords(plan, catalog, traitsOf(plan.scenario).byTier)})`,
    formatTable(["TIER", "SPECIFICATION", ...hardwareHeadings, "UPFRONT", "MONTHLY", "AMORTIZED\nMONTHLY"], rows),
    servers && `Servers required today: ${formatNumber(servers.plan)}`,
    reserve && wrap(reserve)
  );
}

/** Formats a whole number, and leaves zero blank. */
function formatWhole(amount: number): string {
  return amount ? formatNumber(Math.round(amount)) : "";
}

/** Formats an amount that is already in the currency, and leaves zero blank. */
function formatCost(amount: number, currency: Currency): string {
  return amount ? formatAmount(amount, currency) : "";
}

function costSection(plan: Plan, catalog: Catalog, forecast: Forecast | undefined): string {
  if (!plan.cost) return "";

  // The table already gives the amounts and says whether licenses are excluded.
  const table = forecast && costTable(forecast);
  const summary = table && hasPrice(plan.cost) ? describePricing(plan.cost, catalog) : priceWords(plan, catalog);
  return section("Cost (management plane only)", table, summary && wrap(summary));
}

function closestLimitsSection(forecast: Forecast, withNotes = false): string {
  const {rows} = forecastHeadroom(forecast);
  const table = closestLimitsTable(rows, forecast.months.at(-1)?.fleet.date);
  const hasSeveral = (forecast.months[0]?.plan.management.clusters ?? 1) > 1;
  const scope =
    hasSeveral &&
    wrap(
      "Node CPU and memory rows cover all management clusters. Object and VM limits apply to each management cluster."
    );
  return section(CLOSEST_LIMITS_TITLE, table, withNotes ? closestLimitsNotes(rows) : scope);
}

function formatDetails(plan: Plan, bom: Bom, catalog: Catalog, forecast: Forecast | undefined): string {
  const convert = (text: string) => convertAmounts(text, bom.currency);
  const existingHosts = checkExistingHostFit(plan, catalog);
  return paragraphs(
    forecast && section("Forecast", wrap(fleetSentence(forecast.growth, catalog))),
    forecast && actionPlan(forecast),
    existingHosts && section("Existing hosts", wrap(convert(ownHostsWords(existingHosts, catalog)))),
    requirementsSection(plan),
    optionalTiersSection(plan, catalog, bom.currency),
    section("Other options", bulletList(listOtherOptions(plan, catalog).map(convert))),
    costBreakdownSection(plan, bom, catalog),
    forecast && paymentsByYear(forecast),
    limitsSection(plan.limits),
    quotasSection(quotaLines(plan, catalog))
  );
}

function requirementsSection(plan: Plan): string {
  const withUnit = (value: number | null | undefined, unit: string) => (value ? `${formatNumber(value)} ${unit}` : "");
  const lineRow = (line: BillLine) => [
    line.managementCluster ? `${line.component} (${line.managementCluster})` : line.component,
    formatWhole(line.nodes.plan || (line.instances ?? 0)),
    line.vcpu.plan ? formatNumber(line.vcpu.plan) : "",
    withUnit(line.memoryGiB.plan, "GiB"),
    withUnit(line.objectTB?.plan, "TB") || withUnit(orderableDiskGiB(requiredDiskGiB(plan, line.id)), "GiB"),
    line.storageClass ?? "",
    formatWhole(line.iops ?? 0),
    withUnit(line.latencyMs, "ms")
  ];
  const rows = groups(plan.bill, ({region}) => region).flatMap(([region, lines]): TableRow[] => [
    `Region: ${regionWords(region, plan.scenario)}`,
    ...lines.map(lineRow)
  ]);

  const {vcpu, memoryGiB} = plan.totals;
  const isManaged = plan.bill.some((line) => isRunByCloud(line, plan));
  const scope = isManaged ? ", including the managed control plane (not counted in the BOM)" : "";
  return section(
    "Minimum requirements per node or pod",
    formatTable(["COMPONENT", "COUNT", "vCPU", "RAM", "DISK", "DISK TYPE", "MIN. IOPS", "MAX. P99 FSYNC"], rows),
    `Total: ${formatNumber(vcpu.plan)} vCPU, ${formatNumber(memoryGiB.plan)} GiB RAM${scope}`
  );
}

function optionalTiersSection(plan: Plan, catalog: Catalog, currency: Currency): string {
  const tiers = optionalTiers(plan, catalog);
  const rows = tiers.map(({name, added, input}) => [
    name,
    formatMessage(catalog, "added", {...added}),
    added.month === undefined ? "" : convertAmounts(formatUsdDelta(added.month), currency),
    Object.entries(input)
      .map(([key, value]) => keepTogether(formatFlag(key as FieldKey, String(value))))
      .join(" ")
  ]);
  return section(
    "Optional tiers (not included)",
    formatTable(["TIER", "ADDS IN TOTAL", "AMORTIZED\nMONTHLY", "FLAG"], rows),
    bulletList(tiers.map(({name, why}) => `${name}: ${why}`))
  );
}

function listOtherOptions(plan: Plan, catalog: Catalog): string[] {
  if (!plan.cost) return [];
  const managed = managedOffer(plan, catalog);
  const metrics = metricsCompared(plan, catalog);
  const canary = canaryOffer(plan, catalog);
  const change = Math.round(managed?.month ?? 0);
  return [
    managed &&
      formatMessage(catalog, "managed-offer", {
        name: managed.name,
        less: Math.max(0, -change),
        more: Math.max(0, change)
      }),
    metrics && `${metrics} (--managed-metrics true --centralize-metrics false).`,
    canary && `${canary.text} (${formatFlag("upgradeFirst", "canary")}).`
  ].flatMap((option) => option || []);
}

function costBreakdownSection(plan: Plan, {lines, currency}: Bom, catalog: Catalog): string {
  const {cost} = plan;
  if (!cost) return "";

  const components = groups(lines, ({role, component}) => (role ? roleName(role) : component));
  const rows = components.map(([name, componentLines]) => {
    const {upfront, monthly} = sumLines(componentLines);
    const ids = new Set(componentLines.map(({id}) => id));
    const required = plan.bill.filter(({id}) => ids.has(id));
    const {machines, disks} = purchaseFor(plan, required);
    return [name, formatCost(upfront, currency), formatCost(monthly, currency), machines, disks];
  });

  const notes = [
    cost.priceBook === "onprem" && components.length > 1 && formatMessage(catalog, "cost-shares"),
    convertAmounts(spreadWords(plan, catalog), currency),
    formatMessage(catalog, "memo-not-included", {parts: withoutPrice(cost).map(lowerFirst).join("; ")})
  ];
  return section(
    "Cost by component",
    formatTable(["COMPONENT", "UPFRONT", "MONTHLY", "SPECIFICATION", "DISK PER NODE"], rows),
    bulletList(notes.flatMap((note) => note || []))
  );
}

function limitsSection(limits: readonly Limit[]): string {
  const rows = limits.map((limit) => [
    limitName(limit),
    limitTypes[limit.class],
    formatShort(limit.demand),
    `${formatShort(limit.capacity)} ${limit.unit}`,
    formatPercent(limit.utilisation),
    limit.low === limit.high ? "" : `${formatPercent(limit.low)}–${formatPercent(limit.high)}`,
    limit.status === "ok" ? "" : limitStatuses[limit.status],
    limit.needs === null ? "" : formatNumber(limit.needs)
  ]);
  const headings = [
    "LIMIT",
    "TYPE",
    "CURRENT",
    "MAXIMUM",
    "USED",
    "USED\n(RANGE)",
    "STATUS",
    "MGMT CLUSTERS\nREQUIRED"
  ];
  return section("All limits", formatTable(headings, rows));
}

function quotasSection(quotas: readonly QuotaLine[]): string {
  const formatQuota = (amount: number | null | undefined) => (typeof amount === "number" ? formatShort(amount) : "");
  const rows = groups(quotas, ({region}) => region ?? "")
    .sort(([a], [b]) => Number(a !== "") - Number(b !== ""))
    .flatMap(([region, lines]): TableRow[] => [
      ...(region ? [`Region: ${region}`] : []),
      ...lines.map(({id, label, demand, capacity, toDo}) => [
        label,
        id,
        formatQuota(demand),
        formatQuota(capacity),
        toDo
      ])
    ]);
  return section("Provider quotas", formatTable(["QUOTA", "KEY FOR --quota", "REQUIRED", "LIMIT", "ACTION"], rows));
}
