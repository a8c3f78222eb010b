// Defines the tier of workers that run the platform, and everything else that has no dedicated nodes.

import type {NodePoolTierDefinition} from "./definition.js";

export const platformBomTier = {
  id: "platform",
  name: "Platform workers",
  color: "#929aa8",
  scope: "cluster",
  storage: "block",
  roles: {platform: {name: "Platform workers"}},
  switch: {kind: "none"}
} as const satisfies NodePoolTierDefinition;
