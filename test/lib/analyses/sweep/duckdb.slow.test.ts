import {mkdtempSync, rmSync, writeFileSync} from "node:fs";
import {tmpdir} from "node:os";
import {join} from "node:path";
import {DuckDBInstance} from "@duckdb/node-api";
import {afterAll, beforeAll, describe, expect, test} from "vitest";
import {countSweepScenarios, getSweepScenario} from "../../../../src/lib/analyses/sweep/grid.js";
import {buildTestGrid, planSeparately, renderSweep} from "./grids.js";

const grid = buildTestGrid({clusters: "1..5000/log12", "regions-count": "1..3", priceBook: "onprem,aws,gcp,azure"});
const directory = mkdtempSync(join(tmpdir(), "headroom-duckdb-"));
const csv = join(directory, "sweep.csv");
const ndjson = join(directory, "sweep.ndjson");
const instance = await DuckDBInstance.create(":memory:");
const connection = await instance.connect();

beforeAll(() => {
  writeFileSync(csv, renderSweep(grid, "csv"));
  writeFileSync(ndjson, renderSweep(grid, "ndjson"));
});

afterAll(() => {
  connection.closeSync();
  instance.closeSync();
  rmSync(directory, {recursive: true});
});

async function query(sql: string): Promise<unknown[]> {
  const [row] = (await connection.runAndReadAll(sql)).getRowsJson();
  return row ?? [];
}

/** Plans each scenario separately and returns the total monthly cost in whole cents. */
function sumPlanCents(): bigint {
  return Array.from({length: countSweepScenarios(grid)}, (_, index) => {
    const month = planSeparately(getSweepScenario(grid, index)).cost?.month;
    return BigInt(Math.round((month?.plan ?? Number.NaN) * 100));
  }).reduce((sum, cents) => sum + cents, 0n);
}

const inCents = (decimal: unknown) => BigInt(String(decimal).replace(".", ""));

describe("sweep output in DuckDB", () => {
  test("loads from CSV with the right types, row count and total cost", async () => {
    const types = "types = {'usd_month': 'DECIMAL(18, 2)'}";
    const [sum, count, clusters] = await query(
      `SELECT sum(usd_month), count(*), max(clusters) FROM read_csv('${csv}', ${types})`
    );
    expect([Number(count), Number(clusters)]).toEqual([countSweepScenarios(grid), 5_000]);
    expect(inCents(sum)).toBe(sumPlanCents());
    expect(
      await query(`SELECT typeof(row), typeof(binding_utilisation), typeof(tier) FROM read_csv('${csv}') LIMIT 1`)
    ).toEqual(["BIGINT", "DOUBLE", "VARCHAR"]);
  });

  test("has the same rows and costs in NDJSON as in CSV", async () => {
    const [joined, different, sum] = await query(`
    SELECT count(*), count(*) FILTER (WHERE a.usd_month <> b.usd_month::DECIMAL(18, 2) OR a.tier <> b.tier
      OR a.binding_utilisation <> b.binding_utilisation), sum(b.usd_month::DECIMAL(18, 2))
    FROM read_csv('${csv}', types = {'usd_month': 'DECIMAL(18, 2)'}) a
    JOIN read_json('${ndjson}', format = 'newline_delimited') b USING (row)`);
    expect([Number(joined), Number(different)]).toEqual([countSweepScenarios(grid), 0]);
    expect(inCents(sum)).toBe(sumPlanCents());
  });
});
