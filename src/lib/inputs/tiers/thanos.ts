// Defines the Thanos tier, which queries and compacts the metrics of the whole fleet. Under calculated sizing, each
// management cluster's Prometheus runs on that cluster's nodes and is not part of this tier.

import {figure} from "../../common/engine/value.js";
import type {
  BomTierEnablementDecision,
  GlobalTierEnablementInput,
  GlobalTierSizingContext,
  GlobalTierSwitchState,
  GlobalVmTierDefinition,
  SharedServiceComponentSize
} from "./definition.js";
import {sizeCompactors, sizeQueriers, sizeStoreGateways} from "./thanos-components.js";

const roles = {
  "central-observability": {name: "Central observability", isDivisible: true},
  "regional-observability": {name: "Regional observability", isDivisible: true},
  prometheus: {name: "Prometheus"},
  "thanos-sidecar": {name: "Thanos Sidecar"},
  "thanos-query": {name: "Thanos Query"},
  "thanos-store": {name: "Thanos Store"},
  "thanos-compactor": {name: "Thanos Compactor"}
} as const;

type Component = SharedServiceComponentSize<keyof typeof roles>;

export const thanosBomTier = {
  id: "thanos",
  name: "Thanos",
  color: "#d1548a",
  scope: "global",
  storage: "block",
  isInGuide: true,
  roles,
  switch: {kind: "setting", setting: "centraliseMetrics", decide, describeLock},
  sizeComponents
} as const satisfies GlobalVmTierDefinition<keyof typeof roles>;

function decide({isRequested}: GlobalTierEnablementInput): BomTierEnablementDecision {
  return {isOn: isRequested, reason: isRequested ? "metrics" : "metrics-off"};
}

function describeLock({isOn, isRequested, isAboveLargeScaleTier, basis, guideLock}: GlobalTierSwitchState): string {
  const isFromGuide = isOn && (!isRequested || isAboveLargeScaleTier);
  return isFromGuide || basis === "guide" ? guideLock : "";
}

function sizeComponents(context: GlobalTierSizingContext): Component[] {
  return [...sizeHubs(context), sizeQueriers(context), sizeStoreGateways(context), sizeCompactors(context)];
}

/** Sizes the Thanos instance in each regional observability hub. Only the hierarchical layout has hubs. */
function sizeHubs({countHubs, demand, rule}: GlobalTierSizingContext): Component[] {
  const hubs = countHubs();
  if (hubs === undefined) return [];

  const series = figure("Series per hub", "series")`{series}${demand().series} / {hubs}${hubs}`;
  const vcpu = figure("vCPU per Thanos instance", "vCPU")`
    max({minimum}${rule("thanos-vcpu")}, ceil({series}${series} / {series per vCPU}${rule("thanos-series-per-vcpu")}))`;
  const memoryGiB = figure("Memory per Thanos instance", "GiB")`
    ceil({base memory}${rule("thanos-memory")}
    + {memory per million series}${rule("thanos-memory-per-million-series")} × {series}${series} / 1,000,000)`;
  return [{role: "regional-observability", hubs, vcpu, memoryGiB, storageGB: rule("node-storage-floor")}];
}
