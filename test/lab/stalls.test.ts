import {afterEach, beforeEach, expect, test, vi} from "vitest";
import {waitForStep} from "../../lab/stalls.js";

const {signal} = new AbortController();

/** Runs a step whose polls, a minute apart, report these counts. It is done after the last one. */
function runStep(counts: readonly number[]): Promise<void> {
  const remaining = [...counts];
  const poll = async () => {
    vi.advanceTimersByTime(60_000);
    return {completed: remaining.shift() ?? 0, isDone: !remaining.length};
  };
  const diagnose = async () => "machines/a: Deleting: draining";
  return waitForStep({goal: "3 clusters", poll, intervalMs: 1, patienceMs: 120_000, diagnose}, signal);
}

beforeEach(() => void vi.useFakeTimers({toFake: ["performance"]}));
afterEach(() => void vi.useRealTimers());

test("a slow step continues while it advances", async () => {
  await expect(runStep([1, 1, 1, 2, 2, 2, 3])).resolves.toBeUndefined();
});

test("a stalled step says what it waited for", async () => {
  await expect(runStep([1, 1, 1, 1, 2])).rejects.toThrow(
    "no progress for 120 s while waiting for 3 clusters\nmachines/a: Deleting: draining"
  );
});
