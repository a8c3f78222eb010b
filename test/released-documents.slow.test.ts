// Opens the documents that release 0.12.0 saved as links, files, a web page and a team's site.

import {readFileSync} from "node:fs";
import {describe, expect, test} from "vitest";
import {parseComparison, parseMemo} from "../src/lib/analyses/compare/document.js";
import {migrateCopies, resolveCopy} from "../src/lib/analyses/compare/sheet/migrate.js";
import {applyOption} from "../src/lib/analyses/compare/sheet/sheet.js";
import {formatSheet, parseSheet} from "../src/lib/analyses/compare/sheet/stored.js";
import {formatUsdInCurrency, getDisplayCurrency} from "../src/lib/common/text/currency.js";
import {priceBookIds} from "../src/lib/inputs/catalog/price-books.js";
import {parseAddress} from "../src/lib/inputs/scenario/address.js";
import {parseScenarioFile} from "../src/lib/inputs/scenario/file.js";
import {extractPageSpecificQueryParams, parseScenarioQuery} from "../src/lib/inputs/scenario/link.js";
import {omitResult} from "../src/lib/inputs/scenario/saved-result.js";
import {plan, type ScenarioInput} from "../src/library.js";
import {catalog, priceBook} from "./support/library.js";
import {readRecords} from "./support/released.js";

/** A document with options, and the columns that the decision memo showed for it. */
interface RecordedDocument {
  readonly title: string;
  readonly columns: readonly {readonly name: string; readonly tco: string; readonly isSelected?: true}[];
  readonly link: string;
  readonly file: object;
}

const today = "2027-01-05";
const documents = readRecords<RecordedDocument>("options-0.12.0");
const books = await Promise.all(priceBookIds.map(priceBook));

const context = {catalog, today, books};

/** Returns the TCO of each column, and which one is selected, after the sheet has been saved and opened again. */
function listColumns(current: ScenarioInput, comparison: string): string[] {
  const {baseline = current, copies, problems} = parseComparison(comparison, catalog);
  expect(problems).toEqual([]);

  const resolved = copies.map((copy) => ({input: resolveCopy(copy, current, context), name: copy.name}));
  const migrated = migrateCopies(omitResult(current), baseline, resolved, context);
  const {sheet = migrated, problems: reopened} = parseSheet(formatSheet(migrated), omitResult(current), context);
  expect(reopened).toEqual([]);

  const columns = sheet.options.map((option) => {
    const {input} = applyOption(sheet, option);
    // Release 0.12.0 left out the platform's etcd writes, whose replication costs about $1/month in a cloud.
    const overrides = {...input.overrides, "writes/argo-cd/writesPerSecond": 0};
    const tco = formatUsdInCurrency(
      plan({...input, overrides}, {today}).summary.tcoUsd ?? 0,
      getDisplayCurrency(input)
    );
    return describeColumn(tco, option.id === sheet.selected);
  });
  return columns.sort();
}

const describeColumn = (tco: string, isSelected?: boolean): string => (isSelected ? `${tco}, selected` : tco);

/**
 * Corrected results apply to stored plans too. Prometheus now has fewer series and controllers have a standby, which
 * changes the workers or the disks of these columns. The first now fits four servers with 128 GiB instead of 192 GiB,
 * which cost 4 × $2,240 and about $35/month less. Every other column has its recorded TCO.
 */
const correctedTcos: Readonly<Record<string, string>> = {
  "$65,791": "$55,574",
  "$28,128": "$27,754",
  "$28,268": "$28,160",
  "$42,739": "$41,200",
  "$51,153": "$51,050",
  "€30,257": "€30,513"
};

const omitNames = ({columns}: RecordedDocument): string[] =>
  columns.map(({tco, isSelected}) => describeColumn(correctedTcos[tco] ?? tco, isSelected)).sort();

describe.each(documents)("a document with $title", (recorded) => {
  test("opens from its link with the TCO of each column", () => {
    const {query = ""} = parseAddress(new URL(recorded.link, "https://example.com"));
    const {input, problems} = parseScenarioQuery(query, catalog);
    expect(problems).toEqual([]);
    expect(listColumns(input, extractPageSpecificQueryParams(query))).toEqual(omitNames(recorded));
  });

  test("opens from its file with the TCO of each column", () => {
    const {input, comparison = ""} = parseScenarioFile(JSON.stringify(recorded.file), catalog);
    expect(listColumns(input, comparison)).toEqual(omitNames(recorded));
  });
});

test("a file keeps the memo's text", () => {
  const {comparison = ""} = parseScenarioFile(JSON.stringify(documents.at(-1)?.file), catalog);
  expect(parseMemo(comparison)).toEqual({
    decision: "Approve the first order.",
    decisionFor: "",
    rationale: "Warsaw can wait a year."
  });
});

// Both files omit what is the same for every plan, such as the scripts.
describe("a page", () => {
  const read = (name: string) => readFileSync(`test/released/pages/${name}-0.12.0.html`, "utf8");

  test("that was saved as a web page opens with its options", () => {
    const {input, comparison = ""} = parseScenarioFile(read("web-page"), catalog);
    expect(listColumns(input, comparison)).toEqual(omitNames(documents.at(-1) as RecordedDocument));
    expect(parseComparison(comparison, catalog).copies[0]?.name).toBe("Two sites");
  });

  test("of a team's site opens with its plan and its price book", () => {
    const {input, book} = parseScenarioFile(read("team-site"), catalog);
    expect(input).toMatchObject({name: "Bank", clusters: 420, hosts: "new", ownBook: book?.name});
    expect(book?.text).toContain("28000,31000,45000");
  });
});
