// Restores the sizing and prices with which release 0.7.0 compared management cluster counts. A link or a scenario file
// does not record its count, so a saved plan keeps it only if that comparison has the same outcome. No BOM is sized this way.

import {memoize} from "../../common/engine/memoize.js";
import {selectPriceBook} from "../../inputs/catalog/catalog-prices.js";
import {getModelParameterRow} from "../../inputs/catalog/lookup.js";
import type {Catalog} from "../../inputs/catalog/tables.js";
import type {Region} from "../../inputs/scenario/field-kinds.js";
import type {Scenario} from "../../inputs/scenario/fields.js";
import {applyOverrides} from "../../inputs/scenario/overrides/apply.js";
import {getRegionPriceBookId} from "../../inputs/scenario/region-providers.js";
import {mapToReferenceRegion} from "../base/price-regions.js";

/** The values at which the rules of later releases have no effect. */
const legacyRules = {
  "rule/node-size-saving": 8,
  "rule/node-disk-cost": 0,
  "rule/server-gib-per-vcpu": 7.5,
  "rule/small-pool-nodes": Number.MAX_SAFE_INTEGER,
  "rule/etcd-memory-quotas": 0,
  "rule/etcd-example-data": Number.MAX_SAFE_INTEGER,
  "rule/metrics-outage-hours": 0,
  "rule/metrics-block-hours": 0,
  "rule/nutanix-hosts": 0,
  "rule/nutanix-rf3-hosts": 0
};

/** Overriding one of these rules, even with its own value, keeps a pool from getting smaller nodes. */
const standardSizeRules = ["worker-vcpu", "hosted-node-vcpu"];

/** Returns the scenario and the catalog on which management cluster counts are compared. Most plans keep their own. */
export function getCountInputs(scenario: Scenario, catalog: Catalog): {scenario: Scenario; catalog: Catalog} {
  if (!scenario.legacyCount) return {scenario, catalog};

  const sizes = standardSizeRules.map((id) => [`rule/${id}`, getModelParameterRow(catalog, id).value]);
  const overrides = {...legacyRules, ...Object.fromEntries(sizes), ...scenario.overrides};
  const borrowPrices = (region: Region): Region => {
    const {prices} = selectPriceBook(catalog, getRegionPriceBookId(region.name, scenario));
    const reference = prices && mapToReferenceRegion(region, prices);
    return reference ? {...region, priceRegion: reference.priceRegion} : region;
  };
  return {
    scenario: {...scenario, overrides, regions: scenario.regions.map(borrowPrices)},
    catalog: markAsLegacy(applyOverrides(catalog, {overrides}))
  };
}

const markAsLegacy = memoize(
  (catalog: Catalog): Catalog => ({...catalog, serverSize: undefined, usesVersion14Sizing: true})
);
