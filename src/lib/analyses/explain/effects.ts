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
  return /\b(?:upfront|atStart|hosts|server)\b/.test(path) ? describeNominalLicense(plan, catalog) : "";
}

/** Says that the plan's server was chosen at the nominal license price, or returns "" if it was not. */
function describeNominalLicense({scenario, cost}: Plan, catalog: Catalog): string {
  const {prices: book} = catalog;
  if (!book || !cost?.hosts.length || scenario.approved) return "";

  const pricing = {book, scenario, catalog};
  if (!usesNominalLicense(pricing) || listChosenServerModels(pricing)?.length === 1) return "";
  const price = formatUsd(getModelParameterRow(catalog, NOMINAL_LICENSE_RULE).value);
  return formatMessage(catalog, "nominal-license", {price});
}
