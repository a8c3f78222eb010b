import {sum} from "d3";
import {describe, expect, test} from "vitest";
import {listEndpointRows} from "../../../../src/lib/analyses/bom/endpoints.js";
import {listNetworkRows} from "../../../../src/lib/analyses/bom/network.js";
import type {ScenarioInput} from "../../../../src/lib/inputs/scenario/fields.js";
import {plan} from "../../../../src/lib/model/plan/plan.js";
import {generateConfigFiles} from "../../../../src/operations/config/files.js";
import {contextFor} from "../../../support/config-context.js";
import {operations} from "../../../support/library.js";
import {aws, onprem} from "../../../support/priced.js";

const regions = ["us-west", "us-east", "eu"].map((name) => ({name, share: 1 / 3}));
const xl: ScenarioInput = {clusters: 1_800, machines: 45_000, regions, centraliseMetrics: true};
const onAws: ScenarioInput = {...xl, provider: "aws"};
const toGiBPerMonth = (mbps: number) => ((mbps * 1e6) / 8 / 2 ** 30) * 730 * 3_600;

describe("the network table", () => {
  const planned = plan(onAws, aws);
  const rows = listNetworkRows(planned, aws);
  const sumBilledGiB = (...items: string[]) =>
    sum(planned.cost?.lines ?? [], ({item, quantity}) => (items.includes(item) ? quantity.plan : 0));
  const sumFlowGiB = (flow: string) =>
    sum(planned.cost?.lines ?? [], ({id, quantity}) => (id.endsWith(flow) ? quantity.plan : 0));
  const sumGiB = (kind: string) => toGiBPerMonth(sum(rows, (row) => (row.kind === kind ? row.averageMbps : 0)));

  test("carries the traffic that is billed between regions and between zones", () => {
    expect(sumGiB("regions")).toBeCloseTo(sumBilledGiB("transfer/region", "transfer/continent"), 2);
    // AWS bills both ends of traffic between zones, and the same rate within a zone for a public address.
    expect(2 * sumGiB("zones")).toBeCloseTo(sumBilledGiB("transfer/zone") - sumFlowGiB("public-write"), 2);
  });

  test("carries the remote write that passes the NAT gateways, plus the traffic of Cluster API and Argo CD", () => {
    const controllersGiB = ((1_800 * (0.75 + 1.8) + 45_000 * (0.2 + 0.4)) * 1e6 * 730) / 2 ** 30;
    expect(sumGiB("workload-clusters")).toBeCloseTo(sumFlowGiB("nat-write") + controllersGiB, 2);
    expect(1_800 * sumGiB("workload-cluster")).toBeCloseTo(sumGiB("workload-clusters"), 2);
  });

  test("says when each sample is sent twice, which ends with the move to Thanos Receive", () => {
    const fleet: ScenarioInput = {centraliseMetrics: true, seriesPerCluster: 20_000, lookahead: "none"};
    const describeTraffic = (clusters: number) =>
      listNetworkRows(plan({...fleet, clusters}, onprem), onprem).find(({kind}) => kind === "workload-clusters")
        ?.traffic;
    expect(describeTraffic(50)).toBe("Remote write to both Prometheus replicas, controllers");
    expect(describeTraffic(500)).toBe("Remote write, controllers");
  });

  test("has bandwidth between regions on premises, where nothing is billed", () => {
    const links = listNetworkRows(plan(xl, onprem), onprem).filter(({kind}) => kind === "regions");
    expect(links.map(({link}) => link).sort()).toEqual([
      "eu → us-west",
      "us-east → us-west",
      "us-west → eu",
      "us-west → us-east"
    ]);
    for (const {averageMbps, peakMbps} of links) expect(peakMbps).toBeGreaterThan(averageMbps);
  });

  test("limits the round-trip time to remotely managed clusters and between etcd members", () => {
    const central = listNetworkRows(plan({clusters: 90, regions, layout: "single"}, onprem), onprem);
    expect(Object.fromEntries(central.map(({link, maxRttMs}) => [link, maxRttMs]))).toMatchObject({
      "eu → us-west": 200,
      "Between two etcd members": 10
    });
  });

  test("has no etcd link if the cloud runs the control plane", () => {
    const managed = plan({clusters: 90, provider: "aws", managedControlPlane: true}, aws);
    expect(listNetworkRows(managed, aws).map(({kind}) => kind)).not.toContain("etcd");
  });
});

describe("load balancers", () => {
  test.each<[string, ScenarioInput]>([
    ["Thanos Receive", onAws],
    ["data residency", {...onAws, residency: ["eu"]}],
    ["a Prometheus pair", {clusters: 20, provider: "aws", centraliseMetrics: true}],
    ["local metrics", {clusters: 40, provider: "aws"}]
  ])("are those that the generated configuration creates for %s", (_, input) => {
    const planned = plan(input, aws);
    const files = generateConfigFiles({...contextFor(input), plan: planned, catalog: aws, operations}, ["all"]);
    // Every management cluster applies the shared remote write file. Any other file is for one cluster.
    const services = sum(
      files,
      ({path, text}) =>
        (text.match(/^ +type: LoadBalancer$/gm)?.length ?? 0) *
        (path.includes("remote-write") ? planned.management.clusters : 1)
    );
    const balancers = listEndpointRows(planned, aws).filter(({item}) => item === "load-balancer");

    expect(sum(balancers, ({count}) => count)).toBe(services + planned.management.clusters);
  });

  test("cost what the plan bills for networking", () => {
    const planned = plan(onAws, aws);
    const rows = listEndpointRows(planned, aws);
    const billed = sum(planned.cost?.lines ?? [], ({kind, month}) => (kind === "network" ? month.plan : 0));

    expect(sum(rows, ({monthly}) => monthly)).toBeCloseTo(billed, 2);
    // AWS charges $0.0225/hour for a load balancer.
    expect(rows.find(({purpose}) => purpose === "Remote write")?.monthly).toBeCloseTo(730 * 0.0225, 1);
  });
});
