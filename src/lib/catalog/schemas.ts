// Defines the row schemas of the general data tables: sources, the guide's tables, parameters and message templates.

import {z} from "zod";
import {
  createSourcedRowSchema,
  dateCellSchema,
  enumCellSchema,
  enumListCellSchema,
  idListCellSchema,
  integerCellSchema,
  nullableCellSchema,
  optionalTextCellSchema,
  providerCellSchema,
  quantityCellSchema,
  textCellSchema,
  versionCellSchema,
  yesNoCellSchema
} from "./read-table.js";
import {billRoles, evidenceKinds, guideBillTableIds, guideTierIds, sitePageIds, targetMetricIds} from "./vocabulary.js";

/** Validates a cited source. `date` is its publication date, if known, and `read` is the date it was last checked. */
export const citedSourceSchema = z.strictObject({
  id: textCellSchema,
  provider: providerCellSchema,
  title: textCellSchema,
  publisher: textCellSchema,
  url: nullableCellSchema(z.url({error: "must be a URL such as https://example.com"})),
  date: nullableCellSchema(dateCellSchema),
  read: dateCellSchema,
  kind: enumCellSchema(evidenceKinds),
  reviewBy: dateCellSchema,
  note: optionalTextCellSchema
});

/** Validates the cluster and machine range of a scale tier. Upper bounds are inclusive, except for `machinesBelow`. */
export const scaleTierSchema = createSourcedRowSchema({
  id: enumCellSchema(guideTierIds),
  label: textCellSchema,
  rank: integerCellSchema,
  clustersFrom: integerCellSchema,
  clustersTo: nullableCellSchema(integerCellSchema),
  machinesFrom: integerCellSchema,
  machinesTo: nullableCellSchema(integerCellSchema),
  machinesBelow: nullableCellSchema(integerCellSchema),
  architecture: textCellSchema,
  useCase: textCellSchema,
  keyChallenge: textCellSchema
});

/** Validates a row of the guide's hardware tables. Sizes are per node, or per instance if the row has no nodes. */
export const guideBillRowSchema = createSourcedRowSchema({
  table: enumCellSchema(guideBillTableIds),
  role: enumCellSchema(["management-cluster", ...billRoles]),
  component: textCellSchema,
  hostsEtcd: yesNoCellSchema,
  per: enumCellSchema(["management-cluster", "fleet", "hub", "region"]),
  nodesLow: integerCellSchema,
  nodesHigh: integerCellSchema,
  instancesLow: nullableCellSchema(integerCellSchema),
  instancesHigh: nullableCellSchema(integerCellSchema),
  vcpuLow: integerCellSchema,
  vcpuHigh: integerCellSchema,
  memoryGiBLow: integerCellSchema,
  memoryGiBHigh: integerCellSchema,
  storageGBLow: integerCellSchema,
  storageGBHigh: integerCellSchema,
  objectTBLow: nullableCellSchema(integerCellSchema),
  objectTBHigh: nullableCellSchema(integerCellSchema),
  storageClass: optionalTextCellSchema
});

/** Validates a total as the guide prints it, for comparison with the sum of the guide's own rows. */
export const statedTotalSchema = createSourcedRowSchema({
  table: enumCellSchema([...guideBillTableIds, "xl-three-regions"]),
  row: textCellSchema,
  quantity: enumCellSchema(["nodes", "vcpu", "memoryGiB", "storageGB", "objectTB"]),
  low: integerCellSchema,
  high: integerCellSchema,
  printed: textCellSchema,
  correction: optionalTextCellSchema
});

/** Validates a published setting or performance target, in a normalized unit and in its original wording. */
export const publishedSettingSchema = createSourcedRowSchema({
  component: enumCellSchema(["etcd", "kube-apiserver", "kube-scheduler"]),
  scope: enumListCellSchema([...guideTierIds, "all", "nodes>=1000"]),
  metric: enumCellSchema(targetMetricIds),
  value: quantityCellSchema,
  unit: textCellSchema,
  printed: textCellSchema,
  decides: yesNoCellSchema,
  reason: optionalTextCellSchema,
  correction: optionalTextCellSchema
});

/** Validates a model parameter that has a single value, with its source and rationale. */
export const ruleRowSchema = createSourcedRowSchema({
  label: textCellSchema,
  value: quantityCellSchema,
  unit: optionalTextCellSchema,
  date: dateCellSchema,
  measuredRange: optionalTextCellSchema,
  reviewBy: dateCellSchema,
  why: textCellSchema
});

export const nkpEditionSchema = createSourcedRowSchema({
  id: enumCellSchema(["starter", "pro", "ultimate"]),
  label: textCellSchema,
  rank: integerCellSchema,
  clustersLow: integerCellSchema,
  clustersHigh: integerCellSchema,
  openEnded: yesNoCellSchema,
  fleetManagement: textCellSchema,
  insights: textCellSchema,
  overheadLow: integerCellSchema,
  overheadHigh: integerCellSchema,
  printedClusters: textCellSchema,
  printedOverhead: textCellSchema,
  per: enumCellSchema(["fleet", "management-cluster"])
});

/** Validates a reference point in the guide's control plane sizing tables. Sizes are per replica. */
export const controlPlaneSizePointSchema = createSourcedRowSchema({
  clusters: integerCellSchema,
  machines: integerCellSchema,
  etcdMembers: integerCellSchema,
  etcdVcpu: integerCellSchema,
  etcdMemoryGiB: integerCellSchema,
  apiServers: integerCellSchema,
  apiServerVcpu: integerCellSchema,
  apiServerMemoryGiB: integerCellSchema,
  controllerVcpu: integerCellSchema,
  controllerMemoryGiB: integerCellSchema
});

export const storagePerformanceSchema = createSourcedRowSchema({
  clustersFrom: integerCellSchema,
  clustersBelow: nullableCellSchema(integerCellSchema),
  diskClass: integerCellSchema,
  disk: textCellSchema,
  iops: integerCellSchema,
  latencyMs: quantityCellSchema,
  correction: optionalTextCellSchema
});

export const prismCentralSizeSchema = createSourcedRowSchema({
  tiers: enumListCellSchema(guideTierIds),
  size: textCellSchema,
  vmsFrom: integerCellSchema,
  vmsTo: nullableCellSchema(integerCellSchema),
  printed: textCellSchema
});

/**
 * Validates a group of measurements that the model does not predict. `rows` lists row IDs of `table`, with * as a
 * wildcard. It is empty if the entry covers only some aspects of rows that are otherwise compared.
 */
export const unpredictedMeasurementSchema = z.strictObject({
  id: textCellSchema,
  table: textCellSchema,
  rows: idListCellSchema,
  system: textCellSchema,
  what: textCellSchema,
  why: textCellSchema
});

export const excludedCostSchema = z.strictObject({id: textCellSchema, item: textCellSchema, why: textCellSchema});

/** Validates a correction to a source that is wrong, contradicts another, or names something that does not exist. */
export const sourceCorrectionSchema = z.strictObject({
  id: textCellSchema.regex(
    /^[a-z0-9]+(-[a-z0-9]+)*$/,
    "must be a short, lowercase, hyphenated name such as eks-100-nodes"
  ),
  title: textCellSchema,
  kind: enumCellSchema(["arithmetic", "rounding", "missing", "scope", "contradiction", "flag", "metric", "manifest"]),
  sources: z.array(textCellSchema).min(1, "must name at least one source"),
  section: textCellSchema,
  stated: textCellSchema,
  used: textCellSchema,
  evidence: textCellSchema,
  evidenceSources: z.array(textCellSchema).min(1, "must name at least one source"),
  matters: textCellSchema.regex(
    new RegExp(`^(${sitePageIds.join("|")})(#[a-z0-9-]+)?$`),
    "must be a site page with an optional anchor, such as targets#etcd"
  )
});

export type CitedSource = z.infer<typeof citedSourceSchema>;
export type GuideTierRow = z.infer<typeof scaleTierSchema>;
export type GuideBillRow = z.infer<typeof guideBillRowSchema>;
export type GuideStatedTotal = z.infer<typeof statedTotalSchema>;
export type PublishedSettingRow = z.infer<typeof publishedSettingSchema>;
export type RuleRow = z.infer<typeof ruleRowSchema>;
export type NkpEditionRow = z.infer<typeof nkpEditionSchema>;
export type ControlPlaneSizePoint = z.infer<typeof controlPlaneSizePointSchema>;

export const clusterctlRateLimitSchema = createSourcedRowSchema({
  label: textCellSchema,
  since: versionCellSchema,
  qps: integerCellSchema,
  burst: integerCellSchema,
  date: dateCellSchema,
  reviewBy: dateCellSchema,
  why: textCellSchema
});

export type ClusterctlRateLimitRow = z.infer<typeof clusterctlRateLimitSchema>;

/** Validates the rollout batch size for fleets of up to `clustersTo` clusters. The last row has no upper bound. */
export const rolloutBatchSchema = createSourcedRowSchema({
  label: textCellSchema,
  clustersTo: nullableCellSchema(integerCellSchema),
  size: integerCellSchema,
  pauseSeconds: integerCellSchema,
  why: optionalTextCellSchema
});

/** Validates a check to run after each rollout batch, with its metric and its strict and lenient thresholds. */
export const rolloutCheckSchema = createSourcedRowSchema({
  label: textCellSchema,
  unit: textCellSchema,
  tight: quantityCellSchema,
  loose: quantityCellSchema,
  metric: textCellSchema,
  why: optionalTextCellSchema
});

export type RolloutBatchRow = z.infer<typeof rolloutBatchSchema>;

export const workloadPracticeSchema = createSourcedRowSchema({
  topic: textCellSchema,
  item: textCellSchema,
  meaning: textCellSchema,
  correction: optionalTextCellSchema
});

/** Validates a message template. `renderMessage()` in src/lib/text/message-template.ts describes the syntax. */
export const messageTemplateSchema = z.strictObject({id: textCellSchema, text: textCellSchema});

/** Validates the template of an item on the order list. */
export const orderItemTemplateSchema = z.strictObject({
  id: textCellSchema,
  item: textCellSchema,
  specification: optionalTextCellSchema,
  unit: optionalTextCellSchema
});

/** Validates a notice template. Its ID is the notice code, optionally followed by a slash and a variant name. */
export const noticeTemplateSchema = messageTemplateSchema.extend({
  level: enumCellSchema(["info", "warning"]),
  /** The scenario field that resolves the notice. Like `source`, it is empty if it differs from plan to plan. */
  field: optionalTextCellSchema,
  source: optionalTextCellSchema,
  /** The reason why the plan cannot be built, and what it requires instead. It is empty if the plan can be built. */
  obstacle: optionalTextCellSchema
});
