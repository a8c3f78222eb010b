import {describe, expect, test} from "vitest";
import {createDateColumnParser, parsePartialDate} from "../../../../src/lib/common/text/dates.js";

const parseDate = (text: string, ...others: string[]) => {
  const result = createDateColumnParser([text, ...others])(text);
  return "date" in result ? result.date : undefined;
};
const parseError = (text: string, ...others: string[]) => {
  const result = createDateColumnParser([text, ...others])(text);
  return "problem" in result ? result.problem : undefined;
};

describe("date parsing", () => {
  test("accepts English and German Excel date formats", () => {
    for (const [text, date] of [
      ["2026-07-20", "2026-07-20"],
      ["2026/7/20", "2026-07-20"],
      ["7/20/2026", "2026-07-20"],
      ["20/07/2026", "2026-07-20"],
      ["7/20/26", "2026-07-20"],
      ["20.07.2026", "2026-07-20"],
      ["15.01.2027", "2027-01-15"],
      ["01.02.2027", "2027-02-01"], // With periods, the day comes before the month.
      ["20-Jul-26", "2026-07-20"],
      ["20. Juli 2026", "2026-07-20"],
      ["July 20, 2026", "2026-07-20"],
      ["Monday, July 20, 2026", "2026-07-20"],
      ["Montag, 20. Juli 2026", "2026-07-20"],
      ["Mittwoch, 1. März 2028", "2028-03-01"],
      ["20th July 2026", "2026-07-20"],
      ["Mon, 20 Jul 2026", "2026-07-20"],
      ["20th of July 2026", "2026-07-20"],
      ["2026\u201107\u201120", "2026-07-20"], // These are non-breaking hyphens.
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
      expect(parseDate(text), text).toBe(date);
  });

  test("reads a quarter as its first month", () => {
    for (const text of [
      "2027 Q3",
      "2027-Q3",
      "2027Q3",
      "Q3 2027",
      "Q3/27",
      "3Q27",
      "3. Quartal 2027",
      "Quarter 3, 2027"
    ])
      expect(parseDate(text), text).toBe("2027-07");
    for (const text of ["Q5 2027", "Q3", "Q3 FY27", "Q12 2027"]) expect(parseDate(text), text).toBeUndefined();
  });

  test("rejects impossible, incomplete and unrecognized dates", () => {
    for (const text of [
      "",
      "2027-02-29",
      "2027-13",
      "2027-00-01",
      "31.04.2027",
      "13/13/2027",
      "24-Oct",
      "1/27",
      "01-02-27", // Three different field orders are in common use.
      "Smarch 2027",
      "Jan Feb 2027",
      "Total",
      "last week",
      "x".repeat(200_000)
    ])
      expect(parseDate(text), text.slice(0, 20)).toBeUndefined();
  });

  test("uses the caller's description of the expected value in the error", () => {
    expect(parsePartialDate("soon", {requirement: "must be a month"})).toEqual({
      problem: 'must be a month, got "soon"'
    });
  });

  test("explains how to fix an Excel serial date", () => {
    expect(parseError("46388")).toBe(
      'must be a date such as 2026-01-31, got "46388" (format the cells as dates and save the file again)'
    );
  });

  test("rejects an ambiguous day and month unless another date in the table shows which comes first", () => {
    expect(parseError("1/2/2027")).toBe(
      'must be written as 2027-02-01 or 2027-01-02 to avoid ambiguity, got "1/2/2027"'
    );
    expect(parseError("1/2/2027", "3/4/2027", "2027-12-31", "")).toBeDefined();
    expect(parseDate("1/2/2027", "7/20/2026")).toBe("2027-01-02");
    expect(parseDate("1/2/2027", "20/7/2026")).toBe("2027-02-01");
    expect(parseError("1/2/2027", "7/20/2026", "20/7/2026")).toBeDefined(); // The other cells disagree.
    expect(parseDate("1/2/2027", "13/13/2027", "7/20/2026")).toBe("2027-01-02");
  });

  test('rejects "Jan 15" unless another date in the table shows that 15 is a year', () => {
    const problem = 'must be a date such as 2026-01-31, got "Jan 15" (include a four-digit year)';
    expect(parseError("Jan 15", "Apr 15")).toBe(problem);
    expect(parseError("15 Jan")).toBe(problem.replace("Jan 15", "15 Jan"));
    expect(parseDate("Jan 27", "Okt 27")).toBe("2027-01"); // German Excel writes months this way.
  });

  test("rejects 2027.1, which could be January or a truncated October", () => {
    expect(parseError("2027.1")).toContain("use 2027-01 or 2027-10");
    expect(parseDate("2027.10")).toBe("2027-10");
  });
});
