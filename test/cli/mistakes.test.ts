import {describe, expect, test} from "vitest";
import {parseArguments} from "../../src/cli/arguments.js";
import {commandLine} from "../support/cli-files.js";

describe("a natural mistake", () => {
  test.each([
    ["plan --cluster 250", "Did you mean --clusters 250?"],
    ["plan --region a,b", "Did you mean --regions?"],
    ["plan --host new", "Did you mean --hosts?"],
    ["plan --cloud aws", "Did you mean --provider?"],
    ["prices --regions westeurope", "Did you mean --region?"],
    ["plan --provider azur", /aws, eks, .*got "azur". Did you mean azure\?$/],
    ["plan --layout regonal", "Did you mean regional?"],
    ["plan --format tabel", "Did you mean table?"],
    ["plan --currency EUR", "such as EUR:0.92"],
    ["plan --thanos", "Did you mean --centralize-metrics?"],
    ["plan --nodes 900", "Did you mean --machines?"],
    ["plan -o plan.csv", "Did you mean --out?"],
    ["plan --output plan.csv", "Did you mean --out?"],
    ["plan --output json", "Did you mean --format?"],
    ["plan -o csv", "unknown flag -o. Did you mean --format?"],
    ["compare a.json b.json -ojson", "Did you mean --format?"],
    ["plan -clusters 40", "Did you mean --clusters?"],
    ["plan --capi-version 1.1.2", /The nearest version is v1.3$/],
    ["plan --provider-version v1.1", /The nearest version is v1.4$/],
    ["config --format json --kubernetes-version 1.39", /The nearest version is v1.38$/],
    ["plan fleet.csv a.json", "use --scenario a.json"],
    ["bom --fleet fleet.csv", 'as in "headroom bom fleet.csv"'],
    ["bom -f fleet.csv", 'as in "headroom bom fleet.csv"'],
    ["plan --scenario fleet.xlsx", 'as in "headroom plan fleet.xlsx"'],
    ["plan --json", "Did you mean --format json?"],
    ["bom --json", 'For JSON, run "headroom plan --format json"'],
    ["grow 250", "use --clusters 250"],
    ["plan fleet.csv hosts.xlsx", "--existing-hosts"],
    ["plan --out bom.xlsx", "must end in .json or .txt"]
  ])("%s names the right flag or value", async (line, advice) => {
    await expect(commandLine(line)).rejects.toThrow(advice);
  });
});

describe("--out", () => {
  test.each([
    ["bom --out bom.csv", "csv"],
    ["plan --out plan.json", "json"],
    ["plan --out plan", "json"],
    ["plan --out fleet.json --format scenario", "scenario"],
    ["bom --out order.csv --needed-by 2027-06-01", "csv"],
    ["grow --out months.csv", "csv"],
    ["compare a.json b.json --out review.md", "markdown"],
    ["explain totals.nodes.plan --out why.txt", "text"]
  ])("%s has the format %s, also in a terminal", (line, format) => {
    expect(parseArguments(line.split(" "), {isTerminal: true}).format).toBe(format);
  });
});
