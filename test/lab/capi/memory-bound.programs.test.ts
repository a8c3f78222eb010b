import {setTimeout as sleep} from "node:timers/promises";
import {describe, expect, test} from "vitest";
import {enforceMemoryLimit, runInWorkspace} from "../../../lab/processes.js";

const runWithMemoryLimit = (gib: number) =>
  runInWorkspace(1, (workspace) => {
    enforceMemoryLimit(workspace, () => [process.pid], gib);
    return sleep(1_500, "done", {signal: workspace.signal});
  });

describe("the benchmark memory limit", () => {
  test("aborts a run that exceeds the limit", async () => {
    await expect(runWithMemoryLimit(0.01)).rejects.toThrow(/^stopped: the programs took [\d.]+ GiB/);
  });

  test("lets a run below the limit finish", async () => {
    await expect(runWithMemoryLimit(100)).resolves.toBe("done");
  });
});
