import {flatGroup, groups, sum} from "d3-array";
import type {Catalog} from "../../catalog/tables.js";
import type {Provider} from "../../catalog/vocabulary.js";
import {type Evaluated, evaluateAsNumbers} from "../../engine/value.js";
import type {ClusterLoad} from "../../sizing/base/context.js";
import {bytesOfKind, kindsOf, unitsOf} from "../../sizing/base/context.js";
import {formatCount} from "../../text/format.js";
import {isObject} from "../../text/parse.js";
import {type Answers, answersFrom} from "./prometheus.js";
import {type JsonDocument, readDocuments, textOf} from "./result-file.js";

/** The largest list that is read. An object takes about 100 bytes as the script writes it, and 15 kB as kubectl does. */
export const MOST_LIST_BYTES = 400_000_000;

const instead = "Create the list with headroom-objects.sh, which you can get from headroom verify --print kubectl";

interface ListedObject {
  readonly kind: string;
  readonly group: string;
  /** What no other object has, in whatever list it stands; "" where the list does not tell. */
  readonly id: string;
  /** As the API server stores it: without the blanks that kubectl adds. */
  readonly bytes: number;
  readonly isControlPlaneMachine: boolean;
}

export type ListedObjects = readonly ListedObject[];

const GROUP = "cluster.x-k8s.io";
const CONTROL_PLANE = `${GROUP}/control-plane`;

/**
 * Reads lists of Cluster API's objects, as of several namespaces or management clusters one after the other: those that
 * the script writes, and those of `kubectl get … --output json`.
 *
 * @throws Error with one line of what is wrong with the file and what to do instead
 */
export function readObjectLists(text: string): ListedObject[][] {
  const whole = textOf(text, MOST_LIST_BYTES, instead);
  return /^[[{]/.test(whole) || !WRITTEN.test(whole) ? listsOfKubectl(whole) : listsOfScript(whole);
}

/** How a list of the script begins, also where it has no object. */
const WRITTEN = /^(?:\S+\/v\w+ \S+ |objects \d|not listed: )/;
const OBJECT = /^(\S+)\/v\w+ (\S+) ([\w-]+) (\d+) ([01])$/;

function listsOfScript(text: string): ListedObject[][] {
  const lists: ListedObject[][] = [];
  let objects: ListedObject[] = [];
  for (const [index, written] of text.split(/\r\n?|\n/).entries()) {
    const line = written.trim();
    const [, group = "", kind = "", id = "", bytes, isControlPlane] = OBJECT.exec(line) ?? [];
    if (kind) {
      const isControlPlaneMachine = kind === "Machine" && isControlPlane === "1";
      objects.push({kind, group, id, bytes: Number(bytes), isControlPlaneMachine});
    } else if (line === `objects ${objects.length}`) {
      lists.push(objects);
      objects = [];
    } else if (line) throw new Error(`line ${index + 1} is invalid: ${JSON.stringify(line.slice(0, 60))}. ${instead}`);
  }
  if (objects.length)
    throw new Error(`the list is truncated after ${formatCount(objects.length, "objects")}. ${instead}`);
  if (lists.every((list) => !list.length)) throw new Error(EMPTY);
  return lists;
}

const EMPTY = "the list is empty. Query the management cluster as a user who can list Cluster API objects";

function listsOfKubectl(text: string): ListedObject[][] {
  const documents = readDocuments(text, {most: MOST_LIST_BYTES, instead, key: "apiVersion"});
  const lists = documents.flatMap(itemsOf);
  if (!lists.length) throw new Error(`not a list of Kubernetes objects. ${instead}`);
  const all = lists.flat();
  if (!all.length) throw new Error(EMPTY);
  const listed = lists.map((objects) => objects.filter((object) => groupOf(object).endsWith(GROUP)).map(listedObject));
  if (listed.every((list) => !list.length)) throw new Error(`${foreign(all)}. ${instead}`);
  return listed;
}

type Listed = Readonly<Record<string, unknown>>;

function itemsOf(document: JsonDocument): Listed[][] {
  const items = isObject(document) ? document.items : document; // `jq .items` leaves the list alone
  if (Array.isArray(items)) return [items.map(checkedObject)];
  if (!isObject(document)) return [];
  return typeof document.kind === "string" && typeof document.apiVersion === "string" ? [[document]] : [];
}

const KIND = /^[A-Z][A-Z\d]*[a-z][A-Za-z\d]*$/;

/** A kind that no API server has would be counted as one of its own, and be missing from its real one. */
function checkedObject(object: unknown, index: number): Listed {
  if (!isObject(object)) throw new Error(`items[${index}] must be an object`);
  if (typeof object.kind !== "string" || !KIND.test(object.kind))
    throw new Error(
      `items[${index}].kind must be a kind such as Machine, got ${JSON.stringify(object.kind) ?? "nothing"}`
    );
  return object;
}

function listedObject(object: Listed): ListedObject {
  const metadata = isObject(object.metadata) ? object.metadata : {};
  const {uid, namespace, name, creationTimestamp, labels} = metadata;
  const [kind, group] = [String(object.kind), groupOf(object)];
  const isNamed = typeof name === "string";
  return {
    kind,
    group,
    id: typeof uid === "string" ? uid : isNamed ? JSON.stringify([namespace, name, creationTimestamp]) : "",
    bytes: JSON.stringify(object).length,
    isControlPlaneMachine: kind === "Machine" && isObject(labels) && CONTROL_PLANE in labels
  };
}

function groupOf({apiVersion}: Listed): string {
  return String(apiVersion).split("/").at(-2) ?? "";
}

function foreign(objects: readonly Listed[]): string {
  const kind = String(objects[0]?.kind).slice(0, 40);
  return `the list has no Cluster API objects (found ${formatCount(objects.length, "objects")}, starting with kind ${kind})`;
}

export type ObjectList = ReturnType<typeof countObjects>;
type ListedKind = ObjectList["kinds"][number];

/** Counts and weighs the objects of lists, each once, the kind that takes most first. */
export function countObjects(lists: readonly ListedObjects[]) {
  const all = lists.flat();
  const objects = [
    ...new Map(all.map((one, index) => [one.id ? `${one.kind}.${one.group} ${one.id}` : index, one])).values()
  ];
  const kinds = flatGroup(
    objects,
    ({kind}) => kind,
    ({group}) => group
  ).map(([kind, group, alike]) => {
    return {kind, group, count: alike.length, bytes: sum(alike, ({bytes}) => bytes)};
  });
  return {
    lists: lists.length,
    /** Objects that stand in several lists, or several times in one; they count once. */
    repeated: all.length - objects.length,
    kinds: kinds.sort((a, b) => b.bytes - a.bytes),
    controlPlaneMachines: objects.filter(({isControlPlaneMachine}) => isControlPlaneMachine).length
  };
}

/** What a list of objects says to the queries that count them, so that both are held against a plan alike. */
export function answersOfList({kinds, controlPlaneMachines}: ObjectList): Answers {
  const count = (name: string) => kinds.find(({kind, group}) => kind === name && group === GROUP)?.count;
  const typed = ({kind, group, count}: ListedKind) => [`${kind.toLowerCase()}s.${group}`, count] as const;
  const layers = [GROUP, `infrastructure.${GROUP}`, `bootstrap.${GROUP}`]; // a list of all kinds has each of them
  const isWhole = layers.every((name) => kinds.some(({group}) => group === name));
  return answersFrom({
    clusters: count("Cluster"),
    machines: count("Machine"),
    "machine-deployments": count("MachineDeployment"),
    "control-plane-machines": count("Machine") && controlPlaneMachines,
    "capi-resources": isWhole ? sum(kinds, (kind) => kind.count) : undefined,
    "largest-type": [typed(kinds.reduce((most, kind) => (kind.count > most.count ? kind : most)))],
    provider: kinds.filter(({kind, group}) => group === layers[1] && kind.endsWith("Machine")).map(typed)
  });
}

/** What a management cluster stores, type by type, the largest first: which kind fills the database. */
export function storedByKind(load: Evaluated<ClusterLoad>, provider: Provider, catalog: Pick<Catalog, "objectKinds">) {
  const units = evaluateAsNumbers(() => unitsOf(load));
  const stored = kindsOf(catalog, provider).filter(({per}) => units[per] !== undefined);
  const countOf = ({count, per}: (typeof stored)[number]) => count * (units[per] ?? 0);
  const kinds = groups(stored, ({type}) => type).map(([type, rows]) => ({
    ...{type, customResource: rows.some(({customResource}) => customResource), count: sum(rows, countOf)},
    megabytes: sum(rows, (row) => (bytesOfKind(row) * (units[row.per] ?? 0)) / 1e6)
  }));
  return kinds.sort((a, b) => b.megabytes - a.megabytes);
}
