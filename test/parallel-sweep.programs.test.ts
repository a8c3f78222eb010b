import {readdirSync} from "node:fs";
import {join} from "node:path";
import {DuckDBInstance} from "@duckdb/node-api";
import {describe, expect, test} from "vitest";
import {headroom} from "./support/headroom.js";
import {tempDirForTest} from "./support/temporary.js";

const parts = (...args: string[]) =>
  ["1/2", "2/2"].map((shard) => headroom("sweep", ...args, "--shard", shard).stdout).join("");

describe("headroom sweep", () => {
  test("produces identical output in parallel and in single-core shards", {timeout: 240_000}, () => {
    // Rows with more clusters than machines cannot be planned.
    const grid = ["--clusters", "1..2100", "--machines", "50, 600"];
    const whole = headroom("sweep", ...grid);
    expect([whole.status, whole.stderr]).toEqual([
      0,
      ['headroom: 3,550 rows could not be planned. See the "error" column.']
    ]);
    expect(whole.stdout === parts(...grid)).toBe(true);
    expect(whole.stdout.split("\r\n")).toHaveLength(4_202);
  });

  test("writes a Parquet file with the same rows as the CSV when given --parquet", async () => {
    const folder = tempDirForTest();
    const out = join(folder, "it's.csv");
    const sweep = () => headroom("sweep", "--clusters", "1..40", "--out", out, "--parquet");
    expect(sweep()).toEqual({status: 0, stdout: "", stderr: []});
    expect(readdirSync(folder).sort()).toEqual(["it's.csv", "it's.parquet"]);
    const connection = await (await DuckDBInstance.create(":memory:")).connect();
    const [csv, parquet] = [out, out.replace(/csv$/, "parquet")].map((file) => file.replace("'", "''"));
    const sums = (from: string) => `SELECT count(*), sum(clusters), sum(usd_month)::DECIMAL(18, 2) FROM ${from}`;
    const read = async (sql: string) => (await connection.runAndReadAll(sql)).getRowsJson();
    expect(await read(sums(`'${parquet}'`))).toEqual(
      await read(sums(`read_csv('${csv}', types = {'usd_month': 'DECIMAL(18, 2)'})`))
    );
    connection.closeSync();
    expect(sweep()).toMatchObject({status: 2, stderr: [expect.stringMatching(/it's\.parquet already exists/)]});
  });
});
