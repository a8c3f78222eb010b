import type {Query} from "../catalog/operations-schemas.js";
import type {Plan} from "../plan/plan.js";
import {messageOf} from "../text/parse.js";
import {type OwnCluster, readCluster} from "./cluster.js";
import {type Against, measuredBy} from "./compare.js";
import {checkFio, type FioResult, readFio} from "./fio.js";
import {countObjects, type ListedObjects, readObjectLists} from "./objects.js";
import {type Answers, readPrometheus} from "./prometheus.js";
import type {Results} from "./verdict.js";

/** What was measured of a real management cluster; undefined is what nobody measured. */
export interface Measurements {
  readonly own?: OwnCluster | undefined;
  readonly fio?: readonly FioResult[] | undefined;
  readonly answers?: readonly Answers[] | undefined;
  readonly lists?: readonly ListedObjects[] | undefined;
}

/** Holds everything that was measured against a plan. */
export function resultsOf({own, fio, answers, lists}: Measurements, plan: Plan, against: Against): Results {
  const all = own || answers ? [...(own ? [own.answers] : []), ...(answers ?? [])] : undefined;
  const list = lists && countObjects(lists);
  const read = {cluster: own !== undefined, fio: fio?.length ?? 0, prometheus: answers?.length ?? 0};
  return {
    fio: fio && checkFio(fio, plan, against),
    measured: measuredBy({answers: all, list}, plan, against),
    read: {...read, objects: list?.lists ?? 0, repeatedObjects: list?.repeated ?? 0}
  };
}

/** Reads files of any kind by what is in them; a problem names its file. */
export function readMeasurements(
  files: readonly {readonly name: string; readonly text: string}[],
  queries: readonly Query[]
): Measurements & {readonly problems: readonly string[]} {
  const problems: string[] = [];
  const found: {own?: OwnCluster; fio: FioResult[]; answers: Answers[]; lists: ListedObjects[]} = {
    fio: [],
    answers: [],
    lists: []
  };
  for (const {name, text} of files)
    try {
      if (/^\ufeff?\s*headroom-cluster /.test(text)) found.own = readCluster(text);
      else if (text.includes('"fio version"')) found.fio.push(...readFio(text, files.length > 1 ? name : ""));
      else if (/"apiVersion"|^\S+\/v\w+ \S+ |^objects \d/.test(text)) found.lists.push(...readObjectLists(text));
      else found.answers.push(...readPrometheus(text, queries, name));
    } catch (error) {
      problems.push(`${name} ${messageOf(error)}`);
    }
  const some = <T>(all: readonly T[]) => (all.length ? all : undefined);
  const {own, fio, answers, lists} = found;
  return {own, fio: some(fio), answers: some(answers), lists: some(lists), problems};
}
