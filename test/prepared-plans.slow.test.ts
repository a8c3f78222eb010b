import {setTimeout as sleep} from "node:timers/promises";
import {setFlagsFromString} from "node:v8";
import {runInNewContext} from "node:vm";
import {range} from "d3";
import {expect, test} from "vitest";
import {findHeldServer} from "../src/components/state/held-server.js";
import {MAX_PREPARED_PLANS, PreparedPlans} from "../src/components/state/prepared-plans.js";
import {buildBom} from "../src/lib/analyses/bom/bom.js";
import {mergeSettings} from "../src/lib/inputs/scenario/machine-ratio.js";
import {createSliderTrack} from "../src/lib/inputs/scenario/slider-stops.js";
import {planBom} from "../src/lib/model/plan/bom-plan.js";
import {describeProblemForLead} from "../src/lib/notices/problems.js";
import {timedCases} from "./answers/cases.js";
import {getCatalog} from "./sizing-properties/fleets.js";
import {onprem} from "./support/priced.js";
import {sampleCases} from "./support/tries.js";

setFlagsFromString("--expose-gc");
const collectGarbage: () => void = runInNewContext("gc");

async function measureHeapMB(): Promise<number> {
  await sleep(0);
  collectGarbage();
  return process.memoryUsage().heapUsed / 1e6;
}

test("every stop of both sliders fits", () => {
  const counts = range(1, 50_001).map((value) => createSliderTrack(value, 50_000).stops.length);
  expect(2 * Math.max(...counts)).toBeLessThanOrEqual(MAX_PREPARED_PLANS);
});

test("a prepared plan is found only for its own fleet, server and catalog, until newer ones displace it", () => {
  const plans = new PreparedPlans();
  const input = {clusters: 200, hosts: "new"} as const;
  const held = findHeldServer(input, {input, bomPlan: planBom(input, onprem)});
  const prepared = plans.prepare(input, onprem, held);

  expect(plans.find({...input}, onprem, held)).toBe(prepared);
  expect(plans.find({...input, clusters: 201}, onprem, held)).toBeUndefined();
  expect(plans.find(input, onprem)).toBeUndefined();
  expect(plans.find(input, {...onprem}, held)).toBeUndefined();

  for (const clusters of range(1, MAX_PREPARED_PLANS + 1)) plans.prepare({clusters}, onprem);
  expect(plans.find(input, onprem, held)).toBeUndefined();
});

const cases = sampleCases(Object.entries(timedCases), 3);

test.each(cases)("a full set of plans takes less than 64 MB for the %s", async (_, draw) => {
  const {input} = draw();
  const catalog = getCatalog(input);
  const last = {input, bomPlan: planBom(input, catalog)};
  const {clusters, machines, classes} = last.bomPlan.inputs;

  const prepareAll = () => {
    const plans = new PreparedPlans();
    const boms = range(1, MAX_PREPARED_PLANS + 1).map((index) => {
      const count = clusters + index * Math.ceil(clusters / 100);
      const linked = !classes.length && {machines: Math.round((count * machines) / clusters)};
      const stop = mergeSettings(input, {clusters: count, ...linked});
      const {ordered} = plans.prepare(stop, catalog, findHeldServer(stop, last));
      describeProblemForLead(ordered);
      return buildBom(ordered);
    });
    return {plans, boms};
  };

  // The model's own caches are full either way, so the difference is what the prepared plans keep alive.
  const kept = [prepareAll()];
  const full = await measureHeapMB();
  kept.pop();
  const retained = full - (await measureHeapMB());
  expect(retained).toBeGreaterThan(1);
  expect(retained).toBeLessThan(64);
});
