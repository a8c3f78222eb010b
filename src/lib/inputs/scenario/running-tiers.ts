// Defines the optional tiers that a running management cluster can already have. Any other tier that the plan turns on
// is ordered.

import {quoteForMessage} from "../../common/text/parse.js";

export const runningTierIds = ["etcd", "thanos", "fleet", "canary"] as const;
export type RunningTierId = (typeof runningTierIds)[number];

export const runningTierNames: Readonly<Record<RunningTierId, string>> = {
  etcd: "Dedicated etcd",
  thanos: "Thanos",
  fleet: "Fleet controller",
  canary: "Canary"
};

export function validateRunningTiers(entries: readonly string[]): {value: string[]} | {problem: string} {
  const names = entries.map((entry) => entry.toLowerCase());
  const unknown = names.find((name) => !runningTierIds.some((id) => id === name));
  return unknown === undefined
    ? {value: runningTierIds.filter((id) => names.includes(id))}
    : {problem: `must list some of ${runningTierIds.join(", ")}, got ${quoteForMessage(unknown)}`};
}

interface TierSettings {
  readonly etcdNodes?: string;
  readonly centraliseMetrics?: boolean;
  readonly fleetController?: boolean;
  readonly upgradeFirst?: string;
  readonly environments?: readonly unknown[];
}

/** Lists the optional tiers that a scenario's settings can turn on. */
export function listEnabledTiers(input: TierSettings): RunningTierId[] {
  const isEnabled = {
    etcd: input.etcdNodes === "own",
    thanos: input.centraliseMetrics,
    fleet: input.fleetController,
    canary: input.upgradeFirst === "canary" || Boolean(input.environments?.length)
  };
  return runningTierIds.filter((id) => isEnabled[id]);
}
