import {spawnSync} from "node:child_process";
import {once} from "node:events";
import {existsSync} from "node:fs";
import {buffer, text} from "node:stream/consumers";
import {setTimeout} from "node:timers/promises";
import {describe, expect, test} from "vitest";
import {headroom, startHeadroom} from "./support/headroom.js";

/** A pipe buffers 64 KiB, so longer output must wait for the reader. */
const PIPE_BYTES = 65_536;
/** A small fleet whose plan is long. */
const fleet = ["--clusters=300", "--layout=multi", "--management-clusters=9"];
const commands: readonly (readonly string[])[] = [
  ["plan", "--format=json", "--details", ...fleet],
  ["explain", "totals.vcpu.plan", "--depth=20", ...fleet],
  ["risk", "--draws=100", ...fleet],
  ["grow", "--horizon=120"],
  ["sweep", "--clusters=1..400"],
  ["config", "--format=json", ...fleet]
];

/** This timeout only catches hangs. Under load, startup alone has taken 30 seconds. */
const SLOW = {timeout: 240_000};

describe("CLI standard output", () => {
  for (const command of commands) {
    test(`headroom ${command[0]} delivers all output to a slow reader`, SLOW, async () => {
      const running = startHeadroom(...command);
      const ended = once(running, "exit");
      // This listener stops Node from discarding unread output when the process exits.
      running.stdout.on("readable", () => {});
      // Wait until the process starts writing.
      await once(running.stdout, "readable");
      // Let the pipe fill. On a slow machine it may not, which only makes the test less strict.
      await setTimeout(300);
      const [stdout, stderr] = await Promise.all([buffer(running.stdout), text(running.stderr)]);
      expect([await ended, stderr]).toEqual([[0, null], ""]);
      expect(stdout.length).toBeGreaterThan(PIPE_BYTES);
      expect(stdout.toString()).toBe(headroom(...command).stdout);
    });
  }

  for (const command of [commands[0] ?? [], ["sweep", "--clusters=1..50000"]]) {
    test(`headroom ${command[0]} exits cleanly when the reader closes the pipe`, SLOW, async () => {
      const running = startHeadroom(...command);
      const ended = once(running, "exit");
      await once(running.stdout, "readable");
      running.stdout.destroy();
      expect([await text(running.stderr), await ended]).toEqual(["", [0, null]]);
    });

    test.skipIf(!existsSync("/dev/full"))(`headroom ${command[0]} reports a full disk`, SLOW, () => {
      const line = `node bin/headroom.js ${command.join(" ")} > /dev/full`;
      const {status, stderr} = spawnSync("sh", ["-c", line], {encoding: "utf8"});
      expect([status, stderr]).toEqual([1, "headroom: standard output cannot be written: the disk is full\n"]);
    });
  }
});
