// Turns an edit in the regions table into changes of the scenario. Each function throws a FormError that names the
// region, the column and the cause.

import {sum} from "d3-array";
import {apportionByWeight} from "../../../common/engine/apportion.js";
import {parseLocalizedNumber} from "../../../common/text/numbers.js";
import {getErrorMessage, quoteForMessage, unwrapParseResult} from "../../../common/text/parse.js";
import {generateRowName} from "../drafts.js";
import type {Region} from "../field-kinds.js";
import {type Scenario, scenarioFields} from "../fields.js";
import {readNumber} from "../fleet/edit-cells.js";
import {hasRegionalProfiles} from "../fleet/profiles.js";
import {fromRows, mergeRows, placeRows, resizeRegion, sortByRegion, spreadRows, toRows} from "../fleet/rows.js";
import {parseLocations, validateLocations} from "../locations.js";
import {parseFieldText} from "../parse.js";
import {SHARE_DIGITS} from "../region-counts.js";
import {MAX_REGIONS} from "../region-fields.js";
import {getRegionProvider, isHybridFleet, normalizeRegionProviders} from "../region-providers.js";
import {followRegionList} from "../region-references.js";
import {FormError, type ScenarioChanges, toValidatedScenarioChanges} from "./form.js";

/** Returns today's workload clusters in each region. */
export function countRegionClusters({clusters, regions, classes}: Scenario): readonly number[] {
  const shares = regions.map(({share}) => share);
  if (!classes.length) return apportionByWeight(clusters, shares);
  const rows = spreadRows(classes, regions);
  return regions.map(({name}) => sum(rows, (row) => (row.region === name ? row.clusters : 0)));
}

const indexOf = (name: string, {regions}: Scenario): number => regions.findIndex((region) => region.name === name);

/** Reads a cell, and names it in any error. */
function read<Value>(region: string, column: string, parse: () => Value): Value {
  try {
    return parse();
  } catch (error) {
    throw new FormError(`${region}: ${column} ${getErrorMessage(error)}.`);
  }
}

/** Returns regions whose shares are in proportion to some weights. Even shares stay exact, so that links omit them. */
function withShares(regions: readonly Region[], weights: readonly number[]): ScenarioChanges {
  const total = sum(weights);
  const isEven = weights.every((weight) => weight === weights[0]);
  const toShare = (weight = 0) => (isEven ? 1 / weights.length : Number((weight / total).toPrecision(SHARE_DIGITS)));
  return toValidatedScenarioChanges(
    "regions",
    regions.map((region, index) => ({...region, share: toShare(weights[index])}))
  );
}

function checkRoom(count: number): void {
  if (count > MAX_REGIONS)
    throw new FormError(
      `A fleet can have at most ${MAX_REGIONS} regions, and this makes ${count}. Combine nearby sites into one region.`
    );
}

/** Renames a region. A list of names divides it evenly, unless the fleet table says where its clusters are. */
export function renameRegion(name: string, text: string, scenario: Scenario): ScenarioChanges {
  const {regions} = scenario;
  const index = indexOf(name, scenario);
  const region = regions[index] as Region;
  checkRoom(regions.length - 1 + text.split(/[,;]/).filter((part) => part.trim()).length);

  const isList = /[,;]/.test(text);
  const [first, ...others] = isList
    ? (read(name, "Name", () => unwrapParseResult(parseFieldText(scenarioFields.regions, text, "box"))) as Region[])
    : [{name: text.trim(), share: 1}];
  const renamed = regions.with(index, {...region, ...first, share: region.share});
  const changes = {...followRegionList(scenario, renamed), ...toValidatedScenarioChanges("regions", renamed)};
  if (!others.length) return changes;

  const divide = (part?: Region) => (hasRegionalProfiles(scenario) ? Number(part === first) : (part?.share ?? 0));
  const weights = regions.map(({share}) => share).with(index, region.share * divide(first));
  const added = others.map((other) => region.share * divide(other));
  return {...changes, ...withShares([...renamed, ...others], [...weights, ...added])};
}

/** Adds a region without workload clusters, which changes no figure until it gets some or becomes a hub. */
export function addRegion({regions, regionMachines}: Scenario): ScenarioChanges {
  checkRoom(regions.length + 1);
  const name = generateRowName("region", regions);
  return {
    regions: [...regions, {name, share: 0}],
    ...(Object.keys(regionMachines).length > 0 && {regionMachines: {...regionMachines, [name]: 1}})
  };
}

/** Removes a region with its workload clusters and its settings. */
export function removeRegion(name: string, scenario: Scenario): ScenarioChanges {
  const index = indexOf(name, scenario);
  const counts = countRegionClusters(scenario);
  const changes = counts[index] ? setCounts(name, counts.with(index, 0), scenario) : {};
  const emptied = {...scenario, ...changes} as Scenario;
  const regions = emptied.regions.toSpliced(index, 1);
  return {
    ...changes,
    ...followRegionList(emptied, regions),
    ...withShares(
      regions,
      regions.map(({share}) => share)
    )
  };
}

/** Returns the changes that give the remaining regions a removed one's clusters. Its rows keep their sizes and growth. */
export function keepClustersOf(name: string, before: Scenario): ScenarioChanges {
  const {clusters, machines, classes, regions} = before;
  if (!classes.length) return {clusters, machines};

  const remaining = regions.filter((region) => region.name !== name);
  const rows = mergeRows(spreadRows(placeRows(toRows(before), before), remaining));
  return fromRows(sortByRegion(rows, remaining));
}

/** Sets a region's workload clusters. A percentage sets its share instead, and the fleet keeps its size. */
export function setClusters(name: string, text: string, scenario: Scenario): ScenarioChanges {
  const {regions, clusters} = scenario;
  const index = indexOf(name, scenario);
  const counts = countRegionClusters(scenario);
  if (!/^[\d.,]+\s*%$/.test(text.trim())) {
    const range = {integer: true, min: 0, max: scenarioFields.clusters.max - clusters + (counts[index] ?? 0)};
    const count = read(name, "Clusters", () => readNumber(text.trim(), counts[index] ?? 0, range));
    return setCounts(name, counts.with(index, count), scenario);
  }

  const options = {min: regions.length > 1 ? 0 : 100, max: 100, unit: "%"};
  const share = read(name, "Clusters", () => unwrapParseResult(parseLocalizedNumber(text, options))) / 100;
  const others = (hasRegionalProfiles(scenario) ? counts : regions.map((region) => region.share)).with(index, 0);
  const getPart = (weight: number) => (sum(others) ? weight / sum(others) : 1 / (regions.length - 1));
  const shares = others.map((weight, other) => (other === index ? share : (1 - share) * getPart(weight)));
  return hasRegionalProfiles(scenario)
    ? setCounts(name, apportionByWeight(clusters, shares), scenario)
    : withShares(regions, shares);
}

/** Gives each region a number of workload clusters, which keep their mean size. */
function setCounts(name: string, counts: readonly number[], scenario: Scenario): ScenarioChanges {
  const {regions, classes, machines, regionMachines} = scenario;
  const before = countRegionClusters(scenario);
  const clusters = sum(counts);
  if (!clusters) throw new FormError(`${name} has the fleet's only workload clusters. Give another region some first.`);
  if (classes.length) return resizeTable(counts, scenario);

  const hasOwnSizes = Object.keys(regionMachines).length > 0;
  const weights = hasOwnSizes
    ? regions.map((region, index) => (before[index] && regionMachines[region.name]) || 0)
    : before;
  const sizes = weights.map((weight, index) =>
    before[index] ? (machines * weight) / sum(weights) / before[index] : machines / scenario.clusters
  );
  const after = counts.map((count, index) => count * (sizes[index] ?? 0));
  return {
    ...withShares(regions, counts),
    clusters,
    machines: Math.min(scenarioFields.machines.max, Math.round(sum(after))),
    ...(hasOwnSizes && {
      regionMachines: Object.fromEntries(regions.map((region, index) => [region.name, Math.round(after[index] || 1)]))
    })
  };
}

/** Scales the fleet table's rows in each region whose count changes. */
function resizeTable(counts: readonly number[], scenario: Scenario): ScenarioChanges {
  const {regions} = scenario;
  const before = countRegionClusters(scenario);
  let table = placeRows(toRows(scenario), scenario);
  for (const [index, {name}] of regions.entries()) {
    const clusters = counts[index] ?? 0;
    const rows = table.filter(({region}) => region === name).length;
    if (clusters && clusters < rows)
      throw new FormError(`${name}: Clusters must be 0, or at least ${rows} for its rows in the fleet table.`);
    if (clusters && clusters !== before[index]) table = resizeRegion(table, name, {clusters});
  }
  const kept = table.filter(({region = ""}) => counts[indexOf(region, scenario)]);
  return {...fromRows(sortByRegion(kept, regions)), regionMachines: undefined};
}

/** Sets a region's city or coordinates. Empty text lets its name locate it again. */
export function setLocation(name: string, text: string, {regionLocations}: Scenario): ScenarioChanges {
  const others = regionLocations.filter((entry) => !entry.startsWith(`${name}:`));
  if (!text.trim()) return {regionLocations: others};

  const checked = validateLocations([`${name}:${/^unknown$/i.test(text.trim()) ? "unknown" : text}`]);
  if ("problem" in checked)
    throw new FormError(
      `${name}: Location must be a city such as Leeds, GB, or coordinates such as 53.8, -1.5, got ${quoteForMessage(text)}.`
    );
  return {regionLocations: [...others, ...checked.value]};
}

/** Returns whether the user said where a region is. */
export function hasEnteredLocation(name: string, {regionLocations}: Scenario): boolean {
  const stored = parseLocations(regionLocations).get(name);
  return typeof stored === "string" || stored?.isAutomatic === false;
}

/** Sets the round trip between two regions. Empty text restores the estimate. */
export function setRoundTrip(name: string, other: string, text: string, {regionRtt}: Scenario): ScenarioChanges {
  const {[`${name}/${other}`]: _forward, [`${other}/${name}`]: _back, ...rest} = regionRtt;
  if (!text.trim()) return toValidatedScenarioChanges("regionRtt", rest);

  const {min, max} = scenarioFields.regionRtt;
  const ms = read(name, `Round trip to ${other}`, () =>
    unwrapParseResult(parseLocalizedNumber(text, {min, max, unit: "ms", written: "box"}))
  );
  return {regionRtt: {...rest, [`${other}/${name}`]: ms}};
}

export function setProvider(name: string, id: string, scenario: Scenario): ScenarioChanges {
  const {regions} = scenario;
  const entries = regions.map(
    (region) => `${region.name}:${region.name === name ? id : getRegionProvider(region.name, scenario)}`
  );
  const {provider = scenario.provider, regionProviders = []} = normalizeRegionProviders({
    provider: scenario.provider,
    regions,
    regionProviders: entries
  });
  return {
    regionProviders: regionProviders.length ? regionProviders : undefined,
    ...((provider !== scenario.provider || isHybridFleet(scenario)) && {provider})
  };
}

/** Sets the cloud region whose prices a region uses. Empty text lets its name decide. */
export function setPriceRegion(name: string, text: string, scenario: Scenario): ScenarioChanges {
  const regions = scenario.regions.map((region) => {
    const {priceRegion: _, ...rest} = region;
    return region.name === name ? {...rest, ...(text.trim() && {priceRegion: text.trim()})} : region;
  });
  return toValidatedScenarioChanges("regions", regions);
}
