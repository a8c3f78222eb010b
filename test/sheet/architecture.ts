// Describes what an option must keep, from its priced plan, and lists the options that an edit redesigned.

import {applyOption, type Sheet, type SheetOption} from "../../src/lib/analyses/compare/sheet/sheet.js";
import {memoize} from "../../src/lib/common/engine/memoize.js";
import type {ScenarioInput} from "../../src/lib/inputs/scenario/fields.js";
import {listRegionNames} from "../../src/lib/inputs/scenario/region-references.js";
import {plan} from "../../src/lib/model/plan/plan.js";
import {prepare} from "./plans.js";

export const describeArchitecture = memoize((given: ScenarioInput) => {
  const {input, catalog} = prepare(given);
  const {management, scenario, cost} = plan(input, catalog);
  const {survive, failoverReserve, placement, priceBook, hosts, bareMetal, regionProviders} = scenario;
  return {
    hubs: management.regions.flatMap(({name, managementClusters}) => (managementClusters ? name : [])).sort(),
    failover: [survive, failoverReserve].join(),
    // Fewer than three regions have nothing to share.
    isShared: scenario.regions.length > 2 ? placement === "balanced" : undefined,
    place: regionProviders.length ? "hybrid" : priceBook === "onprem" ? `${hosts} ${bareMetal}` : priceBook,
    isPriced: !cost?.unpriced.length
  };
});

/** Lists what changed in each option that the user added or named, other than the one that the edit names. */
export function listRedesigns(before: Sheet, after: Sheet, except?: number): string[] {
  const isKept = ({id, name}: SheetOption) => id !== except && (id > 0 || name);
  return before.options.filter(isKept).flatMap((option) => {
    const edited = after.options.find(({id}) => id === option.id);
    const [old, now] = [applyOption(before, option), edited && applyOption(after, edited)];
    if (old.problem || !now) return [];

    const [oldRegions = [], regions = []] = [old.input, now.input].map(listRegionNames);
    const a = describeArchitecture(old.input);
    const hasLostHub = a.hubs.some((hub) => !regions.includes(hub));
    if (now.problem) return hasLostHub || old.input.managedFrom ? [] : `${option.id}: ${now.problem}`;

    // A hub in each region is a rule, and a fleet with none of the old regions is another fleet.
    const b = describeArchitecture(now.input);
    const isInEach = a.hubs.length === oldRegions.length && b.hubs.length === regions.length;
    const keepsHubs =
      isInEach || String(a.hubs) === String(b.hubs) || !oldRegions.some((name) => regions.includes(name));
    // The regions' providers are part of the fleet, and decide the places and the hubs of a hybrid one.
    const isOtherFleet = (a.place === "hybrid") !== (b.place === "hybrid");
    const isSame =
      (isOtherFleet || (keepsHubs && a.place === b.place)) &&
      a.failover === b.failover &&
      (a.isShared ?? b.isShared) === (b.isShared ?? a.isShared) &&
      (b.isPriced || !a.isPriced);
    return isSame ? [] : `${option.id}: ${JSON.stringify(a)} became ${JSON.stringify(b)}`;
  });
}
