// Turns an edit into a valid scenario: it adds the changes that follow from the edit, and checks the result.

import type {Catalog} from "../../lib/inputs/catalog/tables.js";
import {type ScenarioInput, scenarioFields} from "../../lib/inputs/scenario/fields.js";
import type {ScenarioChanges} from "../../lib/inputs/scenario/forms/form.js";
import {findOverrideProblem} from "../../lib/inputs/scenario/overrides/validate.js";
import {dropPodsOverride} from "../../lib/inputs/scenario/pods-per-machine.js";
import {findResult, omitResult} from "../../lib/inputs/scenario/saved-result.js";
import {
  completeScenario,
  findConflictBetweenScenarioFields,
  omitFieldsWithNoEffect
} from "../../lib/inputs/scenario/scenario.js";
import {endsSharing} from "../../lib/inputs/scenario/shared-failover.js";
import {followProfiles} from "../../lib/model/fleet/growth-target.js";
import type {Locator} from "./locator.js";
import type {ProfileMix} from "./profile-mix.js";
import {listNewNames} from "./setup.js";
import {getTodayIsoDate} from "./today.js";

export interface CheckedEdit {
  readonly input: ScenarioInput;
  /** The message for the user, or "" if the scenario is valid. */
  readonly problem: string;
}

/**
 * Applies changes to a copy of the scenario. Cluster profiles follow the fleet's size and its growth target.
 *
 * @param toScenario drops the settings that no longer apply, as `checkEdit()` does
 */
export function mergeChanges(
  changes: ScenarioChanges,
  current: ScenarioInput,
  mix: ProfileMix,
  toScenario: (next: ScenarioChanges) => ScenarioInput,
  catalog: Catalog
): ScenarioChanges {
  // One provider's version would otherwise pass as a newer release of another.
  const isNewProvider = changes.provider && changes.provider !== (current.provider ?? scenarioFields.provider.default);
  const next = {
    ...current,
    ...(isNewProvider && {providerVersion: undefined}),
    ...("podsPerMachine" in changes && dropPodsOverride(current)),
    ...mix.resize(current, changes)
  };
  const edited = next as ScenarioInput;
  if (!("placement" in changes) && endsSharing(current, edited) && !listNewNames(current, edited, catalog).length)
    next.placement = undefined;
  if (!next.profileGrowth?.length) return next;

  if (typeof changes.to === "number" && !("profileGrowth" in changes))
    return {...next, ...mix.retarget(current, changes.to)};

  const after = completeScenario(toScenario(next), catalog);
  const to = followProfiles(completeScenario(current, catalog), after, getTodayIsoDate());
  return to === undefined ? next : {...next, to};
}

/** Drops the settings that no longer apply, such as rules for a removed region or a saved count, and validates the rest. */
export function checkEdit(
  next: ScenarioChanges,
  current: ScenarioInput,
  locator: Locator | undefined,
  catalog: Catalog
): CheckedEdit {
  const defined = Object.entries(next).filter(([, value]) => value !== undefined);
  const settings = omitFieldsWithNoEffect(Object.fromEntries(defined) as ScenarioInput);
  const {input: located = settings, problem: unknownCity} = locator?.locate(settings) ?? {};
  const input = findResult(located, catalog) ? located : omitResult(located);
  if (unknownCity)
    return {input, problem: `${scenarioFields.regionLocations.label} ${unknownCity.replace(/(?<!\?)$/, ".")}`};

  const invalidOverride = findOverrideProblem(input, catalog);
  if (invalidOverride) {
    const {field, message} = invalidOverride;
    return {input, problem: `${field === "overrides" ? "Override" : "Component"} ${message}.`};
  }

  const problem = findConflictBetweenScenarioFields(input);
  if (problem?.field === "machines" && next.machines === current.machines)
    return checkEdit({...next, machines: undefined}, current, locator, catalog);
  return {input, problem: problem ? `${scenarioFields[problem.field].label} ${problem.message}.` : ""};
}
