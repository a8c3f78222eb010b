import {describe, expect, test} from "vitest";
import {approvePlan} from "../../../../src/lib/analyses/growth/approve.js";
import {forecastGrowth} from "../../../../src/lib/analyses/growth/forecast.js";
import {lockHardware} from "../../../../src/lib/analyses/hardware/edits.js";
import type {ScenarioInput} from "../../../../src/lib/inputs/scenario/fields.js";
import {formatScenarioQuery, parseScenarioQuery} from "../../../../src/lib/inputs/scenario/link.js";
import {planBom} from "../../../../src/lib/model/plan/bom-plan.js";
import {getCatalog} from "../../../sizing-properties/fleets.js";

describe("an approval that enlarges a locked pool", () => {
  const fleet: ScenarioInput = {
    clusters: 1061,
    machines: 5305,
    provider: "vsphere",
    centraliseMetrics: true,
    basis: "larger",
    horizon: 6,
    sizedFor: "today"
  };
  const catalog = getCatalog(fleet);
  const listOrders = (input: ScenarioInput): number[][] =>
    forecastGrowth(input, catalog, "2027-01-15")
      .orders.filter(({role}) => role === "fleet-workers")
      .map(({month, quantity}) => [month, quantity]);

  const locked = {...fleet, ...lockHardware(planBom(fleet, catalog), catalog)};
  const link = formatScenarioQuery({...locked, ...approvePlan(forecastGrowth(locked, catalog, "2027-01-15"))}, catalog);
  const approved = parseScenarioQuery(link, catalog).input;

  test("neither returns the added node nor orders it again", () => {
    expect(listOrders(locked)).toEqual([
      [0, 3],
      [1, 1]
    ]);
    expect(listOrders(approved)).toEqual([]);
  });

  test("still gives way to a later choice", () => {
    expect(listOrders({...approved, pools: [...(approved.pools ?? []), "fleet-workers=6"]})).toEqual([[0, 2]]);
  });
});
