// Renders the BOM page's heading and lead paragraph.

import {sum} from "d3-array";
import {formatMachineCount, sumBomLines} from "../../lib/analyses/bom/groups.js";
import {formatUsdInCurrency} from "../../lib/common/text/currency.js";
import {formatCount, formatNumber} from "../../lib/common/text/format.js";
import {describeDiscount} from "../../lib/inputs/scenario/discount.js";
import {describeProblemForLead} from "../../lib/notices/problems.js";
import {describeWorkloadLicenses} from "../../lib/notices/workload-licenses.js";
import {needsForecastForUpfront} from "../bom-table.js";
import {dimElementWhenStale, el} from "../dom.js";
import {renderLicenseNote} from "../license-note.js";
import {renderNextOrderHeading} from "../overview/headline.js";
import {renderSizedFor} from "../sized-for.js";
import {buildBomInCurrency, dimUntilServerIsChosen, type PlanRenderContext} from "../state/live-plan.js";
import {listDisplayedPurchases, type PurchaseTableState} from "./purchases.js";

/** Renders the next order for existing hardware, the servers to buy and their price, or else the BOM's totals. */
export function renderBomHeading(state: PurchaseTableState): HTMLElement {
  const {live, forecast} = state;
  const nextOrder = renderNextOrderHeading(live, forecast);
  if (nextOrder) return nextOrder;

  const needsForecast = needsForecastForUpfront(live);
  if (!live.plan.cost?.hosts.length || (needsForecast && !forecast)) return el("span", "", describeTotals(live));

  const purchases = listDisplayedPurchases(state);
  const servers = sum(purchases, ({kind, quantity}) => (kind === "server" ? quantity : 0));
  const usd = sum(purchases, ({upfront}) => upfront);
  const heading = el(
    "span",
    "",
    `Buy ${formatCount(servers, "servers")} for ${formatUsdInCurrency(usd, live.currency)}`
  );
  return needsForecast
    ? dimElementWhenStale(heading, forecast?.input === live.input)
    : dimUntilServerIsChosen(heading, live);
}

function describeTotals(live: PlanRenderContext): string {
  const {lines} = buildBomInCurrency(live, live.currency);
  const {vcpu, memoryGiB} = sumBomLines(lines);
  return `${formatMachineCount(lines)}, ${formatNumber(vcpu)} vCPU, ${formatNumber(memoryGiB)} GiB RAM`;
}

export function renderBomLeadParagraph({live, forecast}: PurchaseTableState): HTMLElement {
  const {plan, currency} = live;
  const problem = describeProblemForLead(plan);
  const licenses = describeWorkloadLicenses(plan, currency);
  const discount = describeDiscount(plan.scenario);
  return el(
    "span",
    "",
    problem && [el("b", "warning", problem), " "],
    renderSizedFor(live),
    forecast?.value.nextOrder && "The BOM includes what you have. ",
    discount && `Prices are after your ${discount}. `,
    licenses && `${licenses}. `,
    renderLicenseNote(plan)
  );
}
