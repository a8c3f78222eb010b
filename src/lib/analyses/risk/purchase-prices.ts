// Follows the price of servers and cloud commitments through the simulations, so that a budget can leave out the part
// that is already paid.

import {sum} from "d3-array";
import {evaluateAsNumbers} from "../../common/engine/value.js";
import type {Catalog} from "../../inputs/catalog/tables.js";
import {getModelOfKind, listPaidHardware} from "../../model/cost/paid-prices.js";
import {getServerModelCostParameter} from "../../model/cost/server-models.js";
import type {Plan} from "../../model/plan/plan.js";
import type {GrowthForecast} from "../growth/forecast.js";
import {isHardwareAsset} from "../growth/prepayments.js";
import {type ParameterValuesPerSimulation, simulateValues} from "./simulate.js";

/** One simulation's prices, relative to the planned ones. */
export interface PriceRatios {
  readonly server: number;
  readonly cloud: number;
}

/** Returns the price ratios of each simulation. The server is the plan's model, or else that of the existing hosts. */
export function simulatePriceRatios(
  {scenario, cost}: Plan,
  catalog: Catalog,
  draws: ParameterValuesPerSimulation
): (draw: number) => PriceRatios {
  const {prices: book} = catalog;
  const readPrice = () =>
    book?.id === "onprem"
      ? getServerModelCostParameter("server-usd", cost?.hosts[0]?.server ?? "", {book, scenario, catalog})
      : 0;
  const planned = evaluateAsNumbers(readPrice);
  const simulated = simulateValues(scenario, catalog, draws, () => ({usd: readPrice()})).get("usd");
  const factors = draws.parameters.flatMap(({enters}, index) =>
    enters.way === "factor" ? [draws.getValues(index)] : []
  );

  return (draw) => ({
    server: (planned && (simulated?.[draw] ?? planned) / planned) || 1,
    cloud: factors.reduce((product, values) => product * (values[draw] ?? 1), 1)
  });
}

/** What the user has paid or committed to, in USD. */
export interface PaidAmounts {
  /** Returns the part of a simulated plan's upfront cost that the user's hardware and commitments account for. */
  readonly getUpfront: (ratios: PriceRatios) => number;
  /** The monthly payments for commitments, from the start of the forecast until they expire. */
  readonly committed: number;
}

export function sumPaidAmounts({ownedLots, growth: {scenario}}: GrowthForecast): PaidAmounts {
  const hardware = ownedLots.filter(isHardwareAsset);
  const commitments = ownedLots.filter((lot) => !isHardwareAsset(lot));
  const sumUpfront = (lots: typeof ownedLots) => sum(lots, ({units, upfrontPerUnit}) => units * upfrontPerUnit);

  // A simulated plan keeps the recorded price of hardware, and samples the price of everything else.
  const recorded = hardware.filter((lot) => {
    const {paidServers, paidDrives} = listPaidHardware(lot.region, getModelOfKind(lot), scenario);
    return (lot.family === "hosts" ? paidServers : paidDrives).length > 0;
  });
  const fixedUsd = sumUpfront(recorded);
  const serverUsd = sumUpfront(hardware) - fixedUsd;
  const cloudUsd = sumUpfront(commitments);

  return {
    getUpfront: ({server, cloud}) => fixedUsd + serverUsd * server + cloudUsd * cloud,
    committed: sum(commitments, (lot) => (lot.upfrontPerUnit ? 0 : lot.units * lot.monthlyPerUnit * lot.ends))
  };
}
