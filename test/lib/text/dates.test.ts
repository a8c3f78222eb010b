import {expect, test} from "vitest";
import {createDateColumnParser, parsePartialDate} from "../../../src/lib/text/dates.js";

const dateOf = (text: string, ...others: string[]) => {
  const read = createDateColumnParser([text, ...others])(text);
  return "date" in read ? read.date : undefined;
};
const problemOf = (text: string, ...others: string[]) => {
  const read = createDateColumnParser([text, ...others])(text);
  return "problem" in read ? read.problem : undefined;
};

test("readDate(text) reads days and months as Excel writes them in English and German", () => {
  for (const [text, date] of [
    ["2026-07-20", "2026-07-20"],
    ["2026/7/20", "2026-07-20"],
    ["7/20/2026", "2026-07-20"],
    ["20/07/2026", "2026-07-20"],
    ["7/20/26", "2026-07-20"],
    ["20.07.2026", "2026-07-20"],
    ["15.01.2027", "2027-01-15"],
    ["01.02.2027", "2027-02-01"], // points stand between day and month, in that order
    ["20-Jul-26", "2026-07-20"],
    ["20. Juli 2026", "2026-07-20"],
    ["July 20, 2026", "2026-07-20"],
    ["Monday, July 20, 2026", "2026-07-20"],
    ["Montag, 20. Juli 2026", "2026-07-20"],
    ["Mittwoch, 1. März 2028", "2028-03-01"],
    ["20th July 2026", "2026-07-20"],
    ["Mon, 20 Jul 2026", "2026-07-20"],
    ["20th of July 2026", "2026-07-20"],
    ["2026\u201107\u201120", "2026-07-20"], // with hyphens that do not break
    ["2026-07-20 00:00:00", "2026-07-20"],
    ["2026-07-20T09:30:00.000Z", "2026-07-20"],
    ["7/20/2026 12:00:00 AM", "2026-07-20"],
    ["1/1/2027", "2027-01-01"],
    ["Oct-24", "2024-10"],
    ["Okt 24", "2024-10"],
    ["Jan-27", "2027-01"],
    ["Mrz 27", "2027-03"],
    ["Mär. 27", "2027-03"],
    ["Sept 2027", "2027-09"],
    ["January 2027", "2027-01"],
    ["2027 January", "2027-01"],
    ["01/2027", "2027-01"],
    ["1.2027", "2027-01"],
    ["２０２７－０１", "2027-01"],
    ["2027", "2027"]
  ] as const)
    expect(dateOf(text), text).toBe(date);
});

test("readDate(text) takes a quarter as its first month", () => {
  for (const text of ["2027 Q3", "2027-Q3", "2027Q3", "Q3 2027", "Q3/27", "3Q27", "3. Quartal 2027", "Quarter 3, 2027"])
    expect(dateOf(text), text).toBe("2027-07");
  for (const text of ["Q5 2027", "Q3", "Q3 FY27", "Q12 2027"]) expect(dateOf(text), text).toBeUndefined();
});

test("readDate(text) refuses what no calendar has, and what lacks a year", () => {
  for (const text of [
    "",
    "2027-02-29",
    "2027-13",
    "2027-00-01",
    "31.04.2027",
    "13/13/2027",
    "24-Oct",
    "1/27",
    "01-02-27", // three orders are in use
    "Smarch 2027",
    "Jan Feb 2027",
    "Total",
    "last week",
    "x".repeat(200_000)
  ])
    expect(dateOf(text), text.slice(0, 20)).toBeUndefined();
  expect(parsePartialDate("soon", {takes: "must be a month"})).toEqual({problem: 'must be a month, got "soon"'});
  expect(problemOf("46388")).toBe(
    'must be a date such as 2026-01-31, got "46388" (format the cells as dates and save the file again)'
  );
});

test("dateReader(column) asks which is the day, unless another cell shows it", () => {
  expect(problemOf("1/2/2027")).toBe('must be written as 2027-02-01 or 2027-01-02 to avoid ambiguity, got "1/2/2027"');
  expect(problemOf("1/2/2027", "3/4/2027", "2027-12-31", "")).toBeDefined();
  expect(dateOf("1/2/2027", "7/20/2026")).toBe("2027-01-02");
  expect(dateOf("1/2/2027", "20/7/2026")).toBe("2027-02-01");
  expect(problemOf("1/2/2027", "7/20/2026", "20/7/2026")).toBeDefined(); // they disagree
  expect(dateOf("1/2/2027", "13/13/2027", "7/20/2026")).toBe("2027-01-02");
});

test("dateReader(column) asks for the year of Jan 15, unless another cell shows that the number is one", () => {
  const problem = 'must be a date such as 2026-01-31, got "Jan 15" (include a four-digit year)';
  expect(problemOf("Jan 15", "Apr 15")).toBe(problem);
  expect(problemOf("15 Jan")).toBe(problem.replace("Jan 15", "15 Jan"));
  expect(dateOf("Jan 27", "Okt 27")).toBe("2027-01"); // as Excel writes months in German
});

test("readDate(text) asks whether 2027.1 is what a spreadsheet left of 2027.10", () => {
  expect(problemOf("2027.1")).toContain("use 2027-01 or 2027-10");
  expect(dateOf("2027.10")).toBe("2027-10");
});
