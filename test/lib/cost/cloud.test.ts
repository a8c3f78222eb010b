import {expect, test} from "vitest";
import type {PriceBook} from "../../../src/lib/catalog/price-books.js";
import {priceCloudResources} from "../../../src/lib/cost/cloud.js";
import type {CostLine} from "../../../src/lib/cost/cost.js";
import type {CostablePlan} from "../../../src/lib/cost/pricing.js";
import type {Range} from "../../../src/lib/engine/estimates.js";
import {roundToCents} from "../../../src/lib/engine/formula-compiler.js";
import {type Evaluated, evaluateAsNumbers} from "../../../src/lib/engine/value.js";
import type {BillLine} from "../../../src/lib/model/bill.js";
import {plan} from "../../../src/lib/plan/plan.js";
import type {ScenarioInput} from "../../../src/lib/scenario/fields.js";
import {scenarioPresets} from "../../../src/lib/scenario/scenario.js";
import {catalog} from "../../library.js";
import {aws} from "../../price-books.js";

const costOf = (payable: Evaluated<CostablePlan>, book: PriceBook) =>
  evaluateAsNumbers(() => priceCloudResources(payable, {book, scenario: payable.scenario, catalog}));
const planned = (input: ScenarioInput, book: PriceBook) => plan({...input, priceBook: book.id}, catalog);
const cost = (input: ScenarioInput, book: PriceBook) => costOf(planned(input, book), book);
const same = (value: number): Range => ({low: value, plan: value, high: value});
const sum = (lines: readonly CostLine[], bound: keyof Range = "plan") =>
  roundToCents(lines.reduce((total, {month}) => total + month[bound], 0));

/** A line of the bill: one node of 16 vCPU and 64 GiB without a disk, unless told otherwise. */
const billLine = (line: Partial<BillLine>): BillLine => ({
  id: "mc1-platform",
  region: "region-1",
  managementCluster: "mc1",
  role: "platform",
  component: "Platform workers",
  hostsEtcd: false,
  nodes: same(1),
  vcpu: same(16),
  memoryGiB: same(64),
  storageGB: same(0),
  total: {vcpu: same(16), memoryGiB: same(64), storageGB: same(0)},
  storageClass: "SSD",
  iops: null,
  latencyMs: null,
  basis: "guide",
  source: "S001",
  ...line
});
const costOfLine = (line: Partial<BillLine>, book: PriceBook, input: ScenarioInput = {}) =>
  costOf({...planned(input, book), bill: [billLine(line)]}, book);
const only = (book: PriceBook, ...instances: string[]): PriceBook => ({
  ...book,
  shapes: book.shapes.filter(({instance}) => instances.includes(instance))
});
const shown = ({lines}: {lines: readonly CostLine[]}) =>
  lines.map(({id, item, unitPrice, quantity, unit, month}) => [
    id,
    item,
    unitPrice.plan,
    quantity.plan,
    unit,
    month.plan
  ]);

test("cloudCost() buys what its high end can keep, and the same at each bound", () => {
  const local = only(aws, "m6i.xlarge", "m6id.xlarge");
  const {lines} = costOfLine({vcpu: same(4), memoryGiB: same(16), storageGB: {low: 100, plan: 230, high: 900}}, local, {
    prices: {"aws/us-east-1/gp3/capacity": 0.2, "aws/us-east-1/gp2/capacity": 1, "aws/us-east-1/io2/capacity": 1}
  });
  expect(lines.map(({id, quantity}) => [id, quantity.low, quantity.plan, quantity.high])).toEqual([
    ["mc1-platform/compute", 730, 730, 730],
    ["mc1-platform/capacity", 94, 215, 839]
  ]);
  expect(lines[0]?.unitPrice).toEqual({low: 0.192, plan: 0.192, high: 0.192});
  expect(sum(lines, "low")).toBeLessThan(sum(lines, "plan"));
});

test("cloudCost() buys a unit in parts where no instance is large enough", () => {
  const unit = {
    id: "central-observability",
    region: "global",
    role: "central-observability",
    instances: 1,
    nodes: same(0),
    vcpu: same(96),
    memoryGiB: same(384),
    storageGB: same(10_000)
  } as const;
  const {lines, fits} = costOfLine(unit, only(aws, "m6i.8xlarge"));
  expect(shown({lines})).toEqual([
    ["central-observability/compute", "m6i.8xlarge", 1.536, 2_190, "h", 3_363.84],
    ["central-observability/capacity", "gp3/capacity", 0.08, 9_315, "GiB-month", 745.2]
  ]);
  expect(fits[0]).toMatchObject({chosen: {plan: {parts: 3}}, stranded: {vcpu: 0, memoryGiB: 0}});
});

test("cloudCost() buys a lower bound as the higher one where that is cheaper, as a split unit can be", () => {
  const unit = {role: "central-observability", vcpu: {low: 90, plan: 100, high: 100}, memoryGiB: same(300)} as const;
  const {lines, fits} = costOfLine(
    {...unit, storageGB: {low: 500, plan: 700, high: 700}},
    only(aws, "r6i.24xlarge", "m6a.16xlarge")
  );
  expect(fits[0]?.chosen.low).toMatchObject({instance: "m6a.16xlarge", parts: 2, disk: {sizeGiB: 233}});
  expect(lines.map(({month}) => [month.low, month.plan])).toEqual([
    [4_036.61, 4_036.61],
    [37.28, 52.16]
  ]);
});

test("cloudCost() pays a fee for each managed control plane in place of its nodes", () => {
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
