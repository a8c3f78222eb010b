// Reads the scenarios that releases up to 0.9.0 left in browser storage, so that the user can still compare them.

import {parseComparison} from "../../lib/analyses/compare/document.js";
import {formatComparisonQuery} from "../../lib/analyses/compare/link.js";
import {getScenarioKey} from "../../lib/analyses/compare/scenario-key.js";
import type {SavedCopy} from "../../lib/analyses/compare/sheet/migrate.js";
import type {Catalog} from "../../lib/inputs/catalog/tables.js";
import type {SavedScenario, SavedScenarios} from "../../lib/inputs/scenario/file.js";
import {parseSavedScenarios, serializeSavedScenarios} from "../../lib/inputs/scenario/file.js";
import {formatSettingsQuery, parseSavedScenarioQuery} from "../../lib/inputs/scenario/link.js";
import {readBrowserStorage, writeBrowserStorage} from "./browser-storage.js";
import {getTodayIsoDate} from "./today.js";

export interface StoredScenario {
  readonly label: string;
  readonly option: SavedCopy;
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
  const toKey = ({input}: SavedCopy) => getScenarioKey(input, catalog, getTodayIsoDate());
  const compared = readLastOptions(catalog)
    .filter((other) => !named.some(({option}) => toKey(option) === toKey(other)))
    .map((option, index) => ({label: option.name || option.input.name || `Alternative ${index + 1}`, option}));
  return [...named, ...compared];
}

/** Deletes a scenario from each list that has it. Text that cannot be read stays as it is. */
export function deleteStoredScenario({option}: StoredScenario, catalog: Catalog): void {
  const isOther = ({input}: SavedCopy) =>
    formatSettingsQuery(input, catalog) !== formatSettingsQuery(option.input, catalog);
  if (!isOther(parseOption(readBrowserStorage("today"), catalog))) writeBrowserStorage("today", undefined);

  const saved = readSaved();
  const scenarios = saved.scenarios.filter(({query}) => isOther(parseOption(query, catalog)));
  if (scenarios.length < saved.scenarios.length)
    writeBrowserStorage("saved", serializeSavedScenarios({...saved, scenarios}));

  const compared = readLastOptions(catalog);
  const kept = compared.filter(isOther);
  const comparison = {scenarios: kept.map(({input}) => input), names: kept.map(({name}) => name), reason: ""};
  if (kept.length < compared.length) writeBrowserStorage("comparison", formatComparisonQuery(comparison, catalog));
}

const readSaved = (): SavedScenarios => parseSavedScenarios(readBrowserStorage("saved"));

const readLastOptions = (catalog: Catalog): readonly SavedCopy[] =>
  parseComparison(`d.with=${encodeURIComponent(readBrowserStorage("comparison"))}`, catalog).copies;

function parseOption(query: string, catalog: Catalog): SavedCopy {
  return {input: parseSavedScenarioQuery(query, catalog).input, name: ""};
}
