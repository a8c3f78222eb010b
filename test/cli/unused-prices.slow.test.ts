// Checks that no command replaces a user's prices with built-in ones without saying so.

import {describe, expect, test} from "vitest";
import {addPlanToPage} from "../../src/lib/inputs/scenario/site-plan.js";
import {commandLine} from "../support/cli-files.js";

const scenario = {clusters: 30, provider: "aws", horizon: 12};
const files = {
  "missing.json": JSON.stringify({...scenario, ownBook: "acme.csv"}),
  "dublin.json": JSON.stringify({...scenario, regions: "London,Dublin", layout: "regional"}),
  "acme.csv": "id,usd\naws/us-east-1/gp3/capacity,0.04",
  "other.csv": "id,usd\naws/us-east-1/gp3/capacity,0.02",
  "dublin.csv": "id,usd\naws/eu-west-1/m6a.4xlarge/on-demand,0.1"
};

async function run(args: string, more: Record<string, string> = {}) {
  const {said: log, lines, ...result} = await commandLine(args, {...files, ...more});
  const output = result.output + lines.join("");
  return {output, log: log.join("\n"), all: [...log, output].join("\n").replace(/\s+/g, " ")};
}

const MISSING = "is not loaded";

describe("a missing price book", () => {
  test.each([
    "plan --format table",
    "bom --format csv",
    "plan --format json",
    "bom --table purchases --format csv",
    "grow --format table",
    "grow --format csv",
    "designs",
    "layouts",
    "risk --draws 100",
    "explain cost.month.plan",
    "sweep --clusters 10,20",
    "site --out plan.html"
  ])("is reported by %s", async (command) => {
    expect((await run(`${command} --scenario missing.json`)).all).toContain(MISSING);
  });

  test.each([
    "bom --table purchases --format csv --scenario missing.json",
    "site --out plan.html --scenario missing.json",
    "compare missing.json missing.json --format markdown"
  ])("is in the file from %s", async (command) => {
    expect((await run(command)).output).toContain(MISSING);
  });

  test("is not reported once any price file is given", async () => {
    expect((await run("bom --scenario missing.json --price-file other.csv")).all).not.toContain(MISSING);
  });

  test.each(["json", "scenario"])("is reported for a %s file that was written with one", async (format) => {
    const {output} = await run(`plan --clusters 30 --provider aws --price-file acme.csv --format ${format}`);
    expect((await run("bom --scenario saved.json", {"saved.json": output})).log).toContain('"acme.csv" is not loaded');
  });

  test("is reported for a plan from 0.8.0, which named it only in its cost", async () => {
    const saved = {schema: "headroom.plan/2", version: 15, scenario: {...scenario, ownBook: ""}};
    const old = JSON.stringify({...saved, cost: {ownBook: "acme.csv"}});
    expect((await run("bom --scenario old.json", {"old.json": old})).log).toContain('"acme.csv" is not loaded');
  });
});

describe("prices for a neighboring region", () => {
  const bom = "bom --scenario dublin.json --price-file dublin.csv --format csv";

  test("are reported if they do not apply", async () => {
    expect((await run(bom)).log).toContain("London uses the list prices of eu-west-2");
  });

  test.each(["eu-west-1", "eu-west-2"])("are not reported once the price region is %s", async (priceRegion) => {
    const regions = [
      {name: "London", share: 0.5, priceRegion},
      {name: "Dublin", share: 0.5}
    ];
    expect((await run(bom, {"dublin.json": JSON.stringify({...scenario, regions})})).log).toBe("");
  });
});

describe("the price book in a saved web page", () => {
  const page = addPlanToPage("<!doctype html><head></head>\n<body>", {
    query: "?clusters=30&provider=aws&ownBook=acme.csv&v=17",
    book: {name: "acme.csv", text: files["acme.csv"]}
  });
  const open = (args: string) => run(`${args} --scenario plan.html`, {"plan.html": page});

  test.each([
    ["is used", "plan", 0.04],
    ["gives way to --price-file", "plan --price-file other.csv", 0.02]
  ])("%s", async (_, args, usd) => {
    const {output, all} = await open(`${args} --format json --details`);
    const lines = JSON.parse(output).costLines;
    expect(lines.find(({item}: {item: string}) => item === "gp3/capacity").unitPrice.plan).toBe(usd);
    expect(all).not.toContain(MISSING);
  });

  test("is reported as missing on another provider", async () => {
    expect((await open("bom --provider gcp")).log).toContain(MISSING);
  });

  test("stays in a page that is written from it", async () => {
    expect((await open("site --out copy.html")).output).toContain("gp3/capacity,0.04");
  });
});
