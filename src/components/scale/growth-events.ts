// Renders the Scale map page's heading and the list of changes along the growth path.

import {
  buildGrowthTimeline,
  describeNextRequiredChange,
  type GrowthTimelineEntry,
  type MonthlyManagementPlaneSize
} from "../../lib/analyses/growth/growth-path.js";
import type {NextCluster} from "../../lib/analyses/growth/next-cluster.js";
import {convertDollarAmountsInText} from "../../lib/common/text/currency.js";
import {formatCount} from "../../lib/common/text/format.js";
import {scenarioFields} from "../../lib/inputs/scenario/fields.js";
import {formatForecastDate, formatShortMonth} from "../../lib/model/base/forecast-dates.js";
import {describeDesignProblem} from "../../lib/notices/problems.js";
import {describeClusterCountReason, describeManagementClusterCount} from "../../lib/notices/summary.js";
import {dimElementWhenStale, el} from "../dom.js";
import {isCurrentScenario} from "../page-scenario.js";
import type {BackgroundCalculationResult, PlanRenderContext} from "../state/live-plan.js";
import type {GrowthPathOverlayData} from "./map-overlay.js";
import {formatClusterAndMachineCounts} from "./readout.js";

export type MonthlySizingForecastResult = BackgroundCalculationResult<readonly MonthlyManagementPlaneSize[]>;
export type NextClusterResult = BackgroundCalculationResult<NextCluster | undefined>;

export interface GrowthTimelineMarker extends GrowthTimelineEntry {
  readonly letter: string;
}

const LETTERS = "ABCDEFGH";
const NOT_SOON = `not within ${scenarioFields.horizon.max / 12} years`;

/**
 * Lists up to eight growth milestones, lettered A to H for the scale map. The first and last month are always included.
 * Between them come the earliest months in which the fleet changes size class, needs a different number of management
 * clusters or starts to exceed a limit.
 */
export function listGrowthTimelineMarkers(months: readonly MonthlyManagementPlaneSize[]): GrowthTimelineMarker[] {
  const events = buildGrowthTimeline(months);
  const listedEvents =
    events.length > LETTERS.length ? [...events.slice(0, LETTERS.length - 1), ...events.slice(-1)] : events;
  return listedEvents.map((event, index) => ({...event, letter: LETTERS.charAt(index)}));
}

/** Returns the fleet that needs the next management cluster, within the forecast or after it, and says when. */
export function locateNextCluster(
  months: readonly MonthlyManagementPlaneSize[],
  later: NextCluster | undefined
): GrowthPathOverlayData["next"] {
  const added = months.find(({managementClusters}) => managementClusters > (months[0]?.managementClusters ?? 0));
  const next = added ?? later;
  if (!next) return undefined;

  const size = `as it grows to ${formatCount(next.clusters, "clusters")},`;
  if (added) return {...added, when: [size, `in ${formatForecastDate(added.date)}`]};
  if (!later?.year) return {...next, when: [size, NOT_SOON]};

  const isLastYear = months.at(-1)?.date.startsWith(String(later.year));
  return {...later, when: [`${size} ${isLastYear ? "later " : ""}in ${later.year}`]};
}

export function renderScalePageHeading(
  {input}: PlanRenderContext,
  path: MonthlySizingForecastResult | undefined
): HTMLElement {
  const text = path ? describeNextRequiredChange(path.value) : "Calculating…";
  return dimElementWhenStale(el("span", "", text), path?.input === input);
}

export function renderScaleLeadParagraph(live: PlanRenderContext): HTMLElement {
  const {plan, bomPlan, catalog, currency} = live;
  const problem = convertDollarAmountsInText(describeDesignProblem(plan), currency);
  return el(
    "span",
    "",
    `${describeManagementClusterCount(bomPlan)}. `,
    problem ? el("b", "warning", problem) : describeClusterCountReason(bomPlan, catalog)
  );
}

export function renderSizingChangeList(
  {value: months, input}: MonthlySizingForecastResult,
  next: NextClusterResult | undefined
): HTMLElement {
  const events = listGrowthTimelineMarkers(months);
  const omitted = buildGrowthTimeline(months).length - events.length;
  const items = events.map((event) =>
    el(
      "li",
      "",
      el("i", "", event.letter),
      el("b", "", formatShortMonth(event.date)),
      el("span", "", event.text),
      el("small", "", formatClusterAndMachineCounts(event))
    )
  );

  const list = el("ol", {class: "rows path-events", "aria-label": "Changes along the growth path"}, items);
  const note =
    omitted > 0 && el("small", "", `Not listed: ${formatCount(omitted, "changes")} between the last two rows.`);
  const later = next?.input === input && next.value && el("p", "next-cluster", describeNextCluster(next.value));
  return dimElementWhenStale(el("div", "", list, note, later), isCurrentScenario(input));
}

function describeNextCluster({clusters, machines, year}: NextCluster): string {
  const size = `${formatCount(clusters, "clusters")} and ${formatCount(machines, "machines")}`;
  return `The fleet needs its next management cluster once it has grown to ${size}. At the same growth, that is ${year ? `in ${year}` : NOT_SOON}.`;
}
