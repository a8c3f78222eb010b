// Starts a minimal Kubernetes control plane for tests that only validate objects.

import {startEtcd} from "../../lab/etcd.js";
import {buildProgram} from "../../lab/go-programs.js";
import {type ApiServer, startApiServer} from "../../lab/kubernetes.js";
import type {Workspace} from "../../lab/processes.js";

const CONNECTIONS = 4;

/** Starts an API server and its etcd, without controllers or nodes. */
export async function startControlPlane(workspace: Workspace, args: readonly string[] = []): Promise<ApiServer> {
  const etcd = await startEtcd(workspace, "etcd", CONNECTIONS, await buildProgram("etcd"));
  return startApiServer(workspace, {program: await buildProgram("kube-apiserver"), etcd: etcd.address, args});
}
