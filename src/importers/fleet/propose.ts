// Proposes what the values of a mapped list mean, and what each count is per. The user's choices stay as they are.

import {groupSort} from "d3-array";
import {readAnnotatedCell} from "../table/annotated-cells.js";
import {IGNORE_COLUMN} from "../table/fields.js";
import type {InventoryImportOptions} from "../table/list.js";
import type {InventoryImportLookupTables} from "../table/messages.js";
import {splitCell} from "./cell-parts.js";
import {type Column, estimateNumber, namesControlPlane, PLACEHOLDER} from "./columns.js";
import {CONTROL_PLANE_FIELDS, findPartCount, findRegionHeadings, listOwnSizes, SIZE_FIELDS} from "./count-columns.js";
import {listPairedRoles, readHeading} from "./headings.js";
import {isStandard, type MappedList} from "./map-list.js";
import type {ColumnReading, Meaning, Reading} from "./reading.js";
import {crossesBorder, isMerged} from "./sheet-layout.js";
import {
  findRowFilter,
  hasPassed,
  holdsStatus,
  isInService,
  MANAGEMENT,
  MAX_STATUSES,
  mayBeOutOfService,
  PLANNED,
  RETIRED,
  toStatus
} from "./status.js";

type Values = Record<string, Meaning>;

const DASH = /^[-–—]$/;
const NO_CONTROL_PLANE = /^(?:n\/?a(?: \(.*)?|none|(?:\w+[ -])?(?<!self.)(?:managed|hosted)\b.*|[aeg]k[se])$/i;

const listValues = ({cells}: Column): string[] => [...new Set(cells)];

function mapValues(texts: readonly string[], getMeaning: (text: string) => Meaning | false | undefined): Values {
  const entries = texts.map((text) => [text, getMeaning(text) ?? false] as const);
  return Object.fromEntries(entries.filter((entry): entry is [string, Meaning] => entry[1] !== false));
}

/** Returns the proposed reading of each column that has a heading. */
export function proposeColumns(
  list: MappedList,
  rules: Readonly<Record<string, string>>,
  tables: InventoryImportLookupTables,
  {geography, today}: InventoryImportOptions
): Record<string, ColumnReading> {
  const {set, source, scopes} = list;
  if (source.isFromObjects) return Object.fromEntries(set.mappings.map(({heading, field}) => [heading, {field}]));

  const regions = findRegionHeadings(set, source.title, geography);
  const merged = listMergedColumns(list);
  const counts = set.list("clusters", "sites", "zones", "machineDeployments", ...SIZE_FIELDS);
  const propose = (column: Column): ColumnReading => {
    const rule = rules[column.heading];
    const doubts = rule ? {} : proposeDoubts(column, list, today);
    return {
      field: set.getMapping(column).field,
      values: counts.includes(column)
        ? {...doubts, ...proposeWords(column, list, rule), ...proposeNumbers(column, list, rule)}
        : {...proposeRoles(column, list), ...doubts, ...proposeFilter(column, list, rule, tables, today)},
      fillsDown: merged.includes(column),
      scope: scopes.get(column),
      times: findPartCount(column, set)?.heading,
      isMean: column.per === "cluster",
      sizes: set.list("clusters").includes(column) ? listOwnSizes(column, set).map(({heading}) => heading) : undefined,
      region: regions.get(column),
      roles: set.list("machines").includes(column) ? listPairedRoles(column.heading) : undefined,
      nodesEach: column.nodesEach
    };
  };
  return Object.fromEntries(set.all.map((column) => [column.heading, propose(column)]));
}

/** Marks the control plane among the texts that the user typed into cells, as if the list had them. */
export function proposeCorrections(list: MappedList, {rows = {}}: Reading): Reading {
  const corrections = Object.values(rows).flatMap(({cells = {}}) => Object.entries(cells));
  const columns = list.set.list("node", "nodePool", "nodeRole").map((column) => {
    const texts = corrections.flatMap(([heading, [, text]]) => (heading === column.heading ? text : []));
    const roles = proposeRoles(column, list, texts);
    return [column.heading, {values: mapValues(texts, (text) => roles[text] === "controlPlane" && "controlPlane")}];
  });
  return {columns: Object.fromEntries(columns)};
}

function listMergedColumns({set, source, kind}: MappedList): Column[] {
  const name = set.find("name");
  const hasParts = kind === "pool" || kind === "node";
  const isTable = source.separator !== "" && source.separator !== " " && !set.find("largestWorkers");
  const labels = set.list(
    ...["region", "city", "state", "country", "group", "provider"],
    ...(kind === "cluster" ? [] : ["name"]),
    ...(hasParts ? ["clusters", "status"] : [])
  );
  return labels.filter((column) => {
    const continuesCluster =
      hasParts && name?.cells.includes("") && column.cells.every((cell, row) => !cell === !name.cells[row]);
    const isContinued = isMerged(column, name?.index ?? 0) && !crossesBorder(column, set.find("country"));
    return isTable && (continuesCluster || isContinued);
  });
}

/** Applies a rule to the cells without a number. Otherwise a dash, a gap in a pivot table or a managed control plane is 0. */
function proposeNumbers(column: Column, {set, kind}: MappedList, rule = ""): Values {
  if (rule === "skip" || (rule && Number(rule) >= 0)) {
    const lacksNumber = (text: string) =>
      PLACEHOLDER.test(text) || (Number.isNaN(estimateNumber(text)) && !splitCell(text));
    return mapValues(listValues(column), (text) => lacksNumber(text) && (rule === "skip" ? rule : Number(rule)));
  }

  const is = (...fields: string[]) => set.list(...fields).includes(column);
  const isControlPlane = is(...CONTROL_PLANE_FIELDS);
  const isOptional = is("otherMachines") || (kind === "pivot" && is(set.find("clusters") ? "clusters" : "machines"));
  const mayBeZero = isOptional || isControlPlane || is("clusters", "workers");
  const isZero = (text: string) =>
    (mayBeZero && DASH.test(text)) ||
    (isOptional && /^(?:n\/?a|none)?$/i.test(text)) ||
    (isControlPlane && NO_CONTROL_PLANE.test(text));
  return mapValues(listValues(column), (text) => isZero(text) && 0);
}

/** Gives a meaning to the words in cells such as "1 CP + 2 workers" and "healthy: 5, danger: 1". */
function proposeWords(column: Column, {set}: MappedList, rule: string | undefined): Values {
  const getRole = (label: string): Meaning | undefined => {
    if (namesControlPlane(label)) return "controlPlane";
    const {measure} = readHeading(label);
    return measure === "workers" || measure === "otherRole" ? "worker" : undefined;
  };
  const hasRoles = set.list("machines", "workers").includes(column);
  const parts = listValues(column).flatMap((text) => {
    const own = splitCell(text) ?? [];
    if (hasRoles && own.some(({label}) => getRole(label))) return own;
    const isWorded = own.length > 1 || text.includes(":");
    const isOther = own.some(({label}) => readHeading(label).isOtherQuantity);
    return isWorded && !isOther && !readAnnotatedCell(text, "machines", "classes") ? own : [];
  });

  const labels = [...new Set(parts.map(({label}) => label))];
  const counting = new Set(parts.flatMap(({label, count}) => (count ? label : [])));
  return mapValues(labels, (label) => {
    if (rule && labels.includes(rule) && label !== rule) return "skip";
    const isSettled = rule === "sum" || rule === label || !counting.has(label);
    return (hasRoles && getRole(label)) || (isSettled ? "count" : "open");
  });
}

/** Marks the control plane among the roles of a list of nodes or pools, or else among their names. */
function proposeRoles(column: Column, {set, kind}: MappedList, texts = listValues(column)): Values {
  if (column === set.find(kind === "node" ? "node" : "nodePool"))
    return mapValues(texts, (text) => namesControlPlane(text) && "controlPlane");
  if (column !== set.find("nodeRole")) return {};

  return mapValues(texts.filter(Boolean), (text) => {
    // k3s calls its control plane nodes servers.
    if (namesControlPlane(text) || /^servers?$/i.test(text)) return "controlPlane";
    // A list of VMs can have others, such as a load balancer.
    const isUnknown = !readHeading(text).measure && readHeading(`${text} nodes`).measure === "machines";
    return kind === "node" && isUnknown && text !== "<none>" ? "open" : "worker";
  });
}

/** Says which values of a column leave their row out, and which may. */
function proposeFilter(
  column: Column,
  list: MappedList,
  rule: string | undefined,
  {headings}: InventoryImportLookupTables,
  today: string | undefined
): Values {
  const {set, kind, isToolOutput} = list;
  const {field, isExplicit} = set.getMapping(column);
  const isKept = readStatusRule(rule, column);
  if (isKept)
    return mapValues(listValues(column), (text) => (PLACEHOLDER.test(text) || isKept(text) ? "count" : "skip"));
  if (column.isNumeric || (isExplicit && field === IGNORE_COLUMN)) return {};

  const {leftOutAt = []} = headings.find((row) => row.list === "classes" && row.column === field) ?? {};
  const listed = mapValues(
    leftOutAt.length ? listValues(column) : [],
    (text) => leftOutAt.includes(text.toLowerCase()) && "skip"
  );
  if (isToolOutput) return listed;

  const leavesOut = findRowFilter(column, set, today);
  if (leavesOut) return {...mapValues(listValues(column), (text) => leavesOut(text) && "skip"), ...listed};
  return holdsStatus(column, set) ? proposeStatuses(column, kind === "node" || rule === "all") : listed;
}

/** Leaves a cell of any column open if it says that its cluster may be out of service, or a management cluster. */
function proposeDoubts(column: Column, list: MappedList, today: string | undefined): Values {
  const {field, isExplicit} = list.set.getMapping(column);
  if (isStandard(list) || (isExplicit && field === IGNORE_COLUMN)) return {};

  const hasParts = list.kind === "node" || list.kind === "pool";
  const mayBeRole = !hasParts && ["group", IGNORE_COLUMN].includes(field);
  // In any language, a date that only a few rows have can be that of their retirement.
  const mayBeEnd = field === IGNORE_COLUMN && !column.isNumeric && 2 * column.filled.length < column.cells.length;
  const isDoubtful = (text: string) =>
    mayBeOutOfService(text) || (mayBeEnd && hasPassed(text, today)) || (mayBeRole && MANAGEMENT.test(text));
  return mapValues(listValues(column), (text) => isDoubtful(text) && "open");
}

/** Returns the test for a rule such as "live+degraded", or `undefined` if it names none of a column's values. */
function readStatusRule(rule: string | undefined, column: Column): ((text: string) => boolean) | undefined {
  const kept = rule?.split("+").map(toStatus);
  const isKept = (text: string) => Boolean(kept?.includes(toStatus(text)));
  return kept && listValues(column).some(isKept) ? isKept : undefined;
}

/** Leaves a status open unless it is known. If none is known to run, the commonest counts. */
function proposeStatuses(column: Column, countsOthers: boolean): Values {
  const commonest = groupSort(
    column.filled,
    ({length}) => -length,
    (text) => text
  );
  const active = [...new Set(commonest.map(toStatus))].filter((status) => status && !RETIRED.test(status));
  const known = active.filter(isInService);
  const running = known.length ? known : active.filter((status) => !PLANNED.test(status)).slice(0, 1);
  const isOpen = (status: string) =>
    !countsOthers && running.length > 0 && active.length <= MAX_STATUSES && status !== "" && !running.includes(status);
  return mapValues(commonest, (text) =>
    RETIRED.test(toStatus(text)) ? "skip" : isOpen(toStatus(text)) ? "open" : "count"
  );
}
