import {setTimeout as sleep} from "node:timers/promises";
import {expect, test} from "vitest";
import {enforceMemoryLimit, runInWorkspace} from "../../../lab/processes.js";

const within = (gib: number) =>
  runInWorkspace(1, (workspace) => {
    enforceMemoryLimit(workspace, () => [process.pid], gib);
    return sleep(1_500, "done", {signal: workspace.signal});
  });

test("boundMemory(workspace, pids, GiB) ends what runs in a workspace above the bound, and nothing below it", async () => {
  await expect(within(0.01)).rejects.toThrow(/^stopped: the programs took [\d.]+ GiB/);
  await expect(within(100)).resolves.toBe("done");
});
