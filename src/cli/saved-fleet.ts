// Resizes the fleet of a saved scenario when flags or manifests change it. Machines follow, as they do on the site.

import {formatCount, formatToAboutThreeDigits} from "../lib/common/text/format.js";
import {findProviderMetadata} from "../lib/inputs/catalog/vocabulary.js";
import type {Region} from "../lib/inputs/scenario/field-kinds.js";
import type {ScenarioInput} from "../lib/inputs/scenario/fields.js";
import {toRows} from "../lib/inputs/scenario/fleet/rows.js";
import {describeOvertakenTargets} from "../lib/inputs/scenario/fleet/target-warnings.js";
import {lockMachineRatio} from "../lib/inputs/scenario/machine-ratio.js";
import {expandRegionShorthands} from "../lib/inputs/scenario/region-counts.js";
import {listChosenHubs} from "../lib/inputs/scenario/region-references.js";
import type {ParsedCommand} from "./arguments.js";

/** Returns the saved settings that flags apply to. Saved counts per region become shares. */
export function resizeSavedFleet(saved: ScenarioInput, flags: ScenarioInput): ScenarioInput {
  const fleet = expandRegionShorthands(saved);
  const replacesSize = flags.regionClusters || flags.classes?.length;
  if (!replacesSize) return flags.clusters === undefined || flags.classes ? fleet : lockMachineRatio(fleet);

  // Counts per region and cluster profiles replace the fleet size, and machine counts per region give the machines.
  const {clusters: _clusters, machines: _machines, machinesPerCluster, ...unsized} = lockMachineRatio(fleet);
  const keepsRatio =
    machinesPerCluster !== undefined && !flags.classes && !(flags.regionMachines ?? fleet.regionMachines);
  return keepsRatio ? {...unsized, machinesPerCluster} : unsized;
}

/** Returns whether a command opens a saved scenario, and no flag sets its regions or their sizes. */
export function followsManifests({name, scenario, approvedFile, input}: ParsedCommand): boolean {
  const isSaved = name === "compare" || (scenario ?? approvedFile) !== undefined;
  return isSaved && !(input.regions ?? input.regionClusters ?? input.regionMachines);
}

/**
 * Gives a saved scenario the regions of imported manifests, with the new ones and without the emptied ones.
 * If the two name their regions differently, the scenario keeps its own, because its hardware is recorded by name.
 */
export function followImportedRegions(saved: ScenarioInput, imported: ScenarioInput): ScenarioInput {
  // The import names a region after its provider if the manifests name none.
  const isNamed = ({name}: Region) => !findProviderMetadata(name);
  const found = imported.regions?.every(isNamed) ? imported.regions : [];
  const approved = new Set(saved.approved?.design.clusters.map(({region}) => region));
  const own = saved.regions ?? Array.from(approved, (name): Region => ({name, share: 0}));

  // The first region runs the global tier, so the scenario's order stays.
  const kept = own.flatMap((region) => {
    const match = found.find(({name}) => name === region.name) ?? found.find(({name}) => name === region.priceRegion);
    // A hub needs no workload clusters.
    return match || listChosenHubs(saved).includes(region.name) ? {match: match ?? region, region} : [];
  });
  const matched = new Set(kept.map(({match}) => match));
  const added = found.flatMap((match) => (matched.has(match) ? [] : {match, region: match}));
  const isRenamed = matched.size < kept.length || (kept.length < own.length && added.length > 0);
  if (!found.length || isRenamed) return saved;

  const pairs = [...kept, ...added];
  const isKept = (entry: string) => kept.some(({region}) => entry.startsWith(`${region.name}:`));
  return {
    ...saved,
    regions: pairs.map(({region}) => ({...region, share: 1 / pairs.length})),
    ...(saved.regionProviders && {regionProviders: saved.regionProviders.filter(isKept)})
  };
}

/** Warns of growth targets that are overtaken, and of shares that the rows overrule. */
export function describeOverruledRows(input: ScenarioInput, {hasShares}: ParsedCommand, today: string): string[] {
  const rows = toRows(input);
  const ignoresShares = hasShares && rows.length > 0 && rows.every(({region}) => region);
  return [
    describeOvertakenTargets(input, today),
    ignoresShares
      ? "the shares in --regions have no effect, because every row of the fleet names its region. To resize a region, use --region-clusters."
      : ""
  ];
}

/** Says how many machines the fleet has, if they followed the cluster count. */
export function describeScaledMachines(
  saved: ScenarioInput,
  flags: ScenarioInput,
  {clusters, machines}: ScenarioInput
): string | undefined {
  const before = expandRegionShorthands(saved);
  const isGiven = flags.machines ?? flags.machinesPerCluster ?? flags.regionMachines ?? flags.classes;
  if (isGiven || !clusters || !machines || !before.clusters || !before.machines || machines === before.machines)
    return undefined;

  return `${describeKeptRatio(before.machines / before.clusters)} This fleet has ${formatCount(machines, "machines")}.`;
}

export const describeKeptRatio = (perCluster: number): string =>
  `keeping the scenario's ${formatToAboutThreeDigits(perCluster)} machines per cluster, unless you add --machines.`;
