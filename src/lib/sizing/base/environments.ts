import {groups, range, sum} from "d3-array";
import {apportion, regionSeats} from "../../engine/apportion.js";
import {memoize} from "../../engine/memoize.js";
import {branchOn, figure, fromScenario, representativeNumber} from "../../engine/value.js";
import type {ClusterClass, Environment, Region} from "../../scenario/field-kinds.js";
import type {Scenario} from "../../scenario/fields.js";
import {sumOfClasses} from "../../scenario/parse.js";
import {formatList} from "../../text/format.js";
import {createSizingContext, type PartLoad, type SizingContext} from "./context.js";

/** Environments that share management clusters, as a fleet of their own. A fleet without environments has the name "". */
export interface Subfleet {
  readonly name: string;
  readonly context: SizingContext;
}

/** An environment, or a customer's part of one. */
interface Member extends Pick<Environment, "regions" | "classes"> {
  /** The environment or customer whose management clusters it uses. */
  readonly owner: string;
  readonly name: string;
  readonly weight: number;
  readonly isProduction: boolean;
}

export const isSplit = ({environments, customers}: Scenario) => environments.length > 0 || customers !== "none";

export const areSeparate = ({environments}: Pick<Scenario, "environments">) =>
  environments.filter(({sharesWith}) => !sharesWith).length > 1;

export const hasCanary = (scenario: Scenario) =>
  scenario.upgradeFirst === "canary" || (scenario.upgradeFirst === "auto" && areSeparate(scenario));

/** The parts of a fleet that have management clusters of their own, production first; those without a cluster are left out. */
export const subfleetsOf = (context: SizingContext): Subfleet[] =>
  isSplit(context.scenario) ? split(context) : [{name: "", context}];

const split = memoize((context: SizingContext): Subfleet[] => {
  const {scenario} = context;
  const members = membersOf(scenario);
  const owned = classesOfMembers(members, scenario.classes);
  const owners = groups(members, ({owner}) => owner).map(([, own]) => ({
    own,
    name: formatList([...new Set(own.map(({name}) => name))]),
    weight: sum(own, ({weight}) => weight),
    classes: scenario.classes.flatMap((row, index) => {
      const clusters = sum(own, (member) => owned.get(member)?.[index]);
      return clusters ? {...row, clusters} : [];
    })
  }));
  const loads = scenario.classes.length ? owners.map(loadOfClasses) : loadsByWeight(owners, context);
  const sizeOf = (member: Member) => (scenario.classes.length ? sum(owned.get(member) ?? []) : member.weight);
  return owners.flatMap(({own, name, classes}, index) => {
    const load = loads[index];
    if (!load) return [];
    const fields: Partial<Scenario> = {
      classes,
      regions: regionsOf(own, sizeOf, scenario.regions),
      managementClusters: "auto",
      ...(loads.filter(Boolean).length > 1 && {upgradeFirst: "all"}), // another one goes before it
      ...(!own.some(({isProduction}) => isProduction) && {outageMinutes: "none"})
    };
    return {name, context: contextFor(load, fields, context)};
  });
});

function membersOf({environments, customers}: Scenario): Member[] {
  const listed: readonly Environment[] = environments.length ? environments : [{name: ""}];
  const ownerOf = ({name, sharesWith = name}: Environment) => sharesWith;
  return listed.flatMap((environment) => {
    const {share, clusters = 1} = environment;
    const owner = ownerOf(environment);
    const member = {...environment, owner, weight: share ?? clusters, isProduction: owner === listed.map(ownerOf)[0]};
    if (!member.isProduction || customers === "none") return member;
    const names = range(1, customers + 1).map((number) => `customer ${number}`);
    return names.map((name) => ({...member, name, owner: `:${name}`, weight: member.weight / customers}));
  });
}

/** Clusters of each member, class by class. A class goes to those that name it, else to those that name none, else to all. */
function classesOfMembers(members: readonly Member[], classes: readonly ClusterClass[]): Map<Member, number[]> {
  const seats = classes.map(({name, clusters}) => {
    const candidates = [members.filter((one) => one.classes?.includes(name)), members.filter((one) => !one.classes)];
    const takers = candidates.find(({length}) => length) ?? members;
    const counts = apportion(
      clusters,
      takers.map(({weight}) => weight)
    );
    return (member: Member) => counts[takers.indexOf(member)] ?? 0;
  });
  return new Map(members.map((member) => [member, seats.map((of) => of(member))]));
}

function loadOfClasses({name, classes}: {name: string; classes: readonly ClusterClass[]}): PartLoad | undefined {
  const sums = sumOfClasses(classes);
  const total = (what: string, key: keyof PartLoad) =>
    fromScenario("environments", `${what} in ${name}`, key, sums[key]);
  return classes.length
    ? {clusters: total("Workload clusters", "clusters"), machines: total("Machines", "machines")}
    : undefined;
}

/** Each cluster has a machine; the other machines go where the clusters are. */
function loadsByWeight(
  owners: readonly {name: string; weight: number}[],
  {input}: SizingContext
): (PartLoad | undefined)[] {
  const weights = owners.map(({name, weight}) => fromScenario("environments", `Relative size of ${name}`, "", weight));
  const counts = owners.map(({name}, index) =>
    figure(`Workload clusters in ${name}`, "clusters", regionSeats(index, "environment"), input("clusters"), ...weights)
  );
  const isThere = counts.map((count) => branchOn((clusters) => clusters > 0, count));
  const present = counts.filter((_, index) => isThere[index]);
  const further = figure(
    "Machines beyond the first in each cluster",
    "machines"
  )`${input("machines")} − ${input("clusters")}`;
  return counts.map((clusters, index) => {
    if (!isThere[index]) return undefined;
    const seats = regionSeats(isThere.slice(0, index).filter(Boolean).length, "environment");
    const more = figure("Additional machines in this environment", "machines", seats, further, ...present);
    return {clusters, machines: figure(`Machines in ${owners[index]?.name}`, "machines")`${clusters} + ${more}`};
  });
}

/** Each member is spread over its regions by their shares. */
function regionsOf(members: readonly Member[], sizeOf: (member: Member) => number, regions: readonly Region[]) {
  if (!members.some((member) => member.regions)) return regions;
  const shareIn = (member: Member, {name, share}: Region) => ((member.regions?.includes(name) ?? true) ? share : 0);
  const sizeIn = (region: Region) =>
    sum(members, (member) => (sizeOf(member) * shareIn(member, region)) / sum(regions, (one) => shareIn(member, one)));
  const total = sum(regions, sizeIn);
  return regions.map((region) => ({...region, share: sizeIn(region) / total})).filter(({share}) => share > 0);
}

/** The context of a part of the fleet, whose size follows from that of the whole in explanations and draws. */
function contextFor(load: PartLoad, fields: Partial<Scenario>, {scenario, catalog}: SizingContext): SizingContext {
  const size = {clusters: representativeNumber(load.clusters), machines: representativeNumber(load.machines)};
  const own = createSizingContext({...scenario, environments: [], customers: "none", ...size, ...fields}, catalog);
  return {...own, input: (key) => (key === "clusters" || key === "machines" ? load[key] : own.input(key))};
}

/** The canary has the fleet's platform and one cluster, no room to grow, and nothing that was chosen or measured for the large ones. */
export function canaryContext(context: SizingContext): SizingContext {
  const clusters = fromScenario("upgradeFirst", "Workload clusters managed by the canary", "clusters", 1);
  const shared = {etcdNodes: "auto", observabilityNodes: "auto", controllerNodes: "auto", etcdMembers: "auto"} as const;
  const alone = {
    layout: "single",
    headroomPercent: 0,
    classes: [],
    centraliseMetrics: false,
    measured: {},
    ownNodes: {}
  } as const;
  return contextFor({clusters, machines: context.rule("canary-machines")}, {...shared, ...alone}, context);
}

export function contextOfPart(
  id: string,
  {environments}: {readonly environments?: readonly {readonly ids: readonly string[]}[]},
  context: SizingContext
): SizingContext {
  if (id === "canary") return canaryContext(context);
  return (
    (environments && subfleetsOf(context)[environments.findIndex(({ids}) => ids.includes(id))]?.context) ?? context
  );
}
