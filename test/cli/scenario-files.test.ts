import {readFileSync} from "node:fs";
import {Ajv2020} from "ajv/dist/2020.js";
import {describe, expect, test} from "vitest";
import {parse, stringify} from "yaml";
import {readSavedScenario} from "../../src/cli/saved-scenario.js";
import {cliFiles, commandLine, commandOutput} from "../support/cli-files.js";
import {catalog} from "../support/library.js";

const validate = new Ajv2020({strict: false}).compile(
  JSON.parse(readFileSync("schema/headroom.scenario.2.json", "utf8"))
);
const run = (text: string) => commandLine("plan --scenario fleet --format scenario", {fleet: text});
const readSettings = async (text: string) => JSON.parse((await run(text)).output);

const FLEET = `# yaml-language-server: $schema=headroom.scenario.2.json
schema: headroom.scenario/2
version: 17
clusters: 70 # from the inventory
regions: [fra, ams]
start: 2027-03
`;

describe("a YAML scenario", () => {
  test.each([
    ["comments", FLEET],
    ["a document marker", `---\n${FLEET}---\n`],
    ["Windows line ends and a byte order mark", `\ufeff${FLEET.replaceAll("\n", "\r\n")}`],
    ["a JSON value", `${FLEET}prices: {"onprem/pue": 1.5}\n`],
    ["no schema", "clusters: 70\nregions:\n  - fra\n  - ams\nstart: 2027-03\n"]
  ])("opens with %s", async (_, text) => {
    const settings = await readSettings(text);
    expect(settings).toMatchObject({clusters: 70, regions: ["fra", "ams"]});
    expect(settings.start).toMatch(/^2027-03/);
  });

  test("keeps the recorded result of the JSON file that it was converted from", async () => {
    const json = await commandOutput("plan --clusters 70 --format scenario");
    const text = stringify({$schema: "schema.json", $comment: "Ours", ...JSON.parse(json)}, {sortMapEntries: true});
    const {input} = await readSavedScenario("fleet", catalog, cliFiles({read: () => text}));
    expect(input.saved?.hardware).toEqual(JSON.parse(json).saved.hardware);
  });

  test.each([
    ["clusters: 70\nclusters: 70\n", /is not valid YAML: Map keys must be unique at line 2/],
    ["clusters: 70\n---\nclusters: 70\n", "has 2 YAML documents"],
    ["cluster: 60\n", "Did you mean clusters?"],
    ["clusters: many\n", "clusters must be"],
    ["prices: &self\n  a: *self\n", "refers to itself"]
  ])("is refused with a reason: %j", async (text, reason) => {
    await expect(run(text)).rejects.toThrow(reason);
  });

  test("is not confused with JSON that follows a warning", async () => {
    expect(await readSettings('headroom: a warning\n{\n  "clusters": 70\n}\n')).toMatchObject({clusters: 70});
  });
});

describe("the scenario schema", () => {
  const [, example = ""] = /```yaml\n(schema: headroom.*?)```/s.exec(readFileSync("docs/cli.md", "utf8")) ?? [];

  test.each([
    parse(example),
    {$schema: "./headroom.scenario.2.json", $comment: "Ours", clusters: 70},
    {environments: "production:70%,test:30%"},
    {regions: "us:0.6,eu:0.4", growthPercent: "30%", objectRetentionDays: "13mo", centralizeMetrics: "yes"}
  ])("accepts what the CLI does: %j", async (scenario) => {
    expect([validate(scenario), validate.errors]).toEqual([true, null]);
    expect((await readSettings(JSON.stringify(scenario))).schema).toBe("headroom.scenario/2");
  });

  test.each([{clusters: "many"}, {clusters: 0}, {cluster: 60}, {centralizeMetrics: "maybe"}])(
    "rejects %j",
    (scenario) => {
      expect(validate(scenario)).toBe(false);
    }
  );
});

describe("another file in place of a scenario", () => {
  const cluster = {apiVersion: "cluster.x-k8s.io/v1beta1", kind: "Cluster", metadata: {name: "a"}};

  test.each([
    [`${stringify(cluster)}---\n${stringify(cluster)}`, "use --classes fleet"],
    [JSON.stringify({apiVersion: "v1", items: [cluster], kind: "List"}, null, 2), "use --classes fleet"],
    [readFileSync("package.json", "utf8"), "is not a scenario"]
  ])("is named as such (%#)", async (text, reason) => {
    await expect(run(text)).rejects.toThrow(reason);
  });

  test("--growth with a rate names --growth-percent", async () => {
    await expect(commandLine("plan --growth 25")).rejects.toThrow("use --growth-percent 25");
  });
});

describe("a percentage that looks like a fraction", () => {
  const listQuestions = async (flags: string, text = "{}") =>
    (await commandLine(`plan --format scenario --scenario fleet ${flags}`, {fleet: text})).said.filter((line) =>
      line.includes("Did you mean")
    );

  test.each([
    ["--growth-percent 0.25", "--growth-percent 0.25 means 0.25%. Did you mean 25?"],
    ["--headroom-percent 0.3", "--headroom-percent 0.3 means 0.3%. Did you mean 30?"],
    ["--discount-percent 0.07", "--discount-percent 0.07 means 0.07%. Did you mean 7?"]
  ])("is questioned in %s", async (flags, question) => {
    expect(await listQuestions(flags)).toEqual([question]);
  });

  test("is questioned in a handwritten file", async () => {
    expect(await listQuestions("", "growthPercent: 0.25\n")).toEqual([
      "--scenario fleet: growthPercent 0.25 means 0.25%. Did you mean 25?"
    ]);
  });

  test.each(["--growth-percent 0.25%", "--growth-percent 0", "--rtt-ms 0.5"])("is accepted in %s", async (flags) => {
    expect(await listQuestions(flags)).toEqual([]);
  });
});

test("a JSON scenario with 40,000 prices is refused before they are validated", async () => {
  const prices = Object.fromEntries(Array.from({length: 40_000}, (_, index) => [`p${index}`, 1]));
  await expect(commandLine("plan --scenario a.json", {"a.json": JSON.stringify({prices})})).rejects.toThrow(
    "prices has more than 20,000 entries"
  );
});
