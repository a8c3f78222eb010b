import {strFromU8, strToU8, unzipSync, zipSync} from "fflate";
import {describe, expect, test} from "vitest";
import writeExcelFile, {type SheetData} from "write-excel-file/universal";
import {decodeTableFile} from "../../../../src/lib/common/text/table-file.js";
import {milestonesImportRules, parseMilestonesTable} from "../../../support/milestones.js";

async function workbook(sheets: Readonly<Record<string, SheetData>>): Promise<Uint8Array> {
  const blob = await writeExcelFile(Object.entries(sheets).map(([sheet, data]) => ({sheet, data}))).toBlob();
  return new Uint8Array(await blob.arrayBuffer());
}

/** Returns a copy of a workbook with one XML part edited. */
function editPart(bytes: Uint8Array, name: string, change: (xml: string) => string): Uint8Array {
  const parts = unzipSync(bytes);
  return zipSync({...parts, [name]: strToU8(change(strFromU8(parts[name] ?? new Uint8Array())))});
}

const day = (date: string) => ({value: new Date(date), type: Date, format: "m/d/yyyy"});
const fleet: SheetData = [
  ["Fleet, as of May"],
  [],
  ["Note", "Date", "Clusters", "Machines"],
  ["now", day("2027-01-01"), 300, 6_000],
  ["merger", day("2027-07-15"), 1_400, 28_000]
];
const milestones = [
  {date: "2027-01-01", clusters: 300, machines: 6_000},
  {date: "2027-07-15", clusters: 1_400, machines: 28_000}
];
const readError = (bytes: Uint8Array) =>
  decodeTableFile(bytes, milestonesImportRules).then(
    () => "",
    (error: Error) => error.message
  );

describe("Excel file import", () => {
  test("preserves dates, numbers and row positions", async () => {
    const {text, notes} = await decodeTableFile(await workbook({Fleet: fleet}), milestonesImportRules);
    expect(parseMilestonesTable(text)).toEqual({milestones});
    expect(notes).toEqual([]);
    expect(text.split("\n")[3]).toBe("now,2027-01-01,300,6000");
  });

  test("selects the sheet with the required columns, or else the one with the most known headings", async () => {
    const notes: SheetData = [
      ["Who", "What"],
      ["Ada", 1.125]
    ];
    const found = await decodeTableFile(await workbook({Notes: notes, Fleet: fleet, Empty: []}), milestonesImportRules);
    expect(found.notes).toEqual(['used the sheet "Fleet"', 'did not read the sheet "Notes"']);
    expect(parseMilestonesTable(found.text)).toEqual({milestones});
    const misnamed: SheetData = [["Date", "Sites"]];
    const likeliest = await decodeTableFile(await workbook({Notes: notes, Plan: misnamed}), milestonesImportRules);
    expect(likeliest.notes).toEqual(['used the sheet "Plan"', 'did not read the sheet "Notes"']);
    expect(await readError(await workbook({Empty: []}))).toContain("(sheets found: none)");
  });

  test("prefers a visible sheet to an earlier hidden sheet", async () => {
    const old: SheetData = [
      ["date", "clusters", "machines"],
      [day("2026-01-01"), 100, 2_000]
    ];
    const book = editPart(await workbook({old, Fleet: fleet}), "xl/workbook.xml", (xml) =>
      xml.replace('name="old"', 'name="old" state="hidden"')
    );
    expect((await decodeTableFile(book, milestonesImportRules)).notes).toEqual([
      'used the sheet "Fleet"',
      'did not read the sheet "old", because the Excel file hides the data'
    ]);
  });

  test("skips chart sheets and dialog sheets", async () => {
    for (const kind of ["chartsheet", "dialogsheet"]) {
      const listed = editPart(await workbook({Fleet: fleet}), "xl/workbook.xml", (xml) =>
        xml.replace(/(<sheets>)(.*<\/sheets>)/, '$1<sheet name="Other" sheetId="9" r:id="rId99"/>$2')
      );
      const type = `http://schemas.openxmlformats.org/officeDocument/2006/relationships/${kind}`;
      const book = editPart(listed, "xl/_rels/workbook.xml.rels", (xml) =>
        xml.replace("</Rel", `<Relationship Id="rId99" Type="${type}" Target="${kind}s/sheet1.xml"/></Rel`)
      );
      const {text, notes} = await decodeTableFile(book, milestonesImportRules);
      expect(parseMilestonesTable(text), kind).toEqual({milestones});
      expect(notes, kind).toEqual([]);
    }
  });

  test("includes and reports hidden rows that contain data", async () => {
    const book = await workbook({Fleet: [...fleet, [], ["later", day("2028-01-01"), 1_500, 30_000]]});
    const hidden = editPart(book, "xl/worksheets/sheet1.xml", (xml) =>
      xml.replace(/<row r="[46]"/g, '$& hidden="1"').replace('<row r="7"', '$& hidden="true"')
    );
    const {text, notes} = await decodeTableFile(hidden, milestonesImportRules);
    expect(notes).toEqual(["included hidden row 4", "included hidden row 7"]);
    expect(parseMilestonesTable(text)).toHaveProperty("milestones.length", 3);
  });

  test("reads rows and cells that have no position attribute", async () => {
    const book = editPart(await workbook({Fleet: fleet}), "xl/worksheets/sheet1.xml", (xml) =>
      xml.replace(/<(row|c) r="\w+"/g, "<$1").replace("</sheetData>", "<row><c/><c/></row><row/></sheetData>")
    );
    expect(parseMilestonesTable((await decodeTableFile(book, milestonesImportRules)).text)).toEqual({milestones});
  });

  test("explains how to fix a formula that has no cached result", async () => {
    const book = editPart(await workbook({Fleet: fleet}), "xl/worksheets/sheet1.xml", (xml) =>
      xml.replace(/<c r="D4"[^>]*>.*?<\/c>/, '<c r="D4"><f>C4*20</f><v /></c>')
    );
    const {text} = await decodeTableFile(book, milestonesImportRules);
    expect(parseMilestonesTable(text)).toHaveProperty(
      "problem",
      expect.stringContaining("open and save the file in Excel")
    );
  });

  test("reads serial dates in both the 1900 and 1904 date systems", async () => {
    // January 1, 2027 is 46,388 days after December 30, 1899, and 44,926 days after January 1, 1904.
    const days = (serial: number) =>
      workbook({
        Fleet: [
          ["date", "clusters", "machines"],
          [serial, 300, 6_000]
        ]
      });
    const importMilestones = async (bytes: Uint8Array) =>
      parseMilestonesTable((await decodeTableFile(bytes, milestonesImportRules)).text);
    expect(await importMilestones(await days(46_388))).toEqual({milestones: [milestones[0]]});
    const in1904 = editPart(await days(44_926), "xl/workbook.xml", (xml) =>
      xml.replace(/<workbookPr\b/, '<workbookPr date1904="1"')
    );
    expect(await importMilestones(in1904)).toEqual({milestones: [milestones[0]]});
  });

  test("converts numbers to unambiguous text and preserves error cells", async () => {
    const book = await workbook({
      Prices: [
        ["id", "usd"],
        ["a", 1.125],
        ["b", 43_750],
        ["c", 0.1],
        ["d", "0,25"],
        ["e", 77]
      ]
    });
    const withError = editPart(book, "xl/worksheets/sheet1.xml", (xml) =>
      xml.replace(/(<c r="B6"[^>]*?)(?: t="n")?><v>77<\/v>/, '$1 t="e"><v>#REF!</v>')
    );
    const form = {columns: "id", isHeader: (names: readonly string[]) => names.includes("id"), dates: "as_of"};
    expect((await decodeTableFile(withError, form)).text).toBe('id,usd\na,1.1250\nb,43750\nc,0.1\nd,"0,25"\ne,#REF!');
  });

  test("appends the currency from a cell's number format to its value, except for dollars", async () => {
    const formats = ["#,##0.00 [$€-407]", '"¥"#,##0', '0 "CHF"', "[$$-409]0", '0 "PCS"'];
    const book = await workbook({Quote: [formats.map((format) => ({value: 12, type: Number, format}))]});
    expect((await decodeTableFile(book, milestonesImportRules)).text).toBe("12.0000 €,12.0000 ¥,12.0000 CHF,12,12");
  });

  test("reads the selected sheet in full, and only the first rows of other sheets", async () => {
    const filler = Array.from({length: 4_000}, (_, index) => [index, 1, 2, 3]);
    const book = editPart(
      await workbook({Other: filler, Fleet: [...fleet, ...filler]}),
      "xl/worksheets/sheet1.xml",
      (xml) =>
        // This cell would exceed the size limit if it were read.
        xml.replace("</sheetData>", '<row r="1048576"><c r="XFD1048576"><v>1</v></c></row></sheetData>')
    );
    const lines = (await decodeTableFile(book, milestonesImportRules)).text.split("\n");
    expect([lines.length, lines.at(-1)]).toEqual([4_005, "3999,1,2,3"]);
  });

  test("rejects a damaged or oversized workbook", async () => {
    const bytes = await workbook({Fleet: fleet});
    expect(await readError(bytes.slice(0, -100))).toBe("is a damaged or incomplete Excel file. Save it again in Excel");
    const far = editPart(bytes, "xl/worksheets/sheet1.xml", (xml) =>
      xml.replace("</sheetData>", '<row r="1048576"><c r="XFD1048576"><v>1</v></c></row></sheetData>')
    );
    expect(await readError(far)).toContain("has a sheet that is too large (1048576 rows by 16384 columns)");
    const large = zipSync({...unzipSync(bytes), "xl/media.xml": [new Uint8Array(64_000_000), {level: 0}]});
    expect(await readError(large)).toMatch(/^is an Excel file whose uncompressed size must be at most 64 MB/);
  });
});

describe("a table that is not UTF-8", () => {
  const rules = {columns: "name", isHeader: () => true};

  test("is read as Windows-1252, with a note", async () => {
    const contents = await decodeTableFile(Buffer.from("name;price\nZ\xfcrich;5 \x80", "latin1"), rules);
    expect(contents).toEqual({
      text: "name;price\nZürich;5 €",
      notes: [expect.stringContaining("Windows-1252")],
      encoding: "windows-1252"
    });
  });

  test("is rejected if it is binary", async () => {
    await expect(decodeTableFile(Uint8Array.of(0x89, 0x50, 0, 0), rules)).rejects.toThrow("must be UTF-8");
  });
});
