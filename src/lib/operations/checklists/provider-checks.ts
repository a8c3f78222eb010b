import type {limitedCounts, ProviderLimitRow} from "../../catalog/operations-schemas.js";
import type {Edition} from "../../catalog/schemas.js";
import type {Catalog, OperationsPage} from "../../catalog/tables.js";
import {factsOf} from "../../catalog/vocabulary.js";
import {formatMessage} from "../../model/messages.js";
import type {Plan} from "../../plan/plan.js";
import {statusAt, tightFrom} from "../../sizing/base/limits.js";
import {formatQuantity} from "../../text/format.js";
import {type ValueAt, valuesByPath} from "./values.js";

/** What needs attention first; `look` is what the plan knows nothing of. */
const statusOrder = ["over", "tight", "ok", "look"] as const;

export interface ProviderCheck {
  readonly id: string;
  readonly limit: string;
  readonly capacity: string;
  readonly demand?: {readonly value: number; readonly path: string} | undefined;
  readonly status: (typeof statusOrder)[number];
  readonly advice: string;
}

type Judge = (path: string | undefined, capacity: number | null) => Pick<ProviderCheck, "demand" | "status">;

/**
 * Limits of the provider that are no quotas of an account, which `plan.quotas` has, with those of Prism Central and of the
 * NKP edition; those that are exceeded first.
 */
export function providerChecks(
  plan: Plan,
  {prismSizes}: Pick<OperationsPage, "prismSizes">,
  catalog: Catalog
): readonly ProviderCheck[] {
  const {provider, edition} = plan.scenario;
  const valueAt = valuesByPath(plan, catalog);
  const tight = tightFrom(plan.scenario, catalog);
  const judge: Judge = (path, capacity) => {
    const value = path && valueAt(path);
    if (!path || typeof value !== "number") return {status: "look"};
    return {demand: {value, path}, status: capacity === null ? "look" : statusAt(value / capacity, tight)};
  };
  const limits = catalog.providerLimits.filter((row) => row.provider === provider && !row.remedy);
  const checks = [
    ...limits.filter((row) => isUsed(row, plan, valueAt)).map((row) => limitCheck(row, plan, judge)),
    ...(factsOf(provider).isInGuide ? [prismCheck(plan, prismSizes, judge, catalog)] : []),
    ...catalog.editions.filter(({id}) => id === edition).map((row) => editionCheck(row, plan, judge, catalog))
  ];
  return checks.sort((a, b) => statusOrder.indexOf(a.status) - statusOrder.indexOf(b.status));
}

function limitCheck(row: ProviderLimitRow, plan: Plan, judge: Judge): ProviderCheck {
  const {id, limit, against, unit, advice} = row;
  const {ipAddresses} = plan.scenario;
  const given = against === "addresses" ? (typeof ipAddresses === "number" ? ipAddresses : null) : row.value;
  const capacity = given === null ? "not specified" : formatQuantity(given, unit);
  return {id, limit, capacity, advice, ...judge(countPath(row, plan), given && given * unitsOf(row))};
}

/** Limits of managed services bind none that run control planes of their own. */
function isUsed({managed}: ProviderLimitRow, {scenario}: Plan, valueAt: ValueAt): boolean {
  if (managed === "management") return scenario.managedControlPlane;
  return managed === "" || Boolean(valueAt("rollout.managedService.clusters"));
}

/** The database is planned in MB and limited in GB. */
const unitsOf = ({against}: ProviderLimitRow) => (against === "database" ? 1_000 : 1);

/** The size of Prism Central by its VMs. Source: S001; by VMs, since its tiers do not meet its sizes. */
function prismCheck(plan: Plan, sizes: OperationsPage["prismSizes"], judge: Judge, catalog: Catalog): ProviderCheck {
  const {demand} = judge(`${largestPath(plan)}.prismVms.likely`, null);
  const row = sizes.find(({vmsTo}) => vmsTo === null || (demand?.value ?? 0) <= vmsTo);
  return {
    id: "prism-central/size",
    limit: `Prism Central: ${row?.size}`,
    capacity: formatMessage(catalog, "prism-vms", {from: row?.vmsFrom, to: row?.vmsTo}),
    demand,
    status: row?.vmsTo ? "ok" : "look",
    advice: row?.printed ?? ""
  };
}

function editionCheck(row: Edition, plan: Plan, judge: Judge, catalog: Catalog): ProviderCheck {
  const path = row.per === "fleet" ? "scenario.clusters" : `${largestPath(plan)}.clusters`;
  const {demand, status} = judge(path, row.clustersHigh);
  return {
    id: `edition/${row.id}`,
    limit: `NKP ${row.label}`,
    capacity: formatMessage(catalog, "edition-clusters", row),
    demand,
    status: status === "over" && row.openEnded ? "look" : status,
    advice: formatMessage(catalog, "edition-advice", row)
  };
}

const largestPath = ({ladder}: Plan) => `demand.managementClusters.${ladder.largestManagementCluster}`;

/** Where `explain` finds what a limit is held against; limits of a managed service count only what it runs. */
function countPath({against, managed}: Pick<ProviderLimitRow, "against" | "managed">, plan: Plan): string | undefined {
  const largest = largestPath(plan);
  const paths: Readonly<Record<(typeof limitedCounts)[number], string>> = {
    "nodes-per-cluster":
      managed === "clusters" ? "rollout.managedService.nodes" : "limits.nodes-per-workload-cluster.demand",
    database: `${largest}.etcdDbMB.likely`,
    vms: `${largest}.prismVms.likely`,
    addresses: "rollout.provisioning.addresses",
    "prism-concurrency": "rollout.provisioning.atOnce"
  };
  return Object.entries(paths).find(([count]) => count === against)?.[1];
}
