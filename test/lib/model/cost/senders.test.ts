// Checks that each provider charges only for the traffic that leaves it.

import {sum} from "d3-array";
import {describe, expect, test} from "vitest";
import {listNetworkRows} from "../../../../src/lib/analyses/bom/network.js";
import {sumWanMbps} from "../../../../src/lib/analyses/designs/assessment/wan.js";
import type {ScenarioInput} from "../../../../src/lib/inputs/scenario/fields.js";
import {getFlowKind} from "../../../../src/lib/model/cost/traffic.js";
import {plan} from "../../../../src/lib/model/plan/plan.js";
import {listNotices} from "../../../../src/lib/notices/plan-notices.js";
import {getCatalog} from "../../../sizing-properties/fleets.js";
import {aws} from "../../../support/priced.js";

// 100 clusters × 20,000 series / 30 s × 2,628,000 s × 48 bytes × 2 replicas / 2^30 = 15,664 GiB of remote write.
const WRITTEN_GIB = 15_664;
// Without lookahead, a Prometheus pair ingests them.
const fleet: ScenarioInput = {clusters: 100, seriesPerCluster: 20_000, centraliseMetrics: true, lookahead: "none"};

const planFleet = (input: ScenarioInput) => plan({...fleet, ...input}, getCatalog(input));
const listLines = (input: ScenarioInput) => planFleet(input).cost?.lines.filter(({kind}) => kind === "transfer") ?? [];
const sumUsd = (input: ScenarioInput, kind: string) =>
  sum(listLines(input), (line) => (getFlowKind(line) === kind ? line.month.plan : 0));
const findNatNotice = (input: ScenarioInput) =>
  listNotices(planFleet(input)).find(({code}) => code === "remote-write-nat")?.message;

describe("a management plane on AWS", () => {
  test.each([
    ["nat-write", 0.045, 0],
    ["zone-write", (0.02 * 2) / 3, 0],
    ["public-write", 0.02 / 3, 0],
    ["balancer-write", 0.006, 0.006],
    ["zone-replication", (0.02 * 2) / 3, (0.02 * 2) / 3]
  ])("pays for %s by where the fleet runs", (kind, onAws, onPremises) => {
    expect(sumUsd({provider: "aws"}, kind)).toBeCloseTo(WRITTEN_GIB * onAws, 0);
    expect(sumUsd({provider: "nutanix", priceBook: "aws"}, kind)).toBeCloseTo(WRITTEN_GIB * onPremises, 0);
  });

  test("pays nothing for what an on-premises region sends to another region", () => {
    const regions = ["us-east-1", "eu-west-1"].map((name) => ({name, share: 0.5}));
    const lines = listLines({provider: "vsphere", priceBook: "aws", regions, layout: "single"});
    expect(lines.map(({region}) => region)).not.toContain("eu-west-1");
  });

  test("is reached over the WAN from its own region too, if the fleet runs on premises", () => {
    const input: ScenarioInput = {provider: "vsphere", priceBook: "aws", layout: "single", wanPrice: 20};
    const regions = ["us-east-1", "eu-west-1"].map((name) => ({name, share: 0.5}));
    const planned = planFleet({...input, regions});
    const links = listNetworkRows(planned, getCatalog(input)).filter(({kind}) => kind === "regions");
    const gib = (sum(links, ({averageMbps}) => averageMbps) * 1e6 * 2_628_000) / 8 / 2 ** 30;

    // The regions are equal, and the controllers add little to the remote write of both.
    expect(links.map(({from}) => from)).toEqual(["us-east-1", "eu-west-1"]);
    expect(links[0]?.peakMbps).toBeCloseTo(Number(links[1]?.peakMbps), 3);
    expect(gib / WRITTEN_GIB).toBeCloseTo(1.05, 1);
    const billed = sum(planned.cost?.lines ?? [], ({item, month}) => (item === "WAN bandwidth" ? month.plan : 0));
    expect(billed).toBeCloseTo(20 * sumWanMbps(planned, getCatalog(input)), 0);
  });

  test("reports the traffic of a cloud whose prices are not loaded as unpriced", () => {
    expect(plan({...fleet, provider: "gcp", priceBook: "aws"}, aws).cost?.unpriced).not.toEqual([]);
  });
});

test.each(["azure", "onprem"] as const)("a fleet on AWS pays AWS to reach a management plane on %s", (priceBook) => {
  const input: ScenarioInput = {provider: "aws", priceBook};
  expect(sumUsd(input, "nat-write")).toBeCloseTo(WRITTEN_GIB * 0.045, 0);
  expect(sumUsd(input, "egress-write")).toBeCloseTo(10_240 * 0.09 + (WRITTEN_GIB - 10_240) * 0.085, 0);
  expect(sumUsd(input, "zone-write")).toBe(0);
});

describe("the NAT note", () => {
  test("is absent for an on-premises fleet", () => {
    expect(findNatNotice({provider: "nutanix", priceBook: "aws"})).toBeUndefined();
  });

  test("suggests peering for up to 125 clusters", () => {
    expect(findNatNotice({provider: "aws", clusters: 125})).toContain("peer");
    expect(findNatNotice({provider: "aws", clusters: 126})).not.toContain("peer");
  });
});
