// Divides a scenario into cells. A cell is the smallest part that an option can change: one setting, one entry of a
// map, or a group of settings that are valid only together.

import {sort} from "d3-array";
import {isSameData} from "../../../common/engine/memoize-by-value.js";
import {type FieldKey, fieldKeys, type ScenarioInput, scenarioFields} from "../../../inputs/scenario/fields.js";
import {expandMonthlyCosts} from "../../../inputs/scenario/notebook/monthly-costs.js";
import {getRegionBook} from "../../../inputs/scenario/rename-regions.js";
import {resolvePriceBookId, usesNewOnPremServers} from "../../../inputs/scenario/scenario.js";
import {HYPERVISOR_LICENSE_PRICE_ID} from "../../../model/cost/licenses.js";
import {joinRows, NOTEBOOK_CELL, NOTEBOOK_FACT, splitRows} from "./notebook-cells.js";

/**
 * Values by cell ID, such as "layout", "licences.fleetCore" or "pools|aws". `null` means the default. Links store
 * these IDs, so they must keep their meaning.
 */
export type Cells = Readonly<Record<string, unknown>>;

const splitKeys = (text: string) => text.split(/\s+/) as FieldKey[];

const groups: ReadonlyMap<string, readonly FieldKey[]> = new Map(
  Object.entries({
    fleet: splitKeys(`clusters machines machinesPerCluster classes regions regionClusters regionMachines profileGrowth
      environments controlPlaneMachines machineDeployments fleetReading`),
    growth: splitKeys(`mode to targetDate growthPercent by clustersPercent machinesPercent clustersNumber
      machinesNumber per milestones growthEvents`),
    provider: splitKeys("provider providerVersion capiVersion"),
    layout: splitKeys(`layout managementClusters minManagementClusters managementRegions scaleOutAt failoverReserve
      hybridManagement hubs managedFrom placement keptPlacement lockHardware lockedCounts`),
    place: splitKeys("priceBook hosts bareMetal commitment"),
    server: splitKeys("server serverSize serverCount"),
    approval: splitKeys("approved owned")
  })
);

export const fleetKeys = groups.get("fleet") ?? [];

const groupByKey = new Map([...groups].flatMap(([id, keys]) => keys.map((key) => [key, id] as const)));

/** The maps whose entries are independent. The others, such as `ownHosts`, describe one thing. */
const entryKeys = splitKeys("prices overrides licences oneTimeCosts components quota quotaEach");

/** The cell with the names of the regions, starting with the home. A hub can change it without changing the fleet. */
export const REGION_ORDER = "regionOrder";

/** Starts the ID of the cloud region that prices a region of the fleet. */
export const PRICE_REGION = "priceRegion.@";

const byPurchase = (input: ScenarioInput) => (usesNewOnPremServers(input) ? "servers" : resolvePriceBookId(input));
const byNodeKind = (input: ScenarioInput) => (input.bareMetal ? "metal" : "vm");

/** The services that only a cloud has. */
export const cloudOnlyIds: readonly string[] = splitKeys(
  "managedMetrics managedControlPlane controlPlaneTier extendedSupport"
);

/** The cells that have one value per place. All options in that place share it. */
const scopes = new Map<string, (input: ScenarioInput) => string>([
  ["ownBook", resolvePriceBookId],
  ["discountPercent", resolvePriceBookId],
  ["pools", resolvePriceBookId],
  ["instanceFamilies", resolvePriceBookId],
  ...cloudOnlyIds.map((id) => [id, resolvePriceBookId] as const),
  ["oneTimeCosts.network", byPurchase],
  ["oneTimeCosts.racks", byPurchase],
  ["server", byNodeKind],
  [`prices.${HYPERVISOR_LICENSE_PRICE_ID}`, byNodeKind]
]);

/** Returns the ID that a cell has in a plan's place, such as "pools|aws". */
export function addScope(id: string, input: ScenarioInput): string {
  const scope = id.startsWith(PRICE_REGION)
    ? getRegionBook(id.slice(PRICE_REGION.length), input)
    : scopes.get(id)?.(input);
  return scope ? `${id}|${scope}` : id;
}

export const omitScope = (id: string): string => id.replace(/\|[a-z]+$/, "");

const isEmpty = (value: unknown) => value == null || (typeof value === "object" && !Object.keys(value).length);

/** Returns a scenario's cells, without scopes. `regions` becomes three: the fleet's, their order and their prices. */
export function splitCells(given: ScenarioInput): Cells {
  const input = expandMonthlyCosts(given);
  const cells: Record<string, unknown> = {};
  for (const key of fieldKeys) {
    let value: unknown = input[key];
    // The default number of control plane machines depends on the provider.
    if (isEmpty(value) || (value === scenarioFields[key].default && key !== "controlPlaneMachines")) continue;

    if (key === "regions") {
      const regions = input.regions ?? [];
      cells[REGION_ORDER] = regions.map(({name}) => name);
      for (const {name, priceRegion} of regions) if (priceRegion) cells[PRICE_REGION + name] = priceRegion;
      value = sort(regions, ({name}) => name).map(({name, share}) => ({name, share}));
    }

    const group = groupByKey.get(key);
    if (key === "lines" || key === "values") Object.assign(cells, splitRows(key, input[key] ?? []));
    else if (group) cells[group] = {...(cells[group] as object), [key]: value};
    else if (!entryKeys.includes(key)) cells[key] = value;
    else for (const [name, amount] of Object.entries(value as object)) cells[`${key}.${name}`] = amount;
  }
  return cells;
}

/** Returns a scenario's cells, each with the scope of its place. */
export const toCells = (input: ScenarioInput): Cells =>
  Object.fromEntries(Object.entries(splitCells(input)).map(([id, value]) => [addScope(id, input), value]));

/** Returns the settings in one cell. The order of the regions, their prices and the cells of the Notebook are not settings by themselves. */
export function toSettings(scoped: string, value: unknown): ScenarioInput {
  const id = omitScope(scoped);
  if (value == null || id === REGION_ORDER || id.startsWith(PRICE_REGION) || NOTEBOOK_CELL.test(id)) return {};
  if (groups.has(id)) return value as ScenarioInput;

  const [, key = id, entry] = /^(\w+)\.(.+)$/s.exec(id) ?? [];
  return {[key]: entry ? {[entry]: value} : value};
}

/** Returns the scenario that some cells describe. It is not validated. */
export function joinCells(cells: Cells): ScenarioInput {
  const placeIds = ["fleet", "provider", "regionProviders", "place", "ownHosts", "free", "vmSizes"];
  const place: ScenarioInput = Object.assign({}, ...placeIds.map((id) => toSettings(id, cells[id])));

  const input: Record<string, unknown> = {...joinRows(cells)};
  for (const [scoped, cell] of Object.entries(cells)) {
    if (addScope(omitScope(scoped), place) !== scoped) continue;
    for (const [key, value] of Object.entries(toSettings(scoped, cell)))
      input[key] = entryKeys.includes(key as FieldKey) ? {...(input[key] as object), ...(value as object)} : value;
  }
  if (!place.regions) return input;

  // A region that the order does not know comes last.
  const order = (cells[REGION_ORDER] ?? []) as readonly string[];
  const regions = sort(place.regions, ({name}) => (order.includes(name) ? order.indexOf(name) : order.length));
  return {
    ...input,
    regions: regions.map((region) => {
      const priceRegion = cells[addScope(PRICE_REGION + region.name, place)] as string | null | undefined;
      return priceRegion ? {...region, priceRegion} : region;
    })
  };
}

/** These lists follow the order of the regions, which has its own cell. */
const unorderedIds = ["regionProviders", "regionLocations"];

/** Returns whether a cell has the same value in two sets of cells. */
export function isSameCell(id: string, a: Cells, b: Cells): boolean {
  const read = (cells: Cells) =>
    unorderedIds.includes(id) ? sort((cells[id] ?? []) as readonly string[]) : (cells[id] ?? null);
  return isSameData(read(a), read(b));
}

export const listChangedCells = (a: Cells, b: Cells): string[] =>
  Object.keys({...a, ...b}).filter((id) => !isSameCell(id, a, b));

export const filterCells = (cells: Cells, isKept: (id: string) => boolean): Cells =>
  Object.fromEntries(Object.entries(cells).filter(([id]) => isKept(id)));

/** The facts by what the user calls them. Options are on equal terms only while they share these. */
const facts: Readonly<Record<string, RegExp>> = {
  fleet: /^(fleet|provider|regionLocations|regionRtt)$/,
  growth: /^(growth|start|horizon)$/,
  prices: /^(wanPrice|ownBook|discountPercent)$|^(prices|licences|oneTimeCosts)\./,
  [NOTEBOOK_FACT]: NOTEBOOK_CELL,
  hardware: /^(ownHosts|free|ownNodes|runningTiers|etcdDiskMs)$/,
  assumptions: /^(seriesPerCluster|podsPerMachine|measured)$|^overrides\./
};

/** Returns the kind of fact in a cell, such as "fleet" or "prices", or `undefined` if the cell is a choice. */
export const nameFact = (id: string): string | undefined =>
  Object.keys(facts).find((name) => facts[name]?.test(omitScope(id)));

/** These describe the meeting and its requirements, so no option has its own. */
const commonIds = splitKeys(
  "name currency notebookCurrency confirmed rtoMinutes maxBlastRadius maxRttMs budget totalBudget"
);

export const isCommon = (id: string): boolean => commonIds.includes(id as FieldKey);

/** Returns whether a cell is something that options can differ in and still be ranked. */
export const isChoice = (id: string): boolean =>
  !nameFact(id) && !isCommon(id) && id !== REGION_ORDER && !id.startsWith(PRICE_REGION);
