// Tests how a cluster list becomes the rows of the fleet table, on the site and on the command line.

import {range} from "d3-array";
import {describe, expect, test} from "vitest";
import {HYPERSHIFT_STEPS} from "../../src/importers/fleet/grouping.js";
import {importScenarioFieldFromFile} from "../../src/importers/lists.js";
import type {Scenario, ScenarioInput} from "../../src/lib/inputs/scenario/fields.js";
import {parseScenarioFile} from "../../src/lib/inputs/scenario/file.js";
import {countClusters} from "../../src/lib/inputs/scenario/fleet/profiles.js";
import {sumGrowth, toRows} from "../../src/lib/inputs/scenario/fleet/rows.js";
import {omitResult} from "../../src/lib/inputs/scenario/saved-result.js";
import {completeScenario} from "../../src/lib/inputs/scenario/scenario.js";
import {formatFleetCsv} from "../../src/lib/outputs/tables/fleet.js";
import {planScenario} from "../sizing-properties/fleets.js";
import {commandLine} from "../support/cli-files.js";
import {fleetOf, insurer, readFleetList} from "../support/fleet-tables.js";
import {catalog, operations} from "../support/library.js";

const list = readFleetList("insurer-180");
const preview = (text: string, scenario: ScenarioInput = {provider: "vsphere"}, columns = {}) =>
  importScenarioFieldFromFile("classes", {text, notes: []}, operations, {scenario, columns});
const listNames = ({classes = []}: ScenarioInput) => [...new Set(classes.map(({name}) => name))];

describe("the preview", () => {
  test("proposes Site and Environment, and gives one row for each pair", () => {
    expect(preview(list).input).toEqual({classes: insurer.classes, regions: insurer.regions, regionProviders: []});
  });

  test("names rows by size without a group", () => {
    const {input} = preview(list, undefined, {Environment: "ignore"});
    expect(listNames(input)).toEqual([
      "1-4 workers",
      "1-4 workers (control plane of 3)",
      "5-10 workers",
      "11-30 workers",
      "31-100 workers"
    ]);
    expect(completeScenario(input, catalog)).toMatchObject({clusters: 180, machines: 1_973});
  });

  test("splits a group at HyperShift's sizes", () => {
    const {input} = preview("name,group,workers\na,web,4\nb,web,10\nc,web,11", {hostedControlPlanes: "hypershift"});
    expect(listNames(input)).toEqual(["web", "web (11-100 workers)"]);
    expect(HYPERSHIFT_STEPS).toEqual(catalog.hostedFlavours.flatMap(({workersTo}) => workersTo ?? []));
  });

  test.each([100, 130])("keeps 100 of %i groups, and says if it merged any", (count) => {
    const {input, notes} = preview(
      ["name,clusters,masters,workers", ...range(1, count + 1).map((n) => `team-${n},1,3,${n}`)].join("\n")
    );
    expect(input.classes).toHaveLength(100);
    expect(completeScenario(input, catalog).machines).toBe(3 * count + (count * (count + 1)) / 2);
    expect(notes.some((note) => note.includes('into "Other"'))).toBe(count > 100);
  });
});

test("a reimport finds its columns under any heading, keeps growth and lists the changed rows", () => {
  const scenario = {...insurer, regions: insurer.regions?.toReversed() ?? [], profileGrowth: ["Production@Warsaw:40%"]};
  const {input, notes} = preview(readFleetList("insurer-210").replace("Site,Environment", "Ort,Zweck"), scenario);
  expect(planScenario(input).management.regions.map(({workloadClusters}) => workloadClusters)).toEqual([88, 122]);
  expect(input.profileGrowth).toEqual(scenario.profileGrowth);
  expect(notes).toContainEqual(expect.stringMatching(/^changed Production in Warsaw: \d+ → \d+ clusters/));
});

describe("the command line", () => {
  async function planList(text: string, ...flags: string[]): Promise<Scenario> {
    const {output} = await commandLine(["plan", "--classes", "list.csv", "--format", "scenario", ...flags], {
      "list.csv": text
    });
    return completeScenario(omitResult(parseScenarioFile(output, catalog).input), catalog);
  }

  test("scales the regions that --region-clusters lists", async () => {
    const scenario = await planList(
      list,
      "--columns",
      "Site=region,Environment=group",
      "--region-clusters",
      "Warsaw:128"
    );
    expect(scenario).toMatchObject({clusters: 244, machines: 2_553, environments: [], classes: {length: 6}});
  });

  // Release 0.9.0 gave that profile 40 clusters.
  test("keeps the names of an earlier release if a flag refers to one", async () => {
    const scenario = await planList(
      list,
      "--columns",
      "Site=region",
      "--profile-growth",
      "like fra-search-prod-003:100"
    );
    const rows = toRows(scenario).filter(({growth}) => growth);
    expect([countClusters(rows), sumGrowth(rows), scenario.machines]).toEqual([40, {target: 100}, 1_973]);
  });

  test.each<ScenarioInput>([
    {...insurer, profileGrowth: ["Production@Frankfurt:1500", "Staging@Frankfurt:-5%", "Production@Warsaw:none"]},
    fleetOf("shared:8:0:17.125:2.5:40", "=web:3:3:0@eu", "total:12:1:4@us"),
    {...fleetOf("web:30:3:5@dc", "web:20:3:5@us-east-1"), regionProviders: ["us-east-1:aws"]}
  ])("imports exported table %# to the same fleet", async (input) => {
    const scenario = completeScenario(input, catalog);
    const {classes, regions, profileGrowth, regionProviders} = scenario;
    expect(await planList(formatFleetCsv(scenario))).toMatchObject({classes, regions, profileGrowth, regionProviders});
  });

  const fleets: ScenarioInput[] = [{clusters: 240, machines: 2_400}, fleetOf("web:30:3:5", "db:9:3:4"), insurer];
  test.each<ScenarioInput>([
    {provider: "vsphere", growthPercent: 40},
    {provider: "metal3", growthPercent: -5},
    {provider: "aws", growthPercent: 0},
    {provider: "openstack", to: 1_600, targetDate: "2028-12-01"},
    {mode: "linear", clustersNumber: 30, per: "quarter", growthEvents: ["2027-09:150"]},
    {
      mode: "milestones",
      milestones: [
        {date: "2028-01-01", clusters: 300},
        {date: "2029-01-01", clusters: 1_400, machines: 20_000}
      ]
    }
  ])("carries %j through an exported table", async (settings) => {
    for (const fleet of fleets)
      expect(await planList(formatFleetCsv(completeScenario({...fleet, ...settings}, catalog)))).toMatchObject(
        settings
      );
  });
});

test("plan JSON gives each region's share and machines, and reopens as the same table", async () => {
  const {output} = await commandLine("plan --scenario fleet.json --format json", {
    "fleet.json": JSON.stringify(insurer)
  });
  expect(JSON.parse(output).scenario).toMatchObject({
    regions: [{share: 116 / 180}, {share: 64 / 180}],
    regionMachines: {Frankfurt: 1_393, Warsaw: 580}
  });

  const {classes, regions, regionMachines} = parseScenarioFile(output).input;
  expect({classes, regions, regionMachines}).toEqual({classes: insurer.classes, regions: insurer.regions});
});
