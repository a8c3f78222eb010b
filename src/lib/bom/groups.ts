/** Sums the lines of a BOM by tier, by region or line by line. */

import {group, groups, max, min, sum} from "d3-array";
import {billTierGroups} from "../catalog/vocabulary.js";
import {buildLineSelector} from "../model/bill.js";
import {GLOBAL_REGION} from "../scenario/parse.js";
import {formatNumber} from "../text/format.js";
import {type Bom, type BomLine, type Costs, type TierId, tierName} from "./bom.js";

export type Grouping = "tier" | "region" | "line";

export interface BomTotals extends Costs {
  readonly vms: number;
  readonly vcpu: number;
  readonly memoryGiB: number;
  readonly diskGiB: number;
  readonly objectTB: number;
}

export interface BomGroup extends BomTotals {
  /** Identifies the group across plans, so that it can be compared with a baseline. */
  readonly key: string;
  readonly name: string;
  readonly tier: TierId | undefined;
  readonly lines: readonly BomLine[];
  /** Selects the group's lines in an explanation path; "" for a cost that belongs to no tier. */
  readonly condition: string;
  /** The strictest per-disk targets of the lines. */
  readonly iops: number | undefined;
  readonly latencyMs: number | undefined;
}

export function sumLines(lines: readonly BomLine[]): BomTotals {
  return {
    vms: sum(lines, ({quantity}) => quantity),
    vcpu: sum(lines, ({quantity, vcpu}) => quantity * vcpu),
    memoryGiB: sum(lines, ({quantity, memoryGiB}) => quantity * memoryGiB),
    diskGiB: sum(lines, ({quantity, diskGiB}) => quantity * diskGiB),
    objectTB: Math.round(10 * sum(lines, ({objectTB}) => objectTB)) / 10,
    upfront: sum(lines, ({upfront}) => upfront),
    monthly: sum(lines, ({monthly}) => monthly),
    amortized: sum(lines, ({amortized}) => amortized)
  };
}

/** Returns the groups of hardware, followed by one group for each cost that belongs to no tier. */
export function groupBom({lines}: Bom, by: Grouping): BomGroup[] {
  const hardware = lines.filter(({tier}) => tier !== undefined);
  const others = lines.flatMap((line) => (line.tier ? [] : makeGroup(line.id, line.component, [line], "")));
  return [...groupers[by](hardware), ...others];
}

const groupers: Readonly<Record<Grouping, (lines: readonly BomLine[]) => BomGroup[]>> = {
  tier(lines) {
    const byTier = group(lines, ({tier}) => tier);
    return billTierGroups.flatMap(({id, name, roles}) => {
      const own = byTier.get(id);
      return own ? makeGroup(id, name, own, buildLineSelector({role: roles}), id) : [];
    });
  },
  region: (lines) =>
    groups(lines, ({region}) => region)
      .sort(([a], [b]) => Number(a === GLOBAL_REGION) - Number(b === GLOBAL_REGION))
      .map(([region, own]) =>
        makeGroup(region, region === GLOBAL_REGION ? "Global tier" : region, own, buildLineSelector({region}))
      ),
  line: (lines) =>
    lines.map((line) => makeGroup(line.id, lineName(line), [line], buildLineSelector({id: line.id}), line.tier))
};

/** Returns the name of a line within its management cluster: its tier, or its component in a tier of several. */
export function lineName({tier, component, managementCluster}: BomLine): string {
  return tier && managementCluster ? tierName(tier) : component;
}

function makeGroup(key: string, name: string, lines: readonly BomLine[], where: string, tier?: TierId): BomGroup {
  return {
    key,
    name,
    tier,
    lines,
    condition: where,
    ...sumLines(lines),
    iops: max(lines, ({iops}) => iops),
    latencyMs: min(lines, ({latencyMs}) => latencyMs)
  };
}

/** Describes each distinct size among some lines: "18 × 4 vCPU, 16 GiB", "3 × m6a.xlarge" or "213.3 TB". */
export function describeSizes(lines: readonly BomLine[]): string[] {
  return groups(lines, sizeName).map(([name, alike]) => {
    const {vms, objectTB} = sumLines(alike);
    if (objectTB) return `${formatNumber(objectTB)} TB`;
    return vms ? `${formatNumber(vms)} × ${name}` : name;
  });
}

/** Describes one VM of a line with its disk, such as "4 vCPU, 16 GiB, 100 GiB disk" or "m6a.xlarge, 100 GiB disk". */
export function describeSpecification(line: BomLine): string {
  if (line.objectTB) return `${formatNumber(line.objectTB)} TB`;
  return line.diskGiB ? `${sizeName(line)}, ${formatNumber(line.diskGiB)} GiB disk` : sizeName(line);
}

function sizeName({item, vcpu, memoryGiB}: BomLine): string {
  return item === "VM" ? `${formatNumber(vcpu)} vCPU, ${formatNumber(memoryGiB)} GiB` : item;
}
