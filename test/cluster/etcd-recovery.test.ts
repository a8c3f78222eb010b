import {buildGoProgram} from "../../lab/go-programs.js";
import {recoveryTests} from "../support/etcd-recovery.js";

recoveryTests("v3.6", async () => ({
  etcd: await buildGoProgram("etcd"),
  etcdctl: await buildGoProgram("etcdctl"),
  restores: await buildGoProgram("etcdutl")
}));
