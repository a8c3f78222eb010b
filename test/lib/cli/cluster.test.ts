import {expect, test} from "vitest";
import {parseArguments} from "../../../src/lib/cli/arguments.js";
import {commandLine} from "../../cli-files.js";
import {lines, written} from "../../own-cluster.js";

/** What a plan for a running cluster says beside its result. */
async function said(rows: readonly string[], ...flags: string[]): Promise<string[]> {
  const {output, said: sentences} = await commandLine(["plan", "--cluster", "mine.txt", ...flags], {
    "mine.txt": written(rows)
  });
  expect(JSON.parse(output).scenario.clusters).toBeGreaterThan(0);
  return sentences;
}

test("headroom plan --cluster says what is typed otherwise, and whether the nodes are enough", async () => {
  expect(await said(lines, "--clusters", "200")).toEqual([
    "--cluster mine.txt: Workload clusters: 140 in the snapshot, 200 in this plan",
    "--cluster mine.txt: these sections could not be collected: resource usage from metrics-server",
    expect.stringMatching(/^Address the etcd quota first: .* Your 7 nodes are /) // 70% with 140 clusters
  ]);
});

test("headroom plan --cluster asks for the clusters of a cluster that has none yet", async () => {
  const empty = lines.map((line) => line.replace("clusters.cluster.x-k8s.io 140", "clusters.cluster.x-k8s.io 0"));
  expect(await said(empty)).toContain(
    "--cluster mine.txt: no workload clusters found. Set the number to plan for, such as --clusters 60."
  );
  expect((await said(empty, "--clusters", "20")).join()).not.toContain("no workload clusters");
});

test("headroom cluster takes the flags that a pipeline gives to every command", () => {
  const flags = ["--format", "json", "--book", "prices.csv", "--fail-on", "hard"];
  expect(parseArguments(["cluster", "--print", "script", ...flags])).toMatchObject({name: "cluster", print: "script"});
});
