// Lets a long calculation report its progress and be abandoned, while the model itself stays synchronous.

/** A calculation that yields the fraction that is done, from 0 to 1, after each step. */
export type Steps<Result> = Generator<number, Result, undefined>;

/** Runs all the steps of a calculation and returns its result. */
export function runSteps<Result>(steps: Steps<Result>): Result {
  for (;;) {
    const step = steps.next();
    if (step.done) return step.value;
  }
}

/** Receives the fraction of a calculation that is done. If it rejects, the calculation ends with that error. */
export type ProgressListener = (fraction: number) => Promise<void>;

/** Runs all the steps of a calculation, and waits for the listener after each. */
export async function runStepsAsync<Result>(steps: Steps<Result>, onProgress?: ProgressListener): Promise<Result> {
  for (;;) {
    const step = steps.next();
    if (step.done) return step.value;
    await onProgress?.(step.value);
  }
}

/** Runs a calculation as one part of another, in which its progress runs from `from` to `to`. */
export function* runPart<Result>(steps: Steps<Result>, from: number, to: number): Steps<Result> {
  for (;;) {
    const step = steps.next();
    if (step.done) return step.value;
    yield from + (to - from) * step.value;
  }
}

/** Maps a list, with one step per item. */
export function* mapInSteps<Item, Result>(items: readonly Item[], map: (item: Item) => Result): Steps<Result[]> {
  const results: Result[] = [];
  for (const item of items) {
    results.push(map(item));
    yield results.length / items.length;
  }
  return results;
}
