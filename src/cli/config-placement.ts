// Keeps the management clusters, hubs, assignments and provider of a configuration folder when it is generated again,
// because its clusters may be running.

import {sort, sum} from "d3-array";
import {parseAddress} from "../lib/inputs/scenario/address.js";
import type {ScenarioInput} from "../lib/inputs/scenario/fields.js";
import {parseScenarioQuery} from "../lib/inputs/scenario/link.js";
import {locateRegions} from "../lib/inputs/scenario/locate.js";
import {getRegionProvider, isHybridFleet} from "../lib/inputs/scenario/region-providers.js";
import {listRegionNames} from "../lib/inputs/scenario/region-references.js";
import {hasAutomaticCount} from "../lib/model/fleet/lookahead.js";
import {type Plan, plan} from "../lib/model/plan/plan.js";
import type {PreparedScenario} from "../lib/model/plan/prepare.js";
import {keepPlacement, openSavedPlan} from "../lib/model/plan/saved-counts.js";
import {toKubernetesSlug} from "../operations/config/context.js";
import {findOriginAddress} from "../operations/config/files.js";
import {listProviderFolders} from "../operations/config/folder-scope.js";
import {targetConfigFilesAtManagementCluster} from "../operations/selected-cluster.js";
import {readWithErrorPrefix} from "./error-prefix.js";
import type {CliInvocation} from "./invocation.js";
import {withListPrices} from "./saved-plan.js";

/** Returns a scenario with the placement of the folder that --diff or --force reads, unless the user chose another. */
export async function keepFolderPlacement(input: ScenarioInput, call: CliInvocation): Promise<ScenarioInput> {
  const {command, files, catalog} = call;
  const {directory, flag} = findExistingFolder(call);
  const isChosen = input.placement ?? input.hubs ?? input.keptPlacement;
  if (directory === undefined || isChosen !== undefined) return input;

  const query = await readWithErrorPrefix(flag, () => findQuery(directory, call));
  if (!query) return input;

  const parsed = parseScenarioQuery(query, catalog);
  const former = await withListPrices(locateRegions(parsed.input, call.findPlace, catalog).input, call);
  const before = parsed.lostRecord
    ? keepListedClusters(former, await readVariables(call))
    : openSavedPlan(former.input, former.catalog);
  const ordered = command.input.classes ? keepOrder(input, listRegionNames(before)) : input;
  const updated = await withListPrices(ordered, call);

  // Limits can rise between releases, but the folder's management clusters are running.
  const mayKeepCount = parsed.earlierRelease || typeof before.minManagementClusters === "number";
  const count = mayKeepCount && findRunningCount(plan(before, former.catalog), plan(updated.input, updated.catalog));
  const minimum = count ? {minManagementClusters: count} : {};
  if (count)
    files.log(`${directory}: its ${count} management clusters are kept. For fewer, add --management-clusters.`);
  if (listRegionNames(input).length < 2) return {...input, ...minimum};

  const kept = keepPlacement(before, {...updated.input, ...minimum}, updated.catalog);
  if (kept.keptPlacement)
    files.log(`${directory}: its hubs and assignments are kept. To migrate clusters, add --placement nearest.`);
  return {...ordered, ...minimum, ...kept};
}

/** Gives a plan the management clusters that a folder's `sites` lists. Folders before 0.9.0 have no other record. */
function keepListedClusters({input, catalog}: PreparedScenario, variables: string): ScenarioInput {
  const sites = /^sites=\(([^)]*)\)/m.exec(variables)?.[1] ?? "";
  const slugs = Array.from(sites.matchAll(/regions\/([^/\s]+)\/mc\d+/g), ([, slug]) => slug);
  if (!slugs.length) return input;

  // The folder of a hybrid fleet lists only the management clusters of its own provider.
  const {scenario, management} = plan(input, catalog);
  const isListed = (name: string) =>
    !isHybridFleet(scenario) ||
    getRegionProvider(name, scenario) === readProvider(variables) ||
    slugs.includes(toKubernetesSlug(name));
  const count =
    slugs.length + sum(management.regions, (region) => (isListed(region.name) ? 0 : region.managementClusters));
  return count === management.clusters ? input : {...input, managementClusters: count};
}

async function readVariables(call: CliInvocation): Promise<string> {
  const {directory = "", flag} = findExistingFolder(call);
  return (await readWithErrorPrefix(flag, () => call.files.readIfPresent(directory, "variables.sh"))) ?? "";
}

const readProvider = (variables: string): string | undefined => /^provider=(\S+)/m.exec(variables)?.[1];

/** Returns the count of a running plan, if the rules give fewer to a fleet that is no smaller. */
function findRunningCount(running: Plan, {scenario, management}: Plan): number | undefined {
  const isSmaller = scenario.clusters < running.scenario.clusters || scenario.machines < running.scenario.machines;
  const count = running.management.clusters;
  return hasAutomaticCount(scenario) && !isSmaller && management.clusters < count ? count : undefined;
}

/**
 * Returns a management cluster of the provider that an existing folder sets up, if the fleet's largest one now runs on
 * another provider. Otherwise, it returns `undefined`.
 */
export async function keepFolderProvider(planned: Plan, call: CliInvocation): Promise<string | undefined> {
  if (findExistingFolder(call).directory === undefined || !isHybridFleet(planned.scenario)) return undefined;

  const provider = readProvider(await readVariables(call));
  const largest = targetConfigFilesAtManagementCluster(planned, planned.selectedClusterId);
  if (provider === largest.scenario.provider) return undefined;
  return listProviderFolders(planned).find((folder) => folder.provider === provider)?.id;
}

/** Returns the folder that --diff or --force reads, and the flag that names it. */
function findExistingFolder({command}: CliInvocation): {directory: string | undefined; flag: string} {
  const directory = command.diff ?? (command.force ? command.out : undefined);
  return {directory, flag: `${command.diff ? "--diff" : "--out"} ${directory}`};
}

/** An import starts with its largest region, but the order decides the home and the management clusters' numbers. */
function keepOrder(input: ScenarioInput, names: readonly string[]): ScenarioInput {
  const rank = ({name}: {name: string}) => (names.includes(name) ? names.indexOf(name) : names.length);
  return input.regions ? {...input, regions: sort(input.regions, rank)} : input;
}

/** Returns the query in the header of a folder's files. A new folder has none. */
function findQuery(directory: string, {files}: CliInvocation): string | undefined {
  const texts = files.listFiles(directory)?.length ? [...files.readFolder(directory).values()] : [];
  const address = texts.map(findOriginAddress).find(Boolean);
  return address && parseAddress(new URL(address, "file:///")).query;
}
