// Checks the automatic server against every step of a forecast. A plan chooses it from a few samples, which can miss a
// change of node sizes between them.

import {evaluateAsNumbers} from "../../common/engine/value.js";
import type {Catalog} from "../../inputs/catalog/tables.js";
import {getOwnedHardware} from "../../inputs/scenario/approval.js";
import type {ScenarioInput} from "../../inputs/scenario/fields.js";
import {usesNewOnPremServers} from "../../inputs/scenario/scenario.js";
import {roundUpToVmSizes} from "../../model/cost/host-packing.js";
import {createPricingContext, selectOnPremisesPart} from "../../model/cost/pricing.js";
import {chooseServerModel} from "../../model/cost/server-choice.js";
import {findConfiguration} from "../../model/cost/server-models.js";
import {getServerModel} from "../../model/plan/plan.js";
import {choosesServers} from "../../notices/server-notices.js";
import {forecastGrowth} from "../growth/forecast.js";

/** Returns the setting for a server that costs less over the forecast than the automatic one, or `undefined`. */
export function findBetterServer(input: ScenarioInput, catalog: Catalog, today: string): ScenarioInput | undefined {
  if (!usesNewOnPremServers(input) || choosesServers(input) || getOwnedHardware(input)) return undefined;

  const {current: plan, periods} = forecastGrowth(input, catalog, today);
  const pricing = createPricingContext(plan.scenario, catalog, {}, () =>
    periods.map(({start, end, plan}) => ({start, end, bill: plan.bill}))
  );
  const part = pricing && selectOnPremisesPart(plan, pricing);
  if (!part) return undefined;

  const {size} = evaluateAsNumbers(() =>
    chooseServerModel(
      part.plan.bill.map((line) => roundUpToVmSizes(line, part.pricing)),
      part.pricing
    )
  );
  return size !== getServerModel(plan) && findConfiguration(size) ? {server: [size]} : undefined;
}

/** Returns whether a scenario's server setting is the one that `findBetterServer()` suggests without it. */
export function usesRecommendedServer(input: ScenarioInput, catalog: Catalog, today: string): boolean {
  if (!input.server?.length) return false;
  return findBetterServer({...input, server: []}, catalog, today)?.server?.join() === input.server.join();
}
