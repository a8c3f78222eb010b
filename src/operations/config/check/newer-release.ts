// Recognizes a release that is newer than the flag catalog. It can have added or removed any flag.

import type {ConfigurableComponentId} from "../../../lib/inputs/catalog/flags.js";
import {compareVersions, toMinorVersion} from "../../../lib/inputs/catalog/versions.js";
import {findProviderMetadata} from "../../../lib/inputs/catalog/vocabulary.js";
import {capiVersions} from "../../../lib/inputs/scenario/fields.js";
import type {TargetComponentVersions} from "../context.js";
import {getComponentVersionKey} from "../flags.js";
import type {DeploymentConfigTables} from "../tables.js";

interface Release {
  readonly component: ConfigurableComponentId;
  readonly version?: string | undefined;
}

export function isNewerThanCatalog({component, version}: Release, tables: DeploymentConfigTables): boolean {
  const known = listKnownVersions(component, tables).map(toMinorVersion);
  return !!version && known.length > 0 && known.every((each) => compareVersions(toMinorVersion(version), each) > 0);
}

function listKnownVersions(component: ConfigurableComponentId, tables: DeploymentConfigTables): readonly string[] {
  const key = getComponentVersionKey(component, {} as TargetComponentVersions);
  if (key === "capi") return capiVersions;
  if (key === "provider") return findProviderMetadata(component)?.versions ?? [];
  if (key === "bmo") return tables.operators.flatMap((row) => (row.component === "capm3" ? row.operator : []));

  const name = key === "stateMetrics" ? "kube-state-metrics" : key;
  return tables.configVersions.flatMap((row) => (row.component === name ? row.version : []));
}
