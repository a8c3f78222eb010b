// Reads the servers that the user already has, for a plan that runs on servers of its own.

import {getOwnedHardware, type OwnedHosts} from "../../inputs/scenario/approval.js";
import {listHostTypes} from "../../inputs/scenario/field-kinds.js";
import type {Scenario} from "../../inputs/scenario/fields.js";
import {findConfiguration, getServerModelId} from "./server-models.js";

/**
 * Lists the recorded servers of each region. Without any, a plan that buys servers counts the unused hosts that the user
 * listed with all of their parts.
 */
export function listOwnedServers(scenario: Scenario): OwnedHosts[] {
  const isInFleet = ({region}: OwnedHosts) => scenario.regions.some(({name}) => name === region);
  const recorded = getOwnedHardware(scenario)?.hosts.filter(({kind}) => kind === "servers") ?? [];
  if (recorded.length) return recorded.filter((servers) => servers.count && isInFleet(servers));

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
