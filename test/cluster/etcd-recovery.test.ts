import {inject} from "vitest";
import {buildProgram} from "../../lab/go-programs.js";
import {recoveryTests} from "../etcd-recovery.js";

recoveryTests("v3.6", Boolean(inject("leftOut")), async () => ({
  etcd: await buildProgram("etcd"),
  etcdctl: await buildProgram("etcdctl"),
  restores: await buildProgram("etcdutl")
}));
