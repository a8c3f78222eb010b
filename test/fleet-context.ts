import type {ConfigFile} from "../src/lib/operations/config/config-file.js";
import type {ConfigVersions, FleetConfigContext} from "../src/lib/operations/config/context.js";
import {generateConfigFiles} from "../src/lib/operations/config/files.js";
import {providers, type ScenarioInput} from "../src/lib/scenario/fields.js";
import {scenarioPresets} from "../src/lib/scenario/scenario.js";
import {allVersions, contextFor} from "./config-context.js";
import {operations} from "./library.js";
import {isFullRun} from "./tries.js";

/** What the generators of monitoring and GitOps read, for a scenario and versions. */
export function fleetContextFor(scenario: ScenarioInput, versions: Partial<ConfigVersions> = {}): FleetConfigContext {
  return {...contextFor(scenario, versions), operations};
}

/** What everybody gets, and all that `--with` adds. */
export const everyFile = (context: FleetConfigContext) => generateConfigFiles(context, ["all"]);

export interface Case {
  readonly name: string;
  readonly context: FleetConfigContext;
  /** All of its files, written when they are first asked for and kept: a dozen tests read them. */
  readonly files: () => readonly ConfigFile[];
}

/** The providers for which clusters are written: of `other` nothing is known. */
export const knownProviders = providers.filter((one) => one !== "other");

let cases: readonly Case[] | undefined;

/**
 * Returns the presets, shards, cluster profiles and every provider at the newest versions. Nutanix also gets the oldest
 * version, v1.10 and v1.11; in a full run, every provider does.
 */
export function everyCase(): readonly Case[] {
  cases ??= contexts().map((one) => {
    let files: readonly ConfigFile[] | undefined;
    return {
      ...one,
      files: () => {
        files ??= everyFile(one.context);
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
    {name: "etcd of its own", context: fleetContextFor({clusters: 900, basis: "guide"})},
    {name: "classes", context: fleetContextFor({classes})},
    {name: "awkward names", context: fleetContextFor({clusters: 900, regions: awkward()})},
    ...providers.flatMap(ofProvider)
  ];
}

function awkward() {
  return ["Süd #1", "Süd #1!", "€"].map((name) => ({name, share: 1 / 3}));
}

function ofProvider(provider: (typeof providers)[number]): Named[] {
  const versions = allVersions(provider);
  const picked = versions.filter(
    ({capi}, index) => index === 0 || index === versions.length - 1 || capi === "v1.10" || capi === "v1.11"
  );
  const tested = isFullRun || provider === "nutanix" ? picked : picked.slice(-1);
  return tested.map((of) => ({
    name: `${provider} ${of.capi} ${of.provider}`,
    context: fleetContextFor({clusters: 60, provider}, of)
  }));
}
