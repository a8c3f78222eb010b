// Models one on-premises server: its capacity for VMs, its power draw and its cost lines for depreciation, support,
// licenses, electricity and rack space.

import {
  fractionOfTotalFormula,
  maxFormula,
  priceTimesQuantityFormula,
  productFormula,
  sumFormula
} from "../../common/engine/common-formulas.js";
import type {LowPlanHigh} from "../../common/engine/estimates.js";
import {type Formula, formula} from "../../common/engine/formula.js";
import {
  branchOnModelValues,
  createValueCitingScenarioField,
  createValueCitingTableCell,
  evaluateAsNumbers,
  figure,
  type ModelValue,
  type Operand,
  toLowPlanHigh
} from "../../common/engine/value.js";
import {getModelParameterRow} from "../../inputs/catalog/lookup.js";
import {getProviderMetadata} from "../../inputs/catalog/vocabulary.js";
import {listFleetProviders} from "../../inputs/scenario/region-providers.js";
import {usesBareMetalNodes} from "../../inputs/scenario/scenario.js";
import {findCostParameterRow, isUserSupplied} from "../base/cost-parameters.js";
import {usesDataFoundation} from "../demand/data-foundation.js";
import {averagePaidPrice, type PaidLot} from "./average-price.js";
import {scaleToSet} from "./drive-sets.js";
import {countLicensedCores} from "./licensed-cores.js";
import {cacheByRates} from "./price-cache.js";
import {
  createCostLine,
  findPricedSite,
  getCostItemLabel,
  getLikelyCostParameter,
  getOnPremCostParameter,
  getSitePriceName,
  type PricingContext,
  type RateContext,
  type TraceableCostLine,
  userSuppliedPriceDefaultProvenance
} from "./pricing.js";
import {
  findConfiguration,
  findPartsDate,
  findQuote,
  getServerModelCostParameter,
  getServerPriceId
} from "./server-models.js";

/** The capacity that one on-premises host has for VMs, and its power draw. */
export interface HostCapacityAndWatts {
  readonly cores: ModelValue;
  readonly memoryGiB: ModelValue;
  /** The usable disk space in GB, allowing for replication and the maximum fill ratio. */
  readonly diskGB: ModelValue;
  /** The usable space for object storage in GB with a hard drive in every bay, or 0 if the host has no hard drives. */
  readonly drivesGB: ModelValue;
  readonly iops: ModelValue;
  readonly watts: ModelValue;
}

const afterHypervisor = formula("max(0, {total} − {hypervisor})");
const afterStorageController = formula("max(0, {total} − {storage controller} − {hypervisor})");
const afterCeph = formula("max(0, {total} − {Ceph daemons} − {hypervisor})");

/** Returns whether each host runs a storage controller VM. Entering its size implies that it does. */
function hasStorageController(pricing: RateContext): boolean {
  return (
    listFleetProviders(pricing.scenario).some((id) => getProviderMetadata(id).isHyperconverged) ||
    ["onprem/cvm-cores", "onprem/cvm-memory-gib", "onprem/cvm-disk-tb"].some((id) => isUserSupplied(id, pricing))
  );
}

/** Returns whether new servers keep their VMs' disks in Ceph, whose daemons run on every server. */
export function storesVmsInCeph(pricing: RateContext): boolean {
  const {scenario, catalog} = pricing;
  return (
    scenario.hosts === "new" &&
    listFleetProviders(scenario).some((id) => getProviderMetadata(id).usesCeph) &&
    !usesBareMetalNodes(scenario) &&
    !hasStorageController(pricing) &&
    getModelParameterRow(catalog, "ceph-copies").value > 0
  );
}

/** The formula for a host's usable disk space in GB, allowing for replication and the maximum fill ratio. */
const usableDisk = formula("{raw TB} × 1000 / max(1, {replicas}) × {maximum fill ratio}");
const usableAfterController = formula(
  "max(0, {raw TB} − {storage controller}) × 1000 / max(1, {replicas}) × {maximum fill ratio}"
);
const storageInputs = ["replication-factor", "fill-limit"];

/**
 * The formula for a host's average power draw in watts. Headroom defines the formula, and takes its coefficients from
 * the Cloud Carbon Footprint project.
 */
const hostWatts = formula(
  "{cores} × {threads per core} × ({idle W} + min(1, {CPU utilization}) × ({busy W} − {idle W})) + {GiB} × {W/GiB} + {TB} × {W/TB}"
);

/** Computes the VM capacity and power draw of a server model, optionally with hard drives for object storage. */
export const computeHostCapacityAndWatts = cacheByRates(buildHostCapacityAndWatts);

function buildHostCapacityAndWatts(pricing: RateContext, size = "", hasDrives = false): HostCapacityAndWatts {
  const fromParameters = (label: string, unit: string, rule: Formula, ...names: string[]) =>
    figure(label, unit, rule, ...names.map((name) => getServerModelCostParameter(name, size, pricing)));
  const allocatable = (what: string, unit: string, name: string) => {
    if (usesBareMetalNodes(pricing.scenario)) return getServerModelCostParameter(name, size, pricing);
    const label = `${what} available to VMs per host`;
    if (storesVmsInCeph(pricing))
      return fromParameters(label, unit, afterCeph, name, `ceph-${name}`, `host-reserve-${name}`);
    return hasStorageController(pricing)
      ? fromParameters(label, unit, afterStorageController, name, `cvm-${name}`, `host-reserve-${name}`)
      : fromParameters(label, unit, afterHypervisor, name, `host-reserve-${name}`);
  };
  return {
    cores: allocatable("Cores", "cores", "cores"),
    memoryGiB: allocatable("Memory", "GiB", "memory-gib"),
    diskGB:
      hasStorageController(pricing) && !usesBareMetalNodes(pricing.scenario)
        ? fromParameters(
            "Usable disk per host",
            "GB",
            usableAfterController,
            "disk-tb",
            "cvm-disk-tb",
            ...storageInputs
          )
        : figure(
            "Usable disk per host",
            "GB",
            usableDisk,
            getServerModelCostParameter("disk-tb", size, pricing),
            getVmDiskCopies(pricing),
            getOnPremCostParameter("fill-limit", pricing)
          ),
    drivesGB: hasDrives
      ? fromParameters("Usable hard drive capacity per host", "GB", usableDisk, "drives-tb", ...storageInputs)
      : createValueCitingScenarioField("hosts", "Hard drive capacity per host", "GB", 0),
    iops: getLikelyCostParameter("onprem/disk-iops", pricing),
    watts: raiseToMinimumPower(
      fromParameters("Power draw per host", "W", hostWatts, ...processorInputs, ...otherInputs),
      pricing
    )
  };
}

/** Returns the storage replication factor of VM disks. */
export function getVmDiskCopies(pricing: Pick<RateContext, "scenario" | "catalog" | "book">): ModelValue {
  const isCeph =
    storesVmsInCeph(pricing) ||
    (usesDataFoundation(pricing.scenario) && getModelParameterRow(pricing.catalog, "ceph-copies").value > 0);
  return isCeph && !isUserSupplied("onprem/replication-factor", pricing)
    ? createValueCitingTableCell("rules.csv", getModelParameterRow(pricing.catalog, "ceph-copies"), "value")
    : getOnPremCostParameter("replication-factor", pricing);
}

/** A small CPU needs the same chassis as a large one. A user's own figures per thread are taken as they are. */
function raiseToMinimumPower(watts: ModelValue, pricing: RateContext): ModelValue {
  const isOwn = (name: string) => isUserSupplied(`onprem/watts-${name}`, pricing);
  if (!isOwn("minimum") && (isOwn("idle-per-thread") || isOwn("full-per-thread"))) return watts;
  return figure(
    "Power draw per host, at least the minimum",
    "W",
    maxFormula,
    watts,
    getOnPremCostParameter("watts-minimum", pricing)
  );
}

const processorInputs = ["cores", "threads-per-core", "watts-idle-per-thread", "utilisation", "watts-full-per-thread"];
const otherInputs = ["memory-gib", "watts-per-gib", "disk-tb", "watts-per-tb"];

interface Equipment {
  readonly price: ModelValue;
  readonly watts: ModelValue;
  /** The annual support cost as a fraction of the price. */
  readonly support: ModelValue;
}

/** Returns the price, power draw and support rate of one set of hard drives. */
export function getHardDrivePriceAndPower(drivesPerSet: number, pricing: RateContext): Equipment {
  const input = (name: string) => getOnPremCostParameter(name, pricing);
  const watts = figure("Hard drive power draw per server", "W")`
    {TB}${input("drives-tb")} × {W/TB}${input("watts-per-drives-tb")}`;
  return {
    price: scaleToSet("Price of a set of hard drives", "USD", input("drives-usd"), drivesPerSet),
    watts: scaleToSet("Power draw of a set of hard drives", "W", watts, drivesPerSet),
    support: input("support-rate")
  };
}

/**
 * Returns annual support as a fraction of a server's price: the user's rate if set, or else the server model's rate.
 */
function getSupportRate(size: string, pricing: RateContext): ModelValue {
  const sharedId = "onprem/support-rate";
  const modelId = `onprem/${findConfiguration(size) ? "parts" : size}/support-rate`;
  const hasOwnRate = !isUserSupplied(sharedId, pricing) && pricing.book.host.some(({id}) => id === modelId);
  return getLikelyCostParameter(hasOwnRate ? modelId : sharedId, pricing);
}

const yearlyShare = formula("{price} × {annual rate} / 12");

/** Returns the amortized monthly cost of one server in USD, including support, licenses, electricity and rack space. */
export const computeServerMonthlyCost = cacheByRates(
  (pricing, size: string, region: string, hasLicense: boolean): ModelValue => {
    const {watts} = computeHostCapacityAndWatts(pricing, size);
    const input = (name: string) => getServerModelCostParameter(name, size, pricing);
    const server = {price: input("server-usd"), watts, support: getSupportRate(size, pricing)};
    const licenses = hasLicense ? [computeMonthlyLicense(size, input("licence-usd-per-core"), pricing)] : [];
    return computeMonthlyCost("Host cost", server, region, pricing, ...licenses);
  }
);

/** Returns the monthly USD that the license of one server costs at an annual price per core. */
export function computeMonthlyLicense(size: string, rate: ModelValue, pricing: RateContext): ModelValue {
  const cores = countLicensedCores(getServerModelCostParameter("cores", size, pricing), "", pricing);
  return figure("Licenses per month", "USD/month", yearlyShare, cores, rate);
}

/** Returns the fraction of a host's amortized monthly cost that is depreciation. */
export function computeDepreciationShareOfHostCost(pricing: PricingContext, region: string): ModelValue {
  const price = getServerModelCostParameter("server-usd", "", pricing);
  const months = getLikelyCostParameter("onprem/amortisation-months", pricing);
  const share = figure("Depreciation per month", "USD/month", monthlyDepreciation, price, months);
  return figure(
    "Depreciation share of host cost",
    "ratio",
    fractionOfTotalFormula,
    share,
    computeServerMonthlyCost(pricing, "", region, false)
  );
}

/** Returns the amortized monthly cost of one set of hard drives in USD, including support, power and rack space. */
export function computeHardDriveMonthlyCost(drivesPerSet: number, pricing: RateContext): ModelValue {
  return computeMonthlyCost("Hard drive cost", getHardDrivePriceAndPower(drivesPerSet, pricing), "", pricing);
}

/** Returns how much more one watt costs in a region than at the fleet-wide prices, in USD per month. */
export function computePowerPremium(region: string, pricing: PricingContext): number {
  if (!findPricedSite(region, pricing)) return 0;

  const priceIn = (site: string) =>
    evaluateAsNumbers(() => computeMonthlyCost("One watt", {price: 0, watts: 1, support: 0}, site, pricing));
  return priceIn(region) - priceIn("");
}

/** The formula for straight-line depreciation per month, over a period of at least one month. */
const monthlyDepreciation = formula("{price} / max(1, {depreciation months})");

const kilowatts = formula("{hosts} × {W per host} / 1000");

const kilowattHours = formula("{hosts} × {W per host} / 1000 × 730 × {PUE}");

function computeMonthlyCost(
  name: string,
  {price, watts, support}: Equipment,
  region: string,
  pricing: RateContext,
  ...extraCosts: ModelValue[]
): ModelValue {
  const input = (id: string) => getOnPremCostParameter(getSitePriceName(id, region, pricing), pricing);
  const usd = (what: string, rule: Formula, ...terms: ModelValue[]) =>
    figure(`${what} per month`, "USD/month", rule, ...terms);
  const oneHost = createValueCitingScenarioField("hosts", "One host", "hosts", 1);
  const energy = figure("Energy per month", "kWh", kilowattHours, oneHost, watts, input("pue"));

  return usd(
    name,
    sumFormula,
    usd("Depreciation", monthlyDepreciation, price, input("amortisation-months")),
    usd("Support", yearlyShare, price, support),
    ...extraCosts,
    usd("Electricity", productFormula, energy, input("usd-per-kwh")),
    usd("Rack space", productFormula, figure("Power", "kW", kilowatts, oneHost, watts), input("usd-per-kw-month"))
  );
}

/** The region that equipment is installed in. `id`, such as "region1", is the prefix of its cost lines. */
export type Site = {readonly id: string; readonly region: string};

/** Builds the cost lines for a region's servers: licenses, depreciation, support, electricity and rack space. */
export function buildServerCostLines(
  site: Site,
  hosts: LowPlanHigh<ModelValue>,
  {size, watts}: HostCapacityAndWatts & {readonly size: string},
  paid: readonly PaidLot[],
  pricing: RateContext
): TraceableCostLine[] {
  const input = (name: string) => getServerModelCostParameter(name, size, pricing);
  const rate = input("licence-usd-per-core");
  const license = figure(
    "Monthly license cost per server",
    "USD/host-month",
    yearlyShare,
    countLicensedCores(input("cores"), site.region, pricing),
    rate
  );
  const fields = {kind: "licence", item: "Licences", priced: "licence-usd-per-core", unit: "host-month"} as const;
  const licenses = {...fields, id: `${site.id}/licence`, region: site.region};
  const hasLicense = branchOnModelValues((usd) => usd > 0, license);

  const priced = findQuote(size, pricing).usd === undefined ? getServerPriceId(size, pricing) : "";
  const server = {price: input("server-usd"), watts, support: getSupportRate(size, pricing)};
  const lines = priceEquipment({...site, kind: "server", item: "Server", priced}, server, hosts, paid, pricing).map(
    (line) => (line.kind === "server" && line.asOf ? {...line, asOf: findPartsDate(size, pricing) ?? line.asOf} : line)
  );
  return hasLicense ? [createOnPremCostLine(licenses, license, hosts, pricing), ...lines] : lines;
}

/** Builds the cost lines for a region's hard drives: depreciation, support, electricity and rack space. */
export function buildHardDriveCostLines(
  site: Site,
  sets: LowPlanHigh<ModelValue>,
  drivesPerSet: number,
  paid: readonly PaidLot[],
  pricing: RateContext
): TraceableCostLine[] {
  const fields = {...site, kind: "drives", item: "Hard drives of a server", priced: "drives-usd"} as const;
  return priceEquipment(fields, getHardDrivePriceAndPower(drivesPerSet, pricing), sets, paid, pricing);
}

function priceEquipment(
  {id: siteId, region, kind, item, priced}: Site & Pick<HostLine, "kind" | "item" | "priced">,
  {price: currentPrice, watts, support: rate}: Equipment,
  count: LowPlanHigh<ModelValue>,
  paid: readonly PaidLot[],
  pricing: RateContext
): TraceableCostLine[] {
  const price = averagePaidPrice(currentPrice, count, paid);
  const input = (id: string) => getOnPremCostParameter(id, pricing);
  const forAllUnits = (label: string, unit: string, rule: Formula, ...terms: ModelValue[]) =>
    figure(label, unit, rule, count, ...terms);
  const line = (
    fields: Pick<HostLine, "kind" | "item" | "priced" | "unit">,
    price: Operand,
    quantity: LowPlanHigh<ModelValue>
  ) => {
    const idSuffix = kind === "server" || fields.kind === kind ? fields.kind : `${kind}-${fields.kind}`;
    return createOnPremCostLine({id: `${siteId}/${idSuffix}`, region, ...fields}, price, quantity, pricing);
  };

  const electricity = getSitePriceName("usd-per-kwh", region, pricing);
  const space = getSitePriceName("usd-per-kw-month", region, pricing);
  const unit = "host-month";
  const supportName = kind === "server" ? "Support" : "Support of hard drives";
  const perMonth = figure(
    `${getCostItemLabel(item)}: depreciation per month`,
    `USD/${unit}`,
    monthlyDepreciation,
    price,
    input("amortisation-months")
  );
  const support = figure("Support per month", `USD/${unit}`, yearlyShare, price, rate);
  const energy = forAllUnits("Energy per month", "kWh", kilowattHours, watts, input("pue"));
  const power = forAllUnits(kind === "server" ? "Server power draw" : "Hard drive power draw", "kW", kilowatts, watts);
  const upfront = figure(`${getCostItemLabel(item)}: upfront cost`, "USD", priceTimesQuantityFormula, price, count);

  return [
    {...line({kind, item, priced, unit}, perMonth, count), upfront},
    line({kind: "support", item: supportName, priced: "support-rate", unit}, support, count),
    line({kind: "power", item: "Electricity", priced: electricity, unit: "kWh"}, input(electricity), energy),
    line({kind: "space", item: "Space", priced: space, unit: "kW-month"}, input(space), power)
  ];
}

interface HostLine extends Pick<TraceableCostLine, "id" | "region" | "kind" | "item" | "unit"> {
  /** The ID of this line's price without its "onprem/" prefix, such as "server-usd". It is "" for a quote. */
  readonly priced: string;
}

/**
 * Builds a cost line for a region's on-premises equipment, citing the source and date of an `onprem/` cost parameter.
 */
export function createOnPremCostLine(
  {id, region, kind, item, unit, priced}: HostLine,
  price: Operand,
  quantity: LowPlanHigh<ModelValue>,
  pricing: RateContext
): TraceableCostLine {
  const priceId = priced && `onprem/${priced}`;
  const row = priceId ? findCostParameterRow(priceId, pricing.book)[1] : userSuppliedPriceDefaultProvenance;
  const identity = {id, region, kind, item, unit, priceId, lineId: null, role: null, managementCluster: null};
  return createCostLine(identity, toLowPlanHigh(price), quantity, row, pricing);
}
