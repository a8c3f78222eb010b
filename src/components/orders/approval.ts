// Renders the buttons that approve a plan or withdraw its approval, and the order that was approved.

import {sum} from "d3-array";
import {nameLine} from "../../lib/analyses/growth/orders/item.js";
import {type Currency, formatUsdInCurrency} from "../../lib/common/text/currency.js";
import {formatDelta} from "../../lib/common/text/format.js";
import {type ApprovedOrder, formatApprovalDate} from "../../lib/inputs/scenario/approval.js";
import {withdrawApproval} from "../../lib/inputs/scenario/withdraw-approval.js";
import {formatTcoLabel} from "../../lib/model/cost/cost.js";
import {createQuoteDownloadButton} from "../bill/quote-button.js";
import {createButton, type ElementChild, el} from "../dom.js";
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

  const earlier = (approved.earlier ?? [])
    .toReversed()
    .map((record) =>
      el(
        "details",
        "",
        el("summary", "", `Approved on ${formatApprovalDate(record)}`),
        renderItems(`Order approved on ${formatApprovalDate(record)}`, record, regions.length > 1, currency)
      )
    );
  const withdraw = () => changeScenario(withdrawApproval(scenario), "Approval withdrawn.");
  const actions = [
    owned &&
      createButton("Reset to the approved hardware", () => changeScenario({owned: undefined}, "Corrections removed.")),
    createButton("Withdraw approval", withdraw)
  ].filter((button) => button !== null);

  const title = `Approved on ${formatApprovalDate(approved)}`;
  const tco =
    approved.tco &&
    `Approved ${formatTcoLabel(approved.clusters.length - 1)}: ${formatUsdInCurrency(approved.tco, approved.currency ?? currency)}. `;
  const changes = result?.value.sinceApproval.join(" ");
  const note = listBought(approved).length
    ? "What you have includes this order. If the delivery differs, correct it there."
    : "The plan needed no order.";
  return el(
    "div",
    "card",
    el("div", "section-head", el("h2", "", title), el("span", "actions", actions)),
    el("p", "footnote", tco || "", note),
    renderItems("Approved order", approved, regions.length > 1, currency),
    changes && el("p", "footnote", el("b", "", "Since the approval. "), changes),
    earlier
  );
}

const listBought = ({order}: ApprovedOrder) => order.filter(({priceNote}) => priceNote !== "Included");

function renderItems(title: string, record: ApprovedOrder, hasRegions: boolean, planCurrency: Currency): ElementChild {
  const format = (usd: number) => (usd ? formatUsdInCurrency(usd, record.currency ?? planCurrency) : "");
  const rows = listBought(record).map((item) => {
    const {kind, name, specification, region, quantity, unit, upfront} = item;
    const details = [kind !== "node" && nameLine(item), specification].filter(Boolean).join(", ");
    return {
      Item: el("span", "", name, " ", el("small", "", details)),
      Region: hasRegions ? region : "",
      Quantity: el(
        "span",
        "number",
        `${formatDelta(quantity)} ${unit.replace(Math.abs(quantity) === 1 ? /s$/ : "", "")}`
      ),
      Upfront: format(upfront)
    };
  });
  const upfront = sum(record.order, (item) => item.upfront);
  const total = upfront && rows.length > 1 ? {total: {Item: "Total", Upfront: format(upfront)}} : {};
  return renderTable(title, rows, {...total, initialRows: 6, hideCaption: true});
}
