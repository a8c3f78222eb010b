// Renders the failure analysis: the impact of a zone, management cluster or region failure, and what recovery requires.

import {describeStretchedEtcdRisk} from "../../lib/analyses/designs/candidates/latency.js";
import {analyzeZoneClusterAndRegionOutages} from "../../lib/analyses/failure/failure.js";
import {type FailureGroup, groupFailures} from "../../lib/analyses/failure/groups.js";
import {formatRecoveryTime} from "../../lib/analyses/failure/hardware-wait.js";
import {
  describeFailureTolerance,
  explainMissingNPlusOneRedundancy,
  toRecoveryTime
} from "../../lib/analyses/failure/messages.js";
import {convertDollarAmountsInText} from "../../lib/common/text/currency.js";
import {formatCount, splitSentences} from "../../lib/common/text/format.js";
import {formatTruncatedList} from "../../lib/common/text/message-template.js";
import {dimElementWhenStale, el} from "../dom.js";
import type {PlanRenderContext} from "../state/live-plan.js";
import {renderExplainableNumber, renderTable} from "../table.js";

export function renderFailureAnalysisSection({bomPlan, plan, catalog, currency}: PlanRenderContext): HTMLElement {
  const failure = analyzeZoneClusterAndRegionOutages(plan, catalog);
  const gap = explainMissingNPlusOneRedundancy(failure, catalog);

  const rows = groupFailures(failure.rows, plan).map((group) => {
    const row = group.worst;
    const index = failure.rows.indexOf(row);
    const figure = (value: number, path: string, format?: (value: number) => string) =>
      renderExplainableNumber(value || null, `failure.rows.${index}.${path}`, format);
    const sideEffects = row.stops.slice(1).join(" ");
    const limits = row.exceeds.map((limit) =>
      el(
        "small",
        "warning",
        gap?.includes(limit) ? "Exceeds the limit named above." : `Limit exceeded after failover: ${limit}.`
      )
    );
    return {
      Failure: formatFailureName(group, plan.scenario.regions.length > 1),
      "Clusters down": figure(row.down.clusters, "down.clusters"),
      "Clusters unmanaged": figure(row.unmanaged.clusters, "unmanaged.clusters"),
      RTO: figure(row.recoveryMinutes.likely, "recoveryMinutes.likely", () => formatRecoveryTime(toRecoveryTime(row))),
      "vCPU shortfall": figure(row.missing.vcpu, "missing.vcpu"),
      Recovery: el(
        "span",
        "",
        convertDollarAmountsInText(row.takes, currency),
        limits,
        sideEffects && el("small", "", sideEffects)
      )
    };
  });

  const assumptions = splitSentences(`${failure.note} ${describeStretchedEtcdRisk(plan.scenario, catalog)}`.trim()).map(
    (sentence) => el("li", "", sentence)
  );

  return dimElementWhenStale(
    el(
      "div",
      "failure-analysis",
      gap ? el("p", "finding", gap) : el("p", "", describeFailureTolerance(failure, catalog)),
      renderTable("Impact and recovery by failure", rows, {hideCaption: true}),
      el(
        "p",
        "footnote",
        plan.scenario.clusters !== bomPlan.today.scenario.clusters &&
          `The counts are of the ${formatCount(plan.scenario.clusters, "clusters")} that the plan is sized for. `,
        "RTO is the estimated time from a failure until all running clusters are managed again, including any wait for hardware. ",
        "The vCPU shortfall is the additional capacity needed to carry the full load after the failure."
      ),
      el("details", "", el("summary", "", "Recovery assumptions"), el("ul", "notices", assumptions))
    )
  );
}

/** Formats a row label such as "Region outage in dc1 or dc2" or "Failure of management cluster mc1". */
function formatFailureName(
  {ids, hub, worst: {scope, region}}: FailureGroup,
  hasRegions: boolean
): HTMLElement | string {
  if (scope === "site") return `Zone outage in ${region}`;
  if (scope === "management-cluster") {
    const name = `Failure of management cluster ${ids[0]}`;
    return hasRegions ? el("span", "", `${name} in ${region}`, el("small", "", "Hardest recovery shown")) : name;
  }
  const name = `Region outage in ${formatTruncatedList(ids, "or")}`;
  return hub
    ? el("span", "", name, el("small", "", `Managed from ${hub}${ids.length > 1 ? " (largest shown)" : ""}`))
    : name;
}
