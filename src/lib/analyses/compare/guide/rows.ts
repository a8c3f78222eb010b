// Builds the rows of the comparison with the NKP scaling guide: the management clusters, each tier, the etcd disk and
// Prism Central.

import {extent, groups, max, min, sum} from "d3-array";
import {formatCount, formatNumber} from "../../../common/text/format.js";
import type {Catalog} from "../../../inputs/catalog/tables.js";
import type {BomLine} from "../../bom/bom.js";
import type {BomGroup} from "../../bom/groups.js";
import {describeBomLineSizes, describeVmSpecification, groupBom} from "../../bom/groups.js";
import {countLargestShare} from "../../failure/resilience.js";
import type {MeasuredVsPredictedValue} from "../evidence.js";
import type {GuideDesigns, GuideVsCalculatedBomTier, SizingMethodPlanAndBom} from "./designs.js";
import {pairGuideAndCalculatedBomTiers} from "./designs.js";
import type {Quotation} from "./printed.js";
import {quoteEtcdDisk, quoteManagementClusters, quotePrismCentral, quoteRoles} from "./printed.js";
import type {Difference} from "./reasons.js";
import {explainEtcdDisk, explainManagementClusters, explainPrismCentral, explainTier} from "./reasons.js";

export interface GuideRow extends GuideVsCalculatedBomTier, Difference {
  /** It is `undefined` if the guide has no such tier. */
  readonly printed: Quotation | undefined;
  /** The tier of the plan on screen, if the user chose its hardware. */
  readonly yours: BomGroup | undefined;
  /** The sizes as text. They are those of one management cluster, except in the global tier. */
  readonly sizes: {readonly calculated: readonly string[]; readonly yours: readonly string[]};
}

const PRISM_CENTRAL = "Prism Central";

/** Lists every row. One with neither a `tier` nor a quotation is a cost, such as data transfer. */
export function listGuideRows(
  designs: GuideDesigns,
  catalog: Catalog,
  evidence: readonly MeasuredVsPredictedValue[]
): GuideRow[] {
  const {guide, calculated, yours} = designs;
  const scaleTier = guide.plan.tier.id;
  const ownGroups = yours ? groupBom(yours.bom, "tier") : [];
  const describeBoth = (describe: (design: SizingMethodPlanAndBom) => string[]) => ({
    calculated: describe(calculated),
    yours: yours ? describe(yours) : []
  });
  const noGroups = {tier: undefined, guide: undefined, calculated: undefined, yours: undefined};

  const tiers = pairGuideAndCalculatedBomTiers(designs).map((pair): GuideRow => {
    const {tier, name} = pair;
    const roles = pair.guide?.lines.flatMap(({role}) => role ?? []) ?? [];
    const printed = quoteRoles(scaleTier, roles, catalog);
    return {
      ...pair,
      ...explainTier(pair, designs, evidence),
      printed: printed.lines.length ? printed : undefined,
      yours: ownGroups.find((group) => group.name === name),
      sizes: describeBoth(({bom}) => (tier ? describePools(bom.lines.filter((line) => line.tier === tier)) : []))
    };
  });

  const disk = quoteEtcdDisk(scaleTier, catalog);
  const iops = findEtcdTarget(calculated)?.iops;
  const hasPrism = calculated.plan.vmManagers?.some(({name}) => name === PRISM_CENTRAL);
  const prism = hasPrism && {
    ...(tiers.find(({tier}) => tier === "vm-managers") ?? noGroups),
    ...explainPrismCentral(designs, catalog),
    name: PRISM_CENTRAL,
    printed: quotePrismCentral(scaleTier, guide.plan.scenario.machines, catalog),
    sizes: describeBoth(describePrismCentral)
  };
  return [
    {
      ...noGroups,
      ...explainManagementClusters(designs, catalog, evidence),
      name: "Clusters per management cluster",
      printed: quoteManagementClusters(scaleTier, catalog),
      sizes: describeBoth(({plan}) => [
        `${formatNumber(countLargestShare(plan))}, on ${formatCount(plan.management.clusters, "management clusters")}`
      ])
    },
    ...tiers.filter(({tier}) => !(prism && tier === "vm-managers")),
    ...(iops
      ? [
          {
            ...noGroups,
            ...explainEtcdDisk(iops, disk.iops),
            name: "etcd disk",
            printed: disk,
            sizes: describeBoth(describeEtcdDisk)
          }
        ]
      : []),
    ...(prism ? [prism] : [])
  ];
}

/** Describes each pool of a tier, with a range if its management clusters differ. Several pools get their names. */
function describePools(lines: readonly BomLine[]): string[] {
  const isNamed = new Set(lines.map(({component}) => component)).size > 1;
  const pools = groups(lines, (line) => `${line.component} ${line.objectTB || describeVmSpecification(line)}`);
  return pools.map(([, same]) => {
    const [line] = same as [BomLine];
    const [fewest, most] = extent(same, ({quantity}) => quantity);
    const size =
      line.objectTB || !most
        ? describeBomLineSizes(same).join()
        : `${fewest === most ? most : `${fewest}–${most}`} × ${describeVmSpecification(line)}`;
    return isNamed ? `${line.component}: ${size}` : size;
  });
}

/** Returns the strictest targets of the disks that hold etcd, or `undefined` if a cloud runs it. */
function findEtcdTarget({bom}: SizingMethodPlanAndBom): {iops: number; latencyMs: number} | undefined {
  const dedicated = bom.lines.filter(({tier}) => tier === "etcd");
  const lines = dedicated.length ? dedicated : bom.lines.filter(({tier}) => tier === "control-plane");
  const iops = max(lines, (line) => line.iops);
  return iops ? {iops, latencyMs: min(lines, (line) => line.latencyMs) ?? 0} : undefined;
}

function describeEtcdDisk(design: SizingMethodPlanAndBom): string[] {
  const target = findEtcdTarget(design);
  return target ? [`${formatNumber(target.iops)} IOPS, ≤ ${target.latencyMs} ms p99`] : [];
}

const describePrismCentral = ({plan}: SizingMethodPlanAndBom): string[] =>
  groups(
    (plan.vmManagers ?? []).filter(({name}) => name === PRISM_CENTRAL),
    ({size}) => size
  ).map(([size, same]) => {
    const vms = formatNumber(max(same, ({demand}) => demand) ?? 0);
    return `${formatNumber(sum(same, ({instances}) => instances))} × ${size}, ${same.length > 1 || Number(same[0]?.instances) > 1 ? "each " : ""}managing ${vms} VMs`;
  });
