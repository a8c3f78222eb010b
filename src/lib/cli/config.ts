import type {ConfigTables} from "../catalog/tables.js";
import {changesText, checkedText, configText} from "../operations/config/terminal-report.js";
import {actionText, summarizeGrowth} from "../growth/actions.js";
import {isGrowing} from "../growth/fleet.js";
import {type CheckVersions, checkText} from "../operations/config/check/check.js";
import type {ConfigVersions, FleetContext} from "../operations/config/context.js";
import {fileChanges, filesFor} from "../operations/config/files.js";
import {configHeadline, configNotices} from "../operations/config/notices.js";
import {partNames} from "../operations/config/parts.js";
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

export async function config(call: Call): Promise<Answer> {
  const {command, catalog, files: io, today} = call;
  const input = await scenarioOf(call);
  const tables = io.tables();
  const whole = plan(input, catalog);
  const ids = allManaged(whole).map(({id}) => id);
  const {managementCluster: chosen} = command;
  const id = chosen === undefined ? undefined : withErrorPrefix("--management-cluster", () => oneOf(ids, chosen));
  const planned = id ? withReferenceCluster(whole, id) : whole;
  const ahead = isGrowing(input) ? summarizeGrowth(planned.scenario, await call.withPrices(input), today) : undefined;
  const actions = ahead?.actions.map((action) => actionText(action, today)) ?? [];
  const versions = versionsFor(planned.scenario, chosenVersions(command, tables), tables);
  const {check, diff, out} = command;
  if (check !== undefined) return checked(command, check, {...versions, asked: askedOf(command)}, io);
  const context = {plan: planned, catalog, tables, versions, operations: io.operations, actions};
  const wanted = (command.with ?? []).map((part) => withErrorPrefix("--with", () => oneOf(partNames, part)));
  if (diff !== undefined) return diffFolder(diff, context, wanted, call);
  if (out !== undefined) return writeFolder(out, context, wanted, call);
  const files = filesFor(context, wanted);
  const notices = configNotices(context);
  const managementCluster = planned.ladder.largestManagementCluster;
  const {scenario} = planned;
  return {output: json({schema: "headroom.config/1", versions, scenario, managementCluster, notices, files})};
}

/** Reports what `--out DIRECTORY --force` would change. */
async function diffFolder(
  directory: string,
  context: FleetContext,
  wanted: readonly string[],
  {command, files: io}: Call
): Promise<Answer> {
  const flag = `--diff ${directory}`;
  const before = await reading(flag, () => io.folder(directory));
  if (!before.size) throw new Error(`${flag}: contains no configuration files`);

  const read: ReadFile = (path) => io.readIfPresent(directory, path);
  const {files, keptPaths, notices} = await reading(flag, () => planFolderUpdate(context, wanted, read));
  const changes = fileChanges(new Map([...before].filter(([path]) => !keptPaths.includes(path))), files);

  if (command.format === "json") return {output: json({schema: "headroom.config-diff/1", changes, notices})};
  return {output: `${changesText(changes, notices)}\n`};
}

async function writeFolder(
  directory: string,
  context: FleetContext,
  wanted: readonly string[],
  {command, files: io}: Call
): Promise<Answer> {
  // Without --force the directory must be empty, so there is nothing to read.
  const force = command.force ?? false;
  const read: ReadFile = (path) => (force ? io.readIfPresent(directory, path) : undefined);
  const update = await reading(`--out ${directory}`, () => planFolderUpdate(context, wanted, read));

  const backup = io.write(directory, update.files, force);

  const notices = [...configNotices(context), ...update.notices];
  if (backup !== undefined) {
    const message = `The replaced files, with any other edits you made to them, are saved in ${directory}/${backup}.`;
    notices.push({level: "note", code: "backup", message});
  }
  return {output: `${configText(configHeadline(update.files, context), update.files, notices, directory)}\n`};
}

function chosenVersions(command: Command, tables: ConfigTables): ChosenVersions {
  const versions = chosenComponents.flatMap((component) => {
    const text = command[`${component}Version`];
    const read = text === undefined ? undefined : readVersion(tables, component, text);
    if (read && "problem" in read) throw new Error(`--${component}-version ${read.problem}`);
    return read ? [[component, read.version]] : [];
  });
  return Object.fromEntries(versions);
}

async function checked(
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
  const nothing = text.trim() ? "nothing was checked" : "the file is empty, so nothing was checked";
  if (result.isEmpty) return {output, over: `${file}: ${nothing}`, exitCode: exitCode("nothingChecked")};
  const noun = result.findings.every(({name}) => name.startsWith("-")) ? "invalid flags" : "invalid settings";
  return {output, over: result.wrong ? `${file}: ${formatCount(result.wrong, noun)}` : ""};
}

/** The versions that flags give; another one that a checked file names counts for less. */
function askedOf({etcdVersion: etcd, kubernetesVersion: kubernetes, input}: Command): (keyof ConfigVersions)[] {
  const {capiVersion: capi, providerVersion: provider} = input;
  const given = {capi, provider, bmo: provider, etcd, kubernetes};
  return (Object.keys(given) as (keyof typeof given)[]).filter((key) => given[key] !== undefined);
}
