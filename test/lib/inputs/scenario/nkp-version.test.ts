// NKP 2.18 and 2.19 ship Cluster API v1.12. See nkp-runtime-extensions in data/sources.csv.

import {describe, expect, test} from "vitest";
import {buildActionPlan} from "../../../../src/lib/analyses/growth/actions.js";
import {forecastGrowth} from "../../../../src/lib/analyses/growth/forecast.js";
import type {ScenarioInput} from "../../../../src/lib/inputs/scenario/fields.js";
import {parseScenarioFile} from "../../../../src/lib/inputs/scenario/file.js";
import {formatScenarioQuery, parseScenarioQuery} from "../../../../src/lib/inputs/scenario/link.js";
import {scaleTierPresets} from "../../../../src/lib/inputs/scenario/scale-tiers.js";
import {completeScenario} from "../../../../src/lib/inputs/scenario/scenario.js";
import {resolveComponentVersion} from "../../../../src/lib/model/demand/managers.js";
import {plan} from "../../../../src/lib/model/plan/plan.js";
import {listNotices} from "../../../../src/lib/notices/plan-notices.js";
import {catalog} from "../../../support/library.js";
import {onprem} from "../../../support/priced.js";

const getVersion = (input: ScenarioInput) => completeScenario(input, catalog).capiVersion;
const viaLink = (input: ScenarioInput) => parseScenarioQuery(formatScenarioQuery(input, catalog), catalog).input;
const open = (file: object) => parseScenarioFile(JSON.stringify(file), catalog).input;

describe("the Cluster API version", () => {
  // The last column is what release 0.6.0 resolves.
  test.each<[ScenarioInput, string, string]>([
    [{}, "v1.12", "v1.13"],
    [{edition: "starter"}, "v1.12", "v1.13"],
    [{provider: "vsphere", platform: "nkp"}, "v1.12", "v1.13"],
    [{providerVersion: "v1.10"}, "v1.12", "v1.13"],
    [{providerVersion: "v1.8"}, "v1.10", "v1.10"],
    [{platform: "argo-cd"}, "v1.15", "v1.13"],
    [{capiVersion: "v1.14"}, "v1.14", "v1.14"]
  ])("of %j is %s in a new plan, and %s in a saved one", (input, current, saved) => {
    expect([input, viaLink(input)].map(getVersion)).toEqual([current, current]);

    const file = open({schema: "headroom.scenario/2", version: 13, ...input});
    const planFile = open({
      schema: "headroom.plan/2",
      version: 13,
      scenario: {platform: "auto", ...input, capiVersion: saved}
    });
    expect([file, viaLink(file), planFile].map(getVersion)).toEqual([saved, saved, saved]);
  });
});

describe("controller flags on NKP", () => {
  const listFlagNotices = (input: ScenarioInput) =>
    listNotices(plan(input, onprem)).filter(({code}) => code === "flags-needed");

  test("get one notice in each preset that needs them", () => {
    const counts = scaleTierPresets.map(({id, input}) => [id, listFlagNotices(input).length]);
    expect(Object.fromEntries(counts)).toEqual({small: 0, medium: 0, large: 1, xl: 1, extreme: 1});
  });

  test("are in the action plan, as on any other platform", () => {
    const findStep = (input: ScenarioInput) =>
      buildActionPlan(forecastGrowth(input, onprem, "2026-12-30"), onprem).find(({kind}) => kind === "flags")?.what;
    expect(findStep({clusters: 300})).toContain("controller flags");
    expect(findStep({clusters: 300})).toBe(findStep({clusters: 300, platform: "argo-cd", capiVersion: "v1.12"}));
  });
});

test("NKP 2.19 runs CAPX v1.10, which other platforms do not pair with Cluster API v1.12", () => {
  const resolve = (input: ScenarioInput) => resolveComponentVersion("capx", plan(input, onprem).scenario);
  const fleets: ScenarioInput[] = [{}, {providerVersion: "v1.9"}, {platform: "argo-cd", capiVersion: "v1.12"}];
  expect(fleets.map(resolve)).toEqual(["v1.10", "v1.9", "v1.9"]);
});
