// Builds the notices about compatibility between the Cluster API version and the provider or platform.

import {formatMonthAndYear} from "../common/text/dates.js";
import type {Catalog} from "../inputs/catalog/tables.js";
import {isNewerVersion, isVersionAtLeast} from "../inputs/catalog/versions.js";
import {getProviderMetadata} from "../inputs/catalog/vocabulary.js";
import type {Scenario} from "../inputs/scenario/fields.js";
import {listNewerVersions} from "../inputs/scenario/newer-versions.js";
import {findBundledCapiVersion} from "../inputs/scenario/platform.js";
import {getDefaultCapiVersion} from "../inputs/scenario/scenario.js";
import type {Notice} from "../model/base/bill.js";
import {
  type CapiAndProviderVersions,
  getControllerManagerComponentId,
  resolveComponentVersion
} from "../model/demand/managers.js";
import {createNotice} from "./notice.js";

/** An infrastructure provider's release from the catalog, with a display name such as "CAPA v2.9". */
export type InfrastructureProviderRelease = Catalog["capiVersions"][number] & {readonly name: string};

/** A Cluster API contract version that is scheduled for removal, with the name of the provider release that uses it. */
export type DeprecatedCapiContractVersion = Catalog["capiContracts"][number] & {readonly name: string};

/**
 * Returns the scenario's provider release, or `undefined` if the provider is not versioned separately from Cluster API.
 * It is also `undefined` for a release that is newer than the tables, whose contract and prerequisites are unknown.
 */
function findInfrastructureProviderRelease(
  scenario: CapiAndProviderVersions,
  {capiVersions}: Catalog
): InfrastructureProviderRelease | undefined {
  if (isNewerVersion(scenario.providerVersion, getProviderMetadata(scenario.provider).versions)) return undefined;

  const component = getControllerManagerComponentId("infrastructure", scenario);
  const version = component && resolveComponentVersion(component, scenario);
  const row = capiVersions.find((candidate) => candidate.component === component && candidate.version === version);
  return row?.builtWith ? {...row, name: `${row.component.toUpperCase()} ${row.version}`} : undefined;
}

/**
 * Returns the scheduled removal of the Cluster API contract version that the scenario's provider implements, or
 * `undefined` if no removal is scheduled.
 */
export function findDeprecatedCapiContractInUse(
  scenario: CapiAndProviderVersions,
  catalog: Catalog
): DeprecatedCapiContractVersion | undefined {
  const release = findInfrastructureProviderRelease(scenario, catalog);
  const row = catalog.capiContracts.find(({id}) => id === release?.contract);
  return release && row?.endsWith ? {...row, name: release.name} : undefined;
}

/** Builds the messages about compatibility between the Cluster API version and the provider or platform. */
export function buildVersionNotices(scenario: Scenario, catalog: Catalog): Notice[] {
  const {capiVersion: capi} = scenario;
  const bundled = findBundledCapiVersion(scenario);
  const isTooNew = bundled !== undefined && !isVersionAtLeast(bundled, capi);
  const newer = listNewerVersions(scenario);
  const notices = newer.map(({field, ...params}) => createNotice(catalog, "newer-version", params, {field}));
  if (isTooNew) notices.push(createNotice(catalog, "untested-versions/platform", {capi, bundled}));

  const release = findInfrastructureProviderRelease(scenario, catalog);
  if (!release) return notices;

  const {name: provider, builtWith, needs, contract, source} = release;
  const removal = findDeprecatedCapiContractInUse(scenario, catalog);
  const end = removal && {release: removal.endsWith, month: formatMonthAndYear(removal.endsOn ?? "")};
  const chosen = capi === getDefaultCapiVersion(scenario) ? "by-plan" : "chosen";
  const params = {provider, builtWith, capi, contract};
  // A platform's vendor tests the version that it ships.
  const isTested = builtWith === capi || (chosen === "by-plan" && capi === bundled);
  // A provider release for a newer Cluster API version would be missing from the tables too.
  const isUnknown = newer.length > 0 && scenario.providerVersion === "newest";

  return [
    ...notices,
    ...(isTested || isTooNew || isUnknown
      ? []
      : [createNotice(catalog, `untested-versions/${chosen}`, params, {source})]),
    ...(needs ? [createNotice(catalog, "provider-needs", {provider, needs}, {source})] : []),
    ...(removal ? [createNotice(catalog, "contract-ends", {provider, contract, ...end}, {source: removal.source})] : [])
  ];
}
