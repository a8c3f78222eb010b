// Reads a list that the user chose, dropped or pasted, and opens its preview. It loads on demand.

import {type ImportableScenarioFieldKey, importScenarioFieldFromFile, inspectList} from "../importers/lists.js";
import {buildInventoryParseOptions, type ImportChoices, type InventoryImportOptions} from "../importers/table/list.js";
import type {InventoryImportLookupTables} from "../importers/table/messages.js";
import type {DecodedTableText} from "../lib/common/text/files.js";
import {isObject, tryParseJson} from "../lib/common/text/parse.js";
import {decodeTableFile, decodeTextTable} from "../lib/common/text/table-file.js";
import type {ScenarioInput} from "../lib/inputs/scenario/fields.js";
import {describeOvertakenTargets} from "../lib/inputs/scenario/fleet/target-warnings.js";
import type {ScenarioFormContext} from "../lib/inputs/scenario/forms/form.js";
import {readUploadedBytes} from "./files.js";
import {openImportPreview, type RememberedColumns} from "./import-preview.js";
import type {ScenarioChangeHandler} from "./inputs.js";
import {loadLocator} from "./places.js";
import {multiSettingDropdownsByField} from "./settings/combined-selects.js";
import {readBrowserStorage, writeBrowserStorage} from "./state/browser-storage.js";
import {getTodayIsoDate} from "./state/today.js";

export interface ListImport {
  readonly key: ImportableScenarioFieldKey;
  /** A file, or the files of a folder. */
  readonly file: File | File[];
  readonly name: string;
  /** Whether to apply the list at once if it leaves nothing to review. */
  readonly isPasted: boolean;
  readonly tables: InventoryImportLookupTables;
  /** Returns the plan that the list is imported into. */
  readonly getContext: () => ScenarioFormContext | undefined;
  readonly apply: ScenarioChangeHandler;
  /** Receives the list's totals once it is applied. */
  readonly onImported: (totals: string) => void;
}

/** @throws Error if the file cannot be read, or is so malformed that it has no columns to show */
export async function previewList({
  key,
  file,
  name,
  isPasted,
  tables,
  getContext,
  apply,
  onImported
}: ListImport): Promise<void> {
  const context = getContext();
  const isFleet = key === "classes";
  const geography =
    isFleet && context
      ? {findPlace: (await loadLocator(context.catalog)).findPlace, catalog: context.catalog}
      : undefined;
  // The site always shows a provider, even if it is the default.
  const plan: ScenarioInput = context ? {provider: context.scenario.provider, ...context.input} : {};
  const getOptions = (choices: ImportChoices): InventoryImportOptions => ({
    ...choices,
    scenario: plan,
    geography,
    today: getTodayIsoDate()
  });
  const getSpec = (choices: ImportChoices) => buildInventoryParseOptions(key, tables, getOptions(choices));

  const bytes = Array.isArray(file) ? new Uint8Array() : await readUploadedBytes(file);
  const opened = Array.isArray(file)
    ? await (await import("./import-folder.js")).readUploadedFolder(file)
    : await decodeTableFile(bytes, getSpec({}));
  const decoded: Partial<DecodedTableText> = "text" in opened ? opened : {};
  const getContents = (choices: ImportChoices) =>
    choices.encoding ? decodeTextTable(bytes, getSpec(choices)) : opened;
  const storageKey = `columns.${key}`;

  openImportPreview({
    fileName: name,
    list: key,
    applyLabel: "Import",
    skipsIfClear: isPasted,
    // The plan remembers the columns of its cluster list. Release 0.10.0 kept those in the browser too.
    remembered: isFleet && plan.fleetColumns ? undefined : readRememberedColumns(storageKey),
    sheets: decoded.sheets,
    encoding: decoded.encoding,
    inspect: (choices) => inspectList(key, getContents(choices), tables, getOptions(choices)),
    read(choices, edits) {
      const contents = getContents(choices);
      const importInto = (scenario: ScenarioInput) =>
        importScenarioFieldFromFile(key, contents, tables, {...getOptions(choices), edits, scenario});
      const first = importInto(plan);
      const resets = context && getProviderResets(first.input, context);
      // The old provider's managed control planes must not decide how machines are counted.
      const imported = resets ? importInto({...plan, ...resets} as ScenarioInput) : first;
      const overtaken = describeOvertakenTargets(imported.input, getTodayIsoDate());

      const applyImport = () => {
        const problem = apply({...resets, ...imported.input});
        if (problem) throw new Error(problem.replace(/\.$/, ""));
        const headings = imported.layout.columns.map(({heading}) => heading);
        if (!isFleet) writeBrowserStorage(storageKey, JSON.stringify({headings, columns: choices.columns ?? {}}));
        onImported(imported.totals);
      };
      return {...imported, notes: overtaken ? [overtaken, ...imported.notes] : imported.notes, apply: applyImport};
    }
  });
}

function readRememberedColumns(storageKey: string): RememberedColumns | undefined {
  const stored = tryParseJson(readBrowserStorage(storageKey));
  return isObject(stored) && Array.isArray(stored.headings) && isObject(stored.columns)
    ? (stored as unknown as RememberedColumns)
    : undefined;
}

/** Returns the changes that the Provider select would make, or `undefined` if an import keeps the provider. */
function getProviderResets({provider}: ScenarioInput, context: ScenarioFormContext) {
  const isNew = provider !== undefined && provider !== context.scenario.provider;
  return isNew ? multiSettingDropdownsByField.provider.toChanges(provider, context) : undefined;
}
