import {providerWords, unknownProvider} from "../../catalog/vocabulary.js";
import {formatMessage} from "../../model/messages.js";
import type {Plan} from "../../plan/plan.js";
import {type FieldKey, fields, type ScenarioInput} from "../../scenario/fields.js";
import {checkField} from "../../scenario/parse.js";
import {scenarioProblem} from "../../scenario/scenario.js";
import {type Limit, limitUsed} from "../../sizing/base/limits.js";
import {targetValue} from "../../sizing/demand/targets.js";
import {formatQuantity, formatShort} from "../../text/format.js";
import type {MeasuredAgainst} from "./compare.js";
import type {CheckedFio} from "./fio.js";
import {type CheckedValue, failedChecks, type MeasuredValue, measured} from "./limits.js";
import type {VerifyTexts} from "./tables.js";

export interface Results {
  readonly fio?: CheckedFio | undefined;
  readonly measured?: MeasuredAgainst | undefined;
  readonly read?: Readings | undefined;
}

interface Readings {
  /** Whether there is a file of headroom-cluster.sh. */
  readonly cluster: boolean;
  readonly fio: number;
  readonly prometheus: number;
  readonly objects: number;
  /** Objects that were listed more than once, and count once. */
  readonly repeatedObjects: number;
}

export function readSentence(read: Readings, texts: VerifyTexts): string {
  const {cluster, fio, prometheus, objects} = read;
  if (!cluster && !fio && !prometheus && !objects) return "";
  return formatMessage(texts, "read", {...read, isSeveral: fio > 1 || prometheus > 1});
}

/** What the results miss: targets, and hard limits that are over; in words, none where all is kept. */
export function failures({fio, measured}: Results, texts: VerifyTexts): string[] {
  const targets = failedChecks([...(fio?.rows ?? []), ...besideLimits(measured?.targets, measured)]);
  const over = hardLimits({measured}).filter(({status}) => status === "over");
  return [...targets.map((target) => missWords(target, texts)), ...over.map(limitUsed)];
}

/** The size of etcd is a limit, a target and a place to stop: where it is over, the limit alone says so. */
function besideLimits(rows: readonly CheckedValue[] = [], measured: Results["measured"]) {
  const isOver = measured?.limits.some(({id, status}) => id === "etcd-db" && status === "over");
  return rows.filter(({id}) => !isOver || (id !== "quota-alarm" && id !== "etcd-database"));
}

export function verdict(plan: Plan, results: Results, texts: VerifyTexts): string {
  if (!results.fio && !results.measured) return goals(plan, texts);
  const missed = failures(results, texts).join("; ");
  const beyond = beyondAdvice(results, texts);
  const [targets, open] = decided(results);
  const hard = hardLimits(results).length;
  const isHeld = missed || targets || hard;
  if (!isHeld) return beyond || compared(results, texts);
  const held = missed ? formatMessage(texts, "missed", {missed}) : formatMessage(texts, "met", {targets, hard, open});
  return [held, beyond].filter(Boolean).join(" ");
}

/** Whether nothing was held against the plan, as when every answer is an error or empty. */
export function isUnchecked(results: Results): boolean {
  const {limits = [], kinds = [], checks = []} = results.measured ?? {};
  return !decided(results)[0] && !limits.length && !kinds.length && !checks.some(isMeasured);
}

/** What is over and does not fail the plan: what somebody advises, one's own cap, or where to stop while a fleet grows. */
function beyondAdvice({measured}: Results, texts: VerifyTexts): string {
  const over = (measured?.limits ?? []).filter((limit) => limit.class !== "hard" && limit.status === "over");
  const missed = new Set(failedChecks(measured?.targets ?? []).map(({id}) => id));
  const told = (measured?.values ?? []).filter(({query}) => missed.has(query.target) || missed.has(query.id));
  const stops = besideLimits(measured?.checks, measured).filter(
    ({id, status, isTolerated}) => status === "fail" && !isTolerated && !told.some(({query}) => query.check === id)
  );
  const beyond = [...over.map(limitUsed), ...stops.map((stop) => missWords(stop, texts))].join("; ");
  return beyond && formatMessage(texts, "beyond", {beyond});
}

function hardLimits({measured}: Results): readonly Limit[] {
  return (measured?.limits ?? []).filter((limit) => limit.class === "hard");
}

function decided({fio, measured}: Results): readonly [number, number] {
  const rows = [...(fio?.rows ?? []), ...(measured?.targets ?? [])].filter(({decides}) => decides);
  const open = rows.filter(({status}) => status === "not measured").length;
  return [rows.length - open, open];
}

const isMeasured = ({status}: CheckedValue) => status !== "not measured";

/** What is left to say of results without a target: whether they are what the model expects, or within their bounds. */
function compared({measured}: Results, texts: VerifyTexts): string {
  const figures = (measured?.demand ?? []).filter(({place}) => place !== null);
  const bounds = (measured?.checks ?? []).filter(isMeasured).length;
  const inside = figures.filter(({place}) => place === "inside").length;
  const id = figures.length ? "expected" : bounds ? "bounds" : "nothing";
  return formatMessage(texts, id, {bounds, inside, figures: figures.length});
}

function goals({targets}: Plan, texts: VerifyTexts): string {
  const [fsync, sequential, iops] = (["fsync-p99", "sequential-iops", "iops"] as const).map((metric) =>
    targetValue(targets, metric)
  );
  return formatMessage(texts, "goals", {fsync, sequential, iops});
}

function missWords({label, measured, target, unit, atLeast}: CheckedValue, texts: VerifyTexts): string {
  const withUnit = (value: number): string => formatQuantity(value, unit, formatShort);
  return formatMessage(texts, "miss", {
    label,
    atLeast,
    measured: withUnit(measured ?? Number.NaN),
    target: withUnit(target)
  });
}

/** The inputs of a scenario as they were measured: the fleet is then the one management cluster that was. */
export function asInputs(
  values: readonly MeasuredValue[],
  {scenario, management}: Plan,
  input: ScenarioInput
): ScenarioInput {
  const [clusters, machines] = [measured(values, "clusters"), measured(values, "machines")];
  const found = foundFields(values);
  if (clusters === null || (machines !== null && machines < clusters)) found.delete("machines");
  const single = found.has("clusters") && (management.clusters > 1 || scenario.classes.length > 0);
  const read = [...found].flatMap(([key, value]) => {
    const checked = checkField(fields[key], value);
    return "value" in checked ? [[key, checked.value]] : [];
  });
  const alone: ScenarioInput = single ? {managementClusters: 1, layout: "single", classes: []} : {};
  const {providerVersion, ...kept} = input;
  const same = !found.has("provider") || found.get("provider") === scenario.provider;
  const own = same && providerVersion !== undefined ? {providerVersion} : {}; // a version is one of its provider
  const next: ScenarioInput = {...kept, ...own, ...alone, ...Object.fromEntries(read)};
  return scenarioProblem(next) ? input : next;
}

/** Fields with what was measured for them, each in the steps that the field takes; some are for each cluster. */
function foundFields(values: readonly MeasuredValue[]): Map<FieldKey, unknown> {
  const clusters = measured(values, "clusters") || Number.NaN;
  const found = new Map<FieldKey, unknown>();
  for (const {query, value, of} of values) {
    const key = query.input as FieldKey;
    if (!query.input || value === null) continue;
    const each = key === "machineDeployments" || key === "controlPlaneMachines" ? value / clusters : value;
    found.set(key, key === "provider" ? providerOf(of) : rounded(key, each));
    if (key === "seriesPerCluster") found.set("centraliseMetrics", true);
  }
  return found;
}

/** Whole where the field is, the nearest of its values where it has few, and of two digits behind the point elsewhere. */
function rounded(key: FieldKey, value: number): unknown {
  const field = fields[key];
  if (field.type !== "number" || !Number.isFinite(value)) return undefined;
  const among = "among" in field ? field.among : undefined;
  if (among) return [...among].sort((a, b) => Math.abs(a - value) - Math.abs(b - value))[0];
  return field.whole ? Math.round(value) : Number(value.toFixed(2));
}

/** nutanixmachines is of the provider nutanix; machines that no provider here has are those of another. */
function providerOf(type: string): unknown {
  const [, word] = /^(\w+?)(?:aso|virtual)?(?:managed)?(?:machinepool|baremetal)?machine(?:pool)?s\b/.exec(type) ?? [];
  return word && (providerWords.get(word) ?? unknownProvider);
}
