// Renders what surrounds the sheet of Servers or cloud: its verdict, its break-even price, its notes and its files.

import type {Offer} from "../../lib/analyses/designs/offers/offer.js";
import {convertDollarAmountsInText} from "../../lib/common/text/currency.js";
import {getErrorMessage} from "../../lib/common/text/parse.js";
import {listNotices} from "../../lib/notices/plan-notices.js";
import {
  buildHostingTable,
  describeBreakEven,
  describeHostingVerdict,
  findBreakEvenRivals,
  type HostingOption,
  type HostingTable,
  listDefaultRows,
  listHostingNotes
} from "../../lib/outputs/hosting.js";
import {createApplyButton} from "../designs/apply-button.js";
import {dimElementWhenStale, el} from "../dom.js";
import {getScenarioStore} from "../page-scenario.js";
import {createSheetDownloads} from "../sheet/downloads.js";
import {listPlaceColumns, loadHostingTable} from "../sheet/place-columns.js";
import type {BackgroundCalculationResult} from "../state/live-plan.js";
import {requestBreakEvenPrice} from "./forecasts.js";

export {listPlaceColumns} from "../sheet/place-columns.js";
export {createSheetTable} from "../sheet/table.js";
export {watchSheet} from "../sheet/watch.js";

type ProviderComparison = BackgroundCalculationResult<readonly HostingOption[]>;

/** The verdict is about this plan, servers, and the cheapest cloud. */
const pickRivals = (table: HostingTable): HostingTable => ({...table, rows: listDefaultRows(table)});

const toRivals = ({value, bomPlan, currency}: ProviderComparison): HostingTable =>
  pickRivals(buildHostingTable(value, bomPlan.inputs, currency));

export function renderHostingVerdict(result: ProviderComparison): HTMLElement {
  const rivals = toRivals(result);
  const verdict = el("b", {role: "status"}, `${describeHostingVerdict(rivals)}.`);
  return el(
    "p",
    "hosting-verdict",
    rivals.rows.length > 0 && verdict,
    " ",
    findBreakEvenRivals(rivals) && renderBreakEven(rivals)
  );
}

/** Renders the license price that reverses the verdict. Printing waits until the worker has found it. */
function renderBreakEven(rivals: HostingTable): HTMLElement {
  const element = el("span", {class: "break-even", "data-pending": ""}, "Finding the break-even license price…");
  const link = el("a", {href: "#not-included", class: "screen-only"}, "Enter your price");
  requestBreakEvenPrice(rivals)
    .then(
      (usd) => element.replaceChildren(describeBreakEven(usd, rivals) || "No license price reverses this.", " ", link),
      (error: unknown) =>
        element.replaceChildren(`The break-even price could not be calculated: ${getErrorMessage(error)}.`)
    )
    .finally(() => element.removeAttribute("data-pending"));
  return element;
}

export function renderHostingNotes(result: ProviderComparison): HTMLElement {
  const notices = listNotices(result.plan)
    .filter(({code}) => code.startsWith("control-plane-"))
    .map(({message}) => el("p", "", convertDollarAmountsInText(message, result.currency)));
  return el("div", "", el("p", "footnote", listHostingNotes(toRivals(result)).join(" ")), notices);
}

export const createHostingDownloads = (): HTMLElement =>
  createSheetDownloads(listPlaceColumns, "servers-or-cloud", "Servers or cloud", async () => {
    const rivals = pickRivals(await loadHostingTable(await getScenarioStore(), "slide"));
    const detail = describeBreakEven(await requestBreakEvenPrice(rivals, "export"), rivals);
    return {headline: describeHostingVerdict(rivals), detail, notes: listHostingNotes(rivals)};
  });

/** Renders the price of the other metrics store with a button that switches to it, or "" if there is none. */
export function renderMetricsStoreOffer(result: BackgroundCalculationResult<Offer | undefined>): HTMLElement | string {
  if (!result.value) return "";

  const {label: text, changes} = result.value;
  const destination = changes.managedMetrics ? "in the managed service" : "on the management cluster";
  const button = createApplyButton(`Store metrics ${destination}`, `metrics ${destination}`, changes, result.input);
  return dimElementWhenStale(el("p", "", `${convertDollarAmountsInText(text, result.currency)}. `, button));
}
