import {readFileSync} from "node:fs";
import {describe, expect, test} from "vitest";
import {parseComparisonQuery} from "../../../../src/lib/analyses/compare/link.js";
import {formatUsd} from "../../../../src/lib/common/text/format.js";
import {EARLIER_RELEASE_NOTICE} from "../../../../src/lib/inputs/scenario/earlier-release.js";
import {formatScenarioFile, parseScenarioFile} from "../../../../src/lib/inputs/scenario/file.js";
import {
  formatScenarioQuery,
  parseSavedScenarioQuery,
  parseScenarioQuery
} from "../../../../src/lib/inputs/scenario/link.js";
import {commandLine, commandOutput} from "../../../support/cli-files.js";
import {catalog} from "../../../support/library.js";

const readStoredPlan = (schema: number) =>
  readFileSync(`test/released/plan-${schema}.jsonl`, "utf8").split("\n")[0] ?? "";

describe("an earlier release", () => {
  test.each([
    ["?clusters=300&basis=demand&v=8", true],
    ["?clusters=300&basis=demand&v=10", true],
    ["?clusters=300&basis=demand", true],
    ["?clusters=300", false],
    ["?clusters=300&basis=demand&v=999", false],
    [formatScenarioQuery({clusters: 300}, catalog), false]
  ])("wrote the link %s: %s", (link, isEarlier) => {
    expect("earlierRelease" in parseScenarioQuery(link, catalog)).toBe(isEarlier);
    expect("earlierRelease" in parseComparisonQuery(`?a=${link.slice(1).replaceAll("&", ";")}`, catalog)).toBe(
      "earlierRelease" in parseSavedScenarioQuery(link, catalog)
    );
  });

  test.each([
    [{schema: "headroom.scenario/2", version: 10}, true],
    [{schema: "headroom.scenario/2"}, true],
    [{schema: "headroom.scenario/1"}, true],
    [{clusters: 300}, false],
    [JSON.parse(formatScenarioFile({})), false]
  ])("wrote the file %j: %s", (file, isEarlier) => {
    expect("earlierRelease" in parseScenarioFile(JSON.stringify(file), catalog)).toBe(isEarlier);
  });
});

describe("the CLI", () => {
  const listNotices = async (command: string, text: string) =>
    (await commandLine(command, {"old.json": text, "hosts.csv": "name,cores,memory GiB\na,64,512"})).said.filter(
      (line) => line.includes(EARLIER_RELEASE_NOTICE)
    );
  const explain = "explain totals.nodes.plan --scenario old.json";

  test("prints the notice once, although an import reads the file again", async () => {
    const file = JSON.stringify({schema: "headroom.scenario/2", version: 10});
    expect(await listNotices(`${explain} --existing-hosts hosts.csv`, file)).toEqual([
      `--scenario old.json: ${EARLIER_RELEASE_NOTICE}`
    ]);
  });

  test.each([1, 2])("shows both costs of a version %i plan, without applying flags to either", async (schema) => {
    const text = readStoredPlan(schema);
    const current = await commandOutput("plan --scenario old.json --format json", {"old.json": text});
    const before = formatUsd(JSON.parse(text).cost.month.plan);
    const now = formatUsd(JSON.parse(current).summary.amortizedMonthlyUsd);

    expect(await listNotices(`${explain} --clusters 900`, text)).toEqual([
      expect.stringContaining(`was ${before} and is now ${now}.`)
    ]);
    expect(await listNotices(explain, current)).toEqual([]);
  });

  test("says when the saved cost used a custom price book", async () => {
    const stored = JSON.parse(readStoredPlan(2));
    const text = JSON.stringify({...stored, cost: {...stored.cost, ownBook: "prices.csv"}});
    expect(await listNotices(explain, text)).toEqual([expect.stringContaining("with a custom price book")]);
  });
});
