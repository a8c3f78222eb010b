import {spawnSync} from "node:child_process";
import {readFileSync} from "node:fs";
import {describe, expect, test} from "vitest";
import {parseAllDocuments, stringify} from "yaml";

const BYTES = 40_000_000;
const manifests = readFileSync("test/fixtures/manifests/core-components.yaml", "utf8");
const objects = parseAllDocuments(manifests).map((document) => document.toJS());

/** Makes the process print its peak memory usage in KiB when it exits. */
const AT_EXIT = 'data:text/javascript,process.on("exit",()=>console.error(process.resourceUsage().maxRSS))';

describe("CLI memory usage on large inputs", () => {
  test.each([
    ["documents", "", `${manifests}---\n`, ""],
    ["items of a list", "extraObjects:\n", stringify(objects), ""],
    ["JSON on one line", '{"items":[', `${JSON.stringify(objects).slice(1, -1)},`, "{}]}"]
  ])("headroom config --check reads 40 MB of %s within 600 MB of memory", (_, head, part, foot) => {
    const times = Math.ceil(BYTES / part.length);
    const {status, stdout, stderr} = spawnSync(
      process.execPath,
      ["--import", AT_EXIT, "bin/headroom.js", "config", "--check", "-"],
      {
        input: head + part.repeat(times) + foot,
        encoding: "utf8",
        maxBuffer: BYTES
      }
    );
    expect(status).toBe(3);
    // Each copy contains one error.
    expect(stdout.split("\n", 1)[0]).toContain(`${times.toLocaleString("en-US")} errors`);
    expect(Number(stderr.trim().split("\n").at(-1)) * 1_024).toBeLessThan(600_000_000);
  });

  test.each([
    ["line breaks", "\n"],
    ["commas", ","],
    ["empty rows", ",,,,\r\n"]
  ])("headroom plan reads a cluster list padded with 30 MB of %s within 400 MB of memory", (_, padding) => {
    const input = `name,control plane,workers\nshop,3,12\n${padding.repeat(30_000_000 / padding.length)}`;
    const args = ["--import", AT_EXIT, "bin/headroom.js", "plan", "--classes", "-"];
    const {stdout, stderr} = spawnSync(process.execPath, args, {input, encoding: "utf8"});
    expect(JSON.parse(stdout).scenario).toMatchObject({clusters: 1, machines: 15});
    expect(Number(stderr.trim().split("\n").at(-1)) * 1_024).toBeLessThan(400_000_000);
  });
});
