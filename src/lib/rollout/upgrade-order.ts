import {least} from "d3-array";
import type {Catalog} from "../catalog/tables.js";
import {evaluateAsNumbers} from "../engine/value.js";
import {layoutConstant} from "../model/catalog-lookup.js";
import {formatMessage} from "../model/messages.js";
import type {Figures} from "../sizing/fleet/size-fleet.js";

type Planned = Pick<Figures, "management" | "demand">;

/**
 * The order in which management clusters get a new version of the managers: the canary, the environments from the last to the
 * second, then of production the smallest region or management cluster, and the rest. Days count from 1.
 */
export function upgradeOrder({management, demand}: Planned, catalog: Catalog) {
  const all = demand.managementClusters;
  const [production = {name: "", ids: all.map(({id}) => id)}, ...others] = management.environments ?? [];
  const own = all.filter(({id}) => production.ids.includes(id));
  const regions = [...new Set(own.map(({region}) => region))];
  const inRegion = (name?: string) => own.filter(({region}) => region === name);
  const region =
    regions.length > 1
      ? least(regions.toReversed(), (name) => inRegion(name).reduce((n, one) => n + one.clusters, 0))
      : undefined;
  const first = (region ? inRegion(region) : own.slice(1).slice(-1)).map(({id}) => id);
  const stages = [
    {kind: "canary", name: "", ids: management.canary === undefined ? [] : ["canary"]},
    ...others.toReversed().map(({name, ids}) => ({kind: "environment", name, ids})),
    {kind: "first", name: production.name, ids: first},
    {kind: "rest", name: production.name, ids: production.ids.filter((id) => !first.includes(id))}
  ];
  let to = 0;
  return stages
    .filter(({ids}) => ids.length)
    .map(({kind, name, ids}) => {
      const days = evaluateAsNumbers(() => layoutConstant(`upgrade-days-${kind}`, catalog)).likely;
      const who = formatMessage(catalog, `upgrade-stage/${kind}${kind === "rest" && !first.length ? "/all" : ""}`, {
        name,
        region
      });
      to += days;
      return {who, managementClusters: ids, days, from: to - days + 1, to};
    });
}

/** "the canary, days 1 to 7", one for each stage; none where all are upgraded at once. */
export function upgradeSteps(plan: Planned, catalog: Catalog): string[] {
  const stages = upgradeOrder(plan, catalog);
  const said = stages.map(({managementClusters: ids, ...stage}) =>
    formatMessage(catalog, "upgrade-step", {...stage, ids: ids[0] !== "canary" && ids})
  );
  return stages.length > 1 ? said : [];
}
