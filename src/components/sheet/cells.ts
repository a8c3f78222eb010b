// Renders the contents of the comparison sheet's cells.

import {sum} from "d3-array";
import {NOTEBOOK_FACT} from "../../lib/analyses/compare/sheet/notebook-cells.js";
import {findOption, listOwnFacts, shareFacts} from "../../lib/analyses/compare/sheet/sheet.js";
import {costParts} from "../../lib/analyses/designs/assessment/tco-parts.js";
import type {Offer} from "../../lib/analyses/designs/offers/offer.js";
import {type Currency, formatUsdInCurrency} from "../../lib/common/text/currency.js";
import {formatList} from "../../lib/common/text/format.js";
import {getRecommendedLabel} from "../../lib/outputs/sheet/columns.js";
import {type Cell, listColumnLabels} from "../../lib/outputs/sheet/rows.js";
import {createButton, type ElementChild, el} from "../dom.js";
import {reportActionFailure} from "../load-failure.js";
import {renderInlineStackedBar} from "../meter.js";
import {applyOffer, getScenarioStore} from "../page-scenario.js";
import {getSheet, useVariant} from "../state/options.js";
import type {PageColumn, PageSheet} from "./columns.js";

/** @param value replaces the cell's text, such as with a number that opens its formula */
export function renderCell(cell: Cell | undefined, currency: Currency, value?: ElementChild): ElementChild {
  if (!cell?.text) return "–";
  const {text, change, note, tone} = cell;
  return [
    el("span", {class: tone && (tone === "good" ? "met" : "warning")}, value ?? text),
    change && [" ", el("small", {class: "change", title: "Compared with this plan"}, change)],
    renderBar(cell, currency),
    note && el("small", "", note)
  ];
}

function renderBar({share, parts}: Cell, currency: Currency): ElementChild {
  if (share === undefined) return "";
  if (!parts) return renderInlineStackedBar([{share, color: "var(--stop-dark)"}]);

  const used = costParts.flatMap(({id, name}) => (parts[id] ? {id, name, usd: parts[id]} : []));
  const total = sum(used, ({usd}) => usd);
  const title = used.map(({name, usd}) => `${name}: ${formatUsdInCurrency(usd, currency)}`).join("\n");
  const segments = used.map(({id, usd}) => ({share: (share * usd) / total, color: `var(--tier-${id})`}));
  return el("div", {role: "img", title}, renderInlineStackedBar(segments));
}

export function renderHeading(column: PageColumn, sheet: PageSheet): ElementChild {
  const {name, caption, isRecommended, ownFacts, storedId} = column;
  const edit = storedId !== undefined && createLink("Edit", `Edit ${name}`, () => openEditor(storedId, name));
  // To differ in the Notebook is the purpose of such an option, and no fault.
  const isDeliberate = ownFacts.join() === NOTEBOOK_FACT;
  const followText = isDeliberate ? "Use the shared figures" : "Follow the plan";
  const follow =
    storedId !== undefined &&
    ownFacts.length > 0 &&
    createLink(followText, `${followText}: ${name}`, () => followPlan(storedId, name));
  const labels = listColumnLabels(column, sheet);
  return [
    el("b", "", name),
    el(
      "small",
      "",
      isRecommended ? el("span", "met", getRecommendedLabel(sheet)) : el("span", "caption", caption),
      " ",
      edit
    ),
    labels.length > 0 &&
      el(
        "small",
        (ownFacts.length && !isDeliberate) || column.problem || column.figures?.missingBook ? "warning" : "",
        labels.join(". "),
        " ",
        follow
      )
  ];
}

export const renderReplicaButton = ({changes}: Pick<Offer, "changes">): HTMLElement =>
  el(
    "small",
    "",
    createLink("Add the replica", "Add the replica of the metrics bucket", () =>
      applyOffer(changes, "metrics bucket replica")
    )
  );

const createLink = (text: string, name: string, onClick: () => void): HTMLElement =>
  Object.assign(createButton(text, onClick, "text-link screen-only"), {ariaLabel: name});

async function openEditor(id: number, name: string): Promise<void> {
  try {
    (await import("./edit-dialog.js")).showOptionEditor(await getScenarioStore(), id, name);
  } catch (error) {
    if (!reportActionFailure(error)) throw error;
  }
}

async function followPlan(id: number, name: string): Promise<void> {
  const store = await getScenarioStore();
  const sheet = getSheet(store);
  const option = findOption(sheet, id);
  if (!option) return;
  store.setSheet(
    shareFacts(sheet, option),
    `${name} no longer has its own ${formatList(listOwnFacts(sheet, option))}.`
  );
}

export function renderAction({
  name,
  request,
  isSelected,
  isRecommended,
  problem,
  unsurvived
}: PageColumn): ElementChild {
  if (isSelected) return el("b", "", "This plan");
  if (problem) return "";

  const use = async () => {
    // The button is about to be replaced, so the sheet takes the keyboard focus.
    button.closest<HTMLElement>(".sheet")?.focus({preventScroll: true});
    const warning = unsurvived && ` It is not sized for the loss of ${unsurvived}.`;
    useVariant(await getScenarioStore(), request, `Now using ${name}.${warning}`);
  };
  const button = createButton("Use", use, isRecommended ? "primary screen-only" : "screen-only");
  return Object.assign(button, {ariaLabel: `Use ${name}`});
}
