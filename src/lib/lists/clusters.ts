// Imports the user's list of workload clusters and converts it to cluster profiles.

import {extent, groups} from "d3-array";
import type {ClusterClass} from "../scenario/field-kinds.js";
import {fields} from "../scenario/fields.js";
import {type Count, classCounts, leastOf, sumOfClasses} from "../scenario/parse.js";
import {freeName, MOST_NAME} from "../text/parse.js";
import {grouped} from "./grouping.js";
import {type ImportedList, type InventoryRow, type ListTables, namesOf, readList, said} from "./list.js";

/**
 * Parses a table with one row per cluster or cluster profile. Returns the profiles and notes on any adjustments.
 *
 * @throws Error whose message is meant to follow the file name
 */
export function readClusters(text: string, tables: ListTables): ImportedList<ClusterClass[]> {
  const {rows, notes, has} = readList(text, "classes", tables);
  const allRows = rows.map((row) => parseProfile(row, has("workers") && has("controlPlaneMachines")));
  const listed = allRows.filter((row) => !isEmpty(row)).map(withOddControlPlane);
  if (!listed.length) throw new Error(said(tables, "empty"));

  if (!has("controlPlaneMachines")) notes.push(said(tables, "clusters/assumed"));
  const duplicates = groups(listed, ({name}) => name).flatMap(([, sameName]) => sameName[1] ?? []);
  for (const [id, profiles] of Object.entries({
    empty: allRows.filter(isEmpty),
    even: allRows.filter(hasEvenControlPlane),
    twice: duplicates
  }))
    if (profiles.length) notes.push(said(tables, `clusters/${id}`, {names: namesOf(profiles)}));
  if (listed.length <= fields.classes.most) return {value: withValidNames(listed), notes};

  const {classes, members} = grouped(listed, fields.classes.most);
  const merged = members.flatMap((profiles) => {
    const workers = formatRange(profiles, "workers");
    const deployments = formatRange(profiles, "machineDeployments");
    return workers || deployments
      ? said(tables, "clusters/merged", {names: namesOf(profiles), workers, deployments})
      : [];
  });
  const counts = {rows: listed.length, classes: classes.length, ...sumOfClasses(classes)};
  return {value: withValidNames(classes), notes: [...notes, said(tables, "clusters/grouped", counts), ...merged]};
}

const isEmpty = (row: ClusterClass) => row.controlPlaneMachines + row.workers === 0;
const hasEvenControlPlane = (row: ClusterClass) => [2, 4].includes(row.controlPlaneMachines);

const withOddControlPlane = (row: ClusterClass) =>
  hasEvenControlPlane(row)
    ? {...row, controlPlaneMachines: row.controlPlaneMachines - 1, workers: row.workers + 1}
    : row;

function formatRange(rows: readonly ClusterClass[], key: Count): string {
  const [min, max] = extent(rows, (row) => row[key]);
  return min === max ? "" : `${min} to ${max}`;
}

function parseProfile({name, cell, number}: InventoryRow, hasRoles: boolean): ClusterClass {
  const count = (key: Count) => number(key, {whole: true, min: leastOf(key), max: classCounts[key]});
  const listedControlPlanes = count("controlPlaneMachines");
  const machines = hasRoles ? 0 : (number("machines", {whole: true, min: listedControlPlanes ?? 0}) ?? 0);
  const controlPlaneMachines = listedControlPlanes ?? (machines >= 3 ? 3 : Math.min(machines, 1));
  const workers = hasRoles ? (count("workers") ?? 0) : machines - controlPlaneMachines;
  const machineDeployments = cell("machineDeployments") ? (count("machineDeployments") ?? 1) : 1;
  return {name, clusters: count("clusters") ?? 1, controlPlaneMachines, workers, machineDeployments};
}

/** Makes profile names short and unique, and removes the commas and colons that separate profiles in a link. */
function withValidNames(classes: readonly ClusterClass[]): ClusterClass[] {
  const taken: string[] = [];
  return classes.map((row) => {
    const name = freeName(row.name.replace(/\s*[,:]\s*/g, " ").trim(), taken, MOST_NAME);
    taken.push(name);
    return {...row, name};
  });
}
