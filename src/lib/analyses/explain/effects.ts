// Says what a number does to the plan, where its formula does not show that.

import {formatUsd} from "../../common/text/format.js";
import {getModelParameterRow} from "../../inputs/catalog/lookup.js";
import {formatMessage} from "../../inputs/catalog/messages.js";
import type {Catalog} from "../../inputs/catalog/tables.js";
import {NOMINAL_LICENSE_RULE, usesNominalLicense} from "../../model/cost/licensed-cores.js";
import {listChosenServerModels} from "../../model/cost/server-models.js";
import type {Plan} from "../../model/plan/plan.js";

/** Returns a few sentences on the number at an explanation path, or "" if it needs none. Amounts are in USD. */
export function describeEffect(path: string, plan: Plan, catalog: Catalog): string {
  if (/^network\..+\.rttMs$/.test(path)) return formatMessage(catalog, "round-trip-effect");

  const price = /\b(?:upfront|atStart|hosts|server)\b/.test(path) && formatNominalPrice(plan, catalog);
  return price ? formatMessage(catalog, "nominal-license", {price}) : "";
}

/** Returns the annual price per core at which a plan's server was chosen, or `undefined` if no nominal price applied. */
export function formatNominalPrice({scenario, cost}: Plan, catalog: Catalog): string | undefined {
  const {prices: book} = catalog;
  if (!book || !cost?.hosts.length || scenario.approved) return undefined;

  const pricing = {book, scenario, catalog};
  if (!usesNominalLicense(pricing) || listChosenServerModels(pricing)?.length === 1) return undefined;
  return formatUsd(getModelParameterRow(catalog, NOMINAL_LICENSE_RULE).value);
}
