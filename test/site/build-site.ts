// Global setup for the site tests. It builds the site and serves it on a local port.

import {execFileSync, execSync} from "node:child_process";
import {cpSync, mkdtempSync, readFileSync, rmSync} from "node:fs";
import {createServer} from "node:http";
import type {AddressInfo} from "node:net";
import {tmpdir} from "node:os";
import {join} from "node:path";
import sirv from "sirv";
import type {TestProject} from "vitest/node";
import {isBuildCurrent} from "../../scripts/build-stamp.js";
import {FROZEN_DATA_FLAGS} from "../support/node-flags.js";

declare module "vitest" {
  interface ProvidedContext {
    /**
     * The URL of the built site. It is served under a subpath, as on GitHub Pages, with the build's
     * Content-Security-Policy.
     */
    site: string;
    /** A copy of the built site, which is unaffected when a test rebuilds it. */
    dist: string;
    /** Whether the tests read the frozen coefficients. The site that they open then has them too. */
    hasFrozenData?: boolean;
  }
}

/** Builds the site and serves a copy under /headroom/. A copy is needed because one test rebuilds the site. */
export default async function setup(project: TestProject): Promise<() => void> {
  if (!isBuildCurrent()) execSync("npm run build", {stdio: "pipe"});
  const copy = mkdtempSync(join(tmpdir(), "headroom-site-"));
  cpSync("dist", copy, {recursive: true});
  if (project.getProvidedContext().hasFrozenData)
    execFileSync(process.execPath, [...FROZEN_DATA_FLAGS, "test/site/freeze-site.ts", copy]);

  const serve = sirv(copy, {extensions: ["html"]});
  const policy = readFileSync(join(copy, "content-security-policy.txt"), "utf8").trim();
  const server = createServer((request, response) => {
    const [, path] = /^\/headroom(\/.*)$/.exec(request.url ?? "") ?? [];
    if (!path) return response.writeHead(404).end();
    response.setHeader("Content-Security-Policy", policy);
    request.url = path;
    serve(request, response, () => {
      response.writeHead(404).end();
    });
  });
  await new Promise<void>((ready) => server.listen(0, "127.0.0.1", ready));
  project.provide("site", `http://127.0.0.1:${(server.address() as AddressInfo).port}/headroom/`);
  project.provide("dist", copy);
  return () => {
    server.close();
    rmSync(copy, {recursive: true});
  };
}
