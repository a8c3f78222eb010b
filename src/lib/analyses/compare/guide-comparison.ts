// Compares the NKP scaling guide's design for a fleet with Headroom's calculated design, one BOM tier at a time.

import {greatest, sum} from "d3-array";
import {formatCurrencyAmount} from "../../common/text/currency.js";
import {formatList, formatNumber, formatPercent, formatScaleTierName} from "../../common/text/format.js";
import type {Catalog} from "../../inputs/catalog/tables.js";
import type {ScenarioInput} from "../../inputs/scenario/fields.js";
import {findNkpEditionRow} from "../../model/base/guide.js";
import {formatLimitUsage} from "../../model/base/limits.js";
import {withoutOrder} from "../../model/plan/bom-plan.js";
import {getPlanHardwareTotals} from "../../model/plan/hardware.js";
import {getMonthlyFigure} from "../../notices/key-figures.js";
import type {BomTierId} from "../bom/bom.js";
import {getBomTierToggleState, switchableBomTierIds} from "../bom/switches.js";
import type {MeasuredVsPredictedValue} from "./evidence.js";
import {
  type BySizingMethod,
  buildPlanAndBom,
  type GuideVsCalculatedBomTier,
  pairGuideAndCalculatedBomTiers,
  planWithBothSizingMethods,
  type SizingMethodPlanAndBom,
  sizingMethods
} from "./guide-designs.js";
import {
  countEtcdMembers,
  explainBomTierDifference,
  explainManagementClusterCounts,
  isOptionalFeatureBomTier,
  nameFeatureAddedByBomTier,
  type ScalingGuideDifferenceReason,
  shortenPlatformLabel
} from "./guide-reasons.js";

/**
 * One BOM tier, such as Control plane, as sized by the NKP scaling guide and by Headroom's calculation, with the
 * reasons why they differ.
 */
export interface ScalingGuideComparisonRow extends GuideVsCalculatedBomTier {
  readonly reasons: readonly ScalingGuideDifferenceReason[];
}

/**
 * A reason why the NKP scaling guide's design and the calculated design are not like for like, such as different etcd
 * member counts.
 */
export interface ScalingGuideComparisonCaveat {
  readonly kind: "components" | "etcd-members" | "limit" | "platform";
  readonly text: string;
}

/** The NKP scaling guide's design and Headroom's calculated design for one fleet, with their differences explained. */
export interface ScalingGuideComparison extends BySizingMethod<SizingMethodPlanAndBom> {
  /** The fleet's size class in the NKP scaling guide, such as "XL". */
  readonly scaleTier: string;
  /** Sentences that summarize the comparison, starting with the overall difference in vCPU and cost. */
  readonly summary: readonly string[];
  readonly clusterCountReasons: readonly ScalingGuideDifferenceReason[];
  readonly rows: readonly ScalingGuideComparisonRow[];
  readonly mismatches: readonly ScalingGuideComparisonCaveat[];
  /**
   * The setting changes that make the comparison like for like, by giving Headroom's design the guide's components and
   * etcd member count. It is empty if there is nothing to change.
   */
  readonly matchingChanges: ScenarioInput;
}

/**
 * Sizes a scenario both by the NKP scaling guide and by calculated load, and explains the differences. The scenario's
 * own choice of sizing method is ignored.
 *
 * @param evidence the benchmark measurements that the explanations may cite
 */
export function compareWithScalingGuide(
  input: ScenarioInput,
  catalog: Catalog,
  evidence: readonly MeasuredVsPredictedValue[] = []
): ScalingGuideComparison {
  const designs = planWithBothSizingMethods(input, catalog);
  const scaleTier = formatScaleTierName(designs.guide.plan.tier.id);

  const rows = pairGuideAndCalculatedBomTiers(designs).map((row) => ({
    ...row,
    reasons: explainBomTierDifference(row, designs, evidence)
  }));
  const matchingChanges = findMatchingChanges(designs, rows);
  const overhead = describeEditionOverhead(designs.guide, catalog);
  const likeForLike = describeLikeForLikeGap(designs, matchingChanges, catalog);
  return {
    ...designs,
    scaleTier,
    summary: [...summarize(scaleTier, designs, rows), overhead, likeForLike].filter(Boolean),
    clusterCountReasons: explainManagementClusterCounts(designs, catalog),
    rows,
    mismatches: findMismatches(designs, rows),
    matchingChanges
  };
}

function summarize(
  scaleTier: string,
  designs: BySizingMethod<SizingMethodPlanAndBom>,
  rows: readonly ScalingGuideComparisonRow[]
): string[] {
  const {guide, calculated} = designs;
  const result = `The NKP scaling guide's ${scaleTier} design ${describeGap(designs)}.`;
  const cause = "The guide uses standard sizes per scale tier, while Headroom sizes for this fleet's load.";
  if (guide.totals.vcpu <= calculated.totals.vcpu) return [result, cause];

  const vcpuGap = (row: ScalingGuideComparisonRow) => (row.guide?.vcpu ?? 0) - (row.calculated?.vcpu ?? 0);
  const largest = greatest(rows, vcpuGap) as ScalingGuideComparisonRow;
  const highVcpu = getPlanHardwareTotals(calculated.plan).vcpu.high;
  const relation = highVcpu < guide.totals.vcpu ? "still less than" : "at least";
  return [
    result,
    cause,
    `The largest difference is in the ${largest.name} tier, where the guide has ${formatNumber(vcpuGap(largest))} more vCPU.`,
    `With every load estimate at the top of its range, the calculated sizing is ${formatNumber(highVcpu)} vCPU, ` +
      `which is ${relation} the guide's ${formatNumber(guide.totals.vcpu)}.`
  ];
}

/** States the gap that remains if the calculated design gets the guide's components, or "" if it already has them. */
function describeLikeForLikeGap(
  {guide, calculated}: BySizingMethod<SizingMethodPlanAndBom>,
  changes: ScenarioInput,
  catalog: Catalog
): string {
  if (!Object.keys(changes).length) return "";

  const matched = buildPlanAndBom({...calculated.plan.scenario, ...changes}, catalog);
  const size = `Adding the guide's extra components would bring the calculated sizing to ${formatNumber(matched.totals.vcpu)} vCPU.`;
  return `${size} The guide then ${describeGap({guide, calculated: matched})}.`;
}

/** States how much of the guide's design is overhead for the NKP edition, or "" if there is none. */
function describeEditionOverhead({plan: {scenario}, totals}: SizingMethodPlanAndBom, catalog: Catalog): string {
  const edition = findNkpEditionRow(scenario.edition, catalog);
  if (!edition?.overheadHigh) return "";

  const overhead = totals.vcpu - buildPlanAndBom({...scenario, edition: "none"}, catalog).totals.vcpu;
  const percent = `${edition.overheadLow}–${edition.overheadHigh}%`;
  return `The guide adds ${percent} to management cluster nodes for NKP ${edition.label}, which accounts for ${formatNumber(overhead)} of its vCPU.`;
}

function describeGap({guide, calculated}: BySizingMethod<SizingMethodPlanAndBom>): string {
  const ratio = guide.totals.vcpu / calculated.totals.vcpu;
  const share = ratio < 1 ? `${formatPercent(ratio)} of` : `${formatNumber(Number(ratio.toFixed(1)))}×`;
  const compute = `has ${share} the vCPU of the calculated sizing`;

  const {key} = getMonthlyFigure(calculated.plan);
  const extra = guide.totals[key] - calculated.totals[key];
  if (!extra) return compute;
  return `${compute}, and costs ${formatCurrencyAmount(Math.abs(extra), guide.bom.currency)} ${extra > 0 ? "more" : "less"} per month`;
}

function findMismatches(
  designs: BySizingMethod<SizingMethodPlanAndBom>,
  rows: readonly ScalingGuideComparisonRow[]
): ScalingGuideComparisonCaveat[] {
  const {guide, calculated} = designs;
  const mismatches: ScalingGuideComparisonCaveat[] = [];

  for (const method of sizingMethods) {
    const subject = method === "guide" ? "the guide's design" : "the calculated sizing";
    const only = rows.filter(
      (row) => row[method] && !(row.guide && row.calculated) && row.tier && isOptionalFeatureBomTier(row.tier)
    );
    if (!only.length) continue;
    const names = formatList(only.map(({tier}) => nameFeatureAddedByBomTier(tier as BomTierId)));
    const monthly = sum(only, (row) => row[method]?.[getMonthlyFigure(calculated.plan).key]);
    const cost = monthly ? ` (${formatCurrencyAmount(monthly, guide.bom.currency)}/month)` : "";
    mismatches.push({kind: "components", text: `Only ${subject} includes ${names}${cost}.`});
  }

  const guideMembers = countEtcdMembers(guide);
  const calculatedMembers = countEtcdMembers(calculated);
  if (guideMembers !== calculatedMembers)
    mismatches.push({
      kind: "etcd-members",
      text: `The guide's design has ${guideMembers} etcd members per management cluster, and the calculated sizing has ${calculatedMembers}.`
    });

  for (const method of sizingMethods) {
    const subject = method === "guide" ? "The guide's design" : "The calculated sizing";
    const exceeded = designs[method].plan.limits.find(({status}) => status === "over");
    if (exceeded) mismatches.push({kind: "limit", text: `${subject} exceeds a limit: ${formatLimitUsage(exceeded)}.`});
  }

  const {platform} = calculated.plan;
  if (platform && !platform.id.startsWith("nkp"))
    mismatches.push({
      kind: "platform",
      text: `The guide assumes that the management clusters run NKP. In this plan, they run ${shortenPlatformLabel(platform.name)}.`
    });
  return mismatches;
}

function findMatchingChanges(
  {guide, calculated}: BySizingMethod<SizingMethodPlanAndBom>,
  rows: readonly ScalingGuideComparisonRow[]
): ScenarioInput {
  const missing = switchableBomTierIds.filter((id) =>
    rows.some((row) => row.tier === id && row.guide && !row.calculated)
  );
  const switches = missing.map((id) => getBomTierToggleState(id, withoutOrder(calculated.plan), calculated.bom));
  const changes = switches.flatMap(({changes, lockedBecause, requirement}) =>
    lockedBecause || requirement ? [] : Object.entries(changes)
  );

  const members = countEtcdMembers(guide);
  const canMatchMembers = members !== countEtcdMembers(calculated) && (members === 3 || members === 5);
  return {...Object.fromEntries(changes), ...(canMatchMembers && {etcdMembers: members})};
}
