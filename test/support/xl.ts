import type {ScenarioInput} from "../../src/lib/inputs/scenario/fields.js";
import {initialExampleScenario} from "../../src/lib/inputs/scenario/scale-tiers.js";

const {platform: _, ...settings} = initialExampleScenario;

/** The site's example on NKP, with the dedicated etcd that NKP's installer does not build. */
export const xlOnNkp: ScenarioInput = settings;
