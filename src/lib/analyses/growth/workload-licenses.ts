// Adds up the workload clusters' licenses, which the management plane's TCO excludes.

import {sum} from "d3-array";
import {MONTHS_PER_YEAR} from "../../common/engine/common-formulas.js";
import {roundToCents} from "../../common/engine/formula-compiler.js";
import {workloadLicenseUnits} from "../../model/cost/licenses.js";
import {countUnits} from "../bom/license-counts.js";
import type {GrowthForecast} from "./forecast.js";

/**
 * Returns their cost in USD over the planning horizon, for each month's fleet, so an approval does not change it. It is
 * 0 if the user entered no price.
 */
export function sumWorkloadLicenses({
  plan,
  months,
  catalog
}: Pick<GrowthForecast, "plan" | "months" | "catalog">): number {
  if (!plan.cost?.workloadLicenses) return 0;

  return sum(workloadLicenseUnits, (id) => {
    const monthlyUsd = (plan.scenario.licences[id] ?? 0) / MONTHS_PER_YEAR;
    return (
      monthlyUsd && sum(months.slice(0, -1), (month) => roundToCents(monthlyUsd * countUnits(id, month.plan, catalog)))
    );
  });
}
