// Starts a minimal Kubernetes control plane for tests that only validate objects.

import {startEtcd} from "../../lab/etcd.js";
import {buildGoProgram} from "../../lab/go-programs.js";
import {type ApiServerProcess, startApiServer} from "../../lab/kubernetes.js";
import type {LabWorkspace} from "../../lab/processes.js";

const CONNECTIONS = 4;

/** Starts an API server and its etcd, without controllers or nodes. */
export async function startControlPlane(
  workspace: LabWorkspace,
  args: readonly string[] = []
): Promise<ApiServerProcess> {
  const etcd = await startEtcd(workspace, "etcd", CONNECTIONS, await buildGoProgram("etcd"));
  return startApiServer(workspace, {program: await buildGoProgram("kube-apiserver"), etcd: etcd.address, args});
}
