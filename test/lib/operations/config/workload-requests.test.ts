import {expect, test} from "vitest";
import {parse, parseAllDocuments} from "yaml";
import type {ConfigFile} from "../../../../src/lib/operations/config/config-file.js";
import {type FleetContext, sitesOf} from "../../../../src/lib/operations/config/context.js";
import {everyFile, fleetContextFor} from "../../../fleet-context.js";

interface Requests {
  readonly cpu?: string;
  readonly memory: string;
}

interface Workload {
  readonly path: string;
  readonly name: string;
  readonly replicas: number;
  readonly requests: readonly (Requests | undefined)[];
}

const fleets = {
  small: {clusters: 60, machines: 1_200},
  azure: {clusters: 60, machines: 1_200, provider: "azure", priceBook: "azure"},
  sharded: {clusters: 400, machines: 9_000, layout: "sharded"},
  regional: {clusters: 1_800, machines: 45_000}
} as const;

/** What Kubernetes runs of the files: workloads, and a Prometheus, which the operator makes one of. */
function workloadsOf(files: readonly ConfigFile[]): Workload[] {
  const kinds = ["Deployment", "StatefulSet", "DaemonSet", "Prometheus"];
  return files
    .filter(({language, path}) => language === "yaml" && !path.startsWith("clusters/"))
    .flatMap(({path, text}) =>
      parseAllDocuments(text)
        .map((document) => document.toJS())
        .filter((one) => kinds.includes(one?.kind))
        .map(({kind, metadata, spec}) => ({
          path,
          name: metadata.name,
          replicas: spec.replicas,
          requests:
            kind === "Prometheus"
              ? [spec.resources?.requests]
              : spec.template.spec.containers.map((one: {resources?: {requests: Requests}}) => one.resources?.requests)
        }))
    );
}

const cores = (cpu = "0") => (cpu.endsWith("m") ? Number.parseInt(cpu, 10) / 1_000 : Number(cpu));
const gib = (memory: string) => Number.parseInt(memory, 10) / (memory.endsWith("Mi") ? 1_024 : 1);

/** Of every replica together. */
const sumOf = (workloads: readonly Workload[]) => ({
  vcpu: workloads.reduce((sum, {replicas, requests}) => sum + replicas * cores(requests[0]?.cpu), 0),
  memoryGiB: workloads.reduce((sum, {replicas, requests}) => sum + replicas * gib(requests[0]?.memory ?? "0Mi"), 0)
});

/** What the largest management cluster runs on its workers: managers in every shard, Prometheus, kube-state-metrics. */
function onWorkers(files: readonly ConfigFile[], context: FleetContext): Workload[] {
  const {plan} = context;
  const id = plan.ladder.largestManagementCluster;
  const own = sitesOf(plan).find((site) => site.id === id)?.path;
  const values = parse(files.find(({path}) => path === "monitoring/stack-values.yaml")?.text ?? "");
  const {requests} = values["kube-state-metrics"].resources;
  return [
    {path: "monitoring/stack-values.yaml", name: "kube-state-metrics", replicas: 1, requests: [requests]},
    ...workloadsOf(files)
      .filter(({path}) => path.startsWith("controllers/") || path === `${own}/prometheus.yaml`)
      .map((one) =>
        isIn(one, "controllers/cluster-api") ? {...one, replicas: one.replicas * plan.management.shards} : one
      )
  ];
}

const isIn = ({path}: Workload, folder: string) => path.startsWith(`${folder}/`);

for (const [name, scenario] of Object.entries(fleets))
  test(`everyFile(${name}): each workload asks for CPU and memory, and together they fit the machines of the plan`, () => {
    const context = fleetContextFor(scenario);
    const files = everyFile(context);
    const workloads = workloadsOf(files);
    expect(workloads.length).toBeGreaterThan(4);
    for (const {name, requests} of workloads)
      for (const request of requests)
        expect(request, name).toMatchObject({cpu: expect.any(String), memory: expect.any(String)});

    const id = context.plan.ladder.largestManagementCluster;
    const workers = context.plan.bill.find(
      ({role, managementCluster}) => role === "platform" && managementCluster === id
    );
    const asked = sumOf(onWorkers(files, context));
    expect(asked.vcpu).toBeLessThanOrEqual(workers?.total.vcpu.plan ?? 0);
    expect(asked.memoryGiB).toBeLessThanOrEqual(workers?.total.memoryGiB.plan ?? 0);
  });

test("everyFile(regional): query, store and compactor of Thanos ask for what the bill has for each", () => {
  const context = fleetContextFor({...fleets.regional, centraliseMetrics: true});
  const workloads = workloadsOf(everyFile(context)).filter((one) => isIn(one, "thanos"));
  const asked = Object.fromEntries(workloads.map(({name, requests}) => [name, requests[0]]));
  const lineOf = (role: string) => {
    const line = context.plan.bill.find((one) => one.role === role);
    return {cpu: String(line?.vcpu.plan), memory: `${line?.memoryGiB.plan}Gi`};
  };
  expect(asked).toEqual({
    "thanos-query": lineOf("thanos-query"),
    "thanos-store": lineOf("thanos-store"),
    "thanos-compact": lineOf("thanos-compactor")
  });
});
