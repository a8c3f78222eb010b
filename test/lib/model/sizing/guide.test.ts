import {describe, expect, test} from "vitest";
import {evaluateAsNumbers} from "../../../../src/lib/common/engine/value.js";
import {interpolatePublishedControlPlaneSizes} from "../../../../src/lib/model/base/guide.js";
import {catalog} from "../../../support/library.js";

const rung = (clusters: number, machines = clusters * 10) =>
  evaluateAsNumbers(() => interpolatePublishedControlPlaneSizes(clusters, machines, catalog));

function sizesAt(clusters: number) {
  const {etcd, apiServer, controller} = rung(clusters);
  return [
    etcd.count,
    etcd.vcpu,
    etcd.memoryGiB,
    apiServer.count,
    apiServer.vcpu,
    apiServer.memoryGiB,
    controller.vcpu,
    controller.memoryGiB
  ];
}

describe("control plane size lookup by cluster count", () => {
  test("returns the published etcd, API server and controller sizes at 100, 500, 1,000 and 5,000 clusters", () => {
    expect(sizesAt(100)).toEqual([3, 4, 16, 3, 4, 16, 2, 4]);
    expect(sizesAt(500)).toEqual([3, 8, 32, 3, 8, 32, 4, 8]);
    expect(sizesAt(1_000)).toEqual([5, 16, 64, 5, 16, 32, 8, 16]);
    expect(sizesAt(5_000)).toEqual([5, 32, 128, 7, 32, 64, 16, 32]);
  });

  test("interpolates logarithmically between rows, keeping the etcd member count odd", () => {
    const middle = Math.round(Math.sqrt(500 * 1_000));
    expect(sizesAt(middle)).toEqual([5, 12, 48, 4, 12, 32, 6, 12]);
    expect(rung(501).etcd.count).toBe(5);
  });
});
