// Formats where each management cluster runs, and the other placements on offer, for a terminal.

import {createFleet} from "../analyses/designs/candidates/settings.js";
import {listPlacementOffers} from "../analyses/designs/offers/placement.js";
import {runSteps} from "../analyses/designs/steps.js";
import {listManagementClusters, managementColumns} from "../analyses/regions/management-table.js";
import {toRegionRows} from "../analyses/regions/rows.js";
import {joinParagraphs} from "../common/text/format.js";
import {formatBulletList, formatTerminalTable, formatTitledSection, wrapText} from "../common/text/terminal.js";
import type {Catalog} from "../inputs/catalog/tables.js";
import type {ScenarioInput} from "../inputs/scenario/fields.js";
import type {BomPlan} from "../model/plan/bom-plan.js";
import type {Plan} from "../model/plan/plan.js";
import {formatFlagsForText} from "./flags-to-add.js";

/**
 * Formats the table of management clusters. Returns "" for one management cluster in one region.
 *
 * @param today the ISO date from which offers are priced. Without it, none are listed.
 * @param given the settings that are already on the command line, which the suggested flags may have to replace
 */
export function formatManagementSection(
  bomPlan: BomPlan,
  catalog: Catalog,
  today: string | undefined,
  given: ScenarioInput
): string {
  const plan = bomPlan.ordered;
  if (plan.scenario.regions.length < 2 && plan.management.clusters < 2) return "";

  const table = formatTerminalTable(
    managementColumns.map(({heading}) => heading.toUpperCase().replace(/ (?=\S+$)/, "\n")),
    listManagementClusters(plan, catalog).map((row) => managementColumns.map(({format}) => format(row)))
  );
  const offers =
    today && plan.cost ? runSteps(listPlacementOffers(createFleet(bomPlan.inputs, catalog, today, bomPlan))) : [];
  const sentences = offers.map(
    ({label, note, shortPrice, changes}) =>
      `${label} (${shortPrice}). ${note}. Add ${formatFlagsForText(changes, given)}.`
  );
  return joinParagraphs(
    formatTitledSection("Management clusters", table, wrapText(describeMatches(plan, catalog))),
    formatTitledSection("Other placements", formatBulletList(sentences))
  );
}

/** Names the place that each region was matched with, so that a wrong match can be seen. */
function describeMatches(plan: Plan, catalog: Catalog): string {
  const matches = toRegionRows(plan, catalog).flatMap(({name, location}) =>
    location && location !== name && plan.scenario.regionLocations.some((entry) => entry.startsWith(`${name}:`))
      ? `${name} (${location})`
      : []
  );
  return matches.length ? `Locations: ${matches.join("; ")}.` : "";
}
