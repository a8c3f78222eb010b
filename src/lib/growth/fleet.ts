import type {Catalog} from "../catalog/tables.js";
import {MONTHS_PER_YEAR} from "../engine/common-formulas.js";
import type {ClusterClass, Milestone} from "../scenario/field-kinds.js";
import {fields, type Scenario, type ScenarioInput} from "../scenario/fields.js";
import {ASSUMED_PERCENT, type GrowthKey} from "../scenario/growth-fields.js";
import {completeScenario} from "../scenario/scenario.js";
import {scaleScenario} from "../sizing/placement/placement.js";
import {addDays, addMonths, daysBetween, firstOfNextMonth, monthsUntil} from "./dates.js";

/** What a scenario's growth comes to; `step` is for how many months a purchase is made. */
export type GrowthSettings = Pick<Scenario, Exclude<GrowthKey, "startsOnDelivery">> & {
  readonly clustersPercent: number;
  readonly step: number;
};

export interface Growth {
  readonly scenario: Scenario;
  /** ISO date, UTC, of month 0. */
  readonly start: string;
  /** ISO date: orders that were due before are late. */
  readonly today: string;
  readonly settings: GrowthSettings;
  /** Whether nobody said how the fleet grows. */
  readonly isAssumed: boolean;
}

/** @param today ISO date from the caller, as the model has no clock */
export function resolveGrowthSettings(scenario: Scenario, today: string): Growth {
  const start = scenario.start === "auto" ? firstOfNextMonth(readyOn(scenario, today)) : scenario.start;
  const {clusters, to, by, growthPercent, mode, per, machinesPercent, clustersNumber, machinesNumber} = scenario;
  const {milestones, leadMonths, leadDays, purchaseMonths: step} = scenario;
  const clustersPercent = scenario.clustersPercent === "auto" ? ASSUMED_PERCENT : scenario.clustersPercent;
  const months = by === "none" ? scenario.horizon : Math.max(1, monthsUntil(by, start));
  const settings: GrowthSettings = {
    ...{start: scenario.start, mode, per, clustersPercent, machinesPercent, clustersNumber, machinesNumber, milestones},
    ...{horizon: Math.min(MOST_MONTHS, months), leadMonths, leadDays, step},
    ...(to !== "none"
      ? {mode: "linear", per: "month", clustersNumber: (to - clusters) / months, machinesNumber: "auto"}
      : growthPercent !== "auto" && {mode: "compound", per: "year", clustersPercent: growthPercent})
  };
  return {scenario, start, today, isAssumed: !isGrowing(scenario), settings};
}

/** Returns a scenario that names its start month, so that its deadlines stay the same whenever it is opened. */
export function withStartPinned(input: ScenarioInput, catalog: Catalog, today: string): ScenarioInput {
  return {...input, start: resolveGrowthSettings(completeScenario(input, catalog), today).start};
}

/** The day on which servers are there that are ordered today; in a cloud nothing has a lead time. */
export const arrivalOf = ({priceBook, leadMonths, leadDays}: Scenario, today: string) =>
  priceBook === "onprem" ? addDays(addMonths(today, leadMonths), leadDays) : today;

/** Nothing runs before its servers. Who names days counts from today, and has the growth until then in the first order. */
function readyOn(scenario: Scenario, today: string): string {
  const {startsOnDelivery, hosts, ownNodes, to, mode} = scenario;
  const namesDays = to !== "none" || mode === "milestones";
  const waits = startsOnDelivery && hosts === "new" && !namesDays && !Object.keys(ownNodes).length;
  return waits ? arrivalOf(scenario, today) : today;
}

export const MOST_MONTHS = fields.horizon.max;

/** The field by which a scenario says how its fleet grows; undefined where growth is only assumed. */
export const grownBy = (input: ScenarioInput) =>
  (["to", "growthPercent", "mode", "clustersPercent"] as const).find(
    (key) => input[key] !== undefined && input[key] !== fields[key].default
  );

export const isGrowing = (input: ScenarioInput) => grownBy(input) !== undefined;

/** A fleet that nobody gave a size has that of its first milestone, and is planned from then on if that lies ahead. */
export function fromFirstMilestone(input: ScenarioInput, today: string): ScenarioInput {
  const {mode, start = "auto", milestones: [first] = []} = input;
  if (mode !== "milestones" || !first || input.clusters !== undefined || input.classes?.length) return input;
  const {date, clusters, machines} = first;
  const isAhead = start === "auto" && date > firstOfNextMonth(today);
  return {...input, clusters, ...(machines && {machines}), ...(isAhead && {start: date})};
}

export interface MonthlyFleet {
  readonly month: number;
  readonly date: string;
  readonly clusters: number;
  readonly machines: number;
  /** Its classes; empty where all clusters are alike. */
  readonly classes: readonly ClusterClass[];
  /** Whether the growth asks for less or more than a fleet may have, so that the nearest number is planned. */
  readonly bounded: boolean;
}

/** Clusters and machines as the growth gives them, before they are whole; no machines where they follow the clusters. */
interface Wanted {
  readonly clusters: number;
  readonly machines?: number | undefined;
}

/**
 * The fleet so many months after the start, rounded half up. By a rate r it is `base × (1 + r)^periods`, by a number a
 * `base + a × periods`. Between milestones it changes by the same number each day: milestones have dates, and months
 * are of uneven length. Before the first milestone it comes from the scenario's fleet on the start date, unless a
 * milestone lies there or before; after the last one it stays.
 */
export function fleetAtMonth(month: number, growth: Growth): MonthlyFleet {
  const date = addMonths(growth.start, month);
  const wanted = wantedAt(month, date, growth);
  const clusters = within(fields.clusters, Math.round(wanted.clusters));
  const followed = scaleScenario(growth.scenario, clusters);
  const asked = wanted.machines === undefined ? followed.machines : Math.round(wanted.machines);
  const machines = within({min: clusters, max: fields.machines.max}, asked);
  return {
    month,
    date,
    clusters,
    machines,
    classes: classesOf(growth.scenario, followed, {clusters, machines}),
    bounded: clusters !== Math.round(wanted.clusters) || machines !== asked || machinesAreCut(growth, wanted, followed)
  };
}

export function isNoLarger(fleet: Pick<MonthlyFleet, "clusters" | "machines">, other: typeof fleet): boolean {
  return fleet.clusters <= other.clusters && fleet.machines <= other.machines;
}

export type FleetSize = Pick<MonthlyFleet, "clusters" | "machines" | "classes">;

export function scenarioAt(scenario: Scenario, {clusters, machines, classes}: FleetSize): Scenario {
  return {...scenario, clusters, machines, classes};
}

/** Classes hold where they add up to the fleet: at the scenario's own numbers, and where machines follow the clusters. */
function classesOf(
  scenario: Scenario,
  followed: Scenario,
  {clusters, machines}: Pick<MonthlyFleet, "clusters" | "machines">
): readonly ClusterClass[] {
  if (clusters === scenario.clusters && machines === scenario.machines) return scenario.classes;
  return machines === followed.machines ? followed.classes : [];
}

/** Whether machines that follow the clusters would be more than a fleet may have. */
function machinesAreCut({scenario}: Growth, {machines}: Wanted, followed: Scenario): boolean {
  const density = scenario.machines / scenario.clusters;
  return machines === undefined && Math.round(density * followed.clusters) > fields.machines.max;
}

function wantedAt(month: number, date: string, {scenario, start, settings}: Growth): Wanted {
  const {mode, per, clustersPercent, machinesPercent, clustersNumber, machinesNumber, milestones} = settings;
  const {clusters, machines} = scenario;
  const periods = month / (per === "year" ? MONTHS_PER_YEAR : 1);
  if (mode === "milestones") return between(pointsOf(milestones, {date: start, clusters, machines}), date);
  const grown = (base: number, change: number) =>
    mode === "compound" ? base * (1 + change / 100) ** periods : base + change * periods;
  const [more, moreMachines] =
    mode === "compound" ? [clustersPercent, machinesPercent] : [clustersNumber, machinesNumber];
  return {
    clusters: grown(clusters, more),
    machines: moreMachines === "auto" ? undefined : grown(machines, moreMachines)
  };
}

function pointsOf(milestones: readonly Milestone[], fleet: Milestone): readonly Milestone[] {
  const [first] = milestones;
  return first && first.date <= fleet.date ? milestones : [fleet, ...milestones];
}

/** The fleet of a day on the straight lines between points, which are sorted; the first holds before them, the last after. */
function between(points: readonly Milestone[], date: string): Wanted {
  const next = points.findIndex((point) => point.date > date);
  const [from, to] = [points.at(next < 0 ? -1 : Math.max(0, next - 1)), points[Math.max(0, next)]];
  if (!from || !to) throw new Error("the forecast has no milestones to interpolate");
  if (next <= 0) return next < 0 ? from : to;
  const share = daysBetween(from.date, date) / daysBetween(from.date, to.date);
  const at = (a: number, b: number) => a + share * (b - a);
  const machines = from.machines && to.machines && at(from.machines, to.machines);
  return {clusters: at(from.clusters, to.clusters), machines};
}

function within({min, max}: {readonly min: number; readonly max: number}, value: number): number {
  return Math.min(max, Math.max(min, value));
}

/** The last day to order what is needed by a date: so many calendar months earlier, and then so many days. */
export function orderDate(date: string, {months, days}: {readonly months: number; readonly days: number}): string {
  return addDays(addMonths(date, -months), -days);
}

/** When something happens, and by when hardware for it must be ordered. */
export interface Deadline {
  readonly month: number;
  readonly date: string;
  /** The date less the lead time. */
  readonly orderBy: string;
  readonly late: boolean;
}

/** The deadline of what a fleet's month brings. In a cloud nothing has a lead time: it is started when it is needed. */
export function deadlineOf(
  {month, date}: Pick<MonthlyFleet, "month" | "date">,
  {settings, scenario, today}: Growth
): Deadline {
  const lead =
    scenario.priceBook === "onprem" ? {months: settings.leadMonths, days: settings.leadDays} : {months: 0, days: 0};
  const orderBy = orderDate(date, lead);
  return {month, date, orderBy, late: orderBy < today};
}
