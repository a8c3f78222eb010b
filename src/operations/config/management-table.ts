// Formats the table of management clusters that the generated READMEs open with.

import {listManagementClusters, managementColumns} from "../../lib/analyses/regions/management-table.js";
import {escapeMarkdown} from "../../lib/common/text/format.js";
import type {ConfigAndAlertGenerationInputs} from "./context.js";
import {coversRegion} from "./folder-scope.js";

/** Returns the table as Markdown lines. There are none for one management cluster in one region. */
export function formatManagementTable({plan, catalog}: ConfigAndAlertGenerationInputs): string[] {
  if (plan.scenario.regions.length < 2 && plan.management.clusters < 2) return [];

  const rows = listManagementClusters(plan, catalog)
    .filter(({region}) => coversRegion(region, plan))
    .map((row) => managementColumns.map(({format}) => escapeMarkdown(format(row))));
  const header = managementColumns.map(({heading}) => heading);
  const alignment = managementColumns.map(({isNumber}) => (isNumber ? "--:" : "---"));
  return [header, alignment, ...rows].map((cells) => `| ${cells.join(" | ")} |`);
}
