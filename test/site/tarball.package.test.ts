import {execFileSync, spawn, spawnSync} from "node:child_process";
import {once} from "node:events";
import {
  copyFileSync,
  mkdirSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  rmSync,
  statSync,
  writeFileSync
} from "node:fs";
import {tmpdir} from "node:os";
import {basename, join, resolve} from "node:path";
import {pathToFileURL} from "node:url";
import {sum} from "d3-array";
import {afterAll, beforeAll, describe, expect, inject, test} from "vitest";
import {planBom} from "../../src/lib/model/plan/bom-plan.js";
import {plan as planWithLibrary} from "../../src/library.js";
import {fioFile, fioJob} from "../operations/health-check/fio-results.js";
import {aws} from "../support/priced.js";
import {isFullRun} from "../support/tries.js";
import {formatVectorPlan, VECTOR_DATE, vectors, withoutVersion} from "../support/vectors.js";
import {readHeadline, visit} from "./browser.js";
import {startCommentServer} from "./comment-server.js";
import {actionSteps, createRepositoryWithChange, git, runStep, templateStep} from "./pipelines.js";
import {serveFolder} from "./serve-folder.js";

const MAX_TARBALL_BYTES = 8_000_000;

const folder = mkdtempSync(join(tmpdir(), "headroom-package-"));
const empty = join(folder, "empty");
const installed = join(empty, "node_modules/headroom");
const command = join(empty, "node_modules/.bin/headroom");
/** The command prefix that disables networking. It is empty if the system does not allow unprivileged namespaces. */
const offline = spawnSync("unshare", ["-rn", "true"]).status === 0 ? ["unshare", "-rn"] : [];
let tarball = "";

/** Runs a program offline in the folder that contains only the package, and returns its status and output. */
function runInInstallFolder(program: string, ...args: string[]) {
  const [first = "", ...rest] = [...offline, program, ...args];
  // The environment imitates a fresh shell outside npm.
  const env = {...process.env, INIT_CWD: undefined, npm_config_cache: join(folder, "cache")};
  const {status, stdout, stderr} = spawnSync(first, rest, {cwd: empty, env, encoding: "utf8", maxBuffer: 100_000_000});
  return {status, stdout, stderr};
}

beforeAll(() => {
  rmSync("src/.observablehq", {recursive: true, force: true});
  const [first = "", ...rest] = [...offline, "npm", "pack", "--pack-destination", folder];
  execFileSync(first, rest, {stdio: "pipe"});
  tarball = join(folder, readdirSync(folder).find((name) => name.endsWith(".tgz")) ?? "");
  mkdirSync(empty);
  copyFileSync(tarball, join(empty, basename(tarball)));
  const {status, stderr} = runInInstallFolder("npm", "install", "--offline", "--no-audit", "--no-fund", tarball);
  expect([status, stderr]).toEqual([0, ""]);
}, 600_000);

afterAll(() => rmSync(folder, {recursive: true}));

describe("the npm package", () => {
  test("was built and installed without a network", ({skip}) => {
    skip(!offline.length, "unshare is missing, or cannot create a network namespace");
    const {stdout} = runInInstallFolder(process.execPath, "-p", "Object.keys(os.networkInterfaces()).length");
    expect(stdout).toBe("0\n");
  });

  test("is byte-for-byte reproducible", () => {
    expect(spawnSync("diff", ["-rq", "dist", inject("dist")], {encoding: "utf8"}).stdout).toBe("");
  });

  test("is smaller than 8 MB", () => {
    expect(statSync(tarball).size).toBeLessThan(MAX_TARBALL_BYTES);
  });

  test("installs no dependencies", () => {
    expect(readdirSync(join(empty, "node_modules")).filter((name) => !name.startsWith("."))).toEqual(["headroom"]);
  });

  test("includes license notices for its bundled packages", () => {
    expect(readFileSync(join(installed, "build/third-party-notices.txt"), "utf8")).toMatch(/^d3-array \d/m);
  });

  test("runs through npx and provides the plan, explain, config and verify commands", () => {
    const {stdout, status} = runInInstallFolder(
      "npx",
      "--yes",
      "--offline",
      `./${basename(tarball)}`,
      "plan",
      "--clusters",
      "300"
    );
    expect([status, JSON.parse(stdout).scenario.clusters]).toEqual([0, 300]);
    expect(runInInstallFolder(command, "plan", "--clusters", "300")).toEqual({status: 0, stdout, stderr: ""});
    expect(runInInstallFolder(command, "explain", "totals.nodes.plan").stdout).toMatch(/nodes/i);
    expect(runInInstallFolder(command, "config", "--out", "config")).toMatchObject({status: 0, stderr: ""});
    expect(readdirSync(join(empty, "config"))).toContain("management");
    writeFileSync(join(empty, "fio.json"), fioFile(fioJob()));
    expect(runInInstallFolder(command, "verify", "--fio", "fio.json")).toMatchObject({
      stderr: "",
      stdout: expect.stringMatching(/fdatasync/)
    });
  });

  /** Returns the totals for 300 clusters from the CLI and from the library, in a folder where Headroom is installed. */
  function totalsIn(cwd: string): unknown[] {
    const totals = (program: string, ...args: string[]) =>
      JSON.parse(execFileSync(program, args, {cwd, encoding: "utf8", maxBuffer: 100_000_000})).summary;
    const script = 'import {plan} from "headroom"; console.log(JSON.stringify(plan({clusters: 300})));';
    return [
      totals("npx", "--no", "headroom", "plan", "--clusters", "300"),
      totals(process.execPath, "--input-type=module", "--eval", script)
    ];
  }

  test("installs a working CLI and library from the tarball", () => {
    const {summary} = planWithLibrary({clusters: 300});
    expect(totalsIn(empty)).toEqual([summary, summary]);
  });

  // This builds the site and the package again, so only a full run does it.
  if (isFullRun)
    test("installs a working CLI and library from a Git repository", () => {
      const [source, other] = ["source", "other"].map((name) => join(folder, name)) as [string, string];
      mkdirSync(source);
      mkdirSync(other);
      // The temporary repository includes uncommitted changes.
      for (const command of ["init --quiet", "add --all", "commit --quiet --message all"])
        git(".", "--git-dir", join(source, ".git"), "--work-tree", ".", ...command.split(" "));
      execFileSync("npm", ["install", "--prefer-offline", "--no-audit", "--no-fund", `git+file://${source}`], {
        cwd: other,
        stdio: "pipe"
      });
      const {summary} = planWithLibrary({clusters: 300});
      expect(totalsIn(other)).toEqual([summary, summary]);
      expect(readdirSync(join(other, "node_modules/headroom/dist"))).toContain("index.html");
    }, 900_000);

  test("provides headroom serve, which serves only the site's files and reports a port that is in use", async () => {
    const server = spawn(command, ["serve", "--port", "0", "--clusters", "140"], {cwd: empty});
    try {
      const [output] = await once(server.stdout, "data");
      const address = new URL(String(output).trim());
      expect([address.hostname, address.searchParams.get("clusters")]).toEqual(["127.0.0.1", "140"]);
      const {page, problems} = await visit(address.search, {site: address.origin});
      expect(
        await page
          .getByRole("textbox", {name: /clusters/i})
          .first()
          .inputValue()
      ).toBe("140");
      expect([await readHeadline(page), problems]).toEqual([expect.stringContaining("140 clusters need"), []]);
      await page.context().close();
      for (const path of ["/..%2fpackage.json", "/%2e%2e/%2e%2e/package.json", "/%", "/none"])
        expect([path, (await fetch(address.origin + path)).status]).toEqual([path, 404]);
      expect((await fetch(address.origin, {method: "POST"})).status).toBe(405);
      const second = spawnSync(command, ["serve", "--port", address.port], {encoding: "utf8"});
      expect([second.status, second.stderr]).toEqual([
        2,
        `headroom: --port ${address.port} is already in use. Choose another port, such as --port ${Number(address.port) + 1}.\n`
      ]);
    } finally {
      server.kill();
    }
  });

  test("writes a web page that opens from disk with the CLI's TCO", async () => {
    expect(runInInstallFolder(command, "site", "--clusters", "80", "--out", "plan.html").status).toBe(0);
    const report = runInInstallFolder(command, "plan", "--clusters", "80", "--format", "table").stdout;
    const [, tco = "no TCO"] = /^3-year TCO +(\$[\d,]+)/m.exec(report) ?? [];

    const {page, problems} = await visit("/plan.html", {site: pathToFileURL(empty).href, folded: true});
    await page.locator("#observablehq-main .key-figures", {hasText: tco}).waitFor();
    expect(problems).toEqual([]);
  });

  test("writes the manual's team site, which opens under a subpath with the CLI's TCO", async () => {
    const [, fleet = ""] = /^```json\n(.*?)^```$/ms.exec(readFileSync("docs/hosting.md", "utf8")) ?? [];
    writeFileSync(join(empty, "fleet.json"), fleet);
    const written = runInInstallFolder(command, "site", "--scenario", "fleet.json", "--out", "team/capacity");
    expect(written).toMatchObject({
      status: 0,
      stderr: "headroom: every visitor can read the prices that you entered.\n"
    });
    const report = runInInstallFolder(command, "plan", "--scenario", "fleet.json", "--format", "table").stdout;
    const [, tco] = /^3-year TCO +(€[\d,]+)/m.exec(report) ?? [];

    const {page, problems} = await visit("", {
      site: `${await serveFolder(join(empty, "team"))}capacity/`,
      folded: true
    });
    await expect.poll(() => page.locator(".key-figures").textContent()).toContain(tco ?? "a TCO in the report");
    expect(problems).toEqual([]);
  });

  test("ships self-contained type declarations that reject invalid calls", () => {
    copyFileSync("test/fixtures/library-consumer.ts", join(empty, "consumer.ts"));
    const {stdout} = spawnSync(
      resolve("node_modules/.bin/tsc"),
      ["--strict", "--noEmit", "--module", "nodenext", "--target", "es2022", "--types", "", "consumer.ts"],
      {cwd: empty, encoding: "utf8"}
    );
    expect(stdout).toBe("");
  });

  test("compiles the manual's examples in strict mode", () => {
    const blocks = Array.from(
      readFileSync("docs/api.md", "utf8").matchAll(/^```[jt]s\n(.*?)^```$/gms),
      ([, code = ""]) => code
    );
    const examples = blocks.filter((code) => code.includes('from "headroom"'));
    expect(examples).toHaveLength(2);
    const files = examples.map((code, index) => {
      writeFileSync(join(empty, `example-${index}.mts`), code);
      return `example-${index}.mts`;
    });
    const flags = "--strict --noUncheckedIndexedAccess --skipLibCheck --noEmit --module nodenext --types node".split(
      " "
    );
    const result = runInInstallFolder(
      resolve("node_modules/.bin/tsc"),
      ...flags,
      "--typeRoots",
      resolve("node_modules/@types"),
      ...files
    );
    expect(result).toMatchObject({status: 0, stdout: ""});
  });

  test("runs the plain HTML example in a browser", async () => {
    copyFileSync("examples/plain.html", join(empty, "plain.html"));
    const {page, problems} = await visit("plain.html", {site: await serveFolder(empty), folded: true});
    await page.getByRole("slider").fill("600");
    await expect.poll(() => page.locator("output").textContent()).toMatch(/^600 clusters need \d+ nodes/);
    expect(problems).toEqual([]);
  });

  test("runs the Observable Framework example with the real Arquero and Plot", () => {
    const blocks = [...readFileSync("examples/framework.md", "utf8").matchAll(/^```js\n(.*?)^```$/gms)].map(
      ([, code]) => `${code};`
    );
    const locate = (path: string) => JSON.stringify(resolve("node_modules", path));
    const frameworkGlobals = `import * as aq from ${locate("arquero/src/index.js")};
    import * as RealPlot from ${locate("@observablehq/plot/dist/plot.js")};
    import jsdom from ${locate("jsdom/lib/api.js")};
    const {document} = new jsdom.JSDOM().window;
    const shown = {};
    const view = (value) => value;
    const Inputs = {range: (_, {value}) => value, table: (table) => (shown.tiers = table.objects())};
    const Plot = {...RealPlot, plot: (options) => (shown.line = RealPlot.plot({...options, document}).querySelector("[aria-label=line] path").getAttribute("d"))};`;
    writeFileSync(
      join(empty, "framework.mjs"),
      [frameworkGlobals, ...blocks, "console.log(JSON.stringify(shown));"].join("\n")
    );

    const {tiers, line} = JSON.parse(runInInstallFolder(process.execPath, "framework.mjs").stdout);
    const {totals} = planBom({clusters: 300, provider: "aws", centraliseMetrics: true}, aws).ordered;
    expect(sum(tiers, ({nodes}: {nodes: number}) => nodes)).toBe(totals.nodes.plan);
    expect(line).toMatch(/^M[\d.,]+(L[\d.,]+){36,}$/);
  });

  test("prints its version", () => {
    const {version} = JSON.parse(readFileSync("package.json", "utf8"));
    expect(runInInstallFolder(command, "--version")).toEqual({status: 0, stdout: `headroom ${version}\n`, stderr: ""});
  });

  test("reproduces the plan of every test vector byte for byte", async () => {
    const file = join(installed, "build/index.js");
    const library = (await import(/* @vite-ignore */ file)) as typeof import("../../src/library.js");
    for (const vector of vectors())
      expect([
        vector.name,
        withoutVersion(library.planJson(vector.scenario, {today: VECTOR_DATE})) === formatVectorPlan(vector)
      ]).toEqual([vector.name, true]);
  });

  test("checks an approved plan outside a pull request, and writes the job summary", async () => {
    const repository = join(folder, "pushed");
    mkdirSync(repository);
    const before = createRepositoryWithChange(repository, {clusters: 260}, {clusters: 900});
    execFileSync(
      command,
      [
        "plan",
        "--scenario",
        join(repository, "fleet.json"),
        "--clusters",
        "260",
        "--out",
        join(repository, "approved.json")
      ],
      {stdio: "pipe"}
    );
    const summary = join(repository, "summary.md");
    const review = async (BASE: string, APPROVED: string) => {
      writeFileSync(summary, "");
      const env = {BASE, APPROVED, SCENARIO: "fleet.json", FAIL_ON: "hard", GITHUB_STEP_SUMMARY: summary};
      const {status} = await runStep({run: `bash ${installed}/templates/review.sh`, env}, repository);
      return [status, readFileSync(summary, "utf8")];
    };

    expect(await review(before, "approved.json")).toEqual([3, expect.stringContaining("Check failed")]);
    // These are the bases of a scheduled run, a new branch and a forced push.
    for (const base of ["", "0".repeat(40), "1".repeat(40)])
      expect(await review(base, "")).toEqual([0, expect.stringContaining("900 clusters")]);
  });

  test("updates a single cost comment from GitHub or GitLab CI and enforces cost thresholds", async () => {
    const repository = join(folder, "repository");
    mkdirSync(repository);
    const BASE = createRepositoryWithChange(
      repository,
      {version: 4, clusters: 140, priceBook: "aws"},
      {version: 4, clusters: 900, priceBook: "aws"}
    );
    const {address, comments, asked, close} = await startCommentServer();
    const common = {RUNNER_TEMP: folder, GITHUB_ACTION_PATH: ".", GITHUB_API_URL: address, GITHUB_REPOSITORY: "a/b"};
    const [install, review] = actionSteps({
      "inputs.package": tarball,
      "inputs.scenario": "fleet.json",
      "inputs.snapshots": "",
      "inputs.fail-on": "cost>10",
      "inputs.token": "secret",
      "inputs.manifests": "",
      "inputs.approved": "",
      "github.event.pull_request.base.sha || github.event.before": BASE,
      "github.event.pull_request.number": "7"
    });
    if (!install || !review) throw new Error("the action has other steps");
    expect(await runStep({...install, env: {...common, ...install.env}}, repository)).toEqual({status: 0, said: ""});
    for (let push = 0; push < 2; push++)
      expect(await runStep({...review, env: {...common, ...review.env}}, repository)).toEqual({
        status: 3,
        said: expect.stringMatching(/^headroom: check failed: cost/m)
      });
    expect(asked.filter((line) => !line.startsWith("GET"))).toEqual([
      "POST /repos/a/b/issues/7/comments",
      "PATCH /repos/a/b/issues/comments/2"
    ]);
    expect(comments).toHaveLength(2);
    expect(comments[1]?.body).toMatch(
      /\*\*Check failed: .*900 clusters.*\| Amortized monthly \| \$[\d,]+ \| \$[\d,]+ \(\+\$.*\| Utilization: .*% \|/s
    );

    const merge = {GITLAB_CI: "true", CI_API_V4_URL: address, CI_PROJECT_ID: "5", CI_MERGE_REQUEST_IID: "9"};
    const step = templateStep({...merge, BASE, HEADROOM_PACKAGE: tarball, HEADROOM_TOKEN: "secret"});
    const run = step.run.replaceAll("/tmp/headroom", join(folder, "headroom"));
    expect(await runStep({...step, run}, repository)).toEqual({
      status: 0,
      said: expect.stringMatching(
        /^(headroom: .* This plan (was saved by an earlier release|recorded no result).*\s*)+$/
      )
    });
    expect(asked.at(-1)).toBe("PUT /projects/5/merge_requests/9/notes/2");
    close();
  });
});
