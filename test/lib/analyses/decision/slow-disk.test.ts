import {describe, expect, test} from "vitest";
import {buildDecisionMemo} from "../../../../src/lib/analyses/compare/memo.js";
import {listDesignRisks} from "../../../../src/lib/analyses/decision/design-risks.js";
import type {ScenarioInput} from "../../../../src/lib/inputs/scenario/fields.js";
import {type OpenPlan, openPlan} from "../../../answers/user.js";

const TODAY = "2026-12-30";

const open = (settings: ScenarioInput): OpenPlan => openPlan({clusters: 28, machines: 250, ...settings}, TODAY);

describe("the risk of a slow etcd disk", () => {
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
  ])("with %j is %s", (settings, isListed) => {
    expect(listDesignRisks(open(settings).forecast()).some(({id}) => id === "slow-disk")).toBe(isListed);
  });

  test("is under the headline, in the memo and in the terminal report, with both latencies", async () => {
    const {ask, bom, catalog, run} = open({etcdDiskMs: 14});
    const latencies = /14 ms disk .* 10 ms fsync/;

    expect(await ask("headlineRisk")).toMatchObject({id: "slow-disk", text: expect.stringMatching(latencies)});
    expect(JSON.stringify(buildDecisionMemo(bom(), catalog, TODAY).risks)).toMatch(latencies);
    expect((await run("plan --format table")).output.replace(/\s+/g, " ")).toMatch(latencies);
  });

  test("changes neither the hardware nor its price", async () => {
    const [slow, unknown] = await Promise.all(
      [{etcdDiskMs: 500}, {}].map((disk) => open(disk).run("bom --format csv"))
    );
    expect(slow?.output).toContain("Control plane");
    expect(slow?.output).toBe(unknown?.output);
  });
});
