import {describe, expect, test} from "vitest";
import {parseArguments} from "../../src/cli/arguments.js";
import {commandLine} from "../support/cli-files.js";

const parse = (line: string, isTerminal = false) => parseArguments(line.split(" "), {isTerminal});

describe("default output format", () => {
  test.each([
    ["plan", "table", "json"],
    ["grow", "table", "json"],
    ["risk", "table", "json"],
    ["layouts", "table", "table"],
    ["explain totals.nodes.plan", "text", "text"],
    ["sweep", "csv", "csv"],
    ["sweep --out rows.csv --parquet", "csv", "csv"],
    ["bom --format csv", "csv", "csv"],
    ["plan --details", "table", "table"],
    ["grow --rows schedule", "csv", "csv"],
    ["risk --rows tornado", "csv", "csv"]
  ])("headroom %s defaults to %s on a terminal and %s in a pipe", (line, atTerminal, piped) => {
    expect([parse(line, true).format, parse(line).format]).toEqual([atTerminal, piped]);
  });

  test("a flag that implies a format, such as --details, conflicts with any other --format", () => {
    expect(() => parse("grow --details --format json")).toThrow("--details requires --format table");
    expect(() => parse("grow --rows months --format table")).toThrow("--rows requires --format csv");
    expect(() => parse("bom --details --format csv")).toThrow("--details requires --format table");
  });

  test("--needed-by conflicts with any table but the purchase list", () => {
    expect(() => parse("bom --table storage --needed-by 2027-06-01")).toThrow("--needed-by requires --table purchases");
  });

  test.each(["bom", "csv", "order", "storage", "network"])("plan has no format %s", (format) => {
    expect(() => parse(`plan --format ${format}`)).toThrow(/--format must be .*json/);
  });
});

describe("a flag whose setting is stored under another name", () => {
  test("sets that setting", () => {
    expect(parse("plan --centralize-metrics true").input).toEqual({centraliseMetrics: true});
    expect(parse("verify --cluster a.txt --baseline fleet.json").madeBy).toBe("fleet.json");
  });

  test.each(["centralise-metrics", "book", "own-hosts", "pools"])("is unknown as --%s", (stored) => {
    expect(() => parse(`plan --${stored} x`)).toThrow(`unknown flag --${stored}`);
  });

  test("is named in an error", async () => {
    await expect(commandLine("plan --price-file missing.csv")).rejects.toThrow("--price-file missing.csv:");
  });
});

describe("value aliases", () => {
  test.each([
    ["plan --etcd-nodes dedicated", "plan --etcd-nodes own"],
    ["plan --observability-nodes Dedicated", "plan --observability-nodes own"],
    ["sweep --controller-nodes dedicated,shared", "sweep --controller-nodes own,shared"],
    ["plan --fail-on soft,quota", "plan --fail-on advice,quota"],
    ["plan --monthly-costs licenses:100", "plan --monthly-costs licences:100"],
    ["plan --prices onprem/amortization-months:48", "plan --prices onprem/amortisation-months:48"]
  ])("%s is the same as %s", (standard, released) => {
    expect(parse(standard)).toEqual(parse(released));
  });

  test("an alias is not expanded in the value of an unrelated flag, such as --name", () => {
    expect(parse("plan --name dedicated").input.name).toBe("dedicated");
  });
});

describe("typo suggestions", () => {
  test.each([
    ["pln", '"plan"'],
    ["help grwo", '"grow"'],
    ["plan --clusers 3", "--clusters"],
    ["plan --centralize", "--centralize-metrics"],
    ["plan --licence 3", "--licenses"]
  ])("for %s, the error suggests %s", (line, suggestion) => {
    expect(() => parse(line)).toThrow(`Did you mean ${suggestion}?`);
  });

  test.each(["shrink", "plan --zebras 5", "plan --parque"])("for %s, the error suggests nothing", (line) => {
    expect(() => parse(line)).toThrow(/^unknown (?!.*Did you mean)/);
  });
});

describe("--replace", () => {
  test.each([
    "--clusters 5 --replace --clusters 6",
    "--clusters 4 --replace --clusters 5 --replace --clusters 6",
    "--set input/clusters=5 --replace --clusters 6",
    "--replace --clusters 6"
  ])("lets the last value win in %s", (flags) => {
    expect(parse(`plan ${flags}`).input).toEqual({clusters: 6});
  });

  test("drops what the replaced flag implied", () => {
    expect(parse("plan --provider eks --replace --provider gcp").input).toEqual({provider: "gcp"});
    expect(parse("plan --classes a.csv --replace --classes edge:4:1:2:1").lists).toBeUndefined();
  });

  test.each(["--clusters 5 --clusters 6 --replace", "--replace --clusters 5 --clusters 6"])("rejects %s", (flags) => {
    expect(() => parse(`plan ${flags}`)).toThrow("--clusters is specified twice");
  });
});
