import {spawn} from "node:child_process";
import {once} from "node:events";
import {readFileSync, rmSync, writeFileSync} from "node:fs";
import {join} from "node:path";
import {describe, expect, test} from "vitest";
import {tempDirForTest} from "../support/temporary.js";

describe("npm start", () => {
  test("keeps serving while a build deletes and rewrites files", async () => {
    const {scripts} = JSON.parse(readFileSync("package.json", "utf8"));
    const options = scripts.start
      .replace(/^.*sirv dist --port \d+/, "")
      .split(" ")
      .filter(Boolean);
    const folder = tempDirForTest();
    const page = join(folder, "index.html");
    writeFileSync(page, "before");
    const server = spawn("node_modules/.bin/sirv", [folder, "--port", "0", "--host", "127.0.0.1", ...options]);
    try {
      let output = "";
      server.stdout.on("data", (text) => (output += text));
      await expect.poll(() => output, {timeout: 30_000}).toMatch(/http:\/\/[\d.]+:\d+/);
      const [address = ""] = /http:\/\/[\d.]+:\d+/.exec(output) ?? [];
      expect(await (await fetch(address)).text()).toBe("before");
      rmSync(page);
      expect((await fetch(address)).status).toBe(404);
      writeFileSync(page, "after");
      expect(await (await fetch(address)).text()).toBe("after");
    } finally {
      const ended = once(server, "exit");
      server.kill();
      await ended;
    }
  });
});
