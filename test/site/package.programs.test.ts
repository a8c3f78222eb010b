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
import {createServer} from "node:http";
import {tmpdir} from "node:os";
import {basename, join, resolve} from "node:path";
import sirv from "sirv";
import {afterAll, beforeAll, expect, inject, test} from "vitest";
import {plan} from "../../src/lib/plan/plan.js";
import {fioFile, fioJob} from "../lib/operations/health-check/fio-results.js";
import {catalog} from "../library.js";
import {textOf, vectors, withoutVersion} from "../vectors.js";
import {headlineOf, visit} from "./browser.js";
import {commentServer} from "./comment-server.js";
import {actionSteps, changedRepository, git, runStep, templateStep} from "./pipelines.js";

const MOST_BYTES = 8_000_000;

const folder = mkdtempSync(join(tmpdir(), "headroom-package-"));
const empty = join(folder, "empty");
const installed = join(empty, "node_modules/headroom");
const command = join(empty, "node_modules/.bin/headroom");
/** Runs a program without a network, where the machine lets anybody take it away. */
const offline = spawnSync("unshare", ["-rn", "true"]).status === 0 ? ["unshare", "-rn"] : [];
let tarball = "";

/** What a program says in the folder that holds nothing but the package. */
function inEmpty(program: string, ...args: string[]) {
  const [first = "", ...rest] = [...offline, program, ...args];
  const env = {...process.env, INIT_CWD: undefined, npm_config_cache: join(folder, "cache")}; // as in a shell of its own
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
  const {status, stderr} = inEmpty("npm", "install", "--offline", "--no-audit", "--no-fund", tarball);
  expect([status, stderr]).toEqual([0, ""]);
});

afterAll(() => rmSync(folder, {recursive: true}));

test("the build needs no network, and two builds are the same to the byte", () => {
  expect(spawnSync("diff", ["-rq", "dist", inject("dist")], {encoding: "utf8"}).stdout).toBe("");
});

test("the package is below 8 MB, needs no other, and carries the notices of those it is made of", () => {
  expect(statSync(tarball).size).toBeLessThan(MOST_BYTES);
  expect(readdirSync(join(empty, "node_modules")).filter((name) => !name.startsWith("."))).toEqual(["headroom"]);
  expect(readFileSync(join(installed, "build/third-party-notices.txt"), "utf8")).toMatch(/^d3-array \d/m);
});

test("npx plans from the tarball, and the installed command plans, explains, configures and verifies", () => {
  const {stdout, status} = inEmpty("npx", "--yes", "--offline", `./${basename(tarball)}`, "plan", "--clusters", "300");
  expect([status, JSON.parse(stdout).scenario.clusters]).toEqual([0, 300]);
  expect(inEmpty(command, "plan", "--clusters", "300")).toEqual({status: 0, stdout, stderr: ""});
  expect(inEmpty(command, "explain", "totals.nodes.plan").stdout).toMatch(/nodes/i);
  expect(inEmpty(command, "config", "--out", "config")).toMatchObject({status: 0, stderr: ""});
  expect(readdirSync(join(empty, "config"))).toContain("management");
  writeFileSync(join(empty, "fio.json"), fioFile(fioJob()));
  expect(inEmpty(command, "verify", "--fio", "fio.json")).toMatchObject({
    stderr: "",
    stdout: expect.stringMatching(/fdatasync/)
  });
});

/** The totals of 300 clusters by npx and by an import, in a folder in which Headroom was installed. */
function totalsIn(cwd: string): unknown[] {
  const totals = (program: string, ...args: string[]) =>
    JSON.parse(execFileSync(program, args, {cwd, encoding: "utf8", maxBuffer: 100_000_000})).totals;
  const script = 'import {plan} from "headroom"; console.log(JSON.stringify(plan({clusters: 300})));';
  return [
    totals("npx", "--no", "headroom", "plan", "--clusters", "300"),
    totals(process.execPath, "--input-type=module", "--eval", script)
  ];
}

test("npm installs command and library from the tarball and from a Git repository", () => {
  const [source, other] = ["source", "other"].map((name) => join(folder, name)) as [string, string];
  mkdirSync(source);
  mkdirSync(other);
  for (const command of ["init --quiet", "add --all", "commit --quiet --message all"]) // what is here, committed or not
    git(".", "--git-dir", join(source, ".git"), "--work-tree", ".", ...command.split(" "));
  execFileSync("npm", ["install", "--prefer-offline", "--no-audit", "--no-fund", `git+file://${source}`], {
    cwd: other,
    stdio: "pipe"
  });
  const {totals} = plan({clusters: 300}, catalog);
  expect([...totalsIn(empty), ...totalsIn(other)]).toEqual([totals, totals, totals, totals]);
  expect(readdirSync(join(other, "node_modules/headroom/dist"))).toContain("index.html");
}, 900_000);

test("headroom serve opens the workbook, nothing beside it, and says when the port is taken", async () => {
  const server = spawn(command, ["serve", "--port", "0", "--clusters", "140"], {cwd: empty});
  try {
    const [said] = await once(server.stdout, "data");
    const address = new URL(String(said).trim());
    expect([address.hostname, address.searchParams.get("clusters")]).toEqual(["127.0.0.1", "140"]);
    const {page, problems} = await visit(address.search, {site: address.origin});
    expect(
      await page
        .getByRole("textbox", {name: /clusters/i})
        .first()
        .inputValue()
    ).toBe("140");
    expect([await headlineOf(page), problems]).toEqual([expect.stringContaining("140 clusters need"), []]);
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

test("types of the library hold without another package, and name what is wrong", () => {
  copyFileSync("test/fixtures/library-consumer.ts", join(empty, "consumer.ts"));
  const {stdout} = spawnSync(
    resolve("node_modules/.bin/tsc"),
    ["--strict", "--noEmit", "--module", "nodenext", "--target", "es2022", "--types", "", "consumer.ts"],
    {cwd: empty, encoding: "utf8"}
  );
  expect(stdout).toBe("");
});

test("the example for plain HTML plans in a browser", async () => {
  copyFileSync("examples/plain.html", join(empty, "plain.html"));
  const serve = sirv(empty);
  const server = createServer((request, response) => serve(request, response)).listen(0, "127.0.0.1");
  await once(server, "listening");
  const {port} = server.address() as {port: number};
  const {page, problems} = await visit("plain.html", {site: `http://127.0.0.1:${port}/`, folded: true});
  await page.getByRole("slider").fill("600");
  await expect.poll(() => page.locator("output").textContent()).toMatch(/^600 clusters need \d+ nodes/);
  expect(problems).toEqual([]);
  await page.context().close();
  server.close();
});

test("the example for Observable Framework plans, with what Framework gives to pages", () => {
  const blocks = [...readFileSync("examples/framework.md", "utf8").matchAll(/^```js\n(.*?)^```$/gms)].map(
    ([, code]) => code
  );
  const given = `import * as d3 from ${JSON.stringify(resolve("node_modules/d3/dist/d3.mjs"))};
    const [view, Inputs] = [(value) => value, {range: (_, {value}) => value}];
    const Plot = {plot: ({marks: [line]}) => console.log(JSON.stringify(line)), lineY: (data) => data};`;
  writeFileSync(join(empty, "framework.mjs"), [given, ...blocks].join("\n"));
  const fleets = JSON.parse(inEmpty(process.execPath, "framework.mjs").stdout);
  expect([fleets.length, fleets.at(-1)]).toEqual([40, {clusters: 1_000, usd: expect.any(Number)}]);
});

test("the library of the package gives the plan of every vector, byte for byte", async () => {
  const file = join(installed, "build/index.js");
  const library = (await import(/* @vite-ignore */ file)) as typeof import("../../src/library.js");
  for (const vector of vectors())
    expect([vector.name, withoutVersion(library.planJson(vector.scenario)) === textOf(vector)]).toEqual([
      vector.name,
      true
    ]);
});

test("the action and the template write one comment of what changes, and fail on a bound", async () => {
  const repository = join(folder, "repository");
  mkdirSync(repository);
  const BASE = changedRepository(
    repository,
    {version: 4, clusters: 140, priceBook: "aws"},
    {version: 4, clusters: 900, priceBook: "aws"}
  );
  const {address, comments, asked, close} = await commentServer();
  const common = {RUNNER_TEMP: folder, GITHUB_ACTION_PATH: ".", GITHUB_API_URL: address, GITHUB_REPOSITORY: "a/b"};
  const [install, review] = actionSteps({
    "inputs.package": tarball,
    "inputs.scenario": "fleet.json",
    "inputs.looks": "",
    "inputs.fail-on": "cost>10",
    "inputs.token": "secret",
    "github.event.pull_request.base.sha": BASE,
    "github.event.pull_request.number": "7"
  });
  if (!install || !review) throw new Error("the action has other steps");
  expect(await runStep({...install, env: {...common, ...install.env}}, repository)).toEqual({status: 0, said: ""});
  for (let push = 0; push < 2; push++)
    expect(await runStep({...review, env: {...common, ...review.env}}, repository)).toEqual({
      status: 3,
      said: expect.stringMatching(/^headroom: check failed: cost/)
    });
  expect(asked.filter((line) => !line.startsWith("GET"))).toEqual([
    "POST /repos/a/b/issues/7/comments",
    "PATCH /repos/a/b/issues/comments/2"
  ]);
  expect(comments).toHaveLength(2);
  expect(comments[1]?.body).toMatch(
    /900 clusters.*\| Amortized monthly \| \$[\d,]+ \| \$[\d,]+ \(\+\$.*\| Utilization: .*% \|.*\*\*Check failed:\*\*/s
  );

  const merge = {GITLAB_CI: "true", CI_API_V4_URL: address, CI_PROJECT_ID: "5", CI_MERGE_REQUEST_IID: "9"};
  const step = templateStep({...merge, BASE, HEADROOM_PACKAGE: tarball, HEADROOM_TOKEN: "secret"});
  const run = step.run.replaceAll("/tmp/headroom", join(folder, "headroom"));
  expect(await runStep({...step, run}, repository)).toEqual({status: 0, said: ""});
  expect(asked.at(-1)).toBe("PUT /projects/5/merge_requests/9/notes/2");
  close();
});
