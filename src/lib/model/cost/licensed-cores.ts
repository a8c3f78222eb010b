// Counts the cores of a server that a hypervisor license must cover, and decides at which price they are counted.

import {evaluateAsNumbers, figure, type ModelValue} from "../../common/engine/value.js";
import {getModelParameterValue} from "../../inputs/catalog/lookup.js";
import type {Catalog} from "../../inputs/catalog/tables.js";
import type {Scenario} from "../../inputs/scenario/fields.js";
import {getRegionProvider} from "../../inputs/scenario/region-providers.js";
import {usesBareMetalNodes} from "../../inputs/scenario/scenario.js";
import {createSizingContext} from "../base/context.js";
import {isUserSupplied} from "../base/cost-parameters.js";
import type {RateContext} from "./pricing.js";

/** The ID of the annual hypervisor license price per host core. */
export const HYPERVISOR_LICENSE_PRICE_ID = "onprem/licence-usd-per-core";

/** The rule with the annual price per core at which servers are chosen, until the user enters one. */
export const NOMINAL_LICENSE_RULE = "nominal-license-usd-per-core";

/** Returns whether servers are chosen at the nominal license price. Any entered price replaces it, even 0. */
export function usesNominalLicense(rates: RateContext): boolean {
  const {scenario} = rates;
  return (
    (scenario.provider === "nutanix" || scenario.provider === "vsphere") &&
    !usesBareMetalNodes(scenario) &&
    !isUserSupplied(HYPERVISOR_LICENSE_PRICE_ID, rates)
  );
}

/** Returns the cores to license on one server of a region. vSphere has a minimum. */
export function countLicensedCores(
  cores: ModelValue,
  region: string,
  {scenario, catalog}: Pick<RateContext, "scenario" | "catalog">
): ModelValue {
  const provider = getRegionProvider(region, {...scenario, regions: []});
  if (provider !== "vsphere" || usesBareMetalNodes(scenario)) return cores;
  return figure("Licensed cores per server", "cores")`
    max({cores}${cores}, {vSphere's minimum}${getModelParameterValue(catalog, "vsphere-min-cores")})`;
}

/** Returns `countLicensedCores()` for a server of a finished plan. */
export const getLicensedCores = (cores: number, region: string, scenario: Scenario, catalog: Catalog): number =>
  evaluateAsNumbers(() => countLicensedCores(cores, region, createSizingContext(scenario, catalog)));
