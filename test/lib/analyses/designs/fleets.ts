// Provides multi-region fleets for the layout and failure tests.

import * as fc from "fast-check";
import type {Region} from "../../../../src/lib/inputs/scenario/field-kinds.js";
import type {ScenarioInput} from "../../../../src/lib/inputs/scenario/fields.js";
import {scenario} from "../../../support/scenarios.js";

/** Returns equally sized regions named r1, r2 and so on. */
export const numberedRegions = (count: number): Region[] =>
  Array.from({length: count}, (_, index) => ({name: `r${index + 1}`, share: 1 / count}));

/** Generates scenarios, some with data residency requirements and explicit RTTs between regions. */
export const multiRegionScenario: fc.Arbitrary<ScenarioInput> = fc
  .tuple(scenario, fc.nat(1_023), fc.nat(1_000))
  .map(([input, bits, ms]) => {
    const names = (input.regions ?? []).map(({name}) => name);
    const [a, b] = names;
    return {
      ...input,
      residency: names.filter((_, index) => bits % 3 === 0 && (bits >> index) % 2 === 1),
      regionRtt: a !== undefined && b !== undefined && ms % 2 ? {[`${b}/${a}`]: ms} : {}
    };
  });
