import {cumsum} from "d3-array";
import {randomLcg, randomNormal} from "d3-random";
import {describe, expect, test} from "vitest";
import {parseArguments} from "../../src/cli/arguments.js";
import {runCliCommand} from "../../src/cli/run.js";
import {addDays} from "../../src/lib/model/base/forecast-dates.js";
import type {BomRow} from "../../src/library.js";
import {describeChangesBetweenSnapshots} from "../../src/operations/changes.js";
import {parseClusterSnapshot} from "../../src/operations/health-check/snapshot.js";
import {fitMetricTrendsToSnapshots} from "../../src/operations/observed-growth.js";
import type {ClusterReview} from "../../src/operations/review.js";
import {cliFiles} from "../support/cli-files.js";
import {formatSnapshot, lines, snapshotOn} from "../support/cluster-snapshot.js";
import {catalog, verify} from "../support/library.js";

/** Returns the 15th of a month in 2026. */
const day = (month: number) => `2026-${String(month).padStart(2, "0")}-15`;
/** Builds monthly snapshots that end in December 2026. A count of zero skips that month. */
const monthlySnapshots = (...clusters: number[]) =>
  clusters.flatMap((count, index) => (count ? snapshotOn(day(13 - clusters.length + index), count) : []));

/** Runs a command on a folder of snapshots named 1.txt, 2.txt and so on. `saved` is the content of plan.json. */
async function headroom(line: string, snapshots: readonly string[], saved: object = {}) {
  const names = snapshots.map((_, index) => `${index + 1}.txt`);
  const messages: string[] = [];
  const files = cliFiles({
    read: (name) => snapshots[names.indexOf(name)] ?? JSON.stringify(saved),
    listFiles: (path) => (path === "looks" ? names : undefined),
    log: (sentence) => messages.push(sentence),
    today: "2026-12-22"
  });
  const args = `${line}${line.includes("--cluster ") ? "" : " --cluster looks"}`.split(" ");
  return {...(await runCliCommand(parseArguments(args), catalog, files)), said: messages};
}

const runReview = async (snapshots: readonly string[], flags = "", saved?: object): Promise<ClusterReview> =>
  JSON.parse((await headroom(`verify --format json${flags}`, snapshots, saved)).output).cluster;
const computeGrowthRate = (snapshots: readonly string[]) =>
  fitMetricTrendsToSnapshots(snapshots.map(parseClusterSnapshot), verify());

describe("the growth rate estimated from cluster snapshots", () => {
  test("is not distorted by one-time jumps, gaps or duplicate snapshots", async () => {
    const year = monthlySnapshots(100, 105, 110, 115, 170, 175, 0, 0, 0, 195, 97, 102);
    const {output, said: messages} = await headroom("verify --format json", [...year, year[2] ?? ""]);
    const {pace, heading}: ClusterReview = JSON.parse(output).cluster;
    expect([...pace.notes, ...messages]).toEqual([
      "The fleet jumped from 115 to 170 clusters between April 15, 2026 and May 15, 2026. The growth rate excludes this jump as a one-time event.",
      "There are no snapshots between June 15, 2026 and October 15, 2026. The change from 175 to 195 clusters is assumed to be spread evenly over that period.",
      "The fleet shrank by 98 of its 195 clusters between October 15, 2026 and November 15, 2026, possibly in a migration. The growth rate excludes this drop.",
      "--cluster: 3.txt duplicates 10.txt. The duplicate was skipped"
    ]);
    const perMonth = pace.trends.map(({perMonth}) => Math.round(perMonth.likely));
    // The fleet gains 45 clusters in 273 days. Each cluster adds 22 machines, 75 objects and 5 MB.
    expect(perMonth).toEqual([5, 110, 376, 25, 0]);
    expect(heading).toMatch(/^At the growth rate of the last 11 months, .* in \w+ 202\d[.]$/);
  });

  test.each([
    ["grows in batches", [20, 20, 30, 30, 40, 40, 40, 50, 50, 50], 30 / 9],
    ["is small", [3, 3, 3, 4, 4], 1 / 4],
    ["grows fast from the start", [10, 30], 20],
    ["shrinks evenly", [100, 80, 60, 40], -20],
    ["stays the same size", [50, 50, 50], 0]
  ])("detects no jump in a fleet that %s", (_, clusters, perMonth) => {
    const {notes, trends} = computeGrowthRate(monthlySnapshots(...clusters));
    expect(notes).toEqual([]);
    expect(Math.abs((trends[0]?.perMonth.likely ?? Number.NaN) - perMonth)).toBeLessThanOrEqual(
      0.02 * Math.abs(perMonth)
    );
  });

  test("is unavailable from one snapshot, or from two that are a week apart", () => {
    expect(computeGrowthRate(monthlySnapshots(100))).toMatchObject({trends: [], notes: []});
    expect(computeGrowthRate([snapshotOn("2026-12-08", 100), snapshotOn("2026-12-15", 110)])).toMatchObject({
      trends: [],
      notes: [expect.stringMatching(/^No growth rate is available yet/)]
    });
  });

  test("ignores snapshots that are more than a year old", () => {
    expect(
      computeGrowthRate([snapshotOn("2024-12-15", 1), ...monthlySnapshots(100, 100)]).trends[0]?.perMonth.likely
    ).toBe(0);
  });

  test("gives a one-year range that covers about 80% of randomly growing fleets", () => {
    const step = randomNormal.source(randomLcg(1))(10, 6);
    const inside = Array.from({length: 300}, () => {
      const walk = Array.from(cumsum(Array.from({length: 18}, step)), (more) => Math.round(150 + more));
      const clusters = walk.at(-1) ?? 0;
      const snapshots = walk
        .slice(0, 6)
        .map((count, month) => snapshotOn(addDays("2026-01-01", Math.round(30.44 * month)), count));
      const {low = 0, high = 0} = computeGrowthRate(snapshots).trends[0]?.inYear ?? {};
      return low <= clusters && clusters <= high;
    });
    const share = inside.filter(Boolean).length / inside.length;
    expect(share).toBeGreaterThan(0.73); // This is three standard errors below 80% for 300 samples.
    expect(share).toBeLessThan(0.9); // Snapshot noise widens the range.
  });

  test.each([
    ["grow", 36, 140 + 360],
    ["grow --horizon 12", 12, 140 + 120],
    ["grow --by 2028-01", 12, 140 + 120],
    ["grow --to 200 --by 2028-01", 12, 200],
    ["grow --growth-percent 50 --horizon 12", 12, 210],
    ["grow --clusters-percent 100 --horizon 12", 12, 280]
  ])("applies to the command `%s` unless a growth flag overrides it", async (line, months, clusters) => {
    const snapshots = [120, 130, 140].map((count, month) =>
      snapshotOn(new Date(1.79e12 + month * 2_629_800_000).toISOString(), count)
    );
    const grown = JSON.parse((await headroom(line, snapshots)).output).forecast;
    expect([grown.length - 1, grown.at(-1).clusters]).toEqual([months, clusters]);
  });

  /** Builds six monthly snapshots of 100 clusters in which one other value grows. */
  const growing = (from: RegExp, to: (month: number) => string) =>
    [0, 1, 2, 3, 4, 5].map((month) => snapshotOn(day(7 + month), 100, [from, to(month)]));

  test("forecasts a capacity shortage when the machine count grows but the cluster count does not", async () => {
    const machines = await runReview(growing(/ 2200/g, (month) => ` ${2_200 + 200 * month}`));
    expect(machines.heading).toMatch(/^At the growth rate of the last 5 months, .* runs out in/);
  });

  test("forecasts when etcd fills up if it grows faster than the fleet", async () => {
    // From 1,250 MB on December 15, at 4.9 MB a day, the database passes 75% of 2 GiB (1,611 MB) on February 27.
    const filling = growing(/database \d+/, (month) => `database ${(500 + 150 * month) * 1e6}`);
    const {heading, lead, room, steps} = await runReview(filling);
    expect(heading).toBe(
      "At the growth rate of the last 5 months, etcd reaches its quota alert threshold in February 2027."
    );
    // The database grew by 750 MB in 153 days. The forecast ends on January 1, 2030, 36.56 months after December 15.
    expect(lead).toMatch(/database is growing faster than the fleet, at 149 MB per month[.]/);
    expect(room[0]).toMatchObject({
      id: "etcd-db",
      runsOut: "2027-02-01",
      later: expect.closeTo(1_250 + 36.56 * 149.2, -1)
    });
    const findStepDates = (prefix: string) =>
      steps.flatMap(({problem, when}) => (problem.startsWith(prefix) ? when : []));
    expect([findStepDates("Find out what is filling"), findStepDates("Raise the etcd quota")]).toEqual([
      ["Now"],
      ["By February 2027"]
    ]);
    expect((await headroom("grow", filling)).said.join()).toMatch(
      /faster than the fleet.*verify to see when it reaches its limit/
    );
  });

  test("gives the plan the same date for etcd's quota, however old the last snapshot is", async () => {
    // From 950 MB on October 15, at 4.9 MB a day, the database passes 1,611 MB on February 27.
    const snapshots = growing(/database \d+/, (month) => `database ${(500 + 150 * month) * 1e6}`).slice(0, 4);
    const {actions} = JSON.parse((await headroom("grow --format json", snapshots)).output);
    const {steps} = await runReview(snapshots);
    expect(actions).toContainEqual(expect.objectContaining({reason: "etcd-db", date: "2027-02-01"}));
    expect(steps.find(({problem}) => problem.startsWith("Raise the etcd quota"))?.date).toBe("2027-02-01");
  });

  test("dates etcd's alert from its measured size, even if it grows with the fleet", async () => {
    // Each cluster adds 14 MB, far more than the model expects. From 1,400 MB on December 15, at 140 MB a month,
    // the database passes 75% of 2 GiB (1,611 MB) a month and a half later, on January 30.
    const snapshots = [80, 90, 100].map((clusters, month) =>
      snapshotOn(day(10 + month), clusters, [/database \d+/, `database ${14e6 * clusters}`])
    );
    const {heading, room, steps} = await runReview(snapshots);
    expect(heading).toMatch(/etcd reaches its quota alert threshold in January 2027/);
    expect(room[0]).toMatchObject({id: "etcd-db", runsOut: "2027-01-01"});
    expect(steps.filter(({problem}) => problem.startsWith("Find out"))).toEqual([]);
  });

  test("forecasts a control plane shortage when only API server memory grows", async () => {
    const memory = await runReview(growing(/ 4e9 5/g, (month) => ` ${2 + 0.8 * month}e9 5`));
    expect(memory.heading).toMatch(/control plane memory runs out in \w+ 2027/);
    expect(memory.room.flatMap(({id, runsOut}) => (runsOut ? id : []))).toEqual(["machines/control-plane"]);
  });
});

describe("changes between snapshots", () => {
  test.each<[from: string | RegExp, to: string, expected: RegExp]>([
    ["", "", /^No significant changes/],
    ["clusters.cluster.x-k8s.io 140", "clusters.cluster.x-k8s.io 139", /^The cluster count is now 139 \(down 1\)[.]$/],
    ["cluster-api v1.12.3", "cluster-api v1.13.1", /^cluster-api changed from v1.12.3 to v1.13.1[.]$/],
    ["qps=20", "qps=100", /^The cluster-api controller now runs with --kube-api-qps=100[.]$/],
    ["=2147483648", "=8589934592", /raised from 2 to 8 GiB[.] Quota utilization went from 33% to 8.1%/],
    ["database 700000000", "database 350000000", /through defragmentation[.] Quota utilization fell from 33% to 16%/],
    [
      /secrets 4200([\s\S]*)database \d+/,
      "secrets 24200$1database 1400000000",
      /grew by 100%, from 700 to 1,400 MB, while the fleet did not grow[.] The number of secrets rose by 20,000/
    ],
    [
      "control-plane 4 ",
      "control-plane 8 ",
      /to 3 control plane nodes \(8 vCPU, 16 GiB\)[.] Its capacity is now \d+ clusters, up from/
    ]
  ])('are summarized in one message when "%s" changes to "%s"', (from, to, expected) => {
    const before = parseClusterSnapshot(snapshotOn(day(11), 140));
    const now = parseClusterSnapshot(snapshotOn(day(12), 140, [from, to]));
    expect(describeChangesBetweenSnapshots(before, now, catalog, verify())).toEqual([expect.stringMatching(expected)]);
  });
});

describe("verify --cluster", () => {
  test("lists recent changes first and applies --fail-on to measured values", async () => {
    const snapshots = [snapshotOn(day(11), 130), snapshotOn(day(12), 140, [/database \d+/, "database 2000000000"])];
    expect((await headroom("verify", snapshots)).output).toMatch(
      /^Changes since November 15, 2026:\n- The cluster count is now 140 \(up 10\)/
    );
    const {output, over} = await headroom("verify --format markdown --fail-on hard", snapshots);
    expect(output).toMatch(
      /^### Headroom\n\n\*\*Check failed: etcd-db.*\n\n\*\*Changes since[\s\S]*Control plane CPU[\s\S]*\n1[.] Now: Defragment etcd .* The database is at 93%/
    );
    expect(over).toMatch(/^check failed: etcd-db/);
    expect((await headroom("verify --fail-on cost>1000000", snapshots)).over).toMatch(/^check failed: etcd-db/);
    expect((await headroom("verify --fail-on cost>1000000", snapshots.slice(0, 1))).over).toBe("");
  });

  test("gives each recommended action the same date as the grow command does", async () => {
    const snapshots = [snapshotOn(day(12), 140, [/ 4e9 5/g, " 8.2e9 5"], [/database \d+/, "database 1200000000"])];
    const {steps, mends} = await runReview(snapshots);
    const actions: {date: string; what: string}[] = JSON.parse((await headroom("grow", snapshots)).output).actions;
    expect(mends.map(({setting}) => setting)).toContain("control-plane");
    for (const prefix of ["Resize the control plane nodes", "Raise the etcd quota"]) {
      const dates = actions.flatMap(({date, what}) => (what.startsWith(prefix) ? date : []));
      expect(dates[0]).toMatch(/^2027-(?!01)|^202[89]/);
      expect(steps.flatMap(({date, problem}) => (problem.startsWith(prefix) ? date : []))).toEqual(dates);
    }
  });

  test("does not recommend a cloud quota increase if the fleet already exceeds the default quota", async () => {
    const onAws = (clusters: number) => [snapshotOn(day(12), clusters, [/nutanix/g, "aws"])];
    const requests = async (clusters: number) =>
      (await runReview(onAws(clusters), " --to 200")).steps.map(({why}) => why).join();
    expect(await requests(2)).toContain("VPCs"); // An account has a default quota of 5 VPCs.
    expect(await requests(180)).not.toMatch(/VPCs|Elastic IPs/);
    const asksForVpcs = async (clusters: number, flags = "") => {
      const {output, over} = await headroom(`plan --format table --horizon 1 --fail-on quota${flags}`, onAws(clusters));
      return [output, over].map((text) => /Ask AWS for.* VPCs/.test(text ?? ""));
    };
    expect(await asksForVpcs(180)).toEqual([false, false]);
    expect(await asksForVpcs(2, " --clusters 180")).toEqual([true, true]);
  });

  test("lists each difference from the baseline plan (--baseline) with its likely cause", async () => {
    const snapshots = [snapshotOn(day(12), 140, [/database \d+/, "database 1900000000"])];
    const saved = {clusters: 100, machines: 2_200, platform: "flux", capiVersion: "v1.13"};
    const {differences} = await runReview(snapshots, " --baseline plan.json", saved);
    expect(differences.filter((sentence) => !/Likely cause|probably/.test(sentence))).toEqual([]);
    // The first order covers 20% growth.
    expect(differences.join("\n")).toMatch(
      /^The management cluster has 140 workload clusters; the plan has 120.*\nThe platform is .*Argo CD.*Flux.*\nThe Cluster API version is v1.12; the plan has v1.13[\s\S]*The etcd quota is 2 GiB; the plan has 8 GiB.*\n.*size measured 1,900 MB.*needs defragmentation/
    );
  });

  test.each([
    [120, undefined],
    [140, undefined],
    [200, "the plan has 200"]
  ])("compares 140 clusters with the growth that a baseline of %i covers", async (clusters, expected) => {
    const {differences} = await runReview([snapshotOn(day(12), 140)], " --baseline plan.json", {clusters});
    expect(differences.join("\n").match(/(?<=140 workload clusters; )the plan has \d+/)?.[0]).toBe(expected);
  });

  test("reports no differences for a cluster that matches the baseline plan (--baseline)", async () => {
    const saved = {clusters: 140, machines: 3_080, platform: "argo-cd", capiVersion: "v1.12"};
    const {bom} = JSON.parse(
      (
        await headroom("plan --cluster 1.txt --scenario plan.json", [formatSnapshot(lines)], {
          ...saved,
          measured: {},
          ownNodes: {}
        })
      ).output
    );
    const nodes = (bom as BomRow[])
      .filter((row) => row.nodes)
      .map(
        (row) =>
          `nodes ${row.nodes} ${row.id.endsWith("control-plane") ? "control-plane" : "worker"} ${row.vcpuPerNode} ${row.memoryGiBPerNode}Gi 100Gi`
      );
    const snapshot = snapshotOn(
      day(12),
      140,
      [/nodes .*\nnodes .*/, nodes.join("\n")],
      ["=2147483648", "=8589934592"],
      [/\napi-server .*/g, ""]
    );
    expect((await runReview([snapshot], " --baseline plan.json", saved)).differences).toEqual([
      expect.stringMatching(/^No differences/)
    ]);
  });

  test("skips files that are not snapshots, with a one-line warning", async () => {
    const snapshots = monthlySnapshots(130, 140);
    expect((await headroom("verify", [...snapshots, "# Notes", "{}"])).said).toEqual([
      '--cluster: skipped 3.txt: not a snapshot from headroom-cluster.sh: expected "headroom-cluster 1" on line 1, got "# Notes". Also skipped: 4.txt'
    ]);
  });

  test("rejects snapshots from two different clusters", async () => {
    const snapshots = monthlySnapshots(130, 140);
    await expect(headroom("verify", [...snapshots, snapshotOn(day(10), 7, ["1234567", "89"])])).rejects.toThrow(
      /^--cluster: 1.txt and 3.txt come from two different clusters[.] Provide snapshots of only one cluster$/
    );
    const unmarked = [formatSnapshot(lines), formatSnapshot(lines).replaceAll("nutanix", "aws")];
    await expect(headroom("plan", unmarked)).rejects.toThrow("two different clusters");
  });

  test("rejects an empty folder or an explicitly named file that is not a snapshot", async () => {
    await expect(headroom("plan", [])).rejects.toThrow(
      /^--cluster looks: the directory has no readable snapshots from headroom-cluster.sh$/
    );
    await expect(headroom("plan --cluster 1.txt 2.txt", [formatSnapshot(lines), "{}"])).rejects.toThrow(
      /^--cluster 2.txt: not a snapshot/
    );
  });

  test("reads multiple snapshots from one file, in any order and with CRLF endings", async () => {
    const snapshots = monthlySnapshots(120, 130, 140);
    const {changes} = await runReview([snapshots.toReversed().join("").replaceAll("\n", "\r\n")]);
    expect(changes[0]).toBe("The cluster count is now 140 (up 10).");
    await expect(runReview([snapshots.join("").slice(0, -20)])).rejects.toThrow(
      "snapshot 3 of 3: the snapshot is truncated"
    );
  });

  test("does not recommend ordering nodes if the snapshot has no node data", async () => {
    const {heading, steps} = await runReview([snapshotOn(day(12), 140, [/nodes .*\nnodes .*/, "unread nodes"])]);
    expect(heading).toBe("The snapshot has no node data.");
    expect(steps.filter(({problem}) => /^(Order|Reserve|Launch)/.test(problem))).toEqual([]);
  });
});
