// Finds the way out if no option qualifies: a change that meets the budget, or a requirement to relax.

import {least, sort} from "d3-array";
import {formatList, lowerFirst, upperFirst} from "../../../common/text/format.js";
import {formatMessage} from "../../../inputs/catalog/messages.js";
import {assessCandidate} from "../assessment/assess.js";
import {formatRequirementValue, isBudget, requirementIds} from "../assessment/requirements.js";
import {survivedFailureLabels} from "../assessment/survival.js";
import {applyChanges, createFleet, type Fleet} from "../candidates/settings.js";
import {findWaysToSave, releasingIds} from "../offers/savings.js";
import type {Steps} from "../steps.js";
import type {Fix, Option, Relaxation} from "./rows.js";

/**
 * Lists the cheapest savings that bring the cheapest sound row within its budget. A server or a pool that the user chose
 * comes first if it alone breaks the budget.
 */
export function* listBudgetFixes(rows: readonly Option[], fleet: Fleet): Steps<Fix[]> {
  const row = rows.find(
    ({keepsLevel, offer: {design}}) =>
      keepsLevel && !design.fault && !design.drawback && design.misses.every(({requirement}) => isBudget(requirement))
  );
  if (!row) return [];

  const {input, catalog, today} = fleet;
  const applied = row.isCurrent ? fleet : createFleet(applyChanges(input, row.changes), catalog, today);
  const {savings, withinBudget} = yield* findWaysToSave(applied);
  const released = savings.flatMap(({id, changes, design}) =>
    releasingIds.includes(id) && design.meetsRequirements ? {ids: [id], changes, tco: design.tco} : []
  );
  const isNew = withinBudget && released.every(({ids}) => ids.join() !== withinBudget.ids.join());

  return [...released, ...(isNew ? [withinBudget] : [])].map(({ids, changes, tco}) => ({
    label: upperFirst(formatList(savings.flatMap(({id, label}) => (ids.includes(id) ? lowerFirst(label) : [])))),
    changes: {...row.changes, ...changes},
    design: row.name,
    tco
  }));
}

/** Finds, for each requirement, the closest row that misses only that one. */
export function listRelaxations(rows: readonly Option[], fleet: Fleet): Relaxation[] {
  const {scenario, catalog} = fleet;
  const sound = rows.filter(({offer: {design}}) => !design.fault && !design.drawback);

  return requirementIds.flatMap((requirement): Relaxation | [] => {
    const describe = (params: object) => formatMessage(catalog, `design/relax/${requirement}`, {...params});
    if (requirement === "survive") {
      const found = findWithoutSurvival(sound, fleet);
      return found ? {requirement, label: describe({failure: survivedFailureLabels[scenario.survive]}), ...found} : [];
    }

    const missing = sound.flatMap((row) => {
      const [miss, another] = row.offer.design.misses;
      const isOnlyMiss = row.keepsLevel && !another && miss?.requirement === requirement;
      return isOnlyMiss && miss.needed !== null ? {row, needed: miss.needed} : [];
    });
    const closest = least(missing, ({needed}) => needed);
    if (!closest) return [];

    const {row, needed} = closest;
    const changes = {...row.changes, [requirement]: needed};
    // A longer round trip can need fewer hubs.
    const {tco} = requirement === "maxRttMs" ? assessCandidate(changes, fleet).design : row.offer.design;
    const label = describe({value: formatRequirementValue(requirement, needed)});
    return {requirement, label, changes, design: row.name, tco};
  });
}

/** Finds the cheapest row that meets every requirement but the failure to survive. */
function findWithoutSurvival(rows: readonly Option[], fleet: Fleet): Omit<Fix, "label"> | undefined {
  const found = rows.flatMap(({name, changes, keepsLevel, isCurrent, offer}) => {
    const failsToSurvive = isCurrent && offer.design.misses.some(({requirement}) => requirement === "survive");
    if (keepsLevel && !failsToSurvive) return [];

    const candidate = failsToSurvive ? assessCandidate({survive: "none"}, fleet) : {changes, design: offer.design};
    const {meetsRequirements, drawback, tco} = candidate.design;
    return meetsRequirements && !drawback ? {changes: candidate.changes, design: name, tco} : [];
  });
  return sort(found, ({tco}) => tco)[0];
}
