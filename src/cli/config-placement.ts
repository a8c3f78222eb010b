// Keeps the hubs and assignments of a configuration folder when it is generated again, because its clusters may be running.

import {sort} from "d3-array";
import {openSavedPlan} from "../lib/analyses/legacy/migrate.js";
import {parseAddress} from "../lib/inputs/scenario/address.js";
import type {ScenarioInput} from "../lib/inputs/scenario/fields.js";
import {markUnrecorded, parseScenarioQuery} from "../lib/inputs/scenario/link.js";
import {locateRegions} from "../lib/inputs/scenario/locate.js";
import {listRegionNames} from "../lib/inputs/scenario/region-references.js";
import {keepPlacement} from "../lib/model/plan/saved-counts.js";
import {findOriginAddress} from "../operations/config/files.js";
import {readWithErrorPrefix} from "./error-prefix.js";
import type {CliInvocation} from "./invocation.js";
import {withListPrices} from "./saved-plan.js";

/** Returns a scenario with the placement of the folder that --diff or --force reads, unless the user chose another. */
export async function keepFolderPlacement(input: ScenarioInput, call: CliInvocation): Promise<ScenarioInput> {
  const {command, files, catalog} = call;
  const directory = command.diff ?? (command.force ? command.out : undefined);
  const isChosen = input.placement ?? input.hubs ?? input.keptPlacement;
  if (directory === undefined || isChosen !== undefined || listRegionNames(input).length < 2) return input;

  const flag = `${command.diff ? "--diff" : "--out"} ${directory}`;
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
