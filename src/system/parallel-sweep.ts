// Runs a large sweep on worker threads, and returns its rows in the same order as a single thread would.

import {once} from "node:events";
import {existsSync} from "node:fs";
import {availableParallelism} from "node:os";
import {fileURLToPath} from "node:url";
import {MessageChannel, Worker} from "node:worker_threads";
import {countSweepScenarios} from "../lib/analyses/sweep/grid.js";
import {
  type SweepFormat,
  type SweepOutputStream,
  type SweepRunInputs,
  type SweepShard,
  streamSweepOutput
} from "../lib/analyses/sweep/rows.js";
import type {SweepBatchRequest, SweepBatchResult} from "./sweep-worker.js";

/** The output lines of a running `headroom sweep`, with counts of the rows and errors so far. */
export type ParameterSweepOutputLines = Pick<SweepOutputStream, "rows" | "errors"> & {
  readonly lines: Iterable<string> | AsyncIterable<string>;
};

/**
 * The number of scenarios sent to a worker thread at once. Larger batches need fewer messages, but leave threads idle
 * for longer at the end.
 */
const ROWS_PER_BATCH = 500;
/** The fewest scenarios for which worker threads are used. A smaller sweep finishes before the threads could start. */
const MIN_PARALLEL_ROWS = 4_000;
/** The number of batches queued per worker thread, which keeps it busy while earlier results are being written. */
const QUEUED_BATCHES_PER_WORKER = 4;

/** The path of the compiled worker thread script. The file does not exist when the CLI runs from source. */
const workerScript = fileURLToPath(new URL("sweep-worker.js", import.meta.url));

/**
 * Plans every scenario in a parameter sweep on all CPU cores, with the same output as a single thread. If the user has
 * split the sweep across several processes (shards), each process uses only one core.
 */
export function runSweepInParallel(sweep: SweepRunInputs, format: SweepFormat): ParameterSweepOutputLines {
  const size = countSweepScenarios(sweep.grid);
  const cores = availableParallelism();
  if (sweep.shard.of > 1 || size < MIN_PARALLEL_ROWS || cores < 2 || !existsSync(workerScript))
    return streamSweepOutput(sweep, format);

  let rows = 0;
  let errors = 0;
  async function* lines() {
    for await (const batch of runBatches({sweep, format}, Math.ceil(size / ROWS_PER_BATCH), cores)) {
      rows += batch.rows;
      errors += batch.errors;
      yield batch.text;
    }
  }
  return {lines: lines(), rows: () => rows, errors: () => errors};
}

/** Distributes batches of scenarios to the worker threads in round-robin order, and yields the results in sequence. */
async function* runBatches(workerData: object, count: number, cores: number): AsyncGenerator<SweepBatchResult> {
  const workers = Array.from({length: cores}, () => startWorker(workerData));
  const pending: Promise<SweepBatchResult>[] = [];
  let next = 0;
  const requestNext = () => {
    const worker = workers[next % cores];
    next++;
    if (worker) pending.push(worker.runBatch({index: next, of: count}));
  };

  try {
    while (next < Math.min(count, cores * QUEUED_BATCHES_PER_WORKER)) requestNext();
    for (let batch = pending.shift(); batch; batch = pending.shift()) {
      yield await batch;
      if (next < count) requestNext();
    }
  } finally {
    await Promise.all(workers.map(({end}) => end()));
  }
}

function startWorker(workerData: object) {
  const worker = new Worker(workerScript, {workerData});
  const failure = once(worker, "error").then(([error]) => Promise.reject(error));
  // Avoid an unhandled rejection. The error reaches whoever awaits a batch.
  failure.catch(() => {});
  return {
    runBatch: async (shard: SweepShard): Promise<SweepBatchResult> => {
      const {port1, port2} = new MessageChannel();
      worker.postMessage({shard, port: port2} satisfies SweepBatchRequest, [port2]);
      const [batch] = await Promise.race([once(port1, "message"), failure]);
      port1.close();
      return batch;
    },
    end: () => worker.terminate()
  };
}
