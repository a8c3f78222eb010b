import {expect, test} from "vitest";
import {describeLimitRemedy} from "../../../src/lib/plan/demand-notices.js";
import {type Plan, plan} from "../../../src/lib/plan/plan.js";
import type {ScenarioInput} from "../../../src/lib/scenario/fields.js";
import {completeScenario} from "../../../src/lib/scenario/scenario.js";
import {assessClosestLimit} from "../../../src/lib/sizing/base/limits.js";
import {catalog} from "../../library.js";
import {aws} from "../../priced.js";

const at = (input: ScenarioInput) => completeScenario(input, catalog);

test("remedyFor(limit) names management clusters where more of them help, a longer sync period after restarts, or nothing", () => {
  const wave = {id: "client-wave", of: "core", needs: 3};
  expect(describeLimitRemedy(wave, at({}), catalog)).toBe(
    "Increase --sync-period for the core CAPI controller, or use 3 management clusters."
  );
  expect(describeLimitRemedy({id: "etcd-db", of: "", needs: 2}, at({}), catalog)).toBe("Use 2 management clusters.");
  expect(describeLimitRemedy({id: "nodes-per-workload-cluster", of: "", needs: null}, at({}), catalog)).toBeUndefined();
  expect(
    describeLimitRemedy({id: "objects-per-type", of: "Machine", needs: 2}, at({clusters: 1}), catalog)
  ).toBeUndefined(); // one each
});

// The core manager of v1.12 asks 20 times a second by default, and needs 15 ms for a call: 100 a second do not hold it back
test("a limit that the flags of the plan lift is fine, with what happens without them", () => {
  const {limits, notices} = plan({clusters: 300, capiVersion: "v1.12"}, catalog);
  const wave = limits.find(({id}) => id === "client-wave");
  expect(wave).toMatchObject({status: "ok", withoutFlags: {status: "over"}});
  expect(assessClosestLimit(limits, catalog)).toMatchObject({
    status: "ok",
    message:
      "Well within all limits. Closest limit: 6,000 VMs per Prism Central vs. an unofficial limit of 12,500 (confirm with Nutanix)."
  });
  expect(notices.filter(({code}) => code === "flags-needed").map(({message}) => message)).toEqual([
    "Apply this plan's controller flags. With the default flags, a limit is exceeded: the core CAPI controller takes 18 minutes to catch up after a restart; the limit is 10 minutes."
  ]);
  const close = plan({clusters: 900, machines: 15_900, provider: "aws", platform: "cluster-api"}, catalog).notices;
  expect(close.find(({code}) => code === "flags-needed")?.message).toMatch(
    /takes 10\.\d minutes .*; the limit is 10 minutes\.$/
  );
  const fixed = plan({clusters: 400, capiVersion: "v1.4"}, catalog).limits; // no flag raises its limit
  expect(fixed.find(({id}) => id === "client-wave")?.status).toBe("over");
});

test("limitVerdict(limits) begins with what a running etcd has over its quota, which the plan raises", () => {
  const {limits, management} = plan(
    {clusters: 85, machines: 1_900, provider: "aws", ownNodes: {etcdQuotaGiB: 2}, measured: {etcdDbMB: 6.11}},
    catalog
  );
  expect(management.clusters).toBe(1);
  expect(limits.find(({id}) => id === "etcd-db")?.withoutFlags?.capacity).toBeCloseTo(0.75 * 2 * 1.024 ** 3 * 1_000, 0);
  expect(assessClosestLimit(limits, catalog)).toMatchObject({status: "over", nearest: {id: "etcd-db"}});
});

test("plan() names the limit that raised the number of management clusters, not one that a flag mends", () => {
  const {notices, limits, management} = plan({clusters: 15_000, machines: 300_000, capiVersion: "v1.4"}, catalog);
  expect(limits[0]).toMatchObject({id: "client-wave", status: "over"});
  const said = notices.find(({code}) => code === "raised-by-limit")?.message;
  expect(said).toBe(
    `The fleet requires ${management.clusters} management clusters. Limiting factor: VMs per Prism Central. All management clusters have identical hardware.`
  );
});

// 17,000 machines are more than 80 % of the 20,000 that were measured, and far from every other limit
test("plan() names a management cluster that only the end of the measurements asks for, with what it costs over one", () => {
  const fleet = {clusters: 400, machines: 17_000, provider: "aws", priceBook: "aws"} as const;
  const said = ({notices}: Plan) =>
    notices.flatMap(({code, message}) => (code === "not-measured-further" ? message : []));
  const [two, one] = [plan(fleet, aws), plan({...fleet, managementClusters: 1}, aws)];
  const usd = Math.round((two.cost?.month.plan ?? 0) - (one.cost?.month.plan ?? 0));
  const why =
    "The plan adds 1 management cluster to stay within benchmarked sizes. No benchmark has tested more than 20,000 Machine objects per management cluster, so the plan uses 2 management clusters.";
  expect(said(two)).toEqual([`${why} The extra amortized cost is $${usd.toLocaleString("en")}/month.`]);
  expect(said(plan(fleet, catalog))).toEqual([why]);
  expect(said(one)).toEqual([]);
  expect(said(plan({...fleet, policyCap: 200}, aws))).toEqual([]); // one's own cap asks for two as well
});
