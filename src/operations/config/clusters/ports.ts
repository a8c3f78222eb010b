// Provides the table of ports that cluster nodes use, in the forms that the providers' firewall rules need.

import type {ConfigGenerationInputs} from "../context.js";
import {renderKubernetesObjectsByTemplateId} from "../template-renderer.js";

/** A TCP port that is used between the nodes of a cluster. */
export interface InterNodePort {
  readonly name: string;
  readonly port: number;
  /** The kind of traffic on the port. A `node` port is open on every node, and the others only on the control plane. */
  readonly use: "node" | "api" | "etcd" | "metrics";
}

type Tables = Pick<ConfigGenerationInputs, "tables">;

export const listInterNodePorts = ({tables}: Tables): InterNodePort[] =>
  renderKubernetesObjectsByTemplateId(tables, "node-ports", {}) as InterNodePort[];

/** Returns the TCP ports used between cluster nodes in four groups: all nodes, the API server, etcd and metrics. */
export function groupPortsByTrafficKind(context: Tables): Record<`${InterNodePort["use"]}Ports`, InterNodePort[]> {
  const ports = listInterNodePorts(context);
  const usedFor = (kind: InterNodePort["use"]) => ports.filter(({use}) => use === kind);
  return {
    nodePorts: usedFor("node"),
    apiPorts: usedFor("api"),
    etcdPorts: usedFor("etcd"),
    metricsPorts: usedFor("metrics")
  };
}

/**
 * Returns the ports that must stay open on the public interface of a control plane machine, because kubeadm advertises
 * the API server and etcd on the interface with the default route.
 */
export const listPublicControlPlanePorts = (context: Tables): InterNodePort[] =>
  listInterNodePorts(context).filter(({use}) => use === "api" || use === "etcd");
