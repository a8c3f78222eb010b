// Creates the buttons that export the comparison sheet as a CSV file, an Excel sheet and a slide.

import {convertDollarAmountsInText} from "../../lib/common/text/currency.js";
import {splitSentences} from "../../lib/common/text/format.js";
import {el} from "../dom.js";
import {createPlanDownloadButton} from "../download.js";
import {createDownloadMenu} from "../files.js";
import {getScenarioStore} from "../page-scenario.js";
import {ask, askForOptions} from "../workers/ask.js";
import {loadSheet, type PageSheet} from "./columns.js";
import type {ColumnSource} from "./watch.js";

/** The words of a slide, if they are not the comparison with the cheapest option. */
export type DescribeSlide = () => Promise<{
  readonly headline: string;
  readonly detail: string;
  readonly notes: readonly string[];
}>;

/** A file waits for all columns, so it always describes the current plan. */
export async function loadExportedSheet(source: ColumnSource): Promise<PageSheet> {
  const store = await getScenarioStore();
  return loadSheet(store, await source(store, "export"), "export");
}

/**
 * @param fileKind the part of each file's name that says what it is
 * @param title what the buttons call the sheet
 */
export function createSheetFiles(
  source: ColumnSource,
  fileKind: string,
  title: string,
  describe?: DescribeSlide
): Record<"csv" | "excel" | "slide", HTMLElement> {
  const loadCells = () => Promise.all([import("../../lib/outputs/sheet/cells.js"), loadExportedSheet(source)]);
  return {
    csv: createPlanDownloadButton(`${title} (CSV)`, fileKind, "csv", async () => {
      const [{formatSheetCsv}, sheet] = await loadCells();
      return formatSheetCsv(sheet);
    }),
    excel: createPlanDownloadButton(`${title} (Excel)`, fileKind, "xlsx", async () => {
      const [{buildSheetCells}, sheet] = await loadCells();
      return (await import("../../lib/outputs/excel-files.js")).buildSingleSheetExcelFile(
        title,
        buildSheetCells(sheet)
      );
    }),
    slide: createPlanDownloadButton(`${title} as a slide (SVG)`, fileKind, "svg", async () =>
      drawSlide(await loadExportedSheet(source), describe)
    )
  };
}

/** Creates the button for the CSV file, and a menu with the other two. */
export function createSheetDownloads(...args: Parameters<typeof createSheetFiles>): HTMLElement {
  const {csv, excel, slide} = createSheetFiles(...args);
  const button = csv.querySelector("button") as HTMLElement;
  button.textContent = "Export (CSV)";
  button.ariaLabel = `Export (CSV): ${args[2]}`;
  // The sheet is the main result of Layouts, which needs no other words for its slide.
  button.classList.toggle("primary", !args[3]);
  return el("span", "actions screen-only", csv, createDownloadMenu(excel, slide));
}

async function drawSlide(sheet: PageSheet, describe?: DescribeSlide): Promise<string> {
  const {value} = await getScenarioStore();
  const [{renderSheetSlide}, {judgeSelection}, {colors}, {drawThumbnail}, land, caveats, list, own] = await Promise.all(
    [
      import("../../lib/outputs/sheet/slide.js"),
      import("../../lib/outputs/sheet/verdict.js"),
      import("../../lib/outputs/svg-text.js"),
      import("./thumbnail.js"),
      import("../land.js").then(({loadLand}) => loadLand()),
      ask("caveats", value, {channel: "export"}),
      askForOptions(value, "plan"),
      describe?.()
    ]
  );

  const {headline, detail} = own ??
    judgeSelection(sheet) ?? {headline: convertDollarAmountsInText(list.headline, sheet.currency), detail: ""};
  const notes = [
    `Management plane for ${splitSentences(list.scope)[0]}`,
    caveats.hasDepreciation ? "The TCO includes depreciation of existing hardware." : "",
    ...(own?.notes ?? [/\d/.test(caveats.excludedCosts[0] ?? "") ? "Not included:" : "", ...caveats.excludedCosts])
  ];
  const palette = {land: "#e4e7ec", background: "#ffffff", accent: "#3452d6", slow: colors.bad, text: colors.soft};
  return renderSheetSlide(sheet, {headline, detail, risk: caveats.risk?.text ?? "", notes}, (index, width, height) => {
    const figures = sheet.columns[index]?.figures;
    return figures ? drawThumbnail(figures, land, {width, height}, palette) : "";
  });
}
