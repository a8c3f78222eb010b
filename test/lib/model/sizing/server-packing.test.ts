import {describe, expect, test} from "vitest";
import type {IdenticalVmGroup} from "../../../../src/lib/model/nodes/bin-packing.js";
import {countServers} from "../../../../src/lib/model/nodes/server-packing.js";

const host = {cores: 24, memoryGiB: 152, diskGB: 1e6, drivesGB: 0, iops: 1e6};
const rules = {spares: 1, vmsPerRule: 8, zones: 1};

const pool = (id: string, count: number, memoryGiB: number, isQuorum = false): IdenticalVmGroup => ({
  id,
  group: isQuorum ? id : null,
  isSpread: !isQuorum,
  count,
  cores: 1,
  memoryGiB,
  diskGB: 0,
  drivesGB: 0,
  iops: 0
});

/** Returns the number of servers, including the spare. */
const count = (vms: IdenticalVmGroup[], zones = 1) => countServers(vms, host, {...rules, zones}).hosts + 1;

describe("anti-affinity", () => {
  test.each([
    [4, 4],
    [8, 8],
    [20, 8]
  ])("spreads a pool of %i small nodes over %i servers", (nodes, servers) => {
    expect(count([pool("receive", nodes, 4)])).toBe(servers);
  });

  test("keeps etcd members apart even with one server down", () => {
    expect(count([pool("etcd", 5, 4, true)])).toBe(6);
  });

  test("limits a pool to one node per rule on each server, even if another pool fills the others", () => {
    // Seven servers are full. The small pool has one node on a spare, and needs a server for each of the other two.
    expect(count([pool("large", 7, 152, true), pool("small", 3, 4)])).toBe(7 + 2 + 1);
  });
});

describe("zones", () => {
  // Each zone has 304 GiB in multiples of 16, and two servers hold at most 2 × 144.
  const vms = [pool("a", 3, 64), pool("b", 3, 64), pool("c", 3, 64), pool("d", 3, 64), pool("e", 3, 48)];

  test("each get enough servers for their own VMs", () => {
    expect(count(vms, 3)).toBe(9);
  });

  test("still leave a spare when each zone needs only one server", () => {
    expect(count([pool("etcd", 3, 16, true)], 3)).toBe(4);
  });
});
