// Defines the fleet that the site's benchmarks open.

import type {ScenarioInput} from "../../src/lib/inputs/scenario/fields.js";
import {initialExampleScenario} from "../../src/lib/inputs/scenario/scale-tiers.js";

const {platform: _, ...settings} = initialExampleScenario;

/** The site's example on NKP, which is the platform that takes longest to plan. */
export const xlOnNkp: ScenarioInput = settings;
