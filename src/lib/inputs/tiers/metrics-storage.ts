// Defines the tier of object storage in which Thanos keeps long-term metrics.

import type {ObjectStorageTierDefinition} from "./definition.js";
import {thanosBomTier} from "./thanos.js";

export const metricsStorageBomTier = {
  id: "object-storage",
  name: "Object storage",
  color: "#5f9a3c",
  scope: "global",
  storage: "object",
  isInGuide: true,
  followsResidency: true,
  roles: {"object-storage": {name: "Object storage"}},
  switch: {kind: "follows", tier: thanosBomTier},
  retentionSetting: "objectRetentionDays"
} as const satisfies ObjectStorageTierDefinition<"object-storage">;
