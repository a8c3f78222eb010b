// Puts the violations of a design into words.

import type {Catalog} from "../inputs/catalog/tables.js";
import {getProviderMetadata} from "../inputs/catalog/vocabulary.js";
import {hasResidencyGroups} from "../inputs/scenario/residency.js";
import type {Notice} from "../model/base/bill.js";
import {isBlockingPlacement, type PlacementViolation} from "../model/evaluation/violations.js";
import {isSingleRegionLayout} from "../model/placement/placement.js";
import type {Plan, TraceablePlan} from "../model/plan/values.js";
import {createNotice} from "./notice.js";

type PlanWithLayout = Pick<TraceablePlan, "scenario" | "management">;

/** Describes any violation except those of an NKP edition, which notices.ts reports with the edition's figures. */
export function describePlacementViolation(
  violation: PlacementViolation,
  {scenario, management}: PlanWithLayout,
  catalog: Catalog
): Notice {
  switch (violation.code) {
    case "sharding": {
      const {name, manager = ""} = getProviderMetadata(scenario.provider);
      return createNotice(catalog, "sharding-capx", {name, manager: manager.toUpperCase()}, {source: manager});
    }
    case "second-cluster":
      return createNotice(catalog, `takes-two/${violation.requiredFor}`, {minutes: scenario.outageMinutes});
    case "residency":
      return createNotice(catalog, `residency/${isSingleRegionLayout(management.layout) ? "layout" : "too-few"}`, {
        ...violation,
        hasGroups: hasResidencyGroups(scenario)
      });
    default:
      return createNotice(catalog, violation.code, violation);
  }
}

/** Returns a warning for each requirement that makes a plan's layout infeasible. */
export function describeBlockingPlacement(plan: Plan, catalog: Catalog): Notice[] {
  return plan.evaluation.violations.placement
    .filter(isBlockingPlacement)
    .map((violation) => describePlacementViolation(violation, plan, catalog));
}
