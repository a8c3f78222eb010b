// Compares the guide's design for a fleet with its calculated sizing, BOM tier by BOM tier.

import {greatest, sum} from "d3-array";
import type {TierId} from "../bom/bom.js";
import {describeSwitch, optionalTierIds} from "../bom/switches.js";
import type {Catalog} from "../catalog/tables.js";
import {hardwareOf} from "../plan/plan.js";
import type {ScenarioInput} from "../scenario/fields.js";
import {limitUsed} from "../sizing/base/limits.js";
import {formatAmount} from "../text/currency.js";
import {formatList, formatNumber, formatPercent, tierName as scaleTierName} from "../text/format.js";
import type {Evidence} from "./evidence.js";
import {type ByMethod, buildDesigns, type Design, pairTiers, sizingMethods, type TierPair} from "./guide-designs.js";
import {
  countEtcdMembers,
  explainClusterCount,
  explainTier,
  isCapability,
  nameCapability,
  namePlatform,
  type Reason
} from "./guide-reasons.js";

/** One BOM tier in both designs, with the reasons why they differ. */
export interface ComparisonRow extends TierPair {
  readonly reasons: readonly Reason[];
}

/** A difference in what the two designs deliver, which keeps the comparison from being like for like. */
export interface Mismatch {
  readonly kind: "components" | "etcd-members" | "limit" | "platform";
  readonly text: string;
}

/** The guide's design and the calculated sizing for one fleet, with their differences explained. */
export interface GuideComparison extends ByMethod<Design> {
  /** The name of the fleet's scale tier, such as "XL". */
  readonly scaleTier: string;
  /** The result, and then the sentences that support it. */
  readonly summary: readonly string[];
  readonly clusterCountReasons: readonly Reason[];
  readonly rows: readonly ComparisonRow[];
  readonly mismatches: readonly Mismatch[];
  /** The settings that give the calculated sizing the guide's components and etcd members; empty if it has them. */
  readonly matchingChanges: ScenarioInput;
}

/**
 * Sizes a scenario with both methods, regardless of which one it selects. All other settings apply to both designs.
 *
 * @param evidence the measurements that the reasons may cite
 */
export function compareWithGuide(
  input: ScenarioInput,
  catalog: Catalog,
  evidence: readonly Evidence[] = []
): GuideComparison {
  const designs = buildDesigns(input, catalog);
  const scaleTier = scaleTierName(designs.guide.plan.tier.id);

  const rows = pairTiers(designs).map((row) => ({...row, reasons: explainTier(row, designs, evidence)}));
  return {
    ...designs,
    scaleTier,
    summary: summarize(scaleTier, designs, rows),
    clusterCountReasons: explainClusterCount(designs, catalog),
    rows,
    mismatches: findMismatches(designs, rows),
    matchingChanges: findMatchingChanges(designs, rows)
  };
}

function summarize(scaleTier: string, designs: ByMethod<Design>, rows: readonly ComparisonRow[]): string[] {
  const {guide, calculated} = designs;
  const result = `The NKP scaling guide's ${scaleTier} design ${describeGap(designs)}.`;
  const cause = "The guide uses standard sizes per scale tier, while Headroom sizes for this fleet's load.";
  if (guide.totals.vcpu <= calculated.totals.vcpu) return [result, cause];

  const vcpuGap = (row: ComparisonRow) => (row.guide?.vcpu ?? 0) - (row.calculated?.vcpu ?? 0);
  const largest = greatest(rows, vcpuGap) as ComparisonRow;
  const highVcpu = hardwareOf(calculated.plan).vcpu.high;
  const relation = highVcpu < guide.totals.vcpu ? "still less than" : "at least";
  return [
    result,
    cause,
    `The largest difference is in the "${largest.name}" row, where the guide has ${formatNumber(vcpuGap(largest))} more vCPU.`,
    `With every load estimate at the top of its range, the calculated sizing is ${formatNumber(highVcpu)} vCPU, ` +
      `which is ${relation} the guide's ${formatNumber(guide.totals.vcpu)}.`
  ];
}

function describeGap({guide, calculated}: ByMethod<Design>): string {
  const ratio = guide.totals.vcpu / calculated.totals.vcpu;
  const share = ratio < 1 ? `${formatPercent(ratio)} of` : `${formatNumber(Number(ratio.toFixed(1)))}×`;
  const compute = `has ${share} the vCPU of the calculated sizing`;

  const extra = guide.totals.monthly - calculated.totals.monthly;
  if (!extra) return compute;
  return `${compute}, and costs ${formatAmount(Math.abs(extra), guide.bom.currency)} ${extra > 0 ? "more" : "less"} per month`;
}

function findMismatches(designs: ByMethod<Design>, rows: readonly ComparisonRow[]): Mismatch[] {
  const {guide, calculated} = designs;
  const mismatches: Mismatch[] = [];

  for (const method of sizingMethods) {
    const subject = method === "guide" ? "the guide's design" : "the calculated sizing";
    const only = rows.filter(
      (row) => row[method] && !(row.guide && row.calculated) && row.tier && isCapability(row.tier)
    );
    if (!only.length) continue;
    const names = formatList(only.map(({tier}) => nameCapability(tier as TierId)));
    const monthly = sum(only, (row) => row[method]?.monthly);
    const cost = monthly ? ` (${formatAmount(monthly, guide.bom.currency)}/month)` : "";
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
    if (exceeded) mismatches.push({kind: "limit", text: `${subject} exceeds a limit: ${limitUsed(exceeded)}.`});
  }

  const {platform} = calculated.plan;
  if (platform && !platform.id.startsWith("nkp"))
    mismatches.push({
      kind: "platform",
      text: `The guide assumes that the management clusters run NKP. In this plan, they run ${namePlatform(platform.name)}.`
    });
  return mismatches;
}

function findMatchingChanges({guide, calculated}: ByMethod<Design>, rows: readonly ComparisonRow[]): ScenarioInput {
  const missing = optionalTierIds.filter((id) => rows.some((row) => row.tier === id && row.guide && !row.calculated));
  const switches = missing.map((id) => describeSwitch(id, calculated.plan, calculated.bom));
  const changes = switches.flatMap(({changes, lockedBecause}) => (lockedBecause ? [] : Object.entries(changes)));

  const members = countEtcdMembers(guide);
  const canMatchMembers = members !== countEtcdMembers(calculated) && (members === 3 || members === 5);
  return {...Object.fromEntries(changes), ...(canMatchMembers && {etcdMembers: members})};
}
