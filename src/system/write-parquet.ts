// Converts the CSV output of a sweep to Parquet, using the optional DuckDB package.

import {existsSync, renameSync, rmSync} from "node:fs";

const PACKAGE = "@duckdb/node-api";

/**
 * Checks that a sweep's CSV output can be converted to Parquet, so that problems surface before the sweep runs.
 *
 * @returns A function that writes the Parquet file. Call it when the CSV file is complete.
 * @throws Error with a one-line message if the file already exists or DuckDB is not installed.
 */
export async function prepareParquetExport(csv: string, {force}: {force: boolean}): Promise<() => Promise<void>> {
  const path = `${csv.replace(/\.csv$/i, "")}.parquet`;
  if (existsSync(path) && !force) throw new Error(`${path} already exists. Add --force to overwrite it.`);
  const {DuckDBInstance} = await import("@duckdb/node-api").catch(() => {
    throw new Error(`Parquet output requires DuckDB. Run "npm install ${PACKAGE}".`);
  });

  return async () => {
    const partial = `${path}.${process.pid}.partial`;
    const instance = await DuckDBInstance.create(":memory:");
    const connection = await instance.connect();
    try {
      await connection.run(buildCopyStatement(csv, partial));
      renameSync(partial, path);
    } finally {
      connection.closeSync();
      instance.closeSync();
      rmSync(partial, {force: true});
    }
  };
}

/**
 * Builds the SQL that converts CSV to Parquet.
 * Column types are inferred from all rows, and cost is an exact decimal.
 */
function buildCopyStatement(csv: string, parquet: string): string {
  const options = "sample_size = -1, types = {'usd_month': 'DECIMAL(18, 2)'}";
  return `COPY (SELECT * FROM read_csv(${quoteSql(csv)}, ${options})) TO ${quoteSql(parquet)} (FORMAT parquet)`;
}

function quoteSql(text: string): string {
  return `'${text.replaceAll("'", "''")}'`;
}
