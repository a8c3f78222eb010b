// Builds the contents of a decision memo for the selected plan: a summary, the request, the excluded costs, the risks
// and the assumptions. The comparison sheet supplies the other options.

import {sum} from "d3-array";
import {formatCurrencyAmount, formatUsdInCurrency, getDisplayCurrency} from "../../common/text/currency.js";
import {formatList, formatNumber, formatQuantity, lowerFirst, upperFirst} from "../../common/text/format.js";
import {formatMessage} from "../../inputs/catalog/messages.js";
import {cloudCommitmentTermLabels, type PriceBook} from "../../inputs/catalog/price-books.js";
import type {PriceRow} from "../../inputs/catalog/price-schemas.js";
import {findPrice} from "../../inputs/catalog/regional-prices.js";
import type {Catalog} from "../../inputs/catalog/tables.js";
import {type Scenario, scenarioFields} from "../../inputs/scenario/fields.js";
import {lacksPlatformLicensePrice} from "../../inputs/scenario/platform-license.js";
import {parseSitePriceId} from "../../inputs/scenario/site-prices.js";
import {formatTcoLabel, listUnmodeledCosts} from "../../model/cost/cost.js";
import type {BomPlan} from "../../model/plan/bom-plan.js";
import {formatPriceDateRange} from "../../notices/cost-notices.js";
import {describeManagementClusters} from "../../notices/headline.js";
import {listUnusedPriceWarnings} from "../../notices/plan-notices.js";
import type {Problem} from "../../notices/problems.js";
import {noticeCodesDuplicatingForecastActions} from "../../notices/sizing-notices.js";
import {nameIncludedLicenses} from "../../notices/workload-licenses.js";
import {groupNotebookLines, sumBomLines} from "../bom/groups.js";
import {APPROVAL_CODE} from "../decision/approval-problems.js";
import {type Risk, withoutInputHints} from "../decision/design-risks.js";
import {listLargestExcludedCosts} from "../decision/excluded-costs.js";
import {listProblems} from "../decision/problems.js";
import {stateRisk} from "../decision/remedies.js";
import {isCoveredElsewhere, isWarning} from "../decision/risk-kinds.js";
import {MAX_TOP_RISKS, rankRisks} from "../decision/risks.js";
import {describeUnsurvived, survivedFailureLabels} from "../designs/assessment/survival.js";
import {formatBeforeLicenses, lacksHypervisorPrice} from "../designs/break-even.js";
import type {Offer} from "../designs/offers/offer.js";
import {getDesignName} from "../designs/options/names.js";
import type {OptionList} from "../designs/options/rows.js";
import {analyzeZoneClusterAndRegionOutages} from "../failure/failure.js";
import {explainMissingNPlusOneRedundancy} from "../failure/messages.js";
import {buildActionPlan, formatActionWithDeadlineAndReason} from "../growth/actions.js";
import {forecastGrowth, type GrowthForecast} from "../growth/forecast.js";
import {buildOrderBom} from "../growth/order-bom.js";
import {sumWorkloadLicenses} from "../growth/workload-licenses.js";
import {type FormattedScenarioSettingGroup, listScenarioSettingsForPrintout} from "./assumptions.js";
import {describePriceSource} from "./compare.js";
import {describePlace, describeRequestedDecision, offerFailover} from "./decision.js";
import {describeGuideObjections} from "./guide/gap.js";

/** The contents of a decision memo. Amounts in its texts are in USD, unless they are already in the plan's currency. */
export interface DecisionMemo {
  readonly title: string;
  /** The ISO date on which the memo was written. */
  readonly date: string;
  readonly forecast: GrowthForecast;
  /** Why the plan cannot be built or priced, or "". */
  readonly obstacle: string;
  /** A paragraph on the plan, its TCO and its fleet. It is the obstacle if there is one. */
  readonly summary: string;
  /** What the workload clusters' licenses cost over the horizon, in USD. The TCO excludes it. */
  readonly workloadLicensesUsd: number;
  /** The actions that the fleet's growth requires, such as ordering servers, as one line of text each. */
  readonly actions: readonly string[];
  /** The warnings at the top of the memo: missed requirements, an exceeded limit, and a decisive risk. */
  readonly warnings: readonly string[];
  readonly missesRequirements: boolean;
  /** Whether `warnings` ends with the first of `risks`. */
  readonly warnsOfRisk: boolean;
  /** The changes that would remove the risks, apart from `failover`. */
  readonly remedies: readonly Offer[];
  /** The change that would add failover capacity, if the selected option has none. */
  readonly failover: Offer | undefined;
  /** What the readers are asked to approve, or "" if the option is infeasible, exceeds a limit or misses a requirement. */
  readonly decision: string;
  /** A sentence on how much more hardware the NKP scaling guide gives, or "" unless that is over twice as much. */
  readonly guideGap: string;
  /** The largest costs that the totals leave out, largest first. */
  readonly excludedCosts: readonly string[];
  /** The risks that are most likely to change the decision, most serious first. */
  readonly risks: readonly string[];
  /** The remaining risks and the plan's technical notices, for the appendix. */
  readonly openIssues: readonly string[];
  readonly assumptions: readonly FormattedScenarioSettingGroup[];
  /** Sentences that state the sources of the prices in the decision memo. */
  readonly prices: readonly string[];
  readonly dataVersion: string;
}

/**
 * @param list the plan's list of layouts, which prices failover and the remedies
 * @param unsurvived the failure that the comparison sheet requires, if the plan is not sized for it
 * @param unmet the sheet's other requirements that the plan does without, as phrases
 */
export function buildDecisionMemo(
  bomPlan: BomPlan,
  catalog: Catalog,
  date: string,
  list?: OptionList,
  unsurvived?: Scenario["survive"],
  unmet: readonly string[] = []
): DecisionMemo {
  const plan = bomPlan.ordered;
  const forecast = forecastGrowth(bomPlan.inputs, catalog, date);
  const problems = listProblems(forecast);
  const listMessages = (isListed: (problem: Problem) => unknown) =>
    problems.filter(isListed).map(({message}) => message);
  const [obstacle = ""] = listMessages(({severity, code}) => severity === "blocker" || code === "no-price");
  const [problem = ""] = listMessages(({severity, isLimit}) => severity === "blocker" || isLimit);
  const shortfall = [
    ...(unsurvived ? [describeUnsurvived(unsurvived, catalog)] : []),
    ...unmet.map((text) => `${text}.`)
  ];
  const misses = [...shortfall, ...listMessages(({severity}) => severity === "requirements")];
  const redundancyGap = explainMissingNPlusOneRedundancy(analyzeZoneClusterAndRegionOutages(plan, catalog), catalog);
  const actions = buildActionPlan(forecast, catalog).map((action) => formatActionWithDeadlineAndReason(action, date));

  // The memo states a blocker as its problem, and the action plan covers some warnings.
  const ranked = rankRisks(forecast).filter(
    ({id}) => !actions.length || !noticeCodesDuplicatingForecastActions.includes(id)
  );
  // Like the Overview, the first page has every warning.
  const top = ranked
    .filter((risk) => risk.kind !== "blocker" && risk.kind !== "note" && !isCoveredElsewhere(risk))
    .filter((risk, index) => index < MAX_TOP_RISKS || isWarning(risk));
  const gap = ranked.find(({kind}) => kind === "failover");
  const failover = gap && !problem && list ? offerFailover(list.rows, forecast) : undefined;
  const stated = top.map((risk) => stateRisk(risk, forecast, () => list?.rows ?? []));
  const risks = stated.map(({kind, text}) => {
    if (kind === "warning") return withoutInputHints(text);
    return kind === "failover" && failover ? `${text} ${failover.note}` : text;
  });

  const warnsOfRisk = !obstacle && top[0]?.kind === "decisive";
  const biggest = warnsOfRisk && (problem ? risks[0] : formatMessage(catalog, "biggest-risk", {risk: risks[0]}));
  const warnings = obstacle
    ? []
    : [...listMessages(({code}) => code === APPROVAL_CODE), ...misses, problem, biggest || ""];
  const workloadLicensesUsd = sumWorkloadLicenses(forecast);
  return {
    title: formatMessage(catalog, "memo-title", {name: bomPlan.inputs.name}),
    date,
    forecast,
    obstacle,
    summary: obstacle || summarizePlan(forecast, workloadLicensesUsd),
    workloadLicensesUsd,
    actions,
    warnings: [...warnings.filter(Boolean), ...listUnusedPriceWarnings(plan).map(({message}) => message)],
    missesRequirements: misses.length > 0,
    warnsOfRisk,
    remedies: stated.flatMap(({remedy}) => (remedy && remedy.changes !== failover?.changes ? remedy : [])),
    failover,
    decision: obstacle || problem || misses.length ? "" : describeRequestedDecision(forecast, Boolean(redundancyGap)),
    guideGap: describeGuideObjections(bomPlan, catalog),
    excludedCosts: listLargestExcludedCosts(bomPlan, catalog),
    risks: risks.toSpliced(Number(warnsOfRisk), 0, ...shortfall).filter(Boolean),
    openIssues: [
      // The limits that a failover would exceed are for the appendix.
      ...(gap && gap.text !== redundancyGap ? [redundancyGap] : []),
      ...listOpenIssues(
        forecast,
        ranked.filter((risk) => !top.includes(risk))
      )
    ],
    assumptions: stateRequiredFailure(listAssumptions(forecast, date), plan.scenario, unsurvived),
    prices: describePrices(forecast),
    dataVersion: catalog.version
  };
}

/** Replaces the failure that the plan is sized for with the required one, by which the options are judged. */
function stateRequiredFailure(
  groups: readonly FormattedScenarioSettingGroup[],
  {survive}: Scenario,
  required: Scenario["survive"] | undefined
): readonly FormattedScenarioSettingGroup[] {
  if (!required) return groups;

  const value = `${upperFirst(survivedFailureLabels[required])} (this option is sized for ${survivedFailureLabels[survive]})`;
  return groups.map((group) => ({
    ...group,
    assumptions: group.assumptions.map((each) =>
      each.label === scenarioFields.survive.label ? {...each, value} : each
    )
  }));
}

/** The text says "selected", never "recommended", because the user makes the choice. */
function summarizePlan(forecast: GrowthForecast, workloadLicensesUsd: number): string {
  const {bomPlan, plan, catalog, money} = forecast;
  const {name, clusters, machines, regions} = bomPlan.inputs;
  const currency = getDisplayCurrency(plan.scenario);
  const lacksLicense =
    lacksHypervisorPrice(forecast) || (money?.lacksLicences && lacksPlatformLicensePrice(plan.scenario));
  const included = nameIncludedLicenses(plan);
  // Beside licenses that it includes, the summary must say which ones it lacks.
  const missing =
    included && money?.missingLicenses ? `before ${money.missingLicenses}` : formatBeforeLicenses(plan.scenario);
  const [tco = 0, licenses = 0] = [money?.tco ?? 0, workloadLicensesUsd].map((usd) => Math.round(usd * currency.rate));
  const format = (amount: number) => formatUsdInCurrency(amount / currency.rate, currency);

  const sentences = [
    formatMessage(catalog, "memo-recommend", {
      name,
      managers: describeManagementClusters(plan, catalog),
      place: describePlace(forecast),
      label: money && formatTcoLabel(money.months),
      tco: money && format(tco),
      included,
      licenses: lacksLicense && missing
    }),
    licenses > 0 &&
      formatMessage(catalog, "memo-grand-total", {licenses: format(licenses), total: format(tco + licenses)}),
    describeLines(forecast),
    formatMessage(catalog, "memo-for", {
      fleet: formatMessage(catalog, "memo-fleet", {clusters, machines, regions: regions.length > 1 && regions.length})
    })
  ];
  return sentences.filter(Boolean).join(" ");
}

/** The memo's first page names this many lines. Its BOM has all of them. */
const MAX_NAMED_LINES = 5;

/** Says how much of the cost is the user's own lines, and names the dearest. Returns "" if they cost nothing. */
function describeLines(forecast: GrowthForecast): string {
  if (!forecast.plan.scenario.lines.length) return "";
  const currency = getDisplayCurrency(forecast.plan.scenario);
  const format = (amount: number) => formatCurrencyAmount(amount, currency);
  const {lines} = buildOrderBom(forecast, currency);
  const own = groupNotebookLines(lines).filter(({amortized}) => amortized);
  if (!own.length) return "";

  const named = own
    .slice(0, MAX_NAMED_LINES)
    .map(({name, amortized}) => (own.length > 1 ? `${name} (${format(amortized)})` : name));
  return formatMessage(forecast.catalog, "memo-lines", {
    amount: format(sum(own, ({amortized}) => amortized)),
    total: format(sumBomLines(lines).amortized),
    lines: formatList(own.length > named.length ? [...named, `${own.length - named.length} more`] : named)
  });
}

/** The layout has the name that the sheet gives it. Its setting alone can read like another option. */
function listAssumptions({bomPlan, catalog}: GrowthForecast, date: string): FormattedScenarioSettingGroup[] {
  return listScenarioSettingsForPrintout(bomPlan.inputs, catalog, date).map((group) => ({
    ...group,
    assumptions: group.assumptions.map((each) =>
      each.label === scenarioFields.layout.label ? {...each, value: getDesignName(bomPlan, catalog, date)} : each
    )
  }));
}

/** Lists the remaining risks and all excluded costs. */
function listOpenIssues({plan: {scenario, cost}, catalog}: GrowthForecast, risks: readonly Risk[]): string[] {
  const excluded = (cost?.notIncluded ?? listUnmodeledCosts(scenario, catalog)).filter(({month}) => month === null);
  return [
    ...risks.map(({text}) => withoutInputHints(text)).filter(Boolean),
    formatMessage(catalog, "memo-not-included", {
      parts: excluded.map(({item}) => lowerFirst(item)).join("; "),
      hasLines: scenario.lines.length > 0
    })
  ];
}

function describePrices({plan: {cost, scenario}, catalog}: GrowthForecast): string[] {
  if (!cost) return [];
  const overrides = catalog.prices ? describeOverrides(scenario, catalog.prices) : [];
  return [
    formatMessage(catalog, "memo-prices", {
      book: describePriceSource(cost),
      isDefault: !cost.ownBook,
      dates: formatPriceDateRange(cost.lines)
    }),
    ...(overrides.length ? [formatMessage(catalog, "memo-changed-prices", {prices: overrides.join("; ")})] : [])
  ];
}

/**
 * Describes each price that the user overrode in this price book, such as "Standard_D4s_v5 in japaneast, on demand:
 * $1.25/hour".
 */
function describeOverrides({prices}: Pick<Scenario, "prices">, book: PriceBook): string[] {
  const inputs = new Map([...book.host, ...book.traffic].map((row) => [row.id, row]));
  return Object.entries(prices).flatMap(([key, value]) => {
    const {id, region} = parseSitePriceId(key);
    const row = findPrice(book, id);
    const input = inputs.get(id);
    if (row) return [`${priceName(row)}: ${formatQuantity(value, row.unit)}`];
    if (!input) return [];
    const label = region ? `${input.label} in ${region}` : input.label;
    return [`${label}: ${input.unit === "USD" ? `$${formatNumber(value)}` : formatQuantity(value, input.unit)}`];
  });
}

function priceName({item, region, term, above}: PriceRow): string {
  const where = region === "all" ? "" : ` in ${region}`;
  const tier = above ? [`above ${formatNumber(above)}`] : [];
  return [`${item.replace("/", " ")}${where}`, ...(term ? [cloudCommitmentTermLabels[term]] : []), ...tier].join(", ");
}
