// Runs platform.sh against fake versions of kubectl and helm.

import {describe, expect, test} from "vitest";
import type {ScenarioInput} from "../../../../src/lib/inputs/scenario/fields.js";
import {tempDirForTest} from "../../../support/temporary.js";
import {createFleetFolder, type FleetFolder} from "../fake-programs.js";

const createFleet = (input: ScenarioInput = {}) =>
  createFleetFolder(tempDirForTest(), {clusters: 20, provider: "vsphere", platform: "argo-cd", ...input});

const listReleases = (fleet: FleetFolder) =>
  fleet.calls(/helm upgrade/).flatMap((call) => /headroom-(\S+)/.exec(call)?.[1] ?? []);

describe("platform.sh", () => {
  test("installs each component with its values, and upgrades it on the next run", () => {
    const fleet = createFleet();
    expect(fleet.run("./platform.sh && ./platform.sh")).toMatchObject({status: 0, stderr: ""});
    const names = "cert-manager traefik external-secrets kyverno velero dex opencost loki metrics-server log-shipper";
    expect(listReleases(fleet).join(" ")).toBe(`${names} ${names}`);
    for (const name of names.split(" "))
      expect(fleet.calls(new RegExp(`--values values/${name}.yaml$`))).toHaveLength(2);
  });

  test("does not touch a component that is already running, even under the chart's usual release name", () => {
    const fleet = createFleet();
    fleet.setClusterState("images", "docker.io/velero/velero:v1.17.0");
    fleet.setClusterState("release-velero");
    expect(fleet.run("./platform.sh").stdout).toContain("velero is already installed");
    expect(listReleases(fleet)).not.toContain("velero");
  });

  test("skips the components in SKIP_COMPONENTS", () => {
    const fleet = createFleet();
    fleet.run(`echo 'export SKIP_COMPONENTS="dex loki"' >values.sh && ./platform.sh dex loki velero`);
    expect(listReleases(fleet)).toEqual(["velero"]);
  });

  test("rejects an unknown component name", () => {
    expect(createFleet().run("./platform.sh valero")).toMatchObject({
      status: 1,
      stderr: expect.stringContaining("Unknown component valero")
    });
  });

  test("installs Harbor only once harbor.local.yaml exists, and lets that file override the planned values", () => {
    const fleet = createFleet({components: {harbor: 1}});
    expect(fleet.run("./platform.sh harbor").stdout).toContain("requires values/harbor.local.yaml");
    expect(listReleases(fleet)).toEqual([]);
    fleet.run("touch values/harbor.local.yaml && ./platform.sh harbor");
    expect(fleet.calls(/--values values\/harbor.yaml --values values\/harbor.local.yaml$/)).toHaveLength(1);
  });

  test("is run by up.sh, with cert-manager before Cluster API", () => {
    const fleet = createFleet();
    fleet.setClusterState("default-class");
    expect(fleet.run("./up.sh").status).toBe(0);
    expect(fleet.calls(/helm upgrade|clusterctl init/).slice(0, 2)).toEqual([
      expect.stringMatching(/headroom-cert-manager .* --wait/),
      expect.stringContaining("clusterctl init")
    ]);
    expect(listReleases(fleet)).toContain("kyverno");
  });
});
