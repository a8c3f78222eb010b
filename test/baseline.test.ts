import {readdirSync, readFileSync} from "node:fs";
import {expect, test} from "vitest";
import {parseArguments} from "../src/lib/cli/arguments.js";
import {getExitCode} from "../src/lib/cli/exit-codes.js";
import {runCliCommand} from "../src/lib/cli/run.js";
import {formatPlanReport} from "../src/lib/export/plan-text.js";
import type {ConfigFile} from "../src/lib/operations/config/config-file.js";
import {plan} from "../src/lib/plan/plan.js";
import {scenarioPresets} from "../src/lib/scenario/scenario.js";
import {getErrorMessage} from "../src/lib/text/parse.js";
import {readInputFile} from "../src/system/read-file.js";
import {answers} from "./answers.js";
import {cliFiles} from "./cli-files.js";
import {filtered} from "./filters.js";
import {commandHelp} from "./help.js";
import {catalog, reference} from "./library.js";
import {compare} from "./measurements/compare.js";
import {onprem as priced} from "./priced.js";

// Not a check of the figures, which the goldens are: it makes a change of figures show in the diff. `npm run baseline` writes it.
for (const {id, input} of scenarioPresets) {
  test(`the plan of preset ${id} is the one committed`, async () => {
    const text = formatPlanReport(plan(input, priced), priced, undefined, {details: true});
    await expect(text).toMatchFileSnapshot(`baseline/${id}.txt`);
  });
}

test("what the pages say of three fleets is what is committed", async () => {
  await expect(answers()).toMatchFileSnapshot("baseline/answers.yaml");
});

test("the model against measured systems is what the page reads", async () => {
  const rows = compare(catalog, reference).map(({fitted: _, rows: __, ...row}) =>
    JSON.stringify(row, (_, value) => (typeof value === "number" ? Number(value.toPrecision(6)) : value))
  );
  await expect(`[\n${rows.join(",\n")}\n]\n`).toMatchFileSnapshot("../src/data/evidence.json");
});

/**
 * Sessions in a terminal, run anew: `$ headroom …` with what it prints, and its exit code where that is not 0. What stands
 * between `$ cat > NAME <<EOF` and `EOF` is a file that later commands read, beside those that they write themselves.
 */
for (const name of readdirSync("test/baseline").filter((file) => file.startsWith("commands-")))
  test(`the commands of ${name} answer as written there`, async () => {
    const file = `test/baseline/${name}`;
    await expect(await replayed(readFileSync(file, "utf8"))).toMatchFileSnapshot(`baseline/${name}`);
  });

async function replayed(session: string): Promise<string> {
  const files = new Map<string, string>();
  const answers: string[] = [];
  for (const step of session.split(/^(?=\$ )/m)) {
    const [, file, text] = /^\$ cat > (\S+) <<EOF\n(.*?^)EOF$/ms.exec(step) ?? [];
    if (file !== undefined && text !== undefined) files.set(file, text);
    const [line = ""] = step.split("\n", 1);
    const lines = text === undefined ? await answer(line.slice(2), files) : [`${text}EOF`];
    answers.push(line, ...lines);
  }
  return `${answers.join("\n")}\n`;
}

/** What a command line prints, through programs behind a bar such as head and grep; signs for spreadsheets are left out. */
async function answer(line: string, files: Map<string, string>): Promise<string[]> {
  const [command = "", ...filters] = line.split(" | ");
  const [program, ...args] = wordsOf(command);
  const {output, said, status} =
    program === "cat" ? {output: files.get(args[0] ?? ""), said: []} : await headroom(args, files);
  const input = (output ?? "").replace(/[\ufeff\r]/g, "");
  const text = filters.reduce((before, filter) => filtered(before, wordsOf(filter)), input);
  return [text.trimEnd(), ...said, status ? `exit ${status}` : ""].filter(Boolean);
}

const wordsOf = (line: string) => [...line.matchAll(/'([^']*)'|\S+/g)].map(([word, quoted]) => quoted ?? word);

/** The command line without a process of its own. */
async function headroom(args: readonly string[], files: Map<string, string>) {
  const said: string[] = [];
  const say = (sentence: string) => said.push(`headroom: ${sentence.replaceAll("\n", "; ")}`);
  const read = (file: string, most?: number) => files.get(file) ?? readInputFile(file, most);
  const write = (folder: string, written: readonly ConfigFile[]) => {
    for (const {path, text} of written) files.set(`${folder}/${path}`, text);
    return undefined;
  };
  const readIfPresent = (folder: string, path: string) => files.get(`${folder}/${path}`);
  const folder = (name: string) =>
    new Map(
      [...files].flatMap(([file, text]) => (file.startsWith(`${name}/`) ? [[file.slice(name.length + 1), text]] : []))
    );
  try {
    const command = parseArguments(args);
    if (command.name === "help") return {output: commandHelp(command.words[0]), said};
    const {
      output,
      over,
      stream,
      exitCode: code = getExitCode("failed")
    } = await runCliCommand(command, catalog, cliFiles({read, say, write, readFolder: folder, readIfPresent}));
    let rows = "";
    for await (const line of stream?.lines ?? []) rows += line;
    for (const note of stream?.notes() ?? []) say(note);
    if (over) say(over);
    return {output: output + rows, said, status: over ? code : 0};
  } catch (error) {
    say(getErrorMessage(error));
    return {output: "", said, status: getExitCode("badInput")};
  }
}
