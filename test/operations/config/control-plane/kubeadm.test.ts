import {describe, expect, test} from "vitest";
import {parse} from "yaml";
import {generateKubeadmConfig} from "../../../../src/operations/config/control-plane.js";
import {contextFor, kubernetesVersions} from "../../../support/config-context.js";

describe("kubeadm configuration", () => {
  test("uses v1beta4 argument lists from Kubernetes v1.31 on, and v1beta3 maps before", () => {
    const stacked = (kubernetes: string) => {
      return parse(generateKubeadmConfig("stacked", contextFor({clusters: 60, machines: 1_200}, {kubernetes})).text);
    };
    for (const kubernetes of kubernetesVersions) {
      const {apiVersion, etcd, apiServer} = stacked(kubernetes);
      const isOld = kubernetes === "v1.29" || kubernetes === "v1.30";
      expect(apiVersion).toBe(isOld ? "kubeadm.k8s.io/v1beta3" : "kubeadm.k8s.io/v1beta4");
      const flags = {"quota-backend-bytes": "8589934592", "listen-metrics-urls": "http://0.0.0.0:2381"};
      const list = Object.entries(flags).map(([name, value]) => ({name, value}));
      expect(etcd.local.extraArgs).toEqual(isOld ? flags : list);
      expect(Array.isArray(apiServer.extraArgs)).toBe(!isOld);
    }
  });

  test("lists one external etcd endpoint per planned member", () => {
    for (const [basis, members] of [
      ["demand", 3],
      ["guide", 5]
    ] as const) {
      const context = contextFor({clusters: 400, machines: 9_000, basis});
      const line = context.plan.bill.find(({hostsEtcd}) => hostsEtcd);
      const {etcd} = parse(generateKubeadmConfig("external", context).text);
      expect([etcd.external.endpoints.length, line?.nodes.plan]).toEqual([members, members]);
      expect(etcd).not.toHaveProperty("local");
    }
  });
});
