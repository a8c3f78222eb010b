// Renders the controls around the layout table: its downloads and the changes with which a design qualifies.

import type {Depth} from "../../lib/analyses/designs/options/list.js";
import {convertDollarAmountsInText, formatUsdInCurrency} from "../../lib/common/text/currency.js";
import {formatLayoutsCsv} from "../../lib/outputs/layouts.js";
import {createApplyButton} from "../designs/apply-button.js";
import {dimElementWhenStale, el} from "../dom.js";
import {createPlanDownloadButton} from "../download.js";
import {getScenarioStore, isCurrentScenario} from "../page-scenario.js";
import {loadPricesAndComputePlan} from "../state/live-plan.js";
import {ask} from "../workers/ask.js";
import type {OptionsResult} from "./table.js";

/** Creates the download buttons. A file waits for the list, so it always has the labels of the current scenario. */
export function createLayoutDownloads(): HTMLElement {
  const load = async (depth: Depth | "all") => {
    const {catalog, value} = await getScenarioStore();
    const [live, list] = await Promise.all([
      loadPricesAndComputePlan(catalog, value),
      ask("options", value, {args: [depth], channel: `export-${depth}`})
    ]);
    return {live, list};
  };
  const svg = createPlanDownloadButton("Download SVG", "layouts", "svg", async () => {
    const {value} = await getScenarioStore();
    const [{renderLayoutsSvg}, {drawSlideMap}, {live, list}, caveats, notes] = await Promise.all([
      import("../../lib/outputs/layouts-svg.js"),
      import("../map/slide.js"),
      load("short"),
      ask("caveats", value, {channel: "export"}),
      ask("costNotes", value, {channel: "export"})
    ]);
    return renderLayoutsSvg(list, live.currency, caveats, {...notes, map: await drawSlideMap(live)});
  });
  const csv = createPlanDownloadButton("Export layouts (CSV)", "layouts", "csv", async () => {
    const {live, list} = await load("all");
    return formatLayoutsCsv(list, live.currency, live.plan.scenario.regions.length > 1);
  });
  csv.querySelector("button")?.classList.add("primary");
  return el("div", "row screen-only", svg, csv);
}

/** Lists the changes with which a design qualifies, or returns "" if one already does. */
export function renderFixes(result: OptionsResult): HTMLElement | string {
  const {budgetFixes = [], relaxations = []} = result?.value.advice ?? {};
  const fixes = [...budgetFixes, ...relaxations];
  if (!result || !fixes.length) return "";

  const {input, currency} = result;
  const items = fixes.map(({label, design, tco, changes}) => {
    const text = convertDollarAmountsInText(label, currency);
    const price = ` ${design}, TCO ${formatUsdInCurrency(tco, currency)}.`;
    return el("li", "", createApplyButton(text, text, changes, input), price);
  });
  return dimElementWhenStale(
    el("ul", {class: "relaxations", "aria-label": "Closest options"}, items),
    isCurrentScenario(input)
  );
}
