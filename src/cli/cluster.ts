// Reads the usage snapshots that --cluster names, and derives a scenario from the running cluster.

import {formatList} from "../lib/common/text/format.js";
import {getErrorMessage} from "../lib/common/text/parse.js";
import {formatMessage} from "../lib/inputs/catalog/messages.js";
import type {Catalog} from "../lib/inputs/catalog/tables.js";
import {fieldKeys, type ScenarioInput, scenarioFields} from "../lib/inputs/scenario/fields.js";
import {isFieldSpecificToGrowthMode} from "../lib/inputs/scenario/growth-fields.js";
import {serializeFieldValue} from "../lib/inputs/scenario/link.js";
import {completeScenario} from "../lib/inputs/scenario/scenario.js";
import {specifiesGrowth} from "../lib/model/fleet/projection.js";
import {withEtcdGrowth} from "../operations/detected-scenario.js";
import {describeAssumedScenarioSettings} from "../operations/health-check/assumptions.js";
import {inferScenarioFromSnapshot} from "../operations/health-check/snapshot.js";
import {
  buildSnapshotHistory,
  parseSnapshotFile,
  type SnapshotWithFileName
} from "../operations/health-check/snapshot-history.js";
import {
  describeGrowthOutpacingFleet,
  findTrendsOutgrowingFleet,
  fitMetricTrendsToSnapshots,
  toLinearGrowthSettings
} from "../operations/observed-growth.js";
import type {ParsedCommand} from "./arguments.js";
import type {CliEnvironment} from "./environment.js";

interface SnapshotContext {
  readonly command: ParsedCommand;
  readonly catalog: Catalog;
  readonly files: CliEnvironment;
  readonly withFlags: (saved: ScenarioInput) => ScenarioInput;
}

/**
 * Reads the snapshots of a running management cluster from files and directories, and returns them oldest first. A file
 * in a directory is skipped with a warning if it is not a snapshot.
 *
 * @throws Error with a one-line message that names the file and the problem.
 */
export function readClusterSnapshotFiles(paths: readonly string[], files: CliEnvironment): SnapshotWithFileName[] {
  const tables = files.loadHealthCheckTables();
  const allSnapshots = paths.flatMap((path) => {
    const inFolder = files.listFiles(path);
    const rejected: {file: string; problem: string}[] = [];
    const snapshots = (inFolder ?? [path]).flatMap((name) => {
      try {
        return parseSnapshotFile({name, text: files.read(name)});
      } catch (error) {
        rejected.push({file: name, problem: getErrorMessage(error)});
        return [];
      }
    });

    const [first, ...others] = rejected;
    if (!snapshots.length && !inFolder && /^\d[\d,.]*$/.test(path))
      throw new Error(
        `--cluster takes a snapshot file, and ${path} ${first?.problem}. Did you mean --clusters ${path}?`
      );
    if (!snapshots.length)
      throw new Error(`--cluster ${path}: ${inFolder ? formatMessage(tables, "looks/none", first) : first?.problem}`);
    if (first)
      files.log(
        `--cluster: ${formatMessage(tables, "looks/foreign", {...first, others: others.map(({file}) => file)})}`
      );
    return snapshots;
  });

  const {snapshots: series, notes, mixed} = buildSnapshotHistory(allSnapshots, tables);
  if (mixed) throw new Error(`--cluster: ${formatMessage(tables, "looks/apart", {mixed})}`);
  for (const note of notes) files.log(`--cluster: ${note}`);
  return series;
}

/**
 * Builds a scenario from snapshots of a running management cluster, then overrides it with the scenario file and flags.
 * Warns about each flag that differs from the latest snapshot. Unless the file or a flag sets growth, the scenario uses
 * the growth rate observed across the snapshots.
 */
export function deriveScenarioFromClusterSnapshots(
  snapshots: readonly SnapshotWithFileName[],
  saved: ScenarioInput,
  context: SnapshotContext
): ScenarioInput {
  const {command, catalog, files} = context;
  const latest = snapshots.at(-1) as SnapshotWithFileName;
  const flagInput = command.input;
  const tables = files.loadHealthCheckTables();
  const report = (sentence: string) => files.log(`--cluster ${latest.file}: ${sentence}`);
  const detected = inferScenarioFromSnapshot(latest, tables.queries, catalog);

  for (const key of fieldKeys) {
    const [observed, planned] = [detected, flagInput].map((input) =>
      input[key] === undefined ? "" : serializeFieldValue(key, input)
    );
    if (observed && planned && observed !== planned)
      report(`${scenarioFields[key].label}: ${observed} in the snapshot, ${planned} in this plan`);
  }
  if (latest.missingData.length) report(`these sections could not be collected: ${formatList(latest.missingData)}`);
  const {clusters, machines} = detected;
  if (!clusters && !flagInput.clusters)
    report("no workload clusters found. Set the number to plan for, such as --clusters 60.");

  // If --clusters is set, keep the observed number of machines per cluster.
  const scaledMachines =
    flagInput.clusters && clusters && machines && Math.round((machines / clusters) * flagInput.clusters);
  const scaled = scaledMachines &&
    saved.machines === undefined && {clusters: flagInput.clusters, machines: scaledMachines};
  const pace = fitMetricTrendsToSnapshots(snapshots, tables);
  const entered = context.withFlags({...detected, ...saved, ...scaled} as ScenarioInput);
  const input = withEtcdGrowth(entered, pace, latest.collectedAt);

  // The verify command puts the assumptions and growth trends in its report instead.
  if (command.name !== "verify")
    for (const sentence of describeAssumedScenarioSettings(input, completeScenario(input, catalog), tables, latest))
      report(sentence);
  for (const trend of command.name === "verify" ? [] : findTrendsOutgrowingFleet(pace))
    files.log(
      `--cluster: ${formatMessage(tables, "faster/unplanned", {what: describeGrowthOutpacingFleet(trend, tables)})}`
    );

  // One-time events come on top of the observed growth.
  if (specifiesGrowth({...input, growthEvents: []}) || Object.keys(flagInput).some(isFieldSpecificToGrowthMode))
    return input;
  const observedGrowth = toLinearGrowthSettings(pace);
  if (observedGrowth && command.name !== "verify")
    files.log(
      `--cluster: ${formatMessage(tables, "looks/paced", {...observedGrowth, span: pace.span, machines: observedGrowth.machinesNumber !== "auto" && String(observedGrowth.machinesNumber)})}`
    );
  return {...input, ...observedGrowth};
}
