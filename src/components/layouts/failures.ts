/** The failure analysis: the impact of a zone, management cluster or region failure, and what recovery requires. */

import {analyzeFailures} from "../../lib/failure/failure.js";
import {describeFailureTolerance, describeRedundancyGap, type FailureRow} from "../../lib/failure/messages.js";
import {groupEqualFailures} from "../../lib/layout/compare.js";
import {convertDollarAmountsInText} from "../../lib/text/currency.js";
import {formatDuration, splitSentences} from "../../lib/text/format.js";
import {deferred, el} from "../dom.js";
import type {LivePlan} from "../live-plan.js";
import {explainableNumber, table} from "../table.js";

export function failureAnalysis({plan, catalog, currency}: LivePlan): HTMLElement {
  const failure = analyzeFailures(plan, catalog);
  const gap = describeRedundancyGap(failure, catalog);

  const rows = groupEqualFailures(failure.rows).map(({name, first: row, index}) => {
    const figure = (value: number, path: string, write?: (value: number) => string) =>
      explainableNumber(value || null, `failure.rows.${index}.${path}`, write);
    const sideEffects = row.stops.slice(1).join(" ");
    const limits = row.exceeds.map((words) => el("small", "warning", `Over a limit after failover: ${words}.`));
    return {
      Failure: failureName(row, name),
      "Clusters down": figure(row.down.clusters, "down.clusters"),
      "Clusters unmanaged": figure(row.unmanaged.clusters, "unmanaged.clusters"),
      RTO: figure(row.recoveryMinutes.likely, "recoveryMinutes.likely", formatDuration),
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

  const assumptions = splitSentences(failure.note).map((sentence) => el("li", "", sentence));

  return deferred(
    el(
      "div",
      "failure-analysis",
      gap ? el("p", "finding", gap) : el("p", "", describeFailureTolerance(failure, catalog)),
      table("Impact and recovery by failure", rows, {hideCaption: true}),
      el(
        "p",
        "footnote",
        "RTO is the estimated time from a failure until all running clusters are managed again. ",
        "The vCPU shortfall is the additional capacity needed to carry the full load after the failure."
      ),
      el("details", "", el("summary", "", "Recovery assumptions"), el("ul", "notices", assumptions))
    )
  );
}

/** @param names the failed management cluster, or a list of regions whose failures have the same impact */
function failureName({scope, region}: FailureRow, names: string): string {
  if (scope === "site") return `Zone outage in ${region}`;
  return scope === "region" ? `Region outage in ${names.replace(" and ", " or ")}` : `Management cluster ${names}`;
}
