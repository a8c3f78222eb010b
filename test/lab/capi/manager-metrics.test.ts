import {readFileSync} from "node:fs";
import {expect, test} from "vitest";
import {countApiServerRequests, isManagerIdle} from "../../../lab/capi-metrics.js";
import {parseMetrics} from "../../../lab/readings.js";

/** What a real manager answered while its fleet was being created, and ten seconds after its queues were empty. */
const recorded = (state: "busy" | "quiet") =>
  parseMetrics(readFileSync(`test/fixtures/laboratory/core-${state}.txt`, "utf8"));

test("isQuiet(samples) tells a manager at work from one that only probes its clusters", () => {
  expect(isManagerIdle(recorded("busy"))).toBe(false);
  expect(isManagerIdle(recorded("quiet"))).toBe(true);
  expect(isManagerIdle([])).toBe(false); // a manager that has not begun has empty queues too
});

test("requestsTo(samples, port) leaves out requests to workload clusters", () => {
  expect(countApiServerRequests(recorded("busy"), 32873)).toBe(1_411); // added up by hand
  expect(countApiServerRequests(recorded("busy"), 20001)).toBe(13);
  expect(countApiServerRequests(recorded("busy"), 873)).toBe(0);
});
