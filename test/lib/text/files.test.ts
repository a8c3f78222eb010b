import {strFromU8, strToU8, unzipSync, zipSync} from "fflate";
import {expect, test} from "vitest";
import writeExcelFile, {type SheetData} from "write-excel-file/universal";
import {milestonesTableSpec, parseMilestonesTable} from "../../../src/lib/scenario/milestones-table.js";
import {decodeTableFile} from "../../../src/lib/text/table-file.js";

async function workbook(sheets: Readonly<Record<string, SheetData>>): Promise<Uint8Array> {
  const blob = await writeExcelFile(Object.entries(sheets).map(([sheet, data]) => ({sheet, data}))).toBlob();
  return new Uint8Array(await blob.arrayBuffer());
}

/** A workbook with a part of it written anew. */
function changed(bytes: Uint8Array, name: string, change: (xml: string) => string): Uint8Array {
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
const problem = (bytes: Uint8Array) =>
  decodeTableFile(bytes, milestonesTableSpec).then(
    () => "",
    (error: Error) => error.message
  );

test("fileTable(workbook, form) reads dates, numbers and rows as they stand in the sheet", async () => {
  const {text, notes} = await decodeTableFile(await workbook({Fleet: fleet}), milestonesTableSpec);
  expect(parseMilestonesTable(text)).toEqual({milestones});
  expect(notes).toEqual([]);
  expect(text.split("\n")[3]).toBe("now,2027-01-01,300,6000");
});

test("fileTable(workbook, form) takes the sheet that has the columns, and names it", async () => {
  const notes: SheetData = [
    ["Who", "What"],
    ["Ada", 1.125]
  ];
  const found = await decodeTableFile(await workbook({Notes: notes, Fleet: fleet, Empty: []}), milestonesTableSpec);
  expect(found.notes).toEqual(['used the sheet "Fleet"']);
  expect(parseMilestonesTable(found.text)).toEqual({milestones});
  expect(await problem(await workbook({Notes: notes, Others: notes}))).toBe(
    'must have a sheet with the columns date, clusters and machines (sheets found: "Notes", "Others")'
  );
  expect(await problem(await workbook({Empty: []}))).toContain("(sheets found: none)");
});

test("fileTable(workbook, form) takes the sheet that people see, and not a hidden one before it", async () => {
  const old: SheetData = [
    ["date", "clusters", "machines"],
    [day("2026-01-01"), 100, 2_000]
  ];
  const book = changed(await workbook({old, Fleet: fleet}), "xl/workbook.xml", (xml) =>
    xml.replace('name="old"', 'name="old" state="hidden"')
  );
  expect((await decodeTableFile(book, milestonesTableSpec)).notes).toEqual(['used the sheet "Fleet"']);
});

test("fileTable(workbook, form) passes over sheets that are a chart or a dialog", async () => {
  for (const kind of ["chartsheet", "dialogsheet"]) {
    const listed = changed(await workbook({Fleet: fleet}), "xl/workbook.xml", (xml) =>
      xml.replace(/(<sheets>)(.*<\/sheets>)/, '$1<sheet name="Other" sheetId="9" r:id="rId99"/>$2')
    );
    const type = `http://schemas.openxmlformats.org/officeDocument/2006/relationships/${kind}`;
    const book = changed(listed, "xl/_rels/workbook.xml.rels", (xml) =>
      xml.replace("</Rel", `<Relationship Id="rId99" Type="${type}" Target="${kind}s/sheet1.xml"/></Rel`)
    );
    const {text, notes} = await decodeTableFile(book, milestonesTableSpec);
    expect(parseMilestonesTable(text), kind).toEqual({milestones});
    expect(notes, kind).toEqual([]);
  }
});

test("fileTable(workbook, form) names the rows that are hidden and hold something", async () => {
  const book = await workbook({Fleet: [...fleet, [], ["later", day("2028-01-01"), 1_500, 30_000]]});
  const hidden = changed(book, "xl/worksheets/sheet1.xml", (xml) =>
    xml.replace(/<row r="[46]"/g, '$& hidden="1"').replace('<row r="7"', '$& hidden="true"')
  );
  const {text, notes} = await decodeTableFile(hidden, milestonesTableSpec);
  expect(notes).toEqual(["included hidden row 4", "included hidden row 7"]);
  expect(parseMilestonesTable(text)).toHaveProperty("milestones.length", 3);
});

test("fileTable(workbook, form) counts rows and cells that do not say where they stand, up to an empty end", async () => {
  const book = changed(await workbook({Fleet: fleet}), "xl/worksheets/sheet1.xml", (xml) =>
    xml.replace(/<(row|c) r="\w+"/g, "<$1").replace("</sheetData>", "<row><c/><c/></row><row/></sheetData>")
  );
  expect(parseMilestonesTable((await decodeTableFile(book, milestonesTableSpec)).text)).toEqual({milestones});
});

test("fileTable(workbook, form) says of a formula that no spreadsheet has worked out yet what to do", async () => {
  const book = changed(await workbook({Fleet: fleet}), "xl/worksheets/sheet1.xml", (xml) =>
    xml.replace(/<c r="D4"[^>]*>.*?<\/c>/, '<c r="D4"><f>C4*20</f><v /></c>')
  );
  const {text} = await decodeTableFile(book, milestonesTableSpec);
  expect(parseMilestonesTable(text)).toHaveProperty(
    "problem",
    expect.stringContaining("open and save the file in Excel")
  );
});

test("fileTable(workbook, form) reads days without a date format, by either calendar of Excel", async () => {
  // 46388 days after 30 December 1899 is 1 January 2027, and so are 44926 days after 1 January 1904
  const days = (serial: number) =>
    workbook({
      Fleet: [
        ["date", "clusters", "machines"],
        [serial, 300, 6_000]
      ]
    });
  const firstOf = async (bytes: Uint8Array) =>
    parseMilestonesTable((await decodeTableFile(bytes, milestonesTableSpec)).text);
  expect(await firstOf(await days(46_388))).toEqual({milestones: [milestones[0]]});
  const in1904 = changed(await days(44_926), "xl/workbook.xml", (xml) =>
    xml.replace(/<workbookPr\b/, '<workbookPr date1904="1"')
  );
  expect(await firstOf(in1904)).toEqual({milestones: [milestones[0]]});
});

test("fileTable(workbook, form) writes numbers so that they can be read in one way, and errors as they are shown", async () => {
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
  const withError = changed(book, "xl/worksheets/sheet1.xml", (xml) =>
    xml.replace(/(<c r="B6"[^>]*?)(?: t="n")?><v>77<\/v>/, '$1 t="e"><v>#REF!</v>')
  );
  const form = {columns: "id", isHeader: (names: readonly string[]) => names.includes("id"), dates: "as_of"};
  expect((await decodeTableFile(withError, form)).text).toBe('id,usd\na,1.1250\nb,43750\nc,0.1\nd,"0,25"\ne,#REF!');
});

test("fileTable(workbook, form) refuses a workbook that is broken, or would fill the memory", async () => {
  const bytes = await workbook({Fleet: fleet});
  expect(await problem(bytes.slice(0, -100))).toBe("is a damaged or incomplete Excel workbook. Save it again in Excel");
  const far = changed(bytes, "xl/worksheets/sheet1.xml", (xml) =>
    xml.replace("</sheetData>", '<row r="1048576"><c r="XFD1048576"><v>1</v></c></row></sheetData>')
  );
  expect(await problem(far)).toContain("has a sheet that is too large (1048576 rows by 16384 columns)");
  const large = zipSync({...unzipSync(bytes), "xl/media.xml": [new Uint8Array(64_000_000), {level: 0}]});
  expect(await problem(large)).toMatch(/^is an Excel workbook whose uncompressed size must be at most 64 MB/);
});
