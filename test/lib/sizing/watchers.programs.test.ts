import {mkdtempSync, rmSync} from "node:fs";
import {tmpdir} from "node:os";
import {join} from "node:path";
import {afterAll, expect, test} from "vitest";
import {generateConfigFiles} from "../../../src/lib/operations/config/files.js";
import {plan} from "../../../src/lib/plan/plan.js";
import type {ScenarioInput} from "../../../src/lib/scenario/fields.js";
import {fleetContextFor} from "../../fleet-context.js";
import {catalog} from "../../library.js";
import {createFleetFolder} from "../operations/config/stand-ins.js";

const parent = mkdtempSync(join(tmpdir(), "headroom-watchers-"));
afterAll(() => rmSync(parent, {recursive: true, force: true}));

const hub = {provider: "aws", platform: "flux", layout: "single", managementClusters: 1} as const;
/** Five Secrets for each cluster and one for each machine: 90,796. */
const secrets = {...hub, clusters: 4_000, machines: 70_796};
const operator = (objects: number, meanKB: number) => ({
  ...hub,
  clusters: 100,
  tenants: {own: objects / 100},
  ownTenant: {meanKB}
});
const MB = 1e6 / 2 ** 30;

function memoryOf(id: string, input: ScenarioInput) {
  const found = plan(input, catalog).platform?.parts.find((part) => part.id === id);
  if (!found) throw new Error(`no part ${id}`);
  return found.memoryGiB;
}

/** GiB by the end of the label, or by the variable, of each call. */
function limitsOf(input: ScenarioInput): Record<string, number> {
  const {text = ""} =
    generateConfigFiles(fleetContextFor(input)).find(({path}) => path === "controllers/limit-memory.sh") ?? {};
  const calls = [...text.matchAll(/^ *limit_memory \S*?([\w-]+)"? \d+ (\d+)$/gm)];
  return Object.fromEntries(calls.map(([, name, mib]) => [name, Number(mib) / 1_024]));
}

test.each([
  ["fitted, no check: cert-manager issue 3748", "cert-manager", secrets, (5_207 + 2_645) / 1_024],
  ["killed with this limit: Snapp's argocd-complementary-operator 139", "own", operator(33_500, 8), 2],
  ["fitted, no check: the limit that held there", "own", operator(33_500, 8), 4],
  ["fitted, no check: Gardener's cert-management issue 55", "own", operator(3_200, 1_000), 6_700 * MB],
  ["checked: Ramen issue 2711", "own", operator(5_000, 32), 553.9 * MB],
  ["checked: sandboxed-containers-operator pull request 1775", "own", operator(1_000, 100), 600 * MB]
] as const)("%s lies within a range at most 8 times wide", (_, id, input, gib) => {
  const {low, high} = memoryOf(id, input);
  expect([low <= gib, gib <= high, high <= 8 * low]).toEqual([true, true, true]);
});

test.each([
  ["cert-manager", ["cert-manager", "cainjector"], secrets],
  ["kyverno", ["reports-controller"], secrets],
  ["external-secrets", ["external-secrets"], secrets],
  ["own", ["OWN_OPERATORS"], operator(33_500, 8)]
] as const)("%s grows with its objects, and its high end fits the limits of the configuration", (id, pods, input) => {
  const [small, large] = [memoryOf(id, {...input, clusters: 10, machines: 100}), memoryOf(id, input)];
  expect([small.high < large.plan, large.plan < large.high]).toEqual([true, true]);
  const limits = limitsOf(input);
  expect(pods.reduce((sum, pod) => sum + (limits[pod] ?? Number.NaN), 0)).toBeGreaterThanOrEqual(large.high);
});

test("cert-manager has its limits without a platform too, each above what its pod took in issue 3748", () => {
  const {cainjector = 0, "cert-manager": controller = 0, ...others} = limitsOf({...secrets, platform: "cluster-api"});
  expect([controller > 5_207 / 1_024, cainjector > 2_645 / 1_024, others]).toEqual([true, true, {}]);
  expect(limitsOf({...hub, clusters: 3})).toEqual({});
});

test("Secrets of hosted control planes count: as many as their pods", () => {
  const high = (hostedControlPlanes: "managed" | "hypershift") =>
    memoryOf("cert-manager", {...hub, clusters: 100, controlPlaneMachines: 0, hostedControlPlanes}).high;
  expect(high("hypershift") - high("managed")).toBeCloseTo(100 * 78 * (0.061 + 0.031) * MB);
});

test("limit-memory.sh sets limits that are missing or lower, and lowers neither a limit nor a request", () => {
  const fleet = createFleetFolder(parent, operator(33_500, 8));
  const deployments = ["bare <none> <none>", "low 3Gi 4Gi", "high 1Gi 5Gi", "asks 6000Mi <none>", "odd <none> 9G"];
  fleet.setClusterState(
    "labelled-ours",
    deployments.map((one) => `operators ${one.replace(" ", " manager ")}`).join("\n")
  );
  expect(fleet.run("controllers/limit-memory.sh").stdout).toContain("export OWN_OPERATORS");
  expect(fleet.run("controllers/limit-memory.sh", {OWN_OPERATORS: "team=ours"})).toMatchObject({status: 0, stderr: ""});
  // 0.125 + 33,500 × 0.00003 × 8 / 5 GiB are 1,775 MiB, and 2.5 times that 4,437: both up to a multiple of 64
  expect(fleet.calls(/set resources/).map((call) => call.replace(/.*deployment\//, ""))).toEqual([
    "bare -c manager --requests memory=1792Mi --limits memory=4480Mi",
    "low -c manager --requests memory=3Gi --limits memory=4480Mi"
  ]);
});
