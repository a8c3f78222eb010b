import {describe, expect, test} from "vitest";
import {predictedLoadMetricKeys} from "../../../src/lib/inputs/catalog/vocabulary.js";
import {verify} from "../../support/library.js";

describe("health check data tables", () => {
  test("cite a source for every query and fio option", () => {
    const {queries, fioOptions} = verify();
    for (const {evidence, source, section} of queries) expect([evidence, source, section].every(Boolean)).toBe(true);
    for (const {why, source} of fioOptions) expect([why, source].every(Boolean)).toBe(true);
  });

  test("have at most one query for each load metric that the model estimates", () => {
    const figures = verify().queries.flatMap(({figure}) => predictedLoadMetricKeys.filter((key) => key === figure));
    expect(figures.length).toBeGreaterThan(15);
    expect(new Set(figures).size).toBe(figures.length);
  });

  test("do not query metrics that are known not to exist upstream", () => {
    const all = verify()
      .queries.map(({query}) => query)
      .join("\n");
    for (const name of [
      "capi_machine_phase",
      "capi_cluster_phase",
      "capi_cluster_created_total",
      "nutanix_api",
      "nutanix_vm"
    ])
      expect(all).not.toContain(name);
  });
});
