// Renders the failure analysis: the impact of a zone, management cluster or region failure, and what recovery requires.

import {describeStretchedEtcdRisk} from "../../lib/analyses/designs/candidates/latency.js";
import {analyzeZoneClusterAndRegionOutages} from "../../lib/analyses/failure/failure.js";
import {type FailureGroup, groupFailures} from "../../lib/analyses/failure/groups.js";
import {formatRecoveryTime} from "../../lib/analyses/failure/hardware-wait.js";
import {describeOutcome, type FailureAnalysisRow, toRecoveryTime} from "../../lib/analyses/failure/messages.js";
import {convertDollarAmountsInText} from "../../lib/common/text/currency.js";
import {formatCount, splitSentences} from "../../lib/common/text/format.js";
import {formatTruncatedList} from "../../lib/common/text/message-template.js";
import type {Scenario} from "../../lib/inputs/scenario/fields.js";
import {createButton, dimElementWhenStale, el} from "../dom.js";
import {openFieldEditor} from "../page-scenario.js";
import type {PlanRenderContext} from "../state/live-plan.js";
import {renderExplainableNumber, renderTable} from "../table.js";

export function renderFailureAnalysisSection({bomPlan, plan, catalog, currency}: PlanRenderContext): HTMLElement {
  const failure = analyzeZoneClusterAndRegionOutages(plan, catalog);
  const groups = groupFailures(failure.rows, plan);
  const hasRegions = plan.scenario.regions.length > 1;

  const rows = groups.map((group) => {
    const row = group.worst;
    const index = failure.rows.indexOf(row);
    const figure = (value: number, path: string, format?: (value: number) => string) =>
      renderExplainableNumber(value || null, `failure.rows.${index}.${path}`, format);
    return {
      Failure: formatFailureName(group, hasRegions),
      "Clusters down": figure(row.down.clusters, "down.clusters"),
      "Clusters unmanaged": figure(row.unmanaged.clusters, "unmanaged.clusters"),
      RTO: figure(row.recoveryMinutes.likely, "recoveryMinutes.likely", () => formatRecoveryTime(toRecoveryTime(row))),
      "vCPU shortfall": figure(row.missing.vcpu, "missing.vcpu"),
      Recovery: el(
        "span",
        "",
        el("span", {class: isAlarming(row, plan.scenario) && "warning"}, describeOutcome(row, catalog)),
        el(
          "small",
          "",
          convertDollarAmountsInText(row.takes, currency),
          row.spareHosts?.isChecked === false && [
            " ",
            createButton("Enter your hosts", () => openFieldEditor("ownHosts"), "text-link")
          ]
        )
      )
    };
  });

  const effects = groups.flatMap((group) => {
    const {stops, exceeds} = group.worst;
    const sentences = [...stops.slice(1), ...exceeds.map((limit) => `A failover would exceed a limit: ${limit}.`)];
    return sentences.length
      ? el("li", "", el("b", "", `${nameFailure(group, hasRegions)}. `), sentences.join(" "))
      : [];
  });
  const assumptions = splitSentences(`${failure.note} ${describeStretchedEtcdRisk(plan.scenario, catalog)}`.trim()).map(
    (sentence) => el("li", "", sentence)
  );

  return dimElementWhenStale(
    el(
      "div",
      "failure-analysis",
      renderTable("Impact and recovery by failure", rows, {hideCaption: true}),
      el(
        "p",
        "footnote",
        plan.scenario.clusters !== bomPlan.today.scenario.clusters &&
          `The counts are of the ${formatCount(plan.scenario.clusters, "clusters")} that the plan is sized for. `,
        "RTO is the estimated time from a failure until all running clusters are managed again, including any wait for hardware. ",
        "The vCPU shortfall is the additional capacity needed to carry the full load after the failure."
      ),
      el("details", "", el("summary", "", "Other effects and assumptions"), el("ul", "notices", effects, assumptions))
    )
  );
}

/** Returns whether a failure waits for hardware, or defeats a plan that must survive it. */
function isAlarming(
  {scope, survived, limitsPassed, hardwareWaitDays}: FailureAnalysisRow,
  {survive}: Scenario
): boolean {
  const isRequired =
    scope === (survive === "zone" ? "site" : survive) || (scope === "management-cluster" && survive === "region");
  return hardwareWaitDays > 0 || (isRequired && (!survived || limitsPassed > 0));
}

/** Returns a name such as "Region outage in dc1 or dc2" or "Failure of management cluster mc1". */
function nameFailure({ids, worst: {scope, region}}: FailureGroup, hasRegions: boolean): string {
  if (scope === "site") return `Zone outage in ${region}`;
  if (scope === "region") return `Region outage in ${formatTruncatedList(ids, "or")}`;
  return `Failure of management cluster ${ids[0]}${hasRegions ? ` in ${region}` : ""}`;
}

function formatFailureName(group: FailureGroup, hasRegions: boolean): HTMLElement | string {
  const {ids, hub, worst} = group;
  const note =
    worst.scope === "management-cluster"
      ? hasRegions && "Hardest recovery shown"
      : hub && `Managed from ${hub}${ids.length > 1 ? " (largest shown)" : ""}`;
  const name = nameFailure(group, hasRegions);
  return note ? el("span", "", name, el("small", "", note)) : name;
}
