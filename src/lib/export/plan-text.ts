/** Formats the report of `headroom plan --format table`. */

import {groups, sum} from "d3-array";
import type {Catalog} from "../catalog/tables.js";
import {withoutPrice} from "../cost/cost.js";
import type {BoughtLine} from "../cost/hardware.js";
import {ownHostsOf, ownHostsWords} from "../cost/own-hosts.js";
import {regionWords} from "../cost/pricing.js";
import {answerOf, fleetSentence} from "../growth/headline.js";
import {paidParts} from "../growth/money.js";
import {roomAhead} from "../growth/room.js";
import {type BillLine, linesWhere} from "../model/bill.js";
import {say} from "../model/say.js";
import {headline, managersWords, priceWords, spreadWords} from "../plan/headline.js";
import {type QuotaLine, quotaLines} from "../plan/open-quotas.js";
import {hardwareOf, isRunByCloud, type Plan} from "../plan/plan.js";
import {purchaseFor, type RollUp, rollUpByGroup, rollUpByRole} from "../plan/roll-up.js";
import {canaryOffer, managedOffer, optionalTiers} from "../plan/tiers.js";
import type {FieldKey} from "../scenario/fields.js";
import {formatFlag} from "../scenario/flag-names.js";
import {traitsOf} from "../sizing/basis-traits.js";
import type {Limit} from "../sizing/limits.js";
import {
  formatCount,
  formatNumber,
  formatPercent,
  formatShort,
  formatUsd,
  formatUsdDelta,
  lowerFirst,
  paragraphs,
  upperFirst
} from "../text/format.js";
import {bulletList, formatTable, keepTogether, section, type TableRow, wrap} from "../text/terminal.js";
import {metricsCompared} from "../whatif/alternatives.js";
import {
  actionPlan,
  closestLimitsNotes,
  closestLimitsTable,
  costTable,
  type Forecast,
  forecastWarnings,
  formatHardware,
  limitName,
  limitStatuses,
  limitTypes,
  noticeList,
  paymentsByYear,
  reserveNow
} from "./terminal-parts.js";

export interface PlanTextOptions {
  /** Whether to append everything that the summary leaves out. */
  readonly details?: boolean | undefined;
}

/** The code of the notice that the plan stays within its limits only with the generated configuration. */
const FLAGS_NEEDED = "flags-needed";

/**
 * Returns the answer, BOM, cost, closest limits and warnings of a plan, at most 100 columns wide.
 *
 * @param forecast Without it, the report covers only the current fleet.
 */
export function planText(plan: Plan, catalog: Catalog, forecast?: Forecast, {details}: PlanTextOptions = {}): string {
  const warnings = plan.notices.filter(({level, code}) => level === "warning" || code === FLAGS_NEEDED);
  const notes = plan.notices.filter((notice) => !warnings.includes(notice));

  return paragraphs(
    wrap(answerText(plan, catalog, forecast)),
    bomSection(plan, catalog, forecast),
    costSection(plan, catalog, forecast),
    forecast && closestLimitsSection(forecast, details),
    section(
      "Warnings",
      noticeList([...warnings, ...(forecast ? forecastWarnings(forecast) : [])]),
      bulletList(forecast?.notices.map(({message}) => message) ?? [])
    ),
    details
      ? paragraphs(detailsText(plan, catalog, forecast), section("Notes", noticeList(notes)))
      : detailsHint(notes.length)
  );
}

function answerText(plan: Plan, catalog: Catalog, forecast: Forecast | undefined): string {
  if (!forecast) return headline(plan, catalog);
  const {heading, lead} = answerOf(forecast);
  return `${heading} ${lead}`;
}

function detailsHint(noteCount: number): string {
  const last = noteCount ? formatCount(noteCount, "notes") : "cost breakdown";
  return `Add --details for the action plan, per-node sizing, optional tiers, all limits and ${last}.`;
}

function bomSection(plan: Plan, catalog: Catalog, forecast: Forecast | undefined): string {
  const {nodes, vcpu, memoryGiB, storageGB, hosts} = hardwareOf(plan);
  const tiers = rollUpByGroup(plan).filter(({lines}) => lines > 0);
  const total = [formatAmount(nodes.plan), "", ...[vcpu, memoryGiB, storageGB].map((one) => formatAmount(one.plan))];
  const countHeading = plan.cost && plan.cost.priceBook !== "onprem" ? "INSTANCES" : "VMs";
  const table = formatTable(
    ["TIER", countHeading, "SIZE", "vCPU", "RAM (GiB)", "DISK (GB)"],
    [...tiers.map((tier) => tierRow(tier, plan)), ["Required today", ...total]]
  );

  const reserve = forecast && reserveNow(forecast);
  return section(
    `Bill of materials (${managersWords(plan, catalog, traitsOf(plan.scenario).byTier)})`,
    table,
    hosts && `Servers required today: ${formatNumber(hosts.plan)}`,
    reserve && wrap(reserve)
  );
}

/** Formats a whole amount, and leaves zero blank. */
function formatAmount(amount: number): string {
  return amount ? formatNumber(Math.round(amount)) : "";
}

function tierRow(tier: RollUp, plan: Plan): string[] {
  const {vcpu, memoryGiB, storageGB} = tier.bought ?? tier;
  const count = tier.bought?.instances ?? tier.nodes;
  const amounts = [vcpu, memoryGiB, storageGB].map((amount) => formatAmount(amount.plan));
  return [tier.name, formatAmount(count.plan), describeSizes(tier, plan), ...amounts];
}

/** Returns the VM sizes or instance types of a tier, one per line, with their counts if there are several. */
function describeSizes(tier: RollUp, plan: Plan): string {
  const lines = linesWhere(plan.bill, tier.condition);
  const ids = new Set(lines.map(({id}) => id));
  const bought = plan.bought?.lines.filter(({lineId}) => ids.has(lineId)) ?? [];
  const sizeOf = ({hosts, item, vcpu, memoryGiB}: BoughtLine) =>
    hosts ? `${formatNumber(vcpu.plan)} vCPU / ${formatNumber(memoryGiB.plan)} GiB` : item;
  const sizes = groups(bought, sizeOf).map(([size, alike], _, all) =>
    all.length === 1 ? size : `${formatNumber(sum(alike, ({count}) => count.plan))} × ${size}`
  );

  return [
    ...sizes,
    tier.objectTB.plan > 0 && `${formatNumber(tier.objectTB.plan)} TB`,
    lines.some((line) => isRunByCloud(line, plan)) && "Managed by the cloud provider",
    plan.cost?.unpriced.some(({lineId}) => ids.has(lineId)) && "Unpriced items are not counted"
  ]
    .filter(Boolean)
    .join("\n");
}

function costSection(plan: Plan, catalog: Catalog, forecast: Forecast | undefined): string {
  if (!plan.cost) return "";
  const summary = wrap(priceWords(plan, catalog, forecast?.money));
  return section("Cost (management plane only)", forecast && costTable(forecast), summary);
}

function closestLimitsSection(forecast: Forecast, withNotes = false): string {
  const {rows} = roomAhead(forecast);
  const table = closestLimitsTable(rows, forecast.months.at(-1)?.fleet.date);
  return section("Closest limits (assuming no added capacity)", table, withNotes && closestLimitsNotes(rows));
}

function detailsText(plan: Plan, catalog: Catalog, forecast: Forecast | undefined): string {
  const existingHosts = ownHostsOf(plan, catalog);
  return paragraphs(
    forecast && section("Forecast", wrap(fleetSentence(forecast.growth, catalog))),
    forecast && actionPlan(forecast),
    existingHosts && section("Existing hosts", wrap(ownHostsWords(existingHosts, catalog))),
    requirementsSection(plan),
    optionalTiersSection(plan, catalog),
    section("Other options", bulletList(otherOptions(plan, catalog))),
    costBreakdownSection(plan, catalog, forecast),
    forecast && paymentsByYear(forecast),
    limitsSection(plan.limits),
    quotasSection(quotaLines(plan, catalog))
  );
}

function requirementsSection(plan: Plan): string {
  const withUnit = (value: number | null | undefined, unit: string) => (value ? `${formatNumber(value)} ${unit}` : "");
  const lineRow = (line: BillLine) => [
    line.id,
    formatAmount(line.nodes.plan || (line.instances ?? 0)),
    line.vcpu.plan ? formatNumber(line.vcpu.plan) : "",
    withUnit(line.memoryGiB.plan, "GiB"),
    withUnit(line.objectTB?.plan, "TB") || withUnit(line.storageGB.plan, "GB"),
    line.storageClass ?? "",
    formatAmount(line.iops ?? 0),
    withUnit(line.latencyMs, "ms")
  ];
  const rows = groups(plan.bill, ({region}) => region).flatMap(([region, lines]): TableRow[] => [
    `Region: ${regionWords(region, plan.scenario)}`,
    ...lines.map(lineRow)
  ]);

  const {vcpu, memoryGiB, storageGB, objectTB} = plan.totals;
  const total = {vcpu: vcpu.plan, memoryGiB: memoryGiB.plan, storageGB: storageGB.plan, objectTB: objectTB.plan};
  return section(
    "Requirements per node or pod (before rounding up to available sizes)",
    formatTable(["COMPONENT", "COUNT", "vCPU", "RAM", "DISK", "DISK TYPE", "MIN. IOPS", "MAX. P99 FSYNC"], rows),
    wrap(`Total: ${formatHardware(total)}`)
  );
}

function optionalTiersSection(plan: Plan, catalog: Catalog): string {
  const tiers = optionalTiers(plan, catalog);
  const rows = tiers.map(({name, added, input}) => [
    name,
    say(catalog, "added", {...added}),
    added.month === undefined ? "" : formatUsdDelta(added.month),
    Object.entries(input)
      .map(([key, value]) => keepTogether(formatFlag(key as FieldKey, String(value))))
      .join(" ")
  ]);
  return section(
    "Optional tiers (not included)",
    formatTable(["TIER", "ADDS", "AMORTIZED\nMONTHLY", "FLAG"], rows),
    bulletList(tiers.map(({name, why}) => `${name}: ${why}`))
  );
}

function otherOptions(plan: Plan, catalog: Catalog): string[] {
  if (!plan.cost) return [];
  const managed = managedOffer(plan, catalog);
  const metrics = metricsCompared(plan, catalog);
  const canary = canaryOffer(plan, catalog);
  const change = Math.round(managed?.month ?? 0);
  return [
    managed &&
      say(catalog, "managed-offer", {name: managed.name, less: Math.max(0, -change), more: Math.max(0, change)}),
    metrics && `${metrics} (--managed-metrics true --centralize-metrics false).`,
    canary && `${canary.text} (--upgrade-first canary).`
  ].flatMap((option) => option || []);
}

function costBreakdownSection(plan: Plan, catalog: Catalog, forecast: Forecast | undefined): string {
  const {cost} = plan;
  if (!cost) return "";

  const roles = rollUpByRole(plan);
  const rows = paidParts(plan, roles, forecast?.money).map(({name, usd}, index) => {
    const role = roles[index];
    const {machines, disks} = purchaseFor(plan, role ? linesWhere(plan.bill, role.condition) : []);
    const label = name.startsWith("etcd") ? name : upperFirst(name);
    return [label, ...usd.map((amount) => (amount ? formatUsd(amount) : "")), machines, disks];
  });

  const notes = [
    cost.priceBook === "onprem" && roles.length > 1 && say(catalog, "cost-shares"),
    spreadWords(plan, catalog),
    say(catalog, "memo-not-included", {parts: withoutPrice(cost).map(lowerFirst).join("; ")})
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
  const headings = ["LIMIT", "TYPE", "CURRENT", "MAXIMUM", "USED", "RANGE", "STATUS", "MGMT CLUSTERS\nREQUIRED"];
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
  return section("Provider quotas", formatTable(["QUOTA", "ID", "REQUIRED", "LIMIT", "ACTION"], rows));
}
