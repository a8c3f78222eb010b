import {describe, expect, test} from "vitest";
import {generateUpstreamTemplateOverlays} from "../../../../src/operations/config/clusters/templates.js";
import {everyFile, fleetContextFor, knownProviders} from "../../../support/fleet-context.js";
import {findSharedObjects} from "./shared-objects.js";

const listOverlayPaths = (...fleet: Parameters<typeof fleetContextFor>) =>
  generateUpstreamTemplateOverlays(fleetContextFor(...fleet)).map(({path}) => path.replace("clusters/upstream/", ""));

describe("overlays for upstream provider templates", () => {
  test("are generated for every provider except the in-memory provider", () => {
    const shared = ["render.sh", "build.sh", "provider-secrets/kustomization.yaml"];
    const overlay = ["cluster/kustomization.yaml", "cluster/health-checks.yaml"];
    const files = [...shared, ...overlay];
    const withCredentials = [...shared, "provider-secrets/credentials.yaml", ...overlay];
    const exceptions: Record<string, string[]> = {"in-memory": [], hetzner: withCredentials, vsphere: withCredentials};
    for (const provider of knownProviders)
      expect([provider, listOverlayPaths({clusters: 60, provider})]).toEqual([provider, exceptions[provider] ?? files]);
  });

  test("are omitted for cluster topologies that the upstream template cannot express", () => {
    const provider = "aws";
    expect(listOverlayPaths({clusters: 60, provider, machineDeployments: 2})).toEqual([]);
    expect(listOverlayPaths({clusters: 60, machines: 60, provider})).toEqual([]);
    expect(listOverlayPaths({clusters: 60, provider, controlPlaneMachines: 0, hostedControlPlanes: "kamaji"})).toEqual(
      []
    );
    // These versions still use the in-tree cloud provider.
    expect(listOverlayPaths({clusters: 60, provider}, {capi: "v1.4", provider: "v2.1"})).toEqual([]);
    const shape = {clusters: 5, controlPlaneMachines: 3};
    const classes = [
      {...shape, name: "Edge", workers: 0, machineDeployments: 1},
      {...shape, name: "Core", workers: 9, machineDeployments: 1}
    ];
    expect(listOverlayPaths({classes, provider})).toContain("core/kustomization.yaml");
    expect(listOverlayPaths({classes, provider})).not.toContain("edge/kustomization.yaml");
  });
});

describe("Headroom's own templates", () => {
  test("give two clusters distinct object names for every provider", () => {
    for (const provider of knownProviders.filter((name) => name !== "in-memory")) {
      const files = everyFile(fleetContextFor({clusters: 60, provider}));
      for (const path of ["clusters/template-cluster.yaml", "clusterclass/cluster.yaml"]) {
        const texts = files.filter((file) => [path, "clusters/credentials.yaml"].includes(file.path));
        const template = texts.map(({text}) => text).join("---\n");
        expect(findSharedObjects(template), `${provider} ${path}`).toEqual([]);
      }
    }
  });
});
