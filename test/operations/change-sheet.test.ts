// Checks that the change sheet takes a running or approved management cluster to its plan.

import {describe, expect, test} from "vitest";
import {approvePlan} from "../../src/lib/analyses/growth/approve.js";
import {forecastGrowth} from "../../src/lib/analyses/growth/forecast.js";
import type {ScenarioInput} from "../../src/lib/inputs/scenario/fields.js";
import {sizeForDeployment} from "../../src/lib/model/plan/bom-plan.js";
import {listChanges} from "../../src/operations/change-sheet/change-sheet.js";
import {planDeployedNodes} from "../../src/operations/change-sheet/deployed.js";
import {formatTicket} from "../../src/operations/change-sheet/ticket.js";
import {getCatalog} from "../sizing-properties/fleets.js";
import {tables} from "../support/config-context.js";

const JANUARY = "2027-01-15";
const JULY = "2027-07-15";

const forecast = (input: ScenarioInput, today: string) => forecastGrowth(input, getCatalog(input), today);
const approve = (input: ScenarioInput, today = JANUARY) => ({...input, ...approvePlan(forecast(input, today))});

function listRows(input: ScenarioInput, today: string) {
  const {catalog, bomPlan: shown} = forecast(input, today);
  const bomPlan = sizeForDeployment(shown);
  const deployed = planDeployedNodes(bomPlan, today);
  return deployed && listChanges(deployed, {bomPlan, catalog, tables});
}

const fleet: ScenarioInput = {clusters: 60, machinesPerCluster: 20, growthPercent: 0};
const ownNodes = {controlPlanes: 3, controlPlaneVcpu: 8, controlPlaneGiB: 32, workers: 6, workerVcpu: 8, workerGiB: 32};

describe("a new installation", () => {
  test("has no change sheet until its approved order is delivered", () => {
    expect(listRows(fleet, JANUARY)).toBeUndefined();
    expect(listRows(approve(fleet), JANUARY)).toBeUndefined();
    expect(listRows(approve(fleet), JULY)).toEqual([]);
  });

  test("has nothing to change while it follows its forecast", () => {
    expect(listRows({...approve({...fleet, clusters: 400, growthPercent: 20}), clusters: 438}, JULY)).toEqual([]);
  });
});

describe("an approved plan", () => {
  test("lists the faster etcd disks that a larger fleet needs", () => {
    expect(listRows({...approve(fleet), clusters: 140}, JULY)).toContainEqual(
      expect.objectContaining({
        What: "Control plane with etcd: disk target",
        Now: expect.stringMatching(/^500 IOPS/),
        Planned: expect.stringMatching(/^1,200 IOPS/)
      })
    );
  });

  test("lists only the flags that the approved fleet did not need", () => {
    const listFlags = (input: ScenarioInput) => listRows(input, JULY)?.filter(({What}) => What.startsWith("--"));
    const approved = approve({...fleet, provider: "vsphere", clusters: 400});
    expect(listFlags(approved)).toEqual([]);
    expect(listFlags({...approved, clusters: 1_100})).toContainEqual(
      expect.objectContaining({What: "--vspherevm-concurrency on capv-controller-manager", Now: "10 (default)"})
    );
  });

  test("creates the pools and the bucket of a tier that was turned on, also once that is approved", () => {
    const withThanos = {...approve(fleet), centraliseMetrics: true};
    const rows = listRows(withThanos, JULY);
    expect(rows?.map(({Action}) => Action)).toEqual(expect.arrayContaining(["Create the pool", "Create the bucket"]));
    expect(listRows(approve(withThanos, JULY), JULY)).toEqual(rows);
    expect(listRows(approve(withThanos, JULY), "2028-01-15")).toEqual([]);
  });
});

describe("a running cluster", () => {
  test("gets the workers that the BOM adds", () => {
    const input = {...fleet, clusters: 300, ownNodes};
    const workers = Number(forecast(input, JANUARY).plan.bill.find(({role}) => role === "platform")?.nodes.plan);
    expect(workers).toBeGreaterThan(7);
    expect(listRows(input, JANUARY)).toContainEqual(
      expect.objectContaining({
        Now: "6 × 8 vCPU, 32 GiB RAM",
        Planned: `${workers} × 8 vCPU, 32 GiB RAM`,
        Action: `Add ${workers - 6} nodes`
      })
    );
  });

  test("compares its flags with the defaults", () => {
    expect(listRows({...fleet, clusters: 300, ownNodes, syncPeriodMin: 30}, JANUARY)).toContainEqual(
      expect.objectContaining({What: "--sync-period on capi-controller-manager", Now: "10m (default)", Planned: "30m"})
    );
  });

  test("is not assumed to have a tier that was only turned on", () => {
    const rows = listRows({...fleet, ownNodes, centraliseMetrics: true}, JANUARY);
    expect(rows).toContainEqual(
      expect.objectContaining({What: "Thanos Query", Now: "None", Action: "Create the pool"})
    );
    expect(
      listRows({...fleet, ownNodes, centraliseMetrics: true, runningTiers: ["thanos"]}, JANUARY)
    ).not.toContainEqual(expect.objectContaining({What: "Thanos Query"}));
  });
});

describe("a running cluster that adds Thanos, approves and returns", () => {
  const first = {clusters: 150, ownNodes, centraliseMetrics: true};
  const second = {...approve(first), clusters: 220};

  test("starts from the bucket that it approved", () => {
    const approvedTB = approve(first).approved?.order.find(({kind}) => kind === "objectTB")?.quantity;
    expect(listRows(second, JULY)).toContainEqual(
      expect.objectContaining({What: "Object storage", Now: `${approvedTB} TB`})
    );
  });

  test("moves to Thanos Receive, and has the same changes and the same fleet in its files once it approves", () => {
    const rows = listRows(second, JULY);
    expect(rows).toContainEqual(expect.objectContaining({Now: "Prometheus pair", Planned: "Thanos Receive"}));
    expect(listRows(approve(second, JULY), JULY)).toEqual(rows);
    // A year of growth at 20% makes 264 clusters.
    expect(sizeForDeployment(forecast(approve(second, JULY), JULY).bomPlan).ordered.scenario.clusters).toBe(264);
  });

  test("is told not to build dedicated etcd on NKP", () => {
    const findAction = (platform: "nkp" | "cluster-api") =>
      listRows({...first, platform, etcdNodes: "own"}, JANUARY)?.find(({Now}) => Now === "On the control plane")
        ?.Action;
    expect([findAction("nkp"), findAction("cluster-api")]).toEqual([
      expect.stringMatching(/^Remove/),
      expect.stringMatching(/^Back up/)
    ]);
  });
});

test("the ticket has the fleet, the approval and the link, and keeps the user's names as text", () => {
  const change = {Where: "a|b", What: "<b>", Now: "None", Planned: "3", Action: "Create the pool"};
  const {bomPlan} = forecast({...fleet, name: "*Plan*"}, JANUARY);
  expect(formatTicket([change], bomPlan, JANUARY, "https://example.com/?a=(1)").split("\n")).toEqual([
    String.raw`## \*Plan\*: 1 change`,
    "",
    "- The fleet has 60 clusters on 2027-01-15.",
    "- The plan is not approved.",
    "",
    "| What | Where | Now | Planned | Action |",
    "| --- | --- | --- | --- | --- |",
    String.raw`| \<b\> | a\|b | None | 3 | Create the pool |`,
    "",
    expect.stringContaining("[The plan](<https://example.com/?a=(1)>)"),
    ""
  ]);
});
