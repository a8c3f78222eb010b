// Renders the rows of the full BOM that are not node pools: servers, buckets, services, other costs and the total.

import {type Bom, type BomLine, isFirstOrderLineId} from "../../lib/analyses/bom/bom.js";
import {type BomGroup, describeBomLineSizes, groupBom, sumBomLines} from "../../lib/analyses/bom/groups.js";
import {type CurrentAndBaselinePlans, type FigureColumns, isListedGroup} from "../bom-table.js";
import {dimElementWhenStale, el} from "../dom.js";
import {dimUntilServerIsChosen} from "../state/live-plan.js";
import {renderSwatch} from "../swatch.js";
import {countServers, describeServerSize, renderServerOrder} from "../tier-table/servers.js";

export const renderGroupTitle = (name: string, columnCount: number): HTMLElement =>
  el("tr", "", el("th", {scope: "rowgroup", colspan: String(columnCount)}, name));

/** Returns no rows unless the plan buys servers. Their price is also spread over the rows below. */
export function renderServerRows(view: CurrentAndBaselinePlans, columnCount: number): HTMLElement[] {
  if (!countServers(view.live.plan)) return [];

  const row = el(
    "tr",
    {class: "servers", style: "--color: var(--ink)"},
    el("th", {scope: "row"}, el("i", "swatch"), el("a", {href: "#servers"}, "Servers")),
    el("td", "specification", describeServerSize(view.live.plan)),
    el("td", {class: "numeric", colspan: String(columnCount - 2)}, renderServerOrder(view))
  );
  return [dimUntilServerIsChosen(row, view.live)];
}

export function renderOtherRows(
  {live, forecast}: CurrentAndBaselinePlans,
  {bom, before, renderCells}: FigureColumns,
  isOther: (line: BomLine) => boolean,
  columnCount: number
): HTMLElement[] {
  const listGroups = (each: Bom) =>
    groupBom({...each, lines: each.lines.filter(isOther)}, "line").filter(isListedGroup);
  const groupsBefore = listGroups(before);
  const renderRow = (group: BomGroup) => {
    const baseline = groupsBefore.find(({key}) => key === group.key) ?? sumBomLines([]);
    const row = el(
      "tr",
      "",
      el("th", {scope: "row"}, group.tier && renderSwatch(group.tier), group.name),
      el("td", "specification", group.tier && describeBomLineSizes(group.lines).join(", ")),
      renderCells(group, baseline, group.condition || undefined)
    );
    return isFirstOrderLineId(group.key) ? dimElementWhenStale(row, forecast?.input === live.input) : row;
  };

  const rows = listGroups(bom).map(renderRow);
  return rows.length ? [renderGroupTitle("Other items", columnCount), ...rows] : [];
}

export function renderTotalRow({bom, before, renderCells}: FigureColumns): HTMLElement {
  const totals = renderCells(sumBomLines(bom.lines), sumBomLines(before.lines), "");
  return el("tr", "", el("th", {scope: "row"}, "Total"), el("td", ""), totals);
}
