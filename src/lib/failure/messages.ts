import type {Catalog} from "../catalog/tables.js";
import type {Role} from "../catalog/vocabulary.js";
import {changeWords} from "../cost/purchase-summary.js";
import type {Estimate} from "../engine/estimates.js";
import {type Evaluated, numberOf, type Value} from "../engine/value.js";
import {formatMessage} from "../model/messages.js";
import type {PlanValues} from "../plan/plan.js";
import {GLOBAL} from "../scenario/parse.js";
import {formatDuration, formatNumber, formatQuantity} from "../text/format.js";
import type {MessageParams} from "../text/message-template.js";
import type {MissingHardware, OverLimit} from "./capacity.js";
import {type FailureScope, failureScopes, type LossValues, losesHosted} from "./losses.js";

/**
 * What becomes of the management, the best first: it goes on by itself; the others take it over with what they have, or
 * with more hardware, or cannot without passing a hard limit; or nothing is left and it is restored from a backup.
 */
export const failureOutcomes = ["goes-on", "taken-over", "taken-over-with-more", "beyond-limits", "restored"] as const;
export type FailureOutcome = (typeof failureOutcomes)[number];

export interface Consequence {
  readonly outcome: FailureOutcome;
  readonly missing: MissingHardware;
  /** Where what is missing is bought; undefined where every region has the same prices. */
  readonly places: readonly string[] | undefined;
  readonly recoveryMinutes: Estimate<Value>;
  readonly takers: number;
  readonly makers: number;
  readonly over: readonly OverLimit[];
  /** Workload clusters that are down and may not be made anew in another region. */
  readonly stranded: Value;
}

export interface FailureRowValues extends LossValues {
  readonly outcome: FailureOutcome;
  /** Whether what still runs has a manager with what is bought, without a backup and within the hard limits. */
  readonly survived: boolean;
  readonly missing: MissingHardware;
  /**
   * How many limits are over once the others have taken over, and are not before.
   * @TJS-type integer
   */
  readonly limitsPassed: number;
  /** Until every workload cluster that still runs is managed again; 0 where none loses its manager. */
  readonly recoveryMinutes: Estimate<Value>;
  /** To create the machines of those that went down elsewhere, by all management clusters that are left or set up anew. */
  readonly rebuildHours: Value;
  readonly message: string;
  /** The same in few words, for columns: what stops, what it takes to go on, and the limits that are over then. */
  readonly stops: readonly string[];
  readonly takes: string;
  readonly exceeds: readonly string[];
}

export type Loss = Evaluated<LossValues>;
export type FailureRow = Evaluated<FailureRowValues>;

/** What a plan survives: a row for the worst site, for the largest management cluster, and for each region. */
export interface Failure {
  readonly rows: readonly FailureRow[];
  readonly note: string;
}

export const scopeWords = {site: "a zone", "management-cluster": "a management cluster", region: "a region"} as const;

/** What a failure means: what it takes, who takes over, and what must stay. */
export function failureWords(loss: LossValues, consequence: Consequence, plan: PlanValues, catalog: Catalog) {
  const {scope, id, region, down, unmanaged} = loss;
  const [dead, left] = [numberOf(down.clusters), numberOf(unmanaged.clusters)];
  const stranded = numberOf(consequence.stranded);
  const time = left && formatDuration(numberOf(consequence.recoveryMinutes.likely));
  const others = scope === "region" && plan.scenario.clusters - dead - left;
  const part = formatMessage(catalog, `failure-part/${scope}`, {id, region});
  const sentence = lossSentence({down: dead, unmanaged: left}, part, catalog, {time, others});
  const alsoLost = [
    ...centralSentences(loss, plan, catalog),
    ...(losesHosted(loss, plan) ? [formatMessage(catalog, "failure-hosted")] : [])
  ];
  const staying = stranded > 0 ? [formatMessage(catalog, "failure-stranded", {clusters: stranded, region})] : [];
  const {sentences, takes, exceeds} = takeoverWords(loss, consequence, plan, catalog);
  return {
    message: [sentence, ...alsoLost, ...sentences, ...staying].join(" "),
    stops: [
      formatMessage(catalog, dead || left ? "stops/some" : "stops/none", {down: dead, unmanaged: left}),
      ...alsoLost,
      ...staying
    ],
    takes,
    exceeds
  };
}

export function lossSentence(
  {down, unmanaged}: {readonly down: number; readonly unmanaged: number},
  part: string,
  catalog: Catalog,
  more: MessageParams = {}
): string {
  const what = down ? (unmanaged ? "both" : "down") : unmanaged ? "unmanaged" : "none";
  return formatMessage(catalog, `failure-loss/${what}`, {part, down, unmanaged, ...more});
}

/** What stands in the first region for all of them. */
function centralSentences({scope, region}: LossValues, {bill, scenario}: PlanValues, catalog: Catalog): string[] {
  if (scope !== "region") return [];
  const first = scenario.regions[0]?.name;
  const roles = bill.filter((line) => line.region === GLOBAL).map(({role}) => role);
  const hasMetrics = !roles.every(isOfFleetController);
  if (region !== first) return hasMetrics ? [formatMessage(catalog, "failure-metrics-elsewhere", {first, region})] : [];
  const isFar = scenario.regions.length > 1;
  return [
    ...(isFar && roles.some(isOfFleetController) ? [formatMessage(catalog, "failure-fleet-controller")] : []),
    ...(hasMetrics ? [formatMessage(catalog, "failure-metrics")] : [])
  ];
}

function isOfFleetController(role: Role): boolean {
  return role.startsWith("fleet-") || role === "federation-controller";
}

/** Where a region took all that it managed down with it, there is something to take over once that is made anew. */
function takeoverWords(loss: LossValues, consequence: Consequence, plan: PlanValues, catalog: Catalog) {
  const {scope, region, unmanaged} = loss;
  const {outcome, takers, over, missing, places} = consequence;
  const isAnew = scope === "region" && !numberOf(unmanaged.clusters) && !plan.scenario.residency.includes(region);
  const isBeyond = outcome === "beyond-limits";
  const isTaken = outcome !== "goes-on" && outcome !== "restored";
  const exceeds = over
    .filter((limit) => isTaken && (isBeyond ? limit.class === "hard" : !limit.alreadyOver))
    .map(({words}) => words);
  const told = {takers, limits: exceeds.join(", and "), ...hardwareOf(missing, catalog), places, isAnew};
  const sentences = [
    ...(outcome !== "goes-on" || scope === "site" ? [`takeover/${outcome}${isTaken && isAnew ? "/anew" : ""}`] : []),
    ...(exceeds.length && !isBeyond ? ["takeover-limits"] : [])
  ].map((id) => formatMessage(catalog, id, told));
  return {sentences, takes: formatMessage(catalog, `takes/${outcome}`, told), exceeds};
}

/** What it takes, and what that costs a month; larger machines may do without more nodes. */
function hardwareOf({nodes, vcpu, memoryGiB, machines, month}: MissingHardware, catalog: Catalog): MessageParams {
  const amounts = [
    [nodes, "nodes"],
    [vcpu, "vCPU"],
    [memoryGiB, "GiB RAM"]
  ] as const;
  const hardware = amounts.flatMap(([value, unit]) => (numberOf(value) ? formatQuantity(numberOf(value), unit) : []));
  return {
    hardware: changeWords(machines, catalog) || hardware,
    month: month && formatNumber(Math.round(numberOf(month)))
  };
}

/** Summarizes which failures the management plane tolerates, with the most serious finding first. */
export function survivedSentence(failure: Pick<Failure, "rows">, catalog: Catalog): string {
  const worst = failureScopes.map((scope) => worstFailure(failure, scope));
  const overLimit = worst
    .filter(limitsExceeded)
    .map((row) =>
      formatMessage(catalog, "survives/beyond", {scope: scopeWords[row.scope], limits: row.exceeds.join(", and ")})
    );
  const warning = overLimit.length ? [formatMessage(catalog, "survives/not-redundant")] : [];

  const verdicts = (["no", "more", "yes"] as const).flatMap((verdict) => {
    const scopes = worst.filter((row) => judgeTolerance(row) === verdict).map(({scope}) => scopeWords[scope]);
    return scopes.length ? formatMessage(catalog, `survives/${verdict}`, {scopes}) : [];
  });

  return [...warning, ...overLimit, ...verdicts].join(" ");
}

/**
 * Explains why the remaining management clusters cannot take over after a failure with their hardware and within their
 * limits. Returns "" if the management clusters are N+1.
 */
export function describeRedundancyGap(failure: Pick<Failure, "rows">, catalog: Catalog): string {
  const row = worstFailure(failure, "management-cluster");
  const overLimit = ({scope, exceeds}: FailureRow) =>
    formatMessage(catalog, "redundancy/limits", {scope: scopeWords[scope], limits: exceeds.join(", and ")});

  if (row.down.clusters > 0) return formatMessage(catalog, "redundancy/hosted", {down: row.down.clusters});
  if (row.outcome === "restored")
    return formatMessage(catalog, "redundancy/restore", {time: formatDuration(row.recoveryMinutes.likely)});
  if (row.outcome === "beyond-limits" || limitsExceeded(row)) return overLimit(row);
  if (row.outcome === "taken-over-with-more")
    return formatMessage(catalog, "redundancy/hardware", {vcpu: row.missing.vcpu});

  const region = worstFailure(failure, "region");
  return limitsExceeded(region) ? overLimit(region) : "";
}

/**
 * Returns whether the management plane tolerates a failure: "yes", "no", or only with "more" hardware. Returns undefined if
 * the hardware is sufficient but failover exceeds a limit, which is reported separately.
 */
function judgeTolerance(row: FailureRow): "yes" | "more" | "no" | undefined {
  if (managementAfterFailure(row) === "taken-over-with-more") return "more";
  if (!isManagedAgain(row)) return "no";
  return limitsExceeded(row) ? undefined : "yes";
}

const limitsExceeded = (row: FailureRow) =>
  managementAfterFailure(row).startsWith("taken-over") ? row.limitsPassed : 0;

/** A failure for a cell: "150 clusters cannot be changed for 37 min; restored elsewhere from a backup". */
export function shortFailure(failure: FailureRow, catalog: Catalog): string {
  const {scope, down, unmanaged, clusterShare, recoveryMinutes} = failure;
  const outcome = managementAfterFailure(failure);
  const hasOthers = outcome !== "goes-on" || (scope === "region" && clusterShare < 1);
  const time = formatDuration(recoveryMinutes.likely);
  const said = [
    down.clusters > 0 && formatMessage(catalog, "after-failure/down", {clusters: down.clusters}),
    unmanaged.clusters > 0 && formatMessage(catalog, "after-failure/unmanaged", {clusters: unmanaged.clusters, time}),
    !clusterShare && formatMessage(catalog, "after-failure/none"),
    hasOthers && formatMessage(catalog, `after-failure/${outcome}`, {limits: limitsExceeded(failure)}),
    failure.stops.includes(formatMessage(catalog, "failure-metrics")) && formatMessage(catalog, "after-failure/metrics")
  ];
  return said.filter(Boolean).join("; ");
}

/** The loss of its scope that takes most workload clusters, the first of equals. */
export function worstLoss(losses: readonly Loss[], scope: FailureScope): Loss {
  return worst(losses, scope, (a, b) => a.clusterShare - b.clusterShare);
}

/** The most API servers of workload clusters that one loss of a scope takes away. */
export const mostDown = (losses: readonly Loss[], scope: FailureScope) =>
  worst(losses, scope, (a, b) => a.down.clusters - b.down.clusters).down.clusters;

/** The failure of its scope after which the management fares worst, then the one that exceeds most limits, or lacks most. */
export function worstFailure({rows}: Pick<Failure, "rows">, scope: FailureScope): FailureRow {
  const rank = ({outcome}: FailureRow) => failureOutcomes.indexOf(outcome);
  return worst(
    rows,
    scope,
    (a, b) => rank(a) - rank(b) || a.limitsPassed - b.limitsPassed || a.missing.vcpu - b.missing.vcpu
  );
}

function worst<L extends Loss>(all: readonly L[], scope: FailureScope, compare: (a: L, b: L) => number): L {
  const own = all.filter((loss) => loss.scope === scope); // every plan has a loss of each scope
  return own.reduce((most, next) => (compare(next, most) > 0 ? next : most));
}

/**
 * What becomes of the management of the clusters that still run, which every view says in the same words. A region takes
 * its clusters down with it, so that what is left may need nobody to take over, though a smaller loss did. Control planes
 * that went down with the management cluster that hosted them come back from backups, whoever takes over.
 */
export function managementAfterFailure({survived, outcome, unmanaged}: FailureRow): FailureOutcome {
  if (survived) return unmanaged.clusters ? outcome : "goes-on";
  const isFromBackups = outcome === "taken-over" || (outcome === "taken-over-with-more" && !unmanaged.clusters);
  return isFromBackups ? "restored" : outcome;
}

/** Whether what still runs has a manager again without a backup, maybe with more hardware. */
export function isManagedAgain(row: FailureRow): boolean {
  return !["beyond-limits", "restored"].includes(managementAfterFailure(row));
}

/** Minutes until every cluster has its manager again; undefined where a failure leaves none without. */
export function minutesWithoutManagement({recoveryMinutes}: Pick<FailureRow, "recoveryMinutes">): Estimate | undefined {
  return recoveryMinutes.likely ? recoveryMinutes : undefined;
}
