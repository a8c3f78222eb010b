// Forecasts the fleet under each possible layout, so that the layouts can be compared by cost and blast radius.

import {group, groups} from "d3-array";
import {formatList} from "../../common/text/format.js";
import {formatMessage} from "../../inputs/catalog/messages.js";
import type {Catalog} from "../../inputs/catalog/tables.js";
import type {ScenarioInput} from "../../inputs/scenario/fields.js";
import {resolvePlatformId} from "../../inputs/scenario/platform.js";
import {isHybridFleet} from "../../inputs/scenario/region-providers.js";
import {completeScenario} from "../../inputs/scenario/scenario.js";
import {formatForecastDate} from "../../model/base/forecast-dates.js";
import {projectFleetAtMonth, resolveForecastInputs, withFleetSize} from "../../model/fleet/projection.js";
import {plan} from "../../model/plan/plan.js";
import {applyChanges, assessDesign, type DesignAssessment} from "../designs/assessment/assess.js";
import {getLayoutNameAndDescription} from "../designs/candidates/describe.js";
import {
  type EvaluatedManagementLayout,
  explainWhyLayoutIsRuledOut,
  planLayoutsWithVariants
} from "../designs/candidates/layouts.js";
import {type LargestFailures, summarizeLargestFailures} from "../failure/largest.js";
import {sampleFleet} from "../search/screen.js";

/** The cost and blast radius of one management cluster layout, such as one per region, for comparison with others. */
export interface LayoutCostAndBlastRadius
  extends Pick<EvaluatedManagementLayout, "id" | "isCurrent" | "hypothetical">,
    LargestFailures {
  readonly name: string;
  /** The names of the other layouts that give this fleet the same management clusters and cost. */
  readonly sameAs: readonly string[];
  /** A short description of the layout's management clusters. */
  readonly description: string;
  /** The number of management clusters in each region. */
  readonly regions: readonly number[];
  /** The scenario changes that select this layout. */
  readonly changes: ScenarioInput;
  /** Why the layout is not viable, now or in any forecast month. It is "" if the layout is viable. */
  readonly infeasibleReason: string;
  /** The requirements that the layout misses, in a few words each. */
  readonly misses: readonly string[];
  /** A description of the hardware to acquire at the start and by the planning horizon. */
  readonly hardware: string;
  /** The TCO in USD. */
  readonly usd: number;
  /** The recurring monthly payment in USD. */
  readonly monthlyUsd: number;
}

/** The comparison of a fleet's layouts up to the planning horizon. */
export interface ClusterLayoutComparison {
  /** The current layout, followed by the other viable layouts. */
  readonly columns: readonly LayoutCostAndBlastRadius[];
  /**
   * The cost and blast radius under the other sizing method: the NKP scaling guide if the plan uses Headroom's
   * calculation, and vice versa. It is `undefined` if that design is not viable, or if the guide does not cover the
   * platform.
   */
  readonly otherSizing: LayoutCostAndBlastRadius | undefined;
  readonly clusters: number;
  readonly months: number;
  /** The planning horizon, formatted for display. */
  readonly date: string;
  readonly caption: string;
  /** The sentences that explain why the layouts missing from `columns` are not viable. */
  readonly infeasibleReasons: string;
}

/** Compares the current layout's cost and blast radius with those of each layout that stays viable as the fleet grows. */
export function compareClusterLayoutsOverForecast(
  input: ScenarioInput,
  catalog: Catalog,
  today: string
): ClusterLayoutComparison {
  const {scenario, samples} = sampleFleet(input, catalog, today);
  const {clusters, date, month: months} = samples.at(-1) ?? samples[0];
  const options = planLayoutsWithVariants(input, catalog).filter(({id, isCurrent, plan: {management}}) => {
    const duplicatesSingleLayout =
      management.clusters === (management.environments?.length ?? 1) && !["single", "sharded"].includes(id);
    return isCurrent || !duplicatesSingleLayout;
  });

  const candidates = options.map((option) => {
    const {name} = getLayoutNameAndDescription(option.plan, catalog);
    // A layout that does not work is only named, so it needs no forecast.
    const fault = option.isCurrent ? "" : findLayoutFault(option, catalog, today);
    if (fault) return {name, infeasibleReason: fault};

    const changes = option.isCurrent ? {} : listLayoutChanges(option);
    const column = buildColumn(
      option,
      changes,
      assessDesign(applyChanges(input, changes), catalog, today),
      date,
      catalog
    );
    const {infeasibleReason} = column;
    return {name, infeasibleReason, column: infeasibleReason && !option.isCurrent ? undefined : column};
  });
  const comparesSizing = scenario.basis === "guide" || resolvePlatformId(scenario).startsWith("nkp");
  const otherSizing = comparesSizing ? otherSizingColumn(input, date, catalog, today) : undefined;

  const viable = candidates.filter(({infeasibleReason}) => !infeasibleReason);
  const shown = candidates.flatMap(({column}) => column ?? []);
  const columns = [...shown.filter(({isCurrent}) => isCurrent), ...shown.filter(({isCurrent}) => !isCurrent)];
  const params = {
    clusters,
    date: formatForecastDate(date),
    names: formatList(columns.flatMap(({name, infeasibleReason}) => (infeasibleReason ? [] : name))),
    isSeveral: viable.length > 1
  };
  const faults = Array.from(
    group(candidates, ({infeasibleReason}) => infeasibleReason),
    ([fault, layouts]) =>
      fault && formatMessage(catalog, "layouts/fault", {names: layouts.map(({name}) => `“${name}”`), fault})
  );

  return {
    columns: mergeIdenticalLayouts(columns),
    otherSizing: otherSizing?.infeasibleReason ? undefined : otherSizing,
    clusters: scenario.clusters,
    months,
    date: params.date,
    caption: formatMessage(catalog, `layouts/${viable.length ? "work" : "none"}`, params),
    infeasibleReasons: faults.filter(Boolean).join(" ")
  };
}

function listLayoutChanges({input, plan}: EvaluatedManagementLayout): ScenarioInput {
  const {layout = "auto", managementClusters = "auto", regions} = input;
  return {
    layout,
    managementClusters,
    ...(regions && {regions}),
    ...(isHybridFleet(plan.scenario) && {hybridManagement: plan.scenario.hybridManagement})
  };
}

/** Keeps the first of the layouts that have the same figures, and lists the others in its `sameAs`. */
function mergeIdenticalLayouts(layouts: readonly LayoutCostAndBlastRadius[]): LayoutCostAndBlastRadius[] {
  const identical = groups(layouts, ({regions, usd, monthlyUsd, clusterFailure, regionFailure, infeasibleReason}) =>
    JSON.stringify([regions, usd, monthlyUsd, clusterFailure, regionFailure, infeasibleReason])
  );
  return identical.flatMap(([, [first, ...others]]) => (first ? {...first, sameAs: others.map(({name}) => name)} : []));
}

/** Returns why a layout is not viable, either now or at the planning horizon, or "" if it is viable. */
function findLayoutFault({input, plan: current}: EvaluatedManagementLayout, catalog: Catalog, today: string): string {
  const growth = resolveForecastInputs(completeScenario(input, catalog), today);
  return (
    explainWhyLayoutIsRuledOut(current) ||
    explainWhyLayoutIsRuledOut(
      plan(withFleetSize(growth.scenario, projectFleetAtMonth(growth.settings.horizon, growth)), catalog, {
        minCounts: {}
      })
    )
  );
}

function otherSizingColumn(
  input: ScenarioInput,
  until: string,
  catalog: Catalog,
  today: string
): LayoutCostAndBlastRadius {
  const changes = {
    basis: input.basis === "guide" ? "demand" : "guide",
    layout: "auto",
    managementClusters: "auto"
  } as const;
  const other = {...input, ...changes};
  const planned = plan(other, catalog);
  const option = {id: planned.management.layout, isCurrent: false, hypothetical: false, plan: planned};
  const tier = catalog.tiers.find(({id}) => id === planned.tier.id)?.label;
  const name = changes.basis === "guide" ? `NKP scaling guide design (${tier})` : "Calculated design";
  return {...buildColumn(option, changes, assessDesign(other, catalog, today), until, catalog), name};
}

function buildColumn(
  option: Pick<EvaluatedManagementLayout, "id" | "isCurrent" | "hypothetical" | "plan">,
  changes: ScenarioInput,
  assessment: DesignAssessment,
  until: string,
  catalog: Catalog
): LayoutCostAndBlastRadius {
  const {id, isCurrent, hypothetical, plan} = option;
  const finalCount =
    assessment.finalManagementClusters > plan.management.clusters && assessment.finalManagementClusters;
  const {name, description} = getLayoutNameAndDescription(plan, catalog);

  return {
    id,
    isCurrent,
    hypothetical,
    name,
    sameAs: [],
    description: formatMessage(catalog, "layouts/what", {
      what: description,
      hypothetical,
      more: finalCount,
      date: formatForecastDate(until)
    }),
    regions: plan.management.regions.map(({managementClusters}) => managementClusters),
    changes,
    infeasibleReason: assessment.fault,
    misses: assessment.misses.map(({summary}) => summary),
    hardware: assessment.hardware,
    usd: assessment.tco,
    monthlyUsd: assessment.monthly,
    ...summarizeLargestFailures(plan, catalog)
  };
}
