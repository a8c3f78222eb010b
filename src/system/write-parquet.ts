import {existsSync, renameSync, rmSync} from "node:fs";

const PACKAGE = "@duckdb/node-api";

/**
 * Gets ready to write the CSV of a sweep as Parquet beside it, so that what is in the way is said before the sweep is
 * planned and not after.
 *
 * @returns writes the file once the CSV is whole
 * @throws Error with one line that says what is in the way
 */
export async function parquetBeside(csv: string, {force}: {force: boolean}): Promise<() => Promise<void>> {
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
      await connection.run(copy(csv, partial));
      renameSync(partial, path);
    } finally {
      connection.closeSync();
      instance.closeSync();
      rmSync(partial, {force: true});
    }
  };
}

/** Types follow from all rows; money keeps its cents. */
function copy(csv: string, parquet: string): string {
  const options = "sample_size = -1, types = {'usd_month': 'DECIMAL(18, 2)'}";
  return `COPY (SELECT * FROM read_csv(${quoted(csv)}, ${options})) TO ${quoted(parquet)} (FORMAT parquet)`;
}

function quoted(text: string): string {
  return `'${text.replaceAll("'", "''")}'`;
}
