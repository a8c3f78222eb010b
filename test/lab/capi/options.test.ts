import {describe, expect, test} from "vitest";
import {estimateCapiMeasurement} from "../../../lab/capi-load.js";
import {parseCapiMeasurementOptions} from "../../../lab/capi-options.js";
import {copyEntryForCluster} from "../../../lab/copies.js";

const options = (flags: string) => parseCapiMeasurementOptions(flags.split(" "));

describe("Cluster API measurement options", () => {
  test("default to one real cluster with five workers, and sort the --copies values", () => {
    expect(options("--copies 500,250")).toMatchObject({clusters: [1], copies: [250, 500], workers: [5]});
  });

  test("reject an invalid flag value with an explanation", () => {
    expect(() => options("--clusters 10 --copies 10")).toThrow(
      '--copies 10: "10" is not a whole number from 11 to 9999'
    );
    expect(() => options("--served-versions 3")).toThrow("from 1 to 2");
    expect(() => options("--replace 1")).toThrow("--replace is for copies");
    expect(() => options("--copies 9 --workers 1 --replace 26")).toThrow("from 0 to 25");
    expect(() => options("--copies 9 --flags ours")).toThrow("default or planned");
    expect(() => options("--capi-version v1.13")).toThrow("--capi-version v1.13: use v1.15, v1.14, v1.12");
  });
});

describe("the time and memory estimate for a benchmark run", () => {
  // A fleet of 1,000 clusters with 8 machines each was measured at 13.4 GB (12.5 GiB), not counting the provider.
  test("rejects a fleet that would exceed the memory limit", () => {
    expect(() => estimateCapiMeasurement(options("--copies 250,1000 --memory 12.5"))).toThrow(
      /^--copies 1000: with 8,000 machines/
    );
  });

  test("reports the duration and memory limit for a fleet that fits", () => {
    expect(estimateCapiMeasurement(options("--copies 250,1000 --memory 20")).summary).toMatch(
      /^3 fleets: about .+ It stops above 20.0 GiB/
    );
  });
});

describe("copying a cluster's etcd entries", () => {
  test("replaces the name, IDs and port and preserves all other bytes", () => {
    const stored = (name: string, id: string, port: number) => ({
      key: `/registry/secrets/${name}/${name}-kubeconfig`,
      value: Buffer.from(
        `\xff\x00${name} ${id}-aaaa-4bbb-8ccc-0123456789ab 127.0.0.1:${port} "port":${port},"n":20001`,
        "latin1"
      )
    });
    const copy = copyEntryForCluster(stored("fleet-0000", "9f3c01de", 20_001), 255, {from: 20_001, to: 20_256});
    expect(copy).toEqual(stored("fleet-0255", "000000ff", 20_256));
  });
});
