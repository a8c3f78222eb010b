// Provides sample responses of the Prometheus HTTP API for the health check tests.

interface VectorResponse {
  status: string;
  data: {resultType: string; result: {metric: Record<string, string>; value: (number | string)[]}[]};
}

/** Builds an instant vector response from values and their labels. */
export function vectorResponse(
  ...values: readonly (readonly [value: string, labels?: Record<string, string>])[]
): VectorResponse {
  const result = values.map(([value, metric = {}]) => ({metric, value: [1_795_351_826.123, value]}));
  return {status: "success", data: {resultType: "vector", result}};
}

/** The responses of a healthy management cluster that was planned for 300 clusters and 6,000 machines. */
export const healthyResponses = {
  clusters: vectorResponse(["310"]),
  machines: vectorResponse(["6450"]),
  "machine-deployments": vectorResponse(["620"]),
  "control-plane-machines": vectorResponse(["930"]),
  "custom-resources": vectorResponse(["24000"]),
  "largest-type": vectorResponse(["6450", {resource: "machines", group: "cluster.x-k8s.io"}]),
  namespaces: vectorResponse(["340"]),
  provider: vectorResponse(["6450", {resource: "nutanixmachines"}], ["3", {resource: "awsmachines"}]),
  "etcd-size": vectorResponse(["700000000"]),
  "etcd-quota-share": vectorResponse(["0.0815"]),
  "fsync-p99": vectorResponse(["0.0031"]),
  "backend-commit-p99": vectorResponse(["0.012"]),
  "etcd-rtt": vectorResponse(["0.00084"]),
  "etcd-writes": vectorResponse(["44.5"]),
  "api-mutating-p99": vectorResponse(["0.2", {resource: "machines", verb: "PATCH"}]),
  reconciles: vectorResponse(
    ["0.6", {controller: "cluster"}],
    ["11", {controller: "machine"}],
    ["0", {controller: "topology/cluster"}]
  ),
  "queue-depth": vectorResponse(["3", {name: "machine"}], ["71", {name: "cluster"}]),
  "controller-calls": vectorResponse(
    ["31", {namespace: "capi-system"}],
    ["9", {namespace: "capi-kubeadm-control-plane-system"}]
  ),
  series: vectorResponse(["900000"]),
  "scrape-interval": vectorResponse(["29.97"])
};
