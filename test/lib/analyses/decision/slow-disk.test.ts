import {describe, expect, test} from "vitest";
import {buildDecisionMemo} from "../../../../src/lib/analyses/compare/memo.js";
import type {ScenarioInput} from "../../../../src/lib/inputs/scenario/fields.js";
import {listPlanProblems} from "../../../../src/lib/notices/problems.js";
import {type OpenPlan, openPlan} from "../../../answers/user.js";

const TODAY = "2026-12-30";

const open = (settings: ScenarioInput): OpenPlan => openPlan({clusters: 28, machines: 250, ...settings}, TODAY);

describe("a slow etcd disk", () => {
  // etcd's documentation requires a p99 fsync latency of 10 ms.
  test.each<[ScenarioInput, boolean]>([
    [{}, false],
    [{etcdDiskMs: 10}, false],
    [{etcdDiskMs: 10.1}, true],
    [{etcdDiskMs: 14, etcdNodes: "own"}, true],
    [{etcdDiskMs: 14, basis: "guide"}, true],
    [{etcdDiskMs: 14, provider: "aws", managedControlPlane: true}, false],
    [{etcdDiskMs: 14, overrides: {"disk/etcd/writeMs": 15}}, false],
    [{etcdDiskMs: 6, overrides: {"disk/etcd/writeMs": 5}}, true]
  ])("with %j blocks the plan: %s", (settings, isListed) => {
    expect(listPlanProblems(open(settings).bom().ordered).some(({code}) => code === "slow-disk")).toBe(isListed);
  });

  test("is in the memo and in the terminal report, with both latencies", async () => {
    const {bom, catalog, run} = open({etcdDiskMs: 14});
    const latencies = /14 ms disk .* 10 ms fsync/;

    expect(buildDecisionMemo(bom(), catalog, TODAY).obstacle).toMatch(latencies);
    expect((await run("plan --format table")).output.replace(/\s+/g, " ")).toMatch(latencies);
  });

  test("changes neither the hardware nor its price", () => {
    const [slow, unknown] = [{etcdDiskMs: 500}, {}].map((disk) => open(disk).bom().ordered);
    expect(slow?.bill.length).toBeGreaterThan(0);
    expect([slow?.bill, slow?.cost?.month]).toEqual([unknown?.bill, unknown?.cost?.month]);
  });
});
