// Exports the ranked designs in the headroom.designs/1 format, or as CSV.

import {least} from "d3-array";
import {describeDesignVerdict} from "../../analyses/designs/assessment/assess.js";
import type {Offer} from "../../analyses/designs/offers/offer.js";
import type {DesignReport} from "../../analyses/designs/report.js";
import {formatCsv} from "../../common/text/format.js";
import type {ScenarioInput} from "../../inputs/scenario/fields.js";
import {withVersion} from "../../inputs/scenario/file-version.js";
import {listFlags} from "../flags-to-add.js";
import {pickFields} from "./fields.js";

const designFields = [
  "name",
  "details",
  "layout",
  "managementClusters",
  "finalManagementClusters",
  "failoverReserve",
  "movedClusters",
  "earlyScaleOut",
  "hardware",
  "upfront",
  "monthly",
  "amortizedMonthly",
  "peakAmortizedMonthly",
  "tco",
  "months",
  "recoveryMinutes",
  "blastRadius",
  "regionBlastRadius",
  "meetsRequirements",
  "misses",
  "fault",
  "drawback",
  "tradeOff",
  "unpricedWanMbps",
  "changes",
  "scenario",
  "isCurrent",
  "isRecommended",
  "isLowestCost",
  "hardwareWaitDays"
] as const;

/** Lists the designs of the format. It calls the best row recommended, even if that is the user's own choice. */
export function listReleasedDesigns({rows}: Pick<DesignReport, "rows">) {
  const cheapest = least(
    rows.filter(({qualifies}) => qualifies),
    ({design}) => design.tco
  );
  return rows.map((row) => {
    const {earlyScaleOut, misses} = row.design;
    const labels = {isRecommended: row.isBest, isLowestCost: row === cheapest};
    const own = pickFields(row, ["name", "meetsRequirements", "changes", "scenario", "isCurrent"]);
    return {
      ...pickFields({...row.design, ...own, ...labels}, designFields),
      scenario: withVersion(row.scenario),
      earlyScaleOut: earlyScaleOut && pickFields(earlyScaleOut, ["date", "managementClusters", "movedClusters"]),
      misses: misses.map((miss) => pickFields(miss, ["requirement", "month", "date", "needed", "message", "summary"]))
    };
  });
}

/** Adds the flags that, appended to the searched command line, reproduce each design, saving and relaxation. */
export function buildDesignsJson(report: DesignReport, given: ScenarioInput = {}): object {
  const {list, savings, withinBudget, cheaperDesign} = report;
  const withFlags = <Row extends {readonly changes: ScenarioInput}>(row: Row) => ({
    ...row,
    flags: listFlags(row.changes, given).join(" ")
  });
  return {
    schema: "headroom.designs/1",
    ...pickFields({...list, ...report}, [
      "headline",
      "hasRequirements",
      "months",
      "until",
      "screened",
      "clustersWithinBudget"
    ]),
    designs: listReleasedDesigns(report).map(withFlags),
    relaxations: (list.advice?.relaxations ?? []).map((row) =>
      withFlags(pickFields(row, ["requirement", "label", "changes", "design", "tco"]))
    ),
    savings: savings.map(toReleasedSaving).map(withFlags),
    withinBudget: withinBudget && withFlags(pickFields(withinBudget, ["ids", "changes", "tco"])),
    cheaperDesign: cheaperDesign && withFlags(toReleasedOffer(cheaperDesign)),
    largerStart: null
  };
}

const toReleasedSaving = ({id, label, note, changes, design, addedUsd}: Offer) => ({
  id,
  label,
  tradeOff: note,
  changes,
  tco: design.tco,
  savingUsd: -addedUsd
});

const toReleasedOffer = ({label, note, changes, design, addedUsd}: Offer) => ({
  label,
  effect: note,
  changes,
  tco: design.tco,
  addedUsd
});

/** Returns a design as one flat row. */
function toDesignRow(design: ReturnType<typeof listReleasedDesigns>[number], index: number, given: ScenarioInput) {
  return {
    rank: index + 1,
    design: design.name,
    details: design.details,
    recommended: design.isRecommended,
    current: design.isCurrent,
    meets_requirements: design.meetsRequirements,
    problems: describeDesignVerdict(design),
    layout: design.layout,
    management_clusters: design.managementClusters,
    final_management_clusters: design.finalManagementClusters,
    failover_reserve: design.failoverReserve,
    upfront_usd: design.upfront,
    monthly_usd: design.monthly,
    amortized_monthly_usd: design.amortizedMonthly,
    tco_usd: design.tco,
    rto_minutes: Math.round(design.recoveryMinutes),
    blast_radius_percent: Math.round(1_000 * design.blastRadius) / 10,
    flags: listFlags(design.changes, given).join(" "),
    region_blast_radius_percent: Math.round(1_000 * design.regionBlastRadius) / 10,
    lowest_cost: design.isLowestCost,
    hardware_wait_days: design.hardwareWaitDays
  };
}

export function formatDesignsCsv(report: DesignReport, given: ScenarioInput = {}): string {
  const rows = listReleasedDesigns(report).map((design, index) => toDesignRow(design, index, given));
  return formatCsv(Object.keys(rows[0] ?? {}), rows);
}
