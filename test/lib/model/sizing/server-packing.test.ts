import {describe, expect, test} from "vitest";
import type {IdenticalVmGroup} from "../../../../src/lib/model/nodes/bin-packing.js";
import {countBeside} from "../../../../src/lib/model/nodes/mixed-servers.js";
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

  test("lets workers without copies of data share a server", () => {
    expect(count([{...pool("workers", 20, 4), isSpread: false}])).toBe(2);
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

describe("servers of other models", () => {
  const large = {...host, cores: 48, memoryGiB: 304};
  const workers = {...pool("workers", 8, 76), isSpread: false};

  test.each([
    [1, 4], // The large server is the one that fails, so four small ones carry two workers each.
    [2, 2],
    [3, 0]
  ])("%i of twice the size leave %i to buy", (hosts, bought) => {
    expect(countBeside([{...large, hosts}], [workers], host, rules)).toBe(bought);
  });

  test("hold one bare-metal node each, if they are large enough", () => {
    const nodes = {...workers, count: 4, cores: 24, memoryGiB: 152, bareMetal: {cores: 8, memoryGiB: 64}};
    const beside = (memoryGiB: number) => countBeside([{...host, memoryGiB, hosts: 3}], [nodes], host, rules);
    expect([32, 64, 1_024].map(beside)).toEqual([5, 2, 2]);
  });
});
