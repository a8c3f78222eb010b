// Implements `headroom config`, which generates configuration files, diffs them, or validates component flags.

import type {ConfigTables} from "../catalog/tables.js";
import {actionText, summarizeGrowth} from "../growth/actions.js";
import {isGrowing} from "../growth/fleet.js";
import {type CheckVersions, checkText} from "../operations/config/check/check.js";
import type {ConfigVersions, FleetContext} from "../operations/config/context.js";
import {fileChanges, filesFor} from "../operations/config/files.js";
import {configHeadline, configNotices} from "../operations/config/notices.js";
import {partNames} from "../operations/config/parts.js";
import {changesText, checkedText, configText} from "../operations/config/terminal-report.js";
import {planFolderUpdate, type ReadFile} from "../operations/config/user-values/update-folder.js";
import {type ChosenVersions, chosenComponents, readVersion, versionsFor} from "../operations/config/versions.js";
import {allManaged, plan, withReferenceCluster} from "../plan/plan.js";
import {formatCount} from "../text/format.js";
import {withErrorPrefix} from "../text/parse.js";
import type {Command} from "./arguments.js";
import {exitCode} from "./exit-codes.js";
import {type Answer, type Files, json} from "./files.js";
import {oneOf} from "./flags.js";
import {type Call, reading, scenarioOf} from "./inputs.js";

/** Runs `headroom config` in the mode that --check, --diff, --out or --format json selects. */
export async function config(call: Call): Promise<Answer> {
  const {command, catalog, files: io, today} = call;
  const input = await scenarioOf(call);
  const tables = io.tables();
  const fleetPlan = plan(input, catalog);
  const ids = allManaged(fleetPlan).map(({id}) => id);
  const {managementCluster: requestedId} = command;
  const id =
    requestedId === undefined ? undefined : withErrorPrefix("--management-cluster", () => oneOf(ids, requestedId));
  const clusterPlan = id ? withReferenceCluster(fleetPlan, id) : fleetPlan;

  const growthSummary = isGrowing(input)
    ? summarizeGrowth(clusterPlan.scenario, await call.withPrices(input), today)
    : undefined;
  const actions = growthSummary?.actions.map((action) => actionText(action, today)) ?? [];
  const versions = versionsFor(clusterPlan.scenario, parseVersionFlags(command, tables), tables);

  const {check, diff, out} = command;
  if (check !== undefined) return checkFile(command, check, {...versions, asked: listExplicitVersions(command)}, io);

  const context = {plan: clusterPlan, catalog, tables, versions, operations: io.operations, actions};
  const optionalParts = (command.with ?? []).map((part) => withErrorPrefix("--with", () => oneOf(partNames, part)));
  if (diff !== undefined) return diffFolder(diff, context, optionalParts, call);
  if (out !== undefined) return writeFolder(out, context, optionalParts, call);

  const files = filesFor(context, optionalParts);
  const notices = configNotices(context);
  const managementCluster = clusterPlan.ladder.largestManagementCluster;
  const {scenario} = clusterPlan;
  return {output: json({schema: "headroom.config/1", versions, scenario, managementCluster, notices, files})};
}

/** Reports what `--out DIRECTORY --force` would change. */
async function diffFolder(
  directory: string,
  context: FleetContext,
  optionalParts: readonly string[],
  {command, files: io}: Call
): Promise<Answer> {
  const flag = `--diff ${directory}`;
  const before = await reading(flag, () => io.folder(directory));
  if (!before.size) throw new Error(`${flag}: contains no configuration files`);

  const read: ReadFile = (path) => io.readIfPresent(directory, path);
  const {files, keptPaths, notices} = await reading(flag, () => planFolderUpdate(context, optionalParts, read));
  const changes = fileChanges(new Map([...before].filter(([path]) => !keptPaths.includes(path))), files);

  if (command.format === "json") return {output: json({schema: "headroom.config-diff/1", changes, notices})};
  return {output: `${changesText(changes, notices)}\n`};
}

/** Writes the generated files to a directory, and reports them together with any backup that was made. */
async function writeFolder(
  directory: string,
  context: FleetContext,
  optionalParts: readonly string[],
  {command, files: io}: Call
): Promise<Answer> {
  // Without --force the directory must be empty, so there is nothing to read.
  const force = command.force ?? false;
  const read: ReadFile = (path) => (force ? io.readIfPresent(directory, path) : undefined);
  const update = await reading(`--out ${directory}`, () => planFolderUpdate(context, optionalParts, read));

  const backup = io.write(directory, update.files, force);

  const notices = [...configNotices(context), ...update.notices];
  if (backup !== undefined) {
    const message = `The replaced files, with any other edits you made to them, are saved in ${directory}/${backup}.`;
    notices.push({level: "note", code: "backup", message});
  }
  return {output: `${configText(configHeadline(update.files, context), update.files, notices, directory)}\n`};
}

/** Parses the component versions that flags set, such as --etcd-version. */
function parseVersionFlags(command: Command, tables: ConfigTables): ChosenVersions {
  const versions = chosenComponents.flatMap((component) => {
    const text = command[`${component}Version`];
    const parsed = text === undefined ? undefined : readVersion(tables, component, text);
    if (parsed && "problem" in parsed) throw new Error(`--${component}-version ${parsed.problem}`);
    return parsed ? [[component, parsed.version]] : [];
  });
  return Object.fromEntries(versions);
}

/** Validates the component flags in the file that --check names. */
async function checkFile(
  {format}: Command,
  file: string,
  versions: CheckVersions,
  {read, tables}: Files
): Promise<Answer> {
  const [text, result] = await reading(`--check ${file}`, () => {
    const text = read(file);
    return [text, checkText(text, versions, tables())] as const;
  });

  const output = format === "json" ? json({schema: "headroom.config-check/1", ...result}) : `${checkedText(result)}\n`;
  const emptyMessage = text.trim() ? "nothing was checked" : "the file is empty, so nothing was checked";
  if (result.isEmpty) return {output, over: `${file}: ${emptyMessage}`, exitCode: exitCode("nothingChecked")};
  const noun = result.findings.every(({name}) => name.startsWith("-")) ? "invalid flags" : "invalid settings";
  return {output, over: result.wrong ? `${file}: ${formatCount(result.wrong, noun)}` : ""};
}

/** Lists the components whose version a flag sets. These take precedence over a version named in the checked file. */
function listExplicitVersions({
  etcdVersion: etcd,
  kubernetesVersion: kubernetes,
  input
}: Command): (keyof ConfigVersions)[] {
  const {capiVersion: capi, providerVersion: provider} = input;
  const given = {capi, provider, bmo: provider, etcd, kubernetes};
  return (Object.keys(given) as (keyof typeof given)[]).filter((key) => given[key] !== undefined);
}
