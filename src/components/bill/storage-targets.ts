// Renders the requirements of each disk next to the guide's targets and the cloud's limits, and the etcd settings.

import {
  describeGoverningEtcdTarget,
  findScalingGuideDiskTargets,
  isComparedWithScalingGuide,
  listDiskRequirements,
  type ScalingGuideDiskTargets,
  selectThroughputField
} from "../../lib/analyses/bom/disk-targets.js";
import {getEtcdDiskTargetExplanationPath, getPerDiskGiBExplanationPath} from "../../lib/analyses/bom/explain.js";
import {describeEtcdDiskTargets} from "../../lib/analyses/bom/prerequisites.js";
import {findCloudDiskPerformance} from "../../lib/analyses/bom/volume-limits.js";
import {formatNumber} from "../../lib/common/text/format.js";
import type {Catalog} from "../../lib/inputs/catalog/tables.js";
import {recommendedControlPlaneSettingLabels, type ScalingGuideTierId} from "../../lib/inputs/catalog/vocabulary.js";
import type {PlanBomLine} from "../../lib/model/base/bill.js";
import {
  findNumericPerformanceTarget,
  getPlanPathOfPerformanceTarget,
  type PerformanceTarget
} from "../../lib/model/demand/targets.js";
import type {Plan} from "../../lib/model/plan/plan.js";
import {describeInfeasibility} from "../../lib/notices/headline.js";
import {dimElementWhenStale, el} from "../dom.js";
import type {PlanRenderContext} from "../state/live-plan.js";
import {renderExplainableNumber, renderTable} from "../table.js";

const formatMaxLatency = (ms: number) => `≤ ${formatNumber(ms)} ms`;

/** Renders the etcd disk targets, after the reason why the plan is infeasible if it is. */
export function renderStorageLeadParagraph({plan, catalog}: PlanRenderContext): HTMLElement {
  const problem = describeInfeasibility(plan, catalog);
  return el("span", "", problem && [el("b", "warning", problem), " "], describeEtcdRequirements(plan));
}

function describeEtcdRequirements(plan: Plan): string {
  const {targets, scenario} = plan;
  if (scenario.managedControlPlane) return "The cloud provider manages etcd and its disks.";

  const isNvme = targets.some(({metric, value}) => metric === "disk-class" && value === "NVMe");
  const iops = formatNumber(findNumericPerformanceTarget(targets, "iops") ?? 0);
  const ms = formatNumber(findNumericPerformanceTarget(targets, "fsync-p99") ?? 0);
  return `etcd requires ${isNvme ? "NVMe SSDs" : "SSDs"} with at least ${iops} IOPS and p99 fsync latency of ${ms} ms or less. ${describeEtcdDiskTargets(plan)}`;
}

export function renderDiskRequirementsTable({plan, catalog}: PlanRenderContext): HTMLElement {
  const guide = findScalingGuideDiskTargets(plan.tier.id, catalog);
  const scaleTier = getScaleTierLabel(plan.tier.id, catalog);
  const guideTier = getScaleTierLabel(guide.scaleTier, catalog);
  const disks = listDiskRequirements(plan);
  const showsGuide = isComparedWithScalingGuide(plan);
  const rows = disks.map(({line, name, tier, region, count, sizeGiB}) => ({
    Tier: el("span", "", tier && el("i", `swatch tier-${tier}`), name),
    ...(plan.scenario.regions.length > 1 && {Region: region}),
    Volumes: count,
    "Size (GiB)": renderExplainableNumber(sizeGiB, getPerDiskGiBExplanationPath(line.id)),
    Type: line.storageClass || "Any",
    "Min. write IOPS": renderExplainableNumber(line.iops, `bill.${line.id}.iops`),
    "Min. write MB/s": renderMinimumThroughput(line),
    "p99 write latency": renderExplainableNumber(line.latencyMs, `bill.${line.id}.latencyMs`, formatMaxLatency),
    ...buildCloudDiskCells(line.id, plan, catalog),
    ...(showsGuide && {[`NKP scaling guide (${guideTier})`]: line.hostsEtcd ? guideCell(guide) : "–"})
  }));

  const fallback =
    guide.scaleTier !== plan.tier.id &&
    `The guide has no targets for your fleet's tier (${scaleTier}), so the table shows the ${guideTier} targets.`;
  const hasEtcd = disks.some(({line}) => line.hostsEtcd);
  return el(
    "div",
    "",
    renderTable("Requirements per volume", rows, {hideCaption: true, initialRows: rows.length}),
    showsGuide && hasEtcd && el("p", "footnote", `etcd: ${describeGoverningEtcdTarget(plan)}. `, fallback)
  );
}

function renderMinimumThroughput(line: PlanBomLine): HTMLElement | string {
  const field = selectThroughputField(line);
  return renderExplainableNumber(line[field], `bill.${line.id}.${field}`);
}

/** Returns the cells that name a cloud disk's volume type and limits. Its `Type` replaces the generic disk class. */
function buildCloudDiskCells(lineId: string, plan: Plan, catalog: Catalog): Record<string, HTMLElement | string> {
  const disk = findCloudDiskPerformance(plan, catalog, lineId);
  if (!disk) return {};
  const limit = (key: "volumeMBps" | "instanceIops" | "instanceMBps") =>
    renderExplainableNumber(disk[key], `bom.${lineId}.${key}`);

  return {
    Type: disk.volume?.label ?? "Local NVMe",
    "Volume IOPS": renderExplainableNumber(disk.volumeIops, `bought.lines.${lineId}.disk.iops`),
    "Volume MB/s": limit("volumeMBps"),
    Instance: disk.instance.instance,
    "Instance IOPS": limit("instanceIops"),
    "Instance MB/s": limit("instanceMBps")
  };
}

function getScaleTierLabel(tier: ScalingGuideTierId, {tiers}: Catalog): string {
  return tiers.find(({id}) => id === tier)?.label ?? tier;
}

function guideCell({iops, latency}: ScalingGuideDiskTargets): HTMLElement {
  return el(
    "span",
    "",
    renderExplainableNumber(
      iops?.value,
      getEtcdDiskTargetExplanationPath("iops"),
      (value) => `${formatNumber(value)} IOPS`
    ),
    ", ",
    renderExplainableNumber(latency?.value, getEtcdDiskTargetExplanationPath("latency"), formatMaxLatency)
  );
}

export function renderEtcdSettingsTable({plan, catalog}: PlanRenderContext): HTMLElement {
  // The other tables on the page have the write targets of disks and buckets.
  const rows = plan.targets
    .filter(({metric}) => !metric.startsWith("write-"))
    .map((target) => {
      const {metric, value, unit, reason} = target;
      return {
        Setting: recommendedControlPlaneSettingLabels[metric],
        Value:
          typeof value === "string"
            ? value
            : el("span", "", renderExplainableNumber(value, getPlanPathOfPerformanceTarget(target)), ` ${unit}`),
        Sources: listSources(target, catalog),
        Rationale: metric === "quota-alarm" ? target.alternatives[0]?.printed : reason
      };
    });
  return dimElementWhenStale(renderTable("etcd settings and performance targets", rows, {hideCaption: true}));
}

/**
 * Renders each source's value for a performance target, such as etcd fsync latency. Values from third-party scaling
 * guides are omitted.
 */
function listSources({alternatives}: PerformanceTarget, {sources}: Catalog): HTMLElement {
  const published = alternatives.filter(({kind, source}) => kind !== "guide" || source === "headroom");
  const title = (source: string) => sources.find(({id}) => id === source)?.title;
  const items = published.map(({source, printed}) => el("div", "", `${printed} `, el("small", "", title(source))));
  return el("div", "", items);
}
