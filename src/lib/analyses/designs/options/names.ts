// Names and describes a design, and keeps the names of a list apart.

import {groups} from "d3-array";
import {memoize} from "../../../common/engine/memoize.js";
import {formatCount, upperFirst} from "../../../common/text/format.js";
import {formatTruncatedList} from "../../../common/text/message-template.js";
import {formatMessage, type MessageKey} from "../../../inputs/catalog/messages.js";
import type {Catalog} from "../../../inputs/catalog/tables.js";
import type {ScenarioInput} from "../../../inputs/scenario/fields.js";
import {sharesLostRegion} from "../../../inputs/scenario/shared-failover.js";
import {listHubNames} from "../../../model/placement/hubs.js";
import type {BomPlan} from "../../../model/plan/bom-plan.js";
import {getLayoutNameAndDescription, type LayoutNameAndDescription} from "../candidates/describe.js";
import {createFleet, type Fleet, getKeptReserve} from "../candidates/settings.js";
import type {Option} from "./rows.js";

/** Returns the name of a plan's own design, such as "Regional with failover". */
export const getDesignName = memoize(
  (bomPlan: BomPlan, catalog: Catalog, today: string): string =>
    nameDesign({}, createFleet(bomPlan.inputs, catalog, today, bomPlan)).name
);

export function nameDesign(changes: ScenarioInput, {planBom, planPeak, catalog}: Fleet): LayoutNameAndDescription {
  const planned = planBom(changes).ordered;
  const {management, scenario} = planned;
  const hubs = listHubNames(management);
  const isOneRegion = management.regions.length === 1;
  const hasRemoteRegions = hubs.length < management.regions.length;
  const isFromGuide = management.layout === "sharded" || (management.layout === "hierarchical" && hubs.length > 1);
  const own = getLayoutNameAndDescription(planned, catalog);
  const text = (key: MessageKey<"layout-row">, params = {}) => formatMessage(catalog, `layout-row/${key}`, params);

  function nameLayout(): string {
    if (isFromGuide) return own.name;
    if (hubs.length > 1) return formatMessage(catalog, "layout-name/regional", {hubs: hubs.length, hasRemoteRegions});
    if (!isOneRegion) return formatMessage(catalog, "layout-name/multi");
    if (management.clusters > (management.environments?.length ?? 1))
      return text("several", {count: management.clusters});
    return planPeak(changes).management.clusters > management.clusters ? text("single-first") : own.name;
  }

  const hasReserve = getKeptReserve(planned) !== "none";
  const hasFailover = hasReserve && (isOneRegion || scenario.survive === "region");
  const isShared = hasFailover && hubs.length > 2 && sharesLostRegion(scenario);
  return {
    name: text("name", {name: nameLayout(), isShared, hasFailover, hasReserve}),
    description:
      !isFromGuide && (hubs.length === 1 || hasRemoteRegions)
        ? text("hubs", {count: management.clusters, hubs: !isOneRegion && hubs})
        : upperFirst(own.description)
  };
}

/** What can set two designs of one name apart, from the most telling. */
const qualifiers: readonly ((row: Option) => string)[] = [
  ({offer}) => formatCount(offer.design.managementClusters, "management clusters"),
  ({hubs}) => formatTruncatedList(hubs),
  ({offer}) => `${formatCount(offer.design.finalManagementClusters, "management clusters")} at the horizon`,
  ({offer}) => (offer.design.failoverReserve === "standby" ? "standby" : "spread reserve"),
  ({isCurrent, id}) => (isCurrent ? "your settings" : id.startsWith("offer-") ? "reassigned" : "")
];

/**
 * Adds a qualifier to each name that several rows have, as in "Centralized (4 management clusters)".
 *
 * @param named rows that keep their names, because they are already on screen
 */
export function separateNames(rows: readonly Option[], named: readonly Option[] = []): Option[] {
  const names = new Map<Option, string>();
  const getBase = ({name}: Option) => name.replace(/ \(.*\)$/, "");

  for (const [base, alike] of groups([...named, ...rows], getBase)) {
    if (alike.length < 2) continue;
    const taken = new Set(named.map(({name}) => name));
    for (const row of alike.filter((each) => rows.includes(each))) {
      const qualified = (qualifier: string) => (qualifier ? `${base} (${qualifier})` : base);
      const isTelling = (qualify: (typeof qualifiers)[number]) =>
        !taken.has(qualified(qualify(row))) && alike.every((other) => other === row || qualify(other) !== qualify(row));
      const name = qualified(qualifiers.find(isTelling)?.(row) ?? `variant ${alike.indexOf(row) + 1}`);
      names.set(row, name);
      taken.add(name);
    }
  }

  return rows.map((row) => {
    const name = names.get(row);
    return name ? {...row, name, offer: {...row.offer, label: name}} : row;
  });
}
