// Defines the fleet controller tier: a hub cluster that runs the services that all management clusters share.

import type {
  BomTierEnablementDecision,
  GlobalTierEnablementInput,
  GlobalTierSwitchState,
  GlobalVmTierDefinition
} from "./definition.js";

type Role = "fleet-control-plane" | "fleet-workers" | "federation-controller";

export const fleetControllerBomTier = {
  id: "fleet",
  name: "Fleet controller",
  color: "#c98a06",
  scope: "global",
  storage: "block",
  isInGuide: true,
  roles: {
    "fleet-control-plane": {name: "Fleet cluster control plane", isControlPlane: true, isCloudManaged: true},
    "fleet-workers": {name: "Fleet cluster workers"},
    "federation-controller": {name: "Fleet cluster control plane (Hierarchical)", isControlPlane: true}
  },
  switch: {kind: "setting", setting: "fleetController", decide, describeLock}
} as const satisfies GlobalVmTierDefinition<Role>;

function decide({
  isRequested,
  isHierarchical,
  hasSeveralManagementClusters
}: GlobalTierEnablementInput): BomTierEnablementDecision {
  if (!hasSeveralManagementClusters) return {isOn: false, reason: "no-fleet"};
  return isRequested || isHierarchical ? {isOn: true, reason: "fleet"} : {isOn: false, reason: "fleet-off"};
}

function describeLock({isOn, isHierarchical, hasSeveralManagementClusters, guideLock}: GlobalTierSwitchState): string {
  if (!isOn && !hasSeveralManagementClusters) return "Available only with two or more management clusters";
  if (isOn && isHierarchical) return "Part of the hierarchical layout";
  return guideLock;
}
