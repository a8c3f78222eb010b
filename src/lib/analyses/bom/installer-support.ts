// States which BOM tiers the NKP installer cannot build.

import type {Scenario} from "../../inputs/scenario/fields.js";
import type {BomTierId} from "../../inputs/tiers/registry.js";
import {resolvePlatformId} from "../../model/demand/platform.js";

/** The installer creates one cluster with stacked etcd. It creates neither a fleet cluster nor a Thanos deployment. */
const TIERS_NOT_BUILT_BY_NKP: readonly BomTierId[] = ["etcd", "fleet", "thanos"];

/** Returns whether the scenario's platform is NKP and its installer cannot build the tier. */
export function isOmittedByNkpInstaller(tier: BomTierId, scenario: Scenario): boolean {
  return TIERS_NOT_BUILT_BY_NKP.includes(tier) && ["nkp", "nkp-starter"].includes(resolvePlatformId(scenario));
}
