// Explains why the NKP scaling guide's design and the calculated design differ, using only data from the two plans.

import {greatest, max, sum} from "d3-array";
import {
  formatCount,
  formatList,
  formatNumber,
  formatPercent,
  formatToAboutThreeDigits,
  lowerFirst
} from "../../../common/text/format.js";
import type {Catalog} from "../../../inputs/catalog/tables.js";
import {withoutOrder} from "../../../model/plan/bom-plan.js";
import {isProvidedByManagedService} from "../../../model/plan/hardware.js";
import type {Plan} from "../../../model/plan/plan.js";
import {describeClusterCountReason} from "../../../notices/summary.js";
import type {BomTierId} from "../../bom/bom.js";
import type {BomGroup} from "../../bom/groups.js";
import {sumBomLines} from "../../bom/groups.js";
import {countLargestShare} from "../../failure/resilience.js";
import type {MeasuredVsPredictedValue} from "../evidence.js";
import type {BySizingMethod, GuideVsCalculatedBomTier, SizingMethodPlanAndBom} from "./designs.js";

/** How well Headroom's figure is supported. */
export interface Evidence {
  readonly kind: "Measured" | "Published" | "Estimated";
  readonly text: string;
  /** The ID of the measurement or the source on the Sources page. */
  readonly id?: string;
}

export interface Difference {
  /** One sentence on why the two sizes differ. It is "" for a cost that is no hardware. */
  readonly why: string;
  /** Whether the guide recommends less than Headroom does. */
  readonly isGuideLess: boolean;
  readonly evidence: Evidence | undefined;
}

type Designs = BySizingMethod<SizingMethodPlanAndBom>;
type PlatformPart = NonNullable<Plan["platform"]>["parts"][number];

/**
 * The feature that each optional BOM tier adds, such as "long-term metrics" for Thanos. Tiers that only move existing
 * pods to their own nodes, such as dedicated etcd, have no entry.
 */
const capabilities: Readonly<Partial<Record<BomTierId, string>>> = {
  "hosted-control-planes": "nodes for hosted control planes",
  fleet: "fleet controller",
  thanos: "long-term metrics",
  "object-storage": "long-term metrics storage"
};

/** Returns whether a BOM tier adds a feature. Thanos does, whereas dedicated etcd only moves etcd to its own nodes. */
export const isOptionalFeatureBomTier = (tier: BomTierId): boolean => tier in capabilities;

/** Names the feature that a BOM tier adds, such as "long-term metrics", for use in a sentence. */
export function nameFeatureAddedByBomTier(tier: BomTierId): string {
  return tier === "fleet" ? "a fleet controller" : (capabilities[tier] ?? tier);
}

/** Shortens a platform's menu label, such as "GitOps with Argo CD", to the product name. */
export function shortenPlatformLabel(label: string): string {
  return label.replace(/^GitOps with /, "");
}

/** Returns the etcd member count of the largest management cluster, or 0 if a cloud provider runs etcd. */
export function countEtcdMembers({plan}: SizingMethodPlanAndBom): number {
  const lines = plan.bill.filter(
    (line) => line.hostsEtcd && line.managementCluster && !isProvidedByManagedService(line, plan)
  );
  return max(lines, ({nodes}) => nodes.plan) ?? 0;
}

export function explainManagementClusters(
  {guide, calculated}: Designs,
  catalog: Catalog,
  measurements: readonly MeasuredVsPredictedValue[]
): Difference {
  const [asked, needed] = [guide, calculated].map(({plan}) => plan.management.clusters) as [number, number];
  const reason = describeClusterCountReason(withoutOrder(calculated.plan), catalog);
  const tested =
    max(measurements, ({id, at}) =>
      id.startsWith("capi-") ? Number(/^([\d,]+)[\w -]* clusters/.exec(at)?.[1]?.replaceAll(",", "")) : 0
    ) ?? 0;
  const share = countLargestShare(calculated.plan);
  const why =
    asked === needed
      ? `Both have ${formatCount(needed, "management clusters")}.`
      : `The guide divides the fleet by a fixed number and gets ${formatNumber(asked)}, while Headroom checks each limit${reason ? `: ${lowerFirst(reason)}` : "."}`;
  const text = `Benchmarks had up to ${formatNumber(tested)} simulated clusters on one management cluster, without NKP.`;
  return {
    why,
    isGuideLess: asked < needed,
    evidence: {kind: share > tested ? "Estimated" : "Measured", text, id: "benchmarks"}
  };
}

export function explainEtcdDisk(iops: number, printedIops: number): Difference {
  return {
    why: "The guide gives no source for its figure, and Headroom takes the highest that etcd or a vendor publishes for a fleet of this size.",
    isGuideLess: printedIops < iops,
    evidence: {
      kind: "Published",
      text: "etcd asks for 500 IOPS under heavy load and a p99 of 10 ms, and Red Hat's cluster manager runs 1,000 clusters on 1,200 IOPS.",
      id: "etcd-hardware"
    }
  };
}

export function explainPrismCentral({calculated}: Designs, {vmManagerSizes}: Catalog): Difference {
  const group = greatest(
    (calculated.plan.vmManagers ?? []).filter(({name}) => name === "Prism Central"),
    ({demand}) => demand
  );
  const row = vmManagerSizes.find(({provider, label}) => provider === "nutanix" && label === group?.size);
  return {
    why: "The guide picks the size by tier, and Headroom takes the smallest whose limit holds the VMs with room to spare.",
    isGuideLess: false,
    evidence: row && {
      kind: "Published",
      text: `Nutanix supports ${formatNumber(row.managedVms)} VMs on ${row.label}.`,
      id: row.source
    }
  };
}

/** Explains why the two sizing methods size one BOM tier differently, with a benchmark if there is one. */
export function explainTier(
  row: GuideVsCalculatedBomTier,
  designs: Designs,
  measurements: readonly MeasuredVsPredictedValue[]
): Difference {
  const {tier, guide, calculated} = row;
  const plain = (why: string): Difference => ({why, isGuideLess: false, evidence: undefined});
  if (!tier) return plain("");
  if (!guide && !calculated) return plain("Only the hardware that you chose has this tier.");
  if ([guide, calculated].every((group) => !group || group.lines.every(({item}) => item === "Managed service")))
    return plain("The cloud provider runs this tier for a fee per management cluster.");
  if (!calculated && isOptionalFeatureBomTier(tier))
    return plain(
      `The guide includes ${nameFeatureAddedByBomTier(tier)} at this size, which Cluster API does not need, and this plan does not turn on.`
    );

  const size = (group: BomGroup | undefined) => (tier === "object-storage" ? group?.objectTB : group?.vcpu) ?? 0;
  const prometheus = tier === "observability" && !guide ? sumPrometheusVcpu(designs.guide) : 0;
  const why = !calculated
    ? explainSharing(tier, designs)
    : isOptionalFeatureBomTier(tier)
      ? explainGlobalTier(tier, guide, designs)
      : explainLoad(tier, calculated, guide, designs);
  return {
    why,
    isGuideLess: prometheus
      ? prometheus < size(calculated)
      : !guide && WORKER_TIERS.includes(tier)
        ? countWorkerVcpu(designs.guide) < countWorkerVcpu(designs.calculated)
        : size(guide) < size(calculated),
    evidence: citeEvidence(tier, designs.calculated.plan, measurements)
  };
}

/** The two designs divide the same pods between these tiers in different ways. */
const WORKER_TIERS: readonly (BomTierId | undefined)[] = ["observability", "controllers", "platform"];

const countWorkerVcpu = ({bom}: SizingMethodPlanAndBom): number =>
  sumBomLines(bom.lines.filter(({tier}) => WORKER_TIERS.includes(tier))).vcpu;

/** Says where the calculated design runs a component that has dedicated nodes in the guide. */
function explainSharing(tier: BomTierId, {calculated: {bom, plan}}: Designs): string {
  const pods =
    {etcd: "etcd", observability: "Prometheus", controllers: "the controllers"}[tier as string] ?? "the platform";
  const hasWorkers = bom.lines.some((line) => line.tier === "platform");
  const nodes = tier === "etcd" || !hasWorkers ? "the control plane nodes" : "the platform workers";
  const parts = plan.platform?.parts.filter((part) => namePart(part, "").replace("Cluster API ", "") === pods) ?? [];
  return `Headroom runs ${pods} on ${nodes}${parts.length ? `, and counts ${describeLoad(parts)} there` : ""}.`;
}

function describeLoad(parts: readonly PlatformPart[]): string {
  const [cores, memoryGiB] = [sum(parts, ({vcpu}) => vcpu.plan), sum(parts, (part) => part.memoryGiB.plan)];
  return `${formatToAboutThreeDigits(cores)} cores and ${formatToAboutThreeDigits(memoryGiB)} GiB`;
}

/** States the calculated load of a tier's nodes, and how the guide provides for it. */
function explainLoad(tier: BomTierId, calculated: BomGroup, guide: BomGroup | undefined, designs: Designs): string {
  const {platform} = designs.calculated.plan;
  const parts = platform?.parts.filter(({role}) => calculated.lines.some((line) => line.role === role)) ?? [];
  if (!platform || !parts.length) return "The guide has a fixed size per tier, and Headroom sizes for this fleet.";

  const names = formatList([...new Set(parts.map((part) => namePart(part, platform.name)))]);
  const {clusters} = designs.calculated.plan.management;
  const load = `Today's load from ${names} is ${describeLoad(parts)}${clusters > 1 ? ` across ${clusters} management clusters` : ""}`;
  const prometheus = sumPrometheusVcpu(designs.guide);
  if (!guide?.vcpu)
    return tier === "observability" && prometheus
      ? `${load}, and the guide has ${formatNumber(prometheus)} vCPU for it in the Thanos row.`
      : `${load}, which the guide leaves to its other workers.`;

  const [asked, needed] = [guide, calculated].map(({lines}) => max(lines, ({quantity}) => quantity) ?? 0) as [
    number,
    number
  ];
  const isQuorum = (tier === "control-plane" || tier === "etcd") && asked > needed;
  const members = isQuorum
    ? `, and ${needed} nodes tolerate ${formatCount((needed - 1) >> 1, "failures")} where its ${asked} tolerate ${(asked - 1) >> 1}`
    : "";
  return `${load}, or ${formatPercent(sum(parts, ({vcpu}) => vcpu.plan) / guide.vcpu)} of the guide's vCPU${members}.`;
}

const sumPrometheusVcpu = ({bom}: SizingMethodPlanAndBom): number =>
  sumBomLines(bom.lines.filter(({role}) => role === "prometheus")).vcpu;

function namePart({id, group}: PlatformPart, platformName: string): string {
  if (group === "control-plane") return id === "etcd" ? "etcd" : "the Kubernetes control plane";
  if (group === "cluster-api") return "the Cluster API controllers";
  return group === "monitoring" ? "Prometheus" : shortenPlatformLabel(platformName);
}

function explainGlobalTier(tier: BomTierId, guide: BomGroup | undefined, {calculated}: Designs): string {
  const {demand, scenario} = calculated.plan;
  const series = `${formatToAboutThreeDigits(demand.fleet.series.likely / 1e6)} million metric series`;
  const basis =
    {
      fleet: "uses the smallest standard nodes",
      thanos: `sizes for ${series}`,
      "object-storage": `keeps ${series} for ${formatCount(scenario.objectRetentionDays, "days")}`
    }[tier as string] ?? "sizes for this fleet";

  const hasPrometheus = guide?.lines.some(({role}) => role === "prometheus");
  const fixed = `The guide has a fixed size${hasPrometheus ? " that includes Prometheus" : ""}`;
  return `${guide ? fixed : `The guide has no ${capabilities[tier]} in this tier`}, and Headroom ${basis}.`;
}

/** The most relevant benchmark for each BOM tier: the measured component, and a pattern for its measurement IDs. */
const benchmarks: Readonly<Partial<Record<BomTierId, {readonly subject: string; readonly ids: RegExp}>>> = {
  "control-plane": {subject: "one API server", ids: /^capi-.*-api-server-memory$/},
  etcd: {subject: "one etcd member", ids: /^capi-.*-etcd-memory$/},
  controllers: {subject: "Cluster API's main controller", ids: /^capi-rest-.*-core-peak-memory$/},
  observability: {subject: "Prometheus", ids: /^prometheus-load-.*-memory$/}
};

const estimates: Readonly<Partial<Record<BomTierId, string>>> = {
  fleet: "This cluster has not been benchmarked.",
  thanos: "Thanos was benchmarked, but the series per cluster are an estimate.",
  "object-storage": "The bytes per sample were measured, but the series per cluster are an estimate."
};

/** Cites the highest memory use that was measured for a BOM tier, or says that its usage is only estimated. */
function citeEvidence(tier: BomTierId, {platform}: Plan, measurements: readonly MeasuredVsPredictedValue[]): Evidence {
  if (tier === "platform" && platform) {
    const name = shortenPlatformLabel(platform.name);
    const minimum = platform.minimum
      ? ` ${name} requires at least ${formatNumber(platform.minimum.vcpu)} vCPU per management cluster.`
      : "";
    return {kind: "Estimated", text: `How the platform grows with the fleet was not measured.${minimum}`};
  }

  const benchmark = benchmarks[tier];
  const highest = greatest(
    measurements.filter(({id}) => benchmark?.ids.test(id)),
    ({measured}) => measured
  );
  if (!benchmark || !highest) return {kind: "Estimated", text: estimates[tier] ?? "This tier has no benchmark."};

  const memoryGB = highest.unit === "MB" ? highest.measured / 1_000 : highest.measured;
  const text = `The load scales from benchmarks. In the largest, ${benchmark.subject} used ${formatToAboutThreeDigits(memoryGB)} GB (${highest.at.replace(", one API version", "")}).`;
  return {kind: "Measured", text, id: highest.id};
}
