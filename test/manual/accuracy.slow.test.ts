// Calculates the figures in docs/accuracy.md. `npm run baseline` rewrites them.

import {test} from "vitest";
import {compare} from "../../src/evidence/compare.js";
import {summarizePredictionAccuracy} from "../../src/lib/analyses/compare/evidence.js";
import {formatNumber, formatPercent} from "../../src/lib/common/text/format.js";
import type {ScenarioInput} from "../../src/lib/inputs/scenario/fields.js";
import {indexOverridableParameters} from "../../src/lib/inputs/scenario/overrides/parameters.js";
import {planBom} from "../../src/lib/model/plan/bom-plan.js";
import {prepareScenario} from "../../src/lib/model/plan/prepare.js";
import {referenceCases} from "../answers/cases.js";
import {getCatalog} from "../sizing-properties/fleets.js";
import {catalog, reference} from "../support/library.js";
import {type Edit, expectInSync, replaceRow} from "./page.js";

/** These parameters are loads. The others are limits, node sizes and policies, such as replica counts and margins. */
const LOADS = [
  /^(constant|component|cache|series|operator)\//,
  /^object\/.+\/bytes$/,
  /^rule\/(argo-render-seconds|receive-ruler-memory|thanos-frontend-memory|thanos-query-samples)$/
];

/** These parameters describe the user's fleet, so no benchmark can replace them. */
const FLEET_FACTS = /^constant\/(pods-per-node|containers-per-pod|vcpu-per-worker|thanos-pod-churn|workload-crds)$/;

const plans = {
  XL: referenceCases.example,
  Bank: referenceCases.bank,
  Retailer: referenceCases.retailer,
  Telco: referenceCases.telco,
  Cloud: referenceCases.cloud,
  Insurer: referenceCases.insurer,
  Startup: referenceCases.startup
};

const estimates = [...indexOverridableParameters(catalog).values()].filter(
  ({id, row}) => row.kind === "estimate" && LOADS.some((load) => load.test(id))
);

function getFirstOrderGiB(input: ScenarioInput, today: string): number {
  const prepared = prepareScenario(input, getCatalog(input), today);
  return planBom(prepared.input, prepared.catalog).ordered.totals.memoryGiB.plan;
}

/** Quotes the share of each reference plan's RAM that is based on estimates. */
const quoteEstimates: Edit = (text) => {
  const columns = Object.values(plans).map((createCase) => {
    const {input, today} = createCase();
    const total = getFirstOrderGiB(input, today);
    const formatShare = (cut: typeof estimates) => {
      const overrides = Object.fromEntries(cut.map(({id, min}) => [id, min]));
      return formatPercent(1 - getFirstOrderGiB({...input, overrides}, today) / total);
    };
    return {
      total: formatNumber(total),
      share: formatShare(estimates.filter(({id}) => !FLEET_FACTS.test(id))),
      withFleetFacts: formatShare(estimates)
    };
  });

  const rows = {
    "RAM (GiB)": columns.map(({total}) => total),
    "From estimates": columns.map(({share}) => share),
    "With assumed fleet facts": columns.map(({withFleetFacts}) => withFleetFacts)
  };
  return Object.entries(rows).reduce((edited, [label, cells]) => replaceRow(edited, label, cells), text);
};

const quoteSummary: Edit = (text) => {
  const [before, after] = text.split(/^> Typical error.*/m);
  return `${before}> ${summarizePredictionAccuracy(compare(catalog, reference), catalog)}${after}`;
};

test("the figures in docs/accuracy.md are in sync with the model", () =>
  expectInSync("docs/accuracy.md", [quoteSummary, quoteEstimates]));
