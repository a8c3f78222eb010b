// Builds the scenarios and contexts that the tests of generated files share.

import {providers, type ScenarioInput} from "../../src/lib/inputs/scenario/fields.js";
import type {ConfigFile} from "../../src/operations/config/config-file.js";
import type {ConfigAndAlertGenerationInputs, TargetComponentVersions} from "../../src/operations/config/context.js";
import {generateConfigFiles} from "../../src/operations/config/files.js";
import {allVersions, contextFor} from "./config-context.js";
import {operations} from "./library.js";
import {scenarioPresets} from "./presets.js";
import {isFullRun} from "./tries.js";

/** Builds the context for the monitoring and GitOps generators. */
export function fleetContextFor(
  scenario: ScenarioInput,
  versions: Partial<TargetComponentVersions> = {}
): ConfigAndAlertGenerationInputs {
  return {...contextFor(scenario, versions), operations};
}

/** Generates the default files and all the optional ones that `--with` adds. */
export const everyFile = (context: ConfigAndAlertGenerationInputs): ConfigFile[] =>
  generateConfigFiles(context, ["all"]);

export interface Case {
  readonly name: string;
  readonly context: ConfigAndAlertGenerationInputs;
  /** Returns all generated files. They are generated on first use and cached, because many tests read them. */
  readonly files: () => readonly ConfigFile[];
}

/** The providers that have cluster templates, which is all except `other`. */
export const knownProviders = providers.filter((provider) => provider !== "other");

let cases: readonly Case[] | undefined;

/**
 * Returns the presets, shards, cluster profiles and every provider at the newest versions. Nutanix also gets the oldest
 * version, v1.10 and v1.11; in a full run, every provider does.
 */
export function everyCase(): readonly Case[] {
  cases ??= contexts().map((named) => {
    let files: readonly ConfigFile[] | undefined;
    return {
      ...named,
      files: () => {
        files ??= everyFile(named.context);
        return files;
      }
    };
  });
  return cases;
}

type Named = Pick<Case, "name" | "context">;

function contexts(): Named[] {
  const classes = [
    {name: "Edge site", clusters: 40, controlPlaneMachines: 1, workers: 0, machineDeployments: 1},
    {name: "Hosted", clusters: 10, controlPlaneMachines: 0, workers: 7, machineDeployments: 3}
  ];
  return [
    ...scenarioPresets.map(({id, input}) => ({name: id, context: fleetContextFor(input)})),
    {name: "shards", context: fleetContextFor({clusters: 400, machines: 9_000, layout: "sharded"})},
    {name: "etcd of its own", context: fleetContextFor({clusters: 900, basis: "guide", platform: "cluster-api"})},
    {name: "classes", context: fleetContextFor({classes})},
    {name: "awkward names", context: fleetContextFor({clusters: 900, regions: awkwardRegions()})},
    ...providers.flatMap(providerCases)
  ];
}

function awkwardRegions() {
  return ["Süd #1", "Süd #1!", "€"].map((name) => ({name, share: 1 / 3}));
}

function providerCases(provider: (typeof providers)[number]): Named[] {
  const versions = allVersions(provider);
  const picked = versions.filter(
    ({capi}, index) => index === 0 || index === versions.length - 1 || capi === "v1.10" || capi === "v1.11"
  );
  const tested = isFullRun || provider === "nutanix" ? picked : picked.slice(-1);
  return tested.map((combination) => ({
    name: `${provider} ${combination.capi} ${combination.provider}`,
    context: fleetContextFor({clusters: 60, provider}, combination)
  }));
}
