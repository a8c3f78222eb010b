// Prepares the layout comparison for display: descriptions and a table of cost differences.

import {groups, sort} from "d3-array";
import {exactCostSumFormula} from "../../../common/engine/common-formulas.js";
import {evaluateAsNumbers, figure, labelValueWithPlanSection} from "../../../common/engine/value.js";
import type {Currency} from "../../../common/text/currency.js";
import {upperFirst} from "../../../common/text/format.js";
import {formatMessage, formatVariant} from "../../../inputs/catalog/messages.js";
import type {Catalog} from "../../../inputs/catalog/tables.js";
import {formatFleetProviders, isHybridFleet, usesHybridHub} from "../../../inputs/scenario/region-providers.js";
import {getCostBreakdownEntryLabel} from "../../../model/cost/pricing.js";
import {roundPreservingTotal} from "../../../model/cost/rounding.js";
import {listHubNames} from "../../../model/placement/hubs.js";
import type {ManagementClusterLayoutId} from "../../../model/placement/placement.js";
import type {Plan, TraceablePlan} from "../../../model/plan/plan.js";

/** The name and description that users see for a management cluster layout. */
export interface LayoutNameAndDescription {
  /** The layout's name, such as "Regional". */
  readonly name: string;
  /** A short description of the layout's management clusters. */
  readonly description: string;
}

/** Returns the name of a plan's layout, such as "Regional", and a short description of its management clusters. */
export function getLayoutNameAndDescription({management, scenario}: Plan, catalog: Catalog): LayoutNameAndDescription {
  const {layout, clusters, regions, environments = []} = management;
  const isEvenlySpread = new Set(regions.map(({managementClusters}) => managementClusters)).size === 1;
  const hubs = listHubNames(management).length;
  const params = {
    count: clusters,
    home: regions[0]?.name,
    providers: formatFleetProviders(scenario),
    each: isEvenlySpread && clusters / regions.length,
    regions: hubs,
    hubs,
    hasOthers: regions.length > 1,
    hasRemoteRegions: regions.some(({managementClusters}) => !managementClusters),
    isApart: hubs > 1
  };

  const unscaledId = clusters > 1 ? "environments" : "single";
  const isUnscaled = clusters === Math.max(1, environments.length) && layout !== "sharded";
  const hybridId = usesHybridHub(scenario) ? "hub" : isHybridFleet(scenario) && isUnscaled && "providers";
  const id = hybridId || (isUnscaled ? unscaledId : layout);
  return {
    name: formatMessage(catalog, `layout-name/${id}`, params),
    description: formatMessage(catalog, `layout-what/${id}`, params)
  };
}

/** Breaks the amortized monthly cost down by node role, such as etcd, and by kind of network traffic. */
export function breakDownCost({cost}: TraceablePlan, catalog: Catalog) {
  const roles = (cost?.byRole ?? []).filter(({id}) => id !== "transfer");
  const flows = groups(cost?.lines.filter(({kind}) => kind === "transfer") ?? [], ({id}) => id.split("/")[1] ?? "");
  return [
    ...roles.map(({id, month}) => ({id, name: upperFirst(getCostBreakdownEntryLabel(id)), month: month.plan})),
    ...flows.map(([id, lines]) => {
      const name = formatVariant(catalog, "layout-cost", id);
      const months = lines.map(({region, month}) => labelValueWithPlanSection(region, month.plan));
      return {id: `traffic-${id}`, name, month: figure(name, "USD/month", exactCostSumFormula, ...months)};
    })
  ];
}

/** One cost item in the layout comparison, with a table cell for each layout. */
export interface LayoutCostRow {
  readonly name: string;
  /**
   * One table cell per layout: the amortized monthly cost in USD, and the dotted path for looking up its calculation.
   * `path` is "" if the layout lacks the cost or the row sums several costs.
   */
  readonly cells: readonly {readonly usd: number; readonly path: string}[];
}

/**
 * Builds a table of monthly costs by layout. Each cost that differs between layouts has a row, and the last row sums
 * the costs that are the same in all layouts.
 */
export function buildLayoutCostTable(
  options: readonly {readonly id: ManagementClusterLayoutId; readonly plan: Plan}[],
  catalog: Catalog
): LayoutCostRow[] {
  const breakdowns = options.map(({id, plan}) => ({id, parts: evaluateAsNumbers(() => breakDownCost(plan, catalog))}));
  const listed = sort(
    breakdowns.flatMap(({parts}) => parts),
    ({id}) => id.startsWith("traffic-")
  );

  const names = new Map(listed.map(({id, name}) => [id, name]));
  const rows = Array.from(names, ([itemId, name]) => ({
    name,
    cells: breakdowns.map(({id, parts}) => {
      const usd = parts.find((item) => item.id === itemId)?.month;
      return {usd: usd ?? 0, path: usd === undefined ? "" : `layouts.${id}.costs.${itemId}.month`};
    })
  }));

  const same = rows.filter(({cells}) => cells.every(({usd}) => usd === cells[0]?.usd));
  const cells = breakdowns.map(() => ({
    usd: exactCostSumFormula.apply(0, ...same.map(({cells}) => cells[0]?.usd ?? 0)),
    path: ""
  }));
  return [
    ...rows.filter((row) => !same.includes(row)),
    ...(same.length ? [{name: formatMessage(catalog, "layout-cost/same"), cells}] : [])
  ];
}

/**
 * Converts one layout's costs from USD to whole units of `currency`, rounded so that they add up to the converted
 * total.
 */
export function roundLayoutCostColumn(usd: readonly number[], totalUsd: number, {rate}: Currency): number[] {
  // The last row is rounded by itself, so that the cost that all layouts share reads the same in each column.
  const amounts = usd.map((amount) => amount * rate);
  const last = Math.round(amounts.at(-1) ?? 0);
  return [...roundPreservingTotal(amounts.slice(0, -1), Math.round(totalUsd * rate) - last), last];
}

/** Explains why the amortized monthly cost differs from the monthly payment. Returns "" if they are equal. */
export function describeAmortizedVsPaidCost({cost}: Plan, catalog: Catalog): string {
  const amortized = Math.round(cost?.month.plan ?? 0);
  const paid = Math.round(cost?.eachMonth.plan ?? 0);
  return amortized === paid ? "" : formatMessage(catalog, "layout-cost/paid", {spread: amortized, paid});
}
