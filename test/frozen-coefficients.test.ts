import {csvParse} from "d3-dsv";
import {describe, expect, test} from "vitest";
import {readDataFile} from "../src/data/read-data.js";
import {freezeTable, frozenTables} from "./support/frozen-coefficients.js";

describe("the frozen coefficients", () => {
  test("replace only their own cells, so a new row or column needs no copy", () => {
    const text = 'id,value,added,why\na,1,5,"One, or so"\nnew,2,6,\n';
    expect(freezeTable(text, {a: {value: 1.5}})).toBe('id,value,added,why\na,1.5,5,"One, or so"\nnew,2,6,\n');
  });

  test.each(Object.entries(frozenTables))("of %s are cells that exist, and that this test reads", (table, values) => {
    const rows = new Map(csvParse(readDataFile(table)).map((row) => [row.id, row]));
    for (const [id, cells] of Object.entries(values))
      for (const [column, value] of Object.entries(cells))
        expect(rows.get(id)?.[column], `${id}, ${column}`).toBe(String(value));
  });
});
