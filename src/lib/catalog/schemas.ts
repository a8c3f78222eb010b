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

/** Who said it, when, and until when we trust it. `date` is empty for undated texts, `read` is when we read it. */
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

/** The spans of the guide's tiers. Upper bounds are inclusive, but for `machinesBelow`, which is exclusive. */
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

/** A row of the guide's hardware tables: sizes are for one node, or for one instance where there are no nodes. */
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

/** A total as the guide prints it, for comparison with the sum of its own rows. */
export const statedRow = sourcedRow({
  table: oneOf([...billTables, "xl-three-regions"]),
  row: text,
  quantity: oneOf(["nodes", "vcpu", "memoryGiB", "storageGB", "objectTB"]),
  low: wholeNumber,
  high: wholeNumber,
  printed: text,
  correction: note
});

/** A setting or target somebody gives, in one unit, with the words it is printed in. */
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

/** An anchor of S000's second set of tables; all sizes are for one member, server or controller. */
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

/** Measured rows that nothing predicts: `rows` are ids of a table in which * stands for anything, none where only a part of compared rows is meant. */
export const notPredictedRow = z.strictObject({id: text, table: text, rows: ids, system: text, what: text, why: text});

export const notIncludedRow = z.strictObject({id: text, item: text, why: text});

/** A place where a source is wrong, contradicts another, or names something that does not exist. */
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

/** Clusters created at a time, up to a number of clusters; the last row has no end. */
export const batchRow = sourcedRow({
  label: text,
  clustersTo: orNull(wholeNumber),
  size: wholeNumber,
  pauseSeconds: wholeNumber,
  why: note
});

/** What to look at after a batch: the tighter and the looser of the bounds given, and the metric that shows it. */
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

/** A text with places for what it tells, which `fill` in src/lib/text/message-template.ts describes. */
export const sentenceRow = z.strictObject({id: text, text});

/** An item of the order list, with places for what is ordered. */
export const orderTextRow = z.strictObject({id: text, item: text, specification: note, unit: note});

/** What a plan notes. What follows a slash in the id tells texts of the same code apart. */
export const noticeTextRow = sentenceRow.extend({
  level: oneOf(["info", "warning"]),
  /** The field of the scenario that would change it, and who says so, where that is always the same. */
  field: note,
  source: note,
  /** Why the plan cannot be built, where that is so, and what it takes instead. */
  obstacle: note
});
