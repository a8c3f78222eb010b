// States which BOM tiers the NKP installer cannot build.

import type {Scenario} from "../../inputs/scenario/fields.js";
import {type BomTierId, bomTiers} from "../../inputs/tiers/registry.js";
import {resolvePlatformId} from "../../model/demand/platform.js";

/** The installer always runs etcd on the control plane. */
const TIERS_NOT_BUILT_BY_NKP: readonly BomTierId[] = ["etcd"];

/** Returns whether the scenario's platform is NKP and its installer cannot build the tier. */
export function isOmittedByNkpInstaller(tier: BomTierId, scenario: Scenario): boolean {
  return TIERS_NOT_BUILT_BY_NKP.includes(tier) && ["nkp", "nkp-starter"].includes(resolvePlatformId(scenario));
}

/** Names the tiers of a BOM that the NKP installer does not build. Returns "" if there are none. */
export function describeTiersOmittedByInstaller(
  lines: readonly {readonly tier: BomTierId | undefined}[],
  scenario: Scenario
): string {
  const omitted = bomTiers.filter(
    ({id}) => isOmittedByNkpInstaller(id, scenario) && lines.some(({tier}) => tier === id)
  );
  return omitted.length ? `Not built by the NKP installer: ${omitted.map(({name}) => name).join(", ")}.` : "";
}
