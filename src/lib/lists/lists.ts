// Fills a scenario field from an imported file of clusters, hosts or growth milestones.

import {fields, type ScenarioInput} from "../scenario/fields.js";
import {milestonesForm, readMilestones} from "../scenario/milestones-table.js";
import {checkField} from "../scenario/parse.js";
import {scenarioProblem} from "../scenario/scenario.js";
import type {FileTable} from "../text/files.js";
import type {TableForm} from "../text/tables.js";
import {readClusters} from "./clusters.js";
import {readHosts} from "./hosts.js";
import {type ListTables, listForm} from "./list.js";

/** The scenario fields that can be imported from a file. */
export type ListKey = keyof typeof readers;

const readers = {classes: readClusters, ownHosts: readHosts, milestones: parseMilestoneList};

/** The scenario change that an imported file makes, with notes that tell the user how the file was interpreted. */
export interface ImportedScenarioField {
  readonly input: ScenarioInput;
  readonly notes: string[];
}

/**
 * Imports one scenario field from a file's table and validates it.
 *
 * @throws Error whose message is meant to follow the file name
 */
export async function openList(
  key: ListKey,
  loadTable: (form: TableForm) => Promise<FileTable>,
  tables: ListTables
): Promise<ImportedScenarioField> {
  const {text, notes} = await loadTable(key === "milestones" ? milestonesForm : listForm(key, tables));
  const parsed = readers[key](text, tables);

  const checked = checkField(fields[key], parsed.value);
  const input: ScenarioInput = {[key]: parsed.value};
  const problem = "problem" in checked ? checked.problem : scenarioProblem(input)?.message;
  if (problem) throw new Error(problem);
  return {input, notes: [...notes, ...parsed.notes]};
}

function parseMilestoneList(text: string) {
  const parsed = readMilestones(text);
  if ("problem" in parsed) throw new Error(parsed.problem);
  if (!parsed.milestones.length)
    throw new Error("must have at least one row with a date, a cluster count and an optional machine count");
  return {value: parsed.milestones, notes: parsed.notes ?? []};
}
