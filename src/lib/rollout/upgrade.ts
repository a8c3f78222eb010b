import type {Catalog} from "../catalog/tables.js";
import {ceilingOfRatio, largest, product, sum, sumOver} from "../engine/common-formulas.js";
import {type Estimate, eachLevel, levels} from "../engine/estimates.js";
import type {Formula} from "../engine/formula.js";
import {type Evaluated, estimateOf, figure, fromScenario, numberOf, type Value, withLocation} from "../engine/value.js";
import {formatMessage} from "../model/messages.js";
import type {FleetShare, SizingContext} from "../sizing/base/context.js";
import {paceOf} from "../sizing/demand/controllers.js";
import {formatDuration} from "../text/format.js";
import {hoursToCreate} from "./creation.js";
import {groupsOf, rolloutConstant, type UpgradeGroup} from "./groups.js";

export type Upgrade = ReturnType<typeof upgradeOf>;

/** Replaces every machine. Source: S004, node scaling; Cluster API's rollout with one surge machine. */
export function upgradeOf(part: FleetShare, context: SizingContext) {
  const {scenario, catalog} = context;
  const {seconds, atOnce} = paceOf(context);
  const {machines} = part;
  const windowHours = fromScenario("upgradeWindowHours", "Upgrade window", "h", scenario.upgradeWindowHours);
  const constant = (id: string) => rolloutConstant(id, catalog);
  const minutesPerMachine = figure("Replacement time per machine", "min")`
    max({minutes to join}${constant("node-add")}, {seconds to provision}${seconds} / 60)
    + {minutes to drain}${constant("node-drain")}`;
  const groups = groupsOf(part, context).map((group) =>
    upgradeGroup(group, minutesPerMachine, windowHours, constant("surge").likely)
  );
  const over = (
    label: string,
    unit: string,
    rule: Formula,
    of: (group: (typeof groups)[number]) => Estimate<Value>
  ) => {
    const [only, ...others] = groups;
    if (only && !others.length) return of(only);
    return figure(label, unit, rule, ...groups.map((group) => withLocation(group.id, of(group))));
  };
  const clusterHours = over("Upgrade time for the slowest cluster", "h", largest, ({hours}) => hours);
  const surgeMachines = over("Surge machines", "machines", sum, ({surge}) => surge);
  const providerHours = figure("Time to provision all machines", "h", hoursToCreate, machines, seconds, atOnce);
  const shortestHours = figure("Shortest possible upgrade window", "h")`max(${clusterHours}, ${providerHours})`;
  return {
    windowHours,
    minutesPerMachine,
    clusterHours,
    clustersAtOnce: over("Concurrent cluster upgrades", "clusters", sum, (group) => group.atOnce),
    surgeMachines,
    /** Where all clusters are upgraded at once, as new versions of the managers have had them do. */
    surgeOfAll: over("Surge machines if all clusters upgrade at once", "machines", sum, ({surgeOfAll}) => surgeOfAll),
    /** However many clusters run at once. */
    providerHours: providerHours.likely,
    providerAtOnce: figure("Provisioning concurrency required for the upgrade window", "machines")`
      ceil({machines}${machines} × {seconds per machine}${seconds.likely}
      / ({upgrade window in hours}${windowHours} × 3,600))`,
    /** No cluster, and not the provider, takes longer. */
    shortestHours,
    holds: eachLevel((level) => numberOf(shortestHours[level]) <= scenario.upgradeWindowHours)
  };
}

export function upgradeOfFleet(upgrades: readonly (Upgrade & {readonly id: string})[]) {
  const over = (key: "clustersAtOnce" | "surgeMachines" | "surgeOfAll", label: string, unit = "machines") =>
    sumOver(label, unit, upgrades, (one) => one[key]);
  return {
    clustersAtOnce: over("clustersAtOnce", "Concurrent cluster upgrades (fleet)", "clusters"),
    surgeMachines: over("surgeMachines", "Surge machines (fleet)"),
    surgeOfAll: over("surgeOfAll", "Surge machines if the whole fleet upgrades at once")
  };
}

export function verdictOf({holds}: Pick<Evaluated<Upgrade>, "holds">): "holds" | "may hold" | "does not hold" {
  const count = levels.filter((level) => holds[level]).length;
  return count === levels.length ? "holds" : count ? "may hold" : "does not hold";
}

/** Clusters of a group run one after the other in as many lanes as end in the window. */
function upgradeGroup(
  {id, clusters, controlPlaneMachines, workers, machineDeployments}: UpgradeGroup,
  minutesPerMachine: Estimate<Value>,
  windowHours: Value,
  surge: Value
) {
  // its control plane, then its MachineDeployments side by side
  const inTurn = figure("Machines replaced sequentially", "machines")`
    ceil({control plane machines}${controlPlaneMachines})
    + ceil({workers}${workers} / max(1, {MachineDeployments}${machineDeployments}))`;
  const minutes = figure("Upgrade time per cluster", "min", product, inTurn, minutesPerMachine);
  // once even where it does not fit
  const rounds = figure("Sequential cluster upgrades per window", "clusters")`
    max(1, floor({upgrade window in hours}${windowHours} × 60 / {minutes per cluster}${minutes}))`;
  const atOnce = figure("Concurrent cluster upgrades", "clusters", ceilingOfRatio, clusters, rounds);
  // one for its control plane and one for each MachineDeployment, where it has any
  const surgeEach = figure("Surge machines per cluster", "machines")`
    {max. surge}${surge} × (({control plane machines}${controlPlaneMachines} > 0)
    + ({workers}${workers} > 0) × max(1, {MachineDeployments}${machineDeployments}))`;
  return {
    id,
    hours: figure("Upgrade time per cluster", "h")`{minutes}${minutes} / 60`,
    atOnce,
    surge: figure("Surge machines", "machines", product, atOnce, surgeEach),
    surgeOfAll: estimateOf(
      figure("Surge machines if all clusters upgrade at once", "machines", product, clusters, surgeEach)
    )
  };
}

/** That an upgrade likely or maybe takes longer than its window; undefined where it does not. */
export function upgradeMisfit(upgrade: Misfit, catalog: Catalog): string | undefined {
  const verdict = verdictOf(upgrade);
  if (verdict === "holds") return undefined;
  const [low, , high] = levels.map((level) => formatDuration(upgrade.shortestHours[level] * 60));
  const fillings = {window: upgrade.windowHours, low, high: low === high ? undefined : high};
  return formatMessage(catalog, `upgrade-misfit/${verdict}`, fillings);
}

type Misfit = Pick<Evaluated<Upgrade>, "windowHours" | "shortestHours" | "holds">;
