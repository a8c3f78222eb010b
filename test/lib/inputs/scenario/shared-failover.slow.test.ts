import {describe, expect, test} from "vitest";
import type {ScenarioInput} from "../../../../src/lib/inputs/scenario/fields.js";
import {formatScenarioFile} from "../../../../src/lib/inputs/scenario/file.js";
import {endsSharing} from "../../../../src/lib/inputs/scenario/shared-failover.js";
import {commandLine} from "../../../support/cli-files.js";
import {inCities} from "../../../support/places.js";

const shared: ScenarioInput = {
  clusters: 90,
  ...inCities(["Frankfurt", "Dublin", "Paris"]),
  layout: "regional",
  survive: "region",
  placement: "balanced"
};

describe("a shared failover", () => {
  test.each<[string, ScenarioInput]>([
    ["a region is added", inCities(["Frankfurt", "Dublin", "Paris", "Sydney"])],
    ["a region is removed", inCities(["Frankfurt", "Dublin"])],
    ["a round trip is entered", {regionRtt: {"Frankfurt/Paris": 300}}],
    ["the hubs are limited", {managementRegions: 2}],
    ["the requirement is dropped", {survive: "none"}]
  ])("ends when %s", (_, changes) => {
    expect(endsSharing(shared, {...shared, ...changes})).toBe(true);
  });

  test.each<[string, ScenarioInput]>([
    ["the fleet grows", {clusters: 200}],
    ["the shares change", inCities({Frankfurt: 0.5, Dublin: 0.3, Paris: 0.2})],
    ["its hardware is locked", {lockHardware: true, regionRtt: {"Frankfurt/Paris": 300}}]
  ])("stays when %s", (_, changes) => {
    expect(endsSharing(shared, {...shared, ...changes})).toBe(false);
  });

  test("ends when flags give a saved scenario other regions, unless they ask for it again", async () => {
    const getPlacement = async (flags: string) => {
      const files = {"fleet.json": formatScenarioFile(shared)};
      return JSON.parse((await commandLine(`plan fleet.json ${flags} --format json`, files)).output).scenario.placement;
    };
    expect(await getPlacement("--clusters 120")).toBe("balanced");
    expect(await getPlacement("--regions Frankfurt,Dublin,Paris,Sydney")).toBe("auto");
    expect(await getPlacement("--regions Frankfurt,Dublin,Paris,Sydney --placement balanced")).toBe("balanced");
  });
});

test("a plan that an earlier release placed by load stays so when its regions change", () => {
  const saved = {...shared, layout: "auto"} as const;
  expect(endsSharing(saved, {...saved, ...inCities(["Frankfurt", "Dublin"])})).toBe(false);
});
