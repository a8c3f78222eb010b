/** The estimated load on the largest management cluster, and on each of its controllers. */

import {demandFigureKeys, demandFigures, type Manager} from "../../lib/catalog/vocabulary.js";
import {largestManaged} from "../../lib/plan/plan.js";
import {formatShort} from "../../lib/text/format.js";
import {el} from "../dom.js";
import type {LivePlan} from "../live-plan.js";
import {number, table} from "../table.js";

export function loadTable({plan}: LivePlan): HTMLElement {
  const cluster = largestManaged(plan);
  if (!cluster) return el("div", "");

  const rows = demandFigureKeys.map((key) => {
    const {label, group, unit} = demandFigures[key];
    const cell = (level: "low" | "likely" | "high") =>
      number(cluster[key]?.[level], `demand.managementClusters.${cluster.id}.${key}.${level}`);
    return {Metric: label, Category: group, Low: cell("low"), Likely: cell("likely"), High: cell("high"), Unit: unit};
  });
  return table("Load on the largest management cluster", rows, {few: 8});
}

const controllerNames: Readonly<Record<Manager, string>> = {
  core: "Core",
  kcp: "Kubeadm control plane",
  cabpk: "Kubeadm bootstrap",
  infrastructure: "Infrastructure provider"
};

export function controllerTable({plan}: LivePlan): HTMLElement {
  const cluster = largestManaged(plan);
  if (!cluster) return el("div", "");

  const rows = cluster.controllers.map(
    ({id, callsPerSecond, defaultQps, tunedQps, memoryGiB, cores, restartMinutes}) => {
      const at = (field: string) => `demand.managementClusters.${cluster.id}.controllers.${id}.${field}`;
      return {
        Controller: controllerNames[id],
        "API calls/s": number(callsPerSecond.likely, at("callsPerSecond.likely")),
        "Default QPS limit": number(defaultQps, at("defaultQps")),
        "Planned QPS limit": number(tunedQps, at("tunedQps")),
        "Memory (GiB)": number(memoryGiB.likely, at("memoryGiB.likely"), formatShort),
        "CPU (cores)": number(cores.likely, at("cores.likely"), formatShort),
        "Restart time (min)": number(restartMinutes?.likely, at("restartMinutes.likely"), formatShort)
      };
    }
  );
  return table("Cluster API controllers", rows);
}
