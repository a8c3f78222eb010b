// Checks that a sheet beyond the part that is searched for headers is read in full, or reported.

import {writeFileSync} from "node:fs";
import {join} from "node:path";
import {range} from "d3-array";
import {strFromU8, strToU8, unzipSync, zipSync} from "fflate";
import {expect, test} from "vitest";
import writeExcelFile from "write-excel-file/universal";
import {buildInventoryParseOptions} from "../../src/importers/table/list.js";
import {readCsvOrSpreadsheetFile} from "../../src/system/read-file.js";
import {parseClusterList} from "../support/cluster-list.js";
import {operations} from "../support/library.js";
import {tempDirForTest} from "../support/temporary.js";

/** Imports two sheets of 3,000 clusters. The second is padded with some bytes of white space. */
async function importSheets(padding: number) {
  const sheets = ["Red", "Blue"].map((sheet) => ({
    sheet,
    data: [["Cluster", "Nodes"], ...range(3_000).map((n) => [`${sheet}-${n}`, 4])]
  }));
  const parts = unzipSync(new Uint8Array(await (await writeExcelFile(sheets).toBlob()).arrayBuffer()));
  const part = "xl/worksheets/sheet2.xml";
  const path = join(tempDirForTest(), "a.xlsx");
  writeFileSync(
    path,
    zipSync({...parts, [part]: strToU8(strFromU8(parts[part] as Uint8Array) + " ".repeat(padding))}, {level: 1})
  );
  return parseClusterList(
    await readCsvOrSpreadsheetFile(path, buildInventoryParseOptions("classes", operations)),
    operations
  );
}

test("every row of a second large sheet is read", async () => {
  expect((await importSheets(0)).totals).toBe("6,000 clusters and 24,000 machines");
});

test("a sheet beyond 64 MB is an omission, which fails the gate", async () => {
  const {totals, fleet} = await importSheets(65_000_000);
  expect([totals, fleet.omissions]).toEqual([
    "3,000 clusters and 12,000 machines",
    [expect.stringContaining('left out the sheet "Blue", which is too large')]
  ]);
});
