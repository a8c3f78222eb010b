// Prorates the hypervisor license over existing hosts, whether the user listed them or not. The VMs pay for the cores
// of the hosts that they fill, so the license is not part of their weighted share of a host's other costs.

import {sum} from "d3-array";
import {sumValuesBy} from "../../common/engine/common-formulas.js";
import {buildLowPlanHigh} from "../../common/engine/estimates.js";
import {createValueCitingScenarioField, evaluateAsNumbers, figure} from "../../common/engine/value.js";
import type {TraceableBomLine} from "../base/bill.js";
import {readOnPremPrice} from "./chargeback-rates.js";
import {getListedHosts} from "./existing-hosts.js";
import {isObjectStorageBomLine} from "./host-packing.js";
import {computeRequiredCores} from "./hosts.js";
import {countLicensedCores, HYPERVISOR_LICENSE_PRICE_ID} from "./licensed-cores.js";
import {getOnPremCostParameter, type PricingContext, type TraceableCostLine} from "./pricing.js";
import {createOnPremCostLine} from "./servers.js";

/** Prices the share of a region's licensed cores that some VMs use: that of its CPU or its memory, whichever is larger. */
export function priceExistingHostLicense(
  region: string,
  lines: readonly TraceableBomLine[],
  pricing: PricingContext
): TraceableCostLine[] {
  const hasPrice = readOnPremPrice(HYPERVISOR_LICENSE_PRICE_ID, pricing.scenario, pricing.book) > 0;
  const vms = hasPrice ? lines.filter((line) => !isObjectStorageBomLine(line)) : [];
  if (!vms.length) return [];

  const hosts = evaluateAsNumbers(() => sumListedHosts(region, pricing));
  const cite = (label: string, unit: string, value: number) =>
    createValueCitingScenarioField("ownHosts", label, unit, value);
  const cores = buildLowPlanHigh((bound) => {
    const memoryGiB = sumValuesBy("Memory required", "GiB", vms, (line) => line.total.memoryGiB[bound]);
    return figure("Licensed cores that the VMs use", "cores")`
      {licensed cores}${cite("Licensed cores of your hosts", "cores", hosts.licensedCores)} × max(
      {cores required}${computeRequiredCores(vms, bound, pricing)} / {cores for VMs}${cite("Cores for VMs, without spare hosts", "cores", hosts.cores)},
      {memory required}${memoryGiB} / {memory for VMs}${cite("Memory for VMs, without spare hosts", "GiB", hosts.memoryGiB)})`;
  });

  const priced = "licence-usd-per-core";
  const price = figure("Monthly license cost per core", "USD/core-month")`
    {annual price}${getOnPremCostParameter(priced, pricing)} / 12`;
  const id = `region${1 + pricing.scenario.regions.findIndex(({name}) => name === region)}/licence`;
  const fields = {id, region, kind: "licence", item: "Licences", priced, unit: "core-month"} as const;
  return [createOnPremCostLine(fields, price, cores, pricing)];
}

/** Sums a region's hosts. A region without listed hosts has the price book's. Call it with the number evaluator. */
function sumListedHosts(region: string, pricing: PricingContext) {
  const read = (name: string) => Number(getOnPremCostParameter(name, pricing));
  const {sizes} = getListedHosts(region, pricing);
  const count = ({hosts}: (typeof sizes)[number]) => hosts || read("hosts-in-cluster");
  const spares = Math.min(read("reserve-hosts"), sum(sizes, count) - 1);
  const sumUsable = (key: "cores" | "memoryGiB") =>
    Math.max(1, sum(sizes, (size) => count(size) * size.allocatable[key]) - spares * sizes[0].allocatable[key]);

  return {
    licensedCores: sum(
      sizes,
      (size) => count(size) * Number(countLicensedCores(size.installed.cores, region, pricing))
    ),
    cores: sumUsable("cores"),
    memoryGiB: sumUsable("memoryGiB")
  };
}
