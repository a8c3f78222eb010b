import {sum} from "d3";
import {describe, expect, test} from "vitest";
import {loadBuiltInHealthCheckTables} from "../../../src/data/tables.js";
import {listDiskRequirements} from "../../../src/lib/analyses/bom/disk-targets.js";
import {listNetworkRows} from "../../../src/lib/analyses/bom/network.js";
import {listStorageRows} from "../../../src/lib/analyses/bom/storage.js";
import {forecastGrowth} from "../../../src/lib/analyses/growth/forecast.js";
import type {ScenarioInput} from "../../../src/lib/inputs/scenario/fields.js";
import {buildStorageTable} from "../../../src/lib/outputs/tables/storage.js";
import {describeDiskAcceptanceTest} from "../../../src/operations/health-check/disk-acceptance.js";
import {commandOutput} from "../../support/cli-files.js";
import {reference} from "../../support/library.js";
import {readTableCsv} from "../../support/tables.js";
import {xlOnNkp} from "../../support/xl.js";
import {catalogForScenario} from "../analyses/bom/plans.js";

function exportStorage(changes: ScenarioInput = {}) {
  const input = {...xlOnNkp, ...changes};
  const catalog = catalogForScenario(input);
  const forecast = forecastGrowth({...input, sizedFor: "today"}, catalog, "2027-01-01");
  const {fioOptions} = loadBuiltInHealthCheckTables(catalog);
  const table = buildStorageTable(forecast, {
    describeTest: (dated, line) => describeDiskAcceptanceTest(dated, fioOptions, line),
    userDisk: {latencyMs: 8, measurements: reference.etcdDiskLatency}
  });
  return {planned: forecast.plan, catalog, rows: readTableCsv(table)};
}

describe("the storage CSV", () => {
  test.each<ScenarioInput>([{}, {provider: "aws"}, {provider: "metal3"}, {etcdNodes: "shared"}])(
    "requires each IOPS target of only the disks that need it, for %o",
    (changes) => {
      const {planned, catalog, rows} = exportStorage(changes);
      const required = listDiskRequirements(planned).filter(({line}) => line.iops);
      expect(required.length).toBeGreaterThan(2);

      for (const {line} of required)
        expect(
          sum(rows, (row) => (Number(row["Min. write IOPS per volume"]) === line.iops ? Number(row.Volumes) : 0))
        ).toBe(sum(required, (other) => (other.line.iops === line.iops ? other.count : 0)));
      expect(sum(rows, (row) => Number(row["Total before storage replication (GiB)"]))).toBe(
        sum(listStorageRows(planned, catalog), ({diskGiB}) => diskGiB)
      );
    }
  );

  test("has both verdicts on an 8 ms disk and the fio test, on etcd's rows only", () => {
    const {rows} = exportStorage();
    const judged = rows.filter((row) => row["Your disk vs. requirement"]);

    // NKP runs etcd on the control plane, even if the BOM has dedicated nodes.
    expect(new Set(judged.map((row) => row.Tier))).toEqual(
      new Set(["Control plane", "Dedicated etcd", "Fleet cluster control plane"])
    );
    // etcd's documentation requires 10 ms. The guide recommends 5,000 IOPS and 5 ms from the Large tier on.
    expect(judged.find(({Tier}) => Tier === "Dedicated etcd")).toMatchObject({
      "Max. p99 write latency (ms)": "10",
      "NKP guide min. IOPS": "5000",
      "NKP guide max. p99 latency (ms)": "5",
      "Your disk vs. requirement": expect.stringContaining("meets"),
      "Your disk vs. NKP guide": expect.stringContaining("misses"),
      "Acceptance test (never on a disk that etcd is using)": expect.stringMatching(/^fio [^\n\\]+ && fio [^\n\\]+$/),
      "Pass criteria": expect.stringContaining("≤ 10,000,000")
    });
  });

  test("judges the disk of --etcd-disk-ms", async () => {
    expect(await commandOutput("bom --clusters 300 --etcd-disk-ms 15 --table storage --format csv")).toContain(
      "Your 15 ms disk fails the 10 ms requirement."
    );
  });

  test("leaves the guide out for another platform", () => {
    const {rows} = exportStorage({platform: "cluster-api"});
    expect(rows.filter((row) => row["NKP guide min. IOPS"] || row["Your disk vs. NKP guide"])).toEqual([]);
  });
});

test.each([true, false])(
  "the links carry fleet controller traffic only with a fleet controller: %s",
  (fleetController) => {
    const {planned, catalog} = exportStorage({fleetController, layout: "regional"});
    expect(listNetworkRows(planned, catalog).some(({traffic}) => /fleet controller/i.test(traffic))).toBe(
      fleetController
    );
  }
);
