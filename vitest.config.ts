// Configures the Vitest projects, one or more for each test suite.

import {globSync} from "node:fs";
import {freemem} from "node:os";
import {matchesGlob} from "node:path";
import {defineConfig, type TestProjectInlineConfiguration} from "vitest/config";
import {v8Flags} from "./scripts/v8-flags.js";
import {FROZEN_DATA_FLAGS, TYPESCRIPT_FLAGS} from "./test/support/node-flags.js";

type ProjectOptions = NonNullable<TestProjectInlineConfiguration["test"]>;

// A test's folder and suffix decide its suite; CONTRIBUTING.md lists the suites.
const programTests = "test/**/*.programs.test.ts";
const slowTests = "test/**/*.slow.test.ts";
const deepTests = "test/**/*.deep.test.ts";
const packageTests = "test/**/*.package.test.ts";
const siteTests = "test/site/**";
const otherBrowserTests = "test/browsers/**";
const clusterTests = "test/cluster/**";

/** These tests read the coefficients in data/. The others read test/support/frozen-coefficients.yaml over them. */
const liveTests = [
  // Tests against measurements and published figures
  "test/{golden,field-reports,reported-costs}*.test.ts",
  "test/measurements/*",
  "test/lib/model/sizing/{etcd-quota,tested-machines}.*",
  // Properties
  "test/{advice,sizing-properties}/*",
  "test/answers/{actions,agreement}.*",
  // Baselines
  "test/{baseline,published}.*",
  "test/manual/*",
  "test/site/vectors.*",
  // Tests that compare their results with those of another process or build
  "test/{cli,cli-sweep,large-files,parallel-sweep}.*",
  "test/cli/{ci-recipe,mistakes}.*",
  "test/site/{own-page,storage}.*"
];

/**
 * This lets Node load the model directly. Vitest's module runner turns every imported name into a getter, which slows
 * numeric code. Watch mode still needs that runner to detect changes.
 */
const nativeModel = process.argv.includes("run") && {
  server: {deps: {external: [/\/src\/(lib|cli|operations|importers|evidence|data|system)\/.*\.ts$/]}}
};

/** The timeouts only catch a hang: a busy machine can take ten times as long and should still pass. */
const modelOptions = {
  chaiConfig: {truncateThreshold: 300},
  ...nativeModel,
  execArgv: [...v8Flags, ...TYPESCRIPT_FLAGS],
  setupFiles: "test/support/fixed-seed.ts",
  isolate: false, // the model is pure, so files share the parsed tables
  testTimeout: 900_000,
  hookTimeout: 900_000
} satisfies ProjectOptions;

const browserOptions = {
  ...modelOptions,
  globalSetup: "test/site/build-site.ts",
  retry: 1, // a test that passes on its second try is reported as such
  expect: {poll: {timeout: 30_000}},
  testTimeout: 240_000,
  hookTimeout: 240_000
} satisfies ProjectOptions;

/** Returns a project with the frozen coefficients, and one named NAME-live for the live tests among its files. */
function splitByData(
  name: string,
  {include, exclude = []}: {include: string; exclude?: string[]},
  options: ProjectOptions
): TestProjectInlineConfiguration[] {
  const files = globSync(include, {exclude});
  const isLive = (file: string) => liveTests.some((pattern) => matchesGlob(file, pattern));
  const frozen = {execArgv: [...v8Flags, ...FROZEN_DATA_FLAGS], provide: {hasFrozenData: true}};
  return [
    {test: {name, include: [include], exclude: [...exclude, ...liveTests], ...options, ...frozen}},
    {test: {name: `${name}-live`, include: files.filter(isLive), ...options}}
  ];
}

const otherSuites = [siteTests, otherBrowserTests, clusterTests, packageTests, programTests, slowTests, deepTests];

export default defineConfig({
  test: {
    env: {TZ: "UTC", COLUMNS: ""},
    maxWorkers: 2,
    fsModuleCache: true,
    sharedViteServer: false, // a shared server would load the model natively in the other browsers' suite too
    projects: [
      ...splitByData("model", {include: "test/**/*.test.ts", exclude: otherSuites}, modelOptions),
      ...splitByData("slow", {include: slowTests, exclude: [siteTests]}, modelOptions),
      ...splitByData("programs", {include: programTests}, browserOptions),
      {
        test: {
          name: "site",
          include: ["test/site/*.test.ts"],
          exclude: [programTests, slowTests, deepTests, packageTests],
          ...browserOptions
        }
      },
      ...splitByData("slow-site", {include: "test/site/*.slow.test.ts"}, browserOptions),
      ...splitByData("deep-site", {include: "test/site/*.deep.test.ts"}, browserOptions),
      {test: {name: "package", include: [packageTests], ...browserOptions}},
      {
        test: {
          name: "browsers",
          include: [`${otherBrowserTests}/*.test.ts`],
          expect: {poll: {timeout: 60_000}},
          testTimeout: 600_000,
          hookTimeout: 240_000
        }
      },
      {
        test: {
          name: "cluster",
          include: [`${clusterTests}/*.test.ts`],
          globalSetup: "test/cluster/build-programs.ts",
          // Each file starts its own management cluster, and most spend more time waiting than computing.
          maxWorkers: freemem() > 10 * 2 ** 30 ? 2 : 1,
          sequence: {groupOrder: 1},
          retry: 1,
          testTimeout: 600_000,
          hookTimeout: 1_800_000
        }
      }
    ]
  }
});
