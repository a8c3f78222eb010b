import {sum} from "d3-array";
import {describe, expect, test} from "vitest";
import type {ScenarioInput} from "../../../../src/lib/inputs/scenario/fields.js";
import {plan} from "../../../../src/lib/model/plan/plan.js";
import {catalog} from "../../../support/library.js";

describe("platform worker sizing", () => {
  test("fits all pods with the configured headroom, plus one spare worker", () => {
    for (const headroomPercent of [0, 20, 40]) {
      const shared = {
        observabilityNodes: "shared",
        controllerNodes: "shared",
        platform: "argo-cd",
        vmSizes: ["8x32"]
      } as const;
      const {bill, platform} = plan({clusters: 500, layout: "single", headroomPercent, ...shared}, catalog);
      const parts = platform?.parts ?? [];
      const needed = (key: "vcpu" | "memoryGiB", size: number) => {
        const onEach =
          sum(parts, (part) => (part.group === "node" ? part[key].plan : 0)) / sum(bill, (line) => line.nodes.plan);
        const pods = sum(parts, (part) => (part.role === "platform" ? part[key].plan : 0));
        return pods / ((size - onEach) * (1 - headroomPercent / 100));
      };
      const nodes = {plan: Math.ceil(Math.max(needed("vcpu", 8), needed("memoryGiB", 32))) + 1};
      expect(bill.find(({role}) => role === "platform")).toMatchObject({nodes, vcpu: {plan: 8}, memoryGiB: {plan: 32}});
    }
  });

  test("includes a component that runs in only one environment, whichever environment is listed first", () => {
    const kind = {workers: 1, machineDeployments: 1};
    const classes = [
      {...kind, name: "own", clusters: 9, controlPlaneMachines: 3},
      {...kind, name: "hosted", clusters: 1, controlPlaneMachines: 0}
    ];
    for (const sizes of [
      [9, 1],
      [1, 9]
    ]) {
      const environments = sizes.map((clusters) => ({name: `of-${clusters}`, clusters}));
      const {platform, demand} = plan({classes, environments, hostedControlPlanes: "kamaji"}, catalog);
      const operators = demand.managementClusters
        .flatMap((cluster) => cluster.operators)
        .filter(({id}) => id === "kamaji");
      expect([demand.managementClusters.length, operators.length]).toEqual([2, 1]);
      expect(platform?.parts.find(({id}) => id === "kamaji")?.memoryGiB.plan).toBe(operators[0]?.memoryGiB.likely);
    }
  });
});

describe("persistent volumes", () => {
  const findDisks = (input: ScenarioInput, role: string) => {
    const line = plan(input, catalog).bill.find((other) => other.role === role) ?? expect.unreachable();
    return {nodes: line.nodes.plan, volumesGB: line.total.storageGB.plan - 100 * line.nodes.plan};
  };

  test.each([4, 11, 30])("of NKP, 335 GB, count once on %i workers", (count) => {
    const {volumesGB} = findDisks({clusters: 100, observabilityNodes: "own", pools: [`platform=${count}`]}, "platform");
    expect(volumesGB).toBe(count * Math.ceil(335 / count));
  });

  test("of Prometheus do not grow with the workers that could run it", () => {
    const fleet = {clusters: 450, prometheusRetentionDays: 365, observabilityNodes: "shared"} as const;
    const [few, many] = [9, 18].map((count) => findDisks({...fleet, pools: [`platform=${count}`]}, "platform"));
    expect(few?.volumesGB).toBeGreaterThan(1_000);
    expect(Math.abs(Number(many?.volumesGB) - Number(few?.volumesGB))).toBeLessThan(18);
  });

  test("of an ACM hub match Red Hat's reference design for 3,500 clusters", () => {
    // The Assisted Service has 739.7 GB, the observability volumes 550 GiB, and the bucket 310 GiB.
    const referenceGB = 739.7 + ((550 + 310) * 2 ** 30) / 1e9;
    const hub = {clusters: 3_500, machines: 3_500, provider: "metal3", platform: "acm", layout: "single"} as const;
    const {volumesGB} = findDisks({...hub, observabilityNodes: "own"}, "control-plane");
    expect(volumesGB / referenceGB).toBeCloseTo(1, 2);
  });
});
