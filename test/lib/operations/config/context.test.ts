import {expect, test} from "vitest";
import {clusterNamespaces} from "../../../../src/lib/operations/config/context.js";
import {filesFor} from "../../../../src/lib/operations/config/files.js";
import type {ScenarioInput} from "../../../../src/lib/scenario/fields.js";
import {fleetContextFor} from "../../../fleet-context.js";

const namespacesOf = (input: ScenarioInput) => clusterNamespaces(fleetContextFor({...input, platform: "argo-cd"}));

test("clusterNamespaces(plan): no more than 1,500 machines in a namespace, as KEP-95 advises", () => {
  expect(namespacesOf({clusters: 60, machines: 1_200})).toEqual(["fleet-clusters"]);
  expect(namespacesOf({clusters: 140, machines: 2_800})).toEqual(["fleet-clusters-1", "fleet-clusters-2"]);
  expect(namespacesOf({clusters: 900, machines: 18_000})).toHaveLength(6); // 9,000 in each of two
  expect(namespacesOf({clusters: 2, machines: 8_000})).toHaveLength(2);
  expect(namespacesOf({clusters: 300, layout: "sharded"})).toEqual(["capi-shard-1", "capi-shard-2"]);
});

test("clusterNamespaces(NKP) is that of its workspace, in which cluster.sh makes clusters and which is backed up", () => {
  const context = fleetContextFor({clusters: 900, machines: 18_000});
  expect(clusterNamespaces(context)).toEqual(["kommander-default-workspace"]);
  const backup = filesFor(context).find(({path}) => path === "backup/clusters.sh");
  expect(backup?.text).toContain("left=(kommander-default-workspace)");
});
