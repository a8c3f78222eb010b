// Configures the Vitest projects, one or more for each test suite.

import {freemem} from "node:os";
import {defineConfig} from "vitest/config";
import {v8Flags} from "./scripts/v8-flags.js";

// A test's folder and suffix decide its suite; CONTRIBUTING.md lists the suites.
const programTests = "test/**/*.programs.test.ts";
const slowTests = "test/**/*.slow.test.ts";
const siteTests = "test/site/**";
const otherBrowserTests = "test/browsers/**";
const clusterTests = "test/cluster/**";

/**
 * These options let Node load the model directly. Vitest's module runner turns every imported name into a getter, which
 * slows numeric code. Watch mode still needs that runner to detect changes.
 */
const nativeModel = process.argv.includes("run") && {
  execArgv: [...v8Flags, "--import", new URL("scripts/register-typescript.js", import.meta.url).href],
  server: {deps: {external: [/\/src\/(lib|cli|operations|importers|evidence|data|system)\/.*\.ts$/]}}
};

/** The timeouts only catch a hang: a busy machine can take ten times as long and should still pass. */
const modelOptions = {
  chaiConfig: {truncateThreshold: 300},
  ...nativeModel,
  setupFiles: "test/support/fixed-seed.ts",
  isolate: false, // the model is pure, so files share the parsed tables
  testTimeout: 900_000,
  hookTimeout: 900_000
};

const builtSiteOptions = {
  globalSetup: "test/site/build-site.ts",
  retry: 1, // a test that passes on its second try is reported as such
  expect: {poll: {timeout: 30_000}},
  testTimeout: 240_000,
  hookTimeout: 240_000
};

const browserOptions = {...builtSiteOptions, isolate: false}; // files share the model and the browser

export default defineConfig({
  test: {
    env: {TZ: "UTC", COLUMNS: ""},
    maxWorkers: 2,
    fsModuleCache: true,
    sharedViteServer: false, // a shared server would load the model natively in the browser suites too
    projects: [
      {
        test: {
          name: "model",
          include: ["test/**/*.test.ts"],
          exclude: [siteTests, otherBrowserTests, clusterTests, programTests, slowTests],
          ...modelOptions
        }
      },
      {test: {name: "slow", include: [slowTests], exclude: [siteTests], ...modelOptions}},
      {test: {name: "programs", include: [programTests], ...modelOptions, ...builtSiteOptions}},
      {
        test: {name: "site", include: [`${siteTests}/*.test.ts`], exclude: [programTests, slowTests], ...browserOptions}
      },
      {test: {name: "slow-site", include: [`${siteTests}/*.slow.test.ts`], ...browserOptions}},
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
