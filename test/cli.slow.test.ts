import {spawnSync} from "node:child_process";
import {existsSync, readdirSync, readFileSync, writeFileSync} from "node:fs";
import {join} from "node:path";
import {fileURLToPath} from "node:url";
import {describe, expect, test} from "vitest";
import {concurrentJob, fioFile, fioJob} from "./operations/health-check/fio-results.js";
import {headroom} from "./support/headroom.js";
import {tempDirForTest} from "./support/temporary.js";

describe("headroom CLI process", () => {
  test("exits with status 2 and a one-line error on invalid input", () => {
    expect(headroom("plan", "--clusters", "abc")).toEqual({
      status: 2,
      stdout: "",
      stderr: ['headroom: --clusters must be a whole number from 1 to 50000, got "abc"']
    });
    expect(headroom("plan", "--scenario", "/nowhere.json")).toMatchObject({
      status: 2,
      stderr: [expect.stringMatching(/^headroom: --scenario \/nowhere\.json: cannot be read/)]
    });
  });

  test("reads standard input when a file flag is -, and reports empty input", () => {
    const piped = (input: string, ...args: string[]) => {
      const {status, stdout, stderr} = spawnSync(process.execPath, ["bin/headroom.js", ...args], {
        input,
        encoding: "utf8"
      });
      return {status, stdout, stderr};
    };
    const flags = "etcd:\n  - --experimental-initial-corrupt-check=true\n";
    expect(piped(flags, "config", "--check", "-", "--etcd-version", "v3.7")).toMatchObject({
      status: 3,
      stderr: "headroom: -: 1 invalid flag\n"
    });
    expect(JSON.parse(piped('{"clusters": 7}', "plan", "--scenario", "-").stdout).scenario.clusters).toBe(7);
    expect(JSON.parse(piped(fioFile(fioJob()), "verify", "--fio", "-", "--format", "json").stdout).read.fio).toBe(1);
    const classes = "name,clusters,control-plane machines,workers\ndev,50,0,3\nprod,100,3,6\n";
    expect(JSON.parse(piped(classes, "plan", "--classes", "-").stdout).scenario).toMatchObject({
      clusters: 150,
      machines: 1_050
    });
    expect(piped(classes, "plan", "--classes", "-", "--scenario", "-").stderr).toContain("can be read only once");
    expect(piped("", "config", "--check", "-")).toMatchObject({
      status: 4,
      stderr: "headroom: -: the file is empty, so nothing was checked\n"
    });
    expect(piped("", "verify", "--objects", "-").stderr).toMatch(/^headroom: --objects -: the file is empty\. /);
  });

  test("verify exits with 0 on success, 3 on a missed performance target and 2 on an unusable file", () => {
    const folder = tempDirForTest();
    const file = (name: string, text: string) => {
      writeFileSync(join(folder, name), text);
      return join(folder, name);
    };
    const good = file("good.json", fioFile(fioJob(), concurrentJob));
    const slow = file("slow.json", fioFile(fioJob({sync: {50: 4, 99: 31}})));
    const large = file("large.json", " ".repeat(65_000_000));
    expect(headroom("verify", "--clusters", "300", "--fio", good)).toMatchObject({status: 0, stderr: []});
    expect(headroom("verify", "--clusters", "300", "--fio", slow)).toMatchObject({
      status: 3,
      stdout: expect.stringMatching(/^Failed: /),
      stderr: [expect.stringMatching(/^headroom: targets missed: fdatasync p99 measured 31 ms/)]
    });
    expect(headroom("verify", "--fio", large)).toEqual({
      status: 2,
      stdout: "",
      stderr: [`headroom: --fio ${large}: must be at most 64 MB, got 65 MB`]
    });
    expect(headroom("verify", "--fio", folder)).toMatchObject({
      status: 2,
      stderr: [expect.stringMatching(/cannot be read/)]
    });
  });

  test("config writes, diffs and checks files with the documented exit statuses", () => {
    const directory = tempDirForTest();
    const out = join(directory, "config");
    const written = headroom("config", "--out", out, "--clusters", "300");
    expect(written).toMatchObject({status: 0, stderr: [], stdout: expect.stringContaining("README.md")});
    expect(existsSync(join(out, "management/objects.yaml"))).toBe(true);

    // A second run must not overwrite the directory.
    expect(headroom("config", "--out", out)).toEqual({
      status: 2,
      stdout: "",
      stderr: [`headroom: --out ${out}: is not empty. Choose another directory, or add --force to write to it.`]
    });
    expect(headroom("config", "--diff", out, "--clusters", "300")).toMatchObject({
      status: 0,
      stdout: "No changes.\n"
    });
    expect(headroom("config", "--diff", join(out, "none"))).toMatchObject({
      status: 2,
      stderr: [`headroom: --diff ${join(out, "none")}: cannot be read: it does not exist`]
    });

    // --check exits with 3 for an invalid flag, and with 4 if it finds no flags.
    const manifest = join(directory, "flags.txt");
    writeFileSync(manifest, "capi-controller-manager\n--label-selector=a=b\n");
    expect(headroom("config", "--check", manifest)).toMatchObject({
      status: 3,
      stdout: expect.stringContaining("--watch-filter"),
      stderr: [`headroom: ${manifest}: 1 invalid flag`]
    });
    writeFileSync(manifest, "kind: Deployment\n");
    expect(headroom("config", "--check", manifest)).toEqual({
      status: 4,
      stdout: "Nothing was checked. No flags were found for any supported component.\n",
      stderr: [`headroom: ${manifest}: nothing was checked`]
    });
  });

  test("names the flag that has an invalid value", () => {
    const wrong = headroom("plan", "--provider-version", "v9");
    expect(wrong).toMatchObject({status: 2, stderr: [expect.stringMatching(/^headroom: --provider-version must be/)]});
  });

  test("escapes control characters in error messages", () => {
    const hostile = headroom("explain", "\u001b[2Jtotals\u202e");
    expect(hostile).toMatchObject({
      status: 2,
      stderr: [expect.stringMatching(/\\u\{1b\}\[2Jtotals|\\u001b\[2Jtotals/)]
    });
    expect(hostile.stderr.join()).not.toMatch(/[\p{Cc}\u202e]/u);
  });

  test("exits with status 2 if the output directory cannot be written", () => {
    expect(headroom("config", "--out", "/proc/nowhere/config")).toMatchObject({
      status: 2,
      stderr: [expect.stringMatching(/^headroom: --out \/proc\/nowhere\/config: cannot be written: /)]
    });
  });

  test("plan starts from the compiled bundle and loads no unneeded modules", () => {
    // The first run recompiles the bundle if the sources have changed.
    headroom("--help");
    const folder = tempDirForTest();
    // V8 coverage records which scripts were loaded.
    const env = {...process.env, NODE_V8_COVERAGE: folder};
    spawnSync(process.execPath, ["bin/headroom.js", "plan"], {env});
    const loaded = readdirSync(folder).flatMap(
      (file): {url: string}[] => JSON.parse(readFileSync(join(folder, file), "utf8")).result
    );
    const scripts = loaded.filter(({url}) => url.startsWith("file:")).map(({url}) => fileURLToPath(url));
    expect(scripts.some((path) => path.endsWith("cli.js"))).toBe(true);
    expect(scripts.filter((path) => /\.ts$|node_modules\/(?!\.cache)/.test(path))).toEqual([]);
    // These strings indicate table validation, configuration code or the web server.
    const needless = /ZodError|flechette|YAMLParseError|node:http/;
    expect(scripts.filter((path) => needless.test(readFileSync(path, "utf8")))).toEqual([]);
  });
});
