// Keeps the hardware of a plan without named regions when an imported list names them.

import type {Region} from "./field-kinds.js";
import type {FieldKey, ScenarioInput} from "./fields.js";
import {followRegionList, listRegionNames} from "./region-references.js";

/** The settings that say what a region has. */
export const hardwareKeys = ["approved", "owned", "ownHosts", "pools", "serverCount"] as const satisfies FieldKey[];

/** Returns the changes that move the hardware to the first of some regions, so that it is not ordered again. */
export function nameHardwareRegion(input: ScenarioInput, regions: readonly Region[]): ScenarioInput {
  const [unnamed] = listRegionNames({});
  if (listRegionNames(input).join() !== unnamed || regions.some(({name}) => name === unnamed)) return {};

  const renamed = followRegionList(input, regions.slice(0, 1));
  return Object.fromEntries(hardwareKeys.flatMap((key) => (key in renamed ? [[key, renamed[key]]] : [])));
}
