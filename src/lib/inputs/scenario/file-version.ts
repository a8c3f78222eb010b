// Tells which version of the defaults a file relies on. Everything that Headroom writes states it, so only the files of
// earlier releases need a guess.

import {isObject} from "../../common/text/parse.js";
import {CURRENT_DEFAULTS_VERSION, hasAllVersion2Fields} from "./legacy-defaults.js";

type Content = Readonly<Record<string, unknown>>;

export const scenarioSchemaId = "headroom.scenario/2";
export const planSchemaId = "headroom.plan/3";
export const firstScenarioId = "headroom.scenario/1";
export const growthSettingsFileSchemaId = "headroom.growth-input/1";

/** Returns whether a file is plan JSON in a format that is still read, but no longer written. */
export const isEarlierPlan = (schema: unknown): boolean => schema === "headroom.plan/1" || schema === "headroom.plan/2";

/** Adds the version of the defaults to settings, so that they mean the same to every later release. */
export const withVersion = <Settings extends object>(settings: Settings): Settings & {readonly version: number} => ({
  ...settings,
  version: CURRENT_DEFAULTS_VERSION
});

/**
 * The `scenario` of a plan lists every setting of its time, so the newest one tells its age. Each of these is a setting
 * that no legacy default adds. Releases 0.5.0 and 0.6.0 have the same settings.
 */
const firstVersions: readonly (readonly [setting: string, version: number])[] = [
  ["fleetColumns", 18],
  ["workspaces", 17],
  ["saved", 16],
  ["replicateMetrics", 15],
  ["sizedFor", 14],
  ["approved", 13]
];

/**
 * Returns the version that a file states, or else the one that its kind and its settings imply. Returns `undefined`
 * for a handwritten scenario, which gets the current defaults.
 *
 * @throws Error if the stated version is invalid
 */
export function readVersion(content: Content): number | undefined {
  const {schema, version, scenario} = content;
  if (isEarlierPlan(schema)) {
    if (typeof version === "number") return version;
    // Plans up to release 0.4.0 record no version. Version 3 added the platform.
    return isObject(scenario) && scenario.platform ? 3 : 1;
  }
  if (schema === firstScenarioId) return 1;
  if (version !== undefined) return checkVersion(version);
  if (schema === scenarioSchemaId) return 3;
  if (schema === growthSettingsFileSchemaId) return 4;
  return hasAllVersion2Fields(content) ? (firstVersions.find(([key]) => key in content)?.[1] ?? 12) : undefined;
}

function checkVersion(given: unknown): number {
  // A template or an editor can put a number in quotes.
  const version = typeof given === "string" && /^\d+$/.test(given) ? Number(given) : given;
  if (typeof version === "number" && Number.isInteger(version) && version >= 1 && version <= CURRENT_DEFAULTS_VERSION)
    return version;
  throw new Error(
    `version must be a whole number from 1 to ${CURRENT_DEFAULTS_VERSION}, got ${JSON.stringify(version)}`
  );
}
