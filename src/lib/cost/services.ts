import {sumOver} from "../engine/common-formulas.js";
import type {Range} from "../engine/estimates.js";
import {figure, fromScenario, type Operand, type Value} from "../engine/value.js";
import type {BillLineValues} from "../model/bill.js";
import {formatMessage} from "../model/messages.js";
import {GLOBAL} from "../scenario/parse.js";
import {createSizingContext, fleetLoad} from "../sizing/base/context.js";
import {sentSeries} from "../sizing/demand/demand.js";
import {eachOf, hostedClusters} from "../sizing/demand/hosted-control-planes.js";
import {
  type CostablePlan,
  type CostKind,
  onFleet,
  onLine,
  type PricedLines,
  type Pricing,
  priceRegionOf,
  pricesOf,
  serviceLines,
  trafficInput
} from "./pricing.js";

/** A line of the bill that uses services of a cloud, in a region of the price book. */
interface Use {
  readonly line: BillLineValues;
  readonly plan: CostablePlan;
  readonly place: string;
  readonly pricing: Pricing;
}

const paid = ({line, place, pricing}: Use, item: string, part: string, kind: CostKind, used: Operand) =>
  serviceLines(pricesOf(pricing.book, place, item), onLine(line, part, kind), used, pricing);

const hoursOf = (what: string, count: Value) => figure(`Hours per month (${what})`, "h")`{count}${count} × 730 h`;

/**
 * Object storage with its requests. Compactor and stores ask for every block again and again, however small it is, and each
 * Prometheus has blocks of its own: reads follow management clusters and retention, not TB. Source: Thanos, issue 2643.
 */
export function storageLines(use: Use, objectTB: Range<Value>) {
  const {line, plan, place, pricing} = use;
  const {input, rule, constant} = createSizingContext(pricing.scenario, pricing.catalog);
  const days = figure("Block lifetime", "days")`
    {retention}${input("objectRetentionDays")} + {deletion delay}${constant("object-days-beyond")}`;
  const blocks = figure("Blocks in object storage", "blocks")`
    {management clusters}${plan.management.clusters} × {replicas}${rule("prometheus-replicas")}
    × ({resolutions}${input("resolutions")} × {days}${days} / {days per block}${rule("compactor-days")}
    + {recent blocks}${trafficInput("recent-blocks", pricing)})`;
  const storeLines = plan.bill.filter(({role}) => role === "thanos-store");
  const stores = sumOver("Thanos stores", "instances", storeLines, ({instances, nodes}) => instances ?? nodes.plan);
  const reads = figure("Object storage reads per month", "thousand requests")`
    {blocks}${blocks} × ({compactor reads}${trafficInput("compactor-reads", pricing)}
    + {stores}${stores} × {reads per store}${trafficInput("store-reads", pricing)}) × 730 / 1000`;
  const writes = figure("Object storage write and list requests per month", "thousand requests")`
    ({list requests per hour}${trafficInput("lists", pricing)} + {TB}${objectTB} / ({days}${days.likely} × 24)
    × {writes per TB}${trafficInput("writes-per-tb", pricing)}) × 730 / 1000`;
  const gib = figure("Object storage", "GiB-month")`1000 × {TB}${objectTB} / 1.073741824`;
  const capacity = pricesOf(pricing.book, place, "object/capacity");
  return [
    ...serviceLines(capacity, onLine(line, "", "object"), gib, pricing, (_, tier) => `${line.id}/tier-${tier}`),
    ...paid(use, "object/read", "reads", "object", reads),
    ...paid(use, "object/write", "writes", "object", writes)
  ];
}

/** The fee of an old version takes the place of the usual one; that of a larger tier comes on top, for management clusters. */
export function feeLines(use: Use) {
  const {extendedSupport, controlPlaneTier: tier} = use.pricing.scenario;
  const hours = hoursOf("managed control plane", fromScenario("managedControlPlane", "Managed control planes", "", 1));
  const fee = (name: string, part = "fee") => paid(use, `control-plane/${name}`, part, "fee", hours);
  const extended = extendedSupport ? fee("extended") : [];
  const isLarger = tier !== "standard" && use.line.managementCluster !== null;
  return [...(extended.length ? extended : fee("standard")), ...(isLarger ? fee(tier, "tier") : [])];
}

/**
 * A managed control plane brings its load balancer along, and hosted ones have one each or share one; machines reach the
 * internet through gateways with an address each.
 */
export function networkLines(use: Use) {
  const {role, managementCluster} = use.line;
  if (managementCluster === null || (role !== "control-plane" && role !== "hosted-control-planes")) return [];
  const {catalog, book, scenario} = use.pricing;
  const context = createSizingContext(scenario, catalog);
  const rented = (name: string, count: Value) => paid(use, `network/${name}`, name, "network", hoursOf(name, count));
  if (role === "hosted-control-planes") {
    const {managementClusters, canary} = use.plan.demand;
    const load = managementClusters.find(({id}) => id === managementCluster) ?? canary;
    const hosted =
      (load && hostedClusters(load, context)) ?? fromScenario("classes", "No hosted control planes", "clusters", 0);
    const balancers = figure("Load balancers for hosted control planes", "load balancers")`
      max(1, ceil({load balancers per control plane}${eachOf("balancers", context)} × {control planes}${hosted}))`;
    return rented("load-balancer", balancers);
  }
  const ofBook = `nat-gateways-${book.id}`;
  const gateways = context.rule(catalog.rules.some(({id}) => id === ofBook) ? ofBook : "nat-gateways");
  const balancer = fromScenario("managementClusters", "Load balancers per management cluster", "", 1);
  return [
    ...(scenario.managedControlPlane ? [] : rented("load-balancer", balancer)),
    ...rented("nat-gateway", gateways),
    ...rented("public-address", gateways)
  ];
}

/** The cloud's own Prometheus takes each sample once, and the whole fleet counts towards its tiers. */
export function metricsLines(pricing: Pricing): PricedLines {
  const {book, scenario, catalog} = pricing;
  if (!scenario.managedMetrics) return {lines: [], unpriced: []};
  const tiers = pricesOf(book, priceRegionOf(GLOBAL, pricing) ?? "", "metrics/samples");
  const message = formatMessage(catalog, "unpriced/metrics");
  if (!tiers.length)
    return {lines: [], unpriced: [{lineId: "metrics", region: GLOBAL, message, field: "managedMetrics"}]};
  const context = createSizingContext(scenario, catalog);
  const samples = figure("Samples per month", "million samples")`
    {series}${sentSeries(fleetLoad(context), context)} / {scrape interval in s}${context.input("scrapeSeconds")}
    × 2628000 / 1,000,000`;
  return {lines: serviceLines(tiers, onFleet("metrics", "metrics", GLOBAL), samples, pricing), unpriced: []};
}
