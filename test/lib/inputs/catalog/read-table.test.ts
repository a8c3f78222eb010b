import {describe, expect, test} from "vitest";
import {readDataFile} from "../../../../src/data/read-data.js";
import {anyColumnsRowWithCitationSchema, parseDataTable} from "../../../../src/lib/inputs/catalog/read-table.js";
import {
  citedSourceErratumSchema,
  modelParameterSchema,
  scalingGuideBomRowSchema,
  scalingGuideTierSchema
} from "../../../../src/lib/inputs/catalog/schemas.js";

const tiers = readDataFile("guide/tiers.csv");
const readEditedTiers = (from: string, to: string) => () =>
  parseDataTable("guide/tiers.csv", tiers.replace(from, to), scalingGuideTierSchema);

describe("the CSV data table reader", () => {
  test("parses numbers and ignores a byte order mark", () => {
    const [small] = parseDataTable("guide/tiers.csv", `\ufeff${tiers}`, scalingGuideTierSchema);
    expect(small).toMatchObject({id: "small", clustersTo: 20, machinesBelow: 500});
  });

  test("accepts CRLF line endings and reads an empty cell as null", () => {
    expect(
      parseDataTable("guide/tiers.csv", tiers.replaceAll("\n", "\r\n"), scalingGuideTierSchema).at(-1)
    ).toMatchObject({
      clustersTo: null
    });
  });

  test("reports the file, row, column and expected value of an invalid cell", () => {
    expect(readEditedTiers("large,Large,3,100,500", "large,Large,3,1OO,500")).toThrowErrorMatchingInlineSnapshot(
      `[Error: guide/tiers.csv row 4, column clustersFrom: must be a whole number of at least 0, got "1OO"]`
    );
    expect(readEditedTiers("large,Large,3,100,500", "large,Large,3,-100,500")).toThrowErrorMatchingInlineSnapshot(
      `[Error: guide/tiers.csv row 4, column clustersFrom: must be a whole number of at least 0, got "-100"]`
    );
    expect(readEditedTiers("large,Large,3,100,500", "large,Large,3,NaN,500")).toThrowErrorMatchingInlineSnapshot(
      `[Error: guide/tiers.csv row 4, column clustersFrom: must be a whole number of at least 0, got "NaN"]`
    );
    expect(readEditedTiers("large,Large,3,100,500", "large,Large,3,,500")).toThrowErrorMatchingInlineSnapshot(
      `[Error: guide/tiers.csv row 4, column clustersFrom: must be a whole number of at least 0, got ""]`
    );
    expect(readEditedTiers("large,Large,3,100,500", "large,Large,3,100,half")).toThrowErrorMatchingInlineSnapshot(
      `[Error: guide/tiers.csv row 4, column clustersTo: must be a whole number of at least 0 or empty, got "half"]`
    );
    expect(readEditedTiers("large,Large,3", "huge,Large,3")).toThrowErrorMatchingInlineSnapshot(
      `[Error: guide/tiers.csv row 4, column id: must be one of small, medium, large, xl, extreme, got "huge"]`
    );
    expect(readEditedTiers("medium,Medium", "small,Medium")).toThrowErrorMatchingInlineSnapshot(
      `[Error: guide/tiers.csv row 3, column id: small appears twice]`
    );
  });

  test("rejects a file that ends inside a quoted cell", () => {
    const bill = readDataFile("guide/bill.csv");
    const truncated = bill.slice(0, bill.lastIndexOf('"'));
    expect(() => parseDataTable("guide/bill.csv", truncated, scalingGuideBomRowSchema)).toThrowError(
      /guide\/bill\.csv row \d+/
    );
  });

  test("reports at most ten errors", () => {
    const rules = readDataFile("rules.csv").replaceAll("2026-11-22", "yesterday");
    expect(() => parseDataTable("rules.csv", rules, modelParameterSchema)).toThrowError(
      /^(rules\.csv row .*\n){10}and \d+ more$/
    );
  });
});

describe("the YAML data table reader", () => {
  test("reports the file, line and key of an invalid entry", () => {
    const corrections = readDataFile("corrections.yaml");
    const change = (from: string, to: string) => () =>
      parseDataTable("corrections.yaml", corrections.replace(from, to), citedSourceErratumSchema);
    expect(change("kind: arithmetic", "kind: wrong")).toThrowErrorMatchingInlineSnapshot(
      `[Error: corrections.yaml line 5, column kind: must be one of arithmetic, rounding, missing, scope, contradiction, flag, metric, manifest, got "wrong"]`
    );
    expect(change('matters: "bill#stated"', 'matters: "cost"')).toThrowErrorMatchingInlineSnapshot(
      `[Error: corrections.yaml line 5, column matters: must be a site page with an optional anchor, such as targets#etcd, got "cost"]`
    );
    expect(change("sources: [S001]", "sources: []")).toThrowErrorMatchingInlineSnapshot(
      `[Error: corrections.yaml line 5, column sources: must name at least one source, got []]`
    );
    expect(change("- id: stated-small-storage", "- id: [")).toThrowError(/^corrections\.yaml line \d+: /);
    expect(() =>
      parseDataTable("corrections.yaml", "a: 1", citedSourceErratumSchema)
    ).toThrowErrorMatchingInlineSnapshot(`[Error: corrections.yaml: must be a list of entries]`);
  });
});

describe("the reader for data tables with arbitrary columns", () => {
  test("infers each cell's type but requires a source for every row", () => {
    const text = "id,cores,note,more,source,section,kind\na,1.5,fast,,S001,Tables,guide";
    expect(JSON.stringify(parseDataTable("any.csv", text, anyColumnsRowWithCitationSchema))).toBe(
      '[{"id":"a","cores":1.5,"note":"fast","more":null,"source":"S001","section":"Tables","kind":"guide"}]'
    );
    expect(() => parseDataTable("any.csv", text.replace("S001", ""), anyColumnsRowWithCitationSchema)).toThrow(
      "any.csv row 2, column source"
    );
  });
});
