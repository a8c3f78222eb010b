import * as fc from "fast-check";
import {describe, expect, test} from "vitest";
import {resolvePriceBookId} from "../../../src/lib/inputs/scenario/scenario.js";
import {planBom} from "../../../src/lib/model/plan/bom-plan.js";
import {buildPlanFile} from "../../../src/lib/outputs/plan-file.js";
import {schemaProblems} from "../../support/plan-schema.js";
import {catalogs as books} from "../../support/priced.js";
import {tries} from "../../support/tries.js";
import {multiRegionScenario} from "../analyses/designs/fleets.js";

const TODAY = "2026-12-17";

describe("plan JSON file", () => {
  test("is valid against the schema for any fleet", async () => {
    await fc.assert(
      fc.property(multiRegionScenario, (input) => {
        fc.pre(Math.abs((input.regions ?? []).reduce((sum, {share}) => sum + share, 0) - 1) < 1e-3);
        const priced = books[resolvePriceBookId(input)];
        expect(schemaProblems(buildPlanFile(planBom(input, priced), priced, TODAY, true))).toBeUndefined();
      }),
      {numRuns: tries(20, 3)}
    );
  });
});
