// Checks that saved plans keep the management clusters that they recorded, and that the others ask for their number.
// Each release planned the scenarios in test/released/counts.

import {sum} from "d3-array";
import {describe, expect, test} from "vitest";
import {readDataFile} from "../src/data/read-data.js";
import {memoize} from "../src/lib/common/engine/memoize.js";
import {listLoadedPriceBooks, withPriceBooks} from "../src/lib/inputs/catalog/catalog-prices.js";
import {loadCatalog} from "../src/lib/inputs/catalog/load.js";
import type {Catalog} from "../src/lib/inputs/catalog/tables.js";
import type {ScenarioInput} from "../src/lib/inputs/scenario/fields.js";
import {parseScenarioFile} from "../src/lib/inputs/scenario/file.js";
import type {ScenarioWithAlternatives} from "../src/lib/inputs/scenario/link.js";
import {formatScenarioQuery, parseScenarioQuery} from "../src/lib/inputs/scenario/link.js";
import {type Plan, plan} from "../src/lib/model/plan/plan.js";
import {prepareScenario} from "../src/lib/model/plan/prepare.js";
import {openSavedPlan} from "../src/lib/model/plan/saved-counts.js";
import {generateConfigFiles} from "../src/operations/config/files.js";
import {getCatalog, planScenario} from "./sizing-properties/fleets.js";
import {catalog} from "./support/library.js";
import {pricedContextFor} from "./support/priced-context.js";
import {readRecords} from "./support/released.js";
import {expectedApproval} from "./support/released-approval.js";
import {openParsed} from "./support/saved-plans.js";
import {sampleCases} from "./support/tries.js";

interface Release {
  readonly version: number;
}

interface Recorded {
  readonly file: ScenarioInput;
  /** The management clusters in each region. */
  readonly counts: readonly number[];
}

interface StoredPlan extends Pick<Plan, "management"> {
  readonly scenario: ScenarioInput;
  readonly firstOrder?: Pick<Plan, "management">;
}

const listCounts = (input: ScenarioInput): number[] =>
  planScenario(input).management.regions.map((region) => region.managementClusters);
const open = (contents: object): ScenarioInput => openParsed(parseScenarioFile(JSON.stringify(contents), catalog));
const openLink = (query: string): ScenarioInput => openParsed(parseScenarioQuery(query, catalog));

// These corrections change the count of about one large fleet in four.
const corrections: Readonly<Record<string, readonly [RegExp, string]>> = {
  "platform/components.csv": [/^(kubelet,.*?),2\.2,/m, "$1,3.2,"],
  "demand/constants.csv": [/^(heap-factor,.*?),2\.4,/m, "$1,2.6,"],
  "demand/largest-runs.csv": [/^(machine,.*?),26000,/m, "$1,30000,"]
};
const {catalog: corrected} = await loadCatalog((file) => {
  const correction = corrections[file];
  return correction ? readDataFile(file).replace(...correction) : readDataFile(file);
});
const correct = memoize((priced: Catalog) => withPriceBooks(corrected, listLoadedPriceBooks(priced)));

describe.each(["0.3.0", "0.4.0", "0.5.0", "0.6.0", "0.7.0", "0.8.0"])("a scenario from release %s", (release) => {
  const [{version}, ...plans] = readRecords(`counts/${release}`) as [Release, ...Recorded[]];
  const parse = ({file}: Recorded) =>
    parseScenarioFile(JSON.stringify({schema: "headroom.scenario/2", version, ...file}), catalog);
  const parseLink = ({file}: Recorded) =>
    parseScenarioQuery(formatScenarioQuery(file, catalog).replace(/&v=\d+$/, `&v=${version}`), catalog);

  test("is reported as having no record, and can be built", () => {
    for (const recorded of sampleCases(plans, 12)) {
      for (const parsed of [parse(recorded), parseLink(recorded)]) {
        expect(parsed.lostRecord).toEqual({isAbsent: true});
        expect(planScenario(openParsed(parsed)).evaluation.verdict, JSON.stringify(recorded.file)).not.toBe(
          "infeasible"
        );
      }
    }
  });

  test("gets its management clusters back once their number is entered", () => {
    const changed = plans.flatMap((recorded) => {
      const input = openParsed(parse(recorded));
      if (listCounts(input).join() === recorded.counts.join()) return [];

      // A total does not say how several environments shared it.
      const counts = listCounts({...input, managementClusters: sum(recorded.counts)});
      const isSame = input.environments ? sum(counts) === sum(recorded.counts) : `${counts}` === `${recorded.counts}`;
      return isSame ? [] : `${JSON.stringify(recorded.file)}: ${recorded.counts} → ${counts}`;
    });
    expect(plans.length).toBeGreaterThan(50);
    expect(changed).toEqual([]);
  });
});

describe("plan JSON from before 0.9.0", () => {
  const files = ["plan-1", "plan-2", "plans-0.4.0", "plans-0.8.0", "plans-divided"].flatMap((name) =>
    readRecords<StoredPlan>(name).map((file, index) => ({name, line: index + 1, file}))
  );
  const listHubs = ({regions, environments}: Plan["management"]) =>
    (environments ?? [{regions}]).map((part) =>
      part.regions.map((each) => [each.managementClusters, each.managedFrom])
    );

  test.each(files)("keeps its management clusters and hubs: $name, line $line", ({file}) => {
    const expected = listHubs((file.firstOrder ?? file).management);
    const opened = open(file);
    expect(listHubs(planScenario(opened).management)).toEqual(expected);
    expect(listHubs(planScenario(openLink(formatScenarioQuery(opened, catalog))).management)).toEqual(expected);

    const parsed = parseScenarioFile(JSON.stringify(file), corrected);
    const priced = correct(getCatalog(parsed.input));
    expect(listHubs(plan(openParsed(parsed, priced), priced).management)).toEqual(expected);
  });

  test("whose fleet was edited gets the count that the new fleet needs", () => {
    const [large] = readRecords<StoredPlan>("plans-divided").filter(({management}) => management.clusters > 4);
    const edited = {...large, scenario: {...large?.scenario, clusters: 40, machines: 400}};
    expect(parseScenarioFile(JSON.stringify(edited), catalog).lostRecord).toEqual({isAbsent: true});
    // One for each of its two environments.
    expect(planScenario(open(edited)).management.clusters).toBe(2);
  });
});

test("the setting that kept the count of 0.7.0 is accepted in a file and a link", () => {
  const file = {schema: "headroom.scenario/2", version: 15, clusters: 900, legacyCount: true};
  expect(parseScenarioFile(JSON.stringify(file), catalog)).toMatchObject({input: {clusters: 900}, lostRecord: {}});
  expect(parseScenarioQuery("?clusters=900&legacyCount=true&v=15", catalog).problems).toEqual([]);
});

interface Saved {
  readonly flags: string;
  /** The management clusters, workload clusters and machines of each region. */
  readonly regions: readonly number[][];
  readonly link: string;
  readonly file: object;
  readonly approved?: object;
}

describe("a plan from release 0.9.0", () => {
  const plans = readRecords<Saved>("saved-0.9.0");

  function listRegions(parsed: ScenarioWithAlternatives, today: string, priced = getCatalog(parsed.input)): number[][] {
    const {catalog: dated} = prepareScenario(parsed.input, priced, today);
    const {regions} = plan(openSavedPlan(parsed.input, dated), dated).management;
    return regions.map((region) => [region.managementClusters, region.workloadClusters, region.machines]);
  }

  /** Release 0.9.0 divided machines by share. They now follow their clusters, which moves less than one cluster's. */
  function expectRegions(actual: number[][], saved: readonly (readonly number[])[]): void {
    const count = (regions: typeof saved, column: number) => sum(regions, (region) => region[column]);
    expect(actual.map((region) => region.slice(0, 2))).toEqual(saved.map((region) => region.slice(0, 2)));
    expect(count(actual, 2)).toBe(count(saved, 2));
    for (const [index, [, , machines = 0]] of actual.entries())
      expect(Math.abs(machines - Number(saved[index]?.[2]))).toBeLessThan(count(saved, 2) / count(saved, 1));
  }

  test.each(plans)("keeps each region's fleet and management clusters: $flags", ({link, file, regions}) => {
    const linked = parseScenarioQuery(link, catalog);
    const copied = formatScenarioQuery(openParsed(linked), catalog);
    expect(linked.input.saved).toBeDefined();
    expectRegions(listRegions(linked, "2027-01-01"), regions);
    expectRegions(listRegions(linked, "2027-01-01", correct(getCatalog(linked.input))), regions);
    expectRegions(listRegions(parseScenarioQuery(copied, catalog), "2027-01-01"), regions);
    expectRegions(listRegions(parseScenarioFile(JSON.stringify(file), catalog), "2028-01-01"), regions);
  });

  test.each(plans)("keeps them after an edit of the file: $flags", ({file, regions}) => {
    // An edit keeps the count only as a minimum, and NKP's later limit of 1,200 clusters would raise one plan's.
    const edits = {
      currency: {CHF: 0.85},
      overrides: {...(file as ScenarioInput).overrides, "limit/nkp-clusters": 3_619}
    };
    const edited = parseScenarioFile(JSON.stringify({...file, ...edits}), catalog);
    expectRegions(listRegions(edited, "2027-01-01", correct(getCatalog(edited.input))), regions);
  });

  test.each(plans.filter(({approved}) => approved))("keeps them in an approval: $flags", ({approved, regions}) => {
    const parsed = parseScenarioFile(JSON.stringify(approved), catalog);
    expect(parsed.input.approved).toEqual(expectedApproval(approved as ScenarioInput));
    for (const today of ["2027-01-01", "2028-01-01"]) expectRegions(listRegions(parsed, today), regions);
  });
});

test("a plan from release 0.5.0 gets the controller memory limits for its fleet", () => {
  const input = open({schema: "headroom.scenario/2", version: 12, clusters: 900, provider: "vsphere"});
  const files = generateConfigFiles(pricedContextFor(input));
  const script = files.find(({path}) => path === "controllers/patch-controllers.sh")?.text ?? "";

  const limits = Array.from(script.matchAll(/"limits":\{"memory":"(\d+)Mi"/g), ([, mebibytes]) => Number(mebibytes));
  // The bootstrap controller had 2,176 MiB. Its older version needs 1.25 × (100 + 1.7 × 1,620) MiB, rounded up.
  expect(limits).toEqual([10_624, 5_760, 3_584, 4_096]);
  expect(files.map(({path}) => path)).toContain("management/priority-and-fairness.yaml");
});
