// Follows a sample through the generated objects, from the load balancer to the ingesters and back out to Grafana.

import {describe, expect, test} from "vitest";
import {parse} from "yaml";
import type {ScenarioInput} from "../../../../src/lib/inputs/scenario/fields.js";
import {generateRemoteWriteFiles} from "../../../../src/operations/config/monitoring/remote-write.js";
import {generateThanosFiles} from "../../../../src/operations/config/monitoring/thanos.js";
import {fleetContextFor} from "../../../support/fleet-context.js";
import {findWorkload, listPodAddresses, readFlag, readObjects} from "../../../support/thanos-workloads.js";

const ZONE_LABEL = "topology.kubernetes.io/zone";

function generate(input: ScenarioInput = {}, versions: Parameters<typeof fleetContextFor>[1] = {}) {
  const fleet = {
    clusters: 300,
    machines: 7_500,
    seriesPerCluster: 26_000,
    provider: "aws",
    centraliseMetrics: true
  } as const;
  const context = fleetContextFor({...fleet, ...input}, versions);
  const files = [...generateThanosFiles(context), ...generateRemoteWriteFiles(context)];
  const objects = ["remote-write.yaml", "thanos-receive.yaml", "thanos.yaml"].flatMap((name) =>
    readObjects(files, name)
  );
  const find = (kind: string, name: string) =>
    objects.find((object) => object.kind === kind && object.metadata.name === name);
  return {
    objects,
    files,
    find,
    ingesters: objects.filter(({kind, metadata}) => kind === "StatefulSet" && metadata.name.includes("ingester")),
    hashring: JSON.parse(find("ConfigMap", "thanos-hashring").data["hashrings.json"])[0].endpoints
  };
}

test("an agent scrapes the containers at the plan's interval, instead of the chart's 10 seconds", () => {
  const [agent] = readObjects(generate({scrapeSeconds: 60}).files, "metrics-agent.yaml");
  const {kubelet, prometheus} = parse(agent.spec.valuesTemplate);
  expect([kubelet.serviceMonitor.interval, prometheus.prometheusSpec.scrapeInterval]).toEqual(["60s", "60s"]);
});

describe("the hashring", () => {
  test("lists exactly the DNS names that the ingester pods get", () => {
    const {objects, hashring} = generate();
    expect(hashring.length).toBeGreaterThan(2);
    expect(hashring).toEqual(listPodAddresses(objects, "thanos-ingester"));
  });

  test.each<[string, ScenarioInput]>([
    ["dedicated nodes", {}],
    ["shared nodes", {observabilityNodes: "shared"}],
    ["a chosen pool of 7 nodes", {pools: ["observability=7"]}]
  ])("has one StatefulSet of equal size per zone if the plan must survive a zone, on %s", (_, input) => {
    const {objects, ingesters, hashring} = generate({...input, survive: "zone"});
    expect(ingesters.map(({spec}) => spec.replicas)).toEqual([2, 2, 2]);
    const expected = ingesters.flatMap(({metadata: {name}}, index) =>
      listPodAddresses(objects, name).map((address) => ({address, az: `zone-${index + 1}`}))
    );
    expect(hashring).toEqual(expected);
  });

  test("has three host groups on premises, with larger volumes in a smaller group", () => {
    const {objects, ingesters, hashring} = generate({provider: "vsphere", pools: ["observability=5"]});
    expect(ingesters.map(({spec}) => spec.replicas)).toEqual([2, 2, 1]);
    expect(hashring).toEqual(
      ingesters.flatMap(({metadata: {name}}, index) =>
        listPodAddresses(objects, name).map((address) => ({address, az: `group-${index + 1}`}))
      )
    );
    // The single ingester gets 1/5 + 4/5 × 1/3 = 28/60 of the series, which leaves 23/60 for each of the others.
    const [first, , last] = ingesters.map(({spec}) =>
      Number.parseInt(spec.volumeClaimTemplates[0].spec.resources.requests.storage, 10)
    );
    expect(Number(last) / Number(first)).toBeCloseTo(28 / 23, 1);
  });

  test("shares one disruption budget among the zones, because a write needs one of its two ingesters", () => {
    const {find} = generate({survive: "zone"});
    expect(find("PodDisruptionBudget", "thanos-ingester").spec).toEqual({
      maxUnavailable: 1,
      selector: {matchLabels: {"app.kubernetes.io/name": "thanos-ingester"}}
    });
  });

  test("has no zones before Thanos v0.32, which cannot parse them", () => {
    const {objects, hashring} = generate({survive: "zone"}, {thanos: "v0.31"});
    expect(hashring).toEqual(listPodAddresses(objects, "thanos-ingester"));
  });
});

describe("remote write on AWS", () => {
  test.each(["nat", "private"] as const)("enters through a Network Load Balancer on the %s path", (remoteWritePath) => {
    const {metadata, spec} = generate({remoteWritePath}).find("Service", "remote-write");
    expect(metadata.annotations["service.beta.kubernetes.io/aws-load-balancer-type"]).toBe("nlb");
    expect(spec.externalTrafficPolicy).toBe("Local");
  });

  test.each(["remote-write", "thanos-router"])("spreads %s evenly over three zones", (name) => {
    const {replicas, template} = findWorkload(generate().objects, name).spec;
    expect(replicas % 3).toBe(0);
    expect(template.spec.topologySpreadConstraints).toContainEqual(
      expect.objectContaining({topologyKey: ZONE_LABEL, labelSelector: {matchLabels: template.metadata.labels}})
    );
  });

  // The versions are from KEP-4444 and KEP-3015.
  test.each([
    ["v1.29", undefined, "Auto"],
    ["v1.30", undefined, "Auto"],
    ["v1.31", "PreferClose", undefined],
    ["v1.34", "PreferClose", undefined],
    ["v1.35", "PreferSameZone", undefined]
  ])("prefers a router in the same zone on Kubernetes %s", (kubernetes, distribution, mode) => {
    const {metadata, spec} = generate({}, {kubernetes}).find("Service", "thanos-router");
    expect(spec.trafficDistribution).toBe(distribution);
    expect(metadata.annotations?.["service.kubernetes.io/topology-mode"]).toBe(mode);
  });

  test("has no AWS settings on premises", () => {
    expect(JSON.stringify(generate({provider: "vsphere"}).objects)).not.toMatch(/aws-|Traffic|trafficDistribution/);
  });
});

describe("remote write on Google Cloud", () => {
  test("stays in one zone, because traffic between zones is billed", () => {
    const {find} = generate({provider: "gcp"}, {kubernetes: "v1.35"});
    expect(find("Service", "remote-write").spec.externalTrafficPolicy).toBe("Local");
    expect(find("Service", "remote-write").metadata.annotations).toBeUndefined();
    expect(find("Service", "thanos-router").spec.trafficDistribution).toBe("PreferSameZone");
  });
});

describe("queries", () => {
  const {objects, find} = generate({provider: "azure"});
  const readLimit = (name: string, unit: string) => Number(readFlag(objects, name, `--store.limits.request-${unit}`));

  test("fall back to downsampled data from Grafana", () => {
    const {data} = find("ConfigMap", "thanos-query-frontend-data-source");
    const [{jsonData}] = parse(data["thanos-query-frontend.yaml"]).datasources;
    expect(jsonData.customQueryParameters).toBe("max_source_resolution=auto");
  });

  // With 0.15 replacements per pod and day, a 14-day block has 3.1 times the active series, and a query can span two.
  // At 60 s, 720 samples and the lookback span just over 12 hours, which touch up to 8 two-hour blocks.
  test.each([
    [30, 6.2],
    [60, 8]
  ])("at a %i s interval may count each series %d times in a store gateway", (scrapeSeconds, times) => {
    const {objects} = generate({scrapeSeconds});
    const readSeriesLimit = (name: string) => Number(readFlag(objects, name, "--store.limits.request-series"));
    expect(readSeriesLimit("thanos-store") / readSeriesLimit("thanos-query")).toBeCloseTo(times);
  });

  test.each(["thanos-query", "thanos-store"])("can read six hours of the most series from %s", (name) => {
    // Six hours and the 5-minute lookback are 730 samples, which touch up to 8 chunks of 120.
    expect(readLimit(name, "samples")).toBeGreaterThanOrEqual(readLimit("thanos-query", "series") * 8 * 120);
  });

  test.each(["thanos-site-query", "thanos-query"])("to %s find one copy of each recorded series", (name) => {
    const {port} = find("Service", "thanos-router").spec.ports.find(
      ({name}: {name: string}) => name === "remote-write"
    );
    expect(find("ThanosRuler", "workloads").spec.remoteWrite).toEqual([
      {url: `http://thanos-router.monitoring.svc:${port}/api/v1/receive`}
    ]);
    expect(findWorkload(objects, name).spec.template.spec.containers[0].args).toEqual(
      expect.arrayContaining(["--query.replica-label=prometheus_replica", "--query.replica-label=thanos_ruler_replica"])
    );
  });
});
