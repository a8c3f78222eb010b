// Opens the documents that earlier releases saved as links, files, a web page and a team's site.

import {readFileSync} from "node:fs";
import {describe, expect, test} from "vitest";
import {parseComparison, parseMemo} from "../src/lib/analyses/compare/document.js";
import {migrateCopies, resolveCopy} from "../src/lib/analyses/compare/sheet/migrate.js";
import {applyOption, type Sheet} from "../src/lib/analyses/compare/sheet/sheet.js";
import {formatSheet, parseSheet} from "../src/lib/analyses/compare/sheet/stored.js";
import {priceBookIds} from "../src/lib/inputs/catalog/price-books.js";
import {parseAddress} from "../src/lib/inputs/scenario/address.js";
import {parseScenarioFile} from "../src/lib/inputs/scenario/file.js";
import {extractPageSpecificQueryParams, parseScenarioQuery} from "../src/lib/inputs/scenario/link.js";
import {omitResult} from "../src/lib/inputs/scenario/saved-result.js";
import {completeScenario} from "../src/lib/inputs/scenario/scenario.js";
import {plan, type ScenarioInput} from "../src/library.js";
import {catalog, priceBook} from "./support/library.js";
import {readRecords} from "./support/released.js";

/** A document with options, and the columns that the decision memo showed for it. */
interface RecordedDocument {
  readonly title: string;
  readonly columns: readonly object[];
  readonly link: string;
  readonly file: object;
}

const today = "2027-01-09";
const context = {catalog, today, books: await Promise.all(priceBookIds.map(priceBook))};

/** Each document's columns, as its user entered them and as that release counted their management clusters. */
const expectedColumns: Readonly<Record<string, readonly (readonly string[])[]>> = {
  "0.12.0": [
    ["150 clusters on onprem with 1", "220 clusters on onprem with 1, selected", "400 clusters on onprem with 1"],
    ["150 clusters on onprem with 1, own price, selected", "150 clusters on onprem with 2, survives a region"],
    ["150 clusters on aws with 1", "150 clusters on onprem with 1, selected"],
    ["200 clusters on azure with 1", "200 clusters on gcp with 1, selected", "200 clusters on onprem with 1"],
    [
      "180 clusters on azure with 1",
      "180 clusters on onprem with 1",
      "180 clusters on onprem with 1, own price, selected",
      "180 clusters on onprem with 2, survives a region",
      "360 clusters on onprem with 1"
    ]
  ],
  "1.0.0": [
    ["180 clusters on azure with 1", "180 clusters on onprem with 1, selected", "180 clusters on onprem with 2"],
    ["300 clusters on onprem with 1, approved, selected", "300 clusters on onprem with 3"],
    ["420 clusters on aws with 2, survives a region", "420 clusters on onprem with 2, survives a region, selected"],
    [
      "180 clusters on azure with 1",
      "180 clusters on onprem with 1",
      "180 clusters on onprem with 2",
      "360 clusters on onprem with 1, selected"
    ]
  ]
};

function openSheet(current: ScenarioInput, comparison: string): Sheet {
  const {baseline = current, sheet, copies, problems} = parseComparison(comparison, catalog);
  expect(problems).toEqual([]);

  const resolved = copies.map((copy) => ({input: resolveCopy(copy, current, context), name: copy.name}));
  const text = sheet || formatSheet(migrateCopies(omitResult(current), baseline, resolved, context));
  const opened = parseSheet(text, omitResult(current), context);
  expect(opened.problems).toEqual([]);
  return opened.sheet ?? expect.unreachable();
}

/** Describes the inputs and the number of management clusters of each column. */
function listColumns(current: ScenarioInput, comparison: string): string[] {
  const sheet = openSheet(current, comparison);
  const columns = sheet.options.map((option) => {
    const {input} = applyOption(sheet, option);
    const {clusters, priceBook, prices, survive, approved} = completeScenario(input, catalog);
    const facts = [
      `${clusters} clusters on ${priceBook} with ${plan(input, {today}).summary.managementClusters}`,
      survive !== "none" && `survives a ${survive}`,
      Object.keys(prices).some((id) => id.startsWith(priceBook)) && "own price",
      approved && "approved",
      option.id === sheet.selected && "selected"
    ];
    return facts.filter(Boolean).join(", ");
  });
  return columns.sort();
}

describe.each(Object.entries(expectedColumns))("release %s", (release, columns) => {
  const documents = readRecords<RecordedDocument>(`options-${release}`);

  describe.each(documents.map((recorded, index) => ({...recorded, expected: columns[index]})))("$title", (recorded) => {
    test("opens from its link with each column", () => {
      const {query = ""} = parseAddress(new URL(recorded.link, "https://example.com"));
      const {input, problems} = parseScenarioQuery(query, catalog);
      expect(problems).toEqual([]);
      expect(recorded.expected).toHaveLength(recorded.columns.length);
      expect(listColumns(input, extractPageSpecificQueryParams(query))).toEqual(recorded.expected);
    });

    test("opens from its file with each column", () => {
      const {input, comparison = ""} = parseScenarioFile(JSON.stringify(recorded.file), catalog);
      expect(listColumns(input, comparison)).toEqual(recorded.expected);
    });
  });

  test("a file keeps the memo's text", () => {
    const {comparison = ""} = parseScenarioFile(JSON.stringify(documents.at(-1)?.file), catalog);
    expect(parseMemo(comparison)).toMatchObject({
      decision: "Approve the first order.",
      rationale: "Warsaw can wait a year."
    });
  });

  // Both files omit what is the same for every plan, such as the scripts.
  const read = (name: string) => readFileSync(`test/released/pages/${name}-${release}.html`, "utf8");

  test("a saved web page opens with its options", () => {
    const {input, comparison = ""} = parseScenarioFile(read("web-page"), catalog);
    expect(listColumns(input, comparison)).toEqual(columns.at(-1));
    expect(openSheet(input, comparison).options.map(({name}) => name)).toContain("Two sites");
  });

  test("a team's site opens with its plan and its price book", () => {
    const {input, book} = parseScenarioFile(read("team-site"), catalog);
    expect(input).toMatchObject({name: "Bank", clusters: 420, hosts: "new", ownBook: book?.name});
    expect(book?.text).toContain("28000,31000,45000");
  });
});
