import {waitUntilCrdsEstablished} from "../../lab/cluster-api.js";
import type {KubernetesApiClient, KubernetesManifest} from "../../lab/kubernetes.js";
import {forEachConcurrently} from "../../lab/processes.js";
import {type Crd, crdsOfKind} from "../crds/upstream-crds.js";

const AT_ONCE = 4;

/**
 * Installs the definitions of these kinds as their projects have them, and gives their number. Nobody is there to
 * convert: each version is taken as it is written. An API server takes seconds for each, so that no others are installed.
 */
export async function installDefinitions(
  api: KubernetesApiClient,
  kinds: ReadonlySet<string>,
  signal: AbortSignal
): Promise<number> {
  const crds = [...kinds].flatMap((kind) => crdsOfKind(kind)?.filter(({spec}) => spec.names.kind === kind) ?? []);
  const byName = new Map(crds.map((crd) => [crd.metadata.name, crd]));
  await forEachConcurrently([...byName.values()], AT_ONCE, async (crd) => void (await api.apply(unconverted(crd))));
  await waitUntilCrdsEstablished(api, signal);
  return byName.size;
}

const unconverted = ({metadata, spec}: Crd): KubernetesManifest => ({
  apiVersion: "apiextensions.k8s.io/v1",
  kind: "CustomResourceDefinition",
  metadata,
  spec: {...spec, conversion: {strategy: "None"}}
});
