// Counts the cores of a server that a hypervisor license must cover.

import {evaluateAsNumbers, figure, type ModelValue} from "../../common/engine/value.js";
import {getModelParameterValue} from "../../inputs/catalog/lookup.js";
import type {Catalog} from "../../inputs/catalog/tables.js";
import type {Scenario} from "../../inputs/scenario/fields.js";
import {getRegionProvider} from "../../inputs/scenario/region-providers.js";
import {usesBareMetalNodes} from "../../inputs/scenario/scenario.js";
import {createSizingContext} from "../base/context.js";
import type {RateContext} from "./pricing.js";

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
