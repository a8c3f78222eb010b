import {z} from "zod";
import {ids, note, oneOf, orNull, quantity, sourcedRow, text} from "./read-table.js";
import {demandFigureKeys, loadKeys, metrics, providers} from "./vocabulary.js";

/** What of a plan a provider's limit is held against; an empty cell is looked at by hand. */
export const limitedCounts = ["nodes-per-cluster", "database", "vms", "addresses", "prism-concurrency"] as const;
/** What takes of a quota, in all regions together or in each by itself; calls are those for each machine at each resync. */
const takers = ["clusters", "balancers", "machines", "vcpu", "memoryGiB", "calls"] as const;
export type Taker = (typeof takers)[number];
const quotaCounts = takers.flatMap((taker) => [taker, `${taker}-per-region`] as const);
const counts = [...limitedCounts, ...quotaCounts] as const;

/** A limit may count only where the provider runs these control planes, or where it runs none. */
const managedParts = ["clusters", "management", "none"] as const;

const quotaRemedies = ["ask", "account", "resync"] as const;

/** What a step or a check is about that not every plan has: etcd and API servers of its own, for one. */
export const planParts = ["own-control-plane", "several-regions", "thanos"] as const;
const needs = ids.pipe(z.array(oneOf(planParts)));

const emptyOrOneOf = <const T extends readonly [string, ...string[]]>(values: T) =>
  z.union([z.literal(""), oneOf(values)], {error: `must be empty or one of ${values.join(", ")}`});

/** A row with the corrections for each of the ways in which it differs from its source. */
const correctedRow = <T extends z.ZodRawShape>(columns: T) =>
  sourcedRow(columns).extend({correction: z.string().default("").pipe(ids)});

/** What there is to do, of which a plan has that of its tier. */
export const stepListRow = z.strictObject({id: text, title: text});

export const phaseRow = correctedRow({list: text, title: text, when: note});

/** `text` has places for values of the plan, `query` names what measures it; a step is for plans that have all that it needs. */
export const stepRow = correctedRow({
  phase: text,
  title: text,
  text: note,
  command: note,
  query: note,
  provider: oneOf(["any", ...providers]),
  needs
});

/** A value that steps may name: its path in the plan, with {mc} for the largest management cluster. */
export const stepValueRow = z.strictObject({id: text, path: text});

/** An alert of Prometheus that can fire. `needs` is what must be installed for its metrics. */
export const alertRow = correctedRow({
  alert: text.regex(/^[A-Z][A-Za-z]+$/, "must be a name such as EtcdDatabaseSizeHigh"),
  group: oneOf(["etcd", "capi", "api", "prometheus"]),
  expr: text,
  for: text.regex(/^\d+[smh]$/, "must be a duration such as 5m"),
  severity: oneOf(["info", "warning", "critical"]),
  summary: text,
  action: text,
  needs: note.default(""),
  ofLargeFleets: z.boolean().default(false)
});

export const queryRow = correctedRow({label: text, expr: text, look: text});

/** What one sees, why, and what to do; `look` names the queries that tell the causes apart. */
export const troubleRow = correctedRow({symptom: text, cause: text, fix: text, look: ids});

export const fixRow = correctedRow({
  problem: text,
  fix: text,
  component: text,
  since: text,
  note
});

/** A limit of a provider; one with a remedy is a quota of an account, of which each cluster or machine takes some. */
export const providerLimitRow = correctedRow({
  provider: oneOf(providers),
  limit: text,
  value: orNull(quantity),
  /** What is counted, behind its number. */
  unit: note,
  against: emptyOrOneOf(counts),
  /** What one cluster, machine, vCPU, GiB or call takes of a quota. */
  each: orNull(quantity),
  /** What every account has of it before the first cluster. */
  taken: orNull(quantity),
  /** Calls for each machine while it is created. */
  creating: orNull(quantity),
  managed: emptyOrOneOf(managedParts),
  remedy: emptyOrOneOf(quotaRemedies),
  advice: text
});

export type StepRow = z.infer<typeof stepRow>;
export type AlertRow = z.infer<typeof alertRow>;
export type ProviderLimitRow = z.infer<typeof providerLimitRow>;

/** A question to Prometheus: what its answer is divided by to be in the unit, and what it is held against. */
export const prometheusQueryRow = sourcedRow({
  group: text,
  label: text,
  query: text.refine((query) => !query.includes("'"), "must not contain single quotes, which break shell quoting"),
  unit: text,
  divisor: quantity,
  /** How an answer of several values becomes one: the most, the least, or all together. */
  take: oneOf(["max", "min", "sum"]),
  /** The label that tells several values apart. */
  by: note,
  figure: oneOf(["", ...loadKeys, ...demandFigureKeys]),
  limit: note,
  target: oneOf(["", ...metrics]),
  check: note,
  /** An alert of data/operations on the same values, whose bound is then held here too. */
  alert: note,
  input: note,
  /** Where it was seen that the metric exists. */
  evidence: text,
  why: note
});

/** An option of the fio command, for all of its jobs or for one; options without value are switches. */
export const fioOptionRow = sourcedRow({
  job: oneOf(["all", "etcd-wal", "concurrent"]),
  option: text,
  value: note,
  why: text
});

export interface AlertBound {
  readonly alert: string;
  readonly most: number;
}

export type Query = z.infer<typeof prometheusQueryRow> & {readonly alertBound?: AlertBound};
export type FioOption = z.infer<typeof fioOptionRow>;

const choices = note.transform((cell) => cell.split("|").filter(Boolean));

/** What lists call a column, `times` what its numbers are ours, and the cells for which a row is left out. */
export const headingRow = sourcedRow({
  list: text,
  column: text,
  headings: choices,
  times: quantity,
  leftOutAt: choices
});

/** The words of a quote for a price; those of a size catch how many there are, and how large each is. */
export const quotedItemRow = z.strictObject({id: text, pattern: text});
