import {startEtcd} from "../../lab/etcd.js";
import {buildGoProgram} from "../../lab/go-programs.js";
import {type ApiServerProcess, startApiServer} from "../../lab/kubernetes.js";
import type {LabWorkspace} from "../../lab/processes.js";

const CONNECTIONS = 4;

/** An API server with its etcd and nothing else: enough to judge objects. */
export async function startControlPlane(
  workspace: LabWorkspace,
  args: readonly string[] = []
): Promise<ApiServerProcess> {
  const etcd = await startEtcd(workspace, "etcd", CONNECTIONS, await buildGoProgram("etcd"));
  return startApiServer(workspace, {program: await buildGoProgram("kube-apiserver"), etcd: etcd.address, args});
}
