import {expect, test} from "vitest";
import {buildActionPlan} from "../../../../src/lib/analyses/growth/actions.js";
import {forecastGrowth} from "../../../../src/lib/analyses/growth/forecast.js";
import {onprem} from "../../../support/priced.js";

function listReservations(clusters: number): string[] {
  const input = {clusters, machines: 7.5 * clusters, provider: "vsphere", sizedFor: "first-order"} as const;
  const actions = buildActionPlan(forecastGrowth(input, onprem, "2027-01-04"), onprem);
  return actions.flatMap(({kind, what}) => (kind === "reserve" ? what : []));
}

test("an order of one pool names its VMs", () => {
  expect(listReservations(12)[0]).toMatch(/^Reserve 3 VMs, each with 8 vCPU, 16 GiB RAM and 100 GiB of disk/);
  expect(listReservations(300)[1]).toBe("Reserve 1 more VM with 8 vCPU, 32 GiB RAM and 100 GiB of disk");
});

test("an order of two pools gives their totals", () => {
  // Three control plane nodes have 4 vCPU and 16 GiB each, and four workers twice that.
  expect(listReservations(300)[0]).toMatch(/^Reserve 44 vCPU, 176 GiB RAM/);
});
