/** Defines an example fleet for each of the guide's five scale tiers, with the components that the guide gives that tier. */

import type {Region} from "./field-kinds.js";
import type {ScenarioInput} from "./fields.js";

export interface ScaleTierPreset {
  readonly id: "small" | "medium" | "large" | "xl" | "extreme";
  readonly label: string;
  readonly input: ScenarioInput & {readonly clusters: number; readonly machines: number};
}

const threeRegions: readonly Region[] = ["us-west", "us-east", "eu"].map((name) => ({name, share: 1 / 3}));

const withGlobalTier = {
  regions: threeRegions,
  etcdNodes: "own",
  observabilityNodes: "own",
  fleetController: true,
  centraliseMetrics: true
} as const;

const xl: ScaleTierPreset = {id: "xl", label: "XL", input: {clusters: 1_800, machines: 45_000, ...withGlobalTier}};

export const scaleTierPresets: readonly ScaleTierPreset[] = [
  {id: "small", label: "Small", input: {clusters: 15, machines: 300, observabilityNodes: "own"}},
  {
    id: "medium",
    label: "Medium",
    input: {clusters: 60, machines: 1_200, observabilityNodes: "own", controllerNodes: "own"}
  },
  {
    id: "large",
    label: "Large",
    input: {clusters: 300, machines: 6_000, etcdNodes: "own", observabilityNodes: "own", controllerNodes: "own"}
  },
  xl,
  {id: "extreme", label: "Extreme", input: {clusters: 5_000, machines: 125_000, ...withGlobalTier}}
];

/** The scenario that the site opens with if its address has no query. */
export const openingScenario: ScenarioInput = xl.input;

/** Returns a scenario without the settings that still have the opening example's value. Whatever the user changed is kept. */
export function withoutExampleSettings(input: ScenarioInput): ScenarioInput {
  const example: Readonly<Record<string, unknown>> = openingScenario;
  const {regions, ...others} = input;
  const changed = Object.fromEntries(Object.entries(others).filter(([key, value]) => value !== example[key]));
  const hasOwnRegions = regions && listNames(regions) !== listNames(threeRegions);

  // The two counts belong together: one of them alone would get a default for the other.
  const hasOwnCounts = "clusters" in changed || "machines" in changed;
  const counts = Object.entries(others).filter(([key]) => hasOwnCounts && (key === "clusters" || key === "machines"));
  return {...changed, ...Object.fromEntries(counts), ...(hasOwnRegions && {regions})};
}

function listNames(regions: readonly Region[]): string {
  return regions.map(({name}) => name).join();
}

/** The settings that describe one fleet's size and design. A preset replaces them and keeps the rest, such as provider and prices. */
const replacedFields: readonly string[] = [
  "classes",
  "environments",
  "to",
  "regions",
  "layout",
  "managementClusters",
  "etcdNodes",
  "observabilityNodes",
  "controllerNodes",
  "fleetController",
  "centraliseMetrics"
] satisfies (keyof ScenarioInput)[];

/** Applies a preset to a scenario. Regions that the user defined stay if they suit the preset. */
export function applyPreset(current: ScenarioInput, preset: ScenarioInput): ScenarioInput {
  const kept = Object.fromEntries(Object.entries(current).filter(([key]) => !replacedFields.includes(key)));
  const own = current.regions?.filter(({name}) => !threeRegions.some((region) => region.name === name)) ?? [];
  const [first] = own;

  if (preset.regions) return {...kept, ...preset, ...(own.length > 1 && {regions: current.regions ?? own})};
  return {...kept, ...preset, ...(first && {regions: [{...first, share: 1}]})};
}
