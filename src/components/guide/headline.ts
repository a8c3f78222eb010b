// Renders the guide page's heading, its lead, and the edition's limit with the price of following it.

import {buildBom} from "../../lib/analyses/bom/bom.js";
import {sumBomLines} from "../../lib/analyses/bom/groups.js";
import type {ScalingGuideComparison} from "../../lib/analyses/compare/guide/comparison.js";
import {describeEditionRemedy, findEditionExcess} from "../../lib/analyses/compare/guide/edition.js";
import type {Offer} from "../../lib/analyses/designs/offers/offer.js";
import {convertDollarAmountsInText} from "../../lib/common/text/currency.js";
import {formatCount, formatNumber} from "../../lib/common/text/format.js";
import type {ScenarioInput} from "../../lib/inputs/scenario/fields.js";
import {createApplyButton} from "../designs/apply-button.js";
import {dimElementWhenStale, el} from "../dom.js";
import {getScenarioStore} from "../page-scenario.js";
import type {BackgroundCalculationResult, PlanRenderContext} from "../state/live-plan.js";
import {loadPricesAndComputePlan} from "../state/live-plan.js";
import {ask} from "../workers/ask.js";

export function describeGuideHeading({guide, calculated}: ScalingGuideComparison): string {
  const [asked, needed] = [guide, calculated].map(({totals}) => formatNumber(totals.vcpu));
  return `The NKP guide gives this fleet ${asked} vCPU, and Headroom calculates ${needed}`;
}

export function describeGuideLead({scaleTier, calculated}: ScalingGuideComparison, live: PlanRenderContext): string {
  const {scenario, tier} = calculated.plan;
  const fleet = `${formatCount(scenario.clusters, "clusters")} and ${formatCount(scenario.machines, "machines")}`;
  const reason = tier.conflict
    ? `, because of its number of ${tier.id === tier.byClusters ? "clusters" : "machines"}`
    : "";
  const {clusters} = live.plan.scenario;
  const {vcpu} = sumBomLines(buildBom(live.plan).lines.filter((line) => line.tier !== "lines"));
  const order =
    vcpu !== calculated.totals.vcpu &&
    `Your order has ${formatNumber(vcpu)} vCPU${clusters > scenario.clusters ? `, because it covers growth to ${formatCount(clusters, "clusters")}` : ""}.`;
  return [`Today's fleet of ${fleet} is in the guide's ${scaleTier} tier${reason}.`, order].filter(Boolean).join(" ");
}

/** Resolves to the price of following the edition's limit, or to `undefined` if the plan does. */
export async function priceEditionLimit(input: ScenarioInput): Promise<Offer | undefined> {
  const {catalog} = await getScenarioStore();
  const live = await loadPricesAndComputePlan(catalog, input);
  const excess = findEditionExcess(live.plan, live.catalog);
  return excess && !input.lockHardware ? ask("offer", input, {args: [excess.changes], channel: "edition"}) : undefined;
}

/** Renders the limit, or returns "" if the plan is within it. */
export function renderEditionLimit(
  {plan, catalog, input, currency}: PlanRenderContext,
  priced: BackgroundCalculationResult<Offer | undefined> | undefined
): HTMLElement | string {
  const excess = findEditionExcess(plan, catalog);
  if (!excess) return "";

  const offer = priced?.value;
  const price = convertDollarAmountsInText(describeEditionRemedy(excess, offer), currency);
  const button =
    offer &&
    !offer.design.fault &&
    priced &&
    createApplyButton("Follow the limit", "the edition's limit", excess.changes, priced.input, "text-link screen-only");
  return el(
    "section",
    {id: "edition", class: "card"},
    el("h2", "", "This plan exceeds the guide's limit for its edition"),
    el(
      "p",
      "",
      `${excess.text} `,
      dimElementWhenStale(el("span", "", price, " ", button), priced?.input === input),
      el(
        "small",
        "",
        `The guide's section: ${excess.section}. Its scale tiers allow more, and it cites no source, so confirm the limit with Nutanix.`
      )
    )
  );
}
