// Builds sample kubectl object lists for the object count tests.

export interface ListedObject {
  apiVersion: string;
  kind: string;
  metadata: {name: string; labels: Record<string, string>; managedFields: string[]};
}

/** Builds an object as kubectl lists it. `managed` fills its managed fields and so controls its size. */
export function createListedObject(
  apiVersion: string,
  kind: string,
  labels: Record<string, string> = {},
  managed = "x"
): ListedObject {
  return {apiVersion, kind, metadata: {name: kind.toLowerCase(), labels, managedFields: [managed]}};
}

/** Returns `count` copies of an object, each with a unique name. */
const replicate = (count: number, object: ListedObject, name = object.metadata.name) =>
  Array.from({length: count}, (_, index) => ({
    ...object,
    metadata: {...object.metadata, name: `${name}-${String.fromCharCode(97 + index)}`}
  }));

const controlPlane = {"cluster.x-k8s.io/control-plane": ""};
/** The objects of three AWS clusters with eight machines each. */
export const sampleObjects = [
  ...replicate(3, createListedObject("cluster.x-k8s.io/v1beta2", "Cluster")),
  ...replicate(9, createListedObject("cluster.x-k8s.io/v1beta2", "Machine", controlPlane)),
  ...replicate(15, createListedObject("cluster.x-k8s.io/v1beta2", "Machine"), "worker"),
  ...replicate(6, createListedObject("cluster.x-k8s.io/v1beta2", "MachineDeployment")),
  ...replicate(3, createListedObject("infrastructure.cluster.x-k8s.io/v1beta2", "AWSCluster")),
  ...replicate(24, createListedObject("infrastructure.cluster.x-k8s.io/v1beta2", "AWSMachine")),
  ...replicate(24, createListedObject("bootstrap.cluster.x-k8s.io/v1beta2", "KubeadmConfig", {}, "x".repeat(2_000)))
];

/** Returns the objects as kubectl's JSON list. */
export const toKubectlList = (objects: readonly unknown[]): string =>
  JSON.stringify({apiVersion: "v1", kind: "List", items: objects}, null, 4);
