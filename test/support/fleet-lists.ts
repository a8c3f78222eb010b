// Imports a fleet list as `headroom plan FILE` does, and sums up the result.

import {rollup, sum} from "d3-array";
import {parseArguments} from "../../src/cli/arguments.js";
import {resolveFleetArgument} from "../../src/cli/fleet-argument.js";
import {createCliInvocation, loadScenarioAndPricedCatalog} from "../../src/cli/inputs.js";
import {getErrorMessage} from "../../src/lib/common/text/parse.js";
import type {ScenarioInput} from "../../src/lib/inputs/scenario/fields.js";
import {countClusters, countControlPlanes, countWorkers} from "../../src/lib/inputs/scenario/fleet/profiles.js";
import {readCsvOrSpreadsheetFile, readInputFile} from "../../src/system/read-file.js";
import {cliFiles} from "./cli-files.js";
import {catalog} from "./library.js";

export const FLEET_LISTS = "test/fixtures/fleet-lists";

export interface FleetSummary {
  readonly clusters: number;
  readonly machines: number;
  readonly workers: number;
  /** The clusters in each region that a row names. */
  readonly regions: Readonly<Record<string, number>>;
}

export function summarizeFleet({classes = []}: ScenarioInput): FleetSummary {
  const workers = sum(classes, countWorkers);
  const byRegion = rollup(
    classes.filter(({region}) => region),
    countClusters,
    ({region = ""}) => region
  );
  return {
    clusters: countClusters(classes),
    machines: countControlPlanes(classes) + workers,
    workers,
    regions: Object.fromEntries(byRegion)
  };
}

/** Imports a path, or a text with several lines. `said` has the messages, followed by any error. */
export async function importFleet(
  source: string,
  ...flags: string[]
): Promise<{input?: ScenarioInput; fleet?: FleetSummary; said: string}> {
  const isText = source.includes("\n");
  const lines: string[] = [];
  const files = cliFiles({
    read: readInputFile,
    readTable: isText ? async () => ({text: source, notes: []}) : readCsvOrSpreadsheetFile,
    log: (line) => lines.push(line)
  });
  try {
    const command = resolveFleetArgument(parseArguments(["plan", isText ? "list.csv" : source, ...flags]), files);
    const {input} = await loadScenarioAndPricedCatalog(await createCliInvocation(command, catalog, files));
    return {input, fleet: summarizeFleet(input), said: lines.join("\n")};
  } catch (error) {
    return {said: [...lines, getErrorMessage(error)].join("\n")};
  }
}

/** Lists the flags that an import prints to settle its open rows. */
export const listFlags = (said: string): string[][] =>
  Array.from((said.split(/has [\d,]+ open rows?/)[1] ?? "").matchAll(/\((--\w+) "(.*?)"\)/g), ([, ...flag]) => flag);

/** Returns the clusters and machines that each printed flag gives, as "3/27", or "open". */
export async function tryFlags(source: string): Promise<string[]> {
  const results = [];
  for (const flag of listFlags((await importFleet(source)).said)) {
    const {fleet} = await importFleet(source, ...flag);
    results.push(fleet ? `${fleet.clusters}/${fleet.machines}` : "open");
  }
  return results;
}
