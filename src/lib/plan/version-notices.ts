import type {Catalog} from "../catalog/tables.js";
import type {Notice} from "../model/bill.js";
import {createNotice} from "../model/messages.js";
import {capiFor} from "../scenario/scenario.js";
import {componentOf, type Versions, versionOf} from "../sizing/demand/controllers.js";
import {monthText} from "../text/dates.js";

/** The version of a provider in a scenario, with what it is called; undefined where it has no versions. */
export function providerRelease(scenario: Versions, {capiVersions}: Catalog) {
  const component = componentOf("infrastructure", scenario);
  const version = component && versionOf(component, scenario);
  const row = capiVersions.find((each) => each.component === component && each.version === version);
  return row?.builtWith ? {...row, name: `${row.component.toUpperCase()} ${row.version}`} : undefined;
}

/** The contract that a provider speaks, with the release of Cluster API that drops it, if one is known. */
export function contractEnd(scenario: Versions, catalog: Catalog) {
  const release = providerRelease(scenario, catalog);
  const row = catalog.capiContracts.find(({id}) => id === release?.contract);
  return release && row?.endsWith ? {...row, name: release.name} : undefined;
}

export function versionNotices(scenario: Versions, catalog: Catalog): Notice[] {
  const release = providerRelease(scenario, catalog);
  if (!release) return [];
  const {name: provider, builtWith, needs, contract, source} = release;
  const {capiVersion: capi} = scenario;
  const ends = contractEnd(scenario, catalog);
  const end = ends && {release: ends.endsWith, month: monthText(ends.endsOn ?? "")};
  const chosen = capi === capiFor(scenario.provider, scenario.providerVersion) ? "by-plan" : "chosen";
  const fillings = {provider, builtWith, capi, contract};
  return [
    ...(builtWith === capi ? [] : [createNotice(catalog, `untested-versions/${chosen}`, fillings, {source})]),
    ...(needs ? [createNotice(catalog, "provider-needs", {provider, needs}, {source})] : []),
    ...(ends ? [createNotice(catalog, "contract-ends", {provider, contract, ...end}, {source: ends.source})] : [])
  ];
}
