// Defines the row schemas of the general data tables: sources, the guide's tables, parameters and message templates.

import {z} from "zod";
import {
  date,
  ids,
  note,
  oneOf,
  orNull,
  provider,
  quantity,
  someOf,
  sourcedRow,
  text,
  version,
  wholeNumber,
  yesNo
} from "./read-table.js";
import {billTables, kinds, metrics, pages, roles, tierIds} from "./vocabulary.js";

/** Validates a cited source. `date` is its publication date, if known, and `read` is the date it was last checked. */
export const sourceRow = z.strictObject({
  id: text,
  provider,
  title: text,
  publisher: text,
  url: orNull(z.url({error: "must be a URL such as https://example.com"})),
  date: orNull(date),
  read: date,
  kind: oneOf(kinds),
  reviewBy: date,
  note
});

/** Validates the cluster and machine range of a scale tier. Upper bounds are inclusive, except for `machinesBelow`. */
export const tierRow = sourcedRow({
  id: oneOf(tierIds),
  label: text,
  rank: wholeNumber,
  clustersFrom: wholeNumber,
  clustersTo: orNull(wholeNumber),
  machinesFrom: wholeNumber,
  machinesTo: orNull(wholeNumber),
  machinesBelow: orNull(wholeNumber),
  architecture: text,
  useCase: text,
  keyChallenge: text
});

/** Validates a row of the guide's hardware tables. Sizes are per node, or per instance if the row has no nodes. */
export const billRow = sourcedRow({
  table: oneOf(billTables),
  role: oneOf(["management-cluster", ...roles]),
  component: text,
  hostsEtcd: yesNo,
  per: oneOf(["management-cluster", "fleet", "hub", "region"]),
  nodesLow: wholeNumber,
  nodesHigh: wholeNumber,
  instancesLow: orNull(wholeNumber),
  instancesHigh: orNull(wholeNumber),
  vcpuLow: wholeNumber,
  vcpuHigh: wholeNumber,
  memoryGiBLow: wholeNumber,
  memoryGiBHigh: wholeNumber,
  storageGBLow: wholeNumber,
  storageGBHigh: wholeNumber,
  objectTBLow: orNull(wholeNumber),
  objectTBHigh: orNull(wholeNumber),
  storageClass: note
});

/** Validates a total as the guide prints it, for comparison with the sum of the guide's own rows. */
export const statedRow = sourcedRow({
  table: oneOf([...billTables, "xl-three-regions"]),
  row: text,
  quantity: oneOf(["nodes", "vcpu", "memoryGiB", "storageGB", "objectTB"]),
  low: wholeNumber,
  high: wholeNumber,
  printed: text,
  correction: note
});

/** Validates a published setting or performance target, in a normalized unit and in its original wording. */
export const settingRow = sourcedRow({
  component: oneOf(["etcd", "kube-apiserver", "kube-scheduler"]),
  scope: someOf([...tierIds, "all", "nodes>=1000"]),
  metric: oneOf(metrics),
  value: quantity,
  unit: text,
  printed: text,
  decides: yesNo,
  reason: note,
  correction: note
});

/** Validates a model parameter that has a single value, with its source and rationale. */
export const ruleRow = sourcedRow({
  label: text,
  value: quantity,
  unit: note,
  date,
  measuredRange: note,
  reviewBy: date,
  why: text
});

export const editionRow = sourcedRow({
  id: oneOf(["starter", "pro", "ultimate"]),
  label: text,
  rank: wholeNumber,
  clustersLow: wholeNumber,
  clustersHigh: wholeNumber,
  openEnded: yesNo,
  fleetManagement: text,
  insights: text,
  overheadLow: wholeNumber,
  overheadHigh: wholeNumber,
  printedClusters: text,
  printedOverhead: text,
  per: oneOf(["fleet", "management-cluster"])
});

/** Validates a reference point in the guide's control plane sizing tables. Sizes are per replica. */
export const rungRow = sourcedRow({
  clusters: wholeNumber,
  machines: wholeNumber,
  etcdMembers: wholeNumber,
  etcdVcpu: wholeNumber,
  etcdMemoryGiB: wholeNumber,
  apiServers: wholeNumber,
  apiServerVcpu: wholeNumber,
  apiServerMemoryGiB: wholeNumber,
  controllerVcpu: wholeNumber,
  controllerMemoryGiB: wholeNumber
});

export const storagePerformanceRow = sourcedRow({
  clustersFrom: wholeNumber,
  clustersBelow: orNull(wholeNumber),
  diskClass: wholeNumber,
  disk: text,
  iops: wholeNumber,
  latencyMs: quantity,
  correction: note
});

export const prismSizeRow = sourcedRow({
  tiers: someOf(tierIds),
  size: text,
  vmsFrom: wholeNumber,
  vmsTo: orNull(wholeNumber),
  printed: text
});

/**
 * Validates a group of measurements that the model does not predict. `rows` lists row IDs of `table`, with * as a
 * wildcard. It is empty if the entry covers only some aspects of rows that are otherwise compared.
 */
export const notPredictedRow = z.strictObject({id: text, table: text, rows: ids, system: text, what: text, why: text});

export const notIncludedRow = z.strictObject({id: text, item: text, why: text});

/** Validates a correction to a source that is wrong, contradicts another, or names something that does not exist. */
export const correctionRow = z.strictObject({
  id: text.regex(/^[a-z0-9]+(-[a-z0-9]+)*$/, "must be a short, lowercase, hyphenated name such as eks-100-nodes"),
  title: text,
  kind: oneOf(["arithmetic", "rounding", "missing", "scope", "contradiction", "flag", "metric", "manifest"]),
  sources: z.array(text).min(1, "must name at least one source"),
  section: text,
  stated: text,
  used: text,
  evidence: text,
  evidenceSources: z.array(text).min(1, "must name at least one source"),
  matters: text.regex(
    new RegExp(`^(${pages.join("|")})(#[a-z0-9-]+)?$`),
    "must be a site page with an optional anchor, such as targets#etcd"
  )
});

export type Source = z.infer<typeof sourceRow>;
export type Tier = z.infer<typeof tierRow>;
export type BillRow = z.infer<typeof billRow>;
export type StatedTotal = z.infer<typeof statedRow>;
export type Setting = z.infer<typeof settingRow>;
export type RuleRow = z.infer<typeof ruleRow>;
export type Edition = z.infer<typeof editionRow>;
export type Rung = z.infer<typeof rungRow>;

export const clusterctlRow = sourcedRow({
  label: text,
  since: version,
  qps: wholeNumber,
  burst: wholeNumber,
  date,
  reviewBy: date,
  why: text
});

export type ClusterctlRow = z.infer<typeof clusterctlRow>;

/** Validates the rollout batch size for fleets of up to `clustersTo` clusters. The last row has no upper bound. */
export const batchRow = sourcedRow({
  label: text,
  clustersTo: orNull(wholeNumber),
  size: wholeNumber,
  pauseSeconds: wholeNumber,
  why: note
});

/** Validates a check to run after each rollout batch, with its metric and its strict and lenient thresholds. */
export const checkRow = sourcedRow({
  label: text,
  unit: text,
  tight: quantity,
  loose: quantity,
  metric: text,
  why: note
});

export type BatchRow = z.infer<typeof batchRow>;

export const practiceRow = sourcedRow({
  topic: text,
  item: text,
  meaning: text,
  correction: note
});

/** Validates a message template. `renderMessage()` in src/lib/text/message-template.ts describes the syntax. */
export const sentenceRow = z.strictObject({id: text, text});

/** Validates the template of an item on the order list. */
export const orderTextRow = z.strictObject({id: text, item: text, specification: note, unit: note});

/** Validates a notice template. Its ID is the notice code, optionally followed by a slash and a variant name. */
export const noticeTextRow = sentenceRow.extend({
  level: oneOf(["info", "warning"]),
  /** The scenario field that resolves the notice. Like `source`, it is empty if it differs from plan to plan. */
  field: note,
  source: note,
  /** The reason why the plan cannot be built, and what it requires instead. It is empty if the plan can be built. */
  obstacle: note
});
