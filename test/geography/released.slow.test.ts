// Checks that nothing that runs moves: plans from releases 0.10.0 and later, and new ones after the anchors or places change.

import {readFileSync} from "node:fs";
import {sum} from "d3-array";
import {describe, expect, test} from "vitest";
import {readDataFile} from "../../src/data/read-data.js";
import {createFleet} from "../../src/lib/analyses/designs/candidates/settings.js";
import {listPlacementOffers} from "../../src/lib/analyses/designs/offers/placement.js";
import {runSteps} from "../../src/lib/analyses/designs/steps.js";
import {approvePlan} from "../../src/lib/analyses/growth/approve.js";
import {forecastGrowth} from "../../src/lib/analyses/growth/forecast.js";
import {memoize} from "../../src/lib/common/engine/memoize.js";
import {listLoadedPriceBooks, withPriceBooks} from "../../src/lib/inputs/catalog/catalog-prices.js";
import {loadCatalog} from "../../src/lib/inputs/catalog/load.js";
import type {Catalog} from "../../src/lib/inputs/catalog/tables.js";
import type {ScenarioInput} from "../../src/lib/inputs/scenario/fields.js";
import {parseScenarioFile} from "../../src/lib/inputs/scenario/file.js";
import {
  formatScenarioQuery,
  parseScenarioQuery,
  type ScenarioWithAlternatives
} from "../../src/lib/inputs/scenario/link.js";
import {omitResult} from "../../src/lib/inputs/scenario/saved-result.js";
import {completeScenario} from "../../src/lib/inputs/scenario/scenario.js";
import {listRegionsAcrossEnvironments} from "../../src/lib/model/placement/placement.js";
import {plan} from "../../src/lib/model/plan/plan.js";
import {prepareScenario} from "../../src/lib/model/plan/prepare.js";
import {openSavedPlan} from "../../src/lib/model/plan/saved-counts.js";
import {getCatalog} from "../sizing-properties/fleets.js";
import {commandLine} from "../support/cli-files.js";
import {catalog} from "../support/library.js";
import {inCities, locate} from "../support/places.js";
import {reopenPlanJson} from "../support/plan-json.js";
import {readLines, readRecords} from "../support/released.js";
import {expectedApproval} from "../support/released-approval.js";
import {openParsed, SAVED_ON, withRecord} from "../support/saved-plans.js";
import {sampleCases} from "../support/tries.js";

/** A region's name, management clusters, hub and workload clusters. */
type Region = readonly [string, number, string, number];

interface Saved {
  readonly flags: string;
  readonly regions: readonly Region[];
  readonly link: string;
  readonly file: object;
  readonly scenario?: object;
  readonly approved?: object;
  readonly approvedRegions?: readonly Region[];
  readonly locked?: object;
  readonly lockedRegions?: readonly Region[];
}

const TODAY = "2027-01-04";
const files = {read: (file: string) => readFileSync(`test/fixtures/${file}`, "utf8"), today: TODAY};
const readPlans = (release: string, kind = "saved"): Saved[] => readRecords(`${kind}-${release}`);
const plans = sampleCases(readPlans("0.10.0"));

/** Flags alone describe a new plan. These ones restore the placement and the limit on Machines of release 0.10.0. */
const FORMER_FLAGS = "--placement balanced --set tested/machine=20000";

/** Also restores that release's sizing for today's fleet, unless the flags ask for the first order. */
const withFormerFlags = (flags: string): string =>
  `${flags} ${FORMER_FLAGS}${flags.includes("--sized-for") ? "" : " --sized-for today"}`;

// These anchors turn the world inside out: the slowest route becomes the fastest.
const {catalog: reversed} = await loadCatalog((file) =>
  file === "layouts/anchor-rtts.csv"
    ? readDataFile(file).replace(/^([^,]+\/[^,]+),([\d.]+)/gm, (_, id, ms) => `${id},${Math.max(1, 400 - ms)}`)
    : readDataFile(file)
);
const reverse = memoize((priced: Catalog) => withPriceBooks(reversed, listLoadedPriceBooks(priced)));

function listRegions(parsed: ScenarioWithAlternatives, today = TODAY, priced = getCatalog(parsed.input)): Region[] {
  const {catalog: dated} = prepareScenario(parsed.input, priced, today);
  const opened = openSavedPlan(locate(parsed.input), dated);
  return listRegionsAcrossEnvironments(plan(opened, dated).management).map((region) => [
    region.name,
    region.managementClusters,
    region.managedFrom,
    region.workloadClusters
  ]);
}

const parse = (file: object) => parseScenarioFile(JSON.stringify(file), catalog);
const toLink = (input: ScenarioInput) => parseScenarioQuery(formatScenarioQuery(input, catalog), catalog);

/** Opens the `scenario` of plan JSON on its own. It has no record, so the user enters the count that was built. */
function listUnrecordedRegions(scenario: object, built: readonly Region[]): Region[] {
  const count = (regions: readonly Region[]) => sum(regions, ([, managementClusters]) => managementClusters);
  const opened = listRegions(parse(scenario));
  return count(opened) === count(built)
    ? opened
    : listRegions(parse({...scenario, minManagementClusters: count(built)}));
}

describe("a plan from release 0.10.0", () => {
  test.each(plans)("keeps its hubs and assignments: $flags", ({link, file, regions}) => {
    const linked = parseScenarioQuery(link, catalog);
    expect(listRegions(linked)).toEqual(regions);
    expect(listRegions(linked, TODAY, reverse(getCatalog(linked.input)))).toEqual(regions);
    expect(listRegions(toLink(locate(openParsed(linked))))).toEqual(regions);
    expect(listRegions(parse(file), "2028-01-04")).toEqual(regions);
    expect(listRegions(parse({...file, currency: {CHF: 0.85}}))).toEqual(regions);
  });

  test.each(plans)("keeps them as the scenario of a plan: $flags", ({scenario = {}, regions}) => {
    expect(listUnrecordedRegions(scenario, regions)).toEqual(regions);
  });

  test.each(plans)("keeps them in an approval or a lock: $flags", (saved) => {
    const parsed = parse(saved.approved ?? saved.locked ?? {});
    for (const today of [TODAY, "2028-01-04"])
      expect(listRegions(parsed, today)).toEqual(saved.approvedRegions ?? saved.lockedRegions);
  });

  test.each(plans)("keeps them with its flags and the former placement and limit: $flags", async ({flags, regions}) => {
    const {output} = await commandLine(`plan ${withFormerFlags(flags)} --format json`, {}, files);
    const kept: readonly {name: string; managementClusters: number; managedFrom: string}[] =
      listRegionsAcrossEnvironments(reopenPlanJson(output).management);
    expect(kept.map(({name, managementClusters, managedFrom}) => [name, managementClusters, managedFrom])).toEqual(
      regions.map((region) => region.slice(0, 3))
    );
  });

  test("is offered the nearest hubs, with the clusters to migrate", () => {
    // It manages Switzerland's 20 clusters from Australia.
    const input = openParsed(parse(plans[0]?.file ?? {}));
    const [offer, ...others] = runSteps(listPlacementOffers(createFleet(input, getCatalog(input), TODAY)));
    expect(others).toEqual([]);
    expect(offer?.note).toMatch(/\b20 (workload )?clusters/);
    expect(plan({...input, ...offer?.changes}, getCatalog(input)).management.regions[2]).toMatchObject({
      name: "switzerlandnorth",
      managedFrom: "westeurope"
    });
  });
});

const laterPlans = ["0.11.0", "0.12.0", "1.0.0"].flatMap((release) =>
  sampleCases(readPlans(release)).map((saved) => ({release, ...saved}))
);

describe.each(laterPlans)("a plan from release $release: $flags", (saved) => {
  test("keeps its hubs and assignments as a link, a file or a plan's scenario", () => {
    const stored = [parseScenarioQuery(saved.link, catalog), parse(saved.file)];
    for (const parsed of stored) expect(listRegions(parsed)).toEqual(saved.regions);
    expect(listUnrecordedRegions(saved.scenario ?? {}, saved.regions)).toEqual(saved.regions);
    expect(listRegions(parse(saved.file), "2028-01-04")).toEqual(saved.regions);
  });

  test("keeps them in an approval", () => {
    for (const today of [TODAY, "2028-01-04"])
      expect(listRegions(parse(saved.approved ?? {}), today)).toEqual(saved.approvedRegions);
  });
});

describe("a plan from release 1.0.0", () => {
  const reapproved = readPlans("1.0.0", "reapproved");

  test.each(reapproved)("keeps its hubs after a second approval: $flags", ({link, file, regions}) => {
    for (const parsed of [parseScenarioQuery(link, catalog), parse(file)])
      for (const today of ["2027-07-09", "2028-07-09"]) expect(listRegions(parsed, today)).toEqual(regions);
  });

  const approvals = [...readPlans("1.0.0").map(({flags, approved = {}}) => ({flags, file: approved})), ...reapproved];

  test.each(approvals)("keeps its approval as a file and as a link: $flags", ({file}) => {
    const {approved} = file as ScenarioInput;
    expect(approved?.date).toMatch(/^2027-/);
    for (const {input} of [parse(file), toLink(parse(file).input)])
      expect(input.approved).toEqual(expectedApproval(file as ScenarioInput));
  });

  test.each(readPlans("1.0.0"))("keeps its settings as a link and as a file: $flags", ({link, file, scenario = {}}) => {
    // The scenario of a plan has no start month.
    const read = ({input}: ScenarioWithAlternatives) =>
      completeScenario({...omitResult(input), start: "auto"}, catalog);
    const expected = read(parse(scenario));
    for (const parsed of [parseScenarioQuery(link, catalog), parse(file)]) expect(read(parsed)).toEqual(expected);
  });
});

describe.each(laterPlans.filter(({release, flags}) => release !== "0.11.0" && flags.startsWith("fleets/")))(
  "an imported plan from release $release: $flags",
  (saved) => {
    test.each([TODAY, "2028-01-04"])("keeps its hubs and assignments after a reimport on %s", async (today) => {
      const list = files.read(saved.flags.split(" ")[0] ?? "");
      const stored = [
        ["--scenario", saved.file, saved.regions],
        ["--approved", saved.approved, saved.approvedRegions]
      ] as const;

      for (const [flag, file, regions = []] of stored) {
        const texts = {"list.csv": list, "plan.json": JSON.stringify(file)};
        const {output} = await commandLine(`plan list.csv ${flag} plan.json --format json`, texts, {today});
        expect(JSON.parse(output).regions, flag).toMatchObject(
          regions.map(([name, managementClusters, managedFrom]) => ({name, managementClusters, managedFrom}))
        );
      }
    });
  }
);

describe.each(["0.12.0", "1.0.0"])("plan JSON from release %s", (release) => {
  test.each([...readLines(`plans-${release}`).entries()])(
    "opens with its fleet and its counts: file %i",
    async (_, text) => {
      const stored = JSON.parse(text);
      const {clusters, managementClusters, servers} = stored.summary;
      const regions: readonly {name: string; managementClusters: number}[] =
        stored.regions ?? stored.management.regions;

      for (const flag of ["--scenario", "--approved"]) {
        const {output} = await commandLine(
          `plan ${flag} plan.json --format json`,
          {"plan.json": text},
          {today: stored.date}
        );
        expect(JSON.parse(output), flag).toMatchObject({
          // A proposal chooses its servers again, and an approval keeps them.
          summary: {managementClusters, ...(clusters && {clusters}), ...(flag === "--approved" && {servers})},
          scenario: {clusters: stored.scenario.clusters, machines: stored.scenario.machines},
          regions: regions.map(({name, managementClusters}) => ({name, managementClusters}))
        });
      }
    }
  );
});

describe("a plan from this release", () => {
  const fleet: ScenarioInput = {
    clusters: 300,
    survive: "region",
    ...inCities({Frankfurt: 0.4, Chicago: 0.2, Singapore: 0.1, Tokyo: 0.1, Dallas: 0.1, Sydney: 0.1})
  };
  const priced = getCatalog(fleet);
  const regions = listRegions({input: fleet, alternatives: []} as never, SAVED_ON);

  test("follows changed anchors until it is saved", () => {
    expect(listRegions(toLink(fleet), SAVED_ON, reverse(priced))).not.toEqual(regions);
  });

  test.each([
    ["saved", () => withRecord(fleet)],
    ["approved", () => ({...fleet, ...approvePlan(forecastGrowth(fleet, priced, SAVED_ON))})]
  ])("keeps its hubs and assignments under other anchors once it is %s", (_, keep) => {
    expect(listRegions(toLink(keep()), SAVED_ON, reverse(priced))).toEqual(regions);
  });

  test("keeps its locations if the gazetteer changes", async () => {
    const texts = {"plan.json": JSON.stringify({schema: "headroom.scenario/2", version: 18, ...withRecord(fleet)})};
    const run = async (files = {}) =>
      (await commandLine("plan --scenario plan.json --format json", texts, files)).output;
    expect(await run({loadPlaces: () => []})).toBe(await run());
  });
});

describe("a configuration folder from release 0.10.0", () => {
  const toFolder = ({link}: Saved) =>
    new Map([["up.sh", `# Generated by Headroom for a fleet: configuration${link}\n`]]);

  /** Generates a folder again from plain flags, and returns its new files. */
  async function regenerate(flags: string, before: ReadonlyMap<string, string>): Promise<Map<string, string>> {
    const after = new Map<string, string>();
    await commandLine(
      `config ${flags} --out folder --force`,
      {},
      {
        ...files,
        listFiles: (path) => (path === "folder" ? [...before.keys()] : undefined),
        readFolder: () => before,
        write: (_, written) => void written.map(({path, text}) => after.set(path, text))
      }
    );
    return after;
  }

  const listHubs = (folder: ReadonlyMap<string, string>) => folder.get("README.md")?.match(/^\| mc\d+.*/gm);

  test.each(plans)("moves no cluster when it is generated from the same flags: $flags", async (saved) => {
    const once = await regenerate(saved.flags, toFolder(saved));
    const balanced = await regenerate(withFormerFlags(saved.flags), new Map());
    expect(listHubs(once)?.length).toBeGreaterThan(0);
    // The same flags now size for a larger fleet, so only the hubs and their regions are compared.
    const listAssignments = (folder: typeof once) => listHubs(folder)?.map((row) => row.split("|", 4));
    expect(listAssignments(once)).toEqual(listAssignments(balanced));
    expect(listHubs(await regenerate(saved.flags, once))).toEqual(listHubs(once));
  });

  test("keeps two management clusters in one region after a limit has risen, unless told otherwise", async () => {
    const saved = readPlans("0.11.0").find(({flags}) => flags.includes("--platform flux")) as Saved;
    const readCount = (folder: ReadonlyMap<string, string>) => {
      const [query = ""] = /(?<=configuration)\?\S+/.exec(folder.get("up.sh") ?? "") ?? [];
      return listRegions(parseScenarioQuery(query, catalog))[0]?.[1];
    };
    const once = await regenerate(saved.flags, toFolder(saved));
    expect(readCount(once)).toBe(2);
    expect(readCount(await regenerate(saved.flags, once))).toBe(2);
    expect(readCount(await regenerate(`${saved.flags} --management-clusters 1`, once))).toBe(1);
  });

  test("gets the nearest hubs on request", async () => {
    const saved = plans[0] as Saved;
    const folder = await regenerate(`${saved.flags} --placement nearest`, toFolder(saved));
    expect(folder.get("README.md")).toContain("westeurope and switzerlandnorth");
  });
});

describe("an approved plan that was placed by load", () => {
  const list = (frankfurt: number, dallas: number, singapore: number) =>
    `name,region,clusters,control plane,workers
a,Frankfurt,${frankfurt},3,20
b,London,40,3,12
c,Chicago,90,3,20
d,Dallas,${dallas},3,8
e,Singapore,${singapore},3,10
f,Tokyo,25,3,6`;
  const flags = "--provider vsphere --layout regional --sized-for first-order --format json";
  const run = async (line: string, texts: Record<string, string>) =>
    (await commandLine(`plan ${flags} ${line}`, texts, {today: TODAY})).output;
  const listHubs = (json: string): string[] =>
    JSON.parse(json).regions.map(({managedFrom}: {managedFrom: string}) => managedFrom);

  test("keeps each region at its hub when a changed list is imported", async () => {
    const line = "--classes list.csv --management-regions 3";
    const approved = await run(`${line} --placement balanced`, {"list.csv": list(60, 30, 50)});
    const texts = {"list.csv": list(70, 36, 44), "approved.json": approved};
    expect(listHubs(await run(`${line} --placement balanced`, texts))).not.toEqual(listHubs(approved));
    expect(listHubs(await run(`${line} --approved approved.json`, texts))).toEqual(listHubs(approved));
  });

  test("keeps a chosen count that several environments share", async () => {
    const line = "--clusters 300 --regions a,b,c,d,e,f --environments production:0.7,test:0.3 --management-clusters 5";
    const approved = await run(line, {});
    const {summary} = JSON.parse(await run(`${line} --approved approved.json`, {"approved.json": approved}));
    expect(JSON.parse(approved).summary.managementClusters).toBe(5);
    expect(summary.managementClusters).toBe(5);
  });
});
