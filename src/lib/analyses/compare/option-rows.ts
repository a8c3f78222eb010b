// Defines the rows that compare the options of a decision memo. The page and the exported memo share them.

import type {Currency} from "../../common/text/currency.js";
import {formatPercent, splitSentences, upperFirst} from "../../common/text/format.js";
import type {Catalog} from "../../inputs/catalog/tables.js";
import {describeDiscount} from "../../inputs/scenario/discount.js";
import {type FieldKey, scenarioFields} from "../../inputs/scenario/fields.js";
import {formatForecastDate} from "../../model/base/forecast-dates.js";
import {listHubNames} from "../../model/placement/hubs.js";
import type {BomPlan} from "../../model/plan/bom-plan.js";
import {isSizedForGrowth} from "../../model/plan/bom-plan.js";
import {getPurchasedServerCount} from "../../model/plan/hardware.js";
import {type BomTotals, groupBom, sumBomLines} from "../bom/groups.js";
import {getTotalDiskGiBExplanationPath} from "../bom/paths.js";
import {listDesignRisks} from "../decision/design-risks.js";
import {getDesignName} from "../designs/options/names.js";
import {failureScopes} from "../failure/losses.js";
import {failureScopeLabels} from "../failure/messages.js";
import {computeDepreciationInWholeUsd, OWED_LABEL, roundOwedAfterward} from "../growth/money.js";
import {buildOrderBom} from "../growth/order-bom.js";
import {formatSettingValue} from "./assumptions.js";
import {formatTcoLabelForComparedPlans} from "./compare.js";
import {sumApprovedUpfront} from "./decision.js";
import type {AnalyzedCandidatePlan} from "./memo.js";
import {findDifferingSettings, hostingKeys, namePlace} from "./options.js";

/** One row of the table that compares the candidate plans in a decision memo (a printable comparison of plans). */
export interface DecisionMemoTableRow {
  readonly name: string;
  /** One value for each compared plan, starting with the baseline plan. */
  readonly values: readonly (number | string)[];
  /** Whether the values are whole amounts in the display currency. */
  readonly isMoney?: boolean;
  /** The dotted path to the value in each option's plan, such as `cost.month.plan`, used to show its formula. */
  readonly path?: string | undefined;
  /** Whether a printout omits the row, so that the excluded costs and the risks fit on the first sheet. */
  readonly isDetail?: boolean;
}

/** A titled group of rows in the table that compares a decision memo's candidate plans. */
export interface DecisionMemoTableSection {
  readonly name: string;
  readonly rows: readonly DecisionMemoTableRow[];
}

/**
 * Builds the decision memo's table, which compares the candidate plans by inputs, hardware, cost, capacity and outage
 * impact.
 */
export function buildDecisionMemoTable(
  options: readonly AnalyzedCandidatePlan[],
  currency: Currency,
  catalog: Catalog
): DecisionMemoTableSection[] {
  const totals = options.map((option) => sumBomLines(buildOrderBom(option, currency).lines));
  const sections = [
    {name: "Inputs that differ", rows: settingRows(options, catalog)},
    {name: "Hardware", rows: hardwareRows(options, totals)},
    {name: "Cost", rows: costRows(options, totals, currency)},
    {name: "Growth and limits", rows: capacityRows(options).map(asDetail)},
    {name: "Failures", rows: buildOutageComparisonRows(options)},
    {name: "Risks", rows: [buildRiskRow(options)].filter(hasValue)}
  ];
  return sections.filter(({rows}) => rows.length > 0);
}

/** Builds one table row per BOM tier, such as Control plane, with its amortized monthly cost in each compared plan. */
export function compareBomTierCosts(
  options: readonly AnalyzedCandidatePlan[],
  currency: Currency
): DecisionMemoTableRow[] {
  const tiers = options.map((option) => groupBom(buildOrderBom(option, currency), "tier"));
  const names = new Set(tiers.flat().flatMap(({name, amortized}) => (amortized ? name : [])));
  return Array.from(names, (name) => ({
    name,
    values: tiers.map((optionTiers) => optionTiers.find((tier) => tier.name === name)?.amortized ?? 0),
    isMoney: true
  }));
}

const asDetail = (row: DecisionMemoTableRow): DecisionMemoTableRow => ({...row, isDetail: true});

const hasValue = ({values}: DecisionMemoTableRow) => values.some(Boolean);

/**
 * Builds a table row for each setting that differs between the plans. The layout and management cluster count are
 * skipped, because the table's hardware section shows them.
 */
function settingRows(options: readonly AnalyzedCandidatePlan[], catalog: Catalog): DecisionMemoTableRow[] {
  const plans = options.map(({bomPlan}) => bomPlan);
  const keys = findDifferingSettings(plans, catalog).filter((key) => key !== "layout" && key !== "managementClusters");
  const places = options.map(({bomPlan, catalog: priced}) => namePlace(bomPlan, priced));
  const namesPlaces = keys.some((key) => hostingKeys.includes(key)) && places.every(Boolean);
  const rows = keys
    .filter((key) => !namesPlaces || !hostingKeys.includes(key))
    .map((key) => ({
      name: scenarioFields[key].label,
      values: plans.map((plan) => formatSettingCell(key, plan)),
      isDetail: key === "minManagementClusters"
    }));
  return namesPlaces ? [{name: "Runs on", values: places}, ...rows] : rows;
}

function formatSettingCell(key: FieldKey, {inputs: scenario, ordered}: BomPlan): number | string {
  if (key === "hubs") return listHubNames(ordered.management).join(", ");
  if (key === "discountPercent" && !describeDiscount(scenario)) return "None";
  return key === "clusters" || key === "machines" ? scenario[key] : formatSettingValue(key, scenario);
}

function hardwareRows(options: readonly AnalyzedCandidatePlan[], totals: readonly BomTotals[]): DecisionMemoTableRow[] {
  const total = (name: string, key: keyof BomTotals, path: string): DecisionMemoTableRow => ({
    name,
    values: totals.map((optionTotals) => optionTotals[key]),
    path
  });
  const ownsServers = options.some(({money}) => money?.ownedServers);
  const rows: DecisionMemoTableRow[] = [
    ...(options.some(({bomPlan}) => isSizedForGrowth(bomPlan))
      ? [{name: "Sized for (clusters)", values: options.map(({plan}) => plan.scenario.clusters)}]
      : []),
    {
      name: "Layout",
      values: options.map(({bomPlan, catalog, forecast}) => getDesignName(bomPlan, catalog, forecast.growth.today))
    },
    {
      name: "Management clusters",
      values: options.map(({plan}) => plan.management.clusters),
      path: "management.clusters"
    },
    {
      name: ownsServers ? "Servers" : "New servers",
      values: options.map(({plan}) => getPurchasedServerCount(plan.provisioned)?.plan ?? 0)
    },
    ...(ownsServers ? [{name: "Servers you have", values: options.map(({money}) => money?.ownedServers ?? 0)}] : []),
    total("VMs", "vms", "bought.totals.instances.plan"),
    total("vCPU", "vcpu", "bought.totals.vcpu.plan"),
    asDetail(total("RAM (GiB)", "memoryGiB", "bought.totals.memoryGiB.plan")),
    asDetail(total("Disk (GiB)", "diskGiB", getTotalDiskGiBExplanationPath(""))),
    asDetail(total("Object storage (TB)", "objectTB", "totals.objectTB.plan"))
  ];
  return rows.filter(hasValue);
}

/**
 * Builds the rows for upfront cost, monthly cost, amortized monthly cost and TCO. It adds a depreciation row if any
 * plan has depreciation, and a final-month row if any plan's monthly cost differs by then.
 */
function costRows(
  options: readonly AnalyzedCandidatePlan[],
  totals: readonly BomTotals[],
  {rate}: Currency
): DecisionMemoTableRow[] {
  const row = (name: string, values: readonly number[], path?: string): DecisionMemoTableRow => ({
    name,
    values,
    isMoney: true,
    path
  });
  const convert = (usd = 0) => Math.round(usd * rate);
  const monthly = totals.map((optionTotals) => optionTotals.monthly);
  const lastMonth = options.map(({money}) => convert(money?.lastMonth));
  const depreciation = options.map(({money}) => convert(money && computeDepreciationInWholeUsd(money)));
  const owed = options.map(({money}) => convert(money && roundOwedAfterward(money)));
  const nonCash = options.some(({money}) => money?.earlierPurchases) ? "Remaining value" : "Depreciation";
  const hasAddedPurchase = options.some((option) => buildOrderBom(option).adjustment);
  const ends = options.map(({money}) => (money ? formatForecastDate(money.until) : ""));
  const [end, ...otherEnds] = new Set(ends);
  const lastMonthName = end && !otherEnds.length ? `Monthly OpEx in ${end}` : "Monthly OpEx in the final month";

  const approved = row(
    "Approved upfront",
    options.map(({plan}) => convert(sumApprovedUpfront(plan.scenario)))
  );
  const upfront = row(
    "Upfront (CapEx)",
    totals.map((optionTotals) => optionTotals.upfront),
    hasAddedPurchase ? undefined : "cost.upfront.plan"
  );

  return [
    ...(hasValue(approved) ? [approved, upfront].filter(hasValue) : [upfront]),
    row("Monthly (OpEx)", monthly, "cost.eachMonth.plan"),
    row(
      "Amortized monthly",
      totals.map(({amortized}) => amortized),
      "cost.month.plan"
    ),
    row(
      formatTcoLabelForComparedPlans(options),
      options.map(({money}) => convert(money?.tco))
    ),
    // An approved plan's horizon moves with the calendar, while a saved option keeps its dates.
    ...(new Set(ends.filter(Boolean)).size > 1 ? [{name: "TCO through", values: ends}] : []),
    ...(owed.some(Boolean) ? [row(OWED_LABEL, owed)] : []),
    ...(depreciation.some(Boolean) ? [asDetail(row(`${nonCash} in the TCO`, depreciation))] : []),
    ...(lastMonth.join() !== monthly.join() ? [asDetail(row(lastMonthName, lastMonth))] : [])
  ];
}

/** Builds the row that names the decisive risk of each option that has one. */
function buildRiskRow(options: readonly AnalyzedCandidatePlan[]): DecisionMemoTableRow {
  const risks = options.map(({forecast}) => listDesignRisks(forecast).find(({kind}) => kind === "decisive"));
  return {name: "Could change the decision", values: risks.map((risk) => splitSentences(risk?.text ?? "")[0] ?? "")};
}

function capacityRows(options: readonly AnalyzedCandidatePlan[]): DecisionMemoTableRow[] {
  const closestLimits = options.map(({plan: {limits, binding}}) => {
    const limit = limits.find(({id}) => id === binding);
    return limit ? `${limit.label}, ${formatPercent(limit.utilisation)} of the limit` : "None";
  });
  return [buildScaleOutThresholdRow(options), {name: "Closest limit", values: closestLimits}];
}

/**
 * Builds the decision memo's table row that shows the fleet size at which each plan must scale out. The row's heading
 * names what is needed then, such as "Next management cluster".
 */
export function buildScaleOutThresholdRow(options: readonly AnalyzedCandidatePlan[]): DecisionMemoTableRow {
  const [name = "", ...others] = new Set(options.map(({next}) => next));
  return {
    name: others.length ? "Next management cluster" : name,
    values: options.map(({lasts}) => upperFirst(lasts))
  };
}

/** Builds the rows that compare the candidate plans by feasibility, N+1 redundancy and worst-case outage impact. */
export function buildOutageComparisonRows(options: readonly AnalyzedCandidatePlan[]): DecisionMemoTableRow[] {
  const feasibility = {name: "Feasible", values: options.map(({obstacle}) => obstacle || "Yes")};
  return [
    ...(options.length > 1 && options.some(({obstacle}) => obstacle) ? [feasibility] : []),
    {name: "Failover capacity", values: options.map(({redundancyGap}) => (redundancyGap ? "No" : "Yes"))},
    ...failureScopes.map((scope) => ({
      name: `If ${failureScopeLabels[scope]} fails`,
      values: options.map(({losses}) => upperFirst(losses[scope] ?? "")),
      isDetail: scope === "site"
    }))
  ];
}
