// Runs the Hetzner firewall script against a fake hcloud that records each firewall's rules and label selector.

import {readdirSync, readFileSync, writeFileSync} from "node:fs";
import {join} from "node:path";
import {describe, expect, test} from "vitest";
import {tempDirForTest} from "../../../support/temporary.js";
import {createFleetFolder} from "../fake-programs.js";

const HCLOUD = `#!/usr/bin/env bash
cd "\${0%/*}"
echo "$HCLOUD_TOKEN" >token
case $2 in
  describe) cat "$3.selector" ;;
  create) touch "$4.selector" ;;
  replace-rules) cat >"$3.rules" ;;
  apply-to-resource) echo "$7" >>"$3.selector" ;;
  *) exit 1 ;;
esac
`;

interface Rule {
  readonly port: string;
  readonly source_ips: readonly string[];
}

const SCRIPT = "clusters/hetzner-firewall.sh";

/** Runs the script twice, and returns the rules by label selector. */
function createFirewalls(env = {}, secondRun = SCRIPT): Record<string, Rule[]> {
  const root = tempDirForTest();
  const fleet = createFleetFolder(root, {clusters: 15, provider: "hetzner"});
  writeFileSync(join(root, "hcloud"), HCLOUD, {mode: 0o755});
  expect(fleet.run(`PATH=${root}:$PATH; ${SCRIPT} && ${secondRun}`, env)).toMatchObject({status: 0, stderr: ""});

  const read = (name: string) => readFileSync(join(root, name), "utf8").trim();
  const ruleFiles = readdirSync(root).filter((name) => name.endsWith(".rules"));
  return Object.fromEntries(ruleFiles.map((name) => [read(name.replace("rules", "selector")), JSON.parse(read(name))]));
}

// CAPH v1.1.8 sets the machine_type label in pkg/services/hcloud/server/server.go.
describe("hetzner-firewall.sh", () => {
  test("opens only the API server and etcd, and only on control plane machines", () => {
    expect(createFirewalls()).toEqual({
      machine_type: [],
      "machine_type=control_plane": ["6443", "2379", "2380"].map((port) =>
        expect.objectContaining({direction: "in", protocol: "tcp", port, source_ips: ["0.0.0.0/0"]})
      )
    });
  });

  test("does not widen existing rules with --if-missing", () => {
    const firewalls = createFirewalls({SOURCE_RANGES: "192.0.2.0/24"}, `SOURCE_RANGES= ${SCRIPT} --if-missing`);
    expect(firewalls["machine_type=control_plane"]?.[0]?.source_ips).toEqual(["192.0.2.0/24"]);
  });

  test("allows traffic only from the CIDR ranges in SOURCE_RANGES", () => {
    const ranges = ["192.0.2.0/24", "198.51.100.0/24"];
    const rules = createFirewalls({SOURCE_RANGES: ranges.join(" ")})["machine_type=control_plane"];
    expect(rules?.map((rule) => rule.source_ips)).toEqual([ranges, ranges, ranges]);
  });
});

describe("management.sh on Hetzner", () => {
  function bootstrap(hcloud: string) {
    const root = tempDirForTest();
    const fleet = createFleetFolder(root, {clusters: 15, provider: "hetzner"}, ["bootstrap"]);
    writeFileSync(join(root, "hcloud"), hcloud, {mode: 0o755});
    for (const stateFile of ["driver", "default-class"]) fleet.setClusterState(stateFile, "true", "management");
    const env = {
      MANAGEMENT_CONTROL_PLANE_TYPE: "ccx23",
      MANAGEMENT_WORKER_TYPE: "cpx62",
      MANAGEMENT_HCLOUD_TOKEN: "own"
    };
    return {root, fleet, status: fleet.run(`PATH=${root}:$PATH ./management.sh`, env).status};
  }

  test("applies the firewall in the management project", () => {
    const {root, status} = bootstrap(HCLOUD);
    expect(status).toBe(0);
    expect(readFileSync(join(root, "token"), "utf8")).toBe("own\n");
    expect(readFileSync(join(root, "cluster-api.selector"), "utf8")).toBe("machine_type\n");
  });

  test("creates nothing if the firewall cannot be applied", () => {
    const {fleet, status} = bootstrap("#!/bin/sh\nexit 1\n");
    expect([status, fleet.calls()]).toEqual([1, []]);
  });
});
