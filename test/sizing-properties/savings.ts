// Finds the single changes that lower the TCO of an automatic plan, by forecasting each of them.

import {expect} from "vitest";
import {createFleet} from "../../src/lib/analyses/designs/candidates/settings.js";
import {workerRoles} from "../../src/lib/analyses/designs/offers/node-sizes.js";
import type {Offer} from "../../src/lib/analyses/designs/offers/offer.js";
import {offerBestSaving} from "../../src/lib/analyses/designs/offers/recommendation.js";
import {runSteps} from "../../src/lib/analyses/designs/steps.js";
import {forecastGrowth, type GrowthForecast} from "../../src/lib/analyses/growth/forecast.js";
import type {ScenarioInput} from "../../src/lib/inputs/scenario/fields.js";
import {familyVmSizes, formatNodeShape, type NodeShape} from "../../src/lib/inputs/scenario/vm-sizes.js";
import type {BomComponentRole} from "../../src/lib/inputs/tiers/registry.js";
import type {Plan} from "../../src/lib/model/plan/plan.js";
import {holds} from "../../src/lib/model/sizes/node-catalog.js";
import {getCatalog} from "./fleets.js";

const TODAY = "2026-12-31";

export const forecast = (input: ScenarioInput): GrowthForecast => forecastGrowth(input, getCatalog(input), TODAY);

const sizes = familyVmSizes.filter(
  ({vcpu, memoryGiB}) => vcpu >= 4 && vcpu <= 32 && memoryGiB >= 4 * vcpu && memoryGiB <= 128
);
const standardWorker = {vcpu: 8, memoryGiB: 32};

/** The exclusions are listed under "Choosing a node size" in docs/contributing/fleet-sizing.md. */
function isExcludedSize(role: BomComponentRole, size: NodeShape, {scenario, platform}: Plan): boolean {
  if (scenario.bareMetal) return true;
  if (role === "platform")
    return ["nkp", "palette", "gdc", "aks-local"].includes(platform?.id ?? "") && !holds(size, standardWorker);
  return role === "hosted-control-planes" && (scenario.provider === "azure" || !holds(size, standardWorker));
}

export function listChanges(planned: Plan): ScenarioInput[] {
  const roles = workerRoles.filter((role) => planned.bill.some((line) => line.role === role));
  const resized = roles.flatMap((role) =>
    sizes.flatMap((size) => (isExcludedSize(role, size, planned) ? [] : {pools: [`${role}=${formatNodeShape(size)}`]}))
  );
  return [...resized, {etcdNodes: "own"}, {observabilityNodes: "own"}, {controllerNodes: "own"}];
}

const isBuildable = ({current, periods}: GrowthForecast): boolean =>
  [current, ...periods.map(({plan}) => plan)].every(
    ({evaluation, cost}) => !evaluation.violations.pools.length && !cost?.unpriced.length
  );

export const getTco = ({money}: GrowthForecast): number => money?.tco ?? expect.fail("The plan has no prices.");

export function offerSaving(input: ScenarioInput): Offer | null {
  const fleet = createFleet(input, getCatalog(input), TODAY);
  return runSteps(offerBestSaving(fleet));
}

/** Lists the changes that save over 5%, and over 5% more than the offer. */
export function findUnofferedSavings(input: ScenarioInput): string[] {
  const automatic = forecast(input);
  const savings = listChanges(automatic.plan).flatMap((changes) => {
    const changed = forecast({...input, ...changes});
    const share = 1 - getTco(changed) / getTco(automatic);
    return share > 0.05 && isBuildable(changed) ? {changes, share} : [];
  });
  if (!savings.length) return [];

  const offer = offerSaving(input);
  const offered = offer ? 1 - getTco(forecast({...input, ...offer.changes})) / getTco(automatic) : 0;
  return savings.flatMap(({changes, share}) =>
    share > offered + 0.05
      ? `${JSON.stringify(changes)} saves ${share.toFixed(3)}, and the offer ${offered.toFixed(3)}`
      : []
  );
}
