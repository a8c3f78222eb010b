import {describe, expect, test} from "vitest";
import type {ScenarioInput} from "../../../../src/lib/inputs/scenario/fields.js";
import {formatScenarioFile, parseScenarioFile} from "../../../../src/lib/inputs/scenario/file.js";
import {parseScenarioQuery} from "../../../../src/lib/inputs/scenario/link.js";
import {completeScenario} from "../../../../src/lib/inputs/scenario/scenario.js";
import {estimateSeriesPerWorkloadCluster} from "../../../../src/lib/model/demand/workload-series.js";
import {plan} from "../../../../src/lib/model/plan/plan.js";
import {listNotices} from "../../../../src/lib/notices/plan-notices.js";
import {catalog} from "../../../support/library.js";

const fleet = {clusters: 10, machines: 250, centraliseMetrics: true};
const estimate = (input: ScenarioInput) => estimateSeriesPerWorkloadCluster(completeScenario(input, catalog), catalog);

// A node has 50 + 8 × 8 series of its own, and 30 × 18.7 from its pods. Each pod has 4 more before trimming.
const WITHOUT_ALERTS = 3 * 200 + 25 * 675;
// Alerts and dashboards add 150 per API server, and 51 + 72 + 30 × 6.3 per node.
const KUBERNETES = 3 * 350 + 25 * 987;
const OPENSHIFT = 7_606 + 19 * 133 + 720 * 22;

describe("the series per workload cluster", () => {
  test.each<[string, ScenarioInput, number]>([
    ["25 nodes", {}, KUBERNETES],
    ["a single node", {machines: 10, controlPlaneMachines: 1}, 350 + 987],
    ["a hosted control plane", {controlPlaneMachines: 0}, 350 + 25 * 987],
    ["a sidecar in every pod", {overrides: {"constant/containers-per-pod": 2}}, KUBERNETES + 750 * 10],
    ["agents that do not trim", {overrides: {"rule/trim-metrics": 0}}, KUBERNETES + 750 * 4],
    ["an override of the series per pod", {overrides: {"constant/series-per-pod": 27}}, KUBERNETES + 750 * 2],
    ["agents without the alert metrics", {overrides: {"rule/alert-metrics": 0}}, WITHOUT_ALERTS],
    ["Red Hat ACM", {platform: "acm"}, OPENSHIFT],
    ["HyperShift", {controlPlaneMachines: 0, hostedControlPlanes: "hypershift"}, OPENSHIFT],
    ["ACM with other distributions", {platform: "acm", seriesEstimate: "kubernetes"}, KUBERNETES],
    ["an override of Red Hat's count", {overrides: {"metrics/series-per-pod": 23}}, OPENSHIFT + 720],
    ["all metrics", {metricsFilter: "all"}, 5 * OPENSHIFT]
  ])("are estimated for %s", (_, input, expected) => {
    expect(estimate({...fleet, ...input})).toBe(expected);
  });
});

describe("a plan from 0.11.0", () => {
  const read = (file: object) => parseScenarioFile(JSON.stringify({version: 18, ...file}), catalog).input;
  const hasNotice = (input: ScenarioInput) =>
    listNotices(plan(input, catalog)).some(({code}) => code === "alert-metrics-dropped");

  test.each([
    ["link", parseScenarioQuery("v=18&clusters=10&machines=250&centraliseMetrics=true", catalog).input],
    ["scenario file", read({schema: "headroom.scenario/2", ...fleet})],
    ["plan file", read({schema: "headroom.plan/2", scenario: fleet})]
  ])("keeps its volume in a %s, and says why alerts are missing, until the user accepts", (_, input) => {
    const resaved = parseScenarioFile(formatScenarioFile(input)).input;
    expect([input, resaved].map(estimate)).toEqual([WITHOUT_ALERTS, WITHOUT_ALERTS]);
    expect(hasNotice(resaved)).toBe(true);

    const accepted = {...input, overrides: {...input.overrides, "rule/alert-metrics": 1}};
    expect(estimate(accepted)).toBe(KUBERNETES);
    expect(hasNotice(accepted)).toBe(false);
  });

  test.each([{clusters: 10}, {...fleet, metricsFilter: "all"}])("gets no override for %j", (settings) => {
    expect(read({schema: "headroom.scenario/2", provider: "vsphere", ...settings}).overrides).toBeUndefined();
  });
});

describe("a plan from 0.7.0", () => {
  const read = (file: object) => parseScenarioFile(JSON.stringify({version: 14, ...file}), catalog).input;
  const managed = {...fleet, provider: "aws", centraliseMetrics: false, managedMetrics: true};

  test.each([
    ["link", parseScenarioQuery("v=14&clusters=10&machines=250&centraliseMetrics=true", catalog).input],
    ["scenario file", read({schema: "headroom.scenario/2", ...fleet})],
    ["file with managed Prometheus", read({schema: "headroom.scenario/2", ...managed})],
    [
      "plan file",
      read({schema: "headroom.plan/2", scenario: {...fleet, seriesPerCluster: 1}, auto: ["seriesPerCluster"]})
    ]
  ])("keeps its estimate in a %s, also when it is saved again", (_, input) => {
    expect(estimate(input)).toBe(OPENSHIFT);
    expect(estimate(parseScenarioFile(formatScenarioFile(input)).input)).toBe(OPENSHIFT);
  });

  test("gets the measured estimate if it had no centralized metrics", () => {
    expect(estimate({...read({schema: "headroom.scenario/2", clusters: 10}), ...fleet})).toBe(KUBERNETES);
  });
});
