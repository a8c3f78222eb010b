// Decides what each number in a fleet list counts: clusters, the nodes of one role, or all nodes.

import {least, sum} from "d3-array";
import {type Column, type ColumnSet, holdsCounts, isSumOf, rankColumns} from "./columns.js";
import {isForToday, TIMES} from "./dated-columns.js";
import {type Geography, isPlace} from "./geography.js";
import {
  isDetail,
  isEnvironment,
  isPlainCount,
  type Measure,
  namesIdentifier,
  namesNodes,
  readHeading,
  toSingular
} from "./headings.js";
import {recognizeProvider} from "./provider-names.js";

export const CONTROL_PLANE_FIELDS = ["controlPlaneMachines", "controlPlaneReplicas"] as const;
export const SIZE_FIELDS: readonly string[] = ["machines", "workers", "otherMachines", ...CONTROL_PLANE_FIELDS];

/** The units into which a cluster's nodes are divided. */
const CLUSTER_PART = /^(?:zone|az|availability|pool|nodepool|node|group|rack)$/;
/** Matches a control plane whose count does not say whether it is machines or pods. */
const REPLICAS = /^(?:cp|control planes?|control plane (?:count|replicas))$/;

/** Returns whether the name column shows that each row is one cluster, or a part of one. */
export function namesClusters(set: ColumnSet): boolean {
  const name = set.find("name");
  return name?.subject === "cluster" && !/\b(?:by|group)\b|clusters/.test(name.words);
}

/**
 * Maps the columns that count clusters and nodes.
 *
 * @param title The text above the header, which can say what a pivot table counts.
 */
export function assignCounts(set: ColumnSet, title: string, geography: Geography | undefined): void {
  assignPoolCounts(set);
  assignClusterCounts(set);
  assignRoles(set);
  assignTotalNodes(set);
  assignPivotCells(set, title, geography);
  assignUnits(set);
  set.assign("clusters", set.find("clusters") ? undefined : set.listNumbers().find(({words}) => words === "count"));
}

const holdsMachines = ({values}: Column): boolean => values.some((value) => value > 0);

/**
 * Lists the columns that count something at the time that is closest to today, best first. A plain heading such as
 * "Nodes" counts even above cells that are not numbers, so that those are reported.
 */
export function listCounting(set: ColumnSet, measure: Measure): Column[] {
  const about = set.listFree().filter((column) => column.measure === measure && column.time !== "bound");
  const numeric = about.filter(({isNumeric}) => isNumeric);
  // Without any number, a column about the control plane gives its type, and "Clusters" gives names unless another does.
  const namesRows = set.find("name") !== undefined;
  const hasNumber = ({values, filled, words}: Column) =>
    !filled.length || values.some((value) => value > 0) || (words === "clusters" && namesRows);
  const isPlain = (column: Column) =>
    measure === "machines" || measure === "workers"
      ? isPlainCount(column)
      : hasNumber(column) && (isPlainCount(column) || column.words === "clusters");
  const found = about.filter(
    (column) => column.isNumeric || (isPlain(column) && !numeric.some((other) => !other.qualifier))
  );

  // A column of zeros does not give the size of a cluster, if another column can.
  const isSize = measure === "machines" && !set.find("clusters");
  const hasRival = isSize && [...numeric, ...listBareCounts(set)].some(holdsMachines);
  const usable = found.filter((column) => !hasRival || !column.isNumeric || holdsMachines(column));

  const time = least(usable, (column) => TIMES.indexOf(column.time))?.time;
  return usable.filter((column) => column.time === time);
}

/** Finds the column that plainly counts all nodes. */
const findAllNodes = (set: ColumnSet): Column | undefined =>
  set.find("machines") ?? rankSizes(listCounting(set, "machines").filter(isPlainCount))[0];

/** Ranks the columns for one size. Beside a cluster count, a total more likely covers the row. */
const rankSizes = (columns: readonly Column[]): Column[] =>
  rankColumns(columns, holdsMachines, ({words, isTotal}) => Number(words === "machines") - Number(isTotal));

/** Maps the columns of an exported fleet table that describe a row's pools, its largest cluster and its region's share. */
function assignPoolCounts(set: ColumnSet): void {
  const free = set.listFree().filter(({isNumeric, filled}) => isNumeric || !filled.length);
  const pools = free.find(
    ({subject, words}) => subject === "pool" && /^(?:# )?(?:mds|(?:node|machine) \S+s)$/.test(words)
  );
  if (!set.find("machineDeployments", "nodePool")) set.assign("machineDeployments", pools);
  if (!set.find("largestWorkers"))
    set.assign(
      "largestWorkers",
      free.find(({measure, words}) => measure === "workers" && words.endsWith("largest cluster"))
    );
  if (set.find("largestWorkers") && !set.find("share"))
    set.assign(
      "share",
      free.find(({words}) => words === "region share")
    );
}

function assignClusterCounts(set: ColumnSet): void {
  if (set.find("clusters")) return;
  const found = listCounting(set, "clusters").filter(
    (column) => !/\b(?:management|mgmt|hub)\b/.test(column.words) && column.words !== "cluster name"
  );
  const total = found.find((column) => column.isTotal || !column.qualifier);
  const parts = found.filter((column) => column !== total);
  const isSplit = !total || isSumOf(total, parts) || parts.every(({qualifier}) => !qualifier && !total.isTotal);
  const usesTotal = total && parts.length > 0 && isSumOf(total, parts);
  set.assign("clusters", ...(usesTotal ? parts : isSplit ? found : [total]));

  // "Nodes per store" beside "Nodes per cluster" shows that the stores are further clusters.
  const sizes = [...listCounting(set, "machines"), ...listCounting(set, "workers")];
  const isOwnUnit = ({per}: Column) => per !== undefined && per !== "cluster" && !CLUSTER_PART.test(per);
  if (found.length && found.every(({per}) => !per) && sizes.some(({per}) => per === "cluster"))
    set.assign("clusters", ...sizes.filter(isOwnUnit).map(({per}) => findCounting(set, per)));
}

/** Maps the control plane, the workers and any further role. */
function assignRoles(set: ColumnSet): void {
  const isPivot = set.list("clusters").length > 1;
  const choose = (found: readonly Column[]) => (isPivot && found.length > 1 ? found : found.slice(0, 1));
  const perClusterFirst = (measure: Measure) => {
    const found = listCounting(set, measure);
    const perCluster = found.filter(({per}) => per);
    if (perCluster.length) return perCluster;
    const parts = found.filter((column) => isPlainCount(column) || !isSumOf(column, without(found, column)));
    return isPivot
      ? found.filter((column) => !isSumOf(column, without(found, column)))
      : rankColumns(parts, holdsMachines, isPlainCount);
  };

  if (!set.find(...CONTROL_PLANE_FIELDS))
    for (const column of choose(perClusterFirst("controlPlane")))
      set.assign(REPLICAS.test(column.words) && !isPivot ? "controlPlaneReplicas" : "controlPlaneMachines", column);
  // A list can give some control planes as machines, and others as replicas.
  if (set.list(...CONTROL_PLANE_FIELDS).length === 1 && !set.isFixed(set.find(...CONTROL_PLANE_FIELDS) as Column)) {
    const hasReplicas = Boolean(set.find("controlPlaneReplicas"));
    const other = listCounting(set, "controlPlane").find(
      (column) => isPlainCount(column) && !column.isTotal && REPLICAS.test(column.words) !== hasReplicas
    );
    set.assign(hasReplicas ? "controlPlaneMachines" : "controlPlaneReplicas", other);
  }

  if (!set.find("workers")) {
    const found = perClusterFirst("workers");
    const whole = found.filter(({qualifier}) => !qualifier);
    // A part of the workers, such as "GPU workers", does not replace the nodes.
    const isPart =
      !whole.length && found.length === 1 && findAllNodes(set) && !/agent|compute/.test(found[0]?.words ?? "");
    if (!isPart) set.assign("workers", ...choose(whole.length ? whole : found));
  }

  if (set.list("workers").length === 1) set.assign("otherMachines", ...findOtherRoles(set));
}

const without = (columns: readonly Column[], column: Column): Column[] => columns.filter((other) => other !== column);

/** Returns the columns whose nodes come on top of the control plane and the workers. */
function findOtherRoles(set: ColumnSet): Column[] {
  const workers = set.find("workers") as Column;
  const mapped = set.list("workers", "otherMachines", ...CONTROL_PLANE_FIELDS);
  const hasControlPlane = Boolean(set.find(...CONTROL_PLANE_FIELDS));
  const spare = set.listNumbers().filter(isForToday);

  const roles = spare.filter((column) => {
    if (/\bof which\b/.test(column.words)) return false;
    if (
      column.measure === "otherRole" ||
      (hasControlPlane && !column.isOtherQuantity && readHeading(`${column.words} nodes`).measure === "otherRole")
    )
      return true;
    if (!column.qualifier || column.isTotal) return false;
    if (column.measure === "workers") return Boolean(workers.qualifier);
    const exceedsWorkers = column.values.some((value, row) => value > (workers.values[row] ?? 0));
    return column.measure === "machines" && namesNodes(column) && (hasControlPlane || exceedsWorkers);
  });

  // A total shows which columns it includes, whatever their headings.
  const totals = [...set.list("machines"), ...spare.filter(({measure, qualifier}) => measure && !qualifier)];
  const counts = spare.filter((column) => holdsCounts(column) && !totals.includes(column));
  const options = [[], roles, ...counts.map((column) => [...without(roles, column), column]), counts];
  return options.find((others) => totals.some((total) => isSumOf(total, [...mapped, ...others]))) ?? roles;
}

/** Maps the column that counts all nodes, or the columns that do so together. */
function assignTotalNodes(set: ColumnSet): void {
  if (set.find("machines")) return;
  const all = listCounting(set, "machines");
  const found = all.some(namesNodes) ? all.filter((column) => namesNodes(column) || column.isTotal) : all;
  const counts = set.list("clusters");

  if (set.find("workers", "otherMachines")) {
    set.assign("machines", findAllNodes(set));
    return;
  }

  const parts = found.filter(({qualifier}) => qualifier);
  const whole = found.filter(({qualifier}) => !qualifier);
  const isPaired = (columns: readonly Column[]) => counts.length > 1 && columns.length === counts.length;
  const paired = [parts.filter(({per}) => per), parts, whole].find(isPaired);
  if (paired) set.assign("machines", ...paired);
  // A mean can be rounded, so a total is more exact.
  else if (whole.length)
    set.assign(
      "machines",
      findAllNodes(set) ??
        whole.find((column) => isExactTotal(column, whole, counts)) ??
        whole.find(({per}) => per) ??
        rankSizes(whole)[0]
    );
  // Beside a control plane, or without a cluster's name, the kinds of node could also be workers or further clusters.
  else if (
    parts.length === 1 ||
    (parts.every(namesNodes) &&
      !set.find(...CONTROL_PLANE_FIELDS) &&
      (counts.length || namesClusters(set) || !parts.some(({qualifier}) => isEnvironment(qualifier))))
  ) {
    set.assign("machines", parts[0]);
    set.assign("otherMachines", ...parts.slice(1));
  }

  // A column that is named for a provider, such as "Bare metal" beside "VMs", counts the machines on it.
  const size = set.find("machines");
  if (!counts.length && namesClusters(set) && !(size && isPlainCount(size))) {
    const [first, ...rest] = listBareCounts(set).filter(({heading}) => recognizeProvider(heading));
    set.assign(size ? "otherMachines" : "machines", first);
    set.assign("otherMachines", ...rest);
  }
}

function isExactTotal(column: Column, rivals: readonly Column[], counts: readonly Column[]): boolean {
  return (
    counts.length === 1 &&
    rivals.some((mean) => mean.per === "cluster" && !column.per && isProductOf(column, mean, counts))
  );
}

/** Returns whether a column equals a size per cluster times the clusters in every row, apart from rounding. */
export const isProductOf = (total: Column, size: Pick<Column, "values">, counts: readonly Column[]): boolean =>
  total.values.every((value, row) => {
    const clusters = sum(counts, ({values}) => values[row]);
    return Math.abs(value - clusters * (size.values[row] ?? 0)) <= clusters / 2;
  });

/** Lists the spare columns of small whole numbers whose headings name nothing that is counted. */
function listBareCounts(set: ColumnSet): Column[] {
  const bare = set.listNumbers().filter((column) => holdsCounts(column) && !column.isOtherQuantity && !column.isTotal);
  return bare.filter(
    ({measure, subject, time}) =>
      (!measure || measure === "amount" || measure === "sites") && !isDetail({subject}) && time !== "bound"
  );
}

/** Maps columns such as "Prod" and "Dev", if the title, the first heading or a total says what they count. */
function assignPivotCells(set: ColumnSet, title: string, geography: Geography | undefined): void {
  const cells = listBareCounts(set).filter(({measure}) => !measure);
  if (set.find("clusters") || cells.length < 2) return;

  const size = set.find("machines", "workers");
  if (size) {
    const parts = cells.filter(({heading}) => isEnvironment(heading) || (geography && isPlace(heading, geography)));
    const isSummed = set.listNumbers().some((total) => isSumOf(total, cells));
    if (size.per === "cluster" && !namesClusters(set)) set.assign("clusters", ...(isSummed ? cells : parts));
    return;
  }

  const captions = [set.all[0]?.isNumeric ? "" : (set.all[0]?.heading ?? ""), title].map(readHeading);
  if (
    captions.some(
      (caption) => namesNodes(caption) || caption.measure === "workers" || caption.words.includes("machines")
    )
  ) {
    set.assign("machines", cells[0]);
    set.assign(namesClusters(set) ? "otherMachines" : "machines", ...cells);
  } else if (
    !namesClusters(set) &&
    captions.some(({words}) => /\bclusters\b|count of cluster|cluster count/.test(words))
  )
    set.assign("clusters", ...cells);
}

/** Returns the region that each count of a pivot table stands for. It is empty unless the regions run across the page. */
export function findRegionHeadings(
  set: ColumnSet,
  title: string,
  geography: Geography | undefined
): Map<Column, string> {
  const counts = set.find("clusters") ? set.list("clusters") : set.list("machines");
  const names = counts.map(({heading}) => heading.replace(/\s*\b(?:clusters?|nodes)\b\s*/i, ""));
  const places = names.filter((name) => geography && isPlace(name, geography));
  const saysPlaces =
    title
      .split(/\b(?:by|per|and) /i)
      .slice(1)
      .some((text) => ["site", "region"].includes(readHeading(text).subject ?? "")) && !names.some(isEnvironment);
  const isAcross = counts.length > 1 && !set.find("region") && (saysPlaces || 2 * places.length >= names.length);
  return new Map(isAcross ? counts.map((column, position) => [column, names[position] ?? ""]) : []);
}

/** Finds the column that counts the unit of another heading, as "Stores" does for "Nodes per store". */
function findCounting(set: ColumnSet, unit = ""): Column | undefined {
  return set.listNumbers().find((column) => {
    const isCount = column.words !== unit && !column.isOtherQuantity && column.time !== "other";
    const isPossible = CLUSTER_PART.test(unit) || (isCount && !namesIdentifier(column));
    return isPossible && !column.per && column.words.split(" ").map(toSingular).includes(unit);
  });
}

/** Maps the columns by which a count or a size is multiplied. */
function assignUnits(set: ColumnSet): void {
  const count = set.find("clusters");
  const size = set.find("workers", "machines");
  const isPerPart = size?.per !== undefined && CLUSTER_PART.test(size.per);
  if (isPerPart && !set.find("zones")) set.assign("zones", findCounting(set, size.per));
  if (count) {
    const amount = count.per
      ? listCounting(set, "amount").find(({qualifier, isTotal}) => !qualifier && !isTotal)
      : undefined;
    if (count.per && !set.find("sites"))
      set.assign("sites", findCounting(set, count.per) ?? listCounting(set, "sites")[0] ?? amount);
    return;
  }

  const counted = isPerPart ? undefined : findCounting(set, size?.per);
  set.assign("clusters", counted);
  if (counted || !size || (namesClusters(set) && !/\beach\b/.test(size.words))) return;

  // A size "each" needs something to multiply. Beside a name, a plain size is that of one cluster.
  const bare = listBareCounts(set).filter(isForToday);
  const plurals = bare.filter(({words}) => /s$|\bcount$|^(?:#|no|number|anzahl)\b./.test(words));
  const isEach =
    size.per === "cluster" && !/\b(?:avg|average|mean)$|^(?:avg|average|mean) nodes$/.test(size.heading.toLowerCase());
  const isKind = !set.find("name") || size.per !== undefined;
  const candidates = [
    bare.filter(({measure, words}) => measure === "amount" && !/size|capacity|replicas|desired|current/.test(words)),
    isKind ? plurals.filter(({measure}) => measure === "sites") : [],
    isEach ? plurals : []
  ];
  set.assign("clusters", candidates.find(({length}) => length === 1)?.[0]);
}

/** Returns the column by which a size is multiplied, such as "Zones" for "Nodes per zone". */
export function findPartCount(size: Column, set: ColumnSet): Column | undefined {
  if (!size.per || !CLUSTER_PART.test(size.per)) return undefined;
  return set.find("zones") ?? (/pool|node|group/.test(size.per) ? set.find("machineDeployments") : undefined);
}

/** Lists the sizes of a cluster count. In a pivot table, each count has the one that is named like it, or in its place. */
export function listOwnSizes(count: Column, set: ColumnSet): Column[] {
  const counts = set.list("clusters");
  const pick = (family: readonly Column[]) => {
    if (family.length < 2 || counts.length < 2) return family;
    const [byUnit, rival] = family.filter(({per = ""}) => count.words.split(" ").map(toSingular).includes(per));
    return (
      family.find(({qualifier}) => qualifier && qualifier === count.qualifier) ??
      (rival ? undefined : byUnit) ??
      family[counts.indexOf(count)] ??
      []
    );
  };
  const families = [set.list(...CONTROL_PLANE_FIELDS), set.list("workers"), set.list("machines")];
  return [...families.flatMap(pick), ...set.list("otherMachines")];
}
