// Runs in a worker thread, and plans the batches of a sweep that the main thread requests.

import {type MessagePort, parentPort, workerData} from "node:worker_threads";
import {type SweepFormat, type SweepRunInputs, type SweepShard, streamSweepOutput} from "../lib/analyses/sweep/rows.js";

/** The message that asks a worker thread to plan one batch of a sweep's scenarios. The thread replies on `port`. */
export interface SweepBatchRequest {
  readonly shard: SweepShard;
  readonly port: MessagePort;
}

/** A worker thread's reply: the formatted output rows of one batch, with the counts of all rows and of failed rows. */
export interface SweepBatchResult {
  readonly text: string;
  readonly rows: number;
  readonly errors: number;
}

const {sweep, format} = workerData as {readonly sweep: SweepRunInputs; readonly format: SweepFormat};

parentPort?.on("message", ({shard, port}: SweepBatchRequest) => {
  const {lines, rows, errors} = streamSweepOutput({...sweep, shard}, format);
  const text = [...lines].join("");
  port.postMessage({text, rows: rows(), errors: errors()} satisfies SweepBatchResult);
});
