import {readFileSync} from "node:fs";
import {describe, expect, test} from "vitest";
import {countApiServerRequests, isManagerIdle} from "../../../lab/capi-metrics.js";
import {parseMetrics} from "../../../lab/readings.js";

/** Reads the metrics of a real controller, recorded during fleet creation or ten seconds after its queues emptied. */
const recorded = (state: "busy" | "quiet") =>
  parseMetrics(readFileSync(`test/fixtures/laboratory/core-${state}.txt`, "utf8"));

describe("controller metrics", () => {
  test("distinguish a busy controller from an idle one that only health-checks its clusters", () => {
    expect(isManagerIdle(recorded("busy"))).toBe(false);
    expect(isManagerIdle(recorded("quiet"))).toBe(true);
  });

  test("do not count a controller that has not started as idle", () => {
    // Its queues are empty too.
    expect(isManagerIdle([])).toBe(false);
  });

  test("count only the requests sent to the given API server port", () => {
    // The expected total was added up by hand.
    expect(countApiServerRequests(recorded("busy"), 32873)).toBe(1_411);
    expect(countApiServerRequests(recorded("busy"), 20001)).toBe(13);
    expect(countApiServerRequests(recorded("busy"), 873)).toBe(0);
  });
});
