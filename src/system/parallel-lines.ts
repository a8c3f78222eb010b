import {once} from "node:events";
import {existsSync} from "node:fs";
import {availableParallelism} from "node:os";
import {fileURLToPath} from "node:url";
import {MessageChannel, Worker} from "node:worker_threads";
import type {PlanLines} from "../lib/cli/files.js";
import {gridSize} from "../lib/sweep/grid.js";
import {type Shard, type Sweep, type SweepFormat, sweepLines} from "../lib/sweep/rows.js";
import type {Asked, Portion} from "./sweep-worker.js";

/** So many rows are planned at a time: a worker is asked seldom, and none waits long for the last one. */
const ROWS = 500;
/** Fewer rows than this are planned before workers have started. */
const FEW_ROWS = 4_000;
/** Portions that each worker has before it, so that it never waits for those before its own to be written. */
const AHEAD = 4;

/** There is none where the command line runs from its sources. */
const file = fileURLToPath(new URL("sweep-worker.js", import.meta.url));

/**
 * The lines of a sweep, in the same order and to the same byte on all cores as on one. One part of several is planned on
 * one core: whoever divides a sweep runs the parts side by side.
 */
export function parallelLines(sweep: Sweep, format: SweepFormat): ReturnType<PlanLines> {
  const size = gridSize(sweep.grid);
  const cores = availableParallelism();
  if (sweep.shard.of > 1 || size < FEW_ROWS || cores < 2 || !existsSync(file)) return sweepLines(sweep, format);
  let [rows, errors] = [0, 0];
  async function* lines() {
    for await (const portion of portions({sweep, format}, Math.ceil(size / ROWS), cores)) {
      rows += portion.rows;
      errors += portion.errors;
      yield portion.text;
    }
  }
  return {lines: lines(), rows: () => rows, errors: () => errors};
}

/** All portions in their order, each from the worker whose turn it is. */
async function* portions(workerData: object, count: number, cores: number): AsyncGenerator<Portion> {
  const workers = Array.from({length: cores}, () => startWorker(workerData));
  const asked: Promise<Portion>[] = [];
  let next = 0;
  const ask = () => {
    const worker = workers[next % cores];
    next++;
    if (worker) asked.push(worker.ask({index: next, of: count}));
  };
  try {
    while (next < Math.min(count, cores * AHEAD)) ask();
    for (let portion = asked.shift(); portion; portion = asked.shift()) {
      yield await portion;
      if (next < count) ask();
    }
  } finally {
    await Promise.all(workers.map(({end}) => end()));
  }
}

function startWorker(workerData: object) {
  const worker = new Worker(file, {workerData});
  const broken = once(worker, "error").then(([error]) => Promise.reject(error));
  broken.catch(() => {}); // whoever waits for a portion is told
  return {
    ask: async (shard: Shard): Promise<Portion> => {
      const {port1, port2} = new MessageChannel();
      worker.postMessage({shard, port: port2} satisfies Asked, [port2]);
      const [portion] = await Promise.race([once(port1, "message"), broken]);
      port1.close();
      return portion;
    },
    end: () => worker.terminate()
  };
}
