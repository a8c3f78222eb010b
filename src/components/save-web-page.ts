// Saves the plan on screen as one HTML file. This module and the template load only when the user saves.

import {FileAttachment} from "observablehq:stdlib";
import {getErrorMessage} from "../lib/common/text/parse.js";
import {completeScenario} from "../lib/inputs/scenario/scenario.js";
import {formatOptionsSection} from "../lib/outputs/web-page/options.js";
import {describeIncludedPrices, formatWebPage} from "../lib/outputs/web-page/page.js";
import {downloadFile, formatDownloadFileName} from "./files.js";
import {reportActionFailure} from "./load-failure.js";
import {listOptionColumns, loadSheet} from "./sheet/columns.js";
import {loadPricesAndComputePlan} from "./state/live-plan.js";
import {recordDocument} from "./state/results.js";
import {readSavedPriceBook} from "./state/storage.js";
import type {ScenarioStore} from "./state/store.js";
import {getTodayIsoDate} from "./state/today.js";
import {joinQuery} from "./state/url.js";
import {ask} from "./workers/ask.js";

export async function saveWebPage(store: ScenarioStore): Promise<void> {
  store.settle();
  store.notify("Preparing the web page…");
  try {
    const [template, {bomPlan, catalog}, forecast, {risk}, {input, comparison}, sheet] = await Promise.all([
      FileAttachment("../data/web-page.json").json(),
      loadPricesAndComputePlan(store.catalog, store.value),
      ask("forecast", store.value, {channel: "web-page"}),
      ask("caveats", store.value, {channel: "web-page"}),
      recordDocument(store, "web-page"),
      store.sheet && loadSheet(store, listOptionColumns(store), "web-page")
    ]);
    const {ownBook} = bomPlan.inputs;
    const text = ownBook && readSavedPriceBook(ownBook);
    const options = sheet ? formatOptionsSection(sheet) : "";
    const plan = {
      query: joinQuery(input, sheet ? comparison : "", store.catalog),
      book: text ? {name: ownBook, text} : undefined
    };

    const name = formatDownloadFileName("plan", bomPlan.inputs, "html");
    downloadFile(
      name,
      formatWebPage(template, plan, {bomPlan, catalog, forecast, risk, options, today: getTodayIsoDate()})
    );
    const others = sheet ? [store.baseline, ...sheet.columns.map((column) => column.input)] : [];
    const scenarios = [bomPlan.inputs, ...others.map((other) => completeScenario(other, store.catalog))];
    store.notify(`Saved as ${name}. ${describeIncludedPrices(scenarios, plan) || "It opens without a network."}`);
  } catch (error) {
    store.notify(reportActionFailure(error) ? "" : `Could not save the web page: ${getErrorMessage(error)}.`);
  }
}
