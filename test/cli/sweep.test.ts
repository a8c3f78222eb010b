import {Job} from "kubernetes-models/batch/v1/Job";
import {describe, expect, test} from "vitest";
import {parse} from "yaml";
import {parseArguments} from "../../src/cli/arguments.js";
import {buildSweepJobManifest, formatSweepFlags} from "../../src/cli/sweep.js";
import type {SweepGrid} from "../../src/lib/analyses/sweep/grid.js";
import {formatPriceBookCsv} from "../../src/lib/model/cost/custom-price-book.js";
import {toYaml} from "../../src/operations/config/template-renderer.js";
import {buildTestGrid} from "../lib/analyses/sweep/grids.js";
import {commandLine} from "../support/cli-files.js";
import {tables} from "../support/config-context.js";
import {priceBook} from "../support/library.js";

const sweep = (args: string, files: Record<string, string> = {}) => commandLine(`sweep ${args}`, files);

describe("headroom sweep", () => {
  test("reports duplicate axis values and rows that could not be planned", async () => {
    expect((await sweep("--clusters 1..20/log50 --machines 10")).notes).toEqual([
      "--clusters 1..20/log50 has only 20 distinct values out of the 50 requested",
      '10 rows could not be planned. See the "error" column.'
    ]);
    expect((await sweep("--clusters 5,6")).notes).toEqual([]);
  });

  test("uses a custom price file", async () => {
    const book = formatPriceBookCsv(await priceBook("onprem"));
    const expensiveBook = book.replace(/^(onprem\/server-usd,.*?,)35000,47900,71900,/m, "$135000,60000,71900,");
    const monthlyCosts = ({lines}: {lines: readonly string[]}) => lines.map((line) => JSON.parse(line).usd_month);
    const custom = monthlyCosts(
      await sweep("--clusters 60,70 --format ndjson --price-file mine.csv", {"mine.csv": expensiveBook})
    );
    const builtIn = monthlyCosts(await sweep("--clusters 60,70 --format ndjson"));
    expect(custom).toHaveLength(2);
    for (const [index, usd] of custom.entries()) expect(usd).toBeGreaterThan(builtIn[index]);
  });

  test("rejects a custom price file with multiple price books", async () => {
    const expectedError = "--price-file cannot be combined with multiple --price-book values";
    await expect(sweep("--price-book onprem,aws --price-file mine.csv")).rejects.toThrow(expectedError);
  });
});

const input = {shards: 7, parallelism: 3, image: "registry.example/headroom:1", claim: "parts", format: "csv"} as const;
const jobFor = (grid: SweepGrid) => parse(toYaml(buildSweepJobManifest({...input, grid}, tables)));

describe("Kubernetes Job for a sweep", () => {
  test("is an indexed Job that is valid against the batch/v1 schema", () => {
    const job = jobFor(buildTestGrid({clusters: "100..15000/log50", "regions-count": "1..5"}, {edition: "pro"}));
    new Job(job).validate();
    expect(() => new Job({...job, spec: {...job.spec, completions: "7"}}).validate()).toThrow();
    expect(job.spec).toMatchObject({
      completionMode: "Indexed",
      completions: 7,
      parallelism: 3,
      backoffLimitPerIndex: 2
    });
    const {restartPolicy, containers, volumes} = job.spec.template.spec;
    expect(restartPolicy).toBe("Never"); // backoffLimitPerIndex requires this policy.
    expect(volumes).toEqual([{name: "parts", persistentVolumeClaim: {claimName: "parts"}}]);
    expect(containers[0].args).toEqual([
      "--clusters=100..15000/log50",
      "--regions-count=1..5",
      "--edition=pro",
      "--format=csv"
    ]);
  });

  test("passes flags that parse back to the same set of scenarios", () => {
    const grid = buildTestGrid(
      {machines: "1000..9000/5", clusters: "100,200", managementClusters: "auto,3"},
      {
        regions: [
          {name: "us", share: 0.25},
          {name: "eu", share: 0.75}
        ],
        prices: {"onprem/server-usd": 40_000},
        rttMs: 0.5
      }
    );
    const command = parseArguments(["sweep", ...formatSweepFlags(grid)]);
    expect(command.axes).toEqual(grid.axes);
    expect(command.input).toEqual(grid.fixed);
  });

  test("escapes dollar signs so that Kubernetes does not expand them", () => {
    const {args} = jobFor(buildTestGrid({clusters: "1,2"}, {name: "$(HOSTNAME) $$"})).spec.template.spec.containers[0];
    expect(args).toContain("--name=$$(HOSTNAME) $$$$");
  });
});
