// Formats the report of `headroom plan --format table`.

import {groups} from "d3-array";
import type {Bom} from "../analyses/bom/bom.js";
import {getDiskSizeGiB} from "../analyses/bom/disk-targets.js";
import {describeEndpointCost} from "../analyses/bom/endpoints.js";
import {sumBomLines} from "../analyses/bom/groups.js";
import {describeTiersOmittedByInstaller} from "../analyses/bom/installer-support.js";
import {listMetricsPoolNotes} from "../analyses/bom/metrics-notes.js";
import {describeEtcdDiskTargets, describePrerequisites} from "../analyses/bom/prerequisites.js";
import {describeEditionRemedy, findEditionExcess} from "../analyses/compare/guide/edition.js";
import {describeGuideGap} from "../analyses/compare/guide/gap.js";
import {stateBiggestRisk} from "../analyses/decision/caveats.js";
import {findForecastMisses, findRequirementMisses, listBomLoads} from "../analyses/designs/assessment/requirements.js";
import {createFleet} from "../analyses/designs/candidates/settings.js";
import {offerBucketReplica} from "../analyses/designs/offers/bucket-replica.js";
import {offerCanary, offerOtherMetricsStore, priceTier} from "../analyses/designs/offers/components.js";
import {priceOffer} from "../analyses/designs/offers/offer.js";
import {offerTransferSaving} from "../analyses/designs/offers/transfer-saving.js";
import {forecastRemainingCapacity} from "../analyses/growth/capacity-table.js";
import type {GrowthForecast} from "../analyses/growth/forecast.js";
import {describeCapacity, describeSupportedFleet, formatForecastSummaryParagraph} from "../analyses/growth/headline.js";
import {describeLateDelivery} from "../analyses/growth/late-delivery.js";
import {describeNextOrder, describeOrders} from "../analyses/growth/next-order.js";
import {describeServerWithoutLicense} from "../analyses/growth/nominal-license.js";
import {buildOrderBom} from "../analyses/growth/order-bom.js";
import {getBomRunway, getPoolCapacity, getRunway} from "../analyses/growth/runway.js";
import {describeChangeSinceApproval} from "../analyses/growth/since-approval.js";
import {
  findPoolCapacity,
  formatPoolCapacity,
  getPoolKey,
  listPoolRows,
  type NodeUtilization
} from "../analyses/hardware/pool-rows.js";
import {type Currency, convertDollarAmountsInText, getDisplayCurrency} from "../common/text/currency.js";
import {
  formatCount,
  formatNumber,
  formatPercent,
  formatToAboutThreeDigits,
  joinParagraphs,
  lowerFirst
} from "../common/text/format.js";
import {
  formatBulletList,
  formatTerminalTable,
  formatTitledSection,
  type TerminalTableRow,
  wrapText
} from "../common/text/terminal.js";
import {formatMessage} from "../inputs/catalog/messages.js";
import type {Catalog} from "../inputs/catalog/tables.js";
import {getBomRoleDisplayName} from "../inputs/catalog/vocabulary.js";
import type {ScenarioInput} from "../inputs/scenario/fields.js";
import {describeOverrides} from "../inputs/scenario/overrides/describe.js";
import {usesBareMetalNodes} from "../inputs/scenario/scenario.js";
import type {Notice} from "../model/base/bill.js";
import {getNodeOrInstanceCount, type PlanBomLine} from "../model/base/bill.js";
import {findMachines} from "../model/cost/bom-costs.js";
import {paysChargebackRates} from "../model/cost/chargeback-rates.js";
import {listOmittedCostNames} from "../model/cost/cost.js";
import {formatBomRegion} from "../model/cost/pricing.js";
import type {BomPlan} from "../model/plan/bom-plan.js";
import {isProvidedByManagedService} from "../model/plan/hardware.js";
import type {Plan} from "../model/plan/plan.js";
import {describePurchasedMachinesAndDisks} from "../model/plan/roll-up.js";
import {checkExistingHostCapacity, describeExistingHostCapacityCheck} from "../notices/existing-host-fit.js";
import {
  describeAmortizedCost,
  describePaymentTermsAndPriceCaveats,
  describePlanCost,
  hasAnyPricedItem
} from "../notices/headline.js";
import {buildQuotaTableRows, type QuotaTableRow} from "../notices/open-quotas.js";
import {listNotices} from "../notices/plan-notices.js";
import {describeWorstProblem} from "../notices/problems.js";
import {describeManagementClusterCount, describeSizedFleet} from "../notices/summary.js";
import {describeHardwareChange, listDisabledOptionalBomTiers} from "../notices/tiers.js";
import {formatAssumptionsSection} from "./assumptions-text.js";
import {formatCost, formatFirstOrderNote, formatHardwareSections, formatWhole} from "./bom-text.js";
import {formatMissedRequirements} from "./designs.js";
import {formatFlagsForText} from "./flags-to-add.js";
import {formatManagementSection} from "./management-text.js";
import {
  FIRST_BOTTLENECKS_TITLE,
  formatActionPlanSection,
  formatCapacityLimitName,
  formatCostSummaryTable,
  formatFirstBottlenecksNotes,
  formatFirstBottlenecksTable,
  formatHardwareToReserveNow,
  formatNoticeList,
  formatPaymentsByYear,
  type GrowthForecastWithP90Budget,
  getCostTitle,
  listForecastWarnings,
  terminalLimitSeverityLabels,
  terminalLimitStatusLabels
} from "./terminal-sections.js";
import {formatValuesSection} from "./values.js";

/** Options for how much the terminal report of a plan shows. */
export interface PlanReportOptions {
  /** Whether to add the action plan, per-node sizing, optional BOM tiers, all capacity limits and notes. */
  readonly details?: boolean | undefined;
  /** The settings that are already on the command line, which the suggested flags may have to replace. */
  readonly given?: ScenarioInput;
}

/** The code of the notice that the plan requires tuned controller flags. The report lists it with the warnings. */
const FLAGS_NEEDED = "flags-needed";

/**
 * Formats a plan's headline, BOM, cost, next order and warnings for a terminal.
 *
 * @param forecast The growth forecast. If it is omitted, the report covers only the current fleet.
 */
export function formatPlanReport(
  bomPlan: BomPlan,
  catalog: Catalog,
  forecast?: GrowthForecastWithP90Budget,
  {details, given = {}}: PlanReportOptions = {}
): string {
  const plan = bomPlan.ordered;
  const warnings = listNotices(plan).filter(({level, code}) => level === "warning" || code === FLAGS_NEEDED);
  // The guide's tiers already leave room for growth, so it is compared with today's fleet.
  const isGuideNote = ({code}: Notice) => code === "guide-above-demand";
  const notes = [
    ...listNotices(plan).filter((notice) => !warnings.includes(notice) && !isGuideNote(notice)),
    ...listNotices(bomPlan.today)
      .filter(isGuideNote)
      .map((notice) => ({...notice, message: describeGuideGap(bomPlan, catalog) || notice.message}))
  ];
  const later = (forecast ? listForecastWarnings(forecast) : []).filter(({code}) =>
    warnings.every((warning) => warning.code !== code)
  );
  const bom = buildOrderBom({bomPlan, money: forecast?.money});
  const reserve = forecast && formatHardwareToReserveNow(forecast);
  const otherServer = forecast && describeServerWithoutLicense(forecast, catalog);
  const bomNotes = [
    reserve ? wrapText(reserve) : "",
    otherServer ? wrapText(convertDollarAmountsInText(otherServer, bom.currency)) : "",
    ...(details ? listBomNotes(bomPlan, bom, catalog, forecast?.growth.today) : [])
  ];

  return joinParagraphs(
    formatMissedRequirements(
      forecast ? findForecastMisses(forecast) : findRequirementMisses(listBomLoads(bomPlan), catalog),
      bom.currency
    ),
    wrapText(formatHeadline(bomPlan, catalog, forecast)),
    formatTitledSection(
      "Overrides",
      formatBulletList(describeOverrides(plan.scenario, catalog).map(({label, value}) => `${label}: ${value}`))
    ),
    formatManagementSection(bomPlan, catalog, forecast?.growth.today, given),
    formatHardwareSections(bomPlan, catalog, forecast, {notes: bomNotes, listsUnpriced: details}),
    costSection(plan, catalog, forecast, given),
    forecast && formatValuesSection(forecast),
    forecast && formatAssumptionsSection(forecast),
    forecast && riskSection(forecast, given),
    forecast && nextOrderSection(forecast),
    forecast && formatFirstOrderNote(forecast, given),
    forecast && details && closestLimitsSection(forecast),
    formatTitledSection(
      "Warnings",
      formatNoticeList([...warnings, ...later], bom.currency),
      formatBulletList(forecast?.notices.map(({message}) => message) ?? [])
    ),
    details
      ? joinParagraphs(
          formatDetails(bomPlan, bom, catalog, given, forecast),
          formatTitledSection("Notes", formatNoticeList(notes, bom.currency))
        )
      : formatDetailsHint(notes.length)
  );
}

/** Returns the Overview's headline, followed by the reason if the plan cannot be built or exceeds a limit. */
function formatHeadline(bomPlan: BomPlan, _catalog: Catalog, forecast: GrowthForecast | undefined): string {
  const hasOwned = forecast && (forecast.installed.length || bomPlan.inputs.approved);
  const heading = hasOwned ? describeOrders(forecast) : describeManagementClusterCount(bomPlan);
  const sizedFor = forecast && describeSizedFleet(bomPlan, forecast.growth.today);
  return [
    `${heading}.`,
    sizedFor && `${sizedFor}.`,
    describeWorstProblem(bomPlan.ordered),
    forecast && describeChangeSinceApproval(forecast)
  ]
    .filter(Boolean)
    .join(" ");
}

/** The headline already states a blocker. */
function riskSection(forecast: GrowthForecast, given: ScenarioInput): string {
  const risk = stateBiggestRisk(forecast);
  if (!risk || risk.kind === "blocker") return "";
  const flags = risk.remedy ? ` Add ${formatFlagsForText(risk.remedy.changes, given)}.` : "";
  return formatTitledSection("Biggest risk", wrapText(risk.text + flags));
}

/** The capacity is the BOM's. What the user has, or the first order of a BOM for today's fleet, can have another. */
function nextOrderSection(forecast: GrowthForecast): string {
  const runway = getBomRunway(forecast);
  const differs = runway.initial.within().clusters !== getRunway(forecast).initial.within().clusters;
  const capacity = [describeCapacity(forecast, runway), differs && describeSupportedFleet(forecast)];
  return formatTitledSection(
    "Next order",
    wrapText(`${describeNextOrder(forecast)}. ${describeLateDelivery(forecast)}`.trim()),
    wrapText(
      convertDollarAmountsInText(capacity.filter(Boolean).join(" "), getDisplayCurrency(forecast.current.scenario))
    )
  );
}

function formatDetailsHint(noteCount: number): string {
  const last = noteCount ? formatCount(noteCount, "notes") : "cost breakdown";
  return [
    wrapText(`Add --details for licenses, prerequisites, limits, the action plan, optional tiers and ${last}.`),
    'Run "headroom designs" for other designs and ways to save.'
  ].join("\n");
}

/** Formats what --details adds below the BOM table. */
function listBomNotes(bomPlan: BomPlan, bom: Bom, catalog: Catalog, today: string | undefined): string[] {
  const plan = bomPlan.ordered;
  return [
    wrapText(`${describePrerequisites(plan)} ${describeEtcdDiskTargets(plan)}`.trim()),
    wrapText(describeTiersOmittedByInstaller(bom.lines, plan.scenario)),
    wrapText(describeEditionLimit(bomPlan, catalog, today))
  ];
}

function costSection(
  plan: Plan,
  catalog: Catalog,
  forecast: GrowthForecastWithP90Budget | undefined,
  given: ScenarioInput
): string {
  if (!plan.cost) return "";

  // The table already gives the amounts and says whether licenses are excluded.
  const table = forecast && formatCostSummaryTable(forecast);
  const summary =
    table && hasAnyPricedItem(plan.cost)
      ? describePaymentTermsAndPriceCaveats(plan.cost, catalog)
      : describePlanCost(plan, catalog);
  return formatTitledSection(
    getCostTitle(plan.scenario),
    table,
    summary && wrapText(summary),
    forecast && formatTransferSaving(forecast, given)
  );
}

function formatTransferSaving({bomPlan: {inputs}, catalog, growth}: GrowthForecast, given: ScenarioInput): string {
  const offer = offerTransferSaving(createFleet(inputs, catalog, growth.today));
  if (!offer) return "";
  const note = convertDollarAmountsInText(offer.note, getDisplayCurrency(inputs));
  return wrapText(`${offer.label} ${note}. Add ${formatFlagsForText(offer.changes, given)}.`);
}

function closestLimitsSection(forecast: GrowthForecastWithP90Budget): string {
  const {rows} = forecastRemainingCapacity(forecast, getBomRunway(forecast));
  const table = formatFirstBottlenecksTable(rows, forecast.months.at(-1)?.fleet.date);
  return formatTitledSection(FIRST_BOTTLENECKS_TITLE, table, formatFirstBottlenecksNotes(rows));
}

function formatDetails(
  bomPlan: BomPlan,
  bom: Bom,
  catalog: Catalog,
  given: ScenarioInput,
  forecast: GrowthForecastWithP90Budget | undefined
): string {
  const plan = bomPlan.ordered;
  const convert = (text: string) => convertDollarAmountsInText(text, bom.currency);
  const existingHosts = checkExistingHostCapacity(plan, catalog);
  return joinParagraphs(
    forecast && formatTitledSection("Forecast", wrapText(formatForecastSummaryParagraph(forecast, catalog))),
    forecast && formatActionPlanSection(forecast),
    existingHosts &&
      formatTitledSection(
        "Existing hosts",
        wrapText(convert(describeExistingHostCapacityCheck(existingHosts, plan, catalog)))
      ),
    requirementsSection(plan),
    optionalTiersSection(bomPlan, catalog, bom.currency, given, forecast),
    forecast &&
      formatTitledSection(
        "Other options",
        formatBulletList(listOtherOptions(bomPlan, catalog, forecast.growth.today, given).map(convert))
      ),
    costBreakdownSection(plan, bom, catalog),
    forecast && formatPaymentsByYear(forecast),
    nodeUtilizationSection(bomPlan, catalog),
    limitsSection(plan),
    quotasSection(buildQuotaTableRows(plan, catalog))
  );
}

function requirementsSection(plan: Plan): string {
  const withUnit = (value: number | null | undefined, unit: string) => (value ? `${formatNumber(value)} ${unit}` : "");
  // A node that is too large for one machine is split, and so is its disk.
  const countParts = (line: PlanBomLine) =>
    (findMachines(plan, line.id)?.count.plan ?? 0) / getNodeOrInstanceCount(line).plan;
  const lineRow = (line: PlanBomLine) => [
    line.managementCluster ? `${line.component} (${line.managementCluster})` : line.component,
    formatWhole(line.nodes.plan || (line.instances ?? 0)),
    line.vcpu.plan ? formatNumber(line.vcpu.plan) : "",
    withUnit(line.memoryGiB.plan, "GiB"),
    withUnit(line.objectTB?.plan, "TB") || withUnit(countParts(line) * getDiskSizeGiB(plan, line.id), "GiB"),
    line.storageClass ?? "",
    formatWhole(line.iops ?? 0),
    withUnit(line.latencyMs, "ms")
  ];
  const rows = groups(plan.bill, ({region}) => region).flatMap(([region, lines]): TerminalTableRow[] => [
    `Region: ${formatBomRegion(region, plan.scenario)}`,
    ...lines.map(lineRow)
  ]);

  const {vcpu, memoryGiB} = plan.totals;
  const isManaged = plan.bill.some((line) => isProvidedByManagedService(line, plan));
  const scope = isManaged ? ", including the managed control plane (not counted in the BOM)" : "";
  return formatTitledSection(
    "Minimum requirements per node or pod",
    formatTerminalTable(
      ["COMPONENT", "COUNT", "vCPU", "RAM", "DISK", "DISK TYPE", "MIN. IOPS", "MAX. P99 FSYNC"],
      rows
    ),
    wrapText(`Total: ${formatNumber(vcpu.plan)} vCPU, ${formatNumber(memoryGiB.plan)} GiB RAM${scope}`)
  );
}

function optionalTiersSection(
  bomPlan: BomPlan,
  catalog: Catalog,
  currency: Currency,
  given: ScenarioInput,
  forecast?: GrowthForecast
): string {
  const tiers = listDisabledOptionalBomTiers(bomPlan, catalog);
  const prices = forecast?.money ? tiers.map((tier) => priceTier(tier, forecast)) : [];
  const rows = tiers.map((tier, index) => [
    tier.name,
    describeHardwareChange(tier.added, catalog),
    convertDollarAmountsInText(prices[index]?.price ?? "", currency)
  ]);
  return formatTitledSection(
    "Optional tiers (not included)",
    formatTerminalTable(["TIER", "ADDS IN TOTAL", "PRICE"], rows),
    formatBulletList(tiers.map(({name, why, input}) => `${name} (${formatFlagsForText(input, given)}): ${why}`)),
    prices.filter(({amortizedChange}, index) => !amortizedChange && tiers[index]?.id !== "object-storage").length > 1 &&
      "Each tier is priced separately. Adding several can require more hardware."
  );
}

function listOtherOptions(bomPlan: BomPlan, catalog: Catalog, today: string, given: ScenarioInput): string[] {
  const scenario = bomPlan.inputs;
  return [offerBucketReplica, offerOtherMetricsStore, offerCanary].flatMap((createOffer) => {
    const offer = createOffer(scenario, catalog, today);
    return offer ? `${offer.label} (${formatFlagsForText(offer.changes, given)}).` : [];
  });
}

function costBreakdownSection(plan: Plan, {lines, currency}: Bom, catalog: Catalog): string {
  const {cost} = plan;
  if (!cost) return "";

  const components = groups(lines, ({role, component}) => (role ? getBomRoleDisplayName(role) : component));
  const rows = components.map(([name, componentLines]) => {
    const {upfront, monthly} = sumBomLines(componentLines);
    const ids = new Set(componentLines.map(({id}) => id));
    const items = plan.bill.filter(({id}) => ids.has(id));
    const {machines, disks} = describePurchasedMachinesAndDisks(plan, items);
    return [name, formatCost(upfront, currency), formatCost(monthly, currency), machines, disks];
  });

  const notes = [
    cost.priceBook === "onprem" &&
      components.length > 1 &&
      formatMessage(catalog, "cost-shares", {
        isBareMetal: usesBareMetalNodes(plan.scenario),
        isExisting: plan.scenario.hosts !== "new" && !paysChargebackRates(plan.scenario, catalog.prices)
      }),
    convertDollarAmountsInText(describeEndpointCost(plan, catalog), currency),
    convertDollarAmountsInText(describeAmortizedCost(plan, catalog), currency),
    formatMessage(catalog, "memo-not-included", {
      parts: listOmittedCostNames(cost).map(lowerFirst).join("; ")
    })
  ];
  return formatTitledSection(
    "Cost by component",
    formatTerminalTable(["COMPONENT", "UPFRONT", "MONTHLY", "SPECIFICATION", "DISK PER NODE"], rows),
    formatBulletList(notes.flatMap((note) => note || []))
  );
}

function nodeUtilizationSection(bomPlan: BomPlan, catalog: Catalog): string {
  const plan = bomPlan.ordered;
  const capacity = getPoolCapacity(bomPlan);
  const formatUsage = ({used, usedHigh, nodeSize}: NodeUtilization) =>
    `${formatPercent(used / nodeSize)} (${formatPercent(usedHigh / nodeSize)})`;
  const rows = listPoolRows(plan, catalog).map((row) => [
    getPoolKey(row),
    `${row.hardware.count}:${row.hardware.size}`,
    formatUsage(row.usage.vcpu),
    formatUsage(row.usage.memoryGiB),
    formatPoolCapacity(findPoolCapacity(row, capacity, plan, catalog))
  ]);
  const headings = ["NODE POOL", "NODES", "CPU (HIGH\nESTIMATE)", "MEMORY (HIGH\nESTIMATE)", "WORKLOAD\nCLUSTERS"];
  const notes = listMetricsPoolNotes(plan, catalog);
  return formatTitledSection(
    "Node utilization with one node down (N+1)",
    formatTerminalTable(headings, rows),
    formatBulletList(notes)
  );
}

function limitsSection({limits, scenario}: Plan): string {
  const rows = limits.map((limit) => [
    formatCapacityLimitName(limit),
    terminalLimitSeverityLabels[limit.class],
    formatToAboutThreeDigits(limit.demand),
    `${formatToAboutThreeDigits(limit.capacity)} ${limit.unit}`,
    formatPercent(limit.utilisation),
    limit.low === limit.high ? "" : `${formatPercent(limit.low)}–${formatPercent(limit.high)}`,
    limit.status === "ok" ? "" : terminalLimitStatusLabels[limit.status],
    limit.needs === null ? "" : formatNumber(limit.needs)
  ]);
  const headings = ["LIMIT", "TYPE", "LOAD", "MAXIMUM", "USED", "USED\n(RANGE)", "STATUS", "MGMT CLUSTERS\nREQUIRED"];
  return formatTitledSection(
    `All limits, at ${formatCount(scenario.clusters, "clusters")}`,
    formatTerminalTable(headings, rows)
  );
}

function quotasSection(quotas: readonly QuotaTableRow[]): string {
  const formatQuota = (amount: number | null | undefined) =>
    typeof amount === "number" ? formatToAboutThreeDigits(amount) : "";
  const rows = groups(quotas, ({region}) => region ?? "")
    .sort(([a], [b]) => Number(a !== "") - Number(b !== ""))
    .flatMap(([region, lines]): TerminalTableRow[] => [
      ...(region ? [`Region: ${region}`] : []),
      ...lines.map(({id, label, demand, capacity, action}) => [
        label,
        id,
        formatQuota(demand),
        formatQuota(capacity),
        action
      ])
    ]);
  return formatTitledSection(
    "Provider quotas",
    formatTerminalTable(["QUOTA", "KEY FOR --quota", "REQUIRED", "LIMIT", "ACTION"], rows)
  );
}

/** Prices the NKP guide's limit for the plan's edition, or returns "" if the plan is within it. */
function describeEditionLimit({ordered, inputs}: BomPlan, catalog: Catalog, today: string | undefined): string {
  const excess = findEditionExcess(ordered, catalog);
  if (!excess) return "";

  const isPriced = ordered.cost && today && !inputs.lockHardware;
  const offer = isPriced ? priceOffer(inputs, excess.changes, catalog, today) : undefined;
  return `${excess.text} ${describeEditionRemedy(excess, offer)}`;
}
