// Renders the buttons that approve a plan or withdraw its approval, and the order that was approved.

import {sum} from "d3-array";
import {formatUsdInCurrency} from "../../lib/common/text/currency.js";
import {formatDelta} from "../../lib/common/text/format.js";
import {formatApprovalDate} from "../../lib/inputs/scenario/approval.js";
import {withdrawApproval} from "../../lib/inputs/scenario/withdraw-approval.js";
import {formatTcoLabel} from "../../lib/model/cost/cost.js";
import {createQuoteDownloadButton} from "../bill/quote-button.js";
import {createButton, el} from "../dom.js";
import {createDownloadMenu} from "../files.js";
import {changeScenario} from "../page-scenario.js";
import type {PlanRenderContext} from "../state/live-plan.js";
import {renderTable} from "../table.js";
import {createApproveButton} from "./approve-button.js";
import {createOrdersExportButton, type OrdersResult} from "./forecast.js";

/** An approved plan can be approved again once it has something new to order. */
export function renderOrdersActions(result: OrdersResult | undefined): HTMLElement {
  const canApprove = result && (!result.plan.scenario.approved || result.value.hasFirstOrder);
  return el(
    "span",
    "actions",
    canApprove && createApproveButton(result.input),
    createOrdersExportButton(),
    createDownloadMenu(createQuoteDownloadButton("Request for quote (Excel)"))
  );
}

/** Shows the latest approval as it was recorded, in its own currency, and what has changed since. */
export function renderApprovedOrder(
  {plan: {scenario}, currency}: PlanRenderContext,
  result: OrdersResult | undefined
): HTMLElement | string {
  const {approved, owned, regions} = scenario;
  if (!approved) return "";

  const format = (usd: number) => (usd ? formatUsdInCurrency(usd, approved.currency ?? currency) : "");
  const rows = approved.order
    .filter(({priceNote}) => priceNote !== "Included")
    .map(({name, specification, region, quantity, unit, upfront}) => ({
      Item: el("span", "", name, " ", el("small", "", specification)),
      Region: regions.length > 1 ? region : "",
      Quantity: el(
        "span",
        "number",
        `${formatDelta(quantity)} ${unit.replace(Math.abs(quantity) === 1 ? /s$/ : "", "")}`
      ),
      Upfront: format(upfront)
    }));
  const upfront = sum(approved.order, (item) => item.upfront);
  const total = upfront && rows.length > 1 ? {total: {Item: "Total", Upfront: format(upfront)}} : {};

  const withdraw = () => changeScenario(withdrawApproval(scenario), "Approval withdrawn.");
  const actions = [
    owned &&
      createButton("Reset to the approved hardware", () => changeScenario({owned: undefined}, "Corrections removed.")),
    createButton("Withdraw approval", withdraw)
  ].filter((button) => button !== null);

  const title = `Approved on ${formatApprovalDate(approved)}`;
  const tco = approved.tco && `Approved ${formatTcoLabel(approved.clusters.length - 1)}: ${format(approved.tco)}. `;
  const changes = result?.value.sinceApproval.join(" ");
  const note = rows.length
    ? "What you have includes this order. If the delivery differs, correct it there."
    : "The plan needed no order.";
  return el(
    "div",
    "card",
    el("div", "section-head", el("h2", "", title), el("span", "actions", actions)),
    el("p", "footnote", tco || "", note),
    renderTable("Approved order", rows, {...total, initialRows: 6, hideCaption: true}),
    changes && el("p", "footnote", el("b", "", "Since the approval. "), changes)
  );
}
