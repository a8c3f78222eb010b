// Renders the Overview's table of the resources that reach their capacity first.

import {formatResourceHeadroomRow} from "../../lib/analyses/growth/capacity-table.js";
import type {OverviewPageDetails} from "../../lib/analyses/queries/overview-details.js";
import {formatPercent} from "../../lib/common/text/format.js";
import {formatShortMonth} from "../../lib/model/base/forecast-dates.js";
import {dimElementWhenStale, el} from "../dom.js";
import {renderUtilizationBar} from "../meter.js";
import type {BackgroundCalculationResult} from "../state/live-plan.js";
import {renderTable} from "../table.js";

/** Renders each resource's current utilization, and the fleet size and date at which it runs out. */
export function renderResourceUtilizationTable({value}: BackgroundCalculationResult<OverviewPageDetails>): HTMLElement {
  const cells = value.utilization.map((row) => {
    const {now, enough} = formatResourceHeadroomRow(row);
    const share = row.used / row.maximum || 0;
    const date = row.used > row.capacity ? "Over capacity now" : row.runsOut && formatShortMonth(row.runsOut);
    return {
      Resource: el("span", {title: row.note}, row.name),
      Used: el(
        "span",
        "",
        el("b", "", Number.isFinite(share) ? formatPercent(share) : "Over"),
        renderUtilizationBar(row),
        el("small", "", now)
      ),
      "Runs out at": el("span", "", enough, date ? el("small", "", date) : undefined)
    };
  });

  const element = renderTable("Ticks mark the limits without added hardware.", cells, {
    initialRows: 3
  });
  element.classList.replace("stacks", "utilization");
  return dimElementWhenStale(element);
}
