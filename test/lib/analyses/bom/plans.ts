/** Provides the scenarios and priced plans that the BOM tests share. */

import type {Catalog} from "../../../../src/lib/inputs/catalog/tables.js";
import type {ScenarioInput} from "../../../../src/lib/inputs/scenario/fields.js";
import {resolvePriceBookId} from "../../../../src/lib/inputs/scenario/scenario.js";
import {type Plan, plan} from "../../../../src/lib/model/plan/plan.js";
import {catalogs} from "../../../support/priced.js";
import {xlOnNkp} from "../../../support/xl.js";

export const catalogForScenario = (input: ScenarioInput): Catalog => catalogs[resolvePriceBookId(input)];
export const buildPricedPlan = (input: ScenarioInput): Plan => plan(input, catalogForScenario(input));

const twoRegions = ["us-east-1", "eu-west-1"].map((name) => ({name, share: 0.5}));

/** Scenarios that cover each kind of BOM line, and display currencies with small and large rates. */
export const bomScenarios: readonly [name: string, input: ScenarioInput][] = Object.entries<ScenarioInput>({
  "XL on existing hosts": xlOnNkp,
  "XL sized by the guide": {...xlOnNkp, basis: "guide"},
  "new servers in JPY": {...xlOnNkp, provider: "metal3", currency: {JPY: 151.37}},
  "committed AWS in EUR": {
    clusters: 900,
    provider: "aws",
    regions: twoRegions,
    commitment: "3yr",
    currency: {EUR: 0.92}
  },
  "AKS in CHF": {clusters: 200, provider: "azure", managedControlPlane: true, currency: {CHF: 0.88}},
  "Hetzner in GBP": {clusters: 15, provider: "hetzner", centraliseMetrics: true, currency: {GBP: 0.79}},
  "custom costs": {clusters: 300, ownCosts: {licences: 100.4}, oneTimeCosts: {installation: 4_000.6}}
});
