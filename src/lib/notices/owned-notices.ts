// Warns about hardware that the user has, but that the plan does not use.

import {sum} from "d3-array";
import {formatCount, formatList, formatNumber} from "../common/text/format.js";
import type {Catalog} from "../inputs/catalog/tables.js";
import {getOwnedHardware, type OwnedHosts, type Prepayment} from "../inputs/scenario/approval.js";
import {getRegionPriceBookId} from "../inputs/scenario/region-providers.js";
import type {Notice} from "../model/base/bill.js";
import {createSizingContext} from "../model/base/context.js";
import {findPriceRegionMapping, getCloudRegionToDeployIn} from "../model/base/price-regions.js";
import {listOwnedServers} from "../model/cost/owned-servers.js";
import {getRegionCatalog} from "../model/cost/pricing.js";
import {isOwnedPool} from "../model/design/design.js";
import {listUsableClusters} from "../model/fleet/recorded-design.js";
import {listExistingNodeGroups} from "../model/nodes/existing-nodes.js";
import type {Plan, TraceablePlan} from "../model/plan/values.js";
import {createNotice} from "./notice.js";

type PricedPlan = Pick<Plan | TraceablePlan, "scenario" | "cost" | "design" | "bill">;

/** The hardware, such as "9 servers in dc1", and why it is not used. */
type Unused = readonly [hardware: string, reason: string];

/** Returns one warning for each reason why owned hardware is not used. */
export function buildUnusedHardwareNotices(plan: PricedPlan, catalog: Catalog): Notice[] {
  const {scenario, cost} = plan;
  if (!cost) return [];

  const {hosts = [], prepaid = [], clusters = []} = getOwnedHardware(scenario) ?? {};
  const servers = cost.hosts.length ? listOwnedServers(scenario) : [];
  const recorded = hosts.filter(
    ({kind, region}) => kind !== "servers" || servers.every((other) => other.region !== region)
  );
  const usable = clusters.length ? listUsableClusters(createSizingContext(scenario, catalog)) : [];
  const unused = [
    ...clusters.flatMap((entry): Unused[] => {
      if (usable.includes(entry)) return [];
      const hasMoved = entry.priceBook && entry.priceBook !== getRegionPriceBookId(entry.region, scenario);
      const reason = findMissingRegion(entry.region, plan) ?? (hasMoved ? OTHER_PROVIDER : "it has other environments");
      return [[`${formatCount(entry.count, "management clusters")} in ${entry.region}`, reason]];
    }),
    ...(clusters.length ? [] : checkRunningNodes(plan)),
    ...[...recorded, ...servers].flatMap((owned) => checkHosts(owned, plan)),
    ...prepaid.flatMap((payment) => checkCommitment(payment, plan, catalog))
  ];

  return [...new Set(unused.map(([, reason]) => reason))].map((reason) => {
    const names = unused.flatMap(([name, other]) => (other === reason ? name : []));
    return createNotice(catalog, "owned-not-used", {hardware: formatList([...new Set(names)]), reason});
  });
}

const OTHER_PROVIDER = "it runs on another provider";

const findMissingRegion = (region: string, {scenario}: PricedPlan): string | undefined =>
  scenario.regions.some(({name}) => name === region) ? undefined : `it has no region named ${region}`;

function checkRunningNodes({scenario, bill}: PricedPlan): Unused[] {
  const nodes = sum(listExistingNodeGroups(scenario), (group) => group.nodes);
  if (!nodes || bill.some(isOwnedPool)) return [];
  const reason = scenario.basis === "demand" ? "you chose other node pools" : "it follows the NKP guide's sizes";
  return [[formatCount(nodes, "nodes"), reason]];
}

function checkHosts({kind, region, model = "", count = 0, vcpu = 0}: OwnedHosts, plan: PricedPlan): Unused[] {
  const used = plan.design.hosts.find((hosts) => hosts.region === region);
  const isUsed =
    used?.kind === kind &&
    (used.kind !== "servers" || [used, ...(used.others ?? [])].some((each) => each.model === model));
  if (isUsed || !(count || vcpu)) return [];

  const hardware =
    kind === "reserved"
      ? `reservation of ${formatNumber(vcpu)} vCPU`
      : formatCount(count, kind === "servers" ? "servers" : "added hosts");
  return [[`${hardware} in ${region}`, findMissingRegion(region, plan) ?? explainUnusedHosts(kind, region, plan)]];
}

function explainUnusedHosts(kind: OwnedHosts["kind"], region: string, {scenario, design}: PricedPlan): string {
  if (getRegionPriceBookId(region, scenario) !== "onprem") return OTHER_PROVIDER;

  const used = design.hosts.find((hosts) => hosts.region === region);
  if (!used) return "it runs nothing there";
  if (used.kind !== "servers") return `it runs on ${kind === "servers" ? "existing" : "other"} hosts`;
  if (kind !== "servers") return "it buys new servers";
  return "its nodes need a larger server";
}

function checkCommitment({family, region, units}: Prepayment, plan: PricedPlan, catalog: Catalog): Unused[] {
  const {scenario, cost} = plan;
  if (!cost || ["hosts", "drives", "one-time"].includes(family)) return [];

  const isUsed = cost.lines.some((line) => {
    const place = line.kind === "compute" && findPriceRegionMapping(cost.places, line.region);
    if (!place || getCloudRegionToDeployIn(place) !== region) return false;
    const {shapes = []} = getRegionCatalog(line.region, scenario, catalog).prices ?? {};
    return shapes.some((shape) => shape.instance === line.item && shape.family === family);
  });
  if (isUsed && scenario.commitment !== "on-demand") return [];

  const reason = isUsed ? "it pays on demand" : "it runs no such instances there";
  return [[`commitment for ${formatNumber(units)} vCPU of ${family} in ${region}`, reason]];
}
