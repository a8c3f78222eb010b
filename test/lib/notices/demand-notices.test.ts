import {describe, expect, test} from "vitest";
import type {ScenarioInput} from "../../../src/lib/inputs/scenario/fields.js";
import {completeScenario} from "../../../src/lib/inputs/scenario/scenario.js";
import {summarizeMostUtilizedLimit} from "../../../src/lib/model/base/limits.js";
import {type Plan, plan} from "../../../src/lib/model/plan/plan.js";
import {describeLimitRemedy} from "../../../src/lib/notices/demand-notices.js";
import {listNotices} from "../../../src/lib/notices/plan-notices.js";
import {catalog} from "../../support/library.js";
import {aws} from "../../support/priced.js";

const complete = (input: ScenarioInput) => completeScenario(input, catalog);

describe("plan() messages about capacity limits", () => {
  test("suggest a fix, such as more management clusters, only if it would help", () => {
    const wave = {id: "client-wave", of: "core", needs: 3};
    expect(describeLimitRemedy(wave, complete({}), catalog)).toBe(
      "Increase --sync-period for the core CAPI controller, or use 3 management clusters."
    );
    expect(describeLimitRemedy({id: "etcd-db", of: "", needs: 2}, complete({}), catalog)).toBe(
      "Use 2 management clusters."
    );
    expect(
      describeLimitRemedy({id: "nodes-per-workload-cluster", of: "", needs: null}, complete({}), catalog)
    ).toBeUndefined();
    // A single workload cluster cannot be split across management clusters.
    expect(
      describeLimitRemedy({id: "objects-per-type", of: "Machine", needs: 2}, complete({clusters: 1}), catalog)
    ).toBeUndefined();
  });

  // The v1.12 core controller defaults to 20 QPS. A call takes 15 ms, so a limit of 100 QPS does not throttle it.
  test("warn when a limit is met with the plan's controller flags but exceeded with the defaults", () => {
    const planned = plan({vmManagerScope: "management-cluster", clusters: 300, capiVersion: "v1.12"}, catalog);
    const {limits} = planned;
    const notices = listNotices(planned);
    const wave = limits.find(({id}) => id === "client-wave");
    expect(wave).toMatchObject({status: "ok", withoutFlags: {status: "over"}});
    expect(summarizeMostUtilizedLimit(limits, catalog)).toMatchObject({
      status: "ok",
      message: "Well within all limits. Closest limit: 6,000 VMs per Prism Central vs. an unofficial limit of 12,500."
    });
    expect(notices.filter(({code}) => code === "flags-needed").map(({message}) => message)).toEqual([
      "Apply this plan's controller flags. With the default flags, a limit is exceeded: the core CAPI controller takes 18 minutes to catch up after a restart; its sync period is 10 minutes. The planned flags raise the limit from 10 to 20."
    ]);
  });

  test("show the controller restart time to one decimal when it is close to the 10-minute limit", () => {
    const close = listNotices(
      plan({clusters: 900, machines: 15_900, provider: "aws", platform: "cluster-api"}, catalog)
    );
    expect(close.find(({code}) => code === "flags-needed")?.message).toMatch(
      /takes 10\.\d minutes .*; its sync period is 10 minutes\. The planned flags raise the limit from 10 to 20\.$/
    );
  });

  test("report the client rate limit as exceeded when no flag can raise it", () => {
    const fixed = plan({clusters: 400, capiVersion: "v1.4"}, catalog).limits;
    expect(fixed.find(({id}) => id === "client-wave")?.status).toBe("over");
  });

  test("report first that a running cluster's etcd exceeds its current quota", () => {
    const {limits, management} = plan(
      {clusters: 85, machines: 1_900, provider: "aws", ownNodes: {etcdQuotaGiB: 2}, measured: {etcdDbMB: 6.11}},
      catalog
    );
    expect(management.clusters).toBe(1);
    expect(limits.find(({id}) => id === "etcd-db")?.withoutFlags?.capacity).toBeCloseTo(
      0.75 * 2 * 1.024 ** 3 * 1_000,
      0
    );
    expect(summarizeMostUtilizedLimit(limits, catalog)).toMatchObject({status: "over", nearest: {id: "etcd-db"}});
  });

  test("name the limit that required extra management clusters, not the most utilized limit", () => {
    const planned = plan({growthPercent: 0, clusters: 15_000, machines: 375_000, capiVersion: "v1.4"}, catalog);
    const {limits, management} = planned;
    const notices = listNotices(planned);
    expect(limits[0]).toMatchObject({id: "client-wave", status: "over"});
    const message = notices.find(({code}) => code === "raised-by-limit")?.message;
    expect(message).toContain(
      `${management.clusters} management clusters. Limiting factor: objects per resource type.`
    );
  });

  // The 27,000 machines exceed the 26,000 benchmarked, but are far below every other limit.
  test("show the cost of a management cluster added only to stay within benchmarked sizes", () => {
    const fleet = {growthPercent: 0, clusters: 400, machines: 27_000, provider: "aws", priceBook: "aws"} as const;
    const findMessages = (planned: Plan) =>
      listNotices(planned).flatMap(({code, message}) => (code === "not-measured-further" ? message : []));
    const twoClusters = plan(fleet, aws);
    const singleCluster = plan({...fleet, managementClusters: 1}, aws);
    const usd = Math.round((twoClusters.cost?.month.plan ?? 0) - (singleCluster.cost?.month.plan ?? 0));
    const reason =
      "The plan adds 1 management cluster to stay within benchmarked sizes. No benchmark has tested more than 26,000 Machine objects per management cluster, so the plan uses 2 management clusters.";
    expect(findMessages(twoClusters)).toEqual([
      `${reason} The extra amortized cost is $${usd.toLocaleString("en")}/month.`
    ]);
    expect(findMessages(plan(fleet, catalog))).toEqual([reason]);
    expect(findMessages(singleCluster)).toEqual([]);
    // The policy cap also requires two management clusters.
    expect(findMessages(plan({...fleet, policyCap: 200}, aws))).toEqual([]);
  });
});
