import type {Catalog, ConfigTables} from "../catalog/tables.js";
import {type CheckVersions, checkText} from "../config/check/check.js";
import type {ConfigVersions} from "../config/context.js";
import {fileChanges, filesFor, partsIn} from "../config/files.js";
import {configHeadline, configNotices} from "../config/notices.js";
import {partNames} from "../config/parts.js";
import {type ChosenVersions, chosenComponents, readVersion, versionsFor} from "../config/versions.js";
import {changesText, checkedText, configText} from "../export/terminal.js";
import {plan} from "../plan/plan.js";
import type {ScenarioInput} from "../scenario/fields.js";
import {formatCount} from "../text/format.js";
import {optionNamed} from "../text/parse.js";
import type {ConfigCommand} from "./arguments.js";
import {reading} from "./command-arguments.js";
import {exitCode} from "./exit-codes.js";
import type {ConfigIo, Result} from "./files.js";

/** @throws Error with one line that names the flag, file or directory */
export async function config(
  command: ConfigCommand,
  input: ScenarioInput,
  catalog: Catalog,
  io: ConfigIo,
  actions: readonly string[] = []
): Promise<Result> {
  const tables = io.tables();
  const planned = plan(input, catalog);
  const versions = versionsFor(planned.scenario, chosenVersions(command.chosen, tables), tables);
  const {check, diff, out} = command;
  if (check !== undefined) return checked(command, check, {...versions, asked: askedOf(command)}, io);
  const context = {plan: planned, catalog, tables, versions, operations: io.operations, actions};
  const wanted = partsOf(command.wanted);
  if (diff !== undefined) {
    const before = await reading(`--diff ${diff}`, () => io.folder(diff));
    if (!before.size) throw new Error(`--diff ${diff}: holds no configuration`);
    const changes = fileChanges(before, filesFor(context, [...wanted, ...partsIn(new Set(before.keys()), context)]));
    return command.format === "json"
      ? json({schema: "headroom.config-diff/1", changes})
      : {output: `${changesText(changes)}\n`, over: ""};
  }
  const files = filesFor(context, wanted);
  const notices = configNotices(context);
  if (out === undefined) {
    const managementCluster = planned.ladder.largestManagementCluster;
    const {scenario} = planned;
    return json({schema: "headroom.config/1", versions, scenario, managementCluster, notices, files});
  }
  io.write(out, files, command.force);
  return {output: `${configText(configHeadline(files, context), files, notices, out)}\n`, over: ""};
}

/** @throws Error with one line that names the parts that there are */
function partsOf(wanted: readonly string[]): string[] {
  return wanted.map((text) => {
    const name = optionNamed(text, partNames);
    if (name === undefined)
      throw new Error(`--with must be one of ${partNames.join(", ")}, got ${JSON.stringify(text)}`);
    return name;
  });
}

function chosenVersions(chosen: ConfigCommand["chosen"], tables: ConfigTables): ChosenVersions {
  const versions = chosenComponents.flatMap((component) => {
    const text = chosen[component];
    if (text === undefined) return [];
    const read = readVersion(tables, component, text);
    if ("problem" in read) throw new Error(`--${component}-version ${read.problem}`);
    return [[component, read.version]];
  });
  return Object.fromEntries(versions);
}

async function checked(
  {format}: ConfigCommand,
  file: string,
  versions: CheckVersions,
  {read, tables}: ConfigIo
): Promise<Result> {
  const [text, result] = await reading(`--check ${file}`, () => {
    const text = read(file);
    return [text, checkText(text, versions, tables())] as const;
  });
  const answer =
    format === "json"
      ? json({schema: "headroom.config-check/1", ...result})
      : {output: `${checkedText(result)}\n`, over: ""};
  const nothing = text.trim() ? "nothing was checked" : "is empty: nothing was checked";
  if (result.isEmpty) return {...answer, over: `${file}: ${nothing}`, exitCode: exitCode("nothingChecked")};
  const noun = result.findings.every(({name}) => name.startsWith("-")) ? "wrong flags" : "wrong names";
  return result.wrong ? {...answer, over: `${file}: ${formatCount(result.wrong, noun)}`} : answer;
}

function json(value: object): Result {
  return {output: `${JSON.stringify(value, null, 2)}\n`, over: ""};
}

/** The versions that flags give; another one that a checked file names counts for less. */
function askedOf({chosen, input: {capiVersion, providerVersion}}: ConfigCommand): (keyof ConfigVersions)[] {
  const given = [
    ["capi", capiVersion],
    ["provider", providerVersion],
    ["bmo", providerVersion],
    ["etcd", chosen.etcd],
    ["kubernetes", chosen.kubernetes]
  ] as const;
  return given.flatMap(([key, version]) => (version === undefined ? [] : [key]));
}
