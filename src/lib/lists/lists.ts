import {fields, type ScenarioInput} from "../scenario/fields.js";
import {milestonesForm, readMilestones} from "../scenario/milestones-table.js";
import {checkField} from "../scenario/parse.js";
import {scenarioProblem} from "../scenario/scenario.js";
import type {FileTable} from "../text/files.js";
import type {TableForm} from "../text/tables.js";
import {readClusters} from "./clusters.js";
import {readHosts} from "./hosts.js";
import {type ListTables, listForm} from "./list.js";

/** The fields that a file may stand for. */
export type ListKey = keyof typeof readers;

const readers = {classes: readClusters, ownHosts: readHosts, milestones: milestonesIn};

/**
 * A field from the table of a file, with what to say of it.
 *
 * @throws Error with what is wrong, in words that follow the name of the file
 */
export async function openList(key: ListKey, table: (form: TableForm) => Promise<FileTable>, tables: ListTables) {
  const {text, notes} = await table(key === "milestones" ? milestonesForm : listForm(key, tables));
  const read = readers[key](text, tables);
  const [checked, input]: [ReturnType<typeof checkField>, ScenarioInput] = [
    checkField(fields[key], read.value),
    {[key]: read.value}
  ];
  const problem = "problem" in checked ? checked.problem : scenarioProblem(input)?.message;
  if (problem) throw new Error(problem);
  return {input, notes: [...notes, ...read.notes]};
}

function milestonesIn(text: string) {
  const read = readMilestones(text);
  if ("problem" in read) throw new Error(read.problem);
  if (!read.milestones.length)
    throw new Error("must have at least one row with a date, a cluster count and an optional machine count");
  return {value: read.milestones, notes: read.notes ?? []};
}
