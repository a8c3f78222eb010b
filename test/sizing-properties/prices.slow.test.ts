// Checks that a lower price never raises the TCO.

import * as fc from "fast-check";
import {expect, test} from "vitest";
import {forecastGrowth} from "../../src/lib/analyses/growth/forecast.js";
import type {ScenarioInput} from "../../src/lib/inputs/scenario/fields.js";
import {tries} from "../support/tries.js";
import {getCatalog, planScenario, realisticFleet, toScenario} from "./fleets.js";

const getTco = (input: ScenarioInput): number =>
  Number(forecastGrowth(input, getCatalog(input), "2027-01-15").money?.tco);

/** Lists each price that a plan pays or could pay, by ID. On premises, that includes the servers that it does not buy. */
function listPrices(input: ScenarioInput): [id: string, usd: number][] {
  const book = getCatalog(input).prices;
  if (book?.id === "onprem")
    return book.host
      .filter(({unit, likely}) => unit.startsWith("USD") && likely && unit !== "USD/h")
      .map(({id, likely}) => [id, likely]);

  const paid = new Set(planScenario(input).cost?.lines.map(({priceId}) => priceId));
  return [...(book?.instances ?? []), ...(book?.services ?? [])]
    .filter(({id}) => paid.has(id))
    .map(({id, usd}) => [id, usd]);
}

test("lowering a price never raises the TCO", async () => {
  const property = fc.property(
    realisticFleet.filter(({clusters}) => clusters <= 2_000),
    fc.constantFrom("new", "new", "existing"),
    fc.noBias(fc.nat()),
    fc.constantFrom(0.95, 0.8, 0.5, 0.15),
    (fleet, hosts, draw, factor) => {
      const input = {...toScenario(fleet), hosts};
      const prices = listPrices(input);
      const [id, usd] = prices[draw % prices.length] ?? [];
      fc.pre(id !== undefined && usd !== undefined);
      expect(getTco({...input, prices: {[id]: factor * usd}}), id).toBeLessThanOrEqual(getTco(input) + 0.01);
    }
  );
  const fleet = {clusters: 140, machinesPerCluster: 22, provider: "vsphere"} as const;
  const examples = listPrices(fleet).flatMap((_, draw) =>
    ([0.8, 0.15] as const).map((factor): [typeof fleet, "new", number, 0.8 | 0.15] => [fleet, "new", draw, factor])
  );
  await fc.assert(property, {numRuns: examples.length + tries(400, 60), examples});
});
