// Lists the servers that a plan can buy, and looks up their size and price. A model's ID is either a configuration of
// parts, such as "32x512:7.68TB", or a complete server in the price book, such as "one-socket".

import {cross, min} from "d3-array";
import {memoize} from "../../common/engine/memoize.js";
import {createValueCitingScenarioField, evaluateAsNumbers, figure, type ModelValue} from "../../common/engine/value.js";
import {usesBareMetalNodes} from "../../inputs/scenario/scenario.js";
import {
  formatServerSpec,
  getServerSpec,
  isCompleteServerSize,
  parseServerSpec,
  SERVER_PRICE_ID,
  type ServerSize,
  serverModelIdBySizeSetting
} from "../../inputs/scenario/server-spec.js";
import {findCostParameterRow, isUserSupplied} from "../base/cost-parameters.js";
import {getLikelyCostParameter, type PricingContext, type RateContext} from "./pricing.js";

/** The parts that Headroom combines. They are common CPU sizes, balanced sets of memory modules and pairs of SSDs. */
export const standardServerParts: Readonly<Record<keyof ServerSize, readonly number[]>> = {
  cores: [16, 24, 32, 48, 64, 96, 128],
  memoryGiB: [64, 128, 192, 256, 384, 512, 768, 1_024, 1_536],
  diskTB: [1.92, 3.84, 7.68, 15.36, 23.04, 30.72, 46.08, 61.44]
};

const sizeParameters = ["cores", "memory-gib", "disk-tb"];

/** The names of the cost parameters that differ between server models. All other cost parameters are shared. */
const perModelParameters = ["server-usd", ...sizeParameters];

export const getServerModelId = ({cores, memoryGiB, diskTB}: ServerSize): string =>
  formatServerSpec({cores, memoryGiB, diskTB});

/** Returns the parts of a configured model, or `undefined` for a complete server in the price book. */
export const findConfiguration = memoize((model: string): ServerSize | undefined => {
  const spec = parseServerSpec(model);
  return "problem" in spec || !isCompleteServerSize(spec) ? undefined : spec;
});

/** Returns the name and price that the user entered for a model. Both are `undefined` for any other model. */
export function findQuote(
  model: string,
  {scenario}: RateContext
): {name?: string | undefined; usd?: number | undefined} {
  const spec = getServerSpec(scenario.server);
  return isCompleteServerSize(spec) && getServerModelId(spec) === model ? spec : {};
}

/** Returns a cost parameter for a server model. The price book's default model is "". */
export function getServerModelCostParameter(name: string, model: string, pricing: RateContext): ModelValue {
  if (!perModelParameters.includes(name)) return getLikelyCostParameter(`onprem/${name}`, pricing);
  if (name === "server-usd" && model && hasPriceOnly("", pricing) && findQuote(model, pricing).usd === undefined)
    return figure("Server price", "USD")`
      min({your price}${createValueCitingScenarioField("prices", "Server price (override)", "USD", pricing.scenario.prices[SERVER_PRICE_ID] ?? 0)},
      {list price}${getServerModelCostParameter(name, model, atListPrice(pricing))})`;

  const size = findConfiguration(model);
  if (!size) return getLikelyCostParameter(getParameterId(name, model), pricing);

  if (name === "cores") return createValueCitingScenarioField("server", "Cores per server", "cores", size.cores);
  if (name === "memory-gib") return createValueCitingScenarioField("server", "RAM per server", "GiB", size.memoryGiB);
  if (name === "disk-tb") return createValueCitingScenarioField("server", "Raw SSD per server", "TB", size.diskTB);

  const {usd} = findQuote(model, pricing);
  return usd === undefined
    ? priceParts(model, pricing)
    : createValueCitingScenarioField("server", "Quoted server price", "USD", usd);
}

function priceParts(model: string, pricing: RateContext): ModelValue {
  const amount = (name: string) => getServerModelCostParameter(name, model, pricing);
  const rate = (name: string) => getLikelyCostParameter(`onprem/parts/${name}`, pricing);
  const processors = figure("CPU price per server", "USD")`
    {cores}${amount("cores")} × {USD per core}${rate("usd-per-core")}
    + (ceil({cores} / {cores per socket}${rate("cores-per-socket")}) − 1) × {USD per extra socket}${rate("socket-usd")}`;
  return figure("Server price", "USD")`
    {chassis}${rate("chassis-usd")} + {CPU}${processors} + {GiB}${amount("memory-gib")} × {USD per GiB}${rate("usd-per-gib")}
    + {TB}${amount("disk-tb")} × {USD per TB}${rate("usd-per-tb")}`;
}

/** The parts whose prices change from month to month. */
const volatilePriceIds = ["onprem/parts/usd-per-gib", "onprem/parts/usd-per-tb"];

/** Returns the date of a configured model's oldest RAM or SSD price, or `undefined` if neither is built in. */
export function findPartsDate(model: string, pricing: RateContext): string | undefined {
  const builtIn = findConfiguration(model) ? volatilePriceIds.filter((id) => !isUserSupplied(id, pricing)) : [];
  return min(builtIn, (id) => findCostParameterRow(id, pricing.book)[1].date);
}

/** Returns the ID of the row that a model's price cites, without its "onprem/" prefix. */
export function getServerPriceId(model: string, pricing: RateContext): string {
  const getListPrice = () =>
    evaluateAsNumbers(() => getServerModelCostParameter("server-usd", model, atListPrice(pricing)));
  if (!model || (hasPriceOnly("", pricing) && Number(pricing.scenario.prices[SERVER_PRICE_ID]) <= getListPrice()))
    return "server-usd";
  return findConfiguration(model) ? "parts/chassis-usd" : `${model}/server-usd`;
}

export const getParameterId = (name: string, model: string): string =>
  model ? `onprem/${model}/${name}` : `onprem/${name}`;

/** Returns whether the user entered any part of the size of a price book's server. */
export const hasOwnSize = (model: string, pricing: RateContext): boolean =>
  sizeParameters.some((name) => isUserSupplied(getParameterId(name, model), pricing));

/** Returns whether the scenario overrides the price of a built-in server, but not its size. That rules out no server. */
export const hasPriceOnly = (model: string, pricing: RateContext): boolean =>
  getParameterId("server-usd", model) in pricing.scenario.prices &&
  !pricing.book.customName &&
  !hasOwnSize(model, pricing);

/**
 * Returns the rates that a server is chosen with. A price without a size applies to whichever server is chosen, so it
 * would otherwise favor the largest.
 */
export const atListPrice = (rates: RateContext): RateContext =>
  hasPriceOnly("", rates) ? omitServerPrice(rates) : rates;

const omitServerPrice = memoize(({book, scenario, catalog}: RateContext): RateContext => {
  const {[SERVER_PRICE_ID]: _, ...prices} = scenario.prices;
  return {book, scenario: {...scenario, prices}, catalog};
});

const isCustomized = (model: string, pricing: RateContext): boolean =>
  perModelParameters.some((name) => isUserSupplied(getParameterId(name, model), pricing)) &&
  !hasPriceOnly(model, pricing);

/** Lists the complete servers in the price book. If the user changed the default server, that is the only one. */
export function listPriceBookServers(pricing: RateContext): readonly string[] {
  if (isCustomized("", pricing)) return [""];
  const prices = pricing.book.host.filter(({id}) => id.endsWith("/server-usd"));
  return prices.map(({id}) => id.split("/").slice(1, -1).join());
}

/** Lists the models that match the user's choice, or returns `undefined` if the user made none. */
export function listChosenServerModels(pricing: PricingContext): readonly string[] | undefined {
  const {server, serverSize} = pricing.scenario;
  if (server.length) return listConfigurations(server.join(), usesBareMetalNodes(pricing.scenario));
  return serverSize === "auto" || isCustomized("", pricing) ? undefined : [serverModelIdBySizeSetting[serverSize]];
}

/** Returns whether servers are configured from parts. A complete server whose size the user entered is a quote. */
export function isPricedByParts(pricing: RateContext): boolean {
  const sellsParts = pricing.book.host.some(({id}) => id.startsWith("onprem/parts/"));
  return sellsParts && !listPriceBookServers(pricing).some((model) => isCustomized(model, pricing));
}

/** Lists the models to choose from automatically. A complete server that the user priced competes with the others. */
export function listAutomaticServerModels(pricing: RateContext): readonly string[] {
  const complete = listPriceBookServers(pricing);
  if (!isPricedByParts(pricing)) return complete;
  const repriced = complete.filter((model) => model && hasPriceOnly(model, pricing));
  return [...listConfigurations("", usesBareMetalNodes(pricing.scenario)), ...repriced];
}

/** A bare-metal server runs one node, so a CPU that is too small for a hypervisor host can be enough. */
const bareMetalParts = {...standardServerParts, cores: [8, ...standardServerParts.cores]};

const listConfigurations = memoize((chosen: string, isBareMetal: boolean): readonly string[] => {
  const spec = getServerSpec([chosen]);
  const options = (part: keyof ServerSize) =>
    spec[part] ? [spec[part]] : (isBareMetal ? bareMetalParts : standardServerParts)[part];
  return cross(options("cores"), options("memoryGiB")).flatMap(([cores, memoryGiB]) =>
    options("diskTB").map((diskTB) => getServerModelId({cores, memoryGiB, diskTB}))
  );
});
