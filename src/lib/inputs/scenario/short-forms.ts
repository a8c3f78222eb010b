// Rewrites a handwritten scenario into its stored form, so that files, links and the library accept what flags accept.

import {isObject} from "../../common/text/parse.js";
import {suggestClosestName} from "../../common/text/suggest.js";
import {type FieldKey, fieldKeys, findFieldKey, type ScenarioInput, scenarioFields, toFlagName} from "./fields.js";
import {modernizeLegacyFlagName, modernizeLegacyFlagValue, toLegacyFlagValue} from "./flag-names.js";
import {migrateImportChoices} from "./import-choices.js";
import {findInfrastructureOptionByName} from "./runs-on.js";

type Settings = Readonly<Record<string, unknown>>;

/** These flags take one entry at a time, so their names do not describe the whole setting. */
const repeatedFlags: readonly FieldKey[] = ["overrides", "pools"];

/** Maps the name that a setting's flag has, such as `centralizeMetrics`, to its stored key. */
export const settingAliases: ReadonlyMap<string, FieldKey> = new Map(
  fieldKeys.flatMap((key) => {
    const flag = modernizeLegacyFlagName(toFlagName(key));
    const alias = flag.replace(/-(\w)/g, (_, letter: string) => letter.toUpperCase());
    return flag === toFlagName(key) || repeatedFlags.includes(key) ? [] : [[alias, key] as const];
  })
);

/** Finds a setting by its key, its alias or its flag name. */
export const findSettingKey = (name: string): FieldKey | undefined => findFieldKey(name) ?? settingAliases.get(name);

/**
 * Returns the same settings under their stored keys and keywords. Anything that it does not recognize stays as it is,
 * for validation to report.
 *
 * @throws Error if a setting is given under two names
 */
export function expandShortForms(settings: Settings): Settings {
  const entries = migrateImportChoices(Object.entries(settings)).map(([name, value]) => {
    const key = settingAliases.get(name) ?? name;
    if (key !== name && Object.hasOwn(settings, key))
      throw new Error(`${name} is the same setting as ${key}. Remove one`);
    return [key, Object.hasOwn(scenarioFields, key) ? expandValue(key as FieldKey, value) : value];
  });
  return expandManagedService(Object.fromEntries(entries));
}

/** Returns settings under the names and keywords of their flags, such as `etcdNodes: "dedicated"`, for a file to keep. */
export function toStandardNames(settings: object): Settings {
  const names = new Map<string, string>(Array.from(settingAliases, ([alias, key]) => [key, alias]));
  const entries = Object.entries(settings).map(([key, value]) => {
    const isKeyword = Object.hasOwn(scenarioFields, key) && scenarioFields[key as FieldKey].type === "choice";
    const isText = typeof value === "string";
    return [names.get(key) ?? key, isKeyword && isText ? modernizeLegacyFlagValue(toFlagName(key), value) : value];
  });
  return Object.fromEntries(entries);
}

/** Keeps only the later of a setting's two names, as spreading an object does with one name. */
export function keepLastSpelling<Given extends object>(settings: Given): Given {
  const entries = Object.entries(settings ?? {});
  const lastEntries = new Map(entries.map((entry) => [settingAliases.get(entry[0]) ?? entry[0], entry]));
  return lastEntries.size < entries.length ? (Object.fromEntries(lastEntries.values()) as Given) : settings;
}

/** Lets a program read and write each setting by its alias too. A copy or JSON text has only the stored key. */
export function addAliases<Given extends object>(settings: Given): Given {
  const stored = settings as Record<string, unknown>;
  for (const [alias, key] of settingAliases)
    Object.defineProperty(settings, alias, {
      get: () => stored[key],
      set: (value: unknown) => {
        stored[key] = value;
      },
      configurable: true
    });
  return settings;
}

/** Replaces a provider such as "eks" with the settings that it implies. Explicit settings override those. */
export function expandManagedService(settings: Settings): Settings {
  const {provider, ...others} = settings;
  const service = typeof provider === "string" && findInfrastructureOptionByName(provider);
  return service && service.id !== service.input.provider ? {...service.input, ...others} : settings;
}

function expandValue(key: FieldKey, value: unknown): unknown {
  const toStored = (text: string) => toLegacyFlagValue(toFlagName(key), text);
  if (typeof value === "string") return toStored(value);
  if (key === "regions" && Number.isInteger(value) && Number(value) >= 0) return String(value);
  if (key === "regions" && Array.isArray(value))
    return value.map((region) => (typeof region === "string" ? {name: region} : region));
  if (scenarioFields[key].type !== "amounts" || !isObject(value)) return value;
  return Object.fromEntries(Object.entries(value).map(([name, amount]) => [toStored(name), amount]));
}

/** Selects the "milestones" growth mode for settings that list milestones and no mode. */
export const implyGrowthMode = (input: ScenarioInput): ScenarioInput =>
  input.milestones?.length ? {mode: "milestones", ...input} : input;

export function describeUnknownField(key: string): string {
  const closest = suggestClosestName(key, [...fieldKeys, ...settingAliases.keys()]);
  return `${JSON.stringify(key)} is not a valid scenario field${closest ? `. Did you mean ${closest}?` : ""}`;
}
