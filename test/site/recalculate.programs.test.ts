import {execFileSync} from "node:child_process";
import {mkdtempSync, readFileSync, rmSync, writeFileSync} from "node:fs";
import {tmpdir} from "node:os";
import {join} from "node:path";
import {pathToFileURL} from "node:url";
import {strFromU8, strToU8, unzipSync, zipSync} from "fflate";
import {afterAll, expect, test} from "vitest";
import {readExcelFile} from "../support/excel.js";
import {totalsOnScreen} from "./bom-totals.js";
import {openAll, visit} from "./browser.js";
import {waitForCurrentResults} from "./rendering.js";

const folder = mkdtempSync(join(tmpdir(), "headroom-recalculate-"));
afterAll(() => rmSync(folder, {recursive: true}));

/** Removes the stored result of every formula, and has LibreOffice calculate them. */
function recalculate(workbook: Uint8Array): Uint8Array {
  const parts = unzipSync(workbook);
  for (const [path, part] of Object.entries(parts))
    if (path.includes("worksheets/")) parts[path] = strToU8(strFromU8(part).replace(/(?<=<\/f>)<v>[^<]*<\/v>/g, ""));
  writeFileSync(join(folder, "plan.xlsx"), zipSync(parts));

  const profile = `-env:UserInstallation=${pathToFileURL(join(folder, "profile"))}`;
  const flags = ["--headless", "--convert-to", "xlsx", "--outdir", "out"];
  execFileSync("soffice", [profile, ...flags, "plan.xlsx"], {cwd: folder, stdio: "pipe"});
  return readFileSync(join(folder, "out/plan.xlsx"));
}

const toCents = (rows: readonly unknown[][] = []) =>
  rows.map((row) => row.flatMap((cell) => (typeof cell === "number" ? Math.round(100 * cell) : [])));

test.each([
  ["clusters=700&hosts=new&centraliseMetrics=true&regions=Frankfurt,Dublin&currency=EUR:0.92", "EUR"],
  ["clusters=140&provider=aws", "USD"]
])("LibreOffice calculates the totals on screen from the Excel file of %s", async (query, code) => {
  const {page} = await visit(`pages/bill?${query}`);
  await waitForCurrentResults(page);
  await openAll(page, "#observablehq-main .menu");
  const [download] = await Promise.all([
    page.waitForEvent("download"),
    page.getByRole("button", {name: "Plan (Excel)"}).first().click()
  ]);
  const exported = readFileSync(await download.path());
  const [stored, calculated] = await Promise.all([exported, recalculate(exported)].map(readExcelFile));

  const [headings = [], ...rows] = calculated?.BOM ?? [];
  const costs = ["Upfront", "Monthly", "Amortized monthly"].map((name) => `${name} (${code})`);
  const totals = ["Quantity", "Total vCPU", "Total RAM (GiB)", "Total disk (GiB)", ...costs].map((heading) =>
    Math.round(Number(rows.at(-1)?.[headings.indexOf(heading)]))
  );
  // The screen omits a total of zero, and an amortized cost that equals the monthly one.
  expect([...new Set(totals.filter(Boolean))]).toEqual(await totalsOnScreen(page));
  for (const [name, sheet] of Object.entries(stored ?? {}))
    expect(toCents(calculated?.[name]), name).toEqual(toCents(sheet));
});
