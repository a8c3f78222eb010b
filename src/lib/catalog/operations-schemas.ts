// Defines the row schemas of the tables for runbooks, alerts, provider quotas, health checks and imported lists.

import {z} from "zod";
import {
  createSourcedRowSchema,
  enumCellSchema,
  idListCellSchema,
  nullableCellSchema,
  optionalTextCellSchema,
  quantityCellSchema,
  textCellSchema
} from "./read-table.js";
import {demandFigureKeys, managedObjectCountKeys, providers, targetMetricIds} from "./vocabulary.js";

/** The plan quantities that a provider limit can be checked against. A limit that names none is checked manually. */
export const providerLimitQuantities = [
  "nodes-per-cluster",
  "database",
  "vms",
  "addresses",
  "prism-concurrency"
] as const;
/** The resources that consume a quota, in total or per region. "calls" are the API calls per machine and resync. */
const quotaConsumers = ["clusters", "balancers", "machines", "vcpu", "memoryGiB", "calls"] as const;
export type QuotaConsumer = (typeof quotaConsumers)[number];
const quotaCounts = quotaConsumers.flatMap((consumer) => [consumer, `${consumer}-per-region`] as const);
const counts = [...providerLimitQuantities, ...quotaCounts] as const;

/** A limit can be restricted to plans with managed workload or management control planes, or with neither. */
const managedScopes = ["clusters", "management", "none"] as const;

const quotaRemedies = ["ask", "account", "resync"] as const;

/** The optional plan features that a step or check can require, such as a self-managed control plane. */
export const optionalPlanFeatures = ["own-control-plane", "several-regions", "thanos"] as const;
const requiredFeaturesSchema = idListCellSchema.pipe(z.array(enumCellSchema(optionalPlanFeatures)));

const emptyOrOneOf = <const T extends readonly [string, ...string[]]>(values: T) =>
  z.union([z.literal(""), enumCellSchema(values)], {error: `must be empty or one of ${values.join(", ")}`});

/** Builds a row schema with a `correction` column, which lists the IDs of the row's deviations from its source. */
const createCorrectedRowSchema = <T extends z.ZodRawShape>(columns: T) =>
  createSourcedRowSchema(columns).extend({correction: z.string().default("").pipe(idListCellSchema)});

/** Validates a checklist of operational steps. A plan uses the checklist for its scale tier. */
export const checklistSchema = z.strictObject({id: textCellSchema, title: textCellSchema});

export const checklistPhaseSchema = createCorrectedRowSchema({
  list: textCellSchema,
  title: textCellSchema,
  when: optionalTextCellSchema
});

/** Validates a checklist step. `text` is a template, `query` verifies the step, and `needs` lists required features. */
export const checklistStepSchema = createCorrectedRowSchema({
  phase: textCellSchema,
  title: textCellSchema,
  text: optionalTextCellSchema,
  command: optionalTextCellSchema,
  query: optionalTextCellSchema,
  provider: enumCellSchema(["any", ...providers]),
  needs: requiredFeaturesSchema
});

/** Validates a step placeholder and its path in the plan. In the path, {mc} is the largest management cluster. */
export const stepPlaceholderSchema = z.strictObject({id: textCellSchema, path: textCellSchema});

/** Validates a Prometheus alerting rule. `needs` names what must be installed to provide its metrics. */
export const alertRuleSchema = createCorrectedRowSchema({
  alert: textCellSchema.regex(/^[A-Z][A-Za-z]+$/, "must be a name such as EtcdDatabaseSizeHigh"),
  group: enumCellSchema(["etcd", "capi", "api", "prometheus"]),
  expr: textCellSchema,
  for: textCellSchema.regex(/^\d+[smh]$/, "must be a duration such as 5m"),
  severity: enumCellSchema(["info", "warning", "critical"]),
  summary: textCellSchema,
  action: textCellSchema,
  needs: optionalTextCellSchema.default(""),
  ofLargeFleets: z.boolean().default(false)
});

export const diagnosticQuerySchema = createCorrectedRowSchema({
  label: textCellSchema,
  expr: textCellSchema,
  look: textCellSchema
});

/** Validates a troubleshooting entry. `look` lists the queries that distinguish between its possible causes. */
export const troubleshootingEntrySchema = createCorrectedRowSchema({
  symptom: textCellSchema,
  cause: textCellSchema,
  fix: textCellSchema,
  look: idListCellSchema
});

export const knownFixSchema = createCorrectedRowSchema({
  problem: textCellSchema,
  fix: textCellSchema,
  component: textCellSchema,
  since: textCellSchema,
  note: optionalTextCellSchema
});

/** Validates a provider limit. A limit with a remedy is an account quota that each cluster or machine consumes. */
export const providerLimitSchema = createCorrectedRowSchema({
  provider: enumCellSchema(providers),
  limit: textCellSchema,
  value: nullableCellSchema(quantityCellSchema),
  /** The noun that follows the limit's number. */
  unit: optionalTextCellSchema,
  against: emptyOrOneOf(counts),
  /** The amount of quota that one cluster, machine, vCPU, GiB or API call consumes. */
  each: nullableCellSchema(quantityCellSchema),
  /** The amount of quota that every account uses before its first cluster exists. */
  taken: nullableCellSchema(quantityCellSchema),
  /** The number of API calls per machine while the machine is being created. */
  creating: nullableCellSchema(quantityCellSchema),
  managed: emptyOrOneOf(managedScopes),
  remedy: emptyOrOneOf(quotaRemedies),
  advice: textCellSchema
});

export type ChecklistStepRow = z.infer<typeof checklistStepSchema>;
export type AlertRow = z.infer<typeof alertRuleSchema>;
export type ProviderLimitRow = z.infer<typeof providerLimitSchema>;

/** Validates a health check's PromQL query, with its unit conversion and the value that its result is compared with. */
export const healthCheckQuerySchema = createSourcedRowSchema({
  group: textCellSchema,
  label: textCellSchema,
  query: textCellSchema.refine(
    (query) => !query.includes("'"),
    "must not contain single quotes, which break shell quoting"
  ),
  unit: textCellSchema,
  divisor: quantityCellSchema,
  /** The aggregation that reduces a result with several series to one value. */
  take: enumCellSchema(["max", "min", "sum"]),
  /** The label that distinguishes the series of a result. */
  by: optionalTextCellSchema,
  figure: enumCellSchema(["", ...managedObjectCountKeys, ...demandFigureKeys]),
  limit: optionalTextCellSchema,
  target: enumCellSchema(["", ...targetMetricIds]),
  check: optionalTextCellSchema,
  /** The alert in data/operations that watches the same values. The health check also applies its threshold. */
  alert: optionalTextCellSchema,
  input: optionalTextCellSchema,
  /** The evidence that the metric exists. */
  evidence: textCellSchema,
  why: optionalTextCellSchema
});

/** Validates a fio benchmark option for one job or for all jobs. An option without a value is a switch. */
export const fioOptionSchema = createSourcedRowSchema({
  job: enumCellSchema(["all", "etcd-wal", "concurrent"]),
  option: textCellSchema,
  value: optionalTextCellSchema,
  why: textCellSchema
});

/** The upper threshold of a Prometheus alert. */
export interface AlertUpperThreshold {
  readonly alert: string;
  readonly most: number;
}

export type HealthCheckQuery = z.infer<typeof healthCheckQuerySchema> & {readonly alertBound?: AlertUpperThreshold};
export type FioOption = z.infer<typeof fioOptionSchema>;

const alternativesSchema = optionalTextCellSchema.transform((cell) => cell.split("|").filter(Boolean));

/**
 * Validates the headings that identify a column of an imported list. `times` converts its numbers to Headroom's unit,
 * and `leftOutAt` lists the cell values that exclude a row.
 */
export const importHeadingSchema = createSourcedRowSchema({
  list: textCellSchema,
  column: textCellSchema,
  headings: alternativesSchema,
  times: quantityCellSchema,
  leftOutAt: alternativesSchema
});

/** Validates a pattern that recognizes an item in a vendor quote. Size patterns capture a count and a size per unit. */
export const quoteItemPatternSchema = z.strictObject({id: textCellSchema, pattern: textCellSchema});
