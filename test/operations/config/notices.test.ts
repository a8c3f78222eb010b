import {describe, expect, test} from "vitest";
import type {ScenarioInput} from "../../../src/lib/inputs/scenario/fields.js";
import {listConfigNotices} from "../../../src/operations/config/notices.js";
import {contextFor} from "../../support/config-context.js";

describe("messages about the generated configuration", () => {
  test("recommend an upgrade for an end-of-life Cluster API version", () => {
    const endOfLifeMessages = (scenario: ScenarioInput) =>
      listConfigNotices(contextFor(scenario)).flatMap(({code, message}) => (code === "end-of-life" ? [message] : []));
    expect(endOfLifeMessages({provider: "aws"})).toEqual([]);
    expect(endOfLifeMessages({provider: "azure", capiVersion: "v1.10"})).toEqual([
      "Cluster API v1.10 reached end of life on April 21, 2026 and no longer receives fixes. Plan an upgrade, moving up at most three minor versions at a time."
    ]);
    // Source: releases.md in Cluster API v1.15.1.
    expect(endOfLifeMessages({provider: "azure", capiVersion: "v1.12"})).toEqual([
      expect.stringContaining("December 8, 2026")
    ]);
    expect(endOfLifeMessages({provider: "azure"})).toEqual([]);
  });

  test("leave the upgrade of NKP's bundled Cluster API to NKP", () => {
    expect(listConfigNotices(contextFor({platform: "nkp"})).filter(({code}) => code === "end-of-life")).toMatchObject([
      {level: "note", message: expect.stringContaining("keep NKP on a release that Nutanix supports")}
    ]);
  });

  test("explain how to run an etcd version other than kubeadm's default", () => {
    const [notice] = listConfigNotices(contextFor({}, {etcd: "v3.7", kubernetes: "v1.36"})).filter(
      ({code}) => code === "other-etcd"
    );
    expect(notice?.message).toMatch(/^kubeadm v1\.36 installs etcd v3\.6, not v3\.7\./);
    expect(notice?.message).toContain("etcd.local.imageTag");
    expect(notice?.message).toContain("For external etcd");
  });

  test("warn that CAPA's sync period is capped at 10 minutes", () => {
    const syncPeriodMessages = (scenario: ScenarioInput) =>
      listConfigNotices(contextFor(scenario)).flatMap(({code, message}) => (code === "sync-period" ? [message] : []));
    expect(syncPeriodMessages({provider: "aws", syncPeriodMin: 10})).toEqual([]);
    expect(syncPeriodMessages({provider: "vsphere", syncPeriodMin: 30})).toEqual([]);
    expect(syncPeriodMessages({provider: "aws", syncPeriodMin: 30})).toEqual([
      expect.stringMatching(
        /^capa-controller-manager is limited to a sync period of 10 min, while the other controllers use 30 min\./
      )
    ]);
  });

  // Source: versions.md in Cluster API v1.14.2.
  test("warn about Kubernetes v1.37 only if no Cluster API patch release supports it", () => {
    const warns = (capiVersion: "v1.12" | "v1.13" | "v1.14") =>
      listConfigNotices(contextFor({capiVersion}, {kubernetes: "v1.37"})).some(({code}) => code === "kubernetes-skew");
    expect([warns("v1.12"), warns("v1.13"), warns("v1.14")]).toEqual([true, false, false]);
  });
});
