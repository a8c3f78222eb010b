import {describe, expect, test} from "vitest";
import {computeHealthCheckQueryReadings} from "../../../src/operations/health-check/limits.js";
import {parsePrometheusResults} from "../../../src/operations/health-check/prometheus.js";
import {verify} from "../../support/library.js";
import {healthyResponses, vectorResponse} from "./prometheus-responses.js";

const {queries} = verify();
const read = (content: unknown, name = "") =>
  parsePrometheusResults(typeof content === "string" ? content : JSON.stringify(content), queries, name);
const readOne = (content: unknown, name = "") => {
  const [answers, ...others] = read(content, name);
  if (!answers || others.length) throw new Error("not one result");
  return answers;
};
const valueIn = (content: unknown, id: string) => {
  const found = computeHealthCheckQueryReadings(queries, read(content)).find(({query}) => query.id === id);
  return found?.problem || found?.value;
};

describe("Prometheus result parsing", () => {
  test("reads results keyed by query ID and converts them to each query's unit", () => {
    const byQuery = readOne({...healthyResponses, mine: vectorResponse(["1"])});
    expect(byQuery.size).toBe(Object.keys(healthyResponses).length);
    expect(valueIn(healthyResponses, "etcd-size")).toBe(700);
    expect(valueIn(healthyResponses, "fsync-p99")).toBeCloseTo(3.1, 9);
    expect(valueIn(healthyResponses, "reconciles")).toBeCloseTo(11.6, 9);
    expect(valueIn(healthyResponses, "queue-depth")).toBe(71);
  });

  test("matches a list of results by query ID or query text", () => {
    const [first] = queries;
    const list = [
      {query: first?.query, answer: vectorResponse(["7"])},
      {id: "etcd-size", answer: vectorResponse(["5e8"])},
      {query: "up", answer: vectorResponse(["1"])}
    ];
    expect([...readOne(list).keys()]).toEqual(["clusters", "etcd-size"]);
    expect(() => readOne(list.slice(2))).toThrow("no result matches a Headroom query (found up)");
  });

  test("matches a single result by its file name", () => {
    expect([...readOne(vectorResponse(["5e8"]), "/tmp/answers/etcd-size.json").keys()]).toEqual(["etcd-size"]);
    expect([...readOne(vectorResponse(["5e8"]), "C:\\answers\\etcd-size.json").keys()]).toEqual(["etcd-size"]);
  });

  test("accepts range results, partial responses and promtool output", () => {
    const metric = {job: "etcd"};
    const result = [{metric, value: [1, "5e8"]}];
    const range = {
      resultType: "matrix",
      result: [
        {
          metric,
          values: [
            [0, "1"],
            [1, "5e8"]
          ]
        }
      ]
    };
    const forms = [
      {resultType: "vector", result},
      result,
      {status: "success", data: range},
      '{job="etcd"} => 5e8 @[1]'
    ];
    for (const form of forms)
      expect(readOne(form, "etcd-size.json").get("etcd-size")).toEqual({
        samples: [{labels: new Map([["job", "etcd"]]), value: 5e8}]
      });
  });

  test("keeps the worst value of multiple results, such as the lowest quota", () => {
    const quota = (gib: number) => vectorResponse([String(gib * 2 ** 30)]);
    const first = {"etcd-size": vectorResponse(["9e8"]), "etcd-quota": quota(8), "queue-depth": vectorResponse(["4"])};
    const second = {
      "etcd-size": vectorResponse(["5e8"]),
      "etcd-quota": quota(2),
      "queue-depth": vectorResponse(["NaN"]),
      series: vectorResponse(["7"])
    };
    for (const order of [
      [first, second],
      [second, first]
    ]) {
      const answers = read(order.map((set) => JSON.stringify(set)).join("\n"));
      const value = (id: string) =>
        computeHealthCheckQueryReadings(queries, answers).find(({query}) => query.id === id)?.value;
      expect([answers.length, ...["etcd-size", "etcd-quota", "queue-depth", "series"].map(value)]).toEqual([
        2, 900, 2, 4, 7
      ]);
    }
    const repeatedResults = ["5e8", "9e8"].map((size) => ({id: "etcd-size", answer: vectorResponse([size])}));
    expect(
      computeHealthCheckQueryReadings(queries, read(repeatedResults)).find(({query}) => query.id === "etcd-size")?.value
    ).toBe(900);
  });
});
