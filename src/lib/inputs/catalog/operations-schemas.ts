// Defines the row schemas of the tables for runbooks, alerts, provider quotas, health checks and imported lists.

import {z} from "zod";
import {
  createRowSchemaWithCitation,
  enumCellSchema,
  idListCellSchema,
  nonNegativeNumberCellSchema,
  nullableCellSchema,
  optionalTemplateCellSchema,
  optionalTextCellSchema,
  textCellSchema
} from "./read-table.js";
import {
  fleetSizeFieldKeys,
  predictedLoadMetricKeys,
  providers,
  recommendedControlPlaneSettingIds
} from "./vocabulary.js";

/** The quantities in a plan that Headroom can compare with a provider limit. Users check other limits by hand. */
export const quantitiesCheckedAgainstProviderLimits = [
  "nodes-per-cluster",
  "database",
  "vms",
  "addresses",
  "prism-concurrency"
] as const;
/** The resources that count toward a provider quota. "calls" are the provider API calls per machine per resync. */
const quotaConsumers = ["clusters", "balancers", "machines", "vcpu", "memoryGiB", "calls"] as const;
export type CloudQuotaUsageDriver = (typeof quotaConsumers)[number];
const quotaCounts = quotaConsumers.flatMap((consumer) => [consumer, `${consumer}-per-region`] as const);
const counts = [...quantitiesCheckedAgainstProviderLimits, ...quotaCounts] as const;

/**
 * Restricts a provider limit to certain clusters: workload clusters on a managed service such as EKS ("clusters"), a
 * management cluster on such a service ("management"), or self-managed clusters ("none").
 */
const managedScopes = ["clusters", "management", "none"] as const;

const quotaRemedies = ["ask", "account", "resync"] as const;

/** The plan features that a checklist step can depend on, such as a self-managed control plane. */
export const checklistStepConditionIds = [
  "own-control-plane",
  "several-regions",
  "thanos",
  "shards",
  "fleet-controller",
  "hierarchy"
] as const;
const requiredFeaturesSchema = idListCellSchema.pipe(z.array(enumCellSchema(checklistStepConditionIds)));

const emptyOrOneOf = <const T extends readonly [string, ...string[]]>(values: T) =>
  z.union([z.literal(""), enumCellSchema(values)], {error: `must be empty or one of ${values.join(", ")}`});

/** Builds a row schema with a `correction` column, which lists the data/corrections.yaml entries that apply to it. */
const createCorrectedRowSchema = <T extends z.ZodRawShape>(columns: T) =>
  createRowSchemaWithCitation(columns).extend({correction: z.string().default("").pipe(idListCellSchema)});

/** A table row for a checklist of operational steps. A plan uses the checklist for its scale tier. */
export const checklistSchema = z.strictObject({id: textCellSchema, title: textCellSchema});

export const checklistPhaseSchema = createCorrectedRowSchema({
  list: textCellSchema,
  title: textCellSchema,
  when: optionalTextCellSchema
});

/**
 * A table row for a checklist step. `text` is a message template, `query` verifies the step, and `needs` lists the
 * features that a plan must have for the step to apply.
 */
export const checklistStepSchema = createCorrectedRowSchema({
  phase: textCellSchema,
  title: textCellSchema,
  text: optionalTemplateCellSchema,
  command: optionalTextCellSchema,
  query: optionalTextCellSchema,
  provider: enumCellSchema(["any", ...providers]),
  needs: requiredFeaturesSchema
});

/**
 * A table row that maps a placeholder in checklist text to the dotted path of a value in the plan, such as
 * `totals.vcpu.plan`. In a path, {mc} stands for the largest management cluster.
 */
export const checklistTextPlaceholderSchema = z.strictObject({id: textCellSchema, path: textCellSchema});

/** A YAML entry for a Prometheus alerting rule. `needs` names what must be installed to provide its metrics. */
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

/** A YAML entry for a troubleshooting symptom with its cause and fix. `look` lists the IDs of diagnostic queries. */
export const troubleshootingEntrySchema = createCorrectedRowSchema({
  symptom: textCellSchema,
  cause: textCellSchema,
  fix: textCellSchema,
  look: idListCellSchema
});

export const knownIssueFixSchema = createCorrectedRowSchema({
  problem: textCellSchema,
  fix: textCellSchema,
  component: textCellSchema,
  since: textCellSchema,
  note: optionalTextCellSchema
});

/**
 * A table row for a limit that an infrastructure provider imposes, such as VPCs per region. A row with a `remedy` is an
 * account quota, for which users can enter their own value.
 */
export const providerQuotaOrLimitRowSchema = createCorrectedRowSchema({
  provider: enumCellSchema(providers),
  limit: textCellSchema,
  value: nullableCellSchema(nonNegativeNumberCellSchema),
  /** The unit that messages show after the limit's value. */
  unit: optionalTextCellSchema,
  against: emptyOrOneOf(counts),
  /** The amount of quota that one cluster, machine, vCPU, GiB or API call consumes. */
  each: nullableCellSchema(nonNegativeNumberCellSchema),
  /** It replaces `each` in a fleet that has clusters on a managed service such as EKS. */
  eachManaged: z.string().default("").pipe(nullableCellSchema(nonNegativeNumberCellSchema)),
  /** The amount of quota that each cluster consumes besides that of its machines. */
  perCluster: nullableCellSchema(nonNegativeNumberCellSchema),
  /** The amount of quota that every account uses before its first cluster exists. */
  taken: nullableCellSchema(nonNegativeNumberCellSchema),
  /** The number of API calls per machine while the machine is being created. */
  creating: nullableCellSchema(nonNegativeNumberCellSchema),
  managed: emptyOrOneOf(managedScopes),
  remedy: emptyOrOneOf(quotaRemedies),
  advice: textCellSchema
});

export type ChecklistStepRow = z.infer<typeof checklistStepSchema>;
export type AlertRow = z.infer<typeof alertRuleSchema>;
export type ProviderQuotaOrLimitRow = z.infer<typeof providerQuotaOrLimitRowSchema>;

/** A table row for a health check's PromQL query, with its unit and the value that its result is compared with. */
export const healthCheckQuerySchema = createRowSchemaWithCitation({
  group: textCellSchema,
  label: textCellSchema,
  query: textCellSchema.refine(
    (query) => !query.includes("'"),
    "must not contain single quotes, which break shell quoting"
  ),
  unit: textCellSchema,
  divisor: nonNegativeNumberCellSchema,
  /** The aggregation that reduces a result with several series to one value. */
  take: enumCellSchema(["max", "min", "sum"]),
  /** The label that distinguishes the series of a result. */
  by: optionalTextCellSchema,
  figure: enumCellSchema(["", ...fleetSizeFieldKeys, ...predictedLoadMetricKeys]),
  limit: optionalTextCellSchema,
  target: enumCellSchema(["", ...recommendedControlPlaneSettingIds]),
  check: optionalTextCellSchema,
  /** The name of the Prometheus alert on the same metric. The health check also applies that alert's threshold. */
  alert: optionalTextCellSchema,
  input: optionalTextCellSchema,
  /** The evidence that the metric exists. */
  evidence: textCellSchema,
  why: optionalTextCellSchema
});

/** A table row for an option of the fio disk benchmark, for one job or all jobs. Boolean options have no value. */
export const fioOptionSchema = createRowSchemaWithCitation({
  job: enumCellSchema(["all", "etcd-wal", "concurrent"]),
  option: textCellSchema,
  value: optionalTextCellSchema,
  why: textCellSchema
});

/** The value above which a Prometheus alert fires. */
export interface PrometheusAlertFiringThreshold {
  readonly alert: string;
  readonly max: number;
}

export type HealthCheckQuery = z.infer<typeof healthCheckQuerySchema> & {
  readonly alertBound?: PrometheusAlertFiringThreshold;
};
export type FioOption = z.infer<typeof fioOptionSchema>;

const alternativesSchema = optionalTextCellSchema.transform((cell) => cell.split("|").filter(Boolean));

/**
 * A table row that tells the inventory importer how to read one column.
 * - `headings`: the accepted column headings, such as "name" or "cluster name"
 * - `leftOutAt`: the cell values that exclude a row from the import
 * - `keptAt`: the other valid cell values. If it is empty, any value is valid.
 */
export const inventoryColumnAliasesRowSchema = createRowSchemaWithCitation({
  list: textCellSchema,
  column: textCellSchema,
  headings: alternativesSchema,
  leftOutAt: alternativesSchema,
  keptAt: alternativesSchema
});

/** A table row for a regular expression that recognizes one kind of item in a vendor's quote, such as an SSD. */
export const vendorQuoteLineItemRegexSchema = z.strictObject({id: textCellSchema, pattern: textCellSchema});
