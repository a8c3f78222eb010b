import {FlowSchema} from "kubernetes-models/flowcontrol.apiserver.k8s.io/v1/FlowSchema";
import {PriorityLevelConfiguration} from "kubernetes-models/flowcontrol.apiserver.k8s.io/v1/PriorityLevelConfiguration";
import {describe, expect, test} from "vitest";
import {parseAllDocuments} from "yaml";
import {
  allocateApfSeats,
  computeApiServerFlags,
  computeNominalApfSeats,
  findMinSharesForNewPriorityLevel,
  generateApfManifest
} from "../../../../src/operations/config/control-plane.js";
import {contextFor, kubernetesVersions} from "../../../support/config-context.js";

const fleets = [
  {clusters: 5, machines: 50},
  {clusters: 400, machines: 9_000, layout: "sharded"},
  {clusters: 15_000, machines: 300_000}
] as const;

describe("API Priority and Fairness configuration", () => {
  test("finds the fewest concurrency shares that yield more seats than the workload-low priority level has", () => {
    expect(findMinSharesForNewPriorityLevel(600, 100, 245)).toBe(170);
    expect([computeNominalApfSeats(600, 169, 245 + 169), computeNominalApfSeats(600, 170, 245 + 170)]).toEqual([
      245, 246
    ]);
  });

  test("gives Cluster API more seats without reducing those of other workloads", () => {
    for (const fleet of fleets) {
      const seats = allocateApfSeats(contextFor(fleet));
      expect(seats.before).toBe(245);
      expect(seats.capiAtDefaults).toBeGreaterThan(seats.before);
      expect(seats.capi).toBeGreaterThanOrEqual(Math.max(seats.required, seats.capiAtDefaults));
      expect(seats.shared).toBeGreaterThanOrEqual(seats.before);
    }
  });

  test("sets in-flight limits that add up to the total seats", () => {
    const context = contextFor({clusters: 400, machines: 9_000});
    const flagValue = (name: string) =>
      Number(computeApiServerFlags(context).find((value) => value.name === name)?.value);
    expect(flagValue("--max-requests-inflight") + flagValue("--max-mutating-requests-inflight")).toBe(
      allocateApfSeats(context).total
    );
    expect(flagValue("--goaway-chance")).toBeGreaterThan(0);
    expect(flagValue("--goaway-chance")).toBeLessThanOrEqual(0.02);
  });

  test("is valid for every supported Kubernetes version", () => {
    for (const kubernetes of kubernetesVersions)
      for (const fleet of fleets) {
        const {text} = generateApfManifest(contextFor(fleet, {kubernetes}));
        const [level, schema] = parseAllDocuments(text).map((document) => document.toJS());
        new PriorityLevelConfiguration(level).validate();
        new FlowSchema(schema).validate();
        expect(level.spec.limited.limitResponse.queuing).toEqual({queues: 64, handSize: 8, queueLengthLimit: 50});
        expect(schema.spec.priorityLevelConfiguration.name).toBe(level.metadata.name);
        for (const rule of schema.spec.rules[0].resourceRules) expect(rule.namespaces.length).toBeGreaterThan(0);
        const builtInPrecedences = [1, 2, 100, 150, 200, 400, 500, 800, 900, 1_000, 9_000, 9_900, 10_000];
        expect(builtInPrecedences).not.toContain(schema.spec.matchingPrecedence);
        expect(schema.spec.matchingPrecedence).toBeLessThan(9_000);
      }
  });

  test("matches the service accounts of every controller and shard", () => {
    const accounts = (scenario: Parameters<typeof contextFor>[0]) => {
      const [, schema] = parseAllDocuments(generateApfManifest(contextFor(scenario)).text).map((document) =>
        document.toJS()
      );
      return schema.spec.rules[0].subjects.map(
        ({serviceAccount}: {serviceAccount: {namespace: string; name: string}}) =>
          `${serviceAccount.namespace}/${serviceAccount.name}`
      );
    };
    expect(accounts({clusters: 60})).toEqual([
      "capi-system/capi-manager",
      "capi-kubeadm-control-plane-system/capi-kubeadm-control-plane-manager",
      "capi-kubeadm-bootstrap-system/capi-kubeadm-bootstrap-manager",
      "capx-system/capx-controller-manager"
    ]);
    const sharded = accounts({clusters: 300, machines: 6_000, layout: "sharded", shards: 2});
    expect(sharded).toContain("capi-shard-2-system/capi-manager-shard-2");
    expect(sharded).toHaveLength(3 * 3 + 1);
  });
});
