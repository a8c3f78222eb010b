import {sum} from "d3";
import {describe, expect, test} from "vitest";
import {
  type ArchitectureDiagram,
  buildArchitectureDiagram,
  formatClusterCardTitle
} from "../../../../src/lib/analyses/bom/architecture.js";
import {buildBom} from "../../../../src/lib/analyses/bom/bom.js";
import {USD} from "../../../../src/lib/common/text/currency.js";
import type {ScenarioInput} from "../../../../src/lib/inputs/scenario/fields.js";
import {withoutOrder} from "../../../../src/lib/model/plan/bom-plan.js";
import {plan} from "../../../../src/lib/model/plan/plan.js";
import {onprem} from "../../../support/priced.js";
import {xlOnNkp as xl} from "../../../support/xl.js";

function planArchitecture(input: ScenarioInput): ArchitectureDiagram {
  const planned = plan(input, onprem);
  return buildArchitectureDiagram(withoutOrder(planned), buildBom(planned, {currency: USD}));
}

describe("architecture diagram", () => {
  test("splits 1,800 clusters evenly across three regions with one management cluster each", () => {
    const {regions, globalRegion} = planArchitecture(xl);
    expect(globalRegion).toBe("us-west");
    expect(regions.map(({name, workloadClusters, machines}) => [name, workloadClusters, machines])).toEqual([
      ["us-west", 600, 15_000],
      ["us-east", 600, 15_000],
      ["eu", 600, 15_000]
    ]);
    expect(regions.flatMap(({cards}) => cards.map((card) => card.workloadClusters))).toEqual([600, 600, 600]);
  });

  test.each([1, 6, 200])("draws every VM once with %i management clusters", (managementClusters) => {
    const input = {...xl, managementClusters};
    const {global, regions} = planArchitecture(input);
    const cards = regions.flatMap((region) => region.cards);
    const outsideCards = [...global, ...regions.flatMap(({shared}) => shared)];
    const vms =
      sum(cards, ({ids, pools}) => ids.length * sum(pools, ({quantity}) => quantity)) +
      sum(outsideCards, ({quantity}) => quantity);

    expect(vms).toBe(plan(input, onprem).provisioned?.totals.instances.plan);
    expect(new Set(cards.flatMap(({ids}) => ids)).size).toBe(managementClusters);
    expect(cards.length).toBeLessThanOrEqual(12);
  });

  test("shows which region manages a region that has no management cluster of its own", () => {
    const [, remote] = planArchitecture({...xl, layout: "multi"}).regions;
    expect(remote).toMatchObject({name: "us-east", managedFrom: "us-west", cards: []});
  });
});

describe("management cluster card titles", () => {
  test.each([
    [["mc1"], "mc1"],
    [["mc9", "mc10", "mc11"], "mc9–mc11"],
    [["mc1", "mc3", "mc4"], "mc1 and 2 more"]
  ])("abbreviates %j as %s", (ids, title) => {
    expect(formatClusterCardTitle({ids})).toBe(title);
  });
});
