import {mkdtempSync, rmSync} from "node:fs";
import {tmpdir} from "node:os";
import {join} from "node:path";
import {afterAll, describe, expect, test} from "vitest";
import type {ScenarioInput} from "../../../../src/lib/inputs/scenario/fields.js";
import {plan} from "../../../../src/lib/model/plan/plan.js";
import {generateConfigFiles} from "../../../../src/operations/config/files.js";
import {createFleetFolder} from "../../../operations/config/fake-programs.js";
import {fleetContextFor} from "../../../support/fleet-context.js";
import {catalog} from "../../../support/library.js";

const parent = mkdtempSync(join(tmpdir(), "headroom-watchers-"));
afterAll(() => rmSync(parent, {recursive: true, force: true}));

const hub = {provider: "aws", platform: "flux", layout: "single", managementClusters: 1} as const;
/** This fleet has 90,796 Secrets: five per cluster and one per machine. */
const secrets = {...hub, clusters: 4_000, machines: 70_796};
const operator = (objects: number, meanKB: number) => ({
  ...hub,
  clusters: 100,
  tenants: {own: objects / 100},
  ownTenant: {meanKB}
});
const MB = 1e6 / 2 ** 30;

function estimateMemory(id: string, input: ScenarioInput) {
  const found = plan(input, catalog).platform?.parts.find((part) => part.id === id);
  if (!found) throw new Error(`no part ${id}`);
  return found.memoryGiB;
}

/** Returns the memory limits in GiB that limit-memory.sh sets, keyed by label suffix or variable name. */
function readLimits(input: ScenarioInput): Record<string, number> {
  const {text = ""} =
    generateConfigFiles(fleetContextFor(input)).find(({path}) => path === "controllers/limit-memory.sh") ?? {};
  const calls = [...text.matchAll(/^ *limit_memory \S*?([\w-]+)"? \d+ (\d+)$/gm)];
  return Object.fromEntries(calls.map(([, name, mib]) => [name, Number(mib) / 1_024]));
}

describe("memory sizing for operators that cache objects", () => {
  test.each([
    ["cert-manager issue 3748 (used for calibration)", "cert-manager", secrets, (5_207 + 2_645) / 1_024],
    ["Snapp's argocd-complementary-operator 139 (OOM-killed at this limit)", "own", operator(33_500, 8), 2],
    ["Snapp's argocd-complementary-operator 139 (working limit, used for calibration)", "own", operator(33_500, 8), 4],
    ["Gardener's cert-management issue 55 (used for calibration)", "own", operator(3_200, 1_000), 6_700 * MB],
    ["Ramen issue 2711 (independent check)", "own", operator(5_000, 32), 553.9 * MB],
    ["sandboxed-containers-operator pull request 1775 (independent check)", "own", operator(1_000, 100), 600 * MB]
  ] as const)("gives a range that contains the usage reported in %s and spans at most 8×", (_, id, input, gib) => {
    const {low, high} = estimateMemory(id, input);
    expect([low <= gib, gib <= high, high <= 8 * low]).toEqual([true, true, true]);
  });

  test.each([
    ["cert-manager", ["cert-manager", "cainjector"], secrets],
    ["kyverno", ["reports-controller"], secrets],
    ["external-secrets", ["external-secrets"], secrets],
    ["own", ["OWN_OPERATORS"], operator(33_500, 8)]
  ] as const)(
    "scales %s memory with object count and sets container limits above the high estimate",
    (id, pods, input) => {
      const small = estimateMemory(id, {...input, clusters: 10, machines: 100});
      const large = estimateMemory(id, input);
      expect([small.high < large.plan, large.plan < large.high]).toEqual([true, true]);
      const limits = readLimits(input);
      expect(pods.reduce((sum, pod) => sum + (limits[pod] ?? Number.NaN), 0)).toBeGreaterThanOrEqual(large.high);
    }
  );

  test("sets cert-manager's memory limits above the usage in cert-manager issue 3748, even without a platform", () => {
    const {
      cainjector = 0,
      "cert-manager": controller = 0,
      ...others
    } = readLimits({...secrets, platform: "cluster-api"});
    expect([controller > 5_207 / 1_024, cainjector > 2_645 / 1_024, others]).toEqual([true, true, {}]);
  });

  test("sets no memory limits for a small fleet", () => {
    expect(readLimits({...hub, clusters: 3})).toEqual({});
  });

  test("counts one Secret per hosted control plane pod", () => {
    const high = (hostedControlPlanes: "managed" | "hypershift") =>
      estimateMemory("cert-manager", {...hub, clusters: 100, controlPlaneMachines: 0, hostedControlPlanes}).high;
    expect(high("hypershift") - high("managed")).toBeCloseTo(100 * 78 * (0.061 + 0.031) * MB);
  });

  test("generates a limit-memory.sh that raises missing or low memory limits and never lowers one", () => {
    const fleet = createFleetFolder(parent, operator(33_500, 8));
    const deployments = ["bare <none> <none>", "low 3Gi 4Gi", "high 1Gi 5Gi", "asks 6000Mi <none>", "odd <none> 9G"];
    fleet.setClusterState(
      "labelled-ours",
      deployments.map((deployment) => `operators ${deployment.replace(" ", " manager ")}`).join("\n")
    );
    expect(fleet.run("controllers/limit-memory.sh").stdout).toContain("export OWN_OPERATORS");
    expect(fleet.run("controllers/limit-memory.sh", {OWN_OPERATORS: "team=ours"})).toMatchObject({
      status: 0,
      stderr: ""
    });
    // The request is 0.125 + 33,500 × 0.00003 × 8 / 5 GiB = 1,775 MiB, and the limit is 2.5 times that, or 4,437 MiB.
    // Both are rounded up to a multiple of 64.
    expect(fleet.calls(/set resources/).map((call) => call.replace(/.*deployment\//, ""))).toEqual([
      "bare -c manager --requests memory=1792Mi --limits memory=4480Mi",
      "low -c manager --requests memory=3Gi --limits memory=4480Mi"
    ]);
  });
});
