// Compares the NKP scaling guide's design for a fleet with Headroom's calculated design, one BOM tier at a time.

import {sum} from "d3-array";
import {formatCurrencyAmount} from "../../../common/text/currency.js";
import {formatList, formatNumber, formatScaleTierName} from "../../../common/text/format.js";
import type {Catalog} from "../../../inputs/catalog/tables.js";
import type {ScenarioInput} from "../../../inputs/scenario/fields.js";
import {resolvePlatformId} from "../../../inputs/scenario/platform.js";
import {findNkpEditionRow} from "../../../model/base/guide.js";
import {formatLimitUsage} from "../../../model/base/limits.js";
import {withoutOrder} from "../../../model/plan/bom-plan.js";
import {getPlanHardwareTotals} from "../../../model/plan/hardware.js";
import {getMonthlyFigure} from "../../../notices/key-figures.js";
import type {BomTierId} from "../../bom/bom.js";
import {getBomTierToggleState, switchableBomTierIds} from "../../bom/switches.js";
import type {MeasuredVsPredictedValue} from "../evidence.js";
import {
  type BySizingMethod,
  buildPlanAndBom,
  type GuideDesigns,
  planGuideDesigns,
  type SizingMethodPlanAndBom,
  sizingMethods
} from "./designs.js";
import {
  countEtcdMembers,
  isOptionalFeatureBomTier,
  nameFeatureAddedByBomTier,
  shortenPlatformLabel
} from "./reasons.js";
import type {GuideRow} from "./rows.js";
import {listGuideRows} from "./rows.js";

/**
 * A reason why the NKP scaling guide's design and the calculated design are not like for like, such as different etcd
 * member counts.
 */
export interface ScalingGuideComparisonCaveat {
  readonly kind: "components" | "etcd-members" | "limit" | "platform";
  readonly text: string;
}

/** The NKP scaling guide's design and Headroom's calculated design for one fleet, with their differences explained. */
export interface ScalingGuideComparison extends GuideDesigns {
  /** The fleet's size class in the NKP scaling guide, such as "XL". */
  readonly scaleTier: string;
  /** Sentences on how firm the gap is: at the top of every estimate, and with the same components. */
  readonly summary: readonly string[];
  readonly rows: readonly GuideRow[];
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
  const designs = planGuideDesigns(input, catalog);
  const scaleTier = formatScaleTierName(designs.guide.plan.tier.id);

  const rows = listGuideRows(designs, catalog, evidence);
  const matchingChanges = findMatchingChanges(designs, rows);
  const overhead = describeEditionOverhead(designs.guide, catalog);
  const likeForLike = describeLikeForLikeGap(designs, matchingChanges, catalog);
  return {
    ...designs,
    scaleTier,
    summary: [describeHighEstimate(designs), overhead, likeForLike].filter(Boolean),
    rows,
    mismatches: findMismatches(designs, rows),
    matchingChanges
  };
}

function describeHighEstimate({guide, calculated}: GuideDesigns): string {
  if (guide.totals.vcpu <= calculated.totals.vcpu) return "";
  const highVcpu = getPlanHardwareTotals(calculated.plan).vcpu.high;
  const relation = highVcpu < guide.totals.vcpu ? "still less than" : "no less than";
  return `With every load estimate at the top of its range, the calculated sizing is ${formatNumber(highVcpu)} vCPU, which is ${relation} the guide's.`;
}

/** States the size of the calculated design with the guide's components, or "" if it already has them. */
function describeLikeForLikeGap({calculated}: GuideDesigns, changes: ScenarioInput, catalog: Catalog): string {
  if (!Object.keys(changes).length) return "";

  const matched = buildPlanAndBom({...calculated.plan.scenario, ...changes}, catalog);
  return `With the same kinds of nodes and etcd members as the guide, the calculated sizing is ${formatNumber(matched.totals.vcpu)} vCPU.`;
}

/** States how much of the guide's design is overhead for the NKP edition, or "" if there is none. */
function describeEditionOverhead({plan: {scenario}, totals}: SizingMethodPlanAndBom, catalog: Catalog): string {
  const edition = findNkpEditionRow(scenario.edition, catalog);
  const top = !edition && resolvePlatformId(scenario) === "nkp" && findNkpEditionRow("ultimate", catalog);
  if (top) return `For NKP ${top.label}, the guide would add ${top.overheadLow}–${top.overheadHigh}% to its sizes.`;
  if (!edition?.overheadHigh) return "";

  const overhead = totals.vcpu - buildPlanAndBom({...scenario, edition: "none"}, catalog).totals.vcpu;
  const percent = `${edition.overheadLow}–${edition.overheadHigh}%`;
  return `The guide adds ${percent} to management cluster nodes for NKP ${edition.label}, which accounts for ${formatNumber(overhead)} of its vCPU.`;
}

function findMismatches(
  designs: BySizingMethod<SizingMethodPlanAndBom>,
  rows: readonly GuideRow[]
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
  rows: readonly GuideRow[]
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
