// Defines the tier for Prism Central or vCenter. It is in the BOM only if the user adds it to the cost.

import type {RegionalTierDefinition} from "./definition.js";

export const vmManagersBomTier = {
  id: "vm-managers",
  name: "VM management",
  color: "#7a8594",
  scope: "region",
  storage: "block",
  roles: {"vm-manager": {name: "VM manager"}},
  switch: {kind: "none"}
} as const satisfies RegionalTierDefinition;
