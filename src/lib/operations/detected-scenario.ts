// Derives the settings that describe a running management cluster from the files that were collected there.

import type {Catalog} from "../catalog/tables.js";
import type {ScenarioInput} from "../scenario/fields.js";
import {fleetOf, scenarioOf} from "./health-check/cluster.js";
import type {LoadedFiles} from "./health-check/measurements.js";
import type {VerifyTables} from "./health-check/tables.js";
import {pacedGrowth, paceOf} from "./pace.js";

export type {LoadedFiles};

/** Returns the fleet, nodes and versions that the files show, and the growth rate if several snapshots show one. */
export function detectScenario(files: LoadedFiles, tables: VerifyTables, catalog: Catalog): ScenarioInput {
  const {own: snapshot, looks: snapshots, answers = []} = files;
  if (!snapshot) return fleetOf(answers, tables.queries, catalog);
  return {...scenarioOf(snapshot, tables.queries, catalog), ...pacedGrowth(paceOf(snapshots, tables))};
}
