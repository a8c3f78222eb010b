// Reads a list that the user chose, dropped or pasted, and opens its preview. It loads on demand.

import {openFleetList} from "../../importers/fleet/read-fleet.js";
import {type Reading, setField} from "../../importers/fleet/reading.js";
import {type ImportableScenarioFieldKey, importScenarioFieldFromFile, inspectList} from "../../importers/lists.js";
import {buildInventoryParseOptions, type ImportChoices} from "../../importers/table/list.js";
import type {InventoryImportLookupTables} from "../../importers/table/messages.js";
import {isObject, tryParseJson} from "../../lib/common/text/parse.js";
import {decodeTableFile} from "../../lib/common/text/table-file.js";
import type {ScenarioInput} from "../../lib/inputs/scenario/fields.js";
import {describeOvertakenTargets} from "../../lib/inputs/scenario/fleet/target-warnings.js";
import type {ScenarioChanges, ScenarioFormContext} from "../../lib/inputs/scenario/forms/form.js";
import {readUploadedBytes} from "../files.js";
import type {ScenarioChangeHandler} from "../inputs.js";
import {loadLocator} from "../places.js";
import {multiSettingDropdownsByField} from "../settings/combined-selects.js";
import {readBrowserStorage, writeBrowserStorage} from "../state/browser-storage.js";
import {getTodayIsoDate} from "../state/today.js";
import {openColumnPreview, type RememberedColumns} from "./column-preview.js";
import {type FleetFile, openFleetPreview} from "./fleet-preview.js";

export interface ListImport {
  readonly key: ImportableScenarioFieldKey;
  /** A file, or the files of a folder. */
  readonly file: File | File[];
  readonly name: string;
  /** Whether to apply the list at once if it leaves nothing to review. */
  readonly isPasted: boolean;
  readonly tables: InventoryImportLookupTables;
  /** The plan that the list is imported into. */
  readonly context: ScenarioFormContext | undefined;
  readonly apply: ScenarioChangeHandler;
  /** Receives the list's totals once it is applied. */
  readonly onImported: (totals: string) => void;
}

/** @throws Error if the file cannot be read, or is so malformed that it has no columns to show */
export function previewList(list: ListImport): Promise<void> {
  return list.key === "classes" ? previewFleet(list) : previewColumns(list.key, list);
}

async function previewFleet(list: ListImport): Promise<void> {
  const {name, tables, context} = list;
  const plan = getPlan(list);
  const today = getTodayIsoDate();
  const geography = context && {findPlace: (await loadLocator(context.catalog)).findPlace, catalog: context.catalog};

  async function open(encoding?: string): Promise<FleetFile> {
    const contents = await readContents(list, {encoding});
    const openFor = (scenario: ScenarioInput) =>
      openFleetList(contents, tables, {scenario, geography, today, isConfirmed: true});
    const read = openFor(plan);

    const finish: FleetFile["finish"] = (first, edits) => {
      const asRead = first.finish();
      const resets = context && getProviderResets(asRead.input, context);
      // The old provider's managed control planes must not decide how machines are counted.
      const account = resets ? openFor({...plan, ...resets} as ScenarioInput)(edits) : first;
      const {input, notes, totals, fleet} = resets ? account.finish() : asRead;
      const apply = () => applyImport(list, {...resets, ...input}, totals);
      return {account, fleet, notes: withOvertakenTargets(notes, input), apply};
    };
    return {...("text" in contents && {sheets: contents.sheets, encoding: contents.encoding}), read, finish};
  }

  const file = await open();
  openFleetPreview({fileName: name, file, reopen: open, edits: plan.fleetReading ? {} : recallFleetColumns(file)});
}

/** Returns the corrections that release 0.10.0 kept in the browser, if the list has all of their headings. */
function recallFleetColumns({read}: FleetFile): Reading {
  const {headings = [], columns = {}} = readRememberedColumns("classes") ?? {};
  const edits = Object.entries(columns).reduce<Reading>((all, [heading, field]) => setField(all, heading, field), {});
  const found = edits.columns ? read(edits).grids.flatMap((grid) => grid.columns.map(({heading}) => heading)) : [];
  return headings.every((heading) => found.includes(heading)) ? edits : {};
}

async function previewColumns(key: Exclude<ImportableScenarioFieldKey, "classes">, list: ListImport): Promise<void> {
  const {name, tables, isPasted} = list;
  const getOptions = (choices: ImportChoices) => ({...choices, scenario: getPlan(list), today: getTodayIsoDate()});
  let contents = await readContents(list, {});

  openColumnPreview({
    fileName: name,
    list: key,
    applyLabel: "Import",
    skipsIfClear: isPasted,
    remembered: readRememberedColumns(key),
    ...("text" in contents && {sheets: contents.sheets, encoding: contents.encoding}),
    async decode(encoding) {
      contents = await readContents(list, {encoding});
    },
    inspect: (choices) => inspectList(key, contents, tables, getOptions(choices)),
    read(choices) {
      const {input, notes, totals, layout} = importScenarioFieldFromFile(key, contents, tables, getOptions(choices));
      const apply = () => {
        applyImport(list, input, totals);
        const headings = layout.columns.map(({heading}) => heading);
        writeBrowserStorage(`columns.${key}`, JSON.stringify({headings, columns: choices.columns ?? {}}));
      };
      return {totals, layout, notes: withOvertakenTargets(notes, input), apply};
    }
  });
}

/** The site always shows a provider, even if it is the default. */
const getPlan = ({context}: ListImport): ScenarioInput =>
  context ? {provider: context.scenario.provider, ...context.input} : {};

async function readContents(list: ListImport, choices: ImportChoices) {
  const {key, file, tables} = list;
  if (Array.isArray(file)) return (await import("./folder.js")).readUploadedFolder(file);
  const options = buildInventoryParseOptions(key, tables, {...choices, scenario: getPlan(list)});
  return decodeTableFile(await readUploadedBytes(file), options);
}

function applyImport({apply, onImported}: ListImport, changes: ScenarioChanges, totals: string): void {
  const problem = apply(changes);
  if (problem) throw new Error(problem);
  onImported(totals);
}

function withOvertakenTargets(notes: readonly string[], input: ScenarioInput): readonly string[] {
  const overtaken = describeOvertakenTargets(input, getTodayIsoDate());
  return overtaken ? [overtaken, ...notes] : notes;
}

function readRememberedColumns(key: ImportableScenarioFieldKey): RememberedColumns | undefined {
  const stored = tryParseJson(readBrowserStorage(`columns.${key}`));
  return isObject(stored) && Array.isArray(stored.headings) && isObject(stored.columns)
    ? (stored as unknown as RememberedColumns)
    : undefined;
}

/** Returns the changes that the Provider select would make, or `undefined` if an import keeps the provider. */
function getProviderResets({provider}: ScenarioInput, context: ScenarioFormContext) {
  const isNew = provider !== undefined && provider !== context.scenario.provider;
  return isNew ? multiSettingDropdownsByField.provider.toChanges(provider, context) : undefined;
}
