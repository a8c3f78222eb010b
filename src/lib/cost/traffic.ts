import {groups} from "d3-array";
import {sumOver, sumValues} from "../engine/common-formulas.js";
import type {Range} from "../engine/estimates.js";
import {branchOn, figure, type Operand, rangeOf, type Value} from "../engine/value.js";
import {layoutConstant} from "../model/catalog-lookup.js";
import {formatMessage} from "../model/messages.js";
import {GLOBAL} from "../scenario/parse.js";
import {constantOf, createSizingContext, type SizingContext} from "../sizing/base/context.js";
import {type DemandValues, scrapedSeries} from "../sizing/demand/demand.js";
import {managementNodeCount} from "../sizing/nodes/node-groups.js";
import {managedRegions} from "../sizing/placement/placement.js";
import type {MessageParams} from "../text/message-template.js";
import {
  type CostablePlan,
  onFleet,
  type PricedLines,
  type Pricing,
  priceRegionOf,
  pricesOf,
  serviceLines,
  trafficInput,
  type Unpriced
} from "./pricing.js";

/** What one region of the fleet sends to another in a month, or between its own zones where both are the same. */
interface Flow {
  /** Such as region2/upload: names of regions may hold characters that paths do not. */
  readonly id: string;
  readonly from: string;
  readonly to: string;
  readonly gib: Range<Value>;
}

/** A region with the management clusters that stand in it. */
interface Site extends Pricing {
  readonly plan: CostablePlan;
  readonly context: SizingContext;
  readonly region: string;
  readonly managers: readonly DemandValues[];
  /** Where object storage and fleet layer stand. */
  readonly first: string;
}

/** What is sent, under the name of its kind; from the region to itself, unless it says otherwise. */
type Sent = readonly [kind: string, gib: Operand, to?: string, from?: string];

/** Everything a fleet sends over lines that providers charge for, of what its layout has. */
function flowsOf(plan: CostablePlan, pricing: Pricing): Flow[] {
  const {scenario, catalog} = pricing;
  const [context, first] = [createSizingContext(scenario, catalog), scenario.regions[0]?.name ?? ""];
  const flows = scenario.regions.flatMap(({name: region}, index) => {
    const site = {...pricing, plan, context, first, region, managers: managersIn(region, plan)};
    const own = site.managers.length ? [...toFirst(site), ...betweenZones(site)] : [];
    return [...own, ...toManagers(site)].map(([kind, gib, to = region, from = region]) => ({
      id: `region${index + 1}/${kind}`,
      from,
      to,
      gib: rangeOf(gib)
    }));
  });
  return flows.filter(({gib}) => branchOn((amount) => amount > 0, gib.high));
}

const managersIn = (name: string, {demand}: CostablePlan) =>
  demand.managementClusters.filter(({region}) => region === name);

/** Only raw samples are uploaded, and within a region for nothing. The central query asks each Prometheus for the newer ones. */
function toFirst(site: Site): Sent[] {
  const {plan, region, first, managers, catalog} = site;
  const sent: Sent[] = [];
  if (plan.bill.some(({role}) => role === "object-storage")) {
    const stored = sumOver("Metrics stored", "GB", managers, ({prometheusDiskGB}) => prometheusDiskGB);
    const queries = figure("Metrics queried per month", "GiB")`
      {share queried}${trafficInput("queried-share", site)} × {GB stored}${stored} / 1.073741824`;
    if (region === first) return [["zone-queries", acrossZones(queries, site)]];
    const blocks = samplesOf("Blocks uploaded", storedSeries(managers), constantOf("bytes-per-sample", catalog), site);
    sent.push(["upload", blocks, first], ["queries", queries, first]);
  }
  if (region === first || !plan.bill.some((line) => line.region === GLOBAL)) return sent;
  const clusters = plan.management.regions.find(({name}) => name === region)?.managementClusters ?? 0;
  const pulls = figure("Repositories and images pulled", "GiB")`
    {management clusters}${clusters} × {GB per cluster}${trafficInput("sync-gb-per-management-cluster", site)} / 1.073741824`;
  return [
    ...sent,
    ["controller", watchesOf("Fleet controller traffic", clusters, site), first],
    ["sync", pulls, region, first]
  ];
}

/** Each follower of an etcd counts as in another zone than the leader: with five in three zones one may share it. */
function betweenZones(site: Site): Sent[] {
  const {plan, managers, scenario} = site;
  const scraped = samplesOf("Samples scraped", ownSeries(managers, site), trafficInput("bytes-per-scrape", site), site);
  const scrapes: Sent = ["scrapes", acrossZones(scraped, site)];
  if (scenario.managedControlPlane) return [scrapes];
  const replication = sumOver(
    "Total etcd replication traffic per month",
    "GiB",
    managers,
    ({id, steadyWritesPerSecond}) => {
      const members = plan.bill.find(({managementCluster, hostsEtcd}) => hostsEtcd && managementCluster === id)?.nodes;
      return figure("etcd replication traffic per month", "GiB")`
      {writes/s}${steadyWritesPerSecond} × 2628000 × {kB per write}${trafficInput("kb-per-write", site)} × 1000 / 2^30
      × max(0, {members}${members ?? 1} − 1)`;
    }
  );
  return [["etcd", replication], scrapes];
}

/** Watches and samples of a region's workload clusters. Its environments may be managed from several regions. */
function toManagers(site: Site): Sent[] {
  const {plan, region, scenario} = site;
  const ways = groups(managedRegions(plan.management), ({managedFrom}) => managedFrom);
  const own = ways.filter(([, managed]) => managed.some(({name}) => name === region));
  return own.flatMap(([to, managed], index): Sent[] => {
    const count = (where: string, some: typeof managed) =>
      sumOver(`Workload clusters ${where}`, "clusters", some, (one) => one.workloadClusters);
    const clusters = count(
      `in ${region}`,
      managed.filter(({name}) => name === region)
    );
    const further = index ? `/${index + 1}` : "";
    const watches: Sent[] =
      to === region ? [] : [[`managed${further}`, watchesOf("Cross-region management traffic", clusters, site), to]];
    if (!scenario.centraliseMetrics) return watches;
    const managers = managersIn(to, plan);
    const series = figure("Series from this region's workload clusters", "series")`
      max(0, {stored}${storedSeries(managers)} − {scraped}${ownSeries(managers, site)})
      × {clusters}${clusters} / max(1, {all managed clusters}${count(`managed from ${to}`, managed)})`;
    const written = samplesOf("Samples written", series, trafficInput("bytes-per-remote-write", site), site);
    return [
      ...watches,
      to === region ? ["zone-write", acrossZones(written, site)] : [`remote-write${further}`, written, to]
    ];
  });
}

const storedSeries = (managers: readonly DemandValues[]) =>
  sumOver("Series stored", "series", managers, ({series}) => series);

function ownSeries(managers: readonly DemandValues[], {context}: Site): Operand {
  const nodes = managementNodeCount(context);
  return sumOver("Total series scraped", "series", managers, ({capiSeries}) =>
    sumValues("Series scraped per management cluster", "series", scrapedSeries(capiSeries, nodes, context))
  );
}

/** Senders and receivers are spread evenly over the zones. */
const acrossZones = (gib: Operand, {catalog}: Site) => figure("Cross-zone traffic", "GiB")`
  {GiB}${gib} × ({zones}${layoutConstant("sites", catalog).likely} − 1) / {zones}`;

/** Each replica of Prometheus gets every sample. */
const samplesOf = (label: string, series: Operand, bytes: Operand, {context}: Site) => figure(
  `${label} per month`,
  "GiB"
)`
  {series}${series} / {scrape interval in s}${context.input("scrapeSeconds")} × 2628000 × {bytes per sample}${bytes}
  × {replicas}${context.rule("prometheus-replicas")} / 2^30`;

/** What controllers and clusters say to each other in a month. */
const watchesOf = (label: string, clusters: Value, site: Site) => figure(label, "GiB")`
  {clusters}${clusters} × {MB/h}${trafficInput("controller-mb-per-cluster-hour", site)} × 730 / 1000 / 1.073741824`;

type TransferItem = "transfer/zone" | "transfer/region" | "transfer/continent";

/** What a cloud charges for data transfer. Own hardware has no such price. */
export function transferLines(plan: CostablePlan, pricing: Pricing): PricedLines {
  if (pricing.book.id === "onprem") return {lines: [], unpriced: []};
  const priced = flowsOf(plan, pricing).map((flow) => linesOf(flow, pricing));
  return {lines: priced.flatMap(({lines}) => lines), unpriced: priced.flatMap(({unpriced}) => unpriced)};
}

function linesOf(flow: Flow, pricing: Pricing): PricedLines {
  const {book} = pricing;
  const [from, to] = [priceRegionOf(flow.from, pricing), priceRegionOf(flow.to, pricing)];
  if (from === undefined || to === undefined) {
    const region = from === undefined ? flow.from : flow.to;
    return {lines: [], unpriced: [unpriced(flow, {region}, "regions", pricing)]};
  }
  const item = itemBetween(from, to, pricing);
  const tiers = pricesOf(book, from, item);
  if (!tiers.length) return {lines: [], unpriced: [unpriced(flow, {place: from, item}, "prices", pricing)]};
  // between zones some providers charge the sender and the receiver
  const isTwice = tiers[0]?.unit === "USD/GiB at each end";
  const gib = isTwice
    ? figure("Billed traffic", "GiB")`2 × {GiB}${flow.gib}, billed to both sender and receiver`
    : flow.gib;
  return {lines: serviceLines(tiers, onFleet(flow.id, "transfer", flow.from), gib, pricing), unpriced: []};
}

function unpriced({id, from, to}: Flow, lacks: MessageParams, field: Unpriced["field"], {catalog}: Pricing): Unpriced {
  const message = formatMessage(catalog, "unpriced/traffic", {...lacks, from, to, zone: from === to && from});
  return {lineId: id, region: from, message, field};
}

/** Two regions of the fleet may lie in one region of the provider; they are then zones of it. */
function itemBetween(from: string, to: string, {book}: Pricing): TransferItem {
  if (from === to) return "transfer/zone";
  const continentOf = (name: string) => book.regions.find(({region}) => region === name)?.continent;
  return continentOf(from) === continentOf(to) ? "transfer/region" : "transfer/continent";
}
