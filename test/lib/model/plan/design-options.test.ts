import {sum} from "d3-array";
import {describe, expect, test} from "vitest";
import type {ScenarioInput} from "../../../../src/lib/inputs/scenario/fields.js";
import {
  listManagementDesignAlternatives,
  type ManagementDesignAlternative
} from "../../../../src/lib/model/plan/design-options.js";
import {plan} from "../../../../src/lib/model/plan/plan.js";
import {catalog} from "../../../support/library.js";
import {aws, catalogs} from "../../../support/priced.js";

const {hetzner} = catalogs;
const startup = {clusters: 15, provider: "hetzner", platform: "flux"} as const;
const regions = ["a", "b", "c", "d", "e"].map((name) => ({name, share: 0.2}));

const findOption = (
  id: ManagementDesignAlternative["id"],
  input: ScenarioInput,
  prices = hetzner
): ManagementDesignAlternative | undefined =>
  listManagementDesignAlternatives(plan(input, prices), prices).find((option) => option.id === id);

describe("the design option of one management cluster per region", () => {
  // 24,000 machines exceed the 20,000 that have been benchmarked on one management cluster.
  const fleet = {clusters: 1_200, machines: 24_000, provider: "aws", regions} as const;

  test("is not selected automatically when the first management cluster is full", () => {
    expect(plan(fleet, aws).management.clusters).toBe(2);
  });

  test("is offered with its added cost", () => {
    const option = findOption("one-per-region", fleet, aws);
    const regional = plan({...fleet, ...option?.input}, aws);

    expect(regional.management.clusters).toBe(5);
    expect(option?.month).toBeCloseTo(Number(regional.cost?.month.plan) - Number(plan(fleet, aws).cost?.month.plan), 1);
  });

  test("is not offered if the user chose the layout", () => {
    expect(findOption("one-per-region", {...fleet, layout: "multi"}, aws)).toBeUndefined();
  });
});

describe("design options for management clusters without worker nodes", () => {
  test("the compact topology saves the cost of the workers if the control plane keeps its instance type", () => {
    const fleet = {...startup, headroomPercent: 10};
    const lines = plan(fleet, hetzner).cost?.lines.filter(({lineId}) => lineId === "mc1-platform") ?? [];
    const workers = sum(lines, ({month}) => month.plan);

    expect(workers).toBeGreaterThan(0);
    expect(findOption("compact", fleet)?.month).toBeCloseTo(-workers, 1);
  });

  test("a single node saves more than three compact nodes", () => {
    const lab = {...startup, clusters: 10};

    expect(findOption("single-node", lab)?.month).toBeLessThan(Number(findOption("compact", lab)?.month));
  });

  test("a single node is not offered to a large fleet", () => {
    expect(findOption("single-node", {clusters: 500, provider: "aws", platform: "cluster-api"}, aws)).toBeUndefined();
  });

  test.each<ScenarioInput>([
    {managementTopology: "compact"},
    {platform: "rancher"},
    {etcdNodes: "own", upgradeFirst: "canary"}
  ])("the compact topology is not offered for %j", (input) => {
    expect(findOption("compact", {...startup, ...input})).toBeUndefined();
  });

  test("no alternatives are offered for a plan without prices", () => {
    expect(listManagementDesignAlternatives(plan(startup, catalog), catalog)).toEqual([]);
  });
});
