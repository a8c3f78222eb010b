/** An object as kubectl lists it; what it weighs comes from its managed fields. */
export function listed(apiVersion: string, kind: string, labels: Record<string, string> = {}, managed = "x") {
  return {apiVersion, kind, metadata: {name: kind.toLowerCase(), labels, managedFields: [managed]}};
}

/** So many of an object, each with a name of its own. */
const several = (count: number, object: ReturnType<typeof listed>, name = object.metadata.name) =>
  Array.from({length: count}, (_, index) => ({
    ...object,
    metadata: {...object.metadata, name: `${name}-${String.fromCharCode(97 + index)}`}
  }));

const controlPlane = {"cluster.x-k8s.io/control-plane": ""};
/** Three clusters of eight machines, on AWS. */
export const items = [
  ...several(3, listed("cluster.x-k8s.io/v1beta2", "Cluster")),
  ...several(9, listed("cluster.x-k8s.io/v1beta2", "Machine", controlPlane)),
  ...several(15, listed("cluster.x-k8s.io/v1beta2", "Machine"), "worker"),
  ...several(6, listed("cluster.x-k8s.io/v1beta2", "MachineDeployment")),
  ...several(3, listed("infrastructure.cluster.x-k8s.io/v1beta2", "AWSCluster")),
  ...several(24, listed("infrastructure.cluster.x-k8s.io/v1beta2", "AWSMachine")),
  ...several(24, listed("bootstrap.cluster.x-k8s.io/v1beta2", "KubeadmConfig", {}, "x".repeat(2_000)))
];
export const list = (objects: readonly unknown[]) =>
  JSON.stringify({apiVersion: "v1", kind: "List", items: objects}, null, 4);
