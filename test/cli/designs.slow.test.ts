import {csvParse} from "d3-dsv";
import {describe, expect, test} from "vitest";
import {commandLine, commandOutput} from "../support/cli-files.js";

const fleet = "--clusters 200 --regions us,eu --horizon 12 --survive management-cluster --max-blast-radius 25%";
const readJson = async (command: string) => JSON.parse(await commandOutput(`${command} --format json`));

describe("headroom designs", () => {
  test("puts the recommended design first, and each row's flags and scenario reproduce its TCO", async () => {
    const {designs} = await readJson(`designs ${fleet}`);
    expect(designs[0]).toMatchObject({isRecommended: true, meetsRequirements: true, managementClusters: 4});

    for (const {flags, tco} of designs)
      expect((await readJson(`grow ${fleet} ${flags}`.trim())).summary.tcoUsd).toBe(tco);
    const files = {"design.json": JSON.stringify(designs[0].scenario)};
    expect(JSON.parse(await commandOutput("grow --scenario design.json --format json", files)).summary.tcoUsd).toBe(
      designs[0].tco
    );
  });

  test("prints the same ranking as CSV", async () => {
    const {designs} = await readJson(`designs ${fleet}`);
    const rows = csvParse((await commandOutput(`designs ${fleet} --format csv`)).slice(1));
    expect(rows.map(({tco_usd}) => Number(tco_usd))).toEqual(designs.map(({tco}: {tco: number}) => tco));
  });

  test("gives headroom layouts its advice", async () => {
    const {designs} = await readJson(`designs ${fleet}`);
    const {advice} = await readJson(`layouts ${fleet}`);
    expect(advice).toMatchObject({layout: designs[0].layout, changes: designs[0].changes});
  });
});

describe("--fail-on requirements", () => {
  const growing = "--clusters 100 --to 900 --by 2028-12 --rto-minutes 150 --fail-on requirements";

  test.each(["plan", "grow"])("checks every month in %s", async (command) => {
    expect((await commandLine(`${command} ${growing}`)).over).toMatch(
      /^check failed: rto-minutes: misses the RTO of 150 min from \w+ 202\d/
    );
  });

  test("fails a plan that is over budget today", async () => {
    expect((await commandLine("plan --clusters 100 --budget 10 --fail-on requirements")).over).toContain(
      "exceeds the budget"
    );
  });
});
