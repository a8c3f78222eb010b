import {execFileSync} from "node:child_process";
import {csvParse} from "d3-dsv";
import {describe, expect, test} from "vitest";
import {commandOutput} from "../support/cli-files.js";
import {sampleCases} from "../support/tries.js";

/** Splits a command line into arguments with a real shell. */
const splitInShell = (line: string) =>
  execFileSync("sh", ["-c", `printf '%s\\0' ${line}`], {encoding: "utf8"})
    .split("\0")
    .slice(0, -1);

const run = (line: string) => commandOutput(splitInShell(line));
const readJson = async (line: string) => JSON.parse(await run(`${line} --format json`));

/** Finds each run of flags in a report, as a user would select it: up to the punctuation or the end of the line. */
const findFlags = (text: string) =>
  text.match(/(?<=^|[ (])--[a-z](?:\\\n|[^\n)])*?(?=\)|\.?$|\. )/gm) ?? ([] as string[]);

describe.each(
  sampleCases([
    "--provider vsphere --clusters 200 --centralize-metrics true --horizon 6",
    "--provider aws --clusters 300 --centralize-metrics true --commitment 1yr --set input/scrapeSeconds=15 --budget 900 --horizon 3",
    "--clusters 300 --regions us,eu --layout single --management-clusters 1 --failover-reserve none --management-topology compact --survive region --rto-minutes 1 --max-blast-radius 25% --horizon 3"
  ])
)("after %s", (fleet) => {
  test("the flags of every design, saving and relaxation reproduce its TCO", async () => {
    const {designs, savings, relaxations, withinBudget} = await readJson(`designs ${fleet}`);
    const rows: {flags: string; tco: number}[] = [...designs, ...relaxations, ...savings, withinBudget ?? []].flat();
    expect(rows.some(({flags}) => flags.startsWith("--replace"))).toBe(true);
    for (const {flags, tco} of rows) expect((await readJson(`grow ${fleet} ${flags}`)).summary.tcoUsd, flags).toBe(tco);

    const printed = findFlags(await run(`designs ${fleet}`)).map((flags) => splitInShell(flags).join(" "));
    expect(new Set(printed)).toEqual(new Set(rows.map(({flags}) => flags).filter(Boolean)));
    const csv = csvParse((await run(`designs ${fleet} --format csv`)).slice(1));
    expect(csv.map(({flags}) => flags?.replace(/^'/, ""))).toEqual(rows.slice(0, csv.length).map(({flags}) => flags));
  });

  test("the flags of each layout give the TCO that it shows", async () => {
    const [table = "", list = ""] = (await run(`layouts ${fleet} --details`)).split(/^Layouts and flags to add:$/m);
    const entries =
      list
        .split("\n\n")[0]
        ?.split(/^\d+\. /m)
        .slice(1) ?? [];
    const rows = table.split("\n").filter((line) => /^\d+\. /.test(line));
    expect(entries.length).toBeGreaterThan(2);

    for (const [index, entry] of entries.entries())
      for (const flags of findFlags(entry)) {
        const tco = (await readJson(`grow ${fleet} ${flags}`)).summary.tcoUsd;
        expect(rows[index], flags).toContain(` $${Math.round(tco).toLocaleString("en-US")}`);
      }
  });

  test("the flags of the layout advice and of every alternative select their settings", async () => {
    const {advice} = await readJson(`layouts ${fleet}`);
    const alternatives = advice.questions.flatMap(({answers}: {answers: {instead: {changes: object} | null}[]}) =>
      answers.flatMap(({instead}) => instead?.changes ?? [])
    );
    const expected = [advice.changes ?? [], alternatives].flat();

    const [, afterTable = ""] = (await run(`layouts ${fleet} --details`)).split(/^Notes:$/m);
    const printed = findFlags(afterTable);
    expect(printed).toHaveLength(expected.length);
    for (const [index, flags] of printed.entries())
      expect((await readJson(`plan ${fleet} ${flags}`)).scenario, flags).toMatchObject(expected[index]);
  });
});

test("the flag of every optional tier works after the flags that turned it off", async () => {
  const command = "plan --centralize-metrics false --etcd-nodes shared --horizon 1";
  const section = (await run(`${command} --details`)).split("Optional tiers")[1]?.split("\n\n")[0] ?? "";
  const printed = findFlags(section);
  expect(printed).toContain("--replace --centralize-metrics true");
  for (const flags of printed) expect(await run(`${command} ${flags} --format scenario`)).not.toBe("");
});
