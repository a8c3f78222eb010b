// Keeps the hubs, assignments and provider of a configuration folder when it is generated again, because its clusters may
// be running.

import {sort} from "d3-array";
import {openSavedPlan} from "../lib/analyses/legacy/migrate.js";
import {parseAddress} from "../lib/inputs/scenario/address.js";
import type {ScenarioInput} from "../lib/inputs/scenario/fields.js";
import {markUnrecorded, parseScenarioQuery} from "../lib/inputs/scenario/link.js";
import {locateRegions} from "../lib/inputs/scenario/locate.js";
import {isHybridFleet} from "../lib/inputs/scenario/region-providers.js";
import {listRegionNames} from "../lib/inputs/scenario/region-references.js";
import type {Plan} from "../lib/model/plan/plan.js";
import {keepPlacement} from "../lib/model/plan/saved-counts.js";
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
  if (directory === undefined || isChosen !== undefined || listRegionNames(input).length < 2) return input;

  const query = await readWithErrorPrefix(flag, () => findQuery(directory, call));
  if (!query) return input;

  const parsed = parseScenarioQuery(query, catalog);
  const former = await withListPrices(locateRegions(parsed.input, call.findPlace, catalog).input, call);
  const before = openSavedPlan(markUnrecorded({...parsed, input: former.input}, former.catalog), former.catalog);
  const ordered = command.input.classes ? keepOrder(input, listRegionNames(before)) : input;
  const updated = await withListPrices(ordered, call);
  const kept = keepPlacement(before, updated.input, updated.catalog);
  if (kept.keptPlacement)
    files.log(`${directory}: its hubs and assignments are kept. To migrate clusters, add --placement nearest.`);
  return {...ordered, ...kept};
}

/**
 * Returns a management cluster of the provider that an existing folder sets up, if the fleet's largest one now runs on
 * another provider. Otherwise, it returns `undefined`.
 */
export async function keepFolderProvider(plan: Plan, call: CliInvocation): Promise<string | undefined> {
  const {directory, flag} = findExistingFolder(call);
  if (directory === undefined || !isHybridFleet(plan.scenario)) return undefined;

  const variables = await readWithErrorPrefix(flag, () => call.files.readIfPresent(directory, "variables.sh"));
  const provider = /^provider=(\S+)/m.exec(variables ?? "")?.[1];
  const largest = targetConfigFilesAtManagementCluster(plan, plan.selectedClusterId);
  if (provider === largest.scenario.provider) return undefined;
  return listProviderFolders(plan).find((folder) => folder.provider === provider)?.id;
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
