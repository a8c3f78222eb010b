import type {Catalog} from "../catalog/tables.js";
import {formatMessage} from "../model/messages.js";
import type {Figures} from "../sizing/fleet/size-fleet.js";
import {formatDuration} from "../text/format.js";
import {listed} from "../text/message-template.js";
import {paceWords, type Rollout} from "./rollout.js";
import {upgradeMisfit} from "./upgrade.js";

/** Of what is faster the slowest are named; the page has room for them on a telephone. */
const NAMED = 2;

export function rolloutHeadline(
  {management, scenario}: Pick<Figures, "management" | "scenario">,
  rollout: Rollout,
  catalog: Catalog
): string {
  const {time, upgrade, fleet, provisioning, scaleOut} = rollout;
  const beyond = scaleOut.extrapolated && scaleOut.measuredTo;
  const nameOf = (id: string) => formatMessage(catalog, `rollout-wait/${id}`, {capi: scenario.capiVersion, beyond});
  const next = time.waits
    .filter(({id}) => id !== time.slowest)
    .sort((a, b) => b.minutes - a.minutes)
    .slice(0, NAMED)
    .map(({id, minutes}) => `${nameOf(id)} (${formatDuration(minutes)})`);
  const fillings = {
    clusters: scenario.clusters,
    time: formatDuration(time.minutes),
    slowest: nameOf(time.slowest),
    largest: management.clusters > 1 && rollout.clusters,
    next: listed(next)
  };
  const atOnce = {clusters: fleet.clustersAtOnce.likely, machines: fleet.surgeMachines.likely};
  const said = [
    formatMessage(catalog, "rollout-time", fillings),
    // of the whole fleet, as the sentence before it: management clusters upgrade theirs side by side
    upgradeMisfit(upgrade, catalog) ??
      formatMessage(catalog, "rollout-upgrade", {hours: upgrade.windowHours, ...atOnce}),
    paceWords(scenario, provisioning, catalog)
  ];
  return said.filter(Boolean).join(" ");
}
