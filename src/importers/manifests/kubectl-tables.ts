// Reads the tables that `kubectl get` prints for several kinds at once, or for the objects that make up a cluster.

import {normalizeColumnName, readTextTable} from "../../lib/common/text/tables.js";
import {identifyKind, parseReplicas} from "./kubernetes-objects.js";
import type {KubernetesObjectMachineCounts} from "./object-counts.js";

const TABLE_START = /^(?=[ \t]*(?:NAMESPACE[ \t,;]+)?NAME[ \t,;])/im;
/** Matches a name such as machine.cluster.x-k8s.io/shop-abcde, and captures the kind, API group and name. */
const QUALIFIED_NAME = /^(\w+)\.([\w.-]+\.(?:io|com))\/(.+)$/i;

/**
 * Parses the table output of `kubectl get` into Kubernetes objects. Returns an empty array if the text is not such
 * output, as with a CSV file of clusters.
 */
export function parseKubectlTables(text: string, maxRows: number): KubernetesObjectMachineCounts[] {
  if (!/\.x-k8s\.io\/|\bNAME[ \t,;]+CLUSTER[ \t,;]/i.test(text)) return [];

  return text.split(TABLE_START).flatMap((table) => {
    const {header, bodyRows, problem, isTruncated} = readTextTable(table, {
      isHeader: (names) => names.includes("name"),
      maxRows
    });
    if (problem || isTruncated) throw new Error(problem ?? "has too many rows. Export it as JSON instead");
    const headings = header?.cells.map(normalizeColumnName) ?? [];
    const tableKind = inferKind(headings);

    return bodyRows.flatMap(({cells}) => {
      const cell = (heading: string) => cells[headings.indexOf(heading)] ?? "";
      const [, kind = tableKind, group = "", name = cell("name")] = QUALIFIED_NAME.exec(cell("name")) ?? [];
      const isShellPrompt = /\s/.test(name + cell("namespace"));
      if (!kind || !name || isShellPrompt) return [];

      const count = (heading: string) => parseReplicas(cell(heading), name);
      const isHosted = /^(?:hostedcluster|nodepool)$/i.test(kind);
      return {
        kind: identifyKind(kind, group.toLowerCase()),
        namespace: cell("namespace"),
        name,
        cluster: cell("cluster"),
        replicas: count("desired") ?? count("replicas") ?? count("desired_nodes") ?? count("current_nodes"),
        controlPlaneKind: isHosted ? "HostedCluster" : cell("w_desired") && !cell("cp_desired") ? "managed" : "",
        controlPlaneReplicas: count("cp_desired"),
        workers: count("w_desired")
      };
    });
  });
}

/**
 * Infers the Kubernetes object kind from the column headings of `kubectl get` output, which does not name the kind if
 * all objects have the same one.
 */
function inferKind(headings: readonly string[]): string | undefined {
  const hasAny = (...names: string[]) => names.some((name) => headings.includes(name));
  if (hasAny("cp_desired", "clusterclass")) return "cluster";
  if (hasAny("initialized") && hasAny("replicas", "desired") && !hasAny("cluster")) return "controlplane";
  if (!hasAny("cluster") || !hasAny("version")) return undefined;
  if (hasAny("initialized")) return "kubeadmcontrolplane";
  if (hasAny("desired_nodes")) return "nodepool";
  if (!hasAny("phase")) return undefined;
  return hasAny("desired", "replicas") ? "machinedeployment" : "machine";
}
