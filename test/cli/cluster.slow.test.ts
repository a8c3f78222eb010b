import {describe, expect, test} from "vitest";
import {parseArguments} from "../../src/cli/arguments.js";
import {commandLine} from "../support/cli-files.js";
import {formatSnapshot, lines} from "../support/cluster-snapshot.js";

/** Runs `headroom plan` on a cluster snapshot and returns its diagnostic messages. */
async function collectMessages(rows: readonly string[], ...flags: string[]): Promise<string[]> {
  const {output, said: messages} = await commandLine(["plan", "--cluster", "mine.txt", ...flags], {
    "mine.txt": formatSnapshot(rows)
  });
  expect(JSON.parse(output).scenario.clusters).toBeGreaterThan(0);
  return messages;
}

describe("headroom plan --cluster", () => {
  test("reports overridden values, missing snapshot data and the most urgent problem", async () => {
    expect(await collectMessages(lines, "--clusters", "200")).toEqual([
      "--cluster mine.txt: Workload clusters: 140 in the snapshot, 200 in this plan",
      "--cluster mine.txt: these sections could not be collected: resource usage from metrics-server",
      // With 140 clusters, etcd is at 70% of its quota.
      expect.stringMatching(/^Address the etcd quota first: .* Your 7 nodes are /)
    ]);
  });

  test("asks for --clusters if the snapshot has no workload clusters", async () => {
    const empty = lines.map((line) => line.replace("clusters.cluster.x-k8s.io 140", "clusters.cluster.x-k8s.io 0"));
    expect(await collectMessages(empty)).toContain(
      "--cluster mine.txt: no workload clusters found. Set the number to plan for, such as --clusters 60."
    );
    expect((await collectMessages(empty, "--clusters", "20")).join()).not.toContain("no workload clusters");
  });
});

describe("headroom cluster", () => {
  test.each(["--format json", "--price-file prices.csv", "--fail-on hard"])(
    "rejects %s, which it cannot use",
    (flag) => {
      expect(() => parseArguments(`cluster --print script ${flag}`.split(" "))).toThrow(flag.split(" ")[0]);
    }
  );
});
