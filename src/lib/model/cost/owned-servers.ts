// Reads the servers that the user already has, for a plan that runs on servers of its own.

import {getOwnedHardware, type OwnedHosts} from "../../inputs/scenario/approval.js";
import {splitHostSpecsByHostType} from "../../inputs/scenario/field-kinds.js";
import type {Scenario} from "../../inputs/scenario/fields.js";
import {findConfiguration, getServerModelId} from "./server-models.js";

/**
 * Lists the recorded servers of each region. Without any, a plan that buys servers counts the user's list of hosts, if
 * that has one type and states all of its parts.
 */
export function listOwnedServers(scenario: Scenario): OwnedHosts[] {
  const isInFleet = ({region}: OwnedHosts) => scenario.regions.some(({name}) => name === region);
  const recorded = getOwnedHardware(scenario)?.hosts.filter(({kind}) => kind === "servers") ?? [];
  if (recorded.length) return recorded.filter((servers) => servers.count && isInFleet(servers));

  const [{hosts, cores, memoryGiB, diskTB, usedPercent} = {}, ...others] = splitHostSpecsByHostType(scenario.ownHosts);
  if (!hosts || !cores || !memoryGiB || !diskTB || usedPercent || others.length) return [];
  const model = getServerModelId({cores, memoryGiB, diskTB});
  return findConfiguration(model)
    ? scenario.regions.map(({name}) => ({kind: "servers", region: name, model, count: hosts}))
    : [];
}
