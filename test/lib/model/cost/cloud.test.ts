import {describe, expect, test} from "vitest";
import type {LowPlanHigh} from "../../../../src/lib/common/engine/estimates.js";
import {roundToCents} from "../../../../src/lib/common/engine/formula-compiler.js";
import {evaluateAsNumbers, type ModelValuesAsNumbers} from "../../../../src/lib/common/engine/value.js";
import type {PriceBook} from "../../../../src/lib/inputs/catalog/price-books.js";
import type {ScenarioInput} from "../../../../src/lib/inputs/scenario/fields.js";
import type {PlanBomLine} from "../../../../src/lib/model/base/bill.js";
import {priceCloudResources} from "../../../../src/lib/model/cost/cloud.js";
import type {CostLineItem} from "../../../../src/lib/model/cost/cost.js";
import type {PlanForPricing} from "../../../../src/lib/model/cost/pricing.js";
import {plan} from "../../../../src/lib/model/plan/plan.js";
import {catalog} from "../../../support/library.js";
import {scenarioPresets} from "../../../support/presets.js";
import {aws} from "../../../support/price-books.js";

const pricePlan = (payable: ModelValuesAsNumbers<PlanForPricing>, book: PriceBook) =>
  evaluateAsNumbers(() => priceCloudResources(payable, {book, scenario: payable.scenario, catalog}));
const planWithBook = (input: ScenarioInput, book: PriceBook) => plan({...input, priceBook: book.id}, catalog);
const cost = (input: ScenarioInput, book: PriceBook) => pricePlan(planWithBook(input, book), book);
const exactRange = (value: number): LowPlanHigh => ({low: value, plan: value, high: value});
const sum = (lines: readonly CostLineItem[], bound: keyof LowPlanHigh = "plan") =>
  roundToCents(lines.reduce((total, {month}) => total + month[bound], 0));

/** Builds a BOM line that defaults to one node with 16 vCPU, 64 GiB and no disk. */
const billLine = (line: Partial<PlanBomLine>): PlanBomLine => ({
  id: "mc1-platform",
  region: "region-1",
  managementCluster: "mc1",
  role: "platform",
  component: "Platform workers",
  hostsEtcd: false,
  nodes: exactRange(1),
  vcpu: exactRange(16),
  memoryGiB: exactRange(64),
  storageGB: exactRange(0),
  total: {vcpu: exactRange(16), memoryGiB: exactRange(64), storageGB: exactRange(0)},
  storageClass: "SSD",
  iops: null,
  latencyMs: null,
  basis: "guide",
  source: "S001",
  ...line
});
const costOfLine = (line: Partial<PlanBomLine>, book: PriceBook, input: ScenarioInput = {}) =>
  pricePlan({...planWithBook(input, book), bill: [billLine(line)]}, book);
const withInstances = (book: PriceBook, ...instances: string[]): PriceBook => ({
  ...book,
  shapes: book.shapes.filter(({instance}) => instances.includes(instance))
});
const summarizeLines = ({lines}: {lines: readonly CostLineItem[]}) =>
  lines.map(({id, item, unitPrice, quantity, unit, month}) => [
    id,
    item,
    unitPrice.plan,
    quantity.plan,
    unit,
    month.plan
  ]);

describe("cloud cost", () => {
  test("uses network volumes for all estimates if the high estimate outgrows the local disk", () => {
    const local = withInstances(aws, "m6i.xlarge", "m6id.xlarge");
    const {lines} = costOfLine(
      {vcpu: exactRange(4), memoryGiB: exactRange(16), storageGB: {low: 100, plan: 230, high: 900}},
      local,
      {
        prices: {"aws/us-east-1/gp3/capacity": 0.2, "aws/us-east-1/gp2/capacity": 1, "aws/us-east-1/io2/capacity": 1}
      }
    );
    expect(lines.map(({id, quantity}) => [id, quantity.low, quantity.plan, quantity.high])).toEqual([
      ["mc1-platform/compute", 730, 730, 730],
      ["mc1-platform/capacity", 100, 220, 840]
    ]);
    expect(lines[0]?.unitPrice).toEqual({low: 0.192, plan: 0.192, high: 0.192});
    expect(sum(lines, "low")).toBeLessThan(sum(lines, "plan"));
  });

  test("splits a service across instances when no single instance is large enough", () => {
    const unit = {
      id: "central-observability",
      region: "global",
      role: "central-observability",
      instances: 1,
      nodes: exactRange(0),
      vcpu: exactRange(96),
      memoryGiB: exactRange(384),
      storageGB: exactRange(10_000)
    } as const;
    const {lines, fits} = costOfLine(unit, withInstances(aws, "m6i.8xlarge"));
    expect(summarizeLines({lines})).toEqual([
      ["central-observability/compute", "m6i.8xlarge", 1.536, 2_190, "h", 3_363.84],
      ["central-observability/capacity", "gp3/capacity", 0.08, 9_330, "GiB-month", 746.4]
    ]);
    expect(fits[0]).toMatchObject({chosen: {plan: {parts: 3}}, stranded: {vcpu: 0, memoryGiB: 0}});
  });

  test("reuses the planned instance type for the low estimate if a separate choice would cost more", () => {
    const unit = {
      role: "central-observability",
      vcpu: {low: 90, plan: 100, high: 100},
      memoryGiB: exactRange(300)
    } as const;
    const {lines, fits} = costOfLine(
      {...unit, storageGB: {low: 500, plan: 700, high: 700}},
      withInstances(aws, "r6i.24xlarge", "m6a.16xlarge")
    );
    expect(fits[0]?.chosen.low).toMatchObject({instance: "m6a.16xlarge", parts: 2, disk: {sizeGiB: 240}});
    expect(lines.map(({month}) => [month.low, month.plan])).toEqual([
      [4_036.61, 4_036.61],
      [38.4, 52.8]
    ]);
  });

  test("charges a fee instead of node costs for each managed control plane", () => {
    const regional = scenarioPresets.find(({id}) => id === "regional")?.input ?? {};
    const {lines} = cost({...regional, basis: "guide", managedControlPlane: true}, aws);
    const fees = lines.filter(({kind}) => kind === "fee");
    expect(fees.map(({id}) => id)).toEqual([
      "mc1-control-plane/fee",
      "mc2-control-plane/fee",
      "mc3-control-plane/fee",
      "fleet-control-plane/fee"
    ]);
    expect(new Set(fees.map(({month}) => month.plan))).toEqual(new Set([73]));
    const nodes = lines.filter(({kind}) => kind !== "fee" && kind !== "network");
    const roles = new Set(nodes.map(({role}) => role));
    for (const role of ["control-plane", "etcd", "fleet-control-plane"] as const) expect(roles).not.toContain(role);
  });
});
