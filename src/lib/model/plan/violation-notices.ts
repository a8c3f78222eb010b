// Puts the violations of a design into words.

import type {Catalog} from "../../inputs/catalog/tables.js";
import {getProviderMetadata} from "../../inputs/catalog/vocabulary.js";
import type {Notice} from "../base/bill.js";
import {createNotice} from "../base/notices.js";
import {isBlockingPlacement, isFeasible, type PlacementViolation} from "../evaluation/violations.js";
import {isSingleRegionLayout} from "../placement/placement.js";
import type {Plan, TraceablePlan} from "./values.js";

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
      return createNotice(
        catalog,
        `residency/${isSingleRegionLayout(management.layout) ? "layout" : "too-few"}`,
        violation
      );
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

/** Returns the reasons why a plan cannot be built as specified. The list is empty for a feasible plan. */
export function listInfeasibilityReasons(plan: Plan): string[] {
  return isFeasible(plan.evaluation.violations) ? [] : plan.warnings.flatMap(({obstacle}) => obstacle ?? []);
}
