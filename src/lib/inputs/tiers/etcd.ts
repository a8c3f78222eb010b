// Defines the tier of dedicated etcd nodes. Without it, etcd runs on the control plane nodes.

import {checkWorkerUtilizationThreshold} from "./dedicated-node-rules.js";
import type {NodePoolTierDefinition} from "./definition.js";

export const etcdBomTier = {
  id: "etcd",
  name: "Dedicated etcd",
  color: "#9552d6",
  scope: "cluster",
  storage: "block",
  roles: {etcd: {name: "Dedicated etcd", isControlPlane: true, isCloudManaged: true}},
  switch: {kind: "dedicated-nodes", setting: "etcdNodes", rules: [checkWorkerUtilizationThreshold]}
} as const satisfies NodePoolTierDefinition;
