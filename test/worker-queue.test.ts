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
  test("runs requests by rank, and those of equal rank in arrival order", async () => {
    const {worker, received} = createEchoWorker();
    const queue = new WebWorkerRequestQueue(() => worker);

    const channels = ["layouts", "baseline", "overview", "forecast"];
    expect(
      await Promise.all(channels.map((channel, index) => queue.request(channel, {channel}, [2, 1, 2, 0][index])))
    ).toEqual(channels);
    expect(received).toEqual(["forecast", "baseline", "layouts", "overview"]);
  });

  test("asks the worker to cancel a running request, and can run it again", async () => {
    const posted: object[] = [];
    const worker = {onmessage(_event: object) {}, postMessage: (message: object) => posted.push(message)};
    const queue = new WebWorkerRequestQueue(() => worker as unknown as Worker);
    const search = () => queue.request("designs", {id: 1});
    const receive = async (data: object) => worker.onmessage({data});

    void search();
    await Promise.resolve();
    queue.cancel("designs");
    const repeated = search();
    await receive({isCanceled: true});
    await receive({answer: "done"});

    expect(await repeated).toBe("done");
    expect(posted).toEqual([{id: 1}, {cancel: true}, {id: 1}]);
  });

  describe("after a failed download", () => {
    /** Creates a queue whose workers reply only when the test says so. */
    function createQueue() {
      const workers: {onmessage: (event: object) => void; onerror: () => void}[] = [];
      const queue = new WebWorkerRequestQueue(() => {
        const worker = {onmessage() {}, onerror() {}, postMessage() {}, terminate() {}};
        workers.push(worker);
        return worker as unknown as Worker;
      });
      const answer = queue.request("keyFigures", {});
      const reply = async (index: number, data: object) => {
        await Promise.resolve();
        workers[index]?.onmessage({data});
      };
      return {workers, answer, reply};
    }
    const failure = {problem: "Failed to fetch dynamically imported module"};

    test("asks a new worker, and ignores the old one", async () => {
      const {workers, answer, reply} = createQueue();
      await reply(0, failure);
      await reply(0, {isCanceled: true});
      workers[0]?.onerror();
      await reply(1, {answer: "done"});
      expect(await answer).toBe("done");
    });

    test("reports a second failure", async () => {
      const {workers, answer, reply} = createQueue();
      await reply(0, failure);
      await reply(1, failure);
      await expect(answer).rejects.toThrow(failure.problem);
      expect(workers).toHaveLength(2);
    });
  });

  test("caches the step of a drag only if the slider is released on it", async () => {
    const {worker, received} = createEchoWorker();
    const queue = new WebWorkerRequestQueue(() => worker);
    const request = (channel: string, isKept: boolean) => queue.request("forecast", {channel}, 0, isKept);

    await request("passed", false);
    await Promise.all([request("released", false), request("released", true)]);
    for (const stop of ["passed", "released"]) await request(stop, true);
    expect(received).toEqual(["passed", "released", "passed"]);
  });

  test("starts a request only after a hold has ended", async () => {
    const {worker, received} = createEchoWorker();
    const queue = new WebWorkerRequestQueue(() => worker);
    queue.holdUntil(new Promise((resolve) => setTimeout(resolve)).then(() => received.push("paint")));

    await queue.request("tiers", {channel: "tiers"});
    expect(received).toEqual(["paint", "tiers"]);
  });

  test("runs an urgent follow-up request before a request that was already waiting", async () => {
    const {worker, received} = createEchoWorker();
    const queue = new WebWorkerRequestQueue(() => worker);
    const requestBatches = async () => {
      for (const channel of ["batch 1", "batch 2"]) await queue.request("map", {channel});
    };

    await Promise.all([queue.request("zones", {channel: "zones"}, 1), requestBatches()]);
    expect(received).toEqual(["batch 1", "batch 2", "zones"]);
  });
});
