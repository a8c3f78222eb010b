// Runs every command that the README and the manual show in a shell block.

import {readdirSync, readFileSync} from "node:fs";
import {expect, test} from "vitest";
import {parseArguments} from "../../src/cli/arguments.js";
import {commandLine} from "../support/cli-files.js";

const pages = ["README.md", ...readdirSync("docs").flatMap((name) => (name.endsWith(".md") ? `docs/${name}` : []))];

/** Lists the arguments of each command in a page's shell blocks, without redirections and comments. */
function listCommands(page: string): {page: string; line: string; args: string[]}[] {
  const blocks = readFileSync(page, "utf8").match(/```sh\n.*?```/gs) ?? [];
  const text = blocks.join("\n").replace(/ \\\n\s*/g, " ");
  return Array.from(
    text.matchAll(/^\s*(?:npm run --silent )?headroom (?:-- )?(.*?)(?: [>#] .*)?$/gm),
    ([, line = ""]) => ({
      page,
      line,
      args: Array.from(line.matchAll(/"([^"]*)"|\S+/g), ([word, quoted]) => quoted ?? word)
    })
  );
}

const commands = pages.flatMap(listCommands);

/** These read a running cluster or a folder. The tests of `verify`, `config` and the CI recipe provide those. */
const needsEnvironment = ({line}: {line: string}): boolean =>
  /--cluster |--classes (?:clusters|-)(?: |$)|--diff |--force/.test(line);

const files = {
  "examples/fleet.csv": readFileSync("examples/fleet.csv", "utf8"),
  "fleet.json": /```json\n(.*?)```/s.exec(readFileSync("docs/cli.md", "utf8"))?.[1] ?? ""
};

test("the manual has commands to check", () => {
  expect(commands.length).toBeGreaterThan(25);
});

test.each(commands.filter(needsEnvironment))("$page has valid flags in: $line", ({args}) => {
  expect(parseArguments(args).name).toBe(args[0]);
});

test.each(commands.filter((command) => !needsEnvironment(command)))("$page runs: $line", async ({args}) => {
  expect((await commandLine(args, files)).over).toBe("");
});
