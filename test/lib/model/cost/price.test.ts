import {sum} from "d3-array";
import {describe, expect, test} from "vitest";
import {createExactLowPlanHigh} from "../../../../src/lib/common/engine/estimates.js";
import {evaluateAsNumbers} from "../../../../src/lib/common/engine/value.js";
import type {ScenarioInput} from "../../../../src/lib/inputs/scenario/fields.js";
import {findLineCost, findMachines, listExpenses} from "../../../../src/lib/model/cost/bom-costs.js";
import {price} from "../../../../src/lib/model/cost/price.js";
import {createPricingContext} from "../../../../src/lib/model/cost/pricing.js";
import type {Design} from "../../../../src/lib/model/design/design.js";
import {estimateDemand} from "../../../../src/lib/model/fleet/resolve-design.js";
import {type Plan, plan} from "../../../../src/lib/model/plan/plan.js";
import {buildCostTableRows} from "../../../../src/lib/outputs/cost.js";
import {aws, catalogs, onprem} from "../../../support/priced.js";

type Clusters = Design["subfleets"][number]["clusters"];

function priceDesign(
  design: Design,
  {scenario}: Plan,
  placement = design
): Pick<Plan, "bill" | "cost" | "provisioned"> {
  const catalog = catalogs[scenario.priceBook];
  return evaluateAsNumbers(() => {
    const {bill, cost, provisioned} = price(
      design,
      estimateDemand(scenario, placement, catalog),
      createPricingContext(scenario, catalog)
    );
    return {bill: bill(), ...(cost && provisioned && {cost: cost(), provisioned: provisioned()})};
  });
}

function editClusters({design}: Plan, edit: (clusters: Clusters) => Clusters): Design {
  return {...design, subfleets: design.subfleets.map((subfleet) => ({...subfleet, clusters: edit(subfleet.clusters)}))};
}

/** Gives each management cluster `nodes` workers with 16 vCPU, 64 GiB and 500 GB, without updating their totals. */
function replaceWorkers(planned: Plan, nodes: number): Design {
  const sizes = {
    nodes: createExactLowPlanHigh(nodes),
    vcpu: createExactLowPlanHigh(16),
    memoryGiB: createExactLowPlanHigh(64),
    storageGB: createExactLowPlanHigh(500)
  };
  return editClusters(planned, (clusters) =>
    clusters.map((cluster) => ({
      ...cluster,
      pools: cluster.pools.map((pool) => (pool.role === "platform" ? {...pool, ...sizes} : pool))
    }))
  );
}

const fleet = {clusters: 200, machines: 3_000} as const;
const onAws = {...fleet, provider: "aws", priceBook: "aws", commitment: "on-demand"} as const;

describe("price() of an edited design", () => {
  test.each([1, 7])("charges AWS list prices for %i workers", (nodes) => {
    const planned = plan(onAws, aws);
    const priced = priceDesign(replaceWorkers(planned, nodes), planned);

    // In us-east-1, an m6a.4xlarge costs $0.6912/hour and gp3 costs $0.08/GiB-month. 500 GB is ordered as 470 GiB.
    expect(findMachines(priced, "mc1-platform")).toMatchObject({item: "m6a.4xlarge", count: {plan: nodes}});
    expect(findLineCost(priced, "mc1-platform")?.month.plan).toBeCloseTo(nodes * (730 * 0.6912 + 470 * 0.08), 2);
  });

  test("does not reuse the VMs of the pool before the edit", () => {
    const planned = plan({...fleet, priceBook: "onprem", hosts: "existing"}, onprem);
    const priced = priceDesign(replaceWorkers(planned, 7), planned);

    expect(priced.bill.find(({id}) => id === "mc1-platform")?.total.vcpu.plan).toBe(7 * 16);
    expect(findMachines(priced, "mc1-platform")).toMatchObject({
      count: {plan: 7},
      vcpu: {plan: 16},
      memoryGiB: {plan: 64}
    });
  });

  test("charges the same traffic whichever of three identical management clusters is removed", () => {
    const planned = plan({...onAws, managementClusters: 3}, aws);
    const priceTrafficWithout = (removed: string) => {
      const design = editClusters(planned, (clusters) => clusters.filter(({id}) => id !== removed));
      return listExpenses(priceDesign(design, planned).cost).find(({id}) => id === "transfer")?.month.plan;
    };

    expect(priceTrafficWithout("mc3")).toBeGreaterThan(0);
    expect(priceTrafficWithout("mc1")).toBe(priceTrafficWithout("mc3"));
  });

  test("rejects a demand that was estimated for other management clusters", () => {
    const planned = plan({...onAws, managementClusters: 3}, aws);
    const smaller = editClusters(planned, (clusters) => clusters.slice(0, 2));

    expect(() => priceDesign(smaller, planned, planned.design)).toThrow("fewer management clusters");
    expect(() => priceDesign(planned.design, planned, smaller)).toThrow("no demand was estimated for mc3");
  });
});

describe.each([
  {priceBook: "onprem", hosts: "new"},
  {priceBook: "onprem", hosts: "existing"},
  {priceBook: "aws", provider: "aws", commitment: "3yr", managedControlPlane: true}
] as const satisfies ScenarioInput[])("the BOM lines and expenses for %j", (terms) => {
  const catalog = catalogs[terms.priceBook];
  const extras = {centraliseMetrics: true, upgradeFirst: "canary", oneTimeCosts: {network: 999.99}} as const;
  const planned = plan({...fleet, ...terms, ...extras}, catalog);

  test("have costs that add up to the plan's totals", () => {
    const costs = [...planned.bill.flatMap(({id}) => findLineCost(planned, id) ?? []), ...listExpenses(planned.cost)];

    expect(sum(costs, ({atStart}) => atStart?.plan)).toBeCloseTo(planned.cost?.upfront.plan ?? NaN, 2);
    expect(sum(costs, ({eachMonth}) => eachMonth.plan)).toBeCloseTo(planned.cost?.eachMonth.plan ?? NaN, 2);
    expect(sum(costs, ({month}) => month.plan)).toBeCloseTo(planned.cost?.month.plan ?? NaN, 2);
  });

  test("have the same cost lines after the design is stored as JSON", () => {
    const stored = priceDesign(JSON.parse(JSON.stringify(planned.design)), planned);

    expect(stored.cost?.lines).toEqual(planned.cost?.lines);
  });
});

test("a one-time cost has no monthly payment, even if a monthly cost has the same name", () => {
  const planned = plan({...onAws, ownCosts: {racks: 40}, oneTimeCosts: {racks: 500}}, aws);
  const entered = buildCostTableRows(planned, aws).filter(({line}) => line?.kind === "own");

  expect(entered.map(({eachMonth}) => eachMonth)).toEqual([40, 0]);
});
