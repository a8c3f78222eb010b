import {describe, expect, test} from "vitest";
import {parseMilestonesTable} from "../support/milestones.js";

const expectedMilestones = [
  {date: "2027-01-01", clusters: 300, machines: 6_000},
  {date: "2027-07-15", clusters: 1_400, machines: 28_000}
];

describe("milestone table import", () => {
  test("reads CSV and pasted spreadsheet cells, with or without a header", () => {
    for (const text of [
      "2027-01-01\t300\t6000\n2027-07-15\t1400\t28000",
      "Date\tClusters\tMachines\r\n2027-01\t300\t6,000\r\n2027-07-15\t1,400\t28,000\r\n",
      "date,clusters,machines\n2027-01-01,300,6000\n\n2027-07-15,1400,28000\n",
      "\ufeff2027-01-01;300;6 000\n2027-07-15;1'400;28 000",
      "sep=;\r\nDATE;CLUSTERS;MACHINES\r\n2027-01;300;6000\r\n2027-07-15;1400;28000",
      '2027-01-01,300,"6,000"\n2027-07-15,"1,400","28,000"',
      "Fleet, as of May\n\nnote,machines,date,clusters\nnow,6000,2027-01,300\nafter the merger,28000,2027-07-15,1400"
    ])
      expect(parseMilestonesTable(text)).toEqual({milestones: expectedMilestones});
  });

  test("refuses blank text", () => {
    for (const text of ["", " \n\t\n"]) expect(parseMilestonesTable(text)).toEqual({problem: "is empty"});
  });

  test("reads a table with a single row", () => {
    expect(parseMilestonesTable("2027-01-01,1,1")).toEqual({
      milestones: [{date: "2027-01-01", clusters: 1, machines: 1}]
    });
  });

  test("reads dates and numbers in English and German Excel formats", () => {
    const january = {date: "2027-01-01", clusters: 300, machines: 6_000};
    const july = {date: "2027-07-01", clusters: 450, machines: 9_500};
    for (const text of [
      'Date,Clusters,Machines\nJan-27,300,"6,000"\nJul-27,450,"9,500"',
      "Date;Clusters;Machines\r\n01.01.2027;300;6.000\r\n01.07.2027;450;9.500",
      "Date;Clusters;Machines\r\nJan-27;300;6000,0\r\nJul-27;450;9500,0",
      "2027 Q1\t300\t6 000\n2027 Q3\t450\t9 500",
      "```csv\ndate,clusters,machines\n2027-01,3.00E+02,6.00E+03\n2027-07,450,9500\n```"
    ])
      expect(parseMilestonesTable(text), text).toEqual({milestones: [january, july]});
    // 6000.000 has no thousands separator, so the points in 300.000 and 450.000 must also be decimal points.
    expect(parseMilestonesTable("2027-01,300.000,6000.000\n2027-07,450.000,9500.000")).toEqual({
      milestones: [january, july]
    });
  });

  const table = (...rows: string[]) => parseMilestonesTable(["date,clusters,machines", ...rows].join("\n"));

  test("skips a total row but keeps a dated row with the same values", () => {
    const rows2027 = ["2027-04-01,300,6000", "2027-10-01,400,8000"];
    for (const total of ["Total,700,14000", "Összesen,700,14000", ",700,14000"]) {
      const read = table(...rows2027, total);
      expect(read, total).toHaveProperty("milestones.length", 2);
      expect(read, total).toHaveProperty("notes", [expect.stringMatching(/^skipped row 4.* because it is a total$/)]);
    }
    expect(table(...rows2027, "2028-04,700,14000"), "a fleet that grows so").toHaveProperty("milestones.length", 3);
  });

  test("rejects dates that have no year or an ambiguous month", () => {
    expect(table("Jan 15,300,6000", "Apr 15,350,7000")).toHaveProperty(
      "problem",
      expect.stringContaining("four-digit year")
    );
    expect(table("2026.07,300,6000", "2027.1,350,7000")).toHaveProperty(
      "problem",
      expect.stringMatching(/^row 3: .*use 2027-01 or 2027-10\)$/)
    );
  });

  test("requires the clusters column but not the machines column", () => {
    const later = {milestones: [{date: "2029-01-01", clusters: 200}]};
    for (const text of ["2029-01,200", "2029-01,200,", "date,clusters\n2029-01,200"])
      expect(parseMilestonesTable(text), text).toEqual(later);
    expect(parseMilestonesTable("date,machines\n2029-01,4000")).toHaveProperty("problem");
  });
});
