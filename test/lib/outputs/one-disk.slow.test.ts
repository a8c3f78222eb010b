import {sum} from "d3-array";
import * as fc from "fast-check";
import {describe, expect, test} from "vitest";
import {parse} from "yaml";
import {buildBom} from "../../../src/lib/analyses/bom/bom.js";
import {listDiskRequirements} from "../../../src/lib/analyses/bom/disk-targets.js";
import type {GrowthForecast} from "../../../src/lib/analyses/growth/forecast.js";
import {listPoolRows} from "../../../src/lib/analyses/hardware/pool-rows.js";
import type {ScenarioInput} from "../../../src/lib/inputs/scenario/fields.js";
import {buildPlanExcelFile} from "../../../src/lib/outputs/excel-files.js";
import {buildQuoteRequestRows} from "../../../src/lib/outputs/quote-request.js";
import {buildBomTable} from "../../../src/lib/outputs/tables/bom.js";
import {buildNetworkTable} from "../../../src/lib/outputs/tables/network.js";
import {buildStorageTable} from "../../../src/lib/outputs/tables/storage.js";
import {formatTableCsv} from "../../../src/lib/outputs/tables/table.js";
import {formatTableMarkdown} from "../../../src/lib/outputs/tables/text.js";
import {generateSizingOnlyConfigFiles} from "../../../src/operations/config/sizing-overlays.js";
import {forecast, today} from "../../sheet/plans.js";
import {readExcelFile} from "../../support/excel.js";
import {fleetContextFor} from "../../support/fleet-context.js";
import {readPurchaseCsv, readTableCsv} from "../../support/tables.js";
import {tries} from "../../support/tries.js";

const storageTable = (planned: GrowthForecast) =>
  buildStorageTable(planned, {describeTest: () => ({command: "", criteria: ""})});
const openExcelFile = async (planned: GrowthForecast) =>
  readExcelFile(await buildPlanExcelFile(planned.bomPlan, planned, ""));
const distinct = (sizes: readonly unknown[]) => [...new Set(sizes.map(Number).filter(Boolean))].sort((a, b) => a - b);

interface GeneratedPool {
  readonly rootDisk: {readonly sizeGiB: number};
  readonly dataDisk?: {readonly sizeGiB: number};
}

/** Returns the disk space of each pool in node-pools.yaml, by its role. */
function readGeneratedDisks({bomPlan, catalog}: GrowthForecast, input: ScenarioInput): [string, number][] {
  const context = {...fleetContextFor(input), catalog, bomPlan, plan: bomPlan.ordered};
  const file = generateSizingOnlyConfigFiles(context).find(({path}) => path === "values/node-pools.yaml");
  const pools: (GeneratedPool & {role: string})[] = Object.values(parse(file?.text ?? "").nodePools);
  return pools.map(({role, rootDisk, dataDisk}) => [role, rootDisk.sizeGiB + (dataDisk?.sizeGiB ?? 0)]);
}

describe("a disk", () => {
  const fleets = fc.record({
    clusters: fc.integer({min: 5, max: 900}),
    provider: fc.constantFrom("nutanix", "vsphere", "openstack"),
    platform: fc.constantFrom("nkp", "cluster-api", "rancher"),
    hosts: fc.constantFrom("existing", "new"),
    etcdNodes: fc.constantFrom("auto", "own"),
    centraliseMetrics: fc.boolean()
  });

  test("has one size on the pages, in the tables, in Excel and in the generated files", async () => {
    const check = async (settings: ScenarioInput) => {
      const input: ScenarioInput = {...settings, managementClusters: 1, horizon: 12};
      const planned = forecast(input);
      const {plan, catalog} = planned;
      const lines = buildBom(plan).lines.filter(({diskGiB}) => diskGiB > 0);
      const sizes = distinct(lines.map(({diskGiB}) => diskGiB));
      const sizeOf = (id: string) => lines.find((line) => line.id === id)?.diskGiB;
      expect(sizes.filter((size) => size % 10 !== 0 && !Number.isInteger(Math.log2(size)))).toEqual([]);

      for (const {id, diskGiB} of listPoolRows(plan, catalog)) if (diskGiB) expect(diskGiB, id).toBe(sizeOf(id));
      for (const {line, sizeGiB} of listDiskRequirements(plan)) expect(sizeGiB, line.id).toBe(sizeOf(line.id));

      const {BOM: [headings = [], ...cells] = []} = await openExcelFile(planned);
      expect({
        csv: distinct(readTableCsv(buildBomTable(planned, today)).map((row) => row["Disk each (GiB)"])),
        storage: distinct(readTableCsv(storageTable(planned)).map((row) => row["Size each (GiB)"])),
        excel: distinct(cells.map((row) => row[headings.indexOf("Disk each (GiB)")]))
      }).toEqual({csv: sizes, storage: sizes, excel: sizes});

      const reserved = readPurchaseCsv(planned).filter(({Item}) => Item === "Disk");
      if (input.hosts === "existing")
        expect(sum(reserved, ({Quantity}) => Number(Quantity))).toBe(
          sum(lines, (line) => line.quantity * line.diskGiB)
        );

      // A pool without a data disk has a boot disk, which a template may have to enlarge.
      for (const [role, sizeGiB] of readGeneratedDisks(planned, input)) {
        const line = plan.bill.find((candidate) => candidate.role === role);
        if (line?.storageGB.plan) expect(sizeGiB, role).toBe(sizeOf(line.id));
      }
    };
    await fc.assert(fc.asyncProperty(fleets, check), {numRuns: tries(60)});
  });

  test("of the fleet controller is in the generated files too", () => {
    const input: ScenarioInput = {clusters: 300, managementClusters: 2, fleetController: true};
    expect(readGeneratedDisks(forecast(input), input)).toEqual(
      expect.arrayContaining([
        ["fleet-control-plane", 100],
        ["fleet-workers", 100]
      ])
    );
  });
});

test("every export of a plan that cannot be built says so", async () => {
  async function listWarned(pools: string[]): Promise<boolean[]> {
    const planned = forecast({clusters: 700, observabilityNodes: "own", hosts: "new", horizon: 12, pools});
    const tables = [buildBomTable(planned, today), storageTable(planned), buildNetworkTable(planned)];
    const texts = [
      ...tables.flatMap((table) => [formatTableCsv(table), formatTableMarkdown(table)]),
      JSON.stringify(readPurchaseCsv(planned)[0]),
      JSON.stringify(buildQuoteRequestRows(planned)[0]),
      JSON.stringify(Object.values(await openExcelFile(planned))[0])
    ];
    return texts.map((text) => /plan cannot be built.*too small/i.test(text));
  }
  expect(await listWarned(["observability=20GiB"])).not.toContain(false);
  expect(await listWarned([])).not.toContain(true);
});

test("with chargeback rates, the purchase list has the BOM's VMs", () => {
  const planned = forecast({clusters: 150, prices: {"onprem/usd-per-vcpu-month": 10, "onprem/usd-per-gib-month": 3}});
  const vms = readPurchaseCsv(planned).filter(({Unit}) => Unit === "machines");
  expect(sum(vms, ({Quantity}) => Number(Quantity))).toBe(sum(planned.plan.bill, ({nodes}) => nodes.plan));
});
