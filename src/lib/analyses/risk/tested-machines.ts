// Finds how much the TCO depends on the tested maximum of Machines. That maximum decides when a management cluster is
// added, which the sensitivity of today's monthly cost cannot show.

import {max} from "d3-array";
import {type Currency, formatUsdInCurrency} from "../../common/text/currency.js";
import {getRowById} from "../../inputs/catalog/lookup.js";
import {formatMessage} from "../../inputs/catalog/messages.js";
import type {Catalog} from "../../inputs/catalog/tables.js";
import type {ScenarioInput} from "../../inputs/scenario/fields.js";
import {applyOverrides} from "../../inputs/scenario/overrides/apply.js";
import {completeScenario} from "../../inputs/scenario/scenario.js";
import {getTestedMachines, TESTED_MACHINES_OVERRIDE_ID} from "../../model/base/tested-machines.js";
import {formatTcoLabel} from "../../model/cost/cost.js";
import {forecastGrowth} from "../growth/forecast.js";

/** The TCO in USD with the plan's maximum of Machines per management cluster, and with a lower and a higher one. */
export interface TestedMachinesEffect {
  /** The ID of the override that changes the maximum. */
  readonly parameter: string;
  readonly months: number;
  readonly likely: number;
  readonly from: number;
  readonly to: number;
  readonly tco: number;
  readonly atFrom: number;
  readonly atTo: number;
}

/** Returns `undefined` if the plan has no prices, or if the maximum does not change its TCO. */
export function findTestedMachinesEffect(
  input: ScenarioInput,
  catalog: Catalog,
  today: string
): TestedMachinesEffect | undefined {
  const likely = getTestedMachines(completeScenario(input, catalog), applyOverrides(catalog, input)).objects;
  const {low, high} = getRowById(catalog.spreads, "tested-machines", "risk/spreads.csv");
  const [from, to] = [Math.ceil(low * likely), Math.ceil(high * likely)];

  const {money, months} = forecastGrowth(input, catalog, today);
  if (!money || (max(months, ({fleet}) => fleet.machines) ?? 0) <= from) return undefined;

  const priceAt = (machines: number) => {
    const changed = {...input, overrides: {...input.overrides, [TESTED_MACHINES_OVERRIDE_ID]: machines}};
    return forecastGrowth(changed, applyOverrides(catalog, changed), today).money?.tco ?? money.tco;
  };
  const [atFrom, atTo] = [priceAt(from), priceAt(to)];
  if (Math.abs(atFrom - money.tco) < 1 && Math.abs(atTo - money.tco) < 1) return undefined;
  return {parameter: TESTED_MACHINES_OVERRIDE_ID, months: money.months, likely, from, to, tco: money.tco, atFrom, atTo};
}

export function describeTestedMachinesEffect(
  {months, tco, atFrom, atTo, ...sizes}: TestedMachinesEffect,
  currency: Currency,
  catalog: Catalog
): string {
  const format = (usd: number) => formatUsdInCurrency(usd, currency);
  const amounts = {tco: format(tco), atFrom: format(atFrom), atTo: format(atTo)};
  return formatMessage(catalog, "tested-machines", {...sizes, ...amounts, label: formatTcoLabel(months)});
}
