// Reads the servers that the user already has, for a plan that runs on servers of its own.

import {groups, sort, sum} from "d3-array";
import {isSameData} from "../../common/engine/memoize-by-value.js";
import {evaluateAsNumbers} from "../../common/engine/value.js";
import {getOwnedHardware, type OwnedHosts} from "../../inputs/scenario/approval.js";
import {getHostListKey, listHostTypes} from "../../inputs/scenario/field-kinds.js";
import type {Scenario} from "../../inputs/scenario/fields.js";
import type {OwnedServers} from "../design/hosts.js";
import type {PricingContext} from "./pricing.js";
import {findConfiguration, getServerModelId} from "./server-models.js";
import {computeHostCapacityAndWatts} from "./servers.js";

/**
 * Lists the servers of each region and model. They are the recorded ones, unless the user has changed the list of hosts
 * since. A record that does not say which list it accounts for is combined with the list.
 */
export function listOwnedServers(scenario: Scenario): OwnedHosts[] {
  const {hosts = [], hostList} = getOwnedHardware(scenario) ?? {};
  const isInFleet = ({region}: OwnedHosts) => scenario.regions.some(({name}) => name === region);
  const recorded = merge(hosts.filter((entry) => entry.kind === "servers" && isInFleet(entry)));
  const entered = merge(listEnteredServers(scenario));

  const findRecord = (servers: OwnedHosts) => recorded.find((other) => getKey(other) === getKey(servers));
  const owned =
    !entered.length || isSameData(hostList, getHostListKey(scenario.ownHosts))
      ? recorded
      : hostList === undefined
        ? merge([...recorded, ...entered.filter((servers) => !findRecord(servers))])
        : entered.map((servers) => ({...findRecord(servers), ...servers}));
  return owned.filter(({count, withDrives, objectTB}) => count || withDrives || objectTB);
}

const getKey = ({region, model = ""}: OwnedHosts): string => `${region}/${model}`;

function merge(servers: readonly OwnedHosts[]): OwnedHosts[] {
  return groups(sort(servers, getKey), getKey).map(([, same]) => ({
    ...(same[0] as OwnedHosts),
    count: sum(same, ({count}) => count)
  }));
}

/** A server is usable if it holds a worker of 4 vCPU and 8 GiB at the default CPU overcommit. */
const MIN_USABLE = {cores: 2, memoryGiB: 8};

/** Lists the usable servers that the user has in a region, besides those of the model that the plan buys. */
export function listOtherServers(region: string, bought: string | undefined, pricing: PricingContext): OwnedServers[] {
  return listOwnedServers(pricing.scenario).flatMap(({region: at, model = "", count = 0}) => {
    if (at !== region || model === bought) return [];
    const {watts: _, ...size} = evaluateAsNumbers(() => computeHostCapacityAndWatts(pricing, model, true));
    return size.cores >= MIN_USABLE.cores && size.memoryGiB >= MIN_USABLE.memoryGiB
      ? {...size, model, hosts: count}
      : [];
  });
}

/** Counts the servers of one model that the user has in a region. */
export function countOwnedServers(region: string, model: string, scenario: Scenario): number {
  return sum(listOwnedServers(scenario), (owned) =>
    owned.region === region && (owned.model ?? "") === model ? owned.count : 0
  );
}

/** Lists the unused hosts that the user entered with all of their parts. */
function listEnteredServers(scenario: Scenario): OwnedHosts[] {
  return scenario.regions.flatMap(({name: region}) =>
    listHostTypes(scenario.ownHosts).flatMap(
      ({region: listedIn, spec: {hosts, cores, memoryGiB, diskTB, usedPercent}}): OwnedHosts | [] => {
        if ((listedIn && listedIn !== region) || !hosts || !cores || !memoryGiB || !diskTB || usedPercent) return [];
        const model = getServerModelId({cores, memoryGiB, diskTB});
        return findConfiguration(model) ? {kind: "servers", region, model, count: hosts} : [];
      }
    )
  );
}
