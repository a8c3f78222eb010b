// Creates the Overview's menu of the files that have no button of their own.

import {buildBom} from "../../lib/analyses/bom/bom.js";
import type {BomPlan} from "../../lib/model/plan/bom-plan.js";
import {createPurchaseListButton} from "../bill/export-button.js";
import {createPlanDownloadButton} from "../download.js";
import {createDownloadMenu} from "../files.js";
import {createExcelDownloadButton} from "../plan-excel.js";

export function createOverviewDownloadMenu(): HTMLElement {
  return createDownloadMenu(
    createPurchaseListButton(),
    createExcelDownloadButton(),
    createPlanDownloadButton("Architecture diagram (SVG)", "architecture", "svg", drawDiagram)
  );
}

async function drawDiagram(bomPlan: BomPlan): Promise<string> {
  const [{buildArchitectureDiagram}, {renderArchitectureSvg}] = await Promise.all([
    import("../../lib/analyses/bom/architecture.js"),
    import("../../lib/outputs/architecture-svg.js")
  ]);
  return renderArchitectureSvg(buildArchitectureDiagram(bomPlan, buildBom(bomPlan.ordered)), bomPlan);
}
