import {describe, expect, test} from "vitest";
import {formatScenarioFile} from "../../src/lib/inputs/scenario/file.js";
import {pickNonDefaultFields} from "../../src/lib/inputs/scenario/scenario.js";
import {commandLine, commandOutput} from "../support/cli-files.js";
import {catalog} from "../support/library.js";

const dates = "--today 2026-12-29 --horizon 1";
const milestones = "--milestones 2027-01:450,2027-10:600";

async function planFleet(flags: string, file = "") {
  const {output, said} = await commandLine(`plan ${dates} ${flags} --format json`, {"fleet.json": file});
  return {...JSON.parse(output).scenario, said};
}

describe("milestones without a fleet size", () => {
  test.each(["bom --format csv --sized-for first-order", "explain totals.vcpu.plan", "sweep --provider aws,gcp"])(
    "give %s the fleet of the first milestone",
    async (command) => {
      const run = async (flags: string) => {
        const {output, lines, said} = await commandLine(`${command} ${milestones} ${flags}`, {}, {today: "2026-12-29"});
        return {output, lines, said};
      };
      expect(await run("")).toEqual({...(await run("--clusters 450")), said: []});
    }
  );

  test("apply to compared files", async () => {
    const file = JSON.stringify({mode: "milestones", milestones: [{date: "2027-01-01", clusters: 450}]});
    const output = await commandOutput(`compare a.json b.json ${dates} --format json`, {
      "a.json": file,
      "b.json": "{}"
    });
    expect(JSON.parse(output).scenarios).toMatchObject([{scenario: {clusters: 450}}, {scenario: {clusters: 60}}]);
  });

  test("are interpolated if the first has passed", async () => {
    // January 1 is 31 of the 62 days from December 1 to February 1.
    expect(await planFleet("--milestones 2026-12:100:1000,2027-02:200:3000")).toMatchObject({
      clusters: 150,
      machines: 2_000,
      said: []
    });
  });
});

describe("a stated fleet size", () => {
  test("is kept, with a warning if the forecast starts elsewhere", async () => {
    expect(await planFleet(`${milestones} --clusters 100`)).toMatchObject({
      clusters: 100,
      said: [expect.stringMatching(/for 100 clusters.* at 450 clusters/)]
    });
  });

  test("is kept in a file that the site saved with the default size", async () => {
    const saved = {mode: "milestones", milestones: [{date: "2027-10-01", clusters: 600}], start: "2027-01-01"} as const;
    const files = [
      formatScenarioFile(pickNonDefaultFields(saved, catalog)),
      JSON.stringify({schema: "headroom.scenario/2", version: 10, ...saved})
    ];
    for (const file of files) expect((await planFleet("--scenario fleet.json", file)).clusters).toBe(60);
  });
});
