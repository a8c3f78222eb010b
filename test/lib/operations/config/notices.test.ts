import {expect, test} from "vitest";
import {configNotices} from "../../../../src/lib/operations/config/notices.js";
import type {ScenarioInput} from "../../../../src/lib/scenario/fields.js";
import {contextFor} from "../../../config-context.js";

test("configNotices(a Cluster API without fixes) ask for an upgrade", () => {
  const ends = (scenario: ScenarioInput) =>
    configNotices(contextFor(scenario)).flatMap(({code, message}) => (code === "end-of-life" ? [message] : []));
  expect(ends({provider: "aws"})).toEqual([]);
  expect(ends({provider: "azure", capiVersion: "v1.10"})).toEqual([
    "Cluster API v1.10 reached end of life on April 21, 2026 and no longer receives fixes. Plan an upgrade, moving up at most three minor versions at a time."
  ]);
  expect(ends({provider: "azure"})).toEqual([]);
});

test("configNotices(another etcd) names the field to set where kubeadm runs etcd, and what to do where it does not", () => {
  const [notice] = configNotices(contextFor({}, {etcd: "v3.7", kubernetes: "v1.36"})).filter(
    ({code}) => code === "other-etcd"
  );
  expect(notice?.message).toMatch(/^kubeadm v1\.36 installs etcd v3\.6, not v3\.7\./);
  expect(notice?.message).toContain("etcd.local.imageTag");
  expect(notice?.message).toContain("For external etcd");
});

test("configNotices(aws) say that CAPA keeps 10 minutes where the sync period is longer, as it ends with more", () => {
  const sync = (scenario: ScenarioInput) =>
    configNotices(contextFor(scenario)).flatMap(({code, message}) => (code === "sync-period" ? [message] : []));
  expect(sync({provider: "aws", syncPeriodMin: 10})).toEqual([]);
  expect(sync({provider: "vsphere", syncPeriodMin: 30})).toEqual([]);
  expect(sync({provider: "aws", syncPeriodMin: 30})).toEqual([
    expect.stringMatching(
      /^capa-controller-manager is limited to a sync period of 10 min, while the other controllers use 30 min\./
    )
  ]);
});

// versions.md of Cluster API v1.14.2
test("configNotices(Kubernetes v1.37) warn only where no patch of Cluster API supports it", () => {
  const warns = (capiVersion: "v1.12" | "v1.13" | "v1.14") =>
    configNotices(contextFor({capiVersion}, {kubernetes: "v1.37"})).some(({code}) => code === "kubernetes-skew");
  expect([warns("v1.12"), warns("v1.13"), warns("v1.14")]).toEqual([true, false, false]);
});
