// Draws the scenarios on which the library, the CLI and the site must agree, each written in the ways that users write it.

import {cross, greatest, randomLcg, range, shuffler, sort} from "d3";
import * as fc from "fast-check";
import {approvePlan} from "../../src/lib/analyses/growth/approve.js";
import {forecastGrowth} from "../../src/lib/analyses/growth/forecast.js";
import type {ScenarioInput} from "../../src/lib/inputs/scenario/fields.js";
import {formatScenarioFile} from "../../src/lib/inputs/scenario/file.js";
import {initialExampleScenario} from "../../src/lib/inputs/scenario/scale-tiers.js";
import {pickNonDefaultFields} from "../../src/lib/inputs/scenario/scenario.js";
import {expandShortForms} from "../../src/lib/inputs/scenario/short-forms.js";
import {addMonths} from "../../src/lib/model/base/forecast-dates.js";
import {withExplicitStartDate} from "../../src/lib/model/fleet/projection.js";
import {getCatalog} from "../sizing-properties/fleets.js";
import {logUniformReal} from "../support/distributions.js";
import {insurer, mutual} from "../support/fleet-tables.js";
import {manufacturer} from "../support/geography.js";
import {scenario} from "../support/scenarios.js";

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
  choose({etcdNodes: "own", survive: "management-cluster"}, {etcdNodes: "dedicated", survive: "management-cluster"}),
  choose({regions: evenly("east", "west"), survive: "region"})
];

const methods: Choice[] = (["demand", "guide", "larger"] as const).map((basis) => choose({basis}));

const sizings: Choice[] = (["first-order", "today"] as const).map((sizedFor) => choose({sizedFor}));

/** The number of options of each main choice. The last one is whether the plan is approved and reopened. */
export const optionCounts: readonly number[] = [
  listGrowthModes(1, () => ""),
  infrastructures,
  placements,
  methods,
  sizings,
  [false, true]
].map(({length}) => length);

/** Draws rows with one option of each main choice, until each pair of options has occurred. */
export function drawChoices(seed: number): number[][] {
  const all = optionCounts.reduce<number[][]>(
    (rows, count) => cross(rows, range(count), (row, option) => [...row, option]),
    [[]]
  );
  const candidates = shuffler(randomLcg(seed))(all).map((row) => ({
    row,
    pairs: row.flatMap((a, i) => row.slice(0, i).map((b, j) => `${i}:${a} ${j}:${b}`))
  }));
  // Among equals, take the sizing that the site gives every new plan.
  const ranked = sort(candidates, ({row}) => Number(row[3] !== 0) + Number(row[4] !== 0));

  const missing = new Set(candidates.flatMap(({pairs}) => pairs));
  const rows: number[][] = [];
  while (missing.size) {
    const best = greatest(ranked, ({pairs}) => pairs.filter((pair) => missing.has(pair)).length);
    for (const pair of best?.pairs ?? []) missing.delete(pair);
    rows.push(best?.row ?? []);
  }
  return rows;
}

/** Draws scenarios that also use the rarer settings, for checks that need no forecast. */
export const drawScenarios = async (count: number, seed: number): Promise<ScenarioInput[]> =>
  await fc.sample(scenario, {numRuns: count, seed});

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

/** Draws a case for each row of `drawChoices()`, up to `count`. An approved one is reopened on `today` with a larger fleet. */
export async function drawAgreementCases(count: number, seed: number, today: string): Promise<(() => AgreementCase)[]> {
  const draws = fc.record({
    clusters: logUniformReal(20, 1_500).map(Math.round),
    perCluster: logUniformReal(6, 45).map(Math.round),
    elapsed: fc.noBias(fc.integer({min: 2, max: 11})),
    factor: fc.noBias(fc.constantFrom(1.1, 1.4, 2))
  });

  const rows = drawChoices(seed).slice(0, count);
  return (await fc.sample(draws, {numRuns: rows.length, seed})).map(
    ({clusters, perCluster, elapsed, factor}, index) =>
      () => {
        const row = rows[index] ?? [];
        const isReopened = row.at(-1) === 1;
        const written = isReopened ? addMonths(today, -elapsed) : today;
        const inMonths = (months: number) => `${addMonths(written, months + 1).slice(0, 7)}-01`;
        const choices = [listGrowthModes(clusters, inMonths), infrastructures, placements, methods, sizings].map(
          (list, position) => list[row[position] ?? 0] as Choice
        );
        const first: ScenarioInput = Object.assign(
          {clusters, machines: clusters * perCluster},
          ...choices.map(({stored}) => stored)
        );

        if (isReopened) return reopenApproved(first, written, today, Math.round(factor * clusters));
        return createCase(
          first,
          today,
          Object.assign(
            {clusters, machinesPerCluster: perCluster},
            ...choices.map((choice) => choice.written ?? choice.stored)
          )
        );
      }
  );
}

function createCase(input: ScenarioInput, today: string, written: AgreementCase["written"] = input): AgreementCase {
  return {name: JSON.stringify(input), today, input, written, saved: {text: saveFile(input, today), flags: []}};
}

/** Approves a plan on one date, and reopens it on `today` with another number of clusters. */
export function reopenApproved(first: ScenarioInput, date: string, today: string, clusters: number): AgreementCase {
  const perCluster = (first.machines ?? 0) / (first.clusters ?? 1);
  const text = saveFile({...first, ...approvePlan(forecastGrowth(first, getCatalog(first), date))}, date);
  const {schema: _schema, version: _version, machines: _machines, ...settings} = JSON.parse(text);
  return {
    name: `${JSON.stringify(first)}, approved on ${date} and reopened with ${clusters} clusters`,
    today,
    input: {...expandShortForms(settings), clusters, machines: clusters * perCluster},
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

const platformPlans: ScenarioInput[] = [
  {clusters: 15, machines: 300, provider: "hetzner", managementTopology: "compact"},
  {
    clusters: 350,
    machines: 9_000,
    regions: evenly("dc1", "dc2"),
    provider: "vsphere",
    platform: "rancher",
    centraliseMetrics: true
  },
  {clusters: 90, machines: 1_800, provider: "aws", managedControlPlane: true, commitment: "3yr", discountPercent: 12},
  {clusters: 2_400, machines: 7_200, regions: evenly("a", "b", "c", "d"), provider: "metal3", to: 6_000},
  {clusters: 500, machines: 10_000, provider: "openstack", hostedControlPlanes: "kamaji"}
];

/** Plans with platforms, topologies and prices that `drawAgreementCases()` does not draw. */
export const platformCases = platformPlans.map((input) => () => createCase(input, REVIEW_DATE));

const referenceBank: ScenarioInput = {
  ...onNewServers,
  clusters: 420,
  machines: 7_500,
  growthPercent: 25,
  regions: [
    {name: "London", share: 0.6},
    {name: "Dublin", share: 0.4}
  ],
  survive: "region",
  etcdNodes: "own",
  centraliseMetrics: true,
  objectRetentionDays: 396,
  currency: {GBP: 0.79}
};

const referenceTelco: ScenarioInput = {
  ...onNewServers,
  classes: [
    {name: "edge", clusters: 900, controlPlaneMachines: 3, workers: 0, machineDeployments: 1},
    {name: "core", clusters: 40, controlPlaneMachines: 3, workers: 57, machineDeployments: 1}
  ],
  to: 1_540,
  targetDate: "2028-12-01",
  profileGrowth: ["edge:1500", "core:none"],
  regions: evenly("Madrid", "Milan"),
  centraliseMetrics: true,
  objectRetentionDays: 183,
  currency: {EUR: 0.9}
};

/** Plans that are less tidy than the site's example, and the example itself. */
export const referenceCases = {
  example: () => createCase(initialExampleScenario, REVIEW_DATE),
  bank: () => createCase(referenceBank, REVIEW_DATE),
  reopenedBank: () => reopenApproved(referenceBank, REVIEW_DATE, "2027-07-01", 546),
  retailer: () => createCase({...onNewServers, clusters: 2_500, machines: 7_500, provider: "vsphere"}, REVIEW_DATE),
  telco: () => createCase(referenceTelco, REVIEW_DATE),
  insurer: () => createCase(insurer, REVIEW_DATE),
  mutual: () => createCase(mutual, REVIEW_DATE),
  manufacturer: () => createCase(manufacturer, REVIEW_DATE),
  cloud: () =>
    createCase(
      {
        clusters: 300,
        machines: 6_000,
        provider: "aws",
        regions: evenly("Virginia", "Oregon", "Dublin"),
        centraliseMetrics: true,
        survive: "region",
        sizedFor: "first-order"
      },
      REVIEW_DATE
    ),
  startup: () =>
    createCase(
      {clusters: 25, machines: 500, provider: "aws", platform: "argo-cd", sizedFor: "first-order"},
      REVIEW_DATE
    )
} as const satisfies Readonly<Record<string, () => AgreementCase>>;

/** A fleet on EKS whose third region is too far from the first to be managed from there. */
export const saasPlan: ScenarioInput = {
  clusters: 180,
  growthPercent: 40,
  regions: evenly("Frankfurt", "Virginia", "Sydney"),
  platform: "argo-cd",
  provider: "aws",
  controlPlaneMachines: 0,
  workersIn: "managed-pools",
  managedControlPlane: true,
  sizedFor: "first-order"
};

const universityPlan: ScenarioInput = {
  clusters: 35,
  machines: 210,
  provider: "proxmox",
  ownHosts: {hosts: 6, cores: 32, memoryGiB: 512, diskTB: 8, usedPercent: 60},
  sizedFor: "first-order"
};

/** Plans whose biggest risk could change the decision, besides the telco. */
export const riskyCases = {
  saas: () => createCase(saasPlan, REVIEW_DATE),
  university: () => createCase(universityPlan, REVIEW_DATE)
} as const satisfies Readonly<Record<string, () => AgreementCase>>;

/** The reference plans whose speed has a budget. */
export const timedCases = {
  ...referenceCases,
  approvedBank: () => reopenApproved(referenceBank, REVIEW_DATE, REVIEW_DATE, 420)
} as const satisfies Readonly<Record<string, () => AgreementCase>>;

/** Plans on which a statement once failed, by the name of its check. */
export const counterexamples: Readonly<Record<string, () => AgreementCase>> = {
  // Ten months after its approval, this plan has two months of its purchase period left.
  mapCells: () =>
    reopenApproved(
      {
        clusters: 682,
        machines: 21_824,
        growthPercent: 20,
        growthEvents: ["2027-04:1364"],
        provider: "gcp",
        commitment: "1yr",
        regions: evenly("fra", "ams"),
        centraliseMetrics: true,
        sizedFor: "first-order"
      },
      "2026-10-30",
      "2027-08-30",
      1_364
    ),
  // One more point of other load makes the hosts run out within the first purchase period.
  otherLoad: () =>
    reopenApproved(
      {
        clusters: 191,
        machines: 2_865,
        provider: "vsphere",
        ownHosts: {hosts: 6, cores: 32, memoryGiB: 512},
        regions: evenly("east", "west"),
        survive: "region",
        sizedFor: "first-order"
      },
      "2027-02-28",
      "2027-08-30",
      382
    ),
  // The bare-metal nodes are smaller than their servers, and grow without an order.
  orderDates: () =>
    reopenApproved(
      {
        clusters: 24,
        machines: 240,
        provider: "metal3",
        bareMetal: true,
        regions: evenly("dc1", "eu-central-1"),
        regionProviders: ["eu-central-1:aws"],
        basis: "larger",
        sizedFor: "first-order"
      },
      "2026-11-30",
      "2027-08-30",
      48
    ),
  // The bare-metal workers outgrow their approved size long before their servers or the cloud's instances are full.
  capacity: () =>
    createCase(
      {
        clusters: 218,
        machines: 1_308,
        growthPercent: 45,
        provider: "metal3",
        bareMetal: true,
        regions: evenly("dc1", "eu-central-1"),
        regionProviders: ["eu-central-1:aws"],
        basis: "demand",
        sizedFor: "first-order"
      },
      "2027-08-30"
    ),
  // Each management cluster is within the tested number of Machines until it takes over from the other.
  failoverVerdict: () =>
    createCase(
      {
        clusters: 1_076,
        machines: 23_672,
        growthPercent: -15,
        regions: evenly("east", "west"),
        survive: "region",
        basis: "guide",
        sizedFor: "first-order"
      },
      "2027-08-30"
    )
};
