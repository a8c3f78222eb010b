// Chooses the ready-made options that the decision memo compares until the user saves their own.

import {formatComparisonQuery, parseComparisonQuery} from "../../lib/analyses/compare/link.js";
import {getScenarioKey} from "../../lib/analyses/compare/options.js";
import {applyChanges} from "../../lib/analyses/designs/assessment/assess.js";
import type {Catalog} from "../../lib/inputs/catalog/tables.js";
import type {ScenarioInput} from "../../lib/inputs/scenario/fields.js";
import {getTodayIsoDate} from "../state/today.js";
import {setUrlParameter} from "../state/url-parameters.js";
import {requestDesignOptions} from "../workers/worker-queries.js";

const ENABLED_PARAMETER = "d.layouts";
/** Holds the scenario that the options were found for, once the user has selected another one of them. */
const ORIGIN_PARAMETER = "d.origin";
/** Links with an older defaults version compare an unsaved what-if with its baseline. */
const FIRST_VERSION_WITH_OPTIONS = 12;

const readParameter = (name: string) => new URLSearchParams(location.search).get(name);

// This runs before the input bar rewrites the link with the current version.
if (readParameter("p.baseline") && Number(readParameter("v")) < FIRST_VERSION_WITH_OPTIONS)
  setShowsDesignOptions(false);

export const showsDesignOptions = (): boolean => readParameter(ENABLED_PARAMETER) !== "false";

export function setShowsDesignOptions(isOn: boolean): void {
  setUrlParameter(ENABLED_PARAMETER, isOn ? "" : "false");
}

export interface MemoDesignOptions {
  /** The scenario that the options were found for. */
  readonly origin: ScenarioInput;
  readonly inputs: readonly ScenarioInput[];
  readonly names: readonly string[];
  /** The index of the current scenario. */
  readonly selected: number;
  readonly notes: readonly string[];
}

/** Keeps the options of `origin` in the memo and in its link for as long as one of them is the current scenario. */
export function keepDesignOptionsOf(origin: ScenarioInput, catalog: Catalog): void {
  setUrlParameter(ORIGIN_PARAMETER, formatComparisonQuery({scenarios: [origin], reason: ""}, catalog));
}

/**
 * Finds the options to compare. Selecting "Survives a region" makes that a requirement, which the other options do not
 * meet, so the memo keeps the options that the user selected from.
 */
export async function findMemoDesignOptions(current: ScenarioInput, catalog: Catalog): Promise<MemoDesignOptions> {
  const [origin] = parseComparisonQuery(readParameter(ORIGIN_PARAMETER) ?? "", catalog).comparison.scenarios;
  const kept = origin && (await findOptionsOf(origin, current, catalog));
  if (kept && kept.selected >= 0) return kept;

  if (origin) setUrlParameter(ORIGIN_PARAMETER, "");
  return findOptionsOf(current, current, catalog);
}

async function findOptionsOf(origin: ScenarioInput, current: ScenarioInput, catalog: Catalog) {
  const {options, notes} = await requestDesignOptions(origin);
  const toKey = (input: ScenarioInput) => getScenarioKey(input, catalog, getTodayIsoDate());

  const inputs = options.map(({changes}) => applyChanges(origin, changes));
  const selected = inputs.findIndex((input) => toKey(input) === toKey(current));
  return {
    origin,
    inputs: inputs.map((input, index) => (index === selected ? current : input)),
    names: options.map(({label, roles}, index) => (roles.length || index === selected ? label : "Previous plan")),
    selected,
    notes
  };
}
