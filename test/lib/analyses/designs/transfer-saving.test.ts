import {describe, expect, test} from "vitest";
import {assessDesign} from "../../../../src/lib/analyses/designs/assessment/assess.js";
import {createFleet} from "../../../../src/lib/analyses/designs/candidates/settings.js";
import {findTransferSavings} from "../../../../src/lib/analyses/designs/offers/savings.js";
import {offerTransferSaving} from "../../../../src/lib/analyses/designs/offers/transfer-saving.js";
import type {ScenarioInput} from "../../../../src/lib/inputs/scenario/fields.js";
import {applyLegacyDefaults} from "../../../../src/lib/inputs/scenario/legacy-defaults.js";
import {estimateSeriesPerWorkloadCluster} from "../../../../src/lib/model/demand/workload-series.js";
import {generateRemoteWriteFiles} from "../../../../src/operations/config/monitoring/remote-write.js";
import {getCatalog} from "../../../sizing-properties/fleets.js";
import {fleetContextFor} from "../../../support/fleet-context.js";

const fleet: ScenarioInput = {provider: "aws", clusters: 200, machines: 5_000, centraliseMetrics: true, horizon: 12};
const open = (input: ScenarioInput) => createFleet(input, getCatalog(input), "2027-01-04");

describe("the saving beside the cost", () => {
  test("is the largest one on transfer, if transfer is over a quarter of the TCO", () => {
    const savings = findTransferSavings(open(fleet));
    expect(savings.map(({id}) => id)).toEqual(["private-network", "scrape-interval"]);
    expect(offerTransferSaving(open(fleet))?.addedUsd).toBe(Math.min(...savings.map(({addedUsd}) => addedUsd)));
  });

  test("is absent if transfer is a small part", () => {
    const small = open({...fleet, clusters: 10, machines: 100});
    expect(findTransferSavings(small)).not.toEqual([]);
    expect(offerTransferSaving(small)).toBeNull();
  });
});

describe("a plan that 0.10.0 saved", () => {
  const saved = applyLegacyDefaults(fleet, 17);
  const describeAgents = (input: ScenarioInput) => {
    const context = fleetContextFor(input);
    const series = estimateSeriesPerWorkloadCluster(context.plan.scenario, context.catalog);
    return {series, isTrimmed: generateRemoteWriteFiles(context).some(({text}) => text.includes("labeldrop"))};
  };

  // Three API servers, 25 nodes with 8 vCPU, and 750 pods.
  const withoutPods = 3 * 200 + 25 * (50 + 8 * 8);

  test("keeps its series and its agents' rules", () => {
    expect(describeAgents(saved)).toEqual({series: withoutPods + 750 * 22.7, isTrimmed: false});
  });

  test("gets the new rules as an offer", () => {
    const trimmed = applyLegacyDefaults(fleet, 18);
    const offer = findTransferSavings(open(saved)).find(({id}) => id === "trim-metrics");
    expect(describeAgents({...saved, ...offer?.changes})).toEqual({series: withoutPods + 750 * 18.7, isTrimmed: true});
    expect(offer?.design.tco).toBe(assessDesign(trimmed, getCatalog(trimmed), "2027-01-04").tco);
  });
});
