import {expect, test} from "vitest";
import {approvePlan} from "../../../../src/lib/analyses/growth/approve.js";
import {forecastGrowth} from "../../../../src/lib/analyses/growth/forecast.js";
import {getBomRunway, getRunway} from "../../../../src/lib/analyses/growth/runway.js";
import type {ScenarioInput} from "../../../../src/lib/inputs/scenario/fields.js";
import {getCatalog} from "../../../sizing-properties/fleets.js";

const forecast = (input: ScenarioInput) => forecastGrowth(input, getCatalog(input), "2027-01-10");
const growing: ScenarioInput = {clusters: 300, growthPercent: 60};

function findFirstShortage(input: ScenarioInput, follow = getBomRunway) {
  const runway = follow(forecast(input));
  const month = runway.findFirstMonth();
  expect(month).toBe(runway.shortages[0]?.month);
  return runway.shortages[0];
}

test.each<[string, () => ScenarioInput]>([
  ["a new plan", () => growing],
  ["new servers", () => ({...growing, hosts: "new"})],
  ["chosen pools", () => ({...growing, pools: ["control-plane=3:4x16"]})],
  ["an approved plan with a larger fleet", () => ({...growing, ...approvePlan(forecast(growing)), clusters: 400})]
])("the runway of %s ends with its first shortage", (_, getInput) => {
  expect(findFirstShortage(getInput())).toBeDefined();
});

test("the runway ends when etcd's measured growth fills its quota, in any month of the forecast", () => {
  const nodes = {
    controlPlanes: 3,
    controlPlaneVcpu: 16,
    controlPlaneGiB: 64,
    workers: 30,
    workerVcpu: 32,
    workerGiB: 256
  };
  const etcd = {etcdQuotaGiB: 2, etcdDbMB: 1_000, snapshotYear: 2027};
  const shortages = [5, 10, 20, 60, 300].map((etcdGrowthMB) =>
    findFirstShortage(
      {clusters: 400, machines: 6_000, platform: "cluster-api", ownNodes: {...nodes, ...etcd, etcdGrowthMB}},
      getRunway
    )
  );
  expect(new Set(shortages.map((shortage) => shortage?.isMeasured))).toEqual(new Set([undefined, true]));
});
