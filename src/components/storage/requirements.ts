// Renders the requirements of each kind of disk, with the targets at the end of the forecast, the cloud's limits and the
// guide's targets.

import {groups, max, sum} from "d3-array";
import {traceVolumePeaks} from "../../lib/analyses/bom/disk-load.js";
import {
  type DiskRequirement,
  describeFinalTargets,
  describeGoverningEtcdTarget,
  type FinalDiskTargets,
  findScalingGuideDiskTargets,
  formatMaxLatency,
  getDiskTargets,
  isComparedWithScalingGuide,
  listDiskRequirements,
  SAME_TARGETS,
  type ScalingGuideDiskTargets,
  selectThroughputField
} from "../../lib/analyses/bom/disk-targets.js";
import {getEtcdDiskTargetExplanationPath, getPerDiskGiBExplanationPath} from "../../lib/analyses/bom/paths.js";
import {findCloudDiskPerformance} from "../../lib/analyses/bom/volume-limits.js";
import {evaluateAsNumbers} from "../../lib/common/engine/value.js";
import {formatNumber} from "../../lib/common/text/format.js";
import type {Catalog} from "../../lib/inputs/catalog/tables.js";
import type {ScalingGuideTierId} from "../../lib/inputs/catalog/vocabulary.js";
import type {PlanBomLine} from "../../lib/model/base/bill.js";
import {formatForecastDate} from "../../lib/model/base/forecast-dates.js";
import type {Plan} from "../../lib/model/plan/plan.js";
import {dimElementWhenStale, el} from "../dom.js";
import {renderUtilizationBar} from "../meter.js";
import type {BackgroundCalculationResult, PlanRenderContext} from "../state/live-plan.js";
import {renderSwatch} from "../swatch.js";
import {renderExplainableNumber, renderTable} from "../table.js";

/** The identical disks of one or more regions. */
interface DiskRow extends Omit<DiskRequirement, "region"> {
  readonly regions: readonly string[];
}

export function renderDiskRequirementsTable(
  {plan, bomPlan, catalog, input}: PlanRenderContext,
  final: BackgroundCalculationResult<FinalDiskTargets> | undefined
): HTMLElement {
  const guide = findScalingGuideDiskTargets(bomPlan.today.tier.id, catalog);
  const scaleTier = getScaleTierLabel(bomPlan.today.tier.id, catalog);
  const guideTier = getScaleTierLabel(guide.scaleTier, catalog);
  const disks = mergeRegions(listDiskRequirements(plan), plan, catalog);
  const showsGuide = isComparedWithScalingGuide(plan);
  const regionCount = plan.scenario.regions.length;
  const showsFinal = final && hasLaterTargets(final);
  const peaks = evaluateAsNumbers(() =>
    traceVolumePeaks(
      plan,
      catalog,
      disks.map(({line}) => line)
    )
  );
  const fullIops = max([...disks.map(({line}) => line.iops ?? 0), ...peaks.map(({writeIops}) => writeIops)]) || 1;

  const rows = disks.map((disk) => {
    const {line, name, tier, regions, count, sizeGiB} = disk;
    const throughput = selectThroughputField(line);
    const peak = peaks.find(({id}) => id === line.id)?.writeIops;
    const place = regions.length === regionCount && regionCount > 2 ? `All ${regionCount} regions` : regions.join(", ");
    return {
      Tier: el("span", "", tier && renderSwatch(tier), name, regionCount > 1 && el("small", "", place)),
      Volumes: count,
      "Size and type": el(
        "span",
        "specification",
        renderExplainableNumber(sizeGiB, getPerDiskGiBExplanationPath(line.id)),
        ` GiB ${line.storageClass}`
      ),
      "Expected peak write IOPS": peak === undefined ? "–" : renderPeak(peak, line, fullIops),
      "Min. write IOPS": renderExplainableNumber(line.iops, `bill.${line.id}.iops`),
      "Min. write MB/s": renderExplainableNumber(line[throughput], `bill.${line.id}.${throughput}`),
      "p99 write latency": renderExplainableNumber(line.latencyMs, `bill.${line.id}.latencyMs`, formatMaxLatency),
      ...buildCloudDiskCells(line.id, plan, catalog),
      ...(showsFinal && {
        [`By ${formatForecastDate(final.value.date)}`]: dimElementWhenStale(
          el("span", "", describeFinalTargets(disk, final.value)),
          final.input === input
        )
      }),
      ...(showsGuide && {[`NKP guide (${guideTier})`]: line.hostsEtcd ? guideCell(guide) : "–"})
    };
  });

  const fallback =
    guide.scaleTier !== bomPlan.today.tier.id &&
    `The guide has no targets for your fleet's tier (${scaleTier}), so the table shows the ${guideTier} targets.`;
  const hasEtcd = disks.some(({line}) => line.hostsEtcd);
  return el(
    "div",
    "",
    renderTable("Requirements per volume", rows, {hideCaption: true, initialRows: rows.length}),
    peaks.length > 0 &&
      el(
        "p",
        "footnote",
        "Bars show the expected peak of one volume, and the tick is its minimum.",
        hasEtcd && " etcd's minimum is far above its load, so that every write is fast."
      ),
    showsGuide && hasEtcd && el("p", "footnote", `etcd: ${describeGoverningEtcdTarget(plan)}. `, fallback)
  );
}

/** Judges the forecast by its own plan, so that its column does not come and go while the result trails a slider. */
function hasLaterTargets({plan, value}: BackgroundCalculationResult<FinalDiskTargets>): boolean {
  return listDiskRequirements(plan).some(
    (disk) => describeFinalTargets({...disk, regions: [disk.region]}, value) !== SAME_TARGETS
  );
}

/** Draws a volume's expected peak against its minimum. All bars have the same scale, which ends at `fullIops`. */
function renderPeak(peak: number, {id, iops}: PlanBomLine, fullIops: number): HTMLElement {
  const bar = renderUtilizationBar({used: peak, capacity: iops || fullIops, maximum: fullIops});
  return el("span", "numeric volume-peak", bar, renderExplainableNumber(peak, `volumes.${id}.writeIops`));
}

function mergeRegions(disks: readonly DiskRequirement[], plan: Plan, catalog: Catalog): DiskRow[] {
  const specify = ({name, sizeGiB, line}: DiskRequirement) => {
    const cloud = findCloudDiskPerformance(plan, catalog, line.id);
    return JSON.stringify([
      name,
      sizeGiB,
      line.storageClass,
      getDiskTargets(line),
      cloud?.instance.instance,
      cloud?.volume?.id
    ]);
  };
  return groups(disks, specify).map(([, same]) => ({
    ...(same[0] as DiskRequirement),
    regions: [...new Set(same.map(({region}) => region))],
    count: sum(same, ({count}) => count)
  }));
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
