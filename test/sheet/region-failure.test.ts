import {describe, expect, test} from "vitest";
import {analyzeZoneClusterAndRegionOutages} from "../../src/lib/analyses/failure/failure.js";
import type {ScenarioInput} from "../../src/lib/inputs/scenario/fields.js";
import {buildSheet, getCells} from "../support/sheet.js";
import {at, forecast, today} from "./plans.js";

const readCells = (plans: Record<string, ScenarioInput>) =>
  getCells(buildSheet(plans, today), "region-failure").map((cell) => cell?.text);

describe("the sheet's answer for a lost region", () => {
  test("depends on the design, and not on the failure that it was sized for", () => {
    const plan: ScenarioInput = {
      clusters: 600,
      machines: 3_000,
      growthPercent: 25,
      horizon: 12,
      regions: [
        {name: "Frankfurt", share: 0.65},
        {name: "Madrid", share: 0.35}
      ],
      platform: "flux",
      provider: "vsphere",
      hosts: "new",
      layout: "regional"
    };
    expect(
      readCells({none: plan, cluster: {...plan, survive: "management-cluster"}, region: {...plan, survive: "region"}})
    ).toEqual(["Others stay managed", "Fails over", "Fails over"]);
  });
});

describe("a lost region whose data must stay in it", () => {
  const plan: ScenarioInput = {
    clusters: 24,
    provider: "aws",
    horizon: 6,
    layout: "regional",
    residency: ["Dublin"],
    ...at("Dublin", "Dallas", "Sydney")
  };

  function readRecovery(changes: ScenarioInput) {
    const {plan: planned, catalog} = forecast({...plan, ...changes});
    return analyzeZoneClusterAndRegionOutages(planned, catalog).rows.find(
      ({scope, id}) => scope === "region" && id === "Dublin"
    );
  }

  test("does not fail over, even with a reserve", () => {
    expect(readCells({region: {...plan, survive: "region"}})).toEqual(["Others stay managed"]);
  });

  test("is restored only in that region", () => {
    const row = readRecovery({});
    expect(row?.takes).toMatch(/^Restore management in Dublin[^.]*\.$/);
    expect(row?.message).not.toContain("take over");
  });

  test("needs hardware elsewhere only for the shared services", () => {
    expect(readRecovery({centraliseMetrics: true, provider: "vsphere", hosts: "new"})?.takes).toMatch(
      /^Restore management in Dublin.* shared services .* vCPU/
    );
  });

  test("hands over only the other regions that it manages", () => {
    const row = readRecovery({hubs: ["Dublin", "Dallas"], managedFrom: ["Sydney:Dublin"]});
    expect(row?.takes).toMatch(/another management cluster.* in Dublin must wait/);
  });
});
