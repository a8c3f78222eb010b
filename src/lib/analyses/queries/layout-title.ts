// Names a plan's layout, for the name of its option.

import {getDesignName} from "../designs/options/names.js";
import type {GrowthForecast} from "../growth/forecast.js";

export function getLayoutTitle({bomPlan, catalog, growth}: GrowthForecast): {
  readonly layout: string;
  readonly managementClusters: number;
} {
  return {
    layout: getDesignName(bomPlan, catalog, growth.today),
    managementClusters: bomPlan.ordered.management.clusters
  };
}
