// Finds what a design gives up compared with the automatic plan for the same fleet. Such a design can be a way to save,
// but it is recommended only if no other design meets the requirements.

import {formatList, upperFirst} from "../../../common/text/format.js";
import {getModelParameterRow} from "../../../inputs/catalog/lookup.js";
import {formatMessage} from "../../../inputs/catalog/messages.js";
import type {Catalog} from "../../../inputs/catalog/tables.js";
import type {FieldKey, Scenario, ScenarioInput} from "../../../inputs/scenario/fields.js";
import {getPlanOrigin, type Plan, plan} from "../../../model/plan/plan.js";
import {countLargestShare} from "../../failure/resilience.js";
import type {CheckedMonth} from "./requirements.js";

/** The settings that let Headroom place the fewest management clusters that the fleet needs. */
export const automaticPlacement = {
  layout: "auto",
  managementClusters: "auto",
  minManagementClusters: "none",
  scaleOutAt: "none"
} as const satisfies ScenarioInput;

const automaticManagement = {
  ...automaticPlacement,
  failoverReserve: "auto",
  hybridManagement: "per-provider"
} as const satisfies ScenarioInput;

export const hasChosenPools = ({pools, lockHardware}: Scenario): boolean => lockHardware || pools.length > 0;

/** Returns whether no management cluster of a plan has workers or dedicated nodes. */
export const hasOnlyControlPlaneNodes = (planned: Plan): boolean =>
  getPlanOrigin(planned).sizing.sized.every(({rows}) => rows().length === 1); // The design would need prices.

/** Says what a design gives up today or at the planning horizon, such as "Manages eu remotely". It can be "". */
export function describeTradeOff(months: readonly CheckedMonth[], catalog: Catalog): string {
  const plans = [...new Set([months[0], months.at(-1)])].flatMap((month) => month?.plan ?? []);
  const regions = new Set(plans.flatMap((planned) => listRegionsMadeRemote(planned, catalog)));
  const testedClusters = getModelParameterRow(catalog, "hub-clusters").value;
  const params = {
    regions: formatList([...regions]),
    dropsWorkers: plans.some((planned) => dropsWorkers(planned, catalog)),
    tested: plans.some((planned) => exceedsTestedSize(planned, testedClusters, catalog)) && testedClusters
  };
  return upperFirst(formatMessage(catalog, "design/trade-off", params));
}

/** Lists the regions that have no management cluster in a plan, but have one in the automatic plan. */
function listRegionsMadeRemote({management, scenario}: Plan, catalog: Catalog): string[] {
  const remote = management.regions.filter(({managementClusters}) => !managementClusters).map(({name}) => name);
  const isAutomatic = Object.entries(automaticManagement).every(([key, value]) => scenario[key as FieldKey] === value);
  if (!remote.length || isAutomatic || scenario.lockHardware) return [];

  const {regions} = plan({...scenario, ...automaticManagement}, catalog).management;
  return regions.flatMap(({name, managementClusters}) => (managementClusters && remote.includes(name) ? name : []));
}

/** Returns whether a plan puts more workload clusters on one management cluster than were tested, and need not. */
function exceedsTestedSize(planned: Plan, testedClusters: number, catalog: Catalog): boolean {
  const {scenario} = planned;
  if (countLargestShare(planned) <= testedClusters || scenario.lockHardware) return false;
  return countLargestShare(plan({...scenario, ...automaticManagement}, catalog)) <= testedClusters;
}

/** Returns whether the compact topology removes workers that the standard topology has. */
function dropsWorkers(planned: Plan, catalog: Catalog): boolean {
  const {scenario} = planned;
  if (scenario.managementTopology !== "compact" || hasChosenPools(scenario)) return false;
  return (
    hasOnlyControlPlaneNodes(planned) &&
    !hasOnlyControlPlaneNodes(plan({...scenario, managementTopology: "standard"}, catalog))
  );
}
