import {describe, expect, test} from "vitest";
import type {ScenarioInput} from "../../../src/lib/inputs/scenario/fields.js";
import {listWorkloadClusterNamespaces} from "../../../src/operations/config/context.js";
import {generateConfigFiles} from "../../../src/operations/config/files.js";
import {fleetContextFor} from "../../support/fleet-context.js";

const listNamespaces = (input: ScenarioInput) =>
  listWorkloadClusterNamespaces(fleetContextFor({...input, platform: "argo-cd"}));

describe("workload cluster namespaces", () => {
  test("are split at 1,500 machines each, as KEP-95 advises", () => {
    expect(listNamespaces({clusters: 60, machines: 1_200})).toEqual(["fleet-clusters"]);
    expect(listNamespaces({clusters: 140, machines: 2_800})).toEqual(["fleet-clusters-1", "fleet-clusters-2"]);
    // Each of the two management clusters has 9,000 machines.
    expect(listNamespaces({clusters: 900, machines: 18_000, managementClusters: 2})).toHaveLength(6);
    expect(listNamespaces({clusters: 2, machines: 8_000})).toHaveLength(2);
  });

  test("are one per shard in the Sharded layout", () => {
    expect(listNamespaces({clusters: 300, layout: "sharded"})).toEqual(["capi-shard-1", "capi-shard-2"]);
  });

  test("are limited to kommander-default-workspace on NKP", () => {
    const context = fleetContextFor({clusters: 900, machines: 18_000});
    expect(listWorkloadClusterNamespaces(context)).toEqual(["kommander-default-workspace"]);
    const backup = generateConfigFiles(context).find(({path}) => path === "backup/clusters.sh");
    expect(backup?.text).toContain("left=(kommander-default-workspace)");
  });
});
