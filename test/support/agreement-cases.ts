// Draws the scenarios on which the library, the CLI and the site must agree, each written in the ways that users write it.

import fc from "fast-check";
import {approvePlan} from "../../src/lib/analyses/growth/approve.js";
import {forecastGrowth} from "../../src/lib/analyses/growth/forecast.js";
import type {ScenarioInput} from "../../src/lib/inputs/scenario/fields.js";
import {formatScenarioFile} from "../../src/lib/inputs/scenario/file.js";
import {pickNonDefaultFields} from "../../src/lib/inputs/scenario/scenario.js";
import {addMonths} from "../../src/lib/model/base/forecast-dates.js";
import {withExplicitStartDate} from "../../src/lib/model/fleet/projection.js";
import {getCatalog} from "../sizing-properties/fleets.js";
import {logUniformReal} from "./distributions.js";

/** One choice, as stored settings and as a person would write it, if that differs. */
interface Choice {
  readonly stored: ScenarioInput;
  readonly written?: Readonly<Record<string, unknown>>;
}

const choose = (stored: ScenarioInput, written?: Choice["written"]): Choice => ({stored, ...(written && {written})});
const evenly = (...names: string[]) => names.map((name) => ({name, share: 1 / names.length}));

const listGrowthModes = (clusters: number, inMonths: (months: number) => string): Choice[] => {
  const milestones = [
    {date: inMonths(0), clusters},
    {date: inMonths(14), clusters: 2 * clusters},
    {date: inMonths(30), clusters: 3 * clusters}
  ];
  return [
    choose({}),
    choose({growthPercent: 45}),
    choose({to: 2 * clusters + 100, by: inMonths(20)}),
    choose({mode: "linear", per: "month", clustersNumber: Math.ceil(clusters / 40)}),
    choose({mode: "milestones", milestones}, {milestones}),
    choose({growthPercent: 20, growthEvents: [`${inMonths(5).slice(0, 7)}:${2 * clusters}`]}),
    choose({growthPercent: -15})
  ];
};

const infrastructures: Choice[] = [
  choose({provider: "nutanix"}),
  choose({provider: "vsphere", hosts: "new"}),
  choose({provider: "metal3", bareMetal: true}),
  choose(
    {provider: "vsphere", ownHosts: {hosts: 6, cores: 32, memoryGiB: 512}},
    {provider: "vsphere", existingHosts: {hosts: 6, cores: 32, memoryGiB: 512}}
  ),
  choose({provider: "aws"}),
  choose({provider: "gcp", commitment: "1yr"}),
  choose(
    {provider: "aws", workersIn: "managed-pools", controlPlaneMachines: 0, managedControlPlane: true},
    {provider: "eks"}
  ),
  choose({provider: "hetzner"})
];

const placements: Choice[] = [
  choose({}),
  choose({regions: evenly("region-1", "region-2"), layout: "regional"}, {regions: 2, layout: "regional"}),
  choose({regions: evenly("fra", "ams"), centraliseMetrics: true}, {regions: ["fra", "ams"], centralizeMetrics: true}),
  choose({regions: evenly("dc1", "eu-central-1"), regionProviders: ["eu-central-1:aws"]}),
  choose({etcdNodes: "own", survive: "management-cluster"}, {etcdNodes: "dedicated", survive: "management-cluster"})
];

const methods: Choice[] = (["demand", "demand", "guide", "larger"] as const).map((basis) => choose({basis}));

export interface AgreementCase {
  readonly name: string;
  readonly today: string;
  /** The settings as the site holds them. The other forms must give the same results. */
  readonly input: ScenarioInput;
  /** The same settings for the library, with short forms and `machinesPerCluster`. */
  readonly written: Readonly<Record<string, unknown>>;
  /** The text of a file that the site saved, and the flags that turn it into `input`. */
  readonly saved: {readonly text: string; readonly flags: readonly string[]};
}

/** Returns what File > Save to file writes. */
function saveFile(input: ScenarioInput, today: string): string {
  const catalog = getCatalog(input);
  return formatScenarioFile(pickNonDefaultFields(withExplicitStartDate(input, catalog, today), catalog));
}

/**
 * Draws cases that cycle through every growth mode, infrastructure, placement and sizing method. Every third one is
 * approved, and reopened on `today` with a larger fleet.
 */
export function drawAgreementCases(count: number, seed: number, today: string): (() => AgreementCase)[] {
  const draws = fc.record({
    clusters: logUniformReal(20, 1_500).map(Math.round),
    perCluster: logUniformReal(6, 45).map(Math.round),
    elapsed: fc.noBias(fc.integer({min: 2, max: 11})),
    factor: fc.noBias(fc.constantFrom(1.1, 1.4, 2))
  });

  return fc.sample(draws, {numRuns: count, seed}).map(({clusters, perCluster, elapsed, factor}, index) => () => {
    const isReopened = index % 3 === 2;
    const written = isReopened ? addMonths(today, -elapsed) : today;
    const inMonths = (months: number) => `${addMonths(written, months + 1).slice(0, 7)}-01`;
    const choices = [listGrowthModes(clusters, inMonths), infrastructures, placements, methods].map(
      (list, position) =>
        list[(Math.floor(index / (position === 3 ? 3 : 1)) + seed * (position + 1)) % list.length] as Choice
    );
    const sizedFor = index % 5 === 4 ? "today" : "first-order";
    const first: ScenarioInput = Object.assign(
      {clusters, machines: clusters * perCluster, sizedFor},
      ...choices.map(({stored}) => stored)
    );

    if (isReopened) return reopenApproved(first, written, today, Math.round(factor * clusters));
    return createCase(
      first,
      today,
      Object.assign(
        {clusters, machinesPerCluster: perCluster, sizedFor},
        ...choices.map((choice) => choice.written ?? choice.stored)
      )
    );
  });
}

function createCase(input: ScenarioInput, today: string, written: AgreementCase["written"] = input): AgreementCase {
  return {name: JSON.stringify(input), today, input, written, saved: {text: saveFile(input, today), flags: []}};
}

/** Approves a plan on one date, and reopens it on `today` with another number of clusters. */
function reopenApproved(first: ScenarioInput, date: string, today: string, clusters: number): AgreementCase {
  const perCluster = (first.machines ?? 0) / (first.clusters ?? 1);
  const text = saveFile({...first, ...approvePlan(forecastGrowth(first, getCatalog(first), date))}, date);
  const {schema: _schema, version: _version, machines: _machines, ...settings} = JSON.parse(text);
  return {
    name: `${JSON.stringify(first)}, approved on ${date} and reopened with ${clusters} clusters`,
    today,
    input: {...settings, clusters, machines: clusters * perCluster},
    written: {...settings, clusters, machinesPerCluster: perCluster},
    saved: {text, flags: ["--clusters", String(clusters)]}
  };
}

const REVIEW_DATE = "2026-12-30";
const onNewServers = {hosts: "new", sizedFor: "first-order"} as const;
const bank = {...onNewServers, clusters: 120, machines: 2_400, growthPercent: 40} as const;
const telco = {
  ...onNewServers,
  clusters: 900,
  machines: 2_700,
  growthPercent: 0,
  provider: "metal3",
  bareMetal: true
} as const;
const retailer = {
  ...onNewServers,
  clusters: 450,
  machines: 3_600,
  growthPercent: 25,
  regions: evenly("east", "west"),
  provider: "vsphere",
  centraliseMetrics: true
} as const;

/** Plans on new servers whose figures must also agree between the sections of a page. */
export const serverCases = {
  small: () => createCase({...onNewServers, clusters: 15, machines: 300, provider: "metal3"}, REVIEW_DATE),
  retailer: () => createCase(retailer, REVIEW_DATE),
  approved: () => reopenApproved(bank, REVIEW_DATE, REVIEW_DATE, 120),
  corrected: () => reopenApproved(bank, REVIEW_DATE, REVIEW_DATE, 300),
  bareMetal: () => createCase(telco, REVIEW_DATE),
  editedBareMetal: () => createCase({...telco, pools: ["platform=5"]}, REVIEW_DATE)
} as const satisfies Readonly<Record<string, () => AgreementCase>>;
