// Saves a plan, and opens it with other rules and prices.

import {describe, expect, test} from "vitest";
import {forecastGrowth} from "../../../../src/lib/analyses/growth/forecast.js";
import {listPoolRows} from "../../../../src/lib/analyses/hardware/pool-rows.js";
import {describeTcoChange, findHardwareChanges} from "../../../../src/lib/analyses/saved/changes.js";
import {recordResult} from "../../../../src/lib/analyses/saved/record.js";
import type {Catalog} from "../../../../src/lib/inputs/catalog/tables.js";
import type {ScenarioInput} from "../../../../src/lib/inputs/scenario/fields.js";
import {formatScenarioFile, parseScenarioFile} from "../../../../src/lib/inputs/scenario/file.js";
import {formatScenarioQuery, parseScenarioQuery} from "../../../../src/lib/inputs/scenario/link.js";
import {attachResult, findResult, type UnsealedResult} from "../../../../src/lib/inputs/scenario/saved-result.js";
import {type BomPlan, planBom} from "../../../../src/lib/model/plan/bom-plan.js";
import {getCounts, keepClusters} from "../../../../src/lib/model/plan/saved-counts.js";
import {onprem} from "../../../support/priced.js";

const fleet: ScenarioInput = {
  clusters: 1_200,
  machines: 24_000,
  provider: "vsphere",
  hosts: "new",
  start: "2027-02-01",
  sizedFor: "first-order"
};

function record(input: ScenarioInput): UnsealedResult {
  const {bomPlan, money} = forecastGrowth(input, onprem, "2027-01-12");
  return recordResult(bomPlan, money?.tco) ?? {};
}

const result = record(fleet);
const link = formatScenarioQuery(attachResult(fleet, result, onprem), onprem);
const file = formatScenarioFile(fleet, result);

/** Returns the tables of a later release, with another ladder, tripled SSD prices, and a limit on Machines. */
function release(machines: number): Catalog {
  const change = <Row extends {id: string}>(rows: readonly Row[], id: string, cells: Partial<Row>): Row[] => {
    expect(rows.map((row) => row.id)).toContain(id);
    return rows.map((row) => (row.id === id ? {...row, ...cells} : row));
  };
  const book = onprem.prices ?? expect.fail("The catalog has no prices.");
  return {
    ...onprem,
    rules: change(onprem.rules, "ladder-memory-ratio", {value: 10}),
    largestRuns: change(onprem.largestRuns, "machine-v1.15", {objects: machines}),
    prices: {...book, host: change(book.host, "onprem/parts/usd-per-tb", {likely: 2_500, high: 3_000})}
  };
}

function open(query: string, catalog: Catalog): BomPlan {
  const {input} = parseScenarioQuery(query, catalog);
  return planBom(keepClusters(input, findResult(input, catalog), catalog), catalog);
}

const describeHardware = ({ordered}: BomPlan, catalog: Catalog) => ({
  pools: listPoolRows(ordered, catalog).map(({id, hardware}) => ({id, ...hardware})),
  servers: ordered.cost?.hosts.map(({server, hosts}) => [server, hosts.plan])
});

describe("a newly saved plan", () => {
  // The first order is for 1,440 clusters with 28,800 machines.
  test.each([
    [40_000, 1],
    [20_000, 2],
    [13_000, 3]
  ])("keeps its two management clusters if a limit of %i machines calls for %i", (machines, needed) => {
    const catalog = release(machines);
    expect(planBom({...fleet, lookahead: "first-period"}, catalog).ordered.management.clusters).toBe(needed);
    expect(open(link, catalog).ordered.management.clusters).toBe(2);
  });

  test("keeps its count even if today's fleet then exceeds a limit", () => {
    const {ordered} = open(link, release(10_000));
    expect(ordered.management.clusters).toBe(2);
    expect(ordered.limits.find(({id}) => id === "objects-per-type")?.status).toBe("over");
  });

  test("names the hardware and the TCO that differ, and can restore that hardware", () => {
    const catalog = release(40_000);
    const opened = open(link, catalog);
    const changes = findHardwareChanges(result, opened, catalog);
    const saved = describeHardware(planBom(fleet, onprem), onprem);

    expect(describeHardware(opened, catalog)).not.toEqual(saved);
    expect(changes?.sentences.join(" ")).toMatch(
      /Saved with Platform workers on \d+ nodes of 8 vCPU and 32 GiB; this release/
    );
    expect(describeHardware(planBom({...fleet, ...changes?.lock}, catalog), catalog)).toEqual(saved);

    const tco = forecastGrowth(opened.inputs, catalog, "2027-01-12").money?.tco;
    expect(describeTcoChange(result, tco, fleet, catalog)).toContain(`$${result.tco?.toLocaleString("en-US")};`);
  });

  test("is the same as an unsaved plan while nothing has changed, also a year later", () => {
    const opened = open(link, onprem);
    expect(opened.inputs.saved).toBeNull();
    expect(findHardwareChanges(result, opened, onprem)).toBeUndefined();
    expect(Math.round(forecastGrowth(opened.inputs, onprem, "2028-01-12").money?.tco ?? 0)).toBe(result.tco);
  });

  test("keeps a saved count as a minimum, in a link that is copied again and through a drag", () => {
    const catalog = release(40_000);
    const {inputs} = open(link, catalog);
    expect(open(formatScenarioQuery(inputs, catalog), catalog).ordered.management.clusters).toBe(2);
    expect(planBom({...inputs, name: "Renamed"}, catalog).ordered.management.clusters).toBe(2);
    expect(planBom({...inputs, clusters: 1_201}, catalog).ordered.management.clusters).toBe(2);
    expect(inputs).toMatchObject({minManagementClusters: 2, managementClusters: "auto", saved: null});
  });

  test("keeps the count of each environment", () => {
    const environments = [
      {name: "production", share: 0.7},
      {name: "test", share: 0.3}
    ];
    const counts = {production: 1, test: 3};
    expect(getCounts(planBom(keepClusters({clusters: 300, environments}, {counts}, onprem), onprem).ordered)).toEqual(
      counts
    );
  });
});

describe("the recorded result", () => {
  test("survives a new name, page options, tracking parameters and reformatting", () => {
    const reordered = JSON.stringify(Object.fromEntries(Object.entries(JSON.parse(file)).reverse()));
    expect(parseScenarioQuery(`${link}&name=Bank&w.nodes=5&utm_source=mail`, onprem).input.saved).toMatchObject(result);
    expect(parseScenarioFile(reordered, onprem).input.saved).toMatchObject(result);
  });

  test("is dropped by an edit, which keeps the start month", () => {
    const edited = {...fleet, clusters: 1_300};
    expect(parseScenarioFile(file.replace("1200", "1300"), onprem).input).toEqual(edited);
    expect(parseScenarioQuery(link.replace("1200", "1300"), onprem).input).not.toHaveProperty("saved");
  });

  test.each(["", "%00", "AAAA", link.split("saved=")[1]?.slice(0, -9)])(
    "is reported as unreadable in a link as %j",
    (text) => {
      const {input, problems, lostRecord} = parseScenarioQuery(link.replace(/saved=.*/, `saved=${text}`), onprem);
      expect(problems).toEqual([]);
      expect(lostRecord).toEqual({});
      expect(input).toMatchObject({clusters: 1_200, start: "2027-02-01"});
      expect(input).not.toHaveProperty("saved");
    }
  );

  test.each([null, 7, "text", [], {}, {...JSON.parse(file).saved, counts: {"": 9}}])(
    "is ignored in a file as %j",
    (saved) => {
      expect(parseScenarioFile(JSON.stringify({...JSON.parse(file), saved}), onprem).input).toEqual(fleet);
    }
  );

  test("cannot lock invalid hardware, or change other settings", () => {
    const opened = planBom(fleet, onprem);
    expect(findHardwareChanges({hardware: {pools: ["nonsense"]}}, opened, onprem)).toBeUndefined();
    const changes = findHardwareChanges({hardware: {pools: ["platform=9:16x64"], clusters: 5}}, opened, onprem);
    expect(changes?.lock).toEqual({pools: ["platform=9:16x64"]});
  });
});
