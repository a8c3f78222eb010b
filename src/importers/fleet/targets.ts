// Reads the columns of a fleet list that are for a later date, and offers each date as the fleet's growth target.

import {groups, sort} from "d3-array";
import {formatMonthAndYear} from "../../lib/common/text/dates.js";
import type {ClusterProfile} from "../../lib/inputs/scenario/field-kinds.js";
import {type ScenarioInput, scenarioFields} from "../../lib/inputs/scenario/fields.js";
import type {ProfileGrowth} from "../../lib/inputs/scenario/fleet/profile-growth.js";
import {sumClustersAndMachinesInProfiles} from "../../lib/inputs/scenario/parse.js";
import {IGNORE_COLUMN} from "../table/fields.js";
import type {InventoryImportOptions} from "../table/list.js";
import {formatInventoryImportMessage, type InventoryImportLookupTables, quoteHeadings} from "../table/messages.js";
import {applyReading, type Ledger, type ReadableTable} from "./apply-reading.js";
import type {ImportedClusterProfile} from "./cluster-rows.js";
import {type Column, estimateNumber, PLACEHOLDER} from "./columns.js";
import type {MappedList} from "./map-list.js";
import {formatFlag} from "./open-items.js";
import {editColumns, type Reading, UNBUILT_ROW} from "./reading.js";

/** One table of a file, with its reading and what came of it. */
export interface FleetPart extends Ledger {
  readonly list: MappedList & ReadableTable;
  readonly reading: Reading;
}

/** The fleet that a list gives for a later date. */
export interface DatedTarget {
  /** The first day of the last month of the period that the headings name. */
  readonly date: string;
  readonly headings: readonly string[];
  readonly clusters: number;
  readonly machines: number;
  /** Whether the user chose it as the plan's target. */
  readonly isChosen: boolean;
}

interface LaterFleet extends DatedTarget {
  readonly rows: readonly ImportedClusterProfile[];
}

export interface Targets {
  readonly targets: readonly DatedTarget[];
  readonly notes: readonly string[];
  /** The plan's growth, if the user chose a target. */
  readonly settings: ScenarioInput;
  /** The target of each row, if that describes the chosen fleet. */
  readonly growth: ReadonlyMap<ClusterProfile, ProfileGrowth> | undefined;
}

/**
 * Accounts for the columns that are not today's.
 *
 * @throws Error if the user chose a column that cannot be a target
 */
export function readTargets(
  parts: readonly FleetPart[],
  tables: InventoryImportLookupTables,
  options: InventoryImportOptions
): Targets {
  const columns = parts.flatMap(({list: {set}}) =>
    set.all.flatMap((column) => {
      const today = set.all.find(({index}) => index === column.alternativeTo);
      const isChosen = set.list("target").includes(column);
      const isAlternative = today && set.getMapping(today).field !== IGNORE_COLUMN;
      const {heading, date = ""} = column;
      if (isChosen && !(isAlternative && date))
        throw new Error(formatInventoryImportMessage(tables, "clusters/no-target", {heading}));
      const isLater = date > (today?.date ?? "") && date > (options.today?.slice(0, 7) ?? "");
      return isAlternative ? {heading, date, isChosen, isLater: isLater || isChosen} : [];
    })
  );

  const byDate = groups(
    columns.filter(({isLater}) => isLater),
    ({date}) => date
  );
  const later = sort(byDate, ([date]) => date).flatMap(([date, same]): LaterFleet[] => {
    const isChosen = same.some((column) => column.isChosen);
    try {
      const rows = parts.flatMap((part) => readAtDate(part, date, tables, options));
      const headings = [...new Set(same.map(({heading}) => heading))];
      const totals = sumClustersAndMachinesInProfiles(rows.map(({profile}) => profile));
      return [{date: `${date}-01`, headings, clusters: totals.clusters, machines: totals.machines, isChosen, rows}];
    } catch (error) {
      if (isChosen) throw error;
      return []; // The note names its columns as left out.
    }
  });

  const chosen = later.filter(({isChosen}) => isChosen);
  const leftOut = columns.filter(({heading}) => !chosen.some(({headings}) => headings.includes(heading)));
  const answers = chosen.length ? undefined : later.map((target) => offerTarget(target, tables)).join(". ");
  const notes = [
    ...(leftOut.length
      ? [
          formatInventoryImportMessage(tables, "clusters/other-dates", {
            names: [...new Set(quoteHeadings(leftOut))],
            answers
          })
        ]
      : []),
    ...chosen.map((target) =>
      formatInventoryImportMessage(tables, "clusters/target", {
        ...countOf(target),
        date: formatMonthAndYear(target.date)
      })
    )
  ];
  const today = parts.flatMap(({clusters}) => clusters);
  return {targets: later.map(({rows: _, ...target}) => target), notes, ...planGrowth(today, chosen)};
}

const countOf = ({clusters, machines}: DatedTarget) => ({clusters, machines});

/** Reads a table again, with the cells of a later date in place of today's. An empty cell means no change. */
function readAtDate(
  {list, reading, clusters}: FleetPart,
  date: string,
  tables: InventoryImportLookupTables,
  options: InventoryImportOptions
): readonly ImportedClusterProfile[] {
  const {set, source} = list;
  const later = set.all.filter((column) => column.date === date && column.alternativeTo !== undefined);
  if (!later.length) return clusters;

  const counts = set.list("clusters", "sites");
  const isReplaced = ({index}: Column) => later.some(({alternativeTo}) => alternativeTo === index);
  const totals = [...list.scopes].flatMap(([column, scope]) => (scope === "row" && !isReplaced(column) ? column : []));
  // A total of all roles is out of date once one of them changes.
  const checks = set.find("workers") ? set.list("machines").filter((column) => !isReplaced(column)) : [];
  const rows = source.rows.map((row) => {
    const cells = source.headings.map((_, index) => row.cells[index] ?? "");
    const countClusters = () => counts.reduce((all, {index}) => all + estimateNumber(cells[index] ?? ""), 0);
    const before = countClusters();
    for (const {index, alternativeTo = index} of later)
      if (!PLACEHOLDER.test(cells[index] ?? "")) cells[alternativeTo] = cells[index] ?? "";

    // The clusters keep their size, so the nodes of a whole row follow its count.
    for (const {index} of before ? totals : [])
      cells[index] = String(Math.round((estimateNumber(cells[index] ?? "") * countClusters()) / before));
    const growth = later.filter(
      ({measure}) => measure === "workers" || measure === "controlPlane" || measure === "otherRole"
    );
    for (const {index} of checks)
      for (const {alternativeTo = index} of growth) {
        const added = estimateNumber(cells[alternativeTo] ?? "") - estimateNumber(row.cells[alternativeTo] ?? "");
        cells[index] = String(estimateNumber(cells[index] ?? "") + added);
      }
    return {...row, cells};
  });
  const built = new Set(
    list.keys.filter((_, row) => later.some(({index}) => estimateNumber(rows[row]?.cells[index] ?? "") > 0))
  );
  // A cluster that is not built today can be by then.
  const marks = Object.entries(reading.rows ?? {}).filter(
    ([key, {reason}]) => reason !== UNBUILT_ROW || !built.has(key)
  );
  const ledger = applyReading(
    {...list, source: {...source, rows}},
    {...reading, rows: Object.fromEntries(marks)},
    options.scenario ?? {},
    tables
  );
  const invalid = ledger.results.findIndex(({state}) => state === "open");
  const result = ledger.results[invalid];
  if (result?.state === "open") throw new Error(`${rows[invalid]?.place}: for the target, ${result.item.reason}`);
  return ledger.clusters;
}

const offerTarget = (target: LaterFleet, tables: InventoryImportLookupTables): string =>
  formatInventoryImportMessage(tables, "clusters/offer", {
    ...countOf(target),
    date: formatMonthAndYear(target.date),
    flag: formatFlag(editColumns(target.headings, {field: "target"}))
  });

/**
 * Returns the growth that reaches the chosen fleets. If only the counts of today's rows change, each row gets its own
 * target, and the fleet's target gives them their date. Otherwise, milestones have the totals.
 */
function planGrowth(
  today: readonly ImportedClusterProfile[],
  chosen: readonly LaterFleet[]
): Pick<Targets, "settings" | "growth"> {
  const [first, second] = chosen;
  if (!first) return {settings: {}, growth: undefined};

  const getSize = ({controlPlaneMachines, workers}: ClusterProfile) => controlPlaneMachines + workers;
  const pairs = today.map((cluster, position) => [cluster, first.rows[position] ?? cluster] as const);
  const isSameRow = ([now, then]: (typeof pairs)[number]) =>
    now.row.place === then.row.place &&
    now.profile.name === then.profile.name &&
    getSize(now.profile) > 0 &&
    Math.abs(getSize(now.profile) - getSize(then.profile)) * then.profile.clusters < 1;
  if (!second && first.rows.length === today.length && pairs.every(isSameRow)) {
    const toGrowth = ({clusters}: ClusterProfile, target: number) => (target === clusters ? {percent: 0} : {target});
    return {
      settings: {to: first.clusters, targetDate: first.date},
      growth: new Map(pairs.map(([now, then]) => [now.profile, toGrowth(now.profile, then.profile.clusters)]))
    };
  }

  const {to, growthPercent} = scenarioFields;
  const milestones = chosen.map((target) => ({date: target.date, ...countOf(target)}));
  return {
    settings: {mode: "milestones", milestones, to: to.default, growthPercent: growthPercent.default},
    growth: new Map()
  };
}
