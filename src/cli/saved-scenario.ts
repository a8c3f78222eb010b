// Reads the scenario that an argument names: a file, or a link that was copied from the site. A link is never fetched.

import type {Catalog} from "../lib/inputs/catalog/tables.js";
import {parseAddress} from "../lib/inputs/scenario/address.js";
import type {ScenarioInput} from "../lib/inputs/scenario/fields.js";
import {parseScenarioFile} from "../lib/inputs/scenario/file.js";
import {isManifest, isYaml} from "../lib/inputs/scenario/file-kinds.js";
import {listQueryParameters, parseScenarioQuery, type ScenarioWithAlternatives} from "../lib/inputs/scenario/link.js";
import {expandRegionShorthands} from "../lib/inputs/scenario/region-counts.js";
import {applyScenarioPreset, scaleTierPresets} from "../lib/inputs/scenario/scale-tiers.js";
import {findSettingKey} from "../lib/inputs/scenario/short-forms.js";
import type {SitePlan} from "../lib/inputs/scenario/site-plan.js";
import type {ParsedCommand} from "./arguments.js";
import type {CliEnvironment} from "./environment.js";

/** Matches a URL, or the part of one that starts at its query. */
const LINK = /^\s*(?:(?:https?|file):\/\/|[^\s?]*\?[\w.-]+=)/i;

export const isScenarioLink = (source: string): boolean => LINK.test(source);

/** Names a source in a message. A link is too long to repeat. */
export const nameScenarioSource = (source: string): string => (isScenarioLink(source) ? "link" : source);

export async function readSavedScenario(
  source: string,
  catalog: Catalog,
  files: CliEnvironment
): Promise<ScenarioWithAlternatives> {
  if (isScenarioLink(source)) return parseLink(source, catalog);
  return parseScenarioFile(await readScenarioText(source, files), catalog);
}

/** Reads a scenario file or plan file, and converts YAML to JSON. */
export async function readScenarioText(file: string, files: CliEnvironment): Promise<string> {
  const listError = new Error(
    `is a list, not a scenario. To import it, pass it without a flag, as in "headroom plan ${file}"`
  );
  if (/\.xlsx?$/i.test(file)) throw listError;

  const text = files.read(file);
  if (/\.[ct]sv$/i.test(file) && !/^\s*\{/m.test(text) && !isYaml(text)) throw listError;
  if (isManifest(text))
    throw new Error(`has Kubernetes manifests, not a scenario. To import their clusters, use --classes ${file}`);
  return isYaml(text) ? (await import("../importers/scenario-yaml.js")).convertYamlScenario(text) : text;
}

/** Returns the price book in the saved web page that a command opens. The pods of a sweep's Job cannot read it. */
export async function findEmbeddedBook(
  {scenario, approvedFile, book, job}: ParsedCommand,
  catalog: Catalog,
  files: CliEnvironment
): Promise<SitePlan["book"]> {
  const source = scenario ?? approvedFile;
  return source === undefined || book !== undefined || job !== undefined
    ? undefined
    : (await readSavedScenario(source, catalog, files)).book;
}

function parseLink(link: string, catalog: Catalog): ScenarioWithAlternatives {
  const [, search = "", hash = ""] = /(\?[^#]*)(#.*)?/s.exec(link.trim()) ?? [];
  const {query, isTooLarge} = parseAddress({search, hash});
  if (isTooLarge) throw new Error("has too many settings to be a plan");
  if (query === undefined) throw new Error('is incomplete. Put the whole link in quotes, including the part after "#"');

  if (!listQueryParameters(query).some(([name]) => name === "v" || name.startsWith("g.") || findSettingKey(name)))
    throw new Error(
      "contains no plan, and is not fetched. Open it, and use File > Copy link. For the site's example, use --scale-tier xl"
    );

  // The site replaces an invalid value and shows a notice, which nobody would read in a pipeline.
  const {problems, ...parsed} = parseScenarioQuery(query, catalog);
  if (problems[0])
    throw new Error(
      `${problems[0].replace(/\. Using .*| and was ignored$/, "")}. Correct the link, or open it and copy it again`
    );
  return parsed;
}

/** Applies --scale-tier to a saved scenario, as the site's Scale tier menu does. */
export function applyScaleTier(saved: ScenarioInput, {scaleTier, input}: ParsedCommand): ScenarioInput {
  const preset = scaleTierPresets.find(({id}) => id === scaleTier);
  if (!preset) return saved;
  const {machinesPerCluster: _ratio, ...settings} = expandRegionShorthands(saved);
  const {platform, provider} = input;
  return applyScenarioPreset({...settings, ...(platform && {platform}), ...(provider && {provider})}, preset);
}
