// Draws plans with one known fault, and checks that the gate, the headline, the memo and plan JSON all report it.

import * as fc from "fast-check";
import {describe, expect, test} from "vitest";
import {buildDecisionMemo} from "../../src/lib/analyses/compare/memo.js";
import {forecastGrowth} from "../../src/lib/analyses/growth/forecast.js";
import {summarizeKeyFigures} from "../../src/lib/analyses/queries/overview.js";
import {parseScenarioObject} from "../../src/lib/inputs/scenario/file.js";
import {describeUndersizedPools} from "../../src/lib/notices/pool-notices.js";
import {describeProblemForLead} from "../../src/lib/notices/problems.js";
import type {PlanFile} from "../../src/lib/outputs/plan-file.js";
import {commandLine} from "../support/cli-files.js";
import {catalog} from "../support/library.js";
import {tries} from "../support/tries.js";
import {getCatalog} from "./fleets.js";

const TODAY = "2027-01-15";
const conditions = ["hard", "soft", "policy", "quota", "requirements", "cost>99999999"] as const;
type Condition = (typeof conditions)[number];

interface Fault {
  /** The flags that cause it, in a fleet of so many clusters. */
  readonly flags: (clusters: number) => string[];
  readonly fails: readonly Condition[];
  /** The words with which every output names it. */
  readonly words: RegExp;
  /** Whether the Overview and the memo's first page leave it to a later section, such as the quotas. */
  readonly isBelowHeadline?: true;
}

const split = (flags: string) => () => flags.split(" ");
const twoRegions = "--regions dc1,dc2 --layout single";

const faults: Readonly<Record<string, Fault>> = {
  "hosts that no order can extend": {
    flags: () => ["--existing-hosts", "2 x 4 cores, 16 GiB, 10% used"],
    fails: conditions,
    words: /do not fit on your hosts/
  },
  "a pool that is too small": {flags: split("--pool control-plane=3:1x1"), fails: conditions, words: /too small/},
  "chosen servers that are too few": {
    flags: split("--hosts new --server-count 1"),
    fails: conditions,
    words: /servers are not enough/
  },
  "a layout that breaks residency": {
    flags: split(`${twoRegions} --residency dc2`),
    fails: conditions,
    words: /must be managed from/
  },
  "a full etcd": {
    flags: split("--management-clusters 1 --extra-objects argo-cd:500 --set limit/etcd-db=1"),
    fails: conditions,
    words: /MB of etcd data vs\. your limit/
  },
  "a failing disk": {flags: split("--etcd-disk-ms 80"), fails: conditions, words: /80 ms disk fails/},
  "an exceeded cap": {
    flags: (clusters) => `--management-clusters 1 --policy-cap ${clusters - 1}`.split(" "),
    fails: ["policy"],
    words: /vs\. a configured maximum/
  },
  "a missed budget": {flags: split("--budget 1"), fails: ["requirements"], words: /xceeds the .*budget/},
  "a required round trip that is unknown": {
    flags: split(`${twoRegions} --max-rtt-ms 5`),
    fails: ["requirements"],
    words: /round trip to dc2 is unknown\. Enter a location/
  },
  "an advised round trip that is unknown": {
    flags: split(twoRegions),
    fails: ["soft", "policy"],
    words: /round trip to dc2 is unknown/,
    isBelowHeadline: true
  },
  "a budget without its price book": {
    flags: split("--own-book Corp --budget 99999999"),
    fails: ["requirements", "cost>99999999"],
    words: /pass it to --price-file/
  }
};

/** These fleets are sound, and within every limit of one management cluster. */
const fleets = fc.record({
  clusters: fc.integer({min: 60, max: 300}),
  size: fc.integer({min: 5, max: 20}),
  platform: fc.constantFrom("nkp", "argo-cd", "cluster-api"),
  growth: fc.constantFrom(0, 20)
});

const drawFleets = async (seed: number): Promise<{clusters: number; flags: string[]}[]> =>
  (await fc.sample(fleets, {numRuns: tries(16, 4), seed: Number(process.env.SEED ?? 1) + seed})).map((fleet) => ({
    clusters: fleet.clusters,
    flags:
      `--clusters ${fleet.clusters} --machines ${fleet.clusters * fleet.size} --platform ${fleet.platform} --growth-percent ${fleet.growth} --today ${TODAY} --provisioning-concurrency 10`.split(
        " "
      )
  }));

async function listFailedConditions(flags: readonly string[], texts = {}): Promise<Map<Condition, string>> {
  const failed = new Map<Condition, string>();
  for (const condition of conditions) {
    const {over, output} = await commandLine(["bom", ...flags, "--format", "table", "--fail-on", condition], texts);
    expect(output.startsWith("Check passed")).toBe(over === "");
    if (over) failed.set(condition, over);
  }
  return failed;
}

async function readPlan(flags: readonly string[], texts = {}) {
  const {output} = await commandLine(["plan", ...flags, "--format", "json"], texts);
  const json: PlanFile = JSON.parse(output);
  const {saved: _, ...scenario} = json.scenario;
  const {input} = parseScenarioObject(scenario, catalog);
  const forecast = forecastGrowth(input, getCatalog(input), TODAY);
  const {plan, bomPlan} = forecast;
  const memo = buildDecisionMemo(bomPlan, forecast.catalog, TODAY);
  // The Overview has a banner for a pool, and otherwise one line below its lead.
  const headline = [
    ...describeUndersizedPools(plan, catalog).map(({message}) => message),
    describeProblemForLead(plan),
    ...summarizeKeyFigures(forecast).misses.map(({message}) => message)
  ].join(" ");
  return {json, output, memo, headline: headline.trim()};
}

describe("one verdict", () => {
  test.each(Object.entries(faults).map(([name, fault], index) => ({name, fault, index})))(
    "every output reports $name",
    async ({fault: {flags: addFault, fails, words, isBelowHeadline}, index}) => {
      for (const fleet of await drawFleets(index)) {
        const flags = [...fleet.flags, ...addFault(fleet.clusters)];
        const label = flags.join(" ");
        const failed = await listFailedConditions(flags);
        expect([...failed.keys()], label).toEqual(conditions.filter((condition) => fails.includes(condition)));
        for (const reason of failed.values()) expect(reason, label).toMatch(words);

        const {json, memo, headline} = await readPlan(flags);
        const isBlocked = fails.length === conditions.length;
        expect(json.problems[0]?.message, label).toMatch(words);
        expect(json.summary.feasible, label).toBe(!isBlocked);
        expect(json.summary.meetsRequirements, label).toBe(!fails.includes("requirements"));
        if (isBelowHeadline) {
          expect([...memo.risks, ...memo.openIssues].join(" "), label).toMatch(words);
          continue;
        }
        expect(headline, label).toMatch(words);
        expect([memo.obstacle, ...memo.warnings].join(" "), label).toMatch(words);
        expect(memo.decision, label).toBe("");
      }
    }
  );

  test("no output faults a sound plan, even if an order must add hosts", async () => {
    for (const fleet of await drawFleets(100)) {
      const flags = [...fleet.flags, "--existing-hosts", "3 x 48 cores, 256 GiB, 95% used"];
      expect([...(await listFailedConditions(flags))], flags.join(" ")).toEqual([]);

      const {json, memo, headline} = await readPlan(flags);
      expect(json.summary.upfrontUsd).toBeGreaterThan(0);
      expect([json.problems, headline, memo.obstacle]).toEqual([[], "", ""]);
      expect(memo.decision).not.toBe("");
    }
  });

  test("every condition fails once the fleet outgrows the approved hosts", async () => {
    const hosts = ["--existing-hosts", "4 x 48 cores, 256 GiB, 80% used", "--today", TODAY];
    const texts = {"approved.json": (await readPlan(["--clusters", "60", ...hosts])).output};
    const flags = ["--clusters", "450", "--approved", "approved.json", ...hosts];
    expect([...(await listFailedConditions(flags, texts)).keys()]).toEqual(conditions);

    const {json, memo} = await readPlan(flags, texts);
    expect(json.problems[0]).toMatchObject({code: "approved", severity: "unapproved"});
    // The memo asks for the order that settles it.
    expect(memo.warnings).toContain(json.problems[0]?.message);
    expect(memo.decision).not.toBe("");
  });
});
