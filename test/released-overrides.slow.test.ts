import {readdirSync, readFileSync} from "node:fs";
import {csvParse} from "d3-dsv";
import {describe, expect, test} from "vitest";
import {parseScenarioFile} from "../src/lib/inputs/scenario/file.js";
import {parseScenarioQuery} from "../src/lib/inputs/scenario/link.js";
import {applyOverrides} from "../src/lib/inputs/scenario/overrides/apply.js";
import {indexOverridableParameters} from "../src/lib/inputs/scenario/overrides/parameters.js";
import {listWithdrawnOverrideNotices} from "../src/lib/inputs/scenario/overrides/withdrawn.js";
import {commandLine} from "./support/cli-files.js";
import {catalog} from "./support/library.js";

const FOLDER = "test/released/overrides";
const offered = indexOverridableParameters(catalog);

// Each file lists what one release accepted: 0.3.0 is commit 07c93df5, and 0.4.0 is commit e51d69b3.
const releases = readdirSync(FOLDER).map((file) => ({
  file,
  released: csvParse(readFileSync(`${FOLDER}/${file}`, "utf8")).map((row) => ({
    id: String(row.id),
    value: Number(row.default || row.max),
    min: Number(row.min),
    max: Number(row.max)
  }))
}));

test("every released override opens from a file and from a link", () => {
  // Most releases list the same IDs with the same values.
  const distinct = new Map(releases.flatMap(({released}) => released.map((row) => [`${row.id}:${row.value}`, row])));
  for (const [pair, {id, value}] of distinct) {
    const overrides = {[id]: value};
    const {input} = parseScenarioFile(JSON.stringify({overrides}), catalog);
    expect(input).toEqual({overrides});
    expect(() => applyOverrides(catalog, input)).not.toThrow();
    expect(parseScenarioQuery(`?overrides=${pair}`, catalog)).toEqual({input, problems: []});
  }
});

describe.each(releases)("every override ID in $file", ({released}) => {
  test("still applies, or gets a notice", () => {
    expect(released.length).toBeGreaterThan(1_000);
    const isSilent = (id: string) => !offered.has(id) && !listWithdrawnOverrideNotices({[id]: 1}).length;
    expect(released.filter(({id}) => isSilent(id))).toEqual([]);
  });

  test("keeps its range", () => {
    const narrowed = released.filter(({id, min, max}) => {
      const current = offered.get(id);
      return current && (current.min > min || current.max < max);
    });
    expect(narrowed).toEqual([]);
  });
});

describe("an override whose table row was removed", () => {
  test("is ignored with a notice", async () => {
    const command = "bom --centralize-metrics true --horizon 1 --table storage";
    const {output, said} = await commandLine(`${command} --set rule/thanos-max-stream-series=1000000`);
    expect(said).toEqual(["Override rule/thanos-max-stream-series is ignored: use rule/thanos-stream-series instead."]);
    expect(output).toBe((await commandLine(command)).output);
  });

  test("is not confused with a misspelled ID that resembles a withdrawn one", async () => {
    await expect(commandLine("plan --set component/kubelett/coresPerObject=1")).rejects.toThrow("is not a known");
  });
});
