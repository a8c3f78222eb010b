// Reads the files that a user supplies for a health check, and checks their measurements against a plan.

import {getErrorMessage} from "../../lib/common/text/parse.js";
import {formatMessage} from "../../lib/inputs/catalog/messages.js";
import type {Catalog} from "../../lib/inputs/catalog/tables.js";
import type {ScenarioInput} from "../../lib/inputs/scenario/fields.js";
import {parseScenarioFile} from "../../lib/inputs/scenario/file.js";
import type {BomPlan} from "../../lib/model/plan/bom-plan.js";
import {compareMeasurementsWithPlan, type MeasuredVsPlannedOptions} from "./compare.js";
import {checkFioAgainstTargets, type FioResult, parseFioResults} from "./fio.js";
import {type ParsedKubernetesObjectList, parseKubernetesObjectLists, sumKubernetesObjectsByKind} from "./objects.js";
import {type PrometheusResultsByQuery, parsePrometheusResults} from "./prometheus.js";
import type {ManagementClusterSnapshot} from "./snapshot.js";
import {
  buildSnapshotHistory,
  type NamedTextFile,
  parseSnapshotFile,
  type SnapshotWithFileName
} from "./snapshot-history.js";
import type {HealthCheckDefinitions} from "./tables.js";
import type {HealthCheckResults} from "./verdict.js";

/** The measurements of a running management cluster. A field is `undefined` if that kind of file was not supplied. */
export interface HealthCheckMeasurements {
  /** The newest snapshot of the management cluster. */
  readonly snapshot?: ManagementClusterSnapshot | undefined;
  readonly fio?: readonly FioResult[] | undefined;
  readonly answers?: readonly PrometheusResultsByQuery[] | undefined;
  readonly lists?: readonly ParsedKubernetesObjectList[] | undefined;
}

/** The parsed contents of all files that were supplied for a health check. */
export interface ParsedHealthCheckFiles extends Required<HealthCheckMeasurements> {
  /** The snapshots of the management cluster, oldest first. */
  readonly snapshots: SnapshotWithFileName[];
  /** The scenario that the cluster was deployed from, or `undefined` if no plan or scenario file was supplied. */
  readonly baseline: ScenarioInput | undefined;
  /** Messages about files that could not be read or were ignored. Each message names its file. */
  readonly problems: string[];
}

/**
 * The format of a health check input file: cluster snapshots ("looks"), a Headroom plan or scenario ("plan"), disk
 * benchmarks ("fio"), Kubernetes object lists ("lists"), Prometheus results ("answers") or unrecognized ("foreign").
 */
type MeasurementFileKind = "looks" | "plan" | "fio" | "lists" | "answers" | "foreign";

/** Checks fio results against a BOM's disk targets, and a cluster's other measurements against today's load. */
export function runHealthCheck(
  {snapshot, fio, answers, lists}: HealthCheckMeasurements,
  bomPlan: BomPlan,
  context: MeasuredVsPlannedOptions
): HealthCheckResults {
  const queryResults = snapshot || answers ? [...(snapshot ? [snapshot.answers] : []), ...(answers ?? [])] : undefined;
  const list = lists && sumKubernetesObjectsByKind(lists);
  const read = {cluster: snapshot !== undefined, fio: fio?.length ?? 0, prometheus: answers?.length ?? 0};
  return {
    fio: fio && checkFioAgainstTargets(fio, bomPlan, context),
    measured:
      queryResults?.length || list
        ? compareMeasurementsWithPlan(bomPlan.today, queryResults ?? [], context, list, snapshot?.controllers)
        : undefined,
    read: {...read, objects: list?.lists ?? 0, repeatedObjects: list?.repeated ?? 0}
  };
}

/**
 * Parses health check input files, detecting each format from its content. Errors are collected in `problems`, not
 * thrown.
 */
export function parseMeasurementFiles(
  files: readonly NamedTextFile[],
  tables: Pick<HealthCheckDefinitions, "queries" | "sentences">,
  catalog?: Catalog
): ParsedHealthCheckFiles {
  const problems: string[] = [];
  const read = <T>(kind: MeasurementFileKind, parse: (file: NamedTextFile) => readonly T[]) => {
    const parsed = files.flatMap((file) => {
      try {
        return detectMeasurementFileFormat(file) === kind ? parse(file) : [];
      } catch (error) {
        problems.push(`${file.name}: ${getErrorMessage(error)}`);
        return [];
      }
    });
    return parsed.length ? parsed : undefined;
  };

  const {snapshots, notes, mixed} = buildSnapshotHistory(read("looks", parseSnapshotFile) ?? [], tables);
  const unrecognized = read("foreign", ({name}) => [name]);
  if (unrecognized) problems.push(formatMessage(tables, "foreign", {foreign: unrecognized}));

  return {
    snapshots,
    snapshot: snapshots.at(-1),
    baseline: read("plan", ({text}) => [parseScenarioFile(text, catalog).input])?.at(-1),
    fio: read("fio", ({name, text}) => parseFioResults(text, files.length > 1 ? name : "")),
    lists: read("lists", ({text}) => parseKubernetesObjectLists(text)),
    answers: read("answers", ({name, text}) => parsePrometheusResults(text, tables.queries, name)),
    problems: [...problems, ...(mixed ? [formatMessage(tables, "looks/kept", {mixed})] : []), ...notes]
  };
}

export function detectMeasurementFileFormat({text}: NamedTextFile): MeasurementFileKind {
  if (/^\ufeff?\s*headroom-cluster /.test(text)) return "looks";
  if (/"schema":\s*"headroom[.](?:scenario|plan)\//.test(text)) return "plan";
  if (text.includes('"fio version"')) return "fio";
  if (/"apiVersion"|^\S+\/v\w+ \S+ |^objects \d/.test(text)) return "lists";
  return /^\s*[[{]|"status"|=> /.test(text) ? "answers" : "foreign";
}
