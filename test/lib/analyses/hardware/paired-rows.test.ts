import {sum} from "d3-array";
import {describe, expect, test} from "vitest";
import {buildBom} from "../../../../src/lib/analyses/bom/bom.js";
import {sumBomLines} from "../../../../src/lib/analyses/bom/groups.js";
import {pairBomRows} from "../../../../src/lib/analyses/hardware/paired-rows.js";
import {groupPoolRows, listPoolRows} from "../../../../src/lib/analyses/hardware/pool-rows.js";
import type {ScenarioInput} from "../../../../src/lib/inputs/scenario/fields.js";
import {plan} from "../../../../src/lib/model/plan/plan.js";
import {aws} from "../../../support/priced.js";

const regions = (...names: string[]) => names.map((name) => ({name, share: 1 / names.length}));
const fleet: ScenarioInput = {clusters: 150, machines: 1_800, provider: "aws", regions: regions("us-east-1")};
const environments = [
  {name: "production", share: 0.7},
  {name: "test", share: 0.3}
];
const inTwoRegions: ScenarioInput = {regions: regions("us-east-1", "eu-west-1"), hubs: ["us-east-1", "eu-west-1"]};

function compare(from: ScenarioInput, to: ScenarioInput) {
  const baseline = plan({...fleet, ...from}, aws);
  const current = plan({...fleet, ...to}, aws);
  const bom = buildBom(current);
  const before = buildBom(baseline);
  const poolGroups = groupPoolRows(listPoolRows(current, aws));
  const {pools, others, removed} = pairBomRows(bom, poolGroups, before, listPoolRows(baseline, aws));
  return {bom, before, rows: [...pools.values(), ...others], removed};
}

describe("the BOM's differences from the baseline", () => {
  const changes: [string, ScenarioInput][] = [
    ["another region", {regions: regions("eu-west-1"), managementClusters: 4}],
    ["a second region", inTwoRegions],
    ["environments", {environments}],
    ["EKS and environments", {environments, managedControlPlane: true}],
    ["Thanos", {centraliseMetrics: true}],
    ["hosted control planes", {hostedControlPlanes: "kamaji"}]
  ];

  test.each(changes)("add up to each tier's difference, with and without %s", (_, change) => {
    for (const {bom, before, rows, removed} of [compare({}, change), compare(change, {})])
      for (const tier of new Set([...bom.lines, ...before.lines].map((line) => line.tier)))
        for (const key of ["vms", "vcpu", "monthly"] as const) {
          const sumTier = ({lines}: typeof bom) => sumBomLines(lines.filter((line) => line.tier === tier))[key];
          const changed = sum(rows, (row) =>
            row.group.tier === tier ? row.group[key] - sumBomLines(row.before)[key] : 0
          );
          const dropped = sum(removed, (group) => (group.tier === tier ? group[key] : 0));
          expect(changed - dropped, `${tier} ${key}`).toBeCloseTo(sumTier(bom) - sumTier(before), 6);
        }
  });

  test("count from the baseline's three control plane nodes in another region", () => {
    const {rows, removed} = compare({}, {regions: regions("eu-west-1"), managementClusters: 4});
    const row = rows.find(({group}) => group.tier === "control-plane");
    expect([row?.group.vms, sumBomLines(row?.before ?? []).vms]).toEqual([12, 3]);
    expect(removed).toEqual([]);
  });

  test("compare a managed control plane with the nodes that it replaces", () => {
    const {rows} = compare({}, {environments, managedControlPlane: true});
    const controlPlanes = rows.filter(({group}) => group.tier === "control-plane");
    expect(controlPlanes.map(({group, before}) => [group.vms, sumBomLines(before).vms])).toEqual([[0, 3]]);
  });

  test("list a tier that is turned off as removed", () => {
    expect(compare({centraliseMetrics: true}, {}).removed.map(({tier}) => tier)).toContain("thanos");
  });
});
