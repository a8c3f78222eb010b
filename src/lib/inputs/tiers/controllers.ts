// Defines the tier of dedicated nodes for the Cluster API controllers. Without it, they run on the platform workers.

import {checkWorkerUtilizationThreshold} from "./dedicated-node-rules.js";
import type {NodePoolTierDefinition} from "./definition.js";

export const controllersBomTier = {
  id: "controllers",
  name: "Controllers",
  color: "#d9622b",
  scope: "cluster",
  storage: "block",
  roles: {controllers: {name: "Controllers"}},
  switch: {kind: "dedicated-nodes", setting: "controllerNodes", rules: [checkWorkerUtilizationThreshold]}
} as const satisfies NodePoolTierDefinition;
