import {describe, expect, test} from "vitest";
import {WebWorkerRequestQueue} from "../src/components/workers/worker-queue.js";

/** Creates a worker that answers each request with its channel, and records the order of the requests. */
function createEchoWorker(): {worker: Worker; received: string[]} {
  const received: string[] = [];
  const worker = {
    onmessage(_event: object) {},
    postMessage({channel}: {channel: string}) {
      received.push(channel);
      setTimeout(() => worker.onmessage({data: {answer: channel}}));
    }
  };
  return {worker: worker as unknown as Worker, received};
}

describe("WebWorkerRequestQueue", () => {
  test("runs requests on urgent channels first, then the others in arrival order", async () => {
    const {worker, received} = createEchoWorker();
    const queue = new WebWorkerRequestQueue(() => worker, ["forecast", "baseline"]);

    const channels = ["layouts", "baseline", "overview", "forecast"];
    expect(await Promise.all(channels.map((channel) => queue.request(channel, {channel})))).toEqual(channels);
    expect(received).toEqual(["forecast", "baseline", "layouts", "overview"]);
  });

  test("runs an urgent follow-up request before a request that was already waiting", async () => {
    const {worker, received} = createEchoWorker();
    const queue = new WebWorkerRequestQueue(() => worker, ["map"]);
    const requestBatches = async () => {
      for (const channel of ["batch 1", "batch 2"]) await queue.request("map", {channel});
    };

    await Promise.all([queue.request("zones", {channel: "zones"}), requestBatches()]);
    expect(received).toEqual(["batch 1", "batch 2", "zones"]);
  });
});
