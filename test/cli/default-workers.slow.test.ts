// Checks that NKP's default of four workers gets a warning, and fails --fail-on hard only if it cannot run the fleet.

import {readFileSync} from "node:fs";
import {describe, expect, test} from "vitest";
import {commandLine} from "../support/cli-files.js";

const WARNING = "pool is not N+1";

async function check(command: string, files: Record<string, string> = {}) {
  const {over, output, said} = await commandLine(`${command} --today 2027-01-20`, files);
  return {failure: over ?? "", text: [output, ...said].join(" ").replace(/\s+/g, " ")};
}

describe("four chosen workers", () => {
  const checkPool = (clusters: number, pool: string, flags = "--fail-on hard") =>
    check(`plan --clusters ${clusters} --pool platform=${pool} ${flags}`);

  // With all four up, 28.2 cores are left for pods. Ultimate requests 25.4, plus 0.1 per cluster.
  test.each([
    [12, "cannot be scheduled while a worker is down"],
    [60, "may stay Pending even with every worker up"]
  ])("pass with a warning for %i clusters", async (clusters, effect) => {
    const {failure, text} = await checkPool(clusters, "4:8x32");
    expect(failure).toBe("");
    expect(text).toContain(WARNING);
    expect(text).toContain(effect);
  });

  test("do not fail if the user adds a fifth", async () => {
    expect((await checkPool(60, "5:8x32")).failure).toBe("");
  });

  test("fail --fail-on soft", async () => {
    expect((await checkPool(12, "4:8x32", "--fail-on soft")).failure).toContain(WARNING);
  });

  test.each([
    ["there are only three", 12, "3:8x32", ""],
    ["they are smaller than the default", 12, "4:4x16", ""],
    ["their disks are too small", 12, "4:8x32:50GB", ""],
    ["they have 440 pod slots for over 600 pods", 300, "4:8x32", ""],
    ["the plan must survive a zone", 12, "4:8x32", "--survive zone"]
  ])("fail if %s", async (_, clusters, pool, flags) => {
    expect((await checkPool(clusters, pool, `${flags} --fail-on hard`)).failure).toContain("too small");
  });
});

test("four running workers pass with a warning", async () => {
  const nodes = "controlPlanes:3,controlPlaneVcpu:4,controlPlaneGiB:16,workers:4,workerVcpu:8,workerGiB:32";
  const {failure, text} = await check(`plan --clusters 12 --existing-nodes ${nodes} --fail-on hard`);
  expect(failure).toBe("");
  expect(text).toContain(WARNING);
});

describe.each(["--clusters 12 --edition pro", "fleets/mutual-64.csv --hubs"])("the plan of 0.11.0 for %s", (flags) => {
  const lines = readFileSync("test/released/saved-0.11.0.jsonl", "utf8").trim().split("\n");
  const {file, approved} = lines.map((line) => JSON.parse(line)).find((saved) => saved.flags.startsWith(flags));
  const {saved, ...settings} = file;
  const files = {
    "approved.json": JSON.stringify(approved),
    "locked.json": JSON.stringify({...settings, ...saved.hardware})
  };

  test.each(["plan --scenario approved.json", "grow --scenario approved.json", "plan --scenario locked.json"])(
    "passes with a warning: %s",
    async (command) => {
      const {failure, text} = await check(`${command} --fail-on hard`, files);
      expect(failure).toBe("");
      expect(text).toContain(WARNING);
    }
  );

  test("fails once the fleet has outgrown the approved workers", async () => {
    const {failure} = await check("plan --scenario approved.json --clusters 600 --fail-on hard", files);
    expect(failure).toContain("too small for 600 clusters");
  });
});
