// Renders the Cost page's heading, and the lead paragraph that states what the figures exclude.

import {convertDollarAmountsInText, formatUsdInCurrency, USD} from "../../lib/common/text/currency.js";
import {formatCount, formatUpToTenDecimals, splitSentences} from "../../lib/common/text/format.js";
import {getProviderPriceBookId, priceBookLabels} from "../../lib/inputs/catalog/price-books.js";
import {describeHybridHosting} from "../../lib/inputs/scenario/region-providers.js";
import {estimateWorkloadControlPlaneFees} from "../../lib/model/cost/workload-fees.js";
import {describePlanCost, hasAmortizedCost} from "../../lib/notices/headline.js";
import {describeProblemForLead} from "../../lib/notices/summary.js";
import {describeWorkloadLicenses} from "../../lib/notices/workload-licenses.js";
import {el} from "../dom.js";
import type {PlanRenderContext} from "../state/live-plan.js";

/**
 * Formats the Cost page's heading, such as "The management plane costs $7,673/month on-premises, including hardware".
 */
export function formatCostPageHeading({plan: {cost, scenario}, currency}: PlanRenderContext): string {
  const isOnPremises = scenario.priceBook === "onprem";
  const hosting =
    describeHybridHosting(scenario) || (isOnPremises ? "on-premises" : `on ${priceBookLabels[scenario.priceBook]}`);
  if (!cost || (cost.unpriced.length && !cost.month.high)) return `This plan could not be priced ${hosting}`;

  const included = hasAmortizedCost(cost) ? `, including ${isOnPremises ? "hardware" : "prepayments"}` : "";
  return `The management plane costs ${formatUsdInCurrency(cost.month.plan, currency)}/month ${hosting}${included}`;
}

export function renderCostLeadParagraph(live: PlanRenderContext): HTMLElement {
  const {plan, catalog, currency} = live;
  const problem = describeProblemForLead(plan, catalog);
  // The first sentence repeats the heading.
  const terms = splitSentences(describePlanCost(plan, catalog)).slice(1);
  const licenses = describeWorkloadLicenses(plan, currency);
  const rate =
    currency.code === USD.code
      ? []
      : [`1 USD = ${formatUpToTenDecimals(currency.rate)} ${currency.code}.`.replaceAll(" ", "\u00a0")];
  return el(
    "span",
    "",
    problem && el("b", "warning", `${convertDollarAmountsInText(problem, currency)} `),
    [describeScope(live), ...(licenses ? [`${licenses}.`] : []), ...terms, ...rate].join(" ")
  );
}

function describeScope({plan, catalog: {prices}, currency}: PlanRenderContext): string {
  if (plan.bill.some(({role}) => role === "hosted-control-planes"))
    return "Hosted control planes are included, but the machines of the workload clusters are out of scope.";

  const scope = "Workload clusters are out of scope";
  const fees = prices && estimateWorkloadControlPlaneFees(plan.scenario, prices);
  if (fees) {
    const amount = `${formatUsdInCurrency(fees.monthly, currency)}/month for ${formatCount(fees.clusters, "clusters")}`;
    return `${scope}, including their managed control plane fees (${amount} at list price).`;
  }
  return getProviderPriceBookId(plan.scenario.provider) === "onprem"
    ? `${scope}.`
    : `${scope}, including any managed control plane fees.`;
}
