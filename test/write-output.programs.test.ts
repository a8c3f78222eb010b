import {spawnSync} from "node:child_process";
import {once} from "node:events";
import {existsSync} from "node:fs";
import {buffer, text} from "node:stream/consumers";
import {setTimeout} from "node:timers/promises";
import {expect, test} from "vitest";
import {headroom, startHeadroom} from "./headroom.js";

/** A pipe holds 64 kB: what is longer has to wait for its reader. */
const PIPE = 65_536;
/** A small fleet whose plan is long. */
const fleet = ["--clusters=300", "--layout=multi", "--management-clusters=9"];
const commands: readonly (readonly string[])[] = [
  ["plan", ...fleet],
  ["explain", "totals.vcpu.plan", ...fleet],
  ["risk", "--draws=100", ...fleet],
  ["grow", "--horizon=48"],
  ["sweep", "--clusters=1..400"],
  ["config", "--format=json", ...fleet]
];

/** Ends a test that hangs; beside other work a start of the program alone has taken half a minute. */
const patient = {timeout: 240_000};

for (const command of commands) {
  test(`headroom ${command[0]} gives a reader that starts late everything`, patient, async () => {
    const running = startHeadroom(...command);
    const ended = once(running, "exit");
    running.stdout.on("readable", () => {}); // keeps Node from throwing away what nobody reads when the process ends
    await once(running.stdout, "readable"); // it has begun to write
    await setTimeout(300); // the pipe fills meanwhile; on a slow machine the test merely sees less
    const [stdout, stderr] = await Promise.all([buffer(running.stdout), text(running.stderr)]);
    expect([await ended, stderr]).toEqual([[0, null], ""]);
    expect(stdout.length).toBeGreaterThan(PIPE);
    expect(stdout.toString()).toBe(headroom(...command).stdout);
  });
}

for (const command of [commands[0] ?? [], ["sweep", "--clusters=1..50000"]]) {
  test(`headroom ${command[0]} ends quietly when its reader goes away`, patient, async () => {
    const running = startHeadroom(...command);
    const ended = once(running, "exit");
    await once(running.stdout, "readable");
    running.stdout.destroy();
    expect([await text(running.stderr), await ended]).toEqual(["", [0, null]]);
  });

  test.skipIf(!existsSync("/dev/full"))(`headroom ${command[0]} says that a disk is full`, patient, () => {
    const line = `node bin/headroom.js ${command.join(" ")} > /dev/full`;
    const {status, stderr} = spawnSync("sh", ["-c", line], {encoding: "utf8"});
    expect([status, stderr]).toEqual([1, "headroom: standard output cannot be written: the disk is full\n"]);
  });
}
