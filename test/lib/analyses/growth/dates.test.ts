import * as fc from "fast-check";
import {describe, expect, test} from "vitest";
import {parseDate} from "../../../../src/lib/common/text/dates.js";
import type {FleetSizeMilestone} from "../../../../src/lib/inputs/scenario/field-kinds.js";
import {formatMilestones, parseMilestones, validateMilestones} from "../../../../src/lib/inputs/scenario/milestones.js";
import {addDays, addMonths, countDaysBetweenIsoDates} from "../../../../src/lib/model/base/forecast-dates.js";
import {parseMilestonesTable} from "../../../support/milestones.js";

describe("date parsing and arithmetic", () => {
  test("parses days and months in ISO, US and German formats", () => {
    for (const [text, date] of [
      ["2027-01-31", "2027-01-31"],
      [" 2027-02 ", "2027-02-01"],
      ["2028-02-29", "2028-02-29"],
      ["2000-02-29", "2000-02-29"],
      ["31.12.2027", "2027-12-31"],
      ["12/31/2027", "2027-12-31"],
      ["2027-1-1", "2027-01-01"],
      ["Jan-27", "2027-01-01"]
    ] as const)
      expect(parseDate(text)).toEqual({date});
  });

  test("rejects impossible, ambiguous and out-of-range dates", () => {
    for (const wrong of [
      "2027-02-29",
      "2100-02-29",
      "2027-04-31",
      "2027-13",
      "2027-00-01",
      "2027-01-00",
      "1999-12-31",
      "2200-01",
      "1/2/2027",
      "2027",
      ""
    ])
      expect(parseDate(wrong), wrong).toHaveProperty("problem");
  });

  test("adds months, clamping to the last day of a shorter month", () => {
    expect(addMonths("2027-01-31", 1)).toBe("2027-02-28");
    expect(addMonths("2028-01-31", 1)).toBe("2028-02-29");
    expect(addMonths("2027-01-31", 2)).toBe("2027-03-31");
    expect(addMonths("2027-12-15", 1)).toBe("2028-01-15");
    expect(addMonths("2027-01-15", -1)).toBe("2026-12-15");
    expect(addMonths("2027-01-15", -13)).toBe("2025-12-15");
    expect(addMonths("2028-02-29", 12)).toBe("2029-02-28");
    expect(addMonths("2028-02-29", 120)).toBe("2038-02-28");
    expect(addMonths("2027-05-31", 0)).toBe("2027-05-31");
  });

  test("adds days across month and year boundaries", () => {
    expect(addDays("2028-02-28", 1)).toBe("2028-02-29");
    expect(addDays("2027-02-28", 1)).toBe("2027-03-01");
    expect(addDays("2027-01-01", -1)).toBe("2026-12-31");
  });

  test("counts the days between two dates, including leap days", () => {
    expect(countDaysBetweenIsoDates("2028-01-01", "2029-01-01")).toBe(366);
    expect(countDaysBetweenIsoDates("2027-01-01", "2028-01-01")).toBe(365);
    expect(countDaysBetweenIsoDates("2027-03-01", "2027-02-01")).toBe(-28);
  });
});

const twoMilestones = [
  {date: "2027-01-01", clusters: 300, machines: 6_000},
  {date: "2027-07-15", clusters: 1_400, machines: 28_000}
];

describe("a list of growth milestones (fleet sizes by date)", () => {
  test("passes validation if it is well formed or empty", () => {
    expect(validateMilestones(twoMilestones)).toEqual({milestones: twoMilestones});
    expect(validateMilestones([])).toEqual({milestones: []});
  });

  test("fails validation with an error that names the invalid entry and the reason", () => {
    for (const [value, problem] of [
      ["x", "must be a list of milestones with the fields date, clusters and machines"],
      [[null], 'entry 1: date must be a date between 2000 and 2199, such as 2027-01 or 2027-01-31, got ""'],
      [
        [{...twoMilestones[0], clusters: Number.NaN}],
        'entry 1: clusters must be a whole number from 1 to 50000, got "NaN"'
      ],
      [
        [{...twoMilestones[0], nodes: 5}],
        'entry 1: must contain only date, clusters and machines, got the extra value "nodes"'
      ]
    ] as const)
      expect(validateMilestones(value)).toEqual({problem});
  });

  test("serializes to a URL parameter", () => {
    expect(formatMilestones(twoMilestones)).toBe("2027-01:300:6000,2027-07-15:1400:28000");
  });

  test("round-trips through a URL parameter, TSV and JSON", async () => {
    const milestone = fc.record({
      after: fc.integer({min: 1, max: 400}),
      clusters: fc.integer({min: 1, max: 50_000}),
      more: fc.integer({min: 0, max: 1_000_000})
    });
    await fc.assert(
      fc.property(fc.array(milestone, {maxLength: 60}), (rows) => {
        let date = "2026-12-31";
        const milestones = rows.map(({after, clusters, more: extraMachines}): FleetSizeMilestone => {
          date = addDays(date, after);
          return {date, clusters, machines: clusters + extraMachines};
        });
        expect(parseMilestones(formatMilestones(milestones))).toEqual({milestones});
        const lines = milestones.map(({date, clusters, machines}) => [date, clusters, machines].join("\t"));
        expect(parseMilestonesTable(["date\tclusters\tmachines", ...lines].join("\n"))).toEqual(
          lines.length ? {milestones} : {problem: expect.stringContaining("at least one usable row")}
        );
        expect(validateMilestones(JSON.parse(JSON.stringify(milestones)))).toEqual({milestones});
      })
    );
  });
});
