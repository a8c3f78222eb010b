import {spawn, spawnSync} from "node:child_process";
import {once} from "node:events";
import {readdirSync, readFileSync} from "node:fs";
import {join} from "node:path";
import {describe, expect, test} from "vitest";
import {parse} from "yaml";
import {parseArguments} from "../src/cli/arguments.js";
import {runCliCommand} from "../src/cli/run.js";
import {cliFiles} from "./support/cli-files.js";
import {headroom as runHeadroom} from "./support/headroom.js";
import {catalog} from "./support/library.js";
import {tempDirForTest} from "./support/temporary.js";

const SLOW = {timeout: 240_000};
const grid = ["--clusters", "100..3000/log4", "--layout=single,regional", "--name", "it's $(HOME) $$"];

const headroom = (...args: string[]) => runHeadroom("sweep", ...args);

/** Returns the output of the same sweep when it runs in this process. */
async function inProcess(...args: string[]): Promise<string> {
  const command = parseArguments(["sweep", ...args]);
  if (command.name !== "sweep") throw new Error("not a sweep");
  const {output, stream} = await runCliCommand(command, catalog, cliFiles());
  let text = output;
  for await (const line of stream?.lines ?? []) text += line;
  return text;
}

/** Expands an argument as Kubernetes does: known $(NAME) references are replaced, and $$ becomes $. */
function expandVariables(text: string, environment: Readonly<Record<string, string>>): string {
  return text.replace(/\$\$|\$\(([^)]*)\)/g, (all, name) => (all === "$$" ? "$" : (environment[name] ?? all)));
}

describe("headroom sweep", () => {
  test("writes to stdout or a new file, but does not overwrite an existing file", SLOW, async () => {
    const directory = tempDirForTest();
    const out = join(directory, "sweep.csv");
    const whole = await inProcess(...grid);
    expect(headroom(...grid)).toEqual({status: 0, stdout: whole, stderr: []});
    expect(headroom(...grid, "--out", out)).toEqual({status: 0, stdout: "", stderr: []});
    expect(readFileSync(out, "utf8")).toBe(whole);
    expect(headroom(...grid, "--out", out)).toEqual({
      status: 2,
      stdout: "",
      stderr: [`headroom: --out ${out}: already exists. Choose another name, or add --force to overwrite it.`]
    });
  });

  test("warns when a range such as 1..20/log50 yields fewer distinct values than the 50 requested", SLOW, () => {
    expect(headroom("--clusters", "1..20/log50", "--shard", "1/20")).toMatchObject({
      status: 0,
      stderr: ["headroom: --clusters 1..20/log50 has only 20 distinct values out of the 50 requested"]
    });
  });

  test("exits without an error when the output pipe closes early", SLOW, () => {
    const command = "node bin/headroom.js sweep --clusters 1..50000 | head -n 2 | wc -l";
    const {stdout, stderr} = spawnSync("bash", ["-c", command], {encoding: "utf8"});
    expect([stdout.trim(), stderr]).toEqual(["2", ""]);
  });

  test("generates a Kubernetes Job whose shards add up to the output of a single run", SLOW, async () => {
    const directory = tempDirForTest();
    const manifest = parse(await inProcess(...grid, "--job", "3", "--image", "headroom"));
    const [{command, args}] = manifest.spec.template.spec.containers;
    for (let index = 0; index < manifest.spec.completions; index++) {
      const environment = {JOB_COMPLETION_INDEX: String(index), HOME: "/root"};
      const [program = "", ...words] = [...command, ...args].map((word: string) =>
        expandVariables(word, environment).replaceAll("/sweep/", `${directory}/`)
      );
      const {status, stderr} = spawnSync(program, words, {encoding: "utf8", env: {...process.env, ...environment}});
      expect([status, stderr]).toEqual([0, ""]);
    }
    expect(readdirSync(directory)).toEqual(["part-1.csv", "part-2.csv", "part-3.csv"]);
    const joined = spawnSync("sh", ["-c", "cat part-*.csv"], {cwd: directory, encoding: "utf8"}).stdout;
    expect(joined).toBe(await inProcess(...grid));
    expect(joined).toContain("it's $(HOME) $$");
  });

  test("removes its partial output file on SIGINT", SLOW, async () => {
    const directory = tempDirForTest();
    const running = spawn(process.execPath, [
      "bin/headroom.js",
      "sweep",
      "--clusters=1..50000",
      `--out=${directory}/a.csv`
    ]);
    const ended = once(running, "exit");
    await expect.poll(() => readdirSync(directory).length, {timeout: 60_000}).toBe(1);
    running.kill("SIGINT");
    expect(await ended).toEqual([2, null]);
    expect(readdirSync(directory)).toEqual([]);
  });

  test("exits with status 1 if planning fails for every scenario", SLOW, () => {
    const {status, stderr} = headroom("--clusters", "50", "--machines", "1..3");
    expect([status, stderr]).toEqual([1, ['headroom: 3 rows could not be planned. See the "error" column.']]);
  });
});
