// Follows the manual's recipe from a repository to an approval and its CI job, with the commands as they are printed.

import {cpSync, mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync} from "node:fs";
import {tmpdir} from "node:os";
import {join, resolve} from "node:path";
import {pathToFileURL} from "node:url";
import {buildSync} from "esbuild";
import {afterAll, beforeAll, describe, expect, test} from "vitest";
import {parse} from "yaml";
import {actionSteps, git, runStep, type Step, templateStep} from "../site/pipelines.js";
import {formatClusterManifests, listOverlayFiles} from "../support/cluster-manifests.js";
import {writeFolder} from "../support/import-list.js";

const [, recipe = ""] = /^### Check an approved plan\n(.*?)^#/ms.exec(readFileSync("docs/cli.md", "utf8")) ?? [];
const [scenario = "", approve = "", github = "", gitlab = "", approveNext = ""] = Array.from(
  recipe.matchAll(/^```\w+\n(.*?)^```$/gms),
  ([, code]) => code
);
const workflow = parse(github);

const folder = mkdtempSync(join(tmpdir(), "headroom-recipe-"));
const installed = join(folder, "headroom/node_modules/headroom");
// The fleet is in a subfolder of its repository, as in a monorepo.
const cwd = join(folder, "repository/platform");
const summary = join(folder, "summary.md");

/** Installs the templates beside a command that runs this checkout on the date in TODAY. */
beforeAll(() => {
  const start = join(installed, "build/command/start.js");
  const entry = JSON.stringify(pathToFileURL(resolve("bin/headroom.js")));
  for (const directory of [join(installed, "build/command"), join(folder, "bin"), join(cwd, "clusters")])
    mkdirSync(directory, {recursive: true});
  cpSync("templates", join(installed, "templates"), {recursive: true});
  writeFileSync(join(installed, "package.json"), '{"type": "module"}');
  writeFileSync(start, `process.argv.push("--today", process.env.TODAY);\nawait import(${entry});\n`);
  writeFileSync(join(folder, "bin/headroom"), `#!/bin/sh\nexec node "${start}" "$@"\n`, {mode: 0o755});
  buildSync({entryPoints: ["src/comment.ts"], outdir: join(installed, "build"), format: "esm"});

  git(join(cwd, ".."), "init", "--quiet");
  git(cwd, "config", "user.name", "test");
  git(cwd, "config", "user.email", "test@example.com");
});

afterAll(() => rmSync(folder, {recursive: true}));

async function run({run, env}: Step, TODAY: string): Promise<{status: number; said: string; report: string}> {
  writeFileSync(summary, "");
  const PATH = `${join(folder, "bin")}:${process.env.PATH}`;
  const result = await runStep({run, env: {...env, PATH, TODAY, RUNNER_TEMP: folder}}, cwd);
  return {...result, report: readFileSync(summary, "utf8").replaceAll("\\", "")};
}

/** Returns the action's step with the manual's inputs. A scheduled run has no base commit. */
function actionStep(base = "", changes: Record<string, string> = {}): Step {
  const inputs = {package: "", token: "", ...workflow.jobs.headroom.steps.at(-1).with, ...changes};
  const [, review = expect.unreachable()] = actionSteps({
    ...Object.fromEntries(Object.entries(inputs).map(([name, value]) => [`inputs.${name}`, value])),
    "inputs.snapshots": "",
    "github.event.pull_request.base.sha || github.event.before": base,
    "github.event.pull_request.number": ""
  });
  return {...review, env: {...review.env, GITHUB_STEP_SUMMARY: summary}};
}

/** Returns the template's last command with the manual's variables, and without a token. */
function gitlabStep(changes: Record<string, string> = {}): Step {
  const {run: script, env} = templateStep({
    ...parse(gitlab).headroom.variables,
    GITLAB_CI: "true",
    BASE: "",
    ...changes
  });
  return {run: (script.split("\n").at(-1) ?? "").replace("/tmp/headroom", join(folder, "headroom")), env};
}

/** Commits the manifests of a fleet with the manual's 20 machines per cluster, and returns the commit. */
function commitFleet(us: number, eu: number): string {
  writeFileSync(join(cwd, "clusters/eu.yaml"), formatClusterManifests({fra: eu}, "VSphereCluster", 17));
  writeFileSync(join(cwd, "clusters/us.yaml"), formatClusterManifests({iad: us}, "VSphereCluster", 17));
  git(cwd, "add", "clusters");
  git(cwd, "commit", "--quiet", "--message", "Change the fleet");
  return git(cwd, "rev-parse", "HEAD").trim();
}

// The tests run in order. The fleet grows 20% a year from 600 clusters, unless a test says otherwise.
describe("the manual's CI recipe", () => {
  let base = "";

  test("approves the first order for the repository's fleet", async () => {
    base = commitFleet(300, 300);
    writeFileSync(join(cwd, "fleet.json"), scenario);
    expect(await run({run: approve, env: {}}, "2026-12-31")).toMatchObject({status: 0});

    const {approval, summary} = JSON.parse(git(cwd, "show", "HEAD:./approved.json"));
    expect([approval.date, approval.clusters[0], summary.sizedForClusters]).toEqual(["2026-12-31", 600, 720]);
  });

  test("runs every week, and on the day on which a deadline's month begins", () => {
    const days = workflow.on.schedule.map(({cron}: {cron: string}) => cron.split(" ").slice(2).join(" "));
    expect(days).toEqual(["* * 1", "1 * *"]);
  });

  test("passes a change that fits, and compares it with the base commit's manifests", async () => {
    commitFleet(308, 305);
    const {status, report} = await run(actionStep(base), "2027-02-15");
    expect(status).toBe(0);
    expect(report).toMatch(
      /^### Headroom\n\n\*\*Check passed\. Approved capacity: \d+% in use \(613 of [\d,]+ clusters\).* Next order: /
    );
    expect(report).toMatch(/clusters \| 600 \| 613 \|/i);
    expect(report).toMatch(/^ {4}--classes clusters: total: 613 clusters/m);
  });

  test("fails for a rendered file with 1,172 clusters, and compares it with the approved plan", async () => {
    writeFileSync(join(cwd, "rendered.yaml"), formatClusterManifests({iad: 72, fra: 1_100}, "VSphereCluster"));
    const {status, report} = await run(actionStep(base, {manifests: "rendered.yaml"}), "2027-02-15");
    expect(status).toBe(3);
    expect(report).toContain("| Approved | After |");
    expect(report).toMatch(/clusters \| 600 \| 1,172 \|/i);
    expect(report).toContain("too small for 1,172 clusters");
  });

  test("shows no difference if the base commit's manifests are invalid and nothing is approved", async () => {
    writeFileSync(join(cwd, "repaired.yaml"), "kind: [");
    git(cwd, "add", "repaired.yaml");
    git(cwd, "commit", "--quiet", "--message", "Break the manifests");
    writeFileSync(join(cwd, "repaired.yaml"), formatClusterManifests({fra: 2, iad: 2}, "VSphereCluster"));

    const {status, report} = await run(actionStep("", {manifests: "repaired.yaml", approved: ""}), "2027-02-15");
    expect([status, report]).toEqual([0, expect.stringContaining("After this change: 4 clusters")]);
    expect(report).not.toMatch(/\||No changes/);
  });

  test("fails on GitHub and GitLab for overlays that are not rendered", async () => {
    const manifests = writeFolder(listOverlayFiles(3));
    for (const step of [actionStep(base, {manifests}), gitlabStep({MANIFESTS: manifests})]) {
      const {status, said, report} = await run(step, "2027-02-15");
      expect([status, report + said]).toEqual([3, expect.stringContaining("**Check failed: the import left out")]);
    }
  });

  test("passes a merge request without a token", async () => {
    const {status, said} = await run(gitlabStep({CI_MERGE_REQUEST_IID: "1", HEADROOM_TOKEN: ""}), "2027-02-15");
    expect([status, said]).toEqual([0, expect.stringContaining("HEADROOM_TOKEN is not set")]);
  });

  test("names manifests that do not exist", async () => {
    const {status, said} = await run(actionStep(base, {manifests: "missing/"}), "2027-02-15");
    expect([status, said]).toEqual([2, expect.stringMatching(/missing\/: .*does not exist/)]);
  });

  test("warns in a scheduled run a month before the deadline", async () => {
    commitFleet(340, 340);
    const {status, said} = await run(actionStep(), "2027-09-06");
    expect([status, said]).toEqual([0, expect.stringContaining("warning: the next order is due by October 1, 2027")]);
  });

  test("fails on GitHub on the day of the deadline, without another commit", async () => {
    const {status, report} = await run(actionStep(), "2027-10-01");
    expect([status, report]).toEqual([3, expect.stringContaining("the next order is due by October 1, 2027")]);
  });

  test("fails on GitLab too", async () => {
    const {status, said} = await run(gitlabStep(), "2027-10-04");
    expect([status, said]).toEqual([3, expect.stringContaining("overdue since October 1, 2027")]);
  });

  test("passes again once the order is approved", async () => {
    expect(await run({run: approveNext, env: {}}, "2027-10-04")).toMatchObject({status: 0});
    expect(await run(actionStep(), "2027-10-11")).toMatchObject({status: 0});
  });
});
