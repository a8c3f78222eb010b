import {describe, expect, test} from "vitest";
import type {ScenarioInput} from "../../../../src/lib/inputs/scenario/fields.js";
import {plan} from "../../../../src/lib/model/plan/plan.js";
import {listNotices} from "../../../../src/lib/notices/plan-notices.js";
import {generatePlatformPodMemoryLimitScript} from "../../../../src/operations/config/controllers/memory-limits.js";
import {fleetContextFor} from "../../../support/fleet-context.js";
import {catalog} from "../../../support/library.js";

const small = {clusters: 5, machines: 15, platform: "cluster-api"} as const;

describe("auxiliary controllers, such as IPAM", () => {
  test.each<[ScenarioInput, string[]]>([
    [{provider: "aws"}, []],
    [{provider: "azure"}, ["aso"]],
    [{provider: "proxmox"}, ["in-cluster-ipam"]],
    [{provider: "metal3"}, ["ironic", "bmo", "ipam"]],
    [{provider: "openstack", hostedControlPlanes: "kamaji"}, ["orc", "kamaji", "kamaji-provider"]],
    [{hostedControlPlanes: "k0smotron"}, ["k0smotron"]],
    [{hostedControlPlanes: "hypershift"}, ["hypershift-operator"]],
    [{hostedControlPlanes: "kkp"}, ["kkp-seed"]],
    [{hostedControlPlanes: "kkp", controlPlaneMachines: 3}, []]
  ])("depend on the provider and hosted control planes: %j requires %j", (input, ids) => {
    expect(plan({...small, ...input}, catalog).demand.managementClusters[0]?.operators.map(({id}) => id)).toEqual(ids);
  });

  // Cozystack pull request 2708 and Azure Service Operator issue 3934 report OOM kills at these limits.
  test.each<[string, number, ScenarioInput, string]>([
    ["control-plane-kamaji", 128, {hostedControlPlanes: "kamaji"}, "kamaji"],
    ["azure-service-operator", 512, {provider: "azure"}, "aso"]
  ])("get a higher memory limit if the default is too low (%s, %i MiB)", (label, defaultMiB, input, source) => {
    const config = fleetContextFor({...small, ...input});
    const command = generatePlatformPodMemoryLimitScript(config)[0]
      ?.text.split("\n")
      .find((line) => line.includes(label));

    expect(Number(command?.split(" ").at(-1))).toBeGreaterThanOrEqual(2 * defaultMiB);
    expect(listNotices(config.plan)).toContainEqual(expect.objectContaining({code: "controller-memory-limit", source}));
  });

  test("keep their default memory limit if it is high enough", () => {
    const config = fleetContextFor({...small, provider: "proxmox"});
    expect(generatePlatformPodMemoryLimitScript(config)).toEqual([]);
    expect(listNotices(config.plan).map(({code}) => code)).not.toContain("controller-memory-limit");
  });
});
