// Defines the tier of dedicated Prometheus nodes. Without it, Prometheus runs on the platform workers.

import {checkWorkerUtilizationThreshold} from "./dedicated-node-rules.js";
import type {NodePoolTierDefinition} from "./definition.js";

export const observabilityBomTier = {
  id: "observability",
  name: "Observability",
  color: "#0e9594",
  scope: "cluster",
  storage: "block",
  roles: {observability: {name: "Observability", hasCopies: true}},
  switch: {
    kind: "dedicated-nodes",
    setting: "observabilityNodes",
    rules: [checkWorkerUtilizationThreshold],
    isInMeasuredUsage: true
  }
} as const satisfies NodePoolTierDefinition;
