// Summarizes a rollout estimate in a few sentences.

import type {Catalog} from "../catalog/tables.js";
import {formatMessage} from "../model/messages.js";
import type {Figures} from "../sizing/fleet/size-fleet.js";
import {formatDuration} from "../text/format.js";
import {listed} from "../text/message-template.js";
import {paceWords, type Rollout} from "./rollout.js";
import {upgradeMisfit} from "./upgrade.js";

/** The number of secondary bottlenecks to name. Two still fit on a phone screen. */
const MAX_SECONDARY_BOTTLENECKS = 2;

/** Summarizes the time to create the fleet, its bottlenecks, and whether an upgrade fits in the upgrade window. */
export function rolloutHeadline(
  {management, scenario}: Pick<Figures, "management" | "scenario">,
  rollout: Rollout,
  catalog: Catalog
): string {
  const {time, upgrade, fleet, provisioning, scaleOut} = rollout;
  const beyond = scaleOut.extrapolated && scaleOut.measuredTo;
  const describeBottleneck = (id: string) =>
    formatMessage(catalog, `rollout-wait/${id}`, {capi: scenario.capiVersion, beyond});
  const next = time.waits
    .filter(({id}) => id !== time.slowest)
    .sort((a, b) => b.minutes - a.minutes)
    .slice(0, MAX_SECONDARY_BOTTLENECKS)
    .map(({id, minutes}) => `${describeBottleneck(id)} (${formatDuration(minutes)})`);

  const params = {
    clusters: scenario.clusters,
    time: formatDuration(time.minutes),
    slowest: describeBottleneck(time.slowest),
    largest: management.clusters > 1 && rollout.clusters,
    next: listed(next)
  };
  const atOnce = {clusters: fleet.clustersAtOnce.likely, machines: fleet.surgeMachines.likely};

  const sentences = [
    formatMessage(catalog, "rollout-time", params),
    // Like the first sentence, this one covers the whole fleet, because management clusters upgrade in parallel.
    upgradeMisfit(upgrade, catalog) ??
      formatMessage(catalog, "rollout-upgrade", {hours: upgrade.windowHours, ...atOnce}),
    paceWords(scenario, provisioning, catalog)
  ];
  return sentences.filter(Boolean).join(" ");
}
