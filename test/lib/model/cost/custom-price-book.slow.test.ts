import {csvParse, csvParseRows} from "d3";
import {describe, expect, test} from "vitest";
import {readDataFile} from "../../../../src/data/read-data.js";
import {onPremCostInputMinimums, priceBookIds} from "../../../../src/lib/inputs/catalog/price-books.js";
import {loadPriceBook} from "../../../../src/lib/inputs/catalog/price-tables.js";
import {findPrice, listPrices, listReferenceRegions} from "../../../../src/lib/inputs/catalog/regional-prices.js";
import {formatPriceBookCsv, loadCustomPriceBook} from "../../../../src/lib/model/cost/custom-price-book.js";
import {findSuspiciousPrices} from "../../../../src/lib/model/cost/price-table.js";
import {hostBook} from "../../../fixtures/host-book.js";

const books = await Promise.all(priceBookIds.map((id) => loadPriceBook(id, readDataFile)));
const [onprem, aws] = books as [(typeof books)[0], (typeof books)[0]];

const HEADER = "id,region,item,term,usd,unit,vcpu,memory_gib,continent,latitude,longitude\n";
const NEW_ROW = "aws/lab-1/x9.large/on-demand,lab-1,x9.large,on-demand,0.5,USD/h,16,128,europe,52,4.5\n";
const parse = (...lines: string[]) => loadCustomPriceBook(lines.join("\n"), aws).book;
const price = (book: typeof aws, id: string) => findPrice(book, id);

/** Returns a book with its exported prices in one list, whether they are stored or derived. */
const getContents = (book: typeof aws) => ({
  ...book,
  builtIn: undefined,
  instances: listPrices(book, listReferenceRegions(book))
});

describe("price book CSV export", () => {
  test("writes one row per price or parameter, with instance and region details", () => {
    const rows = csvParse(formatPriceBookCsv(aws).replace("\ufeff", ""));
    expect(rows).toHaveLength(listPrices(aws, listReferenceRegions(aws)).length + aws.traffic.length);
    expect(rows.find(({id}) => id === "aws/us-east-1/m6i.xlarge/on-demand")).toMatchObject({
      region: "us-east-1",
      usd: "0.192",
      unit: "USD/h",
      all_upfront: "false",
      as_of: "2026-08-22",
      vcpu: "4",
      memory_gib: "16",
      architecture: "x86",
      continent: "north-america"
    });
    expect(rows.find(({id}) => id === "traffic/kb-per-write")).toMatchObject({
      usd: "",
      low: "0.7",
      likely: "3",
      high: "12"
    });
  });
});

describe("price book CSV import", () => {
  test("round-trips every built-in price book", () => {
    for (const book of books) {
      const {customName, version, ...read} = loadCustomPriceBook(formatPriceBookCsv(book), book, {name: "mine"}).book;
      expect(getContents({customName: "", version: book.version, ...read})).toEqual(getContents(book));
      expect(customName).toBe("mine");
      expect(version).toMatch(new RegExp(`^${book.version}\\+[0-9a-f]{8}$`));
    }
  });

  test("overrides prices by ID and leaves the others unchanged", () => {
    const id = "aws/us-east-1/m6i.xlarge/on-demand";
    const book = parse("id,usd", `${id},0.15`);
    expect(price(book, id)).toMatchObject({
      usd: 0.15,
      source: "own",
      kind: "published",
      asOf: null,
      confidence: "high"
    });
    expect(price(book, "aws/us-east-1/m6i.xlarge/3yr")).toEqual(price(aws, "aws/us-east-1/m6i.xlarge/3yr"));
    expect(book.version).not.toBe(parse("id,usd", `${id},0.16`).version);
    expect(price(parse("id,usd,as_of,source", `${id},0.15,2026-11,quote 17`), id)).toMatchObject({
      source: "quote 17",
      asOf: "2026-11"
    });
  });

  test('fills a parameter\'s empty "low" and "high" columns from its "likely" column', () => {
    const {book} = loadCustomPriceBook(
      "id,usd,likely,low,high\nonprem/pue,,1.2,,\ntraffic/queried-share,,0.1,0.05,0.3\n",
      onprem
    );
    expect(book.host.find(({id}) => id === "onprem/pue")).toMatchObject({
      low: 1.2,
      likely: 1.2,
      high: 1.2,
      source: "own"
    });
    expect(book.traffic[0]).toMatchObject({low: 0.05, likely: 0.1, high: 0.3, date: null});
  });

  test("adds a new instance type and region whose details appear in only one row", () => {
    const {book} = loadCustomPriceBook(
      `${HEADER}${NEW_ROW}aws/lab-1/x9.large/3yr,lab-1,x9.large,3yr,0.2,USD/h,,,,,\naws/lab-1/gp3/capacity,lab-1,gp3/capacity,,0.09,USD/GiB-month,,,,,\n`,
      aws
    );
    expect(book.shapes.at(-1)).toMatchObject({
      instance: "x9.large",
      family: "x9",
      vcpu: 16,
      memoryGiB: 128,
      localDisk: ""
    });
    expect(book.shapes.at(-1)?.volumes).toContain("gp3");
    expect(book.regions.at(-1)).toMatchObject({
      id: "aws/lab-1",
      region: "lab-1",
      continent: "europe",
      isDefault: false
    });
    expect(book.instances.slice(-2).map(({term, usd}) => [term, usd])).toEqual([
      ["on-demand", 0.5],
      ["3yr", 0.2]
    ]);
    expect(book.services.at(-1)).toMatchObject({item: "gp3/capacity", above: 0, upTo: null, confidence: "high"});
  });

  test("reports the row and column of each invalid cell", () => {
    const id = "aws/us-east-1/m6i.xlarge/on-demand";
    expect(() =>
      parse("id,usd,unit,as_of,confidence,all_upfront", `${id},-3,USD/GiB,last week,sure,maybe`)
    ).toThrowErrorMatchingInlineSnapshot(`
    [Error: row 2, column unit: must be "USD/h" for this id, got "USD/GiB"
    row 2, column usd: must be a number of at least 0, got -3
    row 2, column all_upfront: must be true or false, got "maybe"
    row 2, column as_of: must be a date such as 2026-01-31, got "last week"
    row 2, column confidence: must be one of high, medium, low, got "sure"]
  `);
    expect(() => parse("id,usd", `${id},`, ",0.1", `${id},0.1`)).toThrowErrorMatchingInlineSnapshot(`
    [Error: row 2, column usd: is missing
    row 3, column id: is missing
    row 4, column id: aws/us-east-1/m6i.xlarge/on-demand appears twice]
  `);
    expect(() => parse("id,usd", `${id},NaN`)).toThrowErrorMatchingInlineSnapshot(
      `[Error: row 2, column usd: must be a number of at least 0, got "NaN"]`
    );
  });

  test("rejects zero for a parameter that is used as a divisor", () => {
    const read = (row: string) => () => loadCustomPriceBook(`id,usd,low,likely,high\n${row}`, onprem).book;
    expect(read("onprem/overcommit,,,0,")).toThrowErrorMatchingInlineSnapshot(
      `[Error: row 2, column likely: must be a number of at least 0.1, got 0]`
    );
    expect(read("onprem/amortisation-months,,0,36,60")).toThrowErrorMatchingInlineSnapshot(
      `[Error: row 2, column low: must be a number of at least 1, got 0]`
    );
    for (const [id, minimum] of Object.entries(onPremCostInputMinimums))
      expect(read(`${id},,,${minimum},`)).not.toThrow();
  });

  test("infers the decimal separator from the file and rejects ambiguous numbers", () => {
    // The list price is $0.192.
    const id = "aws/us-east-1/m6i.xlarge/on-demand";
    const usd = (...lines: string[]) => price(parse(...lines), id)?.usd;
    const other = `${id.replace("m6i", "m7i")}`;
    expect(usd("id;usd", `${id};0,25`)).toBe(0.25);
    expect(usd("id;usd", `${id};2,125`, `${other};0,3`)).toBe(2.125);
    expect(usd("id;usd", `${id};1.002,5`)).toBe(1002.5);
    expect(usd("id,usd", `${id},"1,002.50"`)).toBe(1002.5);
    expect(usd("id,usd", `${id},1.500E-01`)).toBe(0.15);
    expect(usd("id,usd", `${id},$0.15`)).toBe(0.15);
    expect(usd("id;usd", `${id};2.125`, `${other};0,3`)).toBe(2125);
    // Comma-separated files use a decimal point by default.
    expect(usd("id,usd", `${id},2.125`)).toBe(2.125);
    expect(() => usd("id;usd", `${id};2.125`)).toThrowErrorMatchingInlineSnapshot(
      `[Error: row 2, column usd: must be written as 2125 or 2.1250 to avoid ambiguity, got "2.125"]`
    );
    expect(() => usd("id\tusd", `${id}\t2.125`)).toThrow("row 2, column usd: must be written as 2125 or 2.1250");
  });

  /** Simulates opening an exported price book in Excel and saving the cells as displayed. */
  const savedByExcel = (book: typeof aws, separator: string, formatCell: (cell: string) => string) =>
    csvParseRows(formatPriceBookCsv(book).slice(1))
      .map((row) => row.map((cell) => `"${formatCell(cell).replaceAll('"', '""')}"`).join(separator))
      .join("\r\n");
  const monthsInEnglish = ["Jan", "Feb", "Mar", "Apr", "May", "Jun", "Jul", "Aug", "Sep", "Oct", "Nov", "Dec"];
  const monthsInGerman = ["Jan", "Feb", "Mrz", "Apr", "Mai", "Jun", "Jul", "Aug", "Sep", "Okt", "Nov", "Dez"];

  test("reads a price book saved by English or German Excel without changes", () => {
    const english = (cell: string) =>
      cell
        .replace(/^(true|false)$/, (word) => word.toUpperCase())
        .replace(/^\d{4,}$/, (digits) => (digits.startsWith("20") ? digits : Number(digits).toLocaleString("en-US")))
        .replace(/^(\d{4})-(\d\d)-(\d\d)$/, (_, year, month, day) => `${Number(month)}/${Number(day)}/${year}`)
        .replace(/^20(\d\d)-(\d\d)$/, (_, year, month) => `${monthsInEnglish[Number(month) - 1]}-${year}`);
    const german = (cell: string) =>
      cell
        .replace(/^(true|false)$/, (word) => (word === "true" ? "WAHR" : "FALSCH"))
        .replace(/^(-?\d+)\.(\d+)$/, "$1,$2")
        .replace(/^(\d{4})-(\d\d)-(\d\d)$/, "$3.$2.$1")
        .replace(/^20(\d\d)-(\d\d)$/, (_, year, month) => `${monthsInGerman[Number(month) - 1]} ${year}`);
    for (const book of books)
      for (const text of [savedByExcel(book, ",", english), savedByExcel(book, ";", german)]) {
        const {customName: _, version: __, ...read} = loadCustomPriceBook(text, book).book;
        expect(getContents({customName: "", version: book.version, ...read})).toEqual(getContents(book));
      }
  });
});

describe("implausible price warnings", () => {
  test("flags only prices that differ from the built-in price by 100× or more", () => {
    // In this price book, a server costs $43,750 and a kWh costs $0.146.
    const shipped = hostBook();
    const findWarnings = (row: string, changed = {}) =>
      Object.fromEntries(
        findSuspiciousPrices(loadCustomPriceBook(`id,likely,low,high\n${row}`, shipped).book, changed, shipped)
      );
    expect(findWarnings("onprem/server-usd,43.75,,")).toEqual({
      "onprem/server-usd": "onprem/server-usd: 43.75 is 1,000× lower than Headroom's 43,750"
    });
    expect(findWarnings("onprem/usd-per-kwh,14.6,,")).toEqual({
      "onprem/usd-per-kwh": "onprem/usd-per-kwh: 14.6 is 100× higher than Headroom's 0.146"
    });
    expect(findWarnings("onprem/server-usd,43750,40,48000")).toEqual({
      "onprem/server-usd": "onprem/server-usd, low: 40 is 1,094× lower than Headroom's 43,750"
    });
    expect(findWarnings("onprem/server-usd,4375,,")).toEqual({});
    // A price of zero means that the item is free.
    expect(findWarnings("onprem/usd-per-kw-month,0,,")).toEqual({});
    expect(findWarnings("onprem/pue,1.2,,", {"onprem/server-usd": 438})).toEqual({});
    expect(Object.keys(findWarnings("onprem/pue,1.2,,", {"onprem/server-usd": 43.75}))).toEqual(["onprem/server-usd"]);
  });
});

describe("a hand-written price book CSV", () => {
  test("accepts a parameter's value in the usd column and an uppercase confidence level", () => {
    const {book} = loadCustomPriceBook("id,usd,confidence\nonprem/server-usd,41355,MEDIUM", onprem);
    expect(book.host.find(({id}) => id === "onprem/server-usd")).toMatchObject({likely: 41_355, confidence: "medium"});
  });
});
