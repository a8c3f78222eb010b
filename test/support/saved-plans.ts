// Opens and saves plans as the site and the CLI do.

import {forecastGrowth} from "../../src/lib/analyses/growth/forecast.js";
import {recordResult} from "../../src/lib/analyses/saved/record.js";
import type {Catalog} from "../../src/lib/inputs/catalog/tables.js";
import type {ScenarioInput} from "../../src/lib/inputs/scenario/fields.js";
import type {ScenarioWithAlternatives} from "../../src/lib/inputs/scenario/link.js";
import {attachResult} from "../../src/lib/inputs/scenario/saved-result.js";
import {withExplicitStartDate} from "../../src/lib/model/fleet/projection.js";
import {prepareScenario} from "../../src/lib/model/plan/prepare.js";
import {openSavedPlan} from "../../src/lib/model/plan/saved-counts.js";
import {getCatalog} from "../sizing-properties/fleets.js";

export const SAVED_ON = "2027-01-12";

/** Returns a parsed link or file with the management clusters that it was saved with. */
export function openParsed(
  parsed: ScenarioWithAlternatives,
  priced: Catalog = getCatalog(parsed.input)
): ScenarioInput {
  const {catalog} = prepareScenario(parsed.input, priced, SAVED_ON);
  return openSavedPlan(parsed.input, catalog);
}

/** Returns a scenario with its start month and its result. */
export function withRecord(input: ScenarioInput): ScenarioInput {
  const catalog = getCatalog(input);
  const {bomPlan, money} = forecastGrowth(input, catalog, SAVED_ON);
  return attachResult(
    withExplicitStartDate(input, catalog, SAVED_ON),
    recordResult(bomPlan, money?.tco) ?? {},
    catalog
  );
}
