// Defines the tier of nodes that run the workload clusters' hosted control planes.

import type {NodePoolTierDefinition} from "./definition.js";

export const hostedControlPlanesBomTier = {
  id: "hosted-control-planes",
  name: "Hosted control planes",
  color: "#4aa3df",
  scope: "cluster",
  storage: "block",
  roles: {"hosted-control-planes": {name: "Hosted control planes", runsEtcdPods: true, hasCopies: true}},
  switch: {kind: "none"}
} as const satisfies NodePoolTierDefinition;
