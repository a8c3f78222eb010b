import {sum} from "d3-array";
import {bookOf, type PriceBookId} from "../catalog/price-books.js";
import type {Catalog} from "../catalog/tables.js";
import {hasReached} from "../catalog/versions.js";
import {factsOf, type Provider} from "../catalog/vocabulary.js";
import {sizesIn} from "./field-kinds.js";
import {
  capiVersions,
  derivedChoices,
  type FieldKey,
  fieldKeys,
  fields,
  type Scenario,
  type ScenarioInput
} from "./fields.js";
import {sumOfClasses} from "./parse.js";

/** Machines of a fleet for which none are set: the guide's density times the clusters. */
export function defaultMachines(clusters: number, catalog: Catalog): number {
  const density = catalog.rules.find(({id}) => id === "machines-per-cluster");
  if (!density) throw new Error("rules.csv: machines-per-cluster is missing");
  return Math.min(fields.machines.max, clusters * density.value);
}

/**
 * Fills in the defaults. More clusters than machines raise the machines: each cluster has at least one. Where classes
 * are given, clusters and machines are their sums. Rules about regions that the fleet does not have do not count.
 */
export function completeScenario(given: ScenarioInput, catalog: Catalog): Scenario {
  const input = withKnownPlaces(withoutUnknownRegions(given));
  const complete = Object.assign(filled(input), choicesOf(input));
  if (input.classes?.length) return {...complete, ...sumOfClasses(input.classes)} as Scenario;
  const clusters = input.clusters ?? defaultClusters(input);
  const machines = Math.max(clusters, input.machines ?? defaultMachines(clusters, catalog));
  const controlPlaneMachines = input.controlPlaneMachines ?? defaultControlPlaneMachines(input);
  return {...complete, clusters, machines, controlPlaneMachines} as Scenario;
}

/** Returns the control plane machines per cluster if the user sets none: 0 for hosted control planes. Classes set their own. */
export function defaultControlPlaneMachines({hostedControlPlanes = "managed", classes = []}: ScenarioInput): number {
  return hostedControlPlanes === "managed" || classes.length ? fields.controlPlaneMachines.default : 0;
}

/** Environments that are given in clusters add up to the fleet, unless its size is set. */
const defaultClusters = ({environments = []}: ScenarioInput) =>
  sum(environments, ({clusters}) => clusters) || fields.clusters.default;

export const bookOfScenario = (input: ScenarioInput): PriceBookId => choicesOf(input).priceBook;

export const buysServers = (input: ScenarioInput) =>
  bookOfScenario(input) === "onprem" && choicesOf(input).hosts === "new";

/** Choices that follow the provider until they are set. */
function choicesOf({
  provider = fields.provider.default,
  providerVersion = fields.providerVersion.default,
  capiVersion,
  priceBook,
  hosts,
  ownHosts,
  free = {}
}: ScenarioInput) {
  const hasHosts = factsOf(provider).machinesOn === "own-hosts" || Object.keys({...ownHosts, ...free}).length;
  return {
    capiVersion: !capiVersion || capiVersion === "auto" ? capiFor(provider, providerVersion) : capiVersion,
    priceBook: !priceBook || priceBook === "auto" ? bookOf(provider) : priceBook,
    hosts: !hosts || hosts === "auto" ? (hasHosts ? "existing" : "new") : hosts
  } satisfies Pick<Scenario, (typeof derivedChoices)[number]>;
}

const defaults: Readonly<Record<string, unknown>> = Object.fromEntries(
  fieldKeys.map((key) => [key, fields[key].default])
);

function filled(input: ScenarioInput): Record<string, unknown> {
  const scenario = {...defaults};
  for (const key of fieldKeys) if (input[key] !== undefined) scenario[key] = input[key];
  return scenario;
}

/** Machines that follow from the clusters do so again when these change, as do prices that follow from the provider. */
export function withoutDerivedFields(planned: ScenarioInput, catalog: Catalog): ScenarioInput {
  const {clusters, machines, classes, provider, providerVersion} = planned;
  const derived = choicesOf({...(provider && {provider}), ...(providerVersion && {providerVersion})});
  const followed: FieldKey[] = derivedChoices.filter((key) => planned[key] === derived[key]);
  if (planned.controlPlaneMachines === defaultControlPlaneMachines(planned)) followed.push("controlPlaneMachines");
  const free = followed.length ? without(planned, followed) : planned;
  if (clusters === undefined || classes?.length) return free;
  return machines === defaultMachines(clusters, catalog) ? without(free, ["machines"]) : free;
}

/** What is wrong with a field. The message stands after its name, be that of a flag, a link or a file: "must be ...". */
export interface FieldProblem {
  readonly field: FieldKey;
  readonly message: string;
}

export const problemText = ({field, message}: FieldProblem) => `${field} ${message}`;

export function scenarioProblem(input: ScenarioInput): FieldProblem | undefined {
  const {clusters = defaultClusters(input), machines, classes = []} = input;
  const isShort = !classes.length && machines !== undefined && machines < clusters;
  if (isShort)
    return {field: "machines", message: `must be at least the number of clusters (${clusters}), got ${machines}`};
  return (
    (classes.length ? classesDisagree(input) : undefined) ??
    providerVersionProblem(input) ??
    placesProblem(input) ??
    environmentsProblem(input) ??
    ownHostsProblem(input)
  );
}

function environmentsProblem(input: ScenarioInput): FieldProblem | undefined {
  for (const key of ["regions", "classes"] as const) {
    const known = (input[key] ?? fields[key].default).map(({name}) => name);
    const unknown = input.environments?.flatMap((one) => one[key] ?? []).find((name) => !known.includes(name));
    const noun = key === "classes" ? "cluster profiles" : key;
    const message = `must refer to the fleet's ${noun} (${known.join(", ") || "none are defined"}), got "${unknown}"`;
    if (unknown !== undefined) return {field: "environments", message};
  }
  return undefined;
}

/** An environment whose regions or classes are gone is like the rest of the fleet. */
function withKnownPlaces(input: ScenarioInput): ScenarioInput {
  if (!input.environments?.length || !environmentsProblem(input)) return input;
  const known = (key: "regions" | "classes", names: readonly string[] = []) => {
    const kept = names.filter((name) => (input[key] ?? fields[key].default).some((one) => one.name === name));
    return kept.length && {[key]: kept};
  };
  const environments = input.environments.map(({regions, classes, ...rest}) => ({
    ...rest,
    ...(known("regions", regions) || {}),
    ...(known("classes", classes) || {})
  }));
  return {...input, environments};
}

function ownHostsProblem({ownHosts = {}, free = {}}: ScenarioInput): FieldProblem | undefined {
  if (free.hosts !== undefined && (free.hosts < 1 || !Number.isInteger(free.hosts)))
    return {field: "free", message: `must specify a whole number of hosts (at least 1), got ${free.hosts}`};
  const sizes = sizesIn(ownHosts);
  const [message] = sizes.flatMap((size, index) => {
    const {hosts = 0, usedPercent = 0, cpuPercent = 0} = size;
    const used = Math.max(usedPercent, cpuPercent);
    if (hosts < 1 || !Number.isInteger(hosts)) return `must specify a whole number of hosts (at least 1), got ${hosts}`;
    if (used > 100) return `must have a utilization of at most 100%, got ${used}%`;
    const unsaid = sizes.flatMap(Object.keys).find((name) => size[name] === undefined);
    return unsaid
      ? `must specify the same properties for every host size, but size ${index + 1} is missing ${unsaid}`
      : [];
  });
  return message ? {field: "ownHosts", message} : undefined;
}

const regionNames = ({regions = fields.regions.default}: ScenarioInput) => regions.map(({name}) => name);
const isPairOf = (names: readonly string[], pair: string) =>
  names.some((a) => pair.startsWith(a) && names.some((b) => a !== b && pair === `${a}/${b}`));

function placesProblem(input: ScenarioInput): FieldProblem | undefined {
  const known = regionNames(input);
  const region = input.residency?.find((name) => !known.includes(name));
  const pair = Object.keys(input.regionRtt ?? {}).find((pair) => !isPairOf(known, pair));
  const got = `(${known.join(", ")}), got ${JSON.stringify(region ?? pair)}`;
  if (region !== undefined) return {field: "residency", message: `must refer to the fleet's regions ${got}`};
  if (pair !== undefined)
    return {field: "regionRtt", message: `must use region/region pairs from the fleet's regions ${got}`};
  return undefined;
}

function classesDisagree({clusters, machines, classes = []}: ScenarioInput): FieldProblem | undefined {
  const sums = sumOfClasses(classes);
  for (const key of ["clusters", "machines"] as const) {
    if (sums[key] > fields[key].max)
      return {field: "classes", message: `must have at most ${fields[key].max} ${key} in total, got ${sums[key]}`};
    const given = {clusters, machines}[key];
    if (given !== undefined && given !== sums[key])
      return {field: key, message: `must match the cluster profile total (${sums[key]}) or be omitted, got ${given}`};
  }
  return undefined;
}

export function versionsOf(provider: Scenario["provider"], capiVersion: string): string[] {
  return ["newest", ...fittingVersions(provider, capiVersion)];
}

/** Versions are known for the providers whose defaults are; for the others there is only the newest. */
function providerVersionProblem({
  provider = fields.provider.default,
  providerVersion = "newest",
  capiVersion = fields.capiVersion.default
}: ScenarioInput): FieldProblem | undefined {
  const fitting = versionsOf(provider, capiVersion);
  if (fitting.includes(providerVersion)) return undefined;
  const isTooNew = factsOf(provider).versions.includes(providerVersion);
  const subject = isTooNew ? `${provider} with Cluster API ${capiVersion}` : provider;
  return {
    field: "providerVersion",
    message: `must be one of ${fitting.join(", ")} for ${subject}, got ${JSON.stringify(providerVersion)}`
  };
}

const uniformFleetFields = ["clusters", "machines", "controlPlaneMachines", "machineDeployments"] as const;

/** What is set, without what other fields make void: what they overrule, and rules about regions that are gone. */
export function withoutUnusedFields(input: ScenarioInput): ScenarioInput {
  return withKnownPlaces(withoutUnknownRegions(withoutOverriddenFields(input)));
}

/** Rules about regions stay: one whose name is being typed is back at once. */
export function withoutOverriddenFields(input: ScenarioInput): ScenarioInput {
  const kept = input.classes?.length ? without(input, uniformFleetFields) : input;
  return providerVersionProblem(kept) ? without(kept, ["providerVersion"]) : kept;
}

function withoutUnknownRegions(input: ScenarioInput): ScenarioInput {
  const {residency = [], regionRtt = {}} = input;
  if (!(residency.length || Object.keys(regionRtt).length) || !placesProblem(input)) return input;
  const known = regionNames(input);
  return {
    ...input,
    residency: residency.filter((name) => known.includes(name)),
    regionRtt: Object.fromEntries(Object.entries(regionRtt).filter(([pair]) => isPairOf(known, pair)))
  };
}

function without(input: ScenarioInput, keys: readonly FieldKey[]): ScenarioInput {
  return Object.fromEntries(Object.entries(input).filter(([key]) => !keys.some((other) => other === key)));
}

export function changedFields(input: ScenarioInput, catalog: Catalog): ScenarioInput {
  const scenario = completeScenario(input, catalog);
  const base = completeScenario({clusters: scenario.clusters, provider: scenario.provider}, catalog);
  const changed = fieldKeys.filter((key) => {
    if (scenario.classes.length && (key === "clusters" || key === "machines")) return false; // their sums
    if (key === "clusters") return scenario.clusters !== defaultClusters(scenario);
    if (key === "controlPlaneMachines") return scenario[key] !== defaultControlPlaneMachines(scenario);
    if (key === "provider") return scenario[key] !== fields[key].default;
    return !same(scenario[key], base[key]);
  });
  return Object.fromEntries(changed.map((key) => [key, scenario[key]]));
}

function same(a: unknown, b: unknown): boolean {
  return a === b || JSON.stringify(a) === JSON.stringify(b);
}

type CapiVersion = Scenario["capiVersion"];

/** The versions of a provider that run beside a version of Cluster API, the oldest first; all where none is chosen. */
export function fittingVersions(provider: Provider, capiVersion: string): readonly string[] {
  const {versions, contracts} = factsOf(provider);
  const unmet = contracts.filter(({capi}) => capiVersion !== "auto" && !hasReached(capiVersion, capi));
  return versions.filter((version) => !unmet.some(({since}) => hasReached(version, since)));
}

/** Of those built with this version or an older one the newest; the oldest where all are newer. */
export function newestFitting(provider: Provider, capiVersion: string): string | undefined {
  const fitting = fittingVersions(provider, capiVersion);
  if (capiVersion === "auto") return fitting.at(-1);
  const isTested = (version: string) => hasReached(capiVersion, builtWith(provider, version) ?? capiVersion);
  return fitting.findLast(isTested) ?? fitting[0];
}

export function builtWith(provider: Provider, version: string): CapiVersion | undefined {
  const {versions, builtWith} = factsOf(provider);
  return capiVersions.find((capi) => capi === builtWith[versions.indexOf(version)]);
}

/** Two minors get every fix at a time. Source: Cluster API, versions.md. */
const maintained: readonly string[] = capiVersions.slice(-2);

/**
 * The version of Cluster API where none is chosen: what the provider was built with. For the newest of a provider it is
 * one that gets fixes, as both only have to speak the same contract.
 */
export function capiFor(provider: Provider, version: string): CapiVersion {
  const newest = capiVersions[capiVersions.length - 1] as CapiVersion;
  const own = factsOf(provider).versions.at(-1);
  const tested = builtWith(provider, version === "newest" ? (own ?? "") : version);
  const isOld = version !== "newest" && version !== own;
  return tested && (isOld || maintained.includes(tested)) ? tested : newest;
}

export interface Preset {
  readonly id: string;
  readonly label: string;
  readonly input: ScenarioInput;
}

const inRegions = (...names: string[]) => names.map((name) => ({name, share: 1 / names.length}));

/** Fleets to start from; the committed baseline holds the plan of each. */
export const presets: readonly Preset[] = [
  {id: "one", label: "1 cluster", input: {clusters: 1, machines: 3}},
  {id: "small", label: "20 clusters", input: {clusters: 20}},
  {id: "medium", label: "60 clusters", input: {clusters: 60}},
  {id: "large", label: "300 clusters", input: {clusters: 300}},
  {id: "edge", label: "1,000 single-node clusters", input: {clusters: 1_000, machines: 1_000}},
  {
    id: "regional",
    label: "1,800 clusters, 3 regions",
    input: {clusters: 1_800, machines: 45_000, regions: inRegions("us-west", "us-east", "eu")}
  },
  {
    id: "extreme",
    label: "15,000 clusters, 5 regions",
    input: {
      clusters: 15_000,
      machines: 100_000,
      regions: inRegions("us-west", "us-east", "eu-west", "eu-central", "apac")
    }
  }
];
