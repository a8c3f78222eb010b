import {Job} from "kubernetes-models/batch/v1/Job";
import {expect, test} from "vitest";
import {parse} from "yaml";
import {parseArguments} from "../../../src/lib/cli/arguments.js";
import {buildSweepJobManifest, formatSweepFlags} from "../../../src/lib/cli/sweep.js";
import {formatPriceBook} from "../../../src/lib/cost/custom-price-book.js";
import {toYaml} from "../../../src/lib/operations/config/template-renderer.js";
import {commandLine} from "../../cli-files.js";
import {tables} from "../../config-context.js";
import {priceBook} from "../../library.js";
import {gridFrom} from "../sweep/grids.js";

const sweep = (args: string, files: Record<string, string> = {}) => commandLine(`sweep ${args}`, files);

test("headroom sweep says which points were equal and how many rows have no plan", async () => {
  expect((await sweep("--clusters 1..20/log50 --machines 10")).notes).toEqual([
    "--clusters 1..20/log50 has only 20 distinct values out of the 50 requested",
    '10 rows could not be planned. See the "error" column.'
  ]);
  expect((await sweep("--clusters 5,6")).notes).toEqual([]);
});

test("headroom sweep prices with a book of one's own", async () => {
  const book = formatPriceBook(await priceBook("onprem"));
  const dearer = book.replace(/^(onprem\/server-usd,.*?,)30000,35000,52500,/m, "$130000,50000,52500,");
  const [own, shipped] = [
    await sweep("--clusters 60,70 --format ndjson --book mine.csv", {"mine.csv": dearer}),
    await sweep("--clusters 60,70 --format ndjson")
  ].map(({lines}) => lines.map((line) => JSON.parse(line).usd_month));
  for (const [index, usd] of (own ?? []).entries()) expect(usd).toBeGreaterThan(shipped?.[index]);
  const refusal = "--book cannot be combined with multiple --price-book values";
  await expect(sweep("--price-book onprem,aws --book mine.csv")).rejects.toThrow(refusal);
});

const input = {shards: 7, parallelism: 3, image: "registry.example/headroom:1", claim: "parts", format: "csv"} as const;
const jobFor = (grid: ReturnType<typeof gridFrom>) => parse(toYaml(buildSweepJobManifest({...input, grid}, tables)));

test("sweepJob(grid) passes the published schema of batch/v1", () => {
  const job = jobFor(gridFrom({clusters: "100..15000/log50", "regions-count": "1..5"}, {edition: "pro"}));
  new Job(job).validate();
  expect(() => new Job({...job, spec: {...job.spec, completions: "7"}}).validate()).toThrow();
  expect(job.spec).toMatchObject({completionMode: "Indexed", completions: 7, parallelism: 3, backoffLimitPerIndex: 2});
  const {restartPolicy, containers, volumes} = job.spec.template.spec;
  expect(restartPolicy).toBe("Never"); // backoffLimitPerIndex asks for it
  expect(volumes).toEqual([{name: "parts", persistentVolumeClaim: {claimName: "parts"}}]);
  expect(containers[0].args).toEqual([
    "--clusters=100..15000/log50",
    "--regions-count=1..5",
    "--edition=pro",
    "--format=csv"
  ]);
});

test("sweepFlagsOf(grid) read back are the same grid", () => {
  const grid = gridFrom(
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

test("sweepJob(text with dollar signs) keeps Kubernetes from putting values in their place", () => {
  const {args} = jobFor(gridFrom({clusters: "1,2"}, {name: "$(HOSTNAME) $$"})).spec.template.spec.containers[0];
  expect(args).toContain("--name=$$(HOSTNAME) $$$$");
});
