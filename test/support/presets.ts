// Defines the example fleets that many tests share.

import type {ScenarioInput} from "../../src/lib/inputs/scenario/fields.js";

interface ScenarioPreset {
  readonly id: string;
  readonly input: ScenarioInput;
}

const splitEvenly = (...names: string[]) => names.map((name) => ({name, share: 1 / names.length}));

/** The example fleets, from 1 to 15,000 clusters. The repository keeps each one's plan as a regression baseline. */
export const scenarioPresets: readonly ScenarioPreset[] = [
  {id: "one", input: {clusters: 1, machines: 3}},
  {id: "small", input: {clusters: 20}},
  {id: "medium", input: {clusters: 60}},
  {id: "large", input: {clusters: 300}},
  {id: "edge", input: {clusters: 1_000, machines: 1_000}},
  {
    id: "regional",
    input: {clusters: 1_800, machines: 45_000, regions: splitEvenly("us-west", "us-east", "eu")}
  },
  {
    id: "extreme",
    input: {
      clusters: 15_000,
      machines: 100_000,
      regions: splitEvenly("us-west", "us-east", "eu-west", "eu-central", "apac")
    }
  }
];
