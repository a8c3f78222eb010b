import {expect, test} from "vitest";
import {parsePrometheusResults} from "../../../src/operations/health-check/prometheus.js";

const queries = [{id: "etcd-size", query: "size"}] as unknown as Parameters<typeof parsePrometheusResults>[1];
const answer = '{"status": "success", "data": {"resultType": "scalar", "result": [1, "42"]}}';

test.each([
  `{"took": 1, "results": {"etcd-size": ${answer}}}`,
  `{"code": 200, "body": ${answer}}`,
  `Response: ${answer} done`
])("finds the Prometheus result in %s", (text) => {
  expect(parsePrometheusResults(text, queries, "etcd-size.json")[0]?.get("etcd-size")).toMatchObject({
    samples: [{value: 42}]
  });
});
