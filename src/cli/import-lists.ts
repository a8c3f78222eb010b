// Imports the files that list flags such as --classes name, and prints how each file was interpreted.

import {sort} from "d3-array";
import type {Geography} from "../importers/fleet/geography.js";
import type {ImportedFleet} from "../importers/fleet/imported-fleet.js";
import {describeOpenRows, describeRowCounts, describeSkippedRows, readFleetList} from "../importers/fleet/statement.js";
import {type ImportableScenarioFieldKey, importScenarioFieldFromFile, inspectList} from "../importers/lists.js";
import {readGitOpsFolder} from "../importers/manifests/gitops-folder.js";
import {describeRecount} from "../importers/manifests/render-command.js";
import {normalizeColumnHeading} from "../importers/table/column-mapping.js";
import {buildInventoryParseOptions, describeInventoryFormatAndColumns} from "../importers/table/list.js";
import {formatInventoryImportMessage, shortenList} from "../importers/table/messages.js";
import {getErrorMessage} from "../lib/common/text/parse.js";
import type {ScenarioInput} from "../lib/inputs/scenario/fields.js";
import {hardwareKeys} from "../lib/inputs/scenario/unnamed-region.js";
import {formatFlagName, type ParsedCommand} from "./arguments.js";
import type {CliEnvironment} from "./environment.js";

export interface ImportContext {
  /** The settings that the lists are imported into. */
  readonly scenario: ScenarioInput;
  readonly geography: Geography;
  /** Receives what a cluster list says about the fleet besides its size. */
  readonly onFleet: (fleet: ImportedFleet) => void;
}

/**
 * Reads the tables given to flags such as `--classes fleet.csv`, and returns them as scenario settings.
 *
 * @throws Error if a file is invalid, or if a column mapping in --columns applies to none of the files
 */
export async function importScenarioListsFromFiles(
  command: ParsedCommand,
  {scenario, geography, onFleet}: ImportContext,
  files: CliEnvironment
): Promise<ScenarioInput> {
  const {lists = {}, columns = {}, cells = {}, encoding} = command;
  const input: ScenarioInput = {};
  const appliedPairs = new Set<string>();

  // A cluster list can set the regions that hosts are assigned to, so it comes first.
  const entries = Object.entries(lists) as [ImportableScenarioFieldKey, string][];
  for (const [position, [key, file]] of sort(entries, ([key]) => key !== "classes").entries()) {
    const isArgument = key === "classes" && file === command.fleet;
    const {provider, regions, hostedControlPlanes} = command.input;
    const options = {
      columns,
      cells,
      encoding,
      sheets: position ? undefined : command.sheets,
      today: command.today ?? files.today,
      scenario: {...scenario, ...input},
      geography,
      resizesPlan: !isArgument,
      keepsRegions: regions !== undefined,
      keepsShares: command.hasShares ?? false,
      // As on the site, the argument's objects choose what no flag or saved plan does.
      suggestsFlags:
        !isArgument ||
        (provider ?? regions ?? hostedControlPlanes ?? command.scenario ?? command.approvedFile) !== undefined
    };
    const label = isArgument ? file : `${formatFlagName(key)} ${file}`;
    const log = (lines: readonly string[]) => {
      for (const line of lines) files.log(`${label}: ${line}`);
    };
    try {
      const folder = key === "classes" && files.readManifests(file);
      const contents = folder
        ? readGitOpsFolder(folder, file)
        : await files.readTable(file, buildInventoryParseOptions(key, files.loadOperationsTables(), options));
      const list = [contents, files.loadOperationsTables(), options] as const;
      const {
        input: imported,
        layout,
        fleet
      } = key === "classes" ? importFleet(log, ...list) : importOther(log, key, ...list);
      if (fleet?.recount) log([describeRecount(fleet.recount)]);
      for (const {heading, field} of layout.columns) appliedPairs.add(`${normalizeColumnHeading(heading)}=${field}`);
      // These depend on the scenario that the flags apply to, so `ImportedFleet.tabulate()` supplies them later.
      const {profileGrowth: _growth, regionMachines: _machines, ...settings} = imported;
      // The same goes for the hardware, which can come from another file.
      if (fleet) for (const name of hardwareKeys) delete settings[name];
      Object.assign(input, settings);
      if (fleet) onFleet(fleet);
    } catch (error) {
      const problem = getErrorMessage(error).replaceAll("\n", "; ");
      const mayBeInline = key === "classes" && !isArgument && !/[./\\]/.test(file) && problem.includes("no such file");
      throw new Error(
        `${label}: ${problem}${mayBeInline ? ". Name a file or folder, or list profiles such as edge:40:1:2:1" : ""}`
      );
    }
  }

  const [rule] = lists.classes ? [] : Object.entries(cells);
  if (rule) throw new Error(`--cells ${rule.join("=")}: no fleet list has that heading`);

  const unused = Object.entries(columns).find(
    ([heading, field]) => !appliedPairs.has(`${normalizeColumnHeading(heading)}=${field}`)
  );
  if (unused) {
    const problem = `--columns ${unused.join("=")}: no imported list has both that heading and that field`;
    // The pair may be meant for a quote, which is read later.
    if (command.book === undefined) throw new Error(problem);
    files.log(problem);
  }
  return input;
}

type Log = (lines: readonly string[]) => void;
type Imported = ReturnType<typeof importScenarioFieldFromFile>;

/** Prints the account of a fleet list, and imports it unless a row is open. */
function importFleet(log: Log, ...list: Parameters<typeof readFleetList>): Imported {
  const [, tables] = list;
  const account = readFleetList(...list);
  const {format, grids, regions} = account;
  const columns = [
    ...new Map(grids.flatMap((grid) => grid.columns).map((column) => [column.heading, column])).values()
  ];
  if (columns.length)
    log([
      ...describeInventoryFormatAndColumns({format, columns}),
      describeRowCounts(account),
      ...describeSkippedRows(account)
    ]);

  const problem = describeOpenRows(account, tables);
  let imported: Imported | undefined;
  try {
    if (problem) throw new Error(problem);
    imported = account.finish();
  } finally {
    log(imported?.notes ?? [...account.notes, ...account.lost]);
  }

  const describe = ({region, ...totals}: (typeof regions)[number]) =>
    `${region ? `region ${region}` : "no region"}: ${formatInventoryImportMessage(tables, "clusters/totals", totals)}`;
  log([...shortenList(regions.length > 1 ? regions.map(describe) : []), `total: ${imported.totals}`]);
  return imported;
}

/** Imports another list. If it is refused, this first prints the columns and the notes that led to the refusal. */
function importOther(log: Log, ...list: Parameters<typeof inspectList>): Imported {
  try {
    const imported = importScenarioFieldFromFile(...list);
    log([...describeInventoryFormatAndColumns(imported.layout), ...imported.notes, `total: ${imported.totals}`]);
    return imported;
  } catch (error) {
    // A file without columns fails here with the same error.
    const {layout, notes} = inspectList(...list);
    log(layout.columns.length ? [...describeInventoryFormatAndColumns(layout), ...notes] : notes);
    throw error;
  }
}
