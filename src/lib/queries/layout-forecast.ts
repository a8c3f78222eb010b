import {group, least, sum} from "d3-array";
import type {Catalog} from "../catalog/tables.js";
import {tcoLabel} from "../cost/cost.js";
import {evaluateAsNumbers} from "../engine/value.js";
import {failureRow} from "../failure/failure.js";
import {type FailureScope, lossesOf} from "../failure/losses.js";
import {type FailureRow, worstLoss} from "../failure/messages.js";
import {dateText} from "../growth/dates.js";
import {forecastGrowth, type GrowthForecast} from "../growth/forecast.js";
import {layoutWords} from "../layout/compare.js";
import {type LayoutOption, layoutsOf, rejectionReason} from "../layout/layouts.js";
import {formatMessage} from "../model/messages.js";
import {isOnExistingHosts} from "../plan/headline.js";
import {type Plan, plan} from "../plan/plan.js";
import type {ScenarioInput} from "../scenario/fields.js";
import {type Currency, displayCurrency, formatMoney} from "../text/currency.js";
import {formatList, formatPercent} from "../text/format.js";

export type LayoutsAhead = ReturnType<typeof layoutsAhead>;
export type LayoutColumn = ReturnType<typeof columnOf>;

/** The layouts that work for a fleet until the day that it is planned for, and the present one, which is the first. */
export function layoutsAhead(input: ScenarioInput, catalog: Catalog, today: string) {
  const grown = (scenario: ScenarioInput) => forecastGrowth(scenario, catalog, today);
  const own = grown(input); // as it is set: where the layout is left to the fleet, it may change on the way
  const {clusters, date} = lastOf(own).fleet;
  const all = layoutsOf(input, catalog).flatMap((option) => {
    const {clusters, environments} = option.plan.management;
    const isOneAgain = clusters === (environments?.length ?? 1) && !["single", "sharded"].includes(option.id);
    if (isOneAgain && !option.isCurrent) return [];
    const ahead = option.isCurrent ? own : rejectionReason(option.plan) ? undefined : grown(option.input);
    return columnOf(option, ahead, catalog);
  });
  const works = all.filter(({fault}) => !fault);
  const columns = [...all.filter(({isCurrent}) => isCurrent), ...works.filter(({isCurrent}) => !isCurrent)];
  const otherSizing = otherSizingColumn(input, catalog, today);
  const months = own.months.length - 1;
  const fillings = {
    clusters,
    date: dateText(date),
    names: formatList(columns.flatMap(({name, fault}) => (fault ? [] : name))),
    isSeveral: works.length > 1,
    unviable: otherSizing.fault && otherSizing.name
  };
  const faults = Array.from(
    group(all, ({fault}) => fault),
    ([fault, alike]) =>
      fault && formatMessage(catalog, "layouts/fault", {names: alike.map(({name}) => `“${name}”`), fault})
  );
  return {
    columns,
    /** The design of the other sizing method: the guide's, or the calculated one if the plan follows the guide. */
    otherSizing,
    clusters: own.growth.scenario.clusters,
    months,
    date: fillings.date,
    caption: formatMessage(catalog, `layouts/${works.length ? "work" : "none"}`, fillings),
    faults: faults.filter(Boolean).join(" "),
    sentence: works.length
      ? comparedSentence(columns, months, displayCurrency(input), catalog)
      : formatMessage(catalog, "layouts/none", fillings)
  };
}

function otherSizingColumn(input: ScenarioInput, catalog: Catalog, today: string): LayoutColumn {
  const changes = {
    basis: input.basis === "guide" ? "demand" : "guide",
    layout: "auto",
    managementClusters: "auto"
  } as const;
  const other = {...input, ...changes};
  const planned = plan(other, catalog);
  const losses = evaluateAsNumbers(() => lossesOf(planned, catalog));
  const option = {
    id: planned.management.layout,
    isCurrent: false,
    hypothetical: false,
    input: other,
    plan: planned,
    losses
  };
  const tier = catalog.tiers.find(({id}) => id === planned.tier.id)?.label;
  const name = changes.basis === "guide" ? `NKP scaling guide design (${tier})` : "Calculated design";
  return {...columnOf(option, forecastGrowth(other, catalog, today), catalog), name, changes};
}

const lastOf = ({months}: GrowthForecast) => months.reduce((_, month) => month);

/** @param ahead none for what does not work from the start */
function columnOf(
  option: Pick<LayoutOption, "id" | "isCurrent" | "hypothetical" | "input" | "plan" | "losses">,
  ahead: GrowthForecast | undefined,
  catalog: Catalog
) {
  const {id, isCurrent, hypothetical, input, plan, losses} = option;
  const then = ahead && lastOf(ahead);
  const more = then && then.plan.management.clusters > plan.management.clusters && then.plan.management.clusters;
  const lost = (scope: FailureScope) => evaluateAsNumbers(() => failureRow(worstLoss(losses, scope), plan, catalog));
  const clusterFailure = lost("management-cluster");
  const regionFailure = lost("region");
  const {name, what} = layoutWords(plan, catalog);
  const {layout = "auto", managementClusters = "auto", regions} = input;
  const changes: ScenarioInput = {layout, managementClusters, ...(regions && {regions})};
  return {
    ...{id, isCurrent, hypothetical, name},
    what: formatMessage(catalog, "layouts/what", {what, hypothetical, more, date: then && dateText(then.fleet.date)}),
    regions: plan.management.regions.map(({managementClusters}) => managementClusters),
    changes,
    fault: rejectionReason(plan) || (then ? rejectionReason(then.plan) : ""),
    buy: ahead ? buyWords(ahead, plan, catalog) : "",
    usd: ahead?.money?.tco,
    monthlyUsd: plan.cost?.eachMonth.plan,
    clusterFailure: summarizeFailure(clusterFailure),
    regionFailure: summarizeFailure(regionFailure),
    regionShare: worstLoss(losses, "region").clusterShare
  };
}

/** The blast radius of one failure, in workload clusters. */
export interface FailureSummary {
  readonly down: number;
  readonly unmanaged: number;
  /** The minutes until all running clusters are managed again; 0 if none lose their management. */
  readonly recoveryMinutes: number;
}

function summarizeFailure({down, unmanaged, recoveryMinutes}: FailureRow): FailureSummary {
  return {down: down.clusters, unmanaged: unmanaged.clusters, recoveryMinutes: recoveryMinutes.likely};
}

/** Servers or hosts where they are bought, room where hosts are there, and else machines: at the start, and in all by the day. */
function buyWords(ahead: GrowthForecast, plan: Plan, catalog: Catalog): string {
  const servers = (until: number) =>
    sum(ahead.purchases, ({month, hosts}) => (month <= until ? sum(hosts, ({added}) => added) : 0));
  const {fleet, plan: last} = lastOf(ahead);
  const isBuying = servers(fleet.month) > 0;
  const [bought, taken] = plan.cost && isOnExistingHosts(plan.cost) ? ["hosts", "room"] : ["servers", "machines"];
  const kind = isBuying ? bought : taken;
  const of = ({bought, totals}: Plan) =>
    (kind === "room" ? bought?.totals.vcpu : bought?.totals.instances) ?? totals.nodes;
  const [now, then] = isBuying ? [ahead.money?.servers ?? 0, servers(fleet.month)] : [of(plan).plan, of(last).plan];
  return formatMessage(catalog, `layouts-buy/${kind}`, {now, later: then > now && then, date: dateText(fleet.date)});
}

/** What would cost less than the present layout, or else lose less with a region. */
function comparedSentence(
  [own, ...others]: readonly LayoutColumn[],
  months: number,
  currency: Currency,
  catalog: Catalog
): string {
  if (!own) return "";
  const real = others.filter(({hypothetical}) => !hypothetical);
  const cheaper = real.filter(({usd = 0}) => own.fault || usd < (own.usd ?? 0));
  const safer = real.filter(({regionShare}) => regionShare < own.regionShare);
  const other = least(cheaper.length ? cheaper : safer, ({usd}) => usd);
  const fillings = {label: tcoLabel(months), tco: formatMoney(own.usd ?? 0, currency)};
  const first = formatMessage(catalog, `layouts/${cheaper.length ? "own" : "cheapest"}`, fillings);
  if (!other) return first;
  const share = other.regionShare !== own.regionShare && formatPercent(other.regionShare);
  const instead = {name: other.name, tco: formatMoney(other.usd ?? 0, currency), share};
  return `${first} ${formatMessage(catalog, "layouts/other", {...instead, own: formatPercent(own.regionShare)})}`;
}
