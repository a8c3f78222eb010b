import {extent, greatest, groups, sum} from "d3-array";
import type {Catalog} from "../catalog/tables.js";
import {factsOf, limitSubjectName, type Role} from "../catalog/vocabulary.js";
import {numberOf} from "../engine/value.js";
import type {BillLineValues, Notice} from "../model/bill.js";
import {ruleRow} from "../model/catalog-lookup.js";
import {createNotice, formatMessage} from "../model/messages.js";
import {type FieldKey, fields, type Scenario} from "../scenario/fields.js";
import {optionText} from "../scenario/link.js";
import {limitRowOf} from "../sizing/base/context.js";
import {isFatal, type Limit, type LimitValues, limitUsed, plainUse} from "../sizing/base/limits.js";
import type {SizedManagementCluster} from "../sizing/cluster/size-cluster.js";
import {measuredRanges} from "../sizing/demand/demand.js";
import {
  flavourOf,
  hostedClusters,
  hostedLoads,
  hostedNodes,
  sizeIfAlike
} from "../sizing/demand/hosted-control-planes.js";
import type {FleetSizing} from "../sizing/fleet/size-fleet.js";
import {formatMinutes, formatQuantity, formatShort, lowerFirst} from "../text/format.js";
import {toSentenceCase} from "../text/sentence-case.js";
import {quotaNotice, quotaProblem} from "./open-quotas.js";
import {platformNotices} from "./platform-notices.js";
import type {PlanValues} from "./values.js";
import {versionNotices} from "./version-notices.js";

type Unnoticed = Omit<PlanValues, "notices">;

export function demandNotices(plan: Unnoticed, {sized, bills, context}: FleetSizing): Notice[] {
  const {catalog} = context;
  const found = [
    limitsOver(plan, catalog),
    flagsNeeded(plan, catalog),
    advicePassed(plan, catalog),
    quotaNotice(plan, catalog),
    quotaNotKnown(plan, catalog),
    raised(plan, sized, catalog),
    providerPerCluster(plan, catalog),
    guideAboveDemand(plan, bills, catalog),
    extrapolated(plan, sized, catalog),
    plan.platform && platformNotices(sized, context),
    slowSync(plan, catalog),
    nodesTooSmall(plan, catalog),
    fullQueue(plan, sized, catalog),
    smallFleet(plan, catalog),
    seriesNotMeasured(plan, catalog),
    versionNotices(plan.scenario, catalog),
    providerNotCounted(plan, catalog),
    workersInPools(plan, catalog),
    controlPlanesElsewhere(plan, catalog),
    hostedNotices(plan, sized, catalog),
    betweenSizes(plan, catalog),
    shardsNotUsed(plan, catalog)
  ];
  return found.flatMap((each) => each || []);
}

export function limitsOver({limits, scenario}: Unnoticed, catalog: Catalog): Notice[] {
  return limits
    .filter(({status}) => status === "over")
    .map((limit) => {
      const {id, managementCluster, source} = limit;
      const remedy = remedyFor({...limit, needs: limit.needs && numberOf(limit.needs)}, scenario, catalog);
      const use = limitUsed(plainUse(limit));
      const fillings = {managementCluster, limit: lowerFirst(limit.label), use, detail: toSentenceCase(use), remedy};
      const {obstacle, ...said} = createNotice(catalog, "limit-over", fillings, {field: fieldOf(id, catalog), source});
      return {...said, code: `limit-${limit.class}`, ...(obstacle && isFatal(limit, catalog) && {obstacle})};
    });
}

/** What the configuration of the plan sets, and others have to. */
function flagsNeeded({limits}: Unnoticed, catalog: Catalog): Notice[] {
  return limits.flatMap(({id, withoutFlags, source}) => {
    if (withoutFlags?.status !== "over") return [];
    const use = limitUsed(plainUse(withoutFlags));
    return createNotice(catalog, "flags-needed", {use}, {field: fieldOf(id, catalog), source});
  });
}

/** Advice that a management cluster is beyond while a measurement ran as much: both are said. */
function advicePassed({limits}: Unnoticed, catalog: Catalog): Notice[] {
  return limits.flatMap(({id, noun, demand, status, managementCluster, capacity, source}) => {
    const advised = limitRowOf(id, catalog).value;
    if (id !== "objects-per-type" || status === "over" || numberOf(demand) <= advised) return [];
    const measured = numberOf(capacity);
    const fillings = {managementCluster, demand: formatShort(numberOf(demand)), noun, advised, measured};
    return createNotice(catalog, `advice-passed/${id}`, fillings, {field: fieldOf(id, catalog), source});
  });
}

function quotaNotKnown({scenario}: Unnoticed, catalog: Catalog) {
  const problem = quotaProblem(scenario, catalog);
  return problem && createNotice(catalog, "quota-unknown", problem, {field: problem.field});
}

function fieldOf(limit: string, catalog: Catalog): FieldKey {
  return limitRowOf(limit, catalog).field as FieldKey;
}

/** One in each region is what one for all gives way to, whatever each of them uses. */
function raised({management, limits, scenario}: Unnoticed, sized: readonly SizedManagementCluster[], catalog: Catalog) {
  if (scenario.managementClusters !== "auto" || !management.raised) return undefined;
  const clusters = numberOf(management.clusters);
  const regions = new Set(sized.map(({part}) => part.region)).size;
  const isOneEach = regions > 1 && regions === clusters;
  const needs = ({id, needs}: LimitValues) => {
    if (isOneEach) return usedInAll(id, sized);
    return needs === null ? 0 : numberOf(needs);
  };
  const [top] = limits
    .filter(({id}) => limitRowOf(id, catalog).mend === "clusters")
    .sort((a, b) => needs(b) - needs(a));
  const isByLimit = top && (isOneEach ? needs(top) > 1 : needs(top) >= clusters);
  const areAlike = sized.some(({isStandard}) => isStandard);
  const why = [isByLimit && "limit", areAlike && "alike"].filter(Boolean).join("-") || "largest";
  return createNotice(catalog, `raised-by-limit/${why}`, {
    clusters,
    regions: isOneEach && regions,
    limit: top && lowerFirst(top.label),
    most: ruleRow(catalog, "hub-clusters").value
  });
}

/** What all management clusters use of a limit together, as a share of what one may use. */
function usedInAll(limit: string, sized: readonly SizedManagementCluster[]): number {
  const own = sized.flatMap(({uses}) => uses().filter(({row}) => row.id === limit));
  return own.reduce((sum, {filled}) => sum + numberOf(filled), 0);
}

const MOST_NAMED = 3;

/** One notice for each unit of the ranges, and one where no fleet of this size was measured. An estimate is one at any size. */
function extrapolated(plan: Unnoticed, sized: readonly SizedManagementCluster[], catalog: Catalog): Notice[] {
  const most = Math.max(...sized.map(({part}) => numberOf(part.clusters)));
  const {value: known, source} = ruleRow(catalog, "measured-clusters");
  const passed = measuredRanges(plan, catalog).flatMap(({constant, here, beyond}) =>
    beyond && constant.kind !== "estimate" ? {...constant, ...here} : []
  );
  const notices = groups(passed, ({measuredUnit}) => measuredUnit ?? "").map(([unit, rows]) => {
    const {value = 0, source = ""} = rows[0] ?? {};
    const here = formatQuantity(Math.round(value), unit === "database MB" ? "MB of etcd data" : unit);
    const figures = rows.map(({label}) => (label.startsWith("Ironic") ? label : lowerFirst(label)));
    const [least = 0, most = 0] = extent(rows, ({measuredTo}) => measuredTo);
    const fillings = {here, figures, count: figures.length, least, most: most > least && most};
    return createNotice(catalog, `extrapolated/${figures.length > MOST_NAMED ? "many" : "few"}`, fillings, {source});
  });
  return most > known ? [createNotice(catalog, "extrapolated/fleet", {known, most}, {source}), ...notices] : notices;
}

/** How many times the hardware of the demand the guide asks for, each by a plan of its own, and the roles that cause it. */
function guideAboveDemand({bases}: Unnoticed, bills: FleetSizing["bills"], catalog: Catalog) {
  const {value: least} = ruleRow(catalog, "guide-above-demand");
  const [vcpu, askedVcpu] = [numberOf(bases.guide.vcpu.plan), numberOf(bases.demand.vcpu.plan)];
  const [memory, askedMemory] = [numberOf(bases.guide.memoryGiB.plan), numberOf(bases.demand.memoryGiB.plan)];
  const times = Math.max(vcpu / askedVcpu, memory / askedMemory);
  if (times <= least) return undefined;
  const causes = vcpuByPart(bills)
    .filter((part) => part.asked > 0 && part.guide > least * part.asked)
    .sort((a, b) => b.guide - b.asked - (a.guide - a.asked))
    .map(({name, guide, asked}) => `${name} (${Math.round(guide / asked)}×)`);
  return createNotice(catalog, "guide-above-demand", {
    times: Math.round(10 * times) / 10,
    ...{vcpu, memory, managers: managersOf(bills.guide())},
    ...{askedVcpu, askedMemory, askedManagers: managersOf(bills.demand())},
    causes
  });
}

function managersOf(bill: readonly BillLineValues[]): number {
  return new Set(bill.flatMap(({managementCluster}) => managementCluster?.match(/^mc\d+$/) ?? [])).size;
}

/** What a management cluster consists of; the layers above and what hosts control planes are neither. */
const partsOfManagers: readonly {readonly name: string; readonly roles: readonly Role[]}[] = [
  {name: "the control plane and etcd", roles: ["control-plane", "etcd"]},
  {name: "the workers", roles: ["observability", "controllers", "platform"]}
];

/** The vCPU of control planes and of workers by the guide and by demand, over all management clusters. */
function vcpuByPart(bills: FleetSizing["bills"]) {
  return partsOfManagers.map(({name, roles}) => {
    const sum = (bill: readonly BillLineValues[]) =>
      bill.reduce((all, {role, total}) => all + (roles.includes(role) ? numberOf(total.vcpu.plan) : 0), 0);
    return {name, guide: sum(bills.guide()), asked: sum(bills.demand())};
  });
}

function providerNotCounted({scenario: {provider}}: Unnoticed, catalog: Catalog) {
  const {measured = "nothing", isUnknown} = factsOf(provider);
  if (isUnknown) return createNotice(catalog, "provider-not-counted/unknown");
  if (measured === "objects") return undefined;
  return createNotice(catalog, `provider-not-counted/${measured}-measured`, {provider: factsOf(provider).name});
}

function workersInPools({scenario, demand}: Unnoticed, catalog: Catalog) {
  const {workersIn, provider} = scenario;
  if (workersIn === "machine-deployments") return undefined;
  const pools = demand.managementClusters.flatMap(({pools}) => pools ?? []);
  if (!pools.length)
    return createNotice(catalog, "no-machine-pools", {provider: optionText(fields.provider, provider)});
  if (workersIn === "managed-pools" && planesOf(scenario).every((machines) => machines > 0))
    return createNotice(catalog, "pools-not-managed");
  const isEach = pools.some(({machineObjects}) => numberOf(machineObjects) > 0);
  return createNotice(catalog, `machine-pools/${isEach ? "each" : "others"}`);
}

function planesOf({classes, controlPlaneMachines}: Scenario): readonly number[] {
  return classes.length ? classes.map((row) => row.controlPlaneMachines) : [controlPlaneMachines];
}

/** Where clusters without control-plane machines have their control planes. */
function controlPlanesElsewhere({scenario}: Unnoticed, catalog: Catalog) {
  const isManaged = scenario.hostedControlPlanes === "managed";
  if (!planesOf(scenario).includes(0)) return !isManaged && createNotice(catalog, "nothing-hosted");
  return isManaged && createNotice(catalog, "control-planes-managed");
}

function hostedNotices({scenario, bill}: Unnoticed, sized: readonly SizedManagementCluster[], catalog: Catalog) {
  const hostedOn = ({part, context}: SizedManagementCluster) =>
    Math.round(numberOf(hostedClusters(part, context) ?? -1));
  const most = greatest(sized, hostedOn);
  if (!most || hostedOn(most) < 0) return [];
  const {part, context} = most;
  const {flavour, atOnce, surgePercent, volumes} = flavourOf(context);
  const [loads, allAtOnce] = [hostedLoads(part, context), hostedLoads(part, context, "plan", true)];
  const more = numberOf(hostedNodes(allAtOnce)) - numberOf(hostedNodes(loads));
  const pods = Math.round((numberOf(loads[0]?.used ?? 0) * surgePercent) / 100);
  const isOpen = (scenario.hostedFigures.volumes ?? volumes) > 0 && loads.every(({of}) => of !== "volumes");
  const nodes = sum(bill, ({role, nodes}) => (role === "hosted-control-planes" ? numberOf(nodes.plan) : 0));
  const fullest = greatest(loads, ({nodes}) => numberOf(nodes))?.name;
  const fillings = {nodes, fullest, isOpen, clusters: hostedOn(most), pods, more: more > 0 && more, atOnce};
  const ids = ["control-planes-hosted", ...(hostedOn(most) > atOnce ? ["hosted-surge", `hosted-pace/${flavour}`] : [])];
  return ids.map((id) => createNotice(catalog, id, fillings));
}

/** Hosted control planes whose clusters, if all are alike, have just passed a size of their maker's. */
function betweenSizes({scenario, bill}: Unnoticed, catalog: Catalog) {
  const size = bill.some(({role}) => role === "hosted-control-planes") && sizeIfAlike({scenario, catalog});
  if (!size) return undefined;
  const {label, cores, memoryGiB, source} = size;
  const workers = Math.round(scenario.machines / scenario.clusters);
  return createNotice(catalog, "hosted-between-sizes", {workers, size: label, cores, memoryGiB}, {source});
}

/** Three machines that carry everything: a fleet that nobody has to plan. */
function smallFleet({scenario, bill}: Unnoticed, catalog: Catalog) {
  const [only, ...others] = bill;
  const isOne = only?.role === "control-plane" && !others.length && scenario.hosts === "existing";
  const isSmall = isOne && scenario.clusters <= ruleRow(catalog, "small-fleet-clusters").value;
  return isSmall && createNotice(catalog, "small-fleet");
}

/** A platform on as many nodes as its maker says can ask for more than the largest of them have. */
function nodesTooSmall({platform, bill}: Unnoticed, catalog: Catalog) {
  const own = bill.filter(({managementCluster, role}) => managementCluster && role !== "hosted-control-planes");
  const asked = sum(platform?.parts ?? [], ({memoryGiB}) => numberOf(memoryGiB.plan));
  const has = sum(own, ({total}) => numberOf(total.memoryGiB.plan));
  return own.length > 0 && asked > has && createNotice(catalog, "nodes-too-small", {asked, has});
}

/** Two fleets of a size may differ by ten times in what they store, and nobody can know by which. */
function seriesNotMeasured({scenario, totals}: Unnoticed, catalog: Catalog) {
  if (!scenario.centraliseMetrics || scenario.seriesPerCluster !== "auto") return undefined;
  return createNotice(catalog, "series-not-measured", {stored: formatShort(numberOf(totals.objectTB.plan))});
}

/** With many applications Argo CD is never done before it looks at all of them again. Flux takes memory for each at once. */
function slowSync({platform}: Unnoticed, catalog: Catalog) {
  const sync = platform?.syncMinutes;
  if (!sync) {
    const flux = platform?.id === "flux" && platform.parts.find(({id}) => id === "flux");
    return flux && createNotice(catalog, "flux-at-once", {most: formatShort(numberOf(flux.memoryGiB.high))});
  }
  if (numberOf(sync.byDefault.likely) <= ruleRow(catalog, "argo-reconciliation").value) return undefined;
  const [byDefault, tuned] = [sync.byDefault, sync.tuned].map(({likely}) => formatMinutes(numberOf(likely)));
  return createNotice(catalog, "gitops-sync", {byDefault, tuned});
}

function fullQueue({scenario}: Unnoticed, sized: readonly SizedManagementCluster[], catalog: Catalog) {
  const {seconds, workers = ruleRow(catalog, "own-operator-workers").value} = scenario.ownTenant;
  const clusters = Math.max(...sized.map(({part}) => numberOf(part.clusters)));
  const objects = Math.round((scenario.tenants.own ?? 0) * clusters);
  const [each, every] = [seconds ?? ruleRow(catalog, "own-operator-seconds").value, scenario.syncPeriodMin];
  const work = (each * objects) / 60;
  if (work <= every * workers) return undefined;
  if (seconds === undefined)
    return createNotice(catalog, "own-pace-unknown", {objects, seconds: formatShort((60 * every * workers) / objects)});
  const takes = formatMinutes(work / Math.max(1, workers));
  return createNotice(catalog, "own-queue", {takes, objects, every: `${every} min`, workers: Math.ceil(work / every)});
}

function shardsNotUsed({scenario: {shards}, management: {layout}}: Unnoticed, catalog: Catalog) {
  return shards !== "auto" && layout !== "sharded" && createNotice(catalog, "shards-not-used", {shards});
}

/**
 * That each management cluster needs a vCenter or Prism Central of its own, where one would have more machines than it
 * may: the limits of the plan count on it.
 */
function providerPerCluster({scenario: {provider, machines}, management}: Unnoticed, catalog: Catalog) {
  const maker = factsOf(provider).maker;
  if (!maker || numberOf(management.clusters) < 2) return undefined;
  const {value: most, source} = limitRowOf(maker.limit, catalog);
  return machines > most && createNotice(catalog, "maker-each", {maker: maker.name, machines, most}, {source});
}

/** What mends a limit that is over with the flags of the plan set; undefined where nothing does. */
export function remedyFor(
  {id, of, needs}: Pick<Limit, "id" | "of" | "needs">,
  scenario: Pick<Scenario, "clusters">,
  catalog: Catalog
): string | undefined {
  const clusters = needs !== null && needs > 1 && needs <= scenario.clusters ? needs : undefined; // each manages one at least
  if (id === "client-wave") return formatMessage(catalog, "remedy-sync-period", {of: limitSubjectName(of), clusters});
  return clusters === undefined ? undefined : formatMessage(catalog, "remedy-clusters", {clusters});
}
