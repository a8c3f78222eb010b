// Renders the estimated load on the largest management cluster and on each of its controllers.

import {type ControllerManagerId, demandFigureKeys, demandFigures} from "../../lib/catalog/vocabulary.js";
import {findLargestClusterDemand} from "../../lib/plan/plan.js";
import {formatRoundedNumber} from "../../lib/text/format.js";
import {el} from "../dom.js";
import type {LivePlan} from "../live-plan.js";
import {explainableNumber, table} from "../table.js";

export function loadTable({plan}: LivePlan): HTMLElement {
  const cluster = findLargestClusterDemand(plan);
  if (!cluster) return el("div", "");

  const rows = demandFigureKeys.map((key) => {
    const {label, group, unit} = demandFigures[key];
    const cell = (level: "low" | "likely" | "high") =>
      explainableNumber(cluster[key]?.[level], `demand.managementClusters.${cluster.id}.${key}.${level}`);
    return {Metric: label, Category: group, Low: cell("low"), Likely: cell("likely"), High: cell("high"), Unit: unit};
  });
  return table("Load on the largest management cluster", rows, {few: 8});
}

const controllerNames: Readonly<Record<ControllerManagerId, string>> = {
  core: "Core",
  kcp: "Kubeadm control plane",
  cabpk: "Kubeadm bootstrap",
  infrastructure: "Infrastructure provider"
};

export function controllerTable({plan}: LivePlan): HTMLElement {
  const cluster = findLargestClusterDemand(plan);
  if (!cluster) return el("div", "");

  const rows = cluster.controllers.map(
    ({id, callsPerSecond, defaultQps, tunedQps, memoryGiB, cores, restartMinutes}) => {
      const getPath = (field: string) => `demand.managementClusters.${cluster.id}.controllers.${id}.${field}`;
      return {
        Controller: controllerNames[id],
        "API calls/s": explainableNumber(callsPerSecond.likely, getPath("callsPerSecond.likely")),
        "Default QPS limit": explainableNumber(defaultQps, getPath("defaultQps")),
        "Planned QPS limit": explainableNumber(tunedQps, getPath("tunedQps")),
        "Memory (GiB)": explainableNumber(memoryGiB.likely, getPath("memoryGiB.likely"), formatRoundedNumber),
        "CPU (cores)": explainableNumber(cores.likely, getPath("cores.likely"), formatRoundedNumber),
        "Catch-up time after a restart (min)": explainableNumber(
          restartMinutes?.likely,
          getPath("restartMinutes.likely"),
          formatRoundedNumber
        )
      };
    }
  );
  return table("Cluster API controllers", rows);
}
