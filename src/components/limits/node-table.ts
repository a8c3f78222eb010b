// Renders the table that compares the load on each node pool with the nodes on the BOM.

import {formatPercent, formatQuantity, formatToAboutThreeDigits, upperFirst} from "../../lib/common/text/format.js";
import {listNodeUtilization, type NodeUtilization} from "../../lib/model/plan/node-utilization.js";
import {el} from "../dom.js";
import type {PlanRenderContext} from "../state/live-plan.js";
import {renderExplainableNumber, renderTable} from "../table.js";

/**
 * Renders the node utilization section. Returns "" if the plan is sized by the NKP scaling guide instead of Headroom's
 * own calculation.
 */
export function renderNodeUtilizationSection({plan, catalog}: PlanRenderContext): HTMLElement | string {
  const rows = listNodeUtilization(plan, catalog).map(buildRow);
  if (!rows.length) return "";

  const head = el(
    "div",
    "section-head",
    el("h2", "", "Node utilization"),
    el("small", "", "Per node on the BOM, with one node down (N+1)")
  );
  const note =
    "The high estimate assumes that every uncertain parameter is at the top of its range. " +
    "The limits above use the largest available node instead, because they decide when you need another management cluster.";
  return el(
    "div",
    "",
    head,
    renderTable("Node utilization of the largest management cluster", rows),
    el("p", "footnote", note)
  );
}

function buildRow(utilization: NodeUtilization): Record<string, HTMLElement | string> {
  const {lineId, key, pool, resource, unit, used, usedHigh, nodeSize, nodeSizePath} = utilization;
  const formatAmount = (amount: number) => formatQuantity(amount, unit, formatToAboutThreeDigits);
  const highPercent = formatPercent(usedHigh / nodeSize);
  return {
    "Node pool": pool,
    Resource: upperFirst(resource),
    "Node size": nodeSizePath ? renderExplainableNumber(nodeSize, nodeSizePath, formatAmount) : formatAmount(nodeSize),
    "Likely usage": renderExplainableNumber(used, `nodeLoads.${lineId}.${key}.plan`, formatAmount),
    "Likely utilization": formatPercent(used / nodeSize),
    "High estimate": renderExplainableNumber(usedHigh, `nodeLoads.${lineId}.${key}.high`, formatAmount),
    "High utilization": usedHigh > nodeSize ? el("b", "warning", `${highPercent} (does not fit)`) : highPercent
  };
}
