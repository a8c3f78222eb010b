import {describe, expect, test} from "vitest";
import {providers} from "../../../../src/lib/inputs/catalog/vocabulary.js";
import type {ScenarioInput} from "../../../../src/lib/inputs/scenario/fields.js";
import {parseScenarioQuery} from "../../../../src/lib/inputs/scenario/link.js";
import {plan} from "../../../../src/lib/model/plan/plan.js";
import {catalog} from "../../../support/library.js";

const hosts = {
  clusters: 1_000,
  machines: 1_000,
  controlPlaneMachines: 1,
  provider: "metal3",
  layout: "single"
} as const;
const buildPlan = (input: ScenarioInput) => plan({...hosts, ...input}, catalog);
const planDemand = (input: ScenarioInput) => {
  const [cluster] = buildPlan(input).demand.managementClusters;
  if (!cluster) throw new Error("no management cluster");
  return cluster;
};

describe("machine provisioning rate", () => {
  test("defaults to the provider's concurrency and its low <= likely <= high creation times", () => {
    const concurrency: Record<string, number> = {metal3: 20, hetzner: 1, proxmox: 2};
    for (const provider of providers) {
      const {createSeconds, createdAtOnce} = planDemand({provider});
      expect([provider, createSeconds.low <= createSeconds.likely, createSeconds.likely <= createSeconds.high]).toEqual(
        [provider, true, true]
      );
      expect(createdAtOnce.likely).toBe(concurrency[provider] ?? 10);
    }
  });

  test("honors a concurrency and creation time set in an older share link", () => {
    const {input, problems} = parseScenarioQuery(
      "?clusters=1000&provider=metal3&prismConcurrency=10&prismCreateSeconds=60",
      catalog
    );
    expect(problems).toEqual([]);
    const hours = 1_000 / (10 * 60);
    const {low, likely, high} = planDemand(input).provisioningHours;
    for (const level of [low, likely, high]) expect(level).toBeCloseTo(hours, 9);
  });
});
