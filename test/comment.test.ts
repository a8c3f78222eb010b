import {execFile} from "node:child_process";
import {once} from "node:events";
import {readFileSync, writeFileSync} from "node:fs";
import {createServer} from "node:http";
import type {AddressInfo} from "node:net";
import {join} from "node:path";
import {promisify} from "node:util";
import {expect, onTestFinished, test} from "vitest";
import {tempDirForTest} from "./support/temporary.js";

test("a pull request comment goes to the job summary if the token is read-only", async () => {
  const server = createServer((request, response) =>
    response.writeHead(request.method === "GET" ? 200 : 403).end("[]")
  );
  await once(server.listen(0, "127.0.0.1"), "listening");
  onTestFinished(() => void server.close());
  const report = join(tempDirForTest(), "change.md");
  writeFileSync(report, "No changes.");
  const env = {
    GITHUB_API_URL: `http://127.0.0.1:${(server.address() as AddressInfo).port}`,
    GITHUB_REPOSITORY: "acme/fleet",
    GITHUB_STEP_SUMMARY: `${report}.summary`,
    HEADROOM_PULL_REQUEST: "1",
    HEADROOM_TOKEN: "read-only"
  };

  const args = ["--import", "./scripts/register-typescript.js", "src/comment.ts", report];
  const {stderr} = await promisify(execFile)(process.execPath, args, {env});
  expect(stderr).toContain("HTTP 403");
  expect(readFileSync(env.GITHUB_STEP_SUMMARY, "utf8")).toBe("No changes.");
});
