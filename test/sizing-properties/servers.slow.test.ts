// Compares the automatic server with every other configuration, over the whole forecast.

import {cross, groups, max, pairs, sort, sum} from "d3-array";
import * as fc from "fast-check";
import {describe, expect, test} from "vitest";
import {forecastGrowth, type GrowthForecast} from "../../src/lib/analyses/growth/forecast.js";
import {lazy} from "../../src/lib/common/engine/value.js";
import {joinHostTypes} from "../../src/lib/inputs/scenario/field-kinds.js";
import type {ScenarioInput} from "../../src/lib/inputs/scenario/fields.js";
import type {ServerSize} from "../../src/lib/inputs/scenario/server-spec.js";
import {getServerModelId, standardServerParts} from "../../src/lib/model/cost/server-models.js";
import type {HostedLoad, PurchasedServers} from "../../src/lib/model/design/hosts.js";
import {findOversizedVmResource, sumVmResource} from "../../src/lib/model/nodes/bin-packing.js";
import {countServers} from "../../src/lib/model/nodes/server-packing.js";
import {tries} from "../support/tries.js";
import {getCatalog, realisticFleet, toScenario} from "./fleets.js";

const TODAY = "2026-12-29";
const FLEETS = tries(120, 60);
/** Every configuration is ranked by its purchase price, and this many of the cheapest are forecast in full. */
const FINALISTS = 8;

const growths: ScenarioInput[] = [{}, {clustersPercent: 0}, {clustersPercent: 50}, {horizon: 60}, {survive: "zone"}];
const providers = ["nutanix", "vsphere", "metal3"] as const;

const scenarios = (
  await fc.sample(
    realisticFleet.filter(({clusters}) => clusters <= 3_000),
    {numRuns: FLEETS, seed: 92}
  )
).map(
  (fleet, index): ScenarioInput => ({
    ...toScenario(fleet),
    ...growths[index % growths.length],
    provider: providers[index % providers.length] ?? "nutanix",
    hosts: "new",
    // The estimate of purchases below has no licenses. Without a price, servers would be chosen at a nominal one.
    prices: {"onprem/licence-usd-per-core": 0}
  })
);

const configurations = cross(standardServerParts.cores, standardServerParts.memoryGiB).flatMap(([cores, memoryGiB]) =>
  standardServerParts.diskTB.map((diskTB): ServerSize => ({cores, memoryGiB, diskTB}))
);

const forecast = (input: ScenarioInput): GrowthForecast => forecastGrowth(input, getCatalog(input), TODAY);

/** Prices the servers and drives that carry the VMs of every month, with the rates in data/prices/onprem.csv. */
function estimatePurchases({cores, memoryGiB, diskTB}: ServerSize, {periods, growth}: GrowthForecast): number {
  const [controllerCores, controllerGiB, controllerTB] =
    growth.scenario.provider === "nutanix" ? [6, 32, 0.6] : [0, 0, 0];
  const host = {
    cores: cores - 2 - controllerCores,
    memoryGiB: memoryGiB - 8 - controllerGiB,
    diskGB: (diskTB - controllerTB) * 350,
    drivesGB: 0,
    iops: 100_000
  };
  const usd = 4_000 + 85 * cores + (cores > 64 ? 7_900 : 0) + 35 * memoryGiB + 750 * diskTB;

  const rules = periods[0].design.hosts[0] as PurchasedServers;
  const loads = periods.flatMap(({design}) => design.hosted);
  if (loads.some(({vms}) => vms.some((vm) => findOversizedVmResource(vm, host)))) return Number.POSITIVE_INFINITY;

  const priceRegion = (inRegion: readonly HostedLoad[]) => {
    const servers = 1 + Number(max(inRegion, ({vms}) => countServers(vms, host, rules).hosts));
    const allOnSsd = max(inRegion, ({vms, objectTB}) => sumVmResource(vms, "diskGB") + 1_000 * objectTB) ?? 0;
    const withoutDrives = Math.max(servers, 1 + Math.ceil(allOnSsd / host.diskGB));
    return Math.min(withoutDrives * usd, servers * usd + 3 * 9_012);
  };
  return sum(
    groups(loads, ({region}) => region),
    ([, inRegion]) => priceRegion(inRegion)
  );
}

const getTco = (input: ScenarioInput): number => Number(forecast(input).money?.tco);

test("the automatic server is within 5% of the lowest TCO", () => {
  const missed = scenarios.flatMap((input) => {
    const automatic = forecast(input);
    const finalists = sort(configurations, (size) => estimatePurchases(size, automatic)).slice(0, FINALISTS);
    const limit = 1.05 * Math.min(...finalists.map((size) => getTco({...input, server: [getServerModelId(size)]})));
    return Number(automatic.money?.tco) < limit ? [] : {input, limit, tco: automatic.money?.tco};
  });

  expect(missed).toEqual([]);
});

const hostTypes = fc.record({
  hosts: fc.integer({min: 1, max: 6}),
  cores: fc.constantFrom(16, 32, 48, 96),
  memoryGiB: fc.constantFrom(128, 256, 768),
  diskTB: fc.constantFrom(2, 8, 20)
});
const inventories = await fc.sample(fc.array(hostTypes, {minLength: 3, maxLength: 3}), {numRuns: FLEETS, seed: 104});

function withHosts(input: ScenarioInput, types: (typeof inventories)[number]): GrowthForecast {
  return forecast({...input, ownHosts: joinHostTypes(types.map((spec) => ({region: "", spec})))});
}

const sumPurchases = ({orders, growth}: GrowthForecast): number =>
  sum(orders, ({upfront, month}) => (month < growth.settings.horizon ? upfront : 0));

describe.each(scenarios.map((input, index) => ({input, index})))(
  "the user's servers in fleet $index",
  ({input, index}) => {
    const types = inventories[index] ?? [];
    const listed = lazy(() => {
      const result = withHosts(input, types);
      return {orders: result.orders, money: result.money, usd: sumPurchases(result)};
    });

    test("give the same orders in any order", () => {
      const reversed = withHosts(input, types.toReversed());
      expect(reversed.orders).toEqual(listed().orders);
      expect(reversed.money).toEqual(listed().money);
    });

    // The choice weighs running costs too, and keeps an owned model within 5% of the lowest TCO.
    test("never enlarge the purchases by over 5%", () => {
      const usd = [...[0, 1, 2].map((count) => sumPurchases(withHosts(input, types.slice(0, count)))), listed().usd];
      expect(
        pairs(usd).filter(([fewer, more]) => more > 1.05 * fewer + 1),
        JSON.stringify({input, types})
      ).toEqual([]);
    });
  }
);
