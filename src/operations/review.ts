// Reviews a running management cluster from its snapshots: what changed, how long its capacity lasts, and what to do
// when.

import {sort} from "d3-array";
import {
  type ActionPlanStep,
  buildActionPlan,
  formatActionDeadline,
  listNodeResizes
} from "../lib/analyses/growth/actions.js";
import {forecastRemainingCapacity} from "../lib/analyses/growth/capacity-table.js";
import {forecastGrowth, type GrowthForecast} from "../lib/analyses/growth/forecast.js";
import {getRunway} from "../lib/analyses/growth/runway.js";
import {formatToAboutThreeDigits, upperFirst} from "../lib/common/text/format.js";
import {formatMessage, formatVariant} from "../lib/inputs/catalog/messages.js";
import type {Catalog} from "../lib/inputs/catalog/tables.js";
import {formatForecastDate} from "../lib/model/base/forecast-dates.js";
import type {EvaluatedCapacityLimit} from "../lib/model/base/limits.js";
import {listExistingNodeGroups} from "../lib/model/nodes/existing-nodes.js";
import type {BomPlan} from "../lib/model/plan/bom-plan.js";
import type {Plan} from "../lib/model/plan/plan.js";
import {listNotices} from "../lib/notices/plan-notices.js";
import {findDeprecatedCapiContractInUse} from "../lib/notices/version-notices.js";
import {describeChangesBetweenSnapshots} from "./changes.js";
import {assessRunningCluster, type ClusterCapacityAssessment, type ClusterRemediation} from "./cluster-assessment.js";
import type {DeploymentConfigTables} from "./config/tables.js";
import {describeDriftFromDeployedPlan} from "./differences.js";
import type {ManagementClusterSnapshot} from "./health-check/snapshot.js";
import type {HealthCheckDefinitions} from "./health-check/tables.js";
import {applyObservedGrowth, findMeasuredShortages, type MeasuredShortage} from "./measured-shortages.js";
import {
  countDaysBetween,
  findFleetGrowthTrend,
  fitMetricTrendsToSnapshots,
  formatSnapshotDate,
  getClusterReviewParameter,
  type MetricTrend,
  type MetricTrendsAcrossSnapshots,
  toLinearGrowthSettings
} from "./observed-growth.js";

interface ReviewContext {
  readonly catalog: Catalog;
  readonly tables: DeploymentConfigTables & HealthCheckDefinitions;
  readonly today: string;
  /** The plan's capacity limits, evaluated with the usage in the newest snapshot. */
  readonly limits?: readonly EvaluatedCapacityLimit[] | undefined;
  /** The baseline plan that the cluster was deployed from. */
  readonly baseline?: BomPlan | undefined;
}

/** A recommended action with its due date. */
interface ReviewStep {
  /** The due date, formatted for display. */
  when: string;
  /** The due date in ISO format, or `null` if the action is not scheduled. */
  date: string | null;
  problem: string;
  why: string;
  command: string;
}

/** The assessment of a running management cluster, with its recent changes, growth outlook and recommended actions. */
export interface ClusterReview extends ClusterCapacityAssessment {
  /** The most important finding: a current capacity shortage if there is one, and otherwise the growth outlook. */
  heading: string;
  /** The review's opening paragraph, shown below the heading, on the cluster's capacity and growth outlook. */
  lead: string;
  /** The ISO date of the last month in the forecast. */
  end: string | undefined;
  /**
   * The heading of the list of recent changes: "Changes since" and the previous snapshot's date. It is `undefined` if
   * there is only one snapshot.
   */
  since: string | undefined;
  /** Sentences that describe the changes since the previous snapshot. */
  changes: string[];
  pace: MetricTrendsAcrossSnapshots;
  steps: ReviewStep[];
  /**
   * Sentences that describe how the cluster differs from the plan that it was deployed from, if that plan was supplied.
   */
  differences: string[];
}

/** Reviews a running management cluster against a plan, from its snapshots in chronological order. */
export function reviewRunningCluster(
  snapshots: readonly ManagementClusterSnapshot[],
  plan: Plan,
  context: ReviewContext
): ClusterReview {
  const {catalog, tables, today, limits = [], baseline} = context;
  const latest = snapshots.at(-1) as ManagementClusterSnapshot;
  const previous = snapshots.at(-2);
  const assessment = assessRunningCluster(latest, plan, catalog, tables, today, limits);
  const forecast = forecastGrowth(plan.scenario, catalog, today);

  const observed = fitMetricTrendsToSnapshots(snapshots, tables);
  const observedSettings = toLinearGrowthSettings(observed);
  const {settings} = forecast.growth;
  const usesObservedGrowth =
    observedSettings &&
    (Object.keys(observedSettings) as (keyof typeof observedSettings)[]).every(
      (key) => settings[key] === observedSettings[key]
    );
  const isStale = previous && countDaysBetween(latest.collectedAt, today) > getClusterReviewParameter(tables, "gap");
  const notes = [
    ...observed.notes,
    ...(isStale ? [formatMessage(tables, "pace/old", {day: formatSnapshotDate(latest)})] : [])
  ];

  const shortages = findMeasuredShortages(
    observed,
    latest.collectedAt,
    forecast.months.at(-1)?.fleet.date ?? today,
    limits,
    tables
  );
  const [first] = shortages;
  const outliers = shortages.filter(({isOutlier}) => isOutlier);
  const next = assessment.room.length ? nextShortage(forecast) : undefined;
  const urgent = first && !(next && next.date <= first.date) ? first : undefined;
  const byFleet = () =>
    assessment.room.length ? describeOutlook(forecast, usesObservedGrowth ? observed : undefined, tables) : [];
  const outlook = urgent
    ? [
        formatMessage(tables, "outlook", {
          span: observed.span,
          lack: urgent.shortage,
          date: formatForecastDate(urgent.date)
        }),
        urgent.range
      ]
    : byFleet();
  const causes = outliers.map((outlier) =>
    formatMessage(
      tables,
      "faster/cause",
      outlier === urgent ? {description: outlier.description} : {...outlier, date: formatForecastDate(outlier.date)}
    )
  );

  const leadsWithOutlook = (usesObservedGrowth || urgent) && outlook.length && !isShortToday(forecast);
  const [heading = "", ...lead] = leadsWithOutlook
    ? [...outlook, ...causes, assessment.sentence]
    : [assessment.sentence, ...outlook, ...causes];

  return {
    ...assessment,
    heading,
    lead: lead.filter(Boolean).join(" "),
    room: assessment.room.length ? applyObservedGrowth(forecastRemainingCapacity(forecast).rows, shortages) : [],
    end: forecast.months.at(-1)?.fleet.date,
    since: previous && formatMessage(tables, "since", {day: formatSnapshotDate(previous)}),
    changes: previous ? describeChangesBetweenSnapshots(previous, latest, catalog, tables) : [],
    pace: {...observed, notes},
    steps: scheduleSteps(assessment.mends, forecast, shortages, tables),
    differences: baseline ? describeDriftFromDeployedPlan(latest, baseline, catalog, tables) : []
  };
}

/** Lists the shortages that follow from the fleet's size. A measured one has an outlook and a range of its own. */
const listFleetShortages = (forecast: GrowthForecast) =>
  getRunway(forecast).shortages.filter(({isMeasured}) => !isMeasured);
const isShortToday = (forecast: GrowthForecast) => listFleetShortages(forecast).some(({month}) => !month);
const nextShortage = (forecast: GrowthForecast) => listFleetShortages(forecast).find(({month}) => month > 0);

/** Describes the next resource to run out as the fleet grows, and the growth rate that this assumes. */
function describeOutlook(
  forecast: GrowthForecast,
  observed: MetricTrendsAcrossSnapshots | undefined,
  tables: HealthCheckDefinitions
): string[] {
  const {growth, months} = forecast;
  const {mode, clustersPercent, per} = growth.settings;
  const next = nextShortage(forecast);
  const last = months.at(-1)?.fleet;
  const trend = observed && findFleetGrowthTrend(observed);

  const dateAt = (end: "low" | "high") => {
    const times = trend ? trend.perMonth.likely / trend.perMonth[end] : 0;
    const month = next && times > 0 && months[Math.max(1, Math.round(next.month * times))];
    return month ? formatForecastDate(month.fleet.date) : "";
  };
  const early = dateAt("high");
  const late = dateAt("low");
  const growing = {
    span: observed?.span,
    percent: mode === "compound" && !growth.scenario.profileGrowth.length && !growth.events.length && clustersPercent,
    per,
    to: last?.clusters
  };
  const date = formatForecastDate(next?.date ?? last?.date ?? "");
  const isMore = isShortToday(forecast);

  const outlook = formatMessage(tables, "outlook", {...growing, lack: next?.lack, date, isMore});
  return [outlook, formatMessage(tables, "outlook-range", early === late ? {} : {early, late})];
}

/** Capitalizes the reason for a recommended action and ends it with a period. A leading "etcd" stays lowercase. */
export function formatReasonAsSentence(why: string): string {
  const sentence = why.startsWith("etcd") ? why : upperFirst(why);
  return sentence.endsWith(".") ? sentence : `${sentence}.`;
}

/** Formats a metric's growth trend as a table row, keyed by column heading. */
export function formatGrowthTrendTableRow({
  label,
  unit,
  now,
  perMonth,
  inYear
}: MetricTrend): Record<"Metric" | "Current" | "Growth per month" | "In 12 months", string> {
  const range = ({low, likely, high}: MetricTrend["inYear"], write = formatToAboutThreeDigits) =>
    `${write(likely)} (${write(low)} to ${write(high)})`;
  return {
    Metric: unit ? `${label} (${unit})` : label,
    Current: formatToAboutThreeDigits(now),
    "Growth per month": range(perMonth),
    "In 12 months": range(inYear, (value) => formatToAboutThreeDigits(unit ? value : Math.round(value)))
  };
}

/**
 * Builds a running cluster's to-do list, ordered by due date, from the fixes for its current problems, the actions in
 * its growth forecast, and a step to investigate each abnormally growing resource.
 *
 * A fix that is also in the forecast appears once, on the forecast's date. Commands that change controller flags are
 * omitted until they are due, because they are valid only for today's fleet and versions.
 */
function scheduleSteps(
  remediations: readonly ClusterRemediation[],
  forecast: GrowthForecast,
  shortages: readonly MeasuredShortage[],
  tables: HealthCheckDefinitions
): ReviewStep[] {
  const {today, start} = forecast.growth;
  // Without known nodes, the forecast's hardware orders would be for a new cluster.
  const hasNodes = listExistingNodeGroups(forecast.growth.scenario).length > 0;
  const actions = buildActionPlan(forecast, forecast.catalog).filter(
    ({kind}) => hasNodes || !["order", "reserve"].includes(kind)
  );
  const changes = forecast.months.flatMap((_, month) => listNodeResizes(month, forecast));
  const flags = actions.find(({kind, reason}) => kind === "flags" && !reason);
  const areFlagsDue = !flags || formatActionDeadline(flags, today) === formatActionDeadline({date: today}, today);
  const findAction = ({kind, setting}: ClusterRemediation) =>
    kind === "nodes"
      ? actions.find(({what}) => what === changes.find(({current: existing}) => existing.role === setting)?.what)
      : actions.find(({reason}) => reason === (kind === "quota" ? "etcd-db" : setting));

  const step = (date: string | null, problem: string, why = "", command = "") => {
    return {
      when: date ? formatActionDeadline({date}, today) : formatMessage(tables, "undated"),
      date,
      problem,
      why,
      command
    };
  };
  // The action plan has only capacity steps, but a running cluster also needs its provider upgraded in time.
  const upgradeSteps = listProviderUpgrades(forecast).map(({date, what}) => step(date, what));
  const actionToStep = ({date, what, why}: ActionPlanStep) => step(date, what, why);

  const remediationSteps = remediations.flatMap((remediation) => {
    const {kind, problem, command} = remediation;
    const action = findAction(remediation);
    // A plan that was not made from these snapshots lacks their growth.
    const full = kind === "quota" && shortages.find(({id}) => id === "etcd-size");
    if (full && !(action && action.date <= full.date)) return step(full.date, problem, "", command);
    if (action) return command ? step(action.date, problem, action.why, command) : actionToStep(action);
    if (kind === "flags" && !areFlagsDue) return [];
    return step(kind === "quota" || kind === "nodes" ? null : start, problem, "", command);
  });

  const covered = [...remediations.map(findAction), areFlagsDue && flags];
  const others = actions.filter((action) => !covered.includes(action)).map(actionToStep);
  const investigations = shortages
    .filter(({isOutlier}) => isOutlier)
    .map(({id, shortage, date}) =>
      step(start, formatVariant(tables, "faster-step", id), `${shortage} in ${formatForecastDate(date)}`)
    );
  return sort([...remediationSteps, ...investigations, ...others, ...upgradeSteps], ({date}) =>
    date && date < start ? start : date
  );
}

/** Returns the provider upgrade that a Cluster API release within the forecast requires, if any. */
function listProviderUpgrades({current, growth, months, catalog}: GrowthForecast): {date: string; what: string}[] {
  const endsOn = findDeprecatedCapiContractInUse(growth.scenario, catalog)?.endsOn;
  const notice = listNotices(current).find(({code}) => code === "contract-ends");
  return endsOn && notice && endsOn <= (months.at(-1)?.fleet.date ?? "")
    ? [{date: `${endsOn}-01`, what: notice.message.replace(/\.$/, "")}]
    : [];
}
