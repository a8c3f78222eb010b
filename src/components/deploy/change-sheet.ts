// Renders what to change in the management clusters that a plan already has.

import {sizeForDeployment} from "../../lib/model/plan/bom-plan.js";
import type {Plan} from "../../lib/model/plan/plan.js";
import {listChanges} from "../../operations/change-sheet/change-sheet.js";
import {planDeployedNodes} from "../../operations/change-sheet/deployed.js";
import {formatTicket} from "../../operations/change-sheet/ticket.js";
import type {ConfigGenerationInputs} from "../../operations/config/context.js";
import {createButton, dimElementWhenStale, el} from "../dom.js";
import {copyToClipboard} from "../files.js";
import type {PlanRenderContext} from "../state/live-plan.js";
import {getTodayIsoDate} from "../state/today.js";
import {renderTable} from "../table.js";

type Inputs = Pick<ConfigGenerationInputs, "bomPlan" | "catalog" | "tables">;

/** Gives the Deploy page the plan that its files are for. */
export function prepareDeployment(live: PlanRenderContext): PlanRenderContext {
  const bomPlan = sizeForDeployment(live.bomPlan);
  return bomPlan === live.bomPlan ? live : {...live, bomPlan, plan: bomPlan.ordered};
}

export const findDeployed = (bomPlan: Inputs["bomPlan"]): Plan | undefined =>
  planDeployedNodes(bomPlan, getTodayIsoDate());

/** Counts the management clusters of a BOM that have yet to be installed. */
export const countNewClusters = (bomPlan: Inputs["bomPlan"]): number =>
  Math.max(0, bomPlan.ordered.management.clusters - (findDeployed(bomPlan)?.management.clusters ?? 0));

/** Renders the change sheet, or "" for a new installation. */
export function renderChangeSheet(inputs: Inputs): HTMLElement | string {
  const {bomPlan} = inputs;
  const deployed = findDeployed(bomPlan);
  if (!deployed) return "";

  const changes = listChanges(deployed, inputs);
  const status = el("span", {role: "status"});
  const copy = createButton("Copy as Markdown", async () => {
    status.textContent = await copyToClipboard(
      formatTicket(changes, bomPlan, getTodayIsoDate(), location.href),
      "Ticket"
    );
  });
  const flags = deployed.scenario.approved ? "those for the approved fleet" : "the defaults";

  return dimElementWhenStale(
    el(
      "section",
      "card",
      el(
        "div",
        "section-head",
        el("h2", {id: "changes"}, "Changes"),
        changes.length > 0 && el("span", "actions", status, copy)
      ),
      changes.length
        ? renderTable(
            "Changes",
            changes.map(({What, ...rest}) => ({What, ...rest})),
            {hideCaption: true, initialRows: changes.length}
          )
        : el("p", "", "Nothing to change. Your node pools, disks and controller flags match the plan."),
      el(
        "p",
        "footnote",
        `Your flags are assumed to be ${flags}. The `,
        el("a", {href: "./verification.html"}, "health check"),
        " reads the real ones."
      )
    )
  );
}
