// Reads the scenarios that releases up to 0.9.0 left in browser storage, so that the user can still compare them.

import type {SavedOption} from "../../lib/analyses/compare/workbook.js";
import {formatOptions, parseComparison} from "../../lib/analyses/compare/workbook.js";
import type {Catalog} from "../../lib/inputs/catalog/tables.js";
import type {SavedScenario, SavedScenarios} from "../../lib/inputs/scenario/file.js";
import {parseSavedScenarios, serializeSavedScenarios} from "../../lib/inputs/scenario/file.js";
import {formatSettingsQuery, parseSavedScenarioQuery} from "../../lib/inputs/scenario/link.js";
import {readBrowserStorage, writeBrowserStorage} from "../state/browser-storage.js";
import {isSamePlan} from "../state/options.js";

export interface StoredScenario {
  readonly label: string;
  readonly option: SavedOption;
}

export function listStoredScenarios(catalog: Catalog): StoredScenario[] {
  const baseline = readBrowserStorage("today");
  const saved: SavedScenario[] = [
    ...(baseline ? [{name: "Earlier baseline", query: baseline}] : []),
    ...readSaved().scenarios
  ];
  const named = saved.map(
    ({name, query, isRenamed}): StoredScenario => ({
      label: name,
      option: {...parseOption(query, catalog), name: isRenamed ? name : ""}
    })
  );
  const compared = readLastOptions(catalog)
    .filter(({input}) => !named.some(({option}) => isSamePlan(option.input, input, catalog)))
    .map((option, index) => ({label: option.name || option.input.name || `Alternative ${index + 1}`, option}));
  return [...named, ...compared];
}

/** Deletes a scenario from each list that has it. Text that cannot be read stays as it is. */
export function deleteStoredScenario({option}: StoredScenario, catalog: Catalog): void {
  const isOther = ({input}: SavedOption) =>
    formatSettingsQuery(input, catalog) !== formatSettingsQuery(option.input, catalog);
  if (!isOther(parseOption(readBrowserStorage("today"), catalog))) writeBrowserStorage("today", undefined);

  const saved = readSaved();
  const scenarios = saved.scenarios.filter(({query}) => isOther(parseOption(query, catalog)));
  if (scenarios.length < saved.scenarios.length)
    writeBrowserStorage("saved", serializeSavedScenarios({...saved, scenarios}));

  const compared = readLastOptions(catalog);
  if (!compared.every(isOther)) writeBrowserStorage("comparison", formatOptions(compared.filter(isOther), catalog));
}

const readSaved = (): SavedScenarios => parseSavedScenarios(readBrowserStorage("saved"));

const readLastOptions = (catalog: Catalog): readonly SavedOption[] =>
  parseComparison(`d.with=${encodeURIComponent(readBrowserStorage("comparison"))}`, catalog).options;

function parseOption(query: string, catalog: Catalog): SavedOption {
  const parsed = parseSavedScenarioQuery(query, catalog);
  return {input: parsed.input, name: "", readings: parsed.readings ?? []};
}
