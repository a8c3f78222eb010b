// Defines the Thanos tier, which queries and compacts the metrics of the whole fleet. Its node pools belong to the
// first management cluster. Under calculated sizing, Prometheus and Thanos Receive run on each management cluster's own
// nodes and are not part of this tier.

import type {
  BomTierEnablementDecision,
  GlobalTierEnablementInput,
  GlobalTierSwitchState,
  GlobalVmTierDefinition
} from "./definition.js";

const roles = {
  "central-observability": {name: "Central observability", isDivisible: true},
  "regional-observability": {name: "Regional observability", isDivisible: true},
  prometheus: {name: "Prometheus", hasCopies: true},
  "thanos-sidecar": {name: "Thanos Sidecar"},
  "thanos-query": {name: "Thanos Query"},
  "thanos-store": {name: "Thanos Store", hasCopies: true},
  "thanos-compactor": {name: "Thanos Compactor"}
} as const;

export const thanosBomTier = {
  id: "thanos",
  name: "Thanos",
  color: "#d1548a",
  scope: "global",
  storage: "block",
  isInGuide: true,
  followsResidency: true,
  roles,
  switch: {kind: "setting", setting: "centraliseMetrics", decide, describeLock}
} as const satisfies GlobalVmTierDefinition<keyof typeof roles>;

function decide({isRequested}: GlobalTierEnablementInput): BomTierEnablementDecision {
  return {isOn: isRequested, reason: isRequested ? "metrics" : "metrics-off"};
}

function describeLock({isOn, isRequested, isAboveLargeScaleTier, basis, guideLock}: GlobalTierSwitchState): string {
  const isFromGuide = isOn && (!isRequested || isAboveLargeScaleTier);
  return isFromGuide || basis === "guide" ? guideLock : "";
}
