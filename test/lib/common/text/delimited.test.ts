import {dsvFormat} from "d3-dsv";
import * as fc from "fast-check";
import {describe, expect, test} from "vitest";
import {MAX_TABLE_CELLS, splitDelimitedRows} from "../../../../src/lib/common/text/delimited.js";
import {readTextTable} from "../../../../src/lib/common/text/tables.js";

describe("delimited text parsing", () => {
  test("finds the same cells and row numbers as d3-dsv", async () => {
    const text = fc.string({unit: fc.constantFrom("a", "b", " ", ",", ",", '"', "\n", "\r\n"), size: "medium"});
    const property = fc.property(text, (body) => {
      const csv = `${body}x`; // d3-dsv drops a final line break, even inside an unclosed quote
      const expected = dsvFormat(",")
        .parseRows(csv)
        .map((row, index) => {
          const cells = row.map((cell) => cell.trim().replace(/\s*\n\s*/g, " "));
          return {number: index + 1, cells: cells.slice(0, cells.findLastIndex(Boolean) + 1)};
        });
      expect(splitDelimitedRows(csv, ",").rows).toMatchObject(expected.filter(({cells}) => cells.length));
    });
    await fc.assert(property, {numRuns: 1_000});
  });

  test("stores neither empty rows nor trailing empty cells", () => {
    expect(splitDelimitedRows('a,,b,,\n\n,"", ,\nc\n', ",").rows).toEqual([
      {number: 1, cells: ["a", "", "b"], width: 5},
      {number: 4, cells: ["c"], width: 1}
    ]);
  });

  test("stops reading one row after the row limit", () => {
    expect(splitDelimitedRows("a\n".repeat(100), ",", 10).rows).toHaveLength(11);
  });

  test("rejects a table with more than 5,000,000 cells and names the row that exceeds the limit", () => {
    const {rows, problem} = splitDelimitedRows(`a\n${",".repeat(MAX_TABLE_CELLS)}b`, ",");
    expect(rows).toEqual([]);
    expect(problem).toMatch(/^row 2: .*5,000,000 cells/);
  });
});

describe("text table parsing", () => {
  test("skips the blank lines of a table that is aligned with spaces", () => {
    const text = `NAME   NODES\n${"   \n".repeat(1_000)}shop   12\n`;
    const {bodyRows: filled} = readTextTable(text, {isHeader: (names) => names.includes("nodes"), maxRows: 5});
    expect(filled).toMatchObject([{place: "row 1002", cells: ["shop", "12"]}]);
  });
});
