// Checks which sheets of an Excel file are read, how legacy encodings are found, and that a plan remembers the choices.

import {writeFileSync} from "node:fs";
import {join} from "node:path";
import {strFromU8, strToU8, unzipSync, zipSync} from "fflate";
import {describe, expect, test} from "vitest";
import writeExcelFile from "write-excel-file/universal";
import {guessEncoding} from "../../src/lib/common/text/legacy-text.js";
import {FLEET_LISTS, importFleet, tryFlags} from "../support/fleet-lists.js";
import {importList} from "../support/import-list.js";
import {tempDirForTest} from "../support/temporary.js";

function save(name: string, contents: string | Uint8Array): string {
  const path = join(tempDirForTest(), name);
  writeFileSync(path, contents);
  return path;
}

/** Writes an Excel file whose sheets are given as CSV with "|" between the rows. */
async function writeSheets(sheets: Readonly<Record<string, string>>, hidden = ""): Promise<string> {
  const toCell = (text: string) => (/^\d+$/.test(text) ? Number(text) : text);
  const all = Object.entries(sheets).map(([sheet, text]) => ({
    sheet,
    data: text.split("|").map((row) => row.split(",").map(toCell))
  }));
  const parts = unzipSync(new Uint8Array(await (await writeExcelFile(all).toBlob()).arrayBuffer()));
  const xml = strFromU8(parts["xl/workbook.xml"] as Uint8Array).replace(`name="${hidden}"`, '$& state="hidden"');
  return save("a.xlsx", zipSync({...parts, "xl/workbook.xml": strToU8(xml)}));
}

const red = "Cluster,Site,Nodes|a,Leeds,4|b,Leeds,9";
const blue = "Cluster,Site,Nodes|c,Oslo,5|d,Oslo,7";

describe("sheets with one header", () => {
  test("are one list", async () => {
    const {fleet, said} = await importFleet(`${FLEET_LISTS}/findings/sheets.xlsx`);
    expect(fleet).toMatchObject({clusters: 7, machines: 100, regions: {Boston: 2, Lisbon: 2, Berlin: 1, Seoul: 2}});
    expect(said).toContain('used the sheets "Americas", "Europe" and "Asia"');
  });

  test.each<[string, Record<string, string>, number, number]>([
    ["another order and a column of notes", {Red: red, Blue: "Nodes,Notes,Cluster,Site|5,new,c,Oslo"}, 3, 18],
    ["titles and a total", {Red: `Red fleet|${red}|Total,,13`, Blue: `Blue fleet|${blue}`}, 4, 25],
    ["the same names in each environment", {Prod: red, Test: red}, 4, 26],
    [
      "the same pools in each environment",
      {Prod: "Cluster,Pool,Nodes|a,x,4|a,y,2", Test: "Cluster,Pool,Nodes|a,x,1"},
      2,
      13
    ],
    [
      "groups",
      {Prod: "Site,Clusters,Nodes per cluster|Leeds,2,5", Test: "Site,Clusters,Nodes per cluster|Leeds,3,4"},
      5,
      22
    ]
  ])("can have %s", async (_, sheets, clusters, machines) => {
    const {fleet, said} = await importFleet(await writeSheets(sheets));
    expect(fleet, said).toMatchObject({clusters, machines});
    expect(said).not.toMatch(/did not read|total row gives/);
  });

  test("give their names as a column", async () => {
    const path = await writeSheets({Leeds: "Cluster,Nodes|prod,4|dev,3", Oslo: "Cluster,Nodes|prod,9"});
    expect((await importFleet(path)).fleet?.regions).toEqual({Leeds: 2, Oslo: 1});
  });

  test("name the sheet of an invalid cell", async () => {
    const path = await writeSheets({Red: red, Blue: blue.replace("7", "TBD")});
    expect((await importFleet(path)).said).toContain('row 3 of "Blue", column Nodes');
  });

  test("are one list of hosts", async () => {
    const path = await writeSheets({A: "Host,Cores,RAM|a,32,512", B: "Host,Cores,RAM|b,32,512", C: "Who|Ann"});
    const {scenario, said} = await importList("existing-hosts", path);
    expect([scenario?.ownHosts.hosts, said]).toEqual([2, expect.stringContaining('did not read the sheet "C"')]);
  });
});

describe("another sheet", () => {
  test.each([
    ["Owners", "Cluster,Owner|a,Ann|b,Bo|c,Cy|d,Di", "already counted"],
    ["Decommissioned", "Cluster,Site,Nodes|z,Leeds,8", "not in service"],
    ["Secret", "Cluster,Site,Nodes|z,Leeds,8", "hides"],
    ["Sizes", "Label,Nodes|S,3|M,6", ""],
    ["Read me", "Ask Ann before you edit this", ""]
  ])("such as %s is named, and not added", async (name, text, reason) => {
    const {fleet, said} = await importFleet(await writeSheets({[name]: text, Red: red, Blue: blue}, "Secret"));
    expect(fleet, said).toMatchObject({clusters: 4, machines: 25});
    expect(said).toMatch(new RegExp(`did not read the sheet "${name}".*${reason}`));
  });

  test.each([
    ["other columns", {Red: red, Edge: "Region,Stores,Nodes per store|Oslo,10,3"}, ["2/13", "12/43", "10/30"]],
    ["totals", {Red: red, Summary: "Site,Clusters,Total nodes|Leeds,2,13"}, ["2/13", "4/26", "2/13"]],
    ["another header for an environment", {Prod: red, Test: "Name,Site,Nodes|c,Oslo,5"}, ["2/13", "3/18", "1/5"]],
    ["a name beside one for the whole fleet", {Clusters: red, Pipeline: blue}, ["4/25", "2/13"]],
    ["other sizes", {Red: red, Copy: red.replace("9", "19")}, ["4/36", "2/13", "2/23"]],
    ["a later date", {Red: red, "Target 2028": blue}, ["4/25", "2/12"]],
    [
      "the clusters of the others",
      {All: `${red}|c,Oslo,5|d,Oslo,7`, Red: red, Blue: blue},
      ["8/50", "4/25", "2/13", "2/12"]
    ]
  ])("with %s is open, and the printed flags settle it", async (_, sheets, totals) => {
    expect(await tryFlags(await writeSheets(sheets))).toEqual(totals);
  });

  test("of clusters gives their pools a region and a control plane", async () => {
    const path = await writeSheets({
      Clusters: "Cluster,Site,Masters|a,Leeds,1|b,Oslo,5|c,Oslo,3",
      Pools: "Cluster,Pool,Nodes|a,x,4|a,y,2|b,x,9"
    });
    const {fleet, said} = await importFleet(path);
    expect(fleet, said).toMatchObject({machines: 21, regions: {Leeds: 1, Oslo: 1}});
    expect(said).toContain('left out "c", which only "Clusters" lists');
  });

  test("must exist to be chosen", async () => {
    const {said} = await importFleet(await writeSheets({Red: red, Blue: blue}), "--sheets", "Green");
    expect(said).toContain('has no data in a sheet "Green". Its sheets are "Red" and "Blue"');
  });
});

describe("a legacy encoding", () => {
  const korean = `${FLEET_LISTS}/findings/korean.csv`;

  test("is suggested, and can be chosen", async () => {
    const {fleet, said} = await importFleet(korean);
    expect(fleet).toMatchObject({clusters: 4, machines: 43, regions: {서울: 2, 부산: 2}});
    expect(said).toContain("assumed the EUC-KR encoding");
    expect(await importFleet(korean, "--encoding", "latin1")).toEqual({
      said: expect.stringContaining("used the Windows-1252 encoding")
    });
    expect((await importFleet(korean, "--encoding", "klingon")).said).toContain("must be an encoding such as");
  });

  test("has the syllables that code page 949 adds", async () => {
    const {input} = await importFleet(`${FLEET_LISTS}/findings/cp949.csv`, "--encoding", "euc-kr");
    // Python's cp949 codec gives these names.
    expect(input?.classes?.map(({name}) => name).sort()).toEqual(["똠방-1", "부산점", "샾센터"]);
  });

  // The bytes are from Python's codecs.
  test.each([
    ["windows-1252", "Zürich; São Paulo; Größe; 5 €", "5afc726963683b2053e36f205061756c6f3b204772f6df653b20352080"],
    ["windows-1252", "Évry – créé; n° 4; l’été", "c97672792096206372e9e93b206eb020343b206c92e974e9"],
    [
      "windows-1252",
      "Århus; Örebro; Hämeenlinna; Väärä",
      "c5726875733b20d6726562726f3b2048e46d65656e6c696e6e613b2056e4e472e4"
    ],
    ["windows-1250", "Łódź; Wrocław; Poznań", "a3f3649f3b2057726f63b361773b20506f7a6e61f1"],
    ["windows-1251", "Москва; Нижний Новгород", "cceef1eae2e03b20cde8e6ede8e920cdeee2e3eef0eee4"],
    ["shift_jis", "東京; 大阪; 名古屋", "938c8b9e3b2091e58de33b2096bc8cc389ae"],
    ["gbk", "北京; 上海; 深圳", "b1b1bea93b20c9cfbaa33b20c9eedbda"],
    ["big5", "台北; 高雄; 新竹", "a578a55f3b20b0aab6af3b20b773a6cb"],
    ["euc-kr", "서울; 부산; 대전", "bcadbfef3b20bacebbea3b20b4ebc0fc"]
  ])("is %s in %s", (encoding, _, hex) => {
    expect(guessEncoding(Buffer.from(hex, "hex"))).toBe(encoding);
  });
});

describe("a plan remembers", () => {
  const reimport = async (path: string, ...flags: string[]) => {
    const {input} = await importFleet(path, ...flags);
    return importFleet(path, "--scenario", save("plan.json", JSON.stringify(input)));
  };

  test("the sheets", async () => {
    const {fleet, said} = await reimport(await writeSheets({Red: red, Blue: blue}), "--sheets", "blue");
    expect([fleet?.machines, said]).toEqual([12, expect.stringContaining('did not read the sheet "Red"')]);
  });

  test("the rule for a column", async () => {
    const {fleet} = await reimport(`${FLEET_LISTS}/findings/worded-counts.csv`, "--cells", "Nodes=ready");
    expect(fleet?.machines).toBe(26);
  });

  test("no rule that the next list has no words for", async () => {
    const plan = save("plan.json", JSON.stringify({fleetCells: "Nodes=ready"}));
    const {fleet, said} = await importFleet("Cluster,Status,Nodes\na,Running,4", "--scenario", plan);
    expect(fleet?.machines, said).toBe(4);
  });

  test("the encoding", async () => {
    const path = save("a.csv", Buffer.from("Cluster,Site,Nodes\na,Plze\xf2,4", "latin1"));
    expect((await reimport(path, "--encoding", "cp1250")).fleet?.regions).toEqual({Plzeň: 1});
  });
});
