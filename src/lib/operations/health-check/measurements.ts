import {formatMessage} from "../../model/messages.js";
import type {Plan} from "../../plan/plan.js";
import {parseScenarioFile} from "../../scenario/file.js";
import {errorMessage} from "../../text/parse.js";
import type {OwnCluster} from "./cluster.js";
import {type Against, measuredAgainst} from "./compare.js";
import {checkFio, type FioResult, readFio} from "./fio.js";
import {readLooks, seriesOf, type TextFile} from "./looks.js";
import {countObjects, type ListedObjects, readObjectLists} from "./objects.js";
import {type Answers, readPrometheus} from "./prometheus.js";
import type {VerifyTables} from "./tables.js";
import type {Results} from "./verdict.js";

/** What was measured of a real management cluster; undefined is what nobody measured. */
export interface Measurements {
  readonly own?: OwnCluster | undefined;
  readonly fio?: readonly FioResult[] | undefined;
  readonly answers?: readonly Answers[] | undefined;
  readonly lists?: readonly ListedObjects[] | undefined;
}

export function resultsOf({own, fio, answers, lists}: Measurements, plan: Plan, against: Against): Results {
  const all = own || answers ? [...(own ? [own.answers] : []), ...(answers ?? [])] : undefined;
  const list = lists && countObjects(lists);
  const read = {cluster: own !== undefined, fio: fio?.length ?? 0, prometheus: answers?.length ?? 0};
  return {
    fio: fio && checkFio(fio, plan, against),
    measured: all?.length || list ? measuredAgainst(plan, all ?? [], against, list) : undefined,
    read: {...read, objects: list?.lists ?? 0, repeatedObjects: list?.repeated ?? 0}
  };
}

/** Reads files of any kind by what is in them; a problem names its file. Of the looks at a cluster `own` is the newest. */
export function readMeasurements(files: readonly TextFile[], tables: Pick<VerifyTables, "queries" | "sentences">) {
  const problems: string[] = [];
  const read = <T>(kind: ReturnType<typeof kindOf>, parse: (file: TextFile) => readonly T[]) => {
    const all = files.flatMap((file) => {
      try {
        return kindOf(file) === kind ? parse(file) : [];
      } catch (error) {
        problems.push(`${file.name}: ${errorMessage(error)}`);
        return [];
      }
    });
    return all.length ? all : undefined;
  };
  const {looks, notes, mixed} = seriesOf(read("looks", readLooks) ?? [], tables);
  const foreign = read("foreign", ({name}) => [name]);
  if (foreign) problems.push(formatMessage(tables, "foreign", {foreign}));
  return {
    ...{looks, own: looks.at(-1), madeBy: read("plan", ({text}) => [parseScenarioFile(text).input])?.at(-1)},
    fio: read("fio", ({name, text}) => readFio(text, files.length > 1 ? name : "")),
    lists: read("lists", ({text}) => readObjectLists(text)),
    answers: read("answers", ({name, text}) => readPrometheus(text, tables.queries, name)),
    problems: [...problems, ...(mixed ? [formatMessage(tables, "looks/kept", {mixed})] : []), ...notes]
  };
}

export function kindOf({text}: TextFile) {
  if (/^\ufeff?\s*headroom-cluster /.test(text)) return "looks";
  if (/"schema":\s*"headroom[.](?:scenario|plan)\//.test(text)) return "plan";
  if (text.includes('"fio version"')) return "fio";
  if (/"apiVersion"|^\S+\/v\w+ \S+ |^objects \d/.test(text)) return "lists";
  return /^\s*[[{]|"status"|=> /.test(text) ? "answers" : "foreign";
}
