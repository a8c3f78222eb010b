// Runs the shared etcd recovery tests against the installed etcd 3.4.

import {recoveryTests} from "../../support/etcd-recovery.js";

recoveryTests("v3.4", async () => ({
  etcd: "/usr/bin/etcd",
  etcdctl: "/usr/bin/etcdctl",
  restores: "/usr/bin/etcdctl"
}));
