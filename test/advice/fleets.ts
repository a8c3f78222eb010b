// Draws fleets as planning meetings have them: most have 5 to 300 clusters in up to three cities.

import {randomLcg, range, shuffler, sum} from "d3";
import {approvePlan} from "../../src/lib/analyses/growth/approve.js";
import {forecastGrowth} from "../../src/lib/analyses/growth/forecast.js";
import {lockHardware} from "../../src/lib/analyses/hardware/edits.js";
import type {ScenarioInput} from "../../src/lib/inputs/scenario/fields.js";
import {getCatalog} from "../sizing-properties/fleets.js";
import {inCities} from "../support/places.js";

export const TODAY = "2027-01-12";

const europe = ["Frankfurt", "London", "Amsterdam", "Dublin", "Paris", "Milan", "Warsaw", "Madrid", "Stockholm"];
const america = ["Ashburn", "Chicago", "Dallas", "Seattle", "Toronto", "Los Angeles"];
const far = ["Singapore", "Tokyo", "Sydney", "Mumbai", "Sao Paulo", "Johannesburg"];

const sites: readonly ScenarioInput[] = [
  {provider: "vsphere"},
  {provider: "nutanix", ownHosts: {hosts: 40, cores: 64, memoryGiB: 1_024, usedPercent: 50}},
  {provider: "vsphere", hosts: "new"},
  {provider: "aws"},
  {provider: "vsphere", free: {vcpu: 2_000, memoryGiB: 8_000}},
  {provider: "nutanix", hosts: "new"},
  {provider: "azure"}
];

/** The kinds of fleet take turns, so that a short run has each. */
const kinds = ["small", "hybrid", "large", "locked", "wide", "approved", "small", "residency", "small"] as const;
type Kind = (typeof kinds)[number];

export interface DrawnFleet {
  readonly kind: Kind;
  readonly name: string;
  readonly draw: () => ScenarioInput;
}

export function drawFleets(count: number, seed: number): DrawnFleet[] {
  const random = randomLcg(seed);
  const pick = <Item>(items: readonly Item[]) => items[Math.floor(random() * items.length)] as Item;

  return range(count).map((index) => {
    const kind = kinds[index % kinds.length] as Kind;
    const clusters = Math.round(
      kind === "large" ? 300 * 6 ** random() : kind === "wide" ? 40 * 7.5 ** random() : 10 * 30 ** random()
    );
    const size = pick(kind === "small" ? [1, 2, 2, 3, 3] : kind === "wide" ? [4, 5, 6] : [2, 3, 3]);
    const area = pick([europe, america, [...europe, ...america], [...europe, ...america, ...far]]);
    const names = shuffler(random)([...area]).slice(0, size);
    const weights = names.map(() => pick([2, 3, 5, 8])).sort((a, b) => b - a);
    const survive = size > 1 ? "region" : "management-cluster";
    const requirements: ScenarioInput[] = [
      {survive},
      {survive},
      {survive: "management-cluster"},
      {maxRttMs: 100},
      {rtoMinutes: 120}
    ];

    const input: ScenarioInput = {
      sizedFor: "first-order",
      clusters,
      machines: clusters * pick([6, 10, 15, 20]),
      ...inCities(Object.fromEntries(names.map((name, position) => [name, Number(weights[position]) / sum(weights)]))),
      ...(kind === "hybrid"
        ? {provider: "vsphere", regionProviders: [`${names.at(-1)}:aws`]}
        : sites[(index + seed) % sites.length]),
      ...(random() < 0.45 && {centraliseMetrics: true}),
      ...(random() < 0.4 && pick(requirements)),
      ...(kind === "residency" && {residency: [pick([names.slice(0, 2).join("+"), names.at(-1) ?? ""])]})
    };
    return {kind, name: `${kind} ${JSON.stringify(input)}`, draw: () => settle(input, kind)};
  });
}

function settle(input: ScenarioInput, kind: Kind): ScenarioInput {
  const forecast = () => forecastGrowth(input, getCatalog(input), TODAY);
  if (kind === "approved") return {...input, ...approvePlan(forecast())};
  return kind === "locked" ? {...input, ...lockHardware(forecast().bomPlan, getCatalog(input))} : input;
}
