import {type MessagePort, parentPort, workerData} from "node:worker_threads";
import {type Shard, type Sweep, type SweepFormat, sweepLines} from "../lib/sweep/rows.js";

/** What a worker is asked, and where it answers. */
export interface Asked {
  readonly shard: Shard;
  readonly port: MessagePort;
}

/** Some rows of a sweep as text. */
export interface Portion {
  readonly text: string;
  readonly rows: number;
  readonly errors: number;
}

const {sweep, format} = workerData as {readonly sweep: Sweep; readonly format: SweepFormat};

parentPort?.on("message", ({shard, port}: Asked) => {
  const {lines, rows, errors} = sweepLines({...sweep, shard}, format);
  const text = [...lines].join("");
  port.postMessage({text, rows: rows(), errors: errors()} satisfies Portion);
});
