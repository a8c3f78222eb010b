import {group} from "d3-array";
import type {LimitRow} from "../../catalog/demand-schemas.js";
import type {Catalog} from "../../catalog/tables.js";
import {type LimitClass, limitClasses, limitSubjectName} from "../../catalog/vocabulary.js";
import {sumValues} from "../../engine/common-formulas.js";
import type {Estimate, Level} from "../../engine/estimates.js";
import {type Formula, formula} from "../../engine/formula.js";
import {
  branchOn,
  type Evaluated,
  figure,
  fromScenario,
  numberOf,
  representativeNumber,
  type Value,
  withLocation
} from "../../engine/value.js";
import {ruleRow} from "../../model/catalog-lookup.js";
import {formatMessage} from "../../model/messages.js";
import type {Scenario} from "../../scenario/fields.js";
import {formatShort} from "../../text/format.js";
import {traitsOf} from "./basis-traits.js";
import {limitRowOf, type SizingContext} from "./context.js";

interface PartUses {
  readonly id: string;
  readonly region: string;
  readonly uses: readonly LimitUse[];
}

export interface NeededClusters {
  readonly managementClusters: Value;
  readonly limit: string;
}

/** A sum of shares rounded up: ten parts at 95 % need ten, one part at 240 % needs three. */
export const wholeParts = formula("max(1, ceil({total share of usable capacity}))");

export function limitsOf(parts: readonly PartUses[], context: SizingContext): LimitValues[] {
  const value = ({utilisation}: {utilisation: Value}) => representativeNumber(utilisation);
  const uses = parts.flatMap(({id, region, uses}) => uses.map((use) => ({id, region, use})));
  return Array.from(
    group(uses, ({use}) => use.row.id),
    ([id, all]) => limitAt(id, all, context)
  ).sort((a, b) => value(b) - value(a) || limitClasses.indexOf(a.class) - limitClasses.indexOf(b.class));
}

type PartUse = Omit<PartUses, "uses"> & {readonly use: LimitUse};

function limitAt(id: string, all: readonly PartUse[], context: SizingContext): LimitValues {
  const worst = fullestOf(all, ({use}) => use.filled);
  const {row, words, of, usable, unit, source, said, withoutFlags} = worst.use;
  return {
    id,
    label: limitLabel(row, context.scenario),
    managementCluster: worst.id,
    of,
    noun: words.noun.replace("{of}", limitSubjectName(of)) + nodeSize(words, context.scenario),
    usable,
    unit,
    ...utilisationOf(worst.use, context),
    low: utilisationAt("low", worst.use),
    high: utilisationAt("high", worst.use),
    by: said.by,
    class: row.class,
    ...(withoutFlags && {withoutFlags: utilisationOf(withoutFlags, context)}),
    needs: row.mend !== "nothing" ? needsOf(row.label, all) : null,
    source
  };
}

const utilisationAt = (level: Level, {words, demand, capacity}: LimitUse) =>
  figure(`Utilization: ${words.label}`, "ratio", share, demand[level], capacity);

function utilisationOf(use: LimitUse, context: SizingContext): Utilisation {
  const {demand, capacity, said, words, of} = use;
  const sentence = said.sentence.replace("{of}", limitSubjectName(of)) + nodeSize(words, context.scenario);
  const utilisation = utilisationAt("likely", use);
  const status = statusAt(representativeNumber(utilisation), tightFrom(context.scenario, context.catalog));
  return {demand: demand.likely, capacity, utilisation, status, sentence};
}

export function limitLabel(row: LimitRow, scenario: Pick<Scenario, "basis" | "ownNodes">): string {
  return row.label + nodeSize(row, scenario);
}

const ofNodes: readonly string[] = ["api-memory", "api-cpu", "controller-memory", "controller-cpu"];

/** Which nodes a limit is a share of: by demand they grow with what they carry, up to the largest there are. */
function nodeSize({id}: LimitRow, scenario: Pick<Scenario, "basis" | "ownNodes">): string {
  if (!ofNodes.includes(id)) return "";
  if (traitsOf(scenario).nodesGrow) return " at the largest node size";
  return scenario.ownNodes.controlPlanes ? " on your nodes" : " at the planned node size";
}

/** Management clusters that something asks for; one of them serves one region, so that each region is rounded up by itself. */
function needsOf(label: string, all: readonly PartUse[]): Value {
  const needs = Array.from(group(all, ({region}) => region).values(), (inRegion) => {
    const parts = inRegion.map(({id, use}) => withLocation(id, use.filled));
    const total = sumValues(`Share of usable capacity, summed over management clusters: ${label}`, "ratio", parts);
    return figure(`Management clusters required: ${label}`, "clusters", wholeParts, total);
  });
  return sumValues(`Management clusters required in all regions: ${label}`, "clusters", needs);
}

/** An automatic number of management clusters follows these: limits that a flag raises are not among them. */
export function neededOf(limits: readonly LimitValues[], {catalog}: SizingContext): Record<LimitClass, NeededClusters> {
  const most = (name: LimitClass): NeededClusters => {
    const asking = limits.flatMap(({id, needs, class: own}) =>
      own === name && needs !== null && limitRowOf(id, catalog).mend === "clusters" ? [{id, needs}] : []
    );
    if (!asking.length)
      return {managementClusters: fromScenario("layout", "No limit of this type", "clusters", 1), limit: ""};
    const top = fullestOf(asking, ({needs}) => needs);
    return {managementClusters: top.needs, limit: top.id};
  };
  return {hard: most("hard"), advice: most("advice"), policy: most("policy")};
}

const SMALLEST_CAPACITY = 1e-9;

interface Utilisation {
  readonly demand: Value;
  readonly capacity: Value;
  readonly utilisation: Value;
  readonly status: Status;
  /** How one says what is used, with places for numbers: "{demand} namespaces; Kubernetes is tested to {capacity}". */
  readonly sentence: string;
}

interface Counted {
  /** What is counted, where the limit is for one of several things: the type, or the manager. */
  readonly of: string;
  readonly capacity: Value;
  /** What an automatic plan uses of the capacity before it has one management cluster more; the rest is kept free. */
  readonly usable: Value;
  readonly unit: string;
  /** Who says what the capacity is. */
  readonly source: string;
}

/** A limit with what the fullest management cluster asks of it, by the flags that the configuration of the plan sets. */
export interface LimitValues extends Counted, Utilisation {
  readonly id: string;
  readonly label: string;
  readonly managementCluster: string;
  /** What is counted, in words behind its number: "Machine objects". */
  readonly noun: string;
  /** Who says what the capacity is: "recommended by Kubernetes", "supported by Red Hat". */
  readonly by: string;
  readonly class: LimitClass;
  /** The utilisation by the low and the high demand. */
  readonly low: Value;
  readonly high: Value;
  /** The same without these flags, for a limit that they raise. */
  readonly withoutFlags?: Utilisation;
  /** Management clusters that this limit asks for; null where more of them do not mend it. */
  readonly needs: Value | null;
}

export type Limit = Evaluated<LimitValues>;

type Said = Pick<LimitRow, "by" | "sentence">;

export interface LimitUse extends Counted {
  readonly demand: Estimate<Value>;
  readonly row: LimitRow;
  /** The row whose words count: of a limit by number or by bytes the one that is nearer. */
  readonly words: LimitRow;
  /** Who says so, and how it is said. */
  readonly said: Said;
  readonly withoutFlags?: LimitUse;
  /** Demand over what may be used: above 1 an automatic plan has more management clusters. */
  readonly filled: Value;
}

/** Demand over capacity; a capacity of nothing counts as next to nothing. */
export const share: Formula = {
  names: ["usage", "capacity"],
  write: (demand, capacity) => `${demand} / ${capacity}`,
  apply: (demand, capacity) => demand / Math.max(capacity, SMALLEST_CAPACITY)
};

/**
 * What may be used of the capacity of a limit. The scenario's share is kept free of what more management clusters mend;
 * one's own cap is there to be used.
 */
function usableOf({label, mend, class: own}: LimitRow, capacity: Value, unit: string, context: SizingContext): Value {
  const {scenario, input} = context;
  if (mend !== "clusters" || own === "policy" || !scenario.headroomPercent) return capacity;
  return figure(`${label}: usable capacity`, unit)`
    {limit}${capacity} × (100 − {headroom percentage}${input("headroomPercent")}) / 100`;
}

export function limitUseOf(
  id: string,
  demand: Estimate<Value>,
  capacity: Value,
  unit: string,
  context: SizingContext,
  {of = "", usable, source, said}: {of?: string; usable?: Value | undefined; source?: string; said?: Said} = {}
): LimitUse {
  const {catalog} = context;
  const row = limitRowOf(id, catalog);
  const may = usable ?? usableOf(row, capacity, unit, context);
  const label = `${may === capacity ? "Utilization" : "Share of usable capacity"}: ${row.label}`;
  return {
    row,
    words: row,
    said: said ?? row,
    of,
    demand,
    capacity,
    usable: may,
    unit,
    filled: figure(label, "ratio", share, demand.likely, may),
    source: source ?? row.source
  };
}

export function fullestOf<T>(all: readonly T[], value: (one: T) => Value): T {
  const [only] = all;
  if (only !== undefined && all.length === 1) return only;
  const index = branchOn((...values) => values.indexOf(Math.max(...values)), ...all.map(value));
  return all[index] as T;
}

export type Status = "ok" | "tight" | "over";

/**
 * The utilisation, as a ratio, from which a limit is tight: where it takes of what is to be kept free. With nothing kept
 * free it is that of rules.csv, so that there is time to act before the limit is reached.
 */
export function tightFrom({headroomPercent}: Pick<Scenario, "headroomPercent">, catalog: Catalog): number {
  return headroomPercent ? 1 - headroomPercent / 100 : ruleRow(catalog, "utilisation-tight").value;
}

/** Both are ratios. */
export function statusAt(utilisation: number, tight: number): Status {
  if (utilisation > 1) return "over";
  return utilisation < tight ? "ok" : "tight";
}

/** A hard limit that is over and that raising a flag does not mend. */
export function isFatal(limit: Pick<Limit, "id" | "class" | "status">, catalog: Catalog): boolean {
  return limit.class === "hard" && limit.status === "over" && limitRowOf(limit.id, catalog).mend !== "flags";
}

/** Limits of nodes that are there hold for these: by demand they would be those of the largest nodes there are. */
export function withFixedNodes(scenario: Scenario): Scenario {
  return traitsOf(scenario).nodesGrow ? {...scenario, basis: "larger"} : scenario;
}

/** What is used of a limit, as one says it: "60 namespaces; Kubernetes is tested to 10,000". */
export function limitUsed({sentence, demand, capacity}: Pick<Limit, "sentence" | "demand" | "capacity">): string {
  const areClose = Math.round(demand) === Math.round(capacity); // 10.4 minutes are more than 10
  const said = (number: number) => formatShort(number < 10 || areClose ? number : Math.round(number));
  return sentence.replace("{demand}", said(demand)).replace("{capacity}", said(capacity));
}

type Used = Pick<LimitValues, "sentence" | "demand" | "capacity">;

export const plainUse = ({sentence, demand, capacity}: Used) => ({
  sentence,
  demand: numberOf(demand),
  capacity: numberOf(capacity)
});

const FAR = 0.5;

/**
 * How near a plan is to its limits with the flags of its own configuration: the one verdict for pages and sentences. What a
 * running etcd has over its quota comes first.
 */
export function limitVerdict(limits: readonly Limit[], catalog: Pick<Catalog, "sentences">) {
  const real = limits.find(({id, withoutFlags}) => id === "etcd-db" && withoutFlags?.status === "over");
  const nearest = real ? {...real, ...real.withoutFlags} : limits[0];
  if (!nearest) return {status: "ok", nearest, message: formatMessage(catalog, "verdict/none")};
  const near = nearest.utilisation < FAR ? "far" : "near";
  const message = formatMessage(catalog, `verdict/${nearest.status === "over" ? "over" : near}`, {
    use: limitUsed(nearest)
  });
  return {status: nearest.status, nearest, message};
}
