// Parses lists of Cluster API objects, and totals their counts and sizes by kind.

import {flatGroup, groups, sum} from "d3-array";
import {evaluateAsNumbers, type ModelValuesAsNumbers} from "../../lib/common/engine/value.js";
import {formatCount} from "../../lib/common/text/format.js";
import {findNestedObjects, isObject} from "../../lib/common/text/parse.js";
import type {Catalog} from "../../lib/inputs/catalog/tables.js";
import type {InfrastructureProviderId} from "../../lib/inputs/catalog/vocabulary.js";
import type {ManagedMachineCountsByRole} from "../../lib/model/base/context.js";
import {
  computeEtcdFootprintBytes,
  getCountsByScalingUnit,
  listProviderObjectKinds
} from "../../lib/model/base/context.js";
import {convertValuesToPrometheusResults, type PrometheusResultsByQuery} from "./prometheus.js";
import {type JsonObjectOrArray, parseJsonDocuments, trimAndValidateToolOutput} from "./result-file.js";

/**
 * The maximum size of a file that lists Kubernetes objects. One object takes about 100 bytes in the output of
 * headroom-objects.sh, and about 15 kB in kubectl's JSON.
 */
export const MAX_OBJECT_LIST_BYTES = 400_000_000;

const FIX_HINT = "Create the list with headroom-objects.sh, which you can get from headroom verify --print kubectl";

interface ListedObject {
  readonly kind: string;
  readonly group: string;
  /**
   * The object's UID, or else its namespace, name and creation time. It is used to detect duplicates, and is "" if
   * unknown.
   */
  readonly id: string;
  /** The stored size of the object, without the whitespace that kubectl adds. */
  readonly bytes: number;
  readonly isControlPlaneMachine: boolean;
}

/** The Kubernetes objects in one list from headroom-objects.sh or kubectl. */
export type ParsedKubernetesObjectList = readonly ListedObject[];

const GROUP = "cluster.x-k8s.io";
const CONTROL_PLANE = `${GROUP}/control-plane`;

/**
 * Parses one or more concatenated object lists from headroom-objects.sh or `kubectl get … --output json`.
 *
 * @throws Error with a one-line description of the problem and how to fix it
 */
export function parseKubernetesObjectLists(text: string): ListedObject[][] {
  const content = trimAndValidateToolOutput(text, MAX_OBJECT_LIST_BYTES, FIX_HINT);
  return /^[[{]/.test(content) || !SCRIPT_LIST_START.test(content)
    ? parseKubectlLists(content)
    : parseScriptLists(content);
}

/** Matches the start of a list from headroom-objects.sh, including an empty one. */
const SCRIPT_LIST_START = /^(?:\S+\/v\w+ \S+ |objects \d|not listed: )/;
const OBJECT_LINE = /^(\S+)\/v\w+ (\S+) ([\w-]+) (\d+) ([01])$/;

function parseScriptLists(text: string): ListedObject[][] {
  const lists: ListedObject[][] = [];
  let objects: ListedObject[] = [];
  for (const [index, rawLine] of text.split(/\r\n?|\n/).entries()) {
    const line = rawLine.trim();
    const [, group = "", kind = "", id = "", bytes, isControlPlane] = OBJECT_LINE.exec(line) ?? [];
    if (kind) {
      const isControlPlaneMachine = kind === "Machine" && isControlPlane === "1";
      objects.push({kind, group, id, bytes: Number(bytes), isControlPlaneMachine});
    } else if (line === `objects ${objects.length}`) {
      lists.push(objects);
      objects = [];
    } else if (line) throw new Error(`line ${index + 1} is invalid: ${JSON.stringify(line.slice(0, 60))}. ${FIX_HINT}`);
  }

  if (objects.length)
    throw new Error(`the list is truncated after ${formatCount(objects.length, "objects")}. ${FIX_HINT}`);
  if (lists.every((list) => !list.length)) throw new Error(EMPTY_LIST_MESSAGE);
  return lists;
}

const EMPTY_LIST_MESSAGE = "the list is empty. Query the management cluster as a user who can list Cluster API objects";

function parseKubectlLists(text: string): ListedObject[][] {
  const documents = parseJsonDocuments(text, {maxBytes: MAX_OBJECT_LIST_BYTES, hint: FIX_HINT, key: "apiVersion"});
  const lists = documents.flatMap(extractItems);
  if (!lists.length) throw new Error(`not a list of Kubernetes objects. ${FIX_HINT}`);
  const all = lists.flat();
  if (!all.length) throw new Error(EMPTY_LIST_MESSAGE);

  const listed = lists.map((objects) =>
    objects.filter((object) => getApiGroup(object).endsWith(GROUP)).map(toListedObject)
  );
  if (listed.every((list) => !list.length)) throw new Error(`${describeUnrelatedList(all)}. ${FIX_HINT}`);
  return listed;
}

type RawObject = Readonly<Record<string, unknown>>;

function extractItems(document: JsonObjectOrArray): RawObject[][] {
  // The output of `jq .items` is a bare array.
  const items = isObject(document) ? document.items : document;
  if (Array.isArray(items)) return [items.map(validateObject)];
  if (!isObject(document)) return [];
  if (typeof document.kind === "string" && typeof document.apiVersion === "string") return [[document]];
  return findNestedObjects(document, (list) => Array.isArray(list.items) && "apiVersion" in list).flatMap(extractItems);
}

const KIND = /^[A-Z][A-Z\d]*[a-z][A-Za-z\d]*$/;

/** Validates an object's kind, because a malformed kind would be counted separately from the real one. */
function validateObject(object: unknown, index: number): RawObject {
  if (!isObject(object)) throw new Error(`items[${index}] must be an object`);
  if (typeof object.kind !== "string" || !KIND.test(object.kind))
    throw new Error(
      `items[${index}].kind must be a kind such as Machine, got ${JSON.stringify(object.kind) ?? "nothing"}`
    );
  return object;
}

function toListedObject(object: RawObject): ListedObject {
  const metadata = isObject(object.metadata) ? object.metadata : {};
  const {uid, namespace, name, creationTimestamp, labels} = metadata;
  const kind = String(object.kind);
  const group = getApiGroup(object);
  const isNamed = typeof name === "string";
  return {
    kind,
    group,
    id: typeof uid === "string" ? uid : isNamed ? JSON.stringify([namespace, name, creationTimestamp]) : "",
    bytes: JSON.stringify(object).length,
    isControlPlaneMachine: kind === "Machine" && isObject(labels) && CONTROL_PLANE in labels
  };
}

function getApiGroup({apiVersion}: RawObject): string {
  return String(apiVersion).split("/").at(-2) ?? "";
}

function describeUnrelatedList(objects: readonly RawObject[]): string {
  const kind = String(objects[0]?.kind).slice(0, 40);
  return `the list has no Cluster API objects (found ${formatCount(objects.length, "objects")}, starting with kind ${kind})`;
}

/** The number and total size of the listed objects of one kind. */
interface ListedKind {
  kind: string;
  group: string;
  count: number;
  bytes: number;
}

/** The totals of one or more lists of Cluster API objects. */
export interface KubernetesObjectTotalsByKind {
  /** The number of Kubernetes object lists, such as `kubectl get` outputs, that the totals cover. */
  lists: number;
  /** The number of duplicate entries, which are excluded from the totals. */
  repeated: number;
  /** The totals for each kind, ordered by size with the largest first. */
  kinds: ListedKind[];
  controlPlaneMachines: number;
}

/** Totals the count and size of the objects in several lists by kind, counting each object once. */
export function sumKubernetesObjectsByKind(lists: readonly ParsedKubernetesObjectList[]): KubernetesObjectTotalsByKind {
  const all = lists.flat();
  const objects = [
    ...new Map(
      all.map((object, index) => [object.id ? `${object.kind}.${object.group} ${object.id}` : index, object])
    ).values()
  ];
  const kinds = flatGroup(
    objects,
    ({kind}) => kind,
    ({group}) => group
  ).map(([kind, group, members]) => {
    return {kind, group, count: members.length, bytes: sum(members, ({bytes}) => bytes)};
  });
  return {
    lists: lists.length,
    repeated: all.length - objects.length,
    kinds: kinds.sort((a, b) => b.bytes - a.bytes),
    controlPlaneMachines: objects.filter(({isControlPlaneMachine}) => isControlPlaneMachine).length
  };
}

/**
 * Converts object list totals to results of the equivalent Prometheus queries, so that both are checked in the same
 * way.
 */
export function convertObjectTotalsToPrometheusResults({
  kinds,
  controlPlaneMachines
}: KubernetesObjectTotalsByKind): PrometheusResultsByQuery {
  const count = (name: string) => kinds.find(({kind, group}) => kind === name && group === GROUP)?.count;
  const toTypeCount = ({kind, group, count}: ListedKind) => [`${kind.toLowerCase()}s.${group}`, count] as const;
  // A list is complete only if it has objects from each of these API groups.
  const layers = [GROUP, `infrastructure.${GROUP}`, `bootstrap.${GROUP}`];
  const isComplete = layers.every((name) => kinds.some(({group}) => group === name));
  return convertValuesToPrometheusResults({
    clusters: count("Cluster"),
    machines: count("Machine"),
    "machine-deployments": count("MachineDeployment"),
    "control-plane-machines": count("Machine") && controlPlaneMachines,
    "capi-resources": isComplete ? sum(kinds, (kind) => kind.count) : undefined,
    "largest-type": [toTypeCount(kinds.reduce((largest, kind) => (kind.count > largest.count ? kind : largest)))],
    provider: kinds.filter(({kind, group}) => group === layers[1] && kind.endsWith("Machine")).map(toTypeCount)
  });
}

/** The estimated number and total size of the objects of one kind in etcd. */
interface StoredKind {
  type: string;
  customResource: boolean;
  count: number;
  megabytes: number;
}

/** Estimates the count and size in MB of each kind in a management cluster's etcd, with the largest kind first. */
export function estimateEtcdStorageByKind(
  load: ModelValuesAsNumbers<ManagedMachineCountsByRole>,
  provider: InfrastructureProviderId,
  catalog: Pick<Catalog, "objectKinds">
): StoredKind[] {
  const units = evaluateAsNumbers(() => getCountsByScalingUnit(load));
  const stored = listProviderObjectKinds(catalog, provider).filter(({per}) => units[per] !== undefined);
  const countInstances = ({count, per}: (typeof stored)[number]) => count * (units[per] ?? 0);
  const kinds = groups(stored, ({type}) => type).map(([type, rows]) => ({
    type,
    customResource: rows.some(({customResource}) => customResource),
    count: sum(rows, countInstances),
    megabytes: sum(rows, (row) => (computeEtcdFootprintBytes(row) * (units[row.per] ?? 0)) / 1e6)
  }));
  return kinds.sort((a, b) => b.megabytes - a.megabytes);
}
