// Defines the row schemas of the tables for runbooks, alerts, provider quotas, health checks and imported lists.

import {z} from "zod";
import {ids, note, oneOf, orNull, quantity, sourcedRow, text} from "./read-table.js";
import {demandFigureKeys, loadKeys, metrics, providers} from "./vocabulary.js";

/** The plan quantities that a provider limit can be checked against. A limit that names none is checked manually. */
export const limitedCounts = ["nodes-per-cluster", "database", "vms", "addresses", "prism-concurrency"] as const;
/** The resources that consume a quota, in total or per region. "calls" are the API calls per machine and resync. */
const quotaConsumers = ["clusters", "balancers", "machines", "vcpu", "memoryGiB", "calls"] as const;
export type Taker = (typeof quotaConsumers)[number];
const quotaCounts = quotaConsumers.flatMap((consumer) => [consumer, `${consumer}-per-region`] as const);
const counts = [...limitedCounts, ...quotaCounts] as const;

/** A limit can be restricted to plans with managed workload or management control planes, or with neither. */
const managedScopes = ["clusters", "management", "none"] as const;

const quotaRemedies = ["ask", "account", "resync"] as const;

/** The optional plan features that a step or check can require, such as a self-managed control plane. */
export const planParts = ["own-control-plane", "several-regions", "thanos"] as const;
const requiredFeaturesSchema = ids.pipe(z.array(oneOf(planParts)));

const emptyOrOneOf = <const T extends readonly [string, ...string[]]>(values: T) =>
  z.union([z.literal(""), oneOf(values)], {error: `must be empty or one of ${values.join(", ")}`});

/** Builds a row schema with a `correction` column, which lists the IDs of the row's deviations from its source. */
const createCorrectedRowSchema = <T extends z.ZodRawShape>(columns: T) =>
  sourcedRow(columns).extend({correction: z.string().default("").pipe(ids)});

/** Validates a checklist of operational steps. A plan uses the checklist for its scale tier. */
export const stepListRow = z.strictObject({id: text, title: text});

export const phaseRow = createCorrectedRowSchema({list: text, title: text, when: note});

/** Validates a checklist step. `text` is a template, `query` verifies the step, and `needs` lists required features. */
export const stepRow = createCorrectedRowSchema({
  phase: text,
  title: text,
  text: note,
  command: note,
  query: note,
  provider: oneOf(["any", ...providers]),
  needs: requiredFeaturesSchema
});

/** Validates a step placeholder and its path in the plan. In the path, {mc} is the largest management cluster. */
export const stepValueRow = z.strictObject({id: text, path: text});

/** Validates a Prometheus alerting rule. `needs` names what must be installed to provide its metrics. */
export const alertRow = createCorrectedRowSchema({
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

export const queryRow = createCorrectedRowSchema({label: text, expr: text, look: text});

/** Validates a troubleshooting entry. `look` lists the queries that distinguish between its possible causes. */
export const troubleRow = createCorrectedRowSchema({symptom: text, cause: text, fix: text, look: ids});

export const fixRow = createCorrectedRowSchema({
  problem: text,
  fix: text,
  component: text,
  since: text,
  note
});

/** Validates a provider limit. A limit with a remedy is an account quota that each cluster or machine consumes. */
export const providerLimitRow = createCorrectedRowSchema({
  provider: oneOf(providers),
  limit: text,
  value: orNull(quantity),
  /** The noun that follows the limit's number. */
  unit: note,
  against: emptyOrOneOf(counts),
  /** The amount of quota that one cluster, machine, vCPU, GiB or API call consumes. */
  each: orNull(quantity),
  /** The amount of quota that every account uses before its first cluster exists. */
  taken: orNull(quantity),
  /** The number of API calls per machine while the machine is being created. */
  creating: orNull(quantity),
  managed: emptyOrOneOf(managedScopes),
  remedy: emptyOrOneOf(quotaRemedies),
  advice: text
});

export type StepRow = z.infer<typeof stepRow>;
export type AlertRow = z.infer<typeof alertRow>;
export type ProviderLimitRow = z.infer<typeof providerLimitRow>;

/** Validates a health check's PromQL query, with its unit conversion and the value that its result is compared with. */
export const prometheusQueryRow = sourcedRow({
  group: text,
  label: text,
  query: text.refine((query) => !query.includes("'"), "must not contain single quotes, which break shell quoting"),
  unit: text,
  divisor: quantity,
  /** The aggregation that reduces a result with several series to one value. */
  take: oneOf(["max", "min", "sum"]),
  /** The label that distinguishes the series of a result. */
  by: note,
  figure: oneOf(["", ...loadKeys, ...demandFigureKeys]),
  limit: note,
  target: oneOf(["", ...metrics]),
  check: note,
  /** The alert in data/operations that watches the same values. The health check also applies its threshold. */
  alert: note,
  input: note,
  /** The evidence that the metric exists. */
  evidence: text,
  why: note
});

/** Validates a fio benchmark option for one job or for all jobs. An option without a value is a switch. */
export const fioOptionRow = sourcedRow({
  job: oneOf(["all", "etcd-wal", "concurrent"]),
  option: text,
  value: note,
  why: text
});

/** The upper threshold of a Prometheus alert. */
export interface AlertBound {
  readonly alert: string;
  readonly most: number;
}

export type Query = z.infer<typeof prometheusQueryRow> & {readonly alertBound?: AlertBound};
export type FioOption = z.infer<typeof fioOptionRow>;

const alternativesSchema = note.transform((cell) => cell.split("|").filter(Boolean));

/**
 * Validates the headings that identify a column of an imported list. `times` converts its numbers to Headroom's unit,
 * and `leftOutAt` lists the cell values that exclude a row.
 */
export const headingRow = sourcedRow({
  list: text,
  column: text,
  headings: alternativesSchema,
  times: quantity,
  leftOutAt: alternativesSchema
});

/** Validates a pattern that recognizes an item in a vendor quote. Size patterns capture a count and a size per unit. */
export const quotedItemRow = z.strictObject({id: text, pattern: text});
