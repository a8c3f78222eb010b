// Turns the results of the provider quota check into a notice and a table, and validates the quota names entered.

import {type ModelValue, type ModelValuesAsNumbers, toNumberBranchingOnSamples} from "../common/engine/value.js";
import {getRowById} from "../inputs/catalog/lookup.js";
import {formatMessage} from "../inputs/catalog/messages.js";
import type {Catalog} from "../inputs/catalog/tables.js";
import {type Scenario, scenarioFields} from "../inputs/scenario/fields.js";
import {listFleetProviders} from "../inputs/scenario/region-providers.js";
import type {Notice} from "../model/base/bill.js";
import {
  formatQuotaShortfalls,
  listProviderQuotaDefinitions,
  type QuotaShortfall,
  type QuotaWithUnknownLimitOrUsage,
  selectExceededQuotas
} from "../model/fleet/quotas.js";
import type {Plan, TraceablePlan} from "../model/plan/values.js";
import {createNotice} from "./notice.js";

type Quotas = Pick<TraceablePlan, "scenario" | "quotas" | "uncheckedQuotas">;
type QuotaUsage = Readonly<Record<"demand" | "capacity", ModelValue>> & {readonly isEntered: boolean};

/**
 * Returns the number of workload clusters that already run: the count that the user entered, else the whole fleet if
 * the scenario describes an existing management cluster, else 0.
 */
const countRunningClusters = ({clusters, ownNodes, measured}: Scenario) =>
  ownNodes.workloadClusters ?? (Object.keys({...ownNodes, ...measured}).length ? clusters : 0);

/** Returns whether the running fleet already exceeds a default quota, which implies that the quota has been raised. */
const isQuotaAlreadyRaised = ({demand, capacity, isEntered}: QuotaUsage, scenario: Scenario): boolean =>
  !isEntered &&
  (toNumberBranchingOnSamples(demand) * countRunningClusters(scenario)) / scenario.clusters >
    toNumberBranchingOnSamples(capacity);

const toLookupShortfall = ({id, noun, region, demand}: QuotaWithUnknownLimitOrUsage): QuotaShortfall[] =>
  demand === null
    ? []
    : [{id, noun, region, demand: toNumberBranchingOnSamples(demand), capacity: 0, isEntered: false, remedy: "look"}];

/**
 * Builds one message that lists the provider quotas to raise or look up, or returns `undefined` if there are none.
 * @param start the plan for today's fleet. If its running clusters exceed a default quota, that quota must have been
 *   raised already and is not listed.
 */
export function buildQuotaActionRequiredNotice(plan: Quotas, catalog: Catalog, start = plan): Notice | undefined {
  const isOpen = (id: string) =>
    !start.quotas.some((quota) => quota.id === id && isQuotaAlreadyRaised(quota, start.scenario));
  const over = selectExceededQuotas(plan.quotas).filter(({id}) => isOpen(id));
  const isRunning = countRunningClusters(start.scenario) >= plan.scenario.clusters;
  const unknown = plan.uncheckedQuotas.filter(({demand}) => demand !== null && !isRunning);
  const [first] = [...over, ...unknown];
  if (!first) return undefined;

  const needed = over.map(({accounts, ...quota}) => ({
    ...quota,
    ...(accounts !== undefined && {accounts: toNumberBranchingOnSamples(accounts)}),
    capacity: toNumberBranchingOnSamples(quota.capacity),
    demand: toNumberBranchingOnSamples(quota.demand)
  }));
  const [request, lookups] = [needed, unknown.flatMap(toLookupShortfall)].map((shortfalls) =>
    formatQuotaShortfalls(shortfalls, plan.scenario, catalog)
  );
  const inOthers = over.some(({places}) => selectExceededQuotas(places).length > 1);
  const isDefault = over.some(({isEntered}) => !isEntered);
  const isAssumed =
    plan.scenario.machineSizes.workerVcpu === undefined && [...over, ...unknown].some(({noun}) => /vCPU/.test(noun));
  const workerVcpu = isAssumed && getRowById(catalog.constants, "vcpu-per-worker", "demand/constants.csv").likely;
  return createNotice(
    catalog,
    `quotas/${request ? "ask" : "look"}`,
    {request, look: lookups, inOthers, isDefault, workerVcpu},
    {source: first.source}
  );
}

/**
 * The validation error for a quota name that the provider does not have, with the scenario field that contains the
 * name.
 */
export type UnknownQuotaNameValidationError = {
  readonly field: "quota" | "quotaEach";
  readonly message: string;
};

/**
 * Reports the first entered quota name that the provider does not have, or returns `undefined` if all are valid.
 * Names that belong to other providers are ignored unless `isStrict` is set.
 */
export function findUnknownQuotaName(
  {provider, regionProviders, regions, quota, quotaEach}: Scenario,
  catalog: Catalog,
  isStrict = false
): UnknownQuotaNameValidationError | undefined {
  const used = listFleetProviders({provider, regionProviders});
  const rows = used
    .flatMap((id) => listProviderQuotaDefinitions(catalog.providerLimits, id))
    .filter(({against}) => against);
  const ids = rows.map(({id}) => id);
  const places = regions.map(({name}) => name);
  const regionalIds = rows.flatMap(({id, against}) =>
    against.endsWith("-per-region") ? places.map((region) => `${id}@${region}`) : []
  );

  const isForOtherProvider = (name: string) =>
    !isStrict &&
    catalog.providerLimits.some(
      (row) => name.startsWith(`${row.provider}/`) && !used.some((id) => id === row.provider)
    );
  const findUnknown = (entered: object, known: string[]) =>
    Object.keys(entered).find((name) => !known.includes(name) && !isForOtherProvider(name) && !isRemovedQuota(name));
  const unknownQuota = findUnknown(quota, [...ids, ...regionalIds]);
  const unknownUsage = findUnknown(quotaEach, ids);
  const name = unknownQuota ?? unknownUsage;
  if (name === undefined) return undefined;

  const message = formatMessage(catalog, "quota/unknown", {
    provider,
    ids: ids.join(", "),
    places: unknownQuota?.includes("@") === true && places,
    name
  });
  return {field: unknownQuota === undefined ? "quotaEach" : "quota", message};
}

/**
 * A row of the provider quota table. Its status is "unchecked" if the quota or its usage is unknown, and "raised" if
 * the running fleet already exceeds the default quota, which must therefore have been increased.
 */
export interface QuotaTableRow extends ModelValuesAsNumbers<QuotaWithUnknownLimitOrUsage> {
  readonly capacity?: number;
  readonly isEntered?: boolean;
  readonly status: Plan["quotas"][number]["status"] | "unchecked" | "raised";
  readonly action: string;
}

export function buildQuotaTableRows({quotas, uncheckedQuotas, scenario}: Plan, catalog: Catalog): QuotaTableRow[] {
  const checked = quotas.map((quota): QuotaTableRow => {
    if (isQuotaAlreadyRaised(quota, scenario))
      return {...quota, status: "raised", action: formatMessage(catalog, "quota/raised")};
    const endsAt = quota.endsAt <= scenarioFields.clusters.max && quota.endsAt;
    const action =
      quota.status === "over"
        ? formatQuotaShortfalls([quota], scenario, catalog)
        : formatMessage(catalog, "quota/enough", {
            endsAt,
            region: endsAt && scenario.regions.length > 1 && quota.region
          });
    return {...quota, action};
  });

  const describeAction = ({demand}: ModelValuesAsNumbers<QuotaWithUnknownLimitOrUsage>) =>
    formatMessage(catalog, demand === null ? "quota/not-counted" : "quota/no-default");
  return [
    ...checked,
    ...uncheckedQuotas.map((quota) => ({...quota, status: "unchecked" as const, action: describeAction(quota)}))
  ];
}

/** Returns whether a quota ID is accepted only because an earlier release had it. */
export const isRemovedQuota = (id: string): boolean => id.split("@")[0] === "vsphere/sessions";
