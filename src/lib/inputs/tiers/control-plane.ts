// Defines the tier of each management cluster's control plane nodes.

import type {NodePoolTierDefinition} from "./definition.js";

export const controlPlaneBomTier = {
  id: "control-plane",
  name: "Control plane",
  color: "#3b5bdb",
  scope: "cluster",
  storage: "block",
  roles: {"control-plane": {name: "Control plane", isControlPlane: true, isCloudManaged: true}},
  switch: {kind: "none"}
} as const satisfies NodePoolTierDefinition;
