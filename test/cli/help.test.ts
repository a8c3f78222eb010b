import {describe, expect, test} from "vitest";
import {parseArguments} from "../../src/cli/arguments.js";
import {cliCommandNames, cliFlagDefinitions} from "../../src/cli/flags.js";
import {fieldKeys, toFlagName} from "../../src/lib/inputs/scenario/fields.js";
import {modernizeLegacyFlagName} from "../../src/lib/inputs/scenario/flag-names.js";
import {commandHelp} from "../support/help.js";

const longLines = (text: string) => text.split("\n").filter((line) => line.length > 100);
const listedFlags = (text: string) => [...text.matchAll(/^ {2}--([a-z-]+)/gm)].map(([, flag]) => flag);

/** Returns the arguments of each example, without shell redirections. */
function examplesIn(text: string): string[][] {
  const [, block = ""] = /^Examples?:\n((?:.+\n)+)/m.exec(text) ?? [];
  return [...block.matchAll(/^ {2}headroom (.*?)(?: > \S+)?$/gm)].map(([, line = ""]) =>
    line.replaceAll('"', "").split(" ")
  );
}

describe("headroom --help", () => {
  const text = commandHelp();

  test("fits on one screen", () => {
    expect(text.split("\n").length).toBeLessThanOrEqual(35);
    expect(longLines(text)).toEqual([]);
  });

  test("lists every command and exit code", () => {
    for (const name of [...cliCommandNames, 0, 1, 2, 3, 4]) expect(text).toContain(`\n  ${name}  `);
  });

  test("has three valid examples", () => {
    expect(examplesIn(text).map((args) => parseArguments(args).name)).toEqual(["plan", "grow", "config"]);
  });
});

describe.each(cliCommandNames)("headroom %s --help", (command) => {
  const text = commandHelp(command);

  test("is available as --help, -h and the help command", () => {
    for (const line of [`${command} --help`, `help ${command}`, `${command} -h`])
      expect(parseArguments(line.split(" "))).toMatchObject({name: "help", positionals: [command]});
  });

  test("has a usage line and valid examples", () => {
    expect(text).toMatch(new RegExp(`^Usage:\\s+headroom ${command}`, "m"));
    expect(examplesIn(text).map((args) => parseArguments(args).name)).toContain(command);
  });

  test("fits in 100 columns", () => {
    expect(longLines(text)).toEqual([]);
  });

  test("lists each of its flags once, and no others", () => {
    const commandFlags = Object.entries(cliFlagDefinitions).flatMap(([key, flag]) =>
      flag.commands.includes(command) ? key : []
    );
    const keys = command === "cluster" ? ["print"] : [...commandFlags, ...(command === "prices" ? [] : fieldKeys)];
    expect(listedFlags(text).sort()).toEqual(keys.map((key) => modernizeLegacyFlagName(toFlagName(key))).sort());
  });
});

describe("flag order in the help", () => {
  test("lists the fleet size flags first for headroom plan", () => {
    expect(listedFlags(commandHelp("plan")).slice(0, 2)).toEqual(["clusters", "machines"]);
  });
});
