// Asks the workers for the cost of the same fleet under other terms: list prices, commitments and other providers.

import {applyOption} from "../../lib/analyses/compare/sheet/sheet.js";
import {listHostingChoices} from "../../lib/analyses/designs/candidates/providers.js";
import type {CostForecast} from "../../lib/analyses/growth/annual-cost.js";
import {isHardwareAsset} from "../../lib/analyses/growth/prepayments.js";
import type {Catalog} from "../../lib/inputs/catalog/tables.js";
import {type CommitmentTerm, commitmentTerms} from "../../lib/inputs/catalog/vocabulary.js";
import type {ScenarioInput} from "../../lib/inputs/scenario/fields.js";
import {resolvePriceBookId} from "../../lib/inputs/scenario/scenario.js";
import {addMonths} from "../../lib/model/base/forecast-dates.js";
import type {HostingOption, HostingTable} from "../../lib/outputs/hosting.js";
import {getScenarioStore, isCurrentScenario} from "../page-scenario.js";
import {getSheet, resolveVariant} from "../state/options.js";
import {loadAllPriceBooks, loadCatalogWithPrices} from "../state/prices.js";
import {getTodayIsoDate} from "../state/today.js";
import {ask} from "../workers/ask.js";

/** Holds a plan's cost forecast at the discounted prices that the user pays (`net`) and at list prices (`list`). */
export interface NetAndListPriceForecasts {
  readonly net: CostForecast | undefined;
  /** The cost forecast at list prices, or `undefined` if no discount applies. */
  readonly list: CostForecast | undefined;
}

export async function requestNetAndListPriceForecasts(input: ScenarioInput): Promise<NetAndListPriceForecasts> {
  const hasDiscount = Boolean(input.discountPercent) && resolvePriceBookId(input) !== "onprem";
  const [net, list] = await Promise.all([
    ask("cost", input),
    hasDiscount ? ask("cost", {...input, discountPercent: 0}, {channel: "list"}) : undefined
  ]);
  return {net, list};
}

export interface CostForecastForCommitmentTerm extends CostForecast {
  readonly commitment: CommitmentTerm;
}

/**
 * Forecasts the cost for on-demand pricing and then for each commitment term. Returns an empty list if the price book
 * offers no commitments, or if an approved one is still running, because the other terms' prices would ignore it.
 */
export async function forecastCostPerCommitmentTerm(
  tables: Catalog,
  input: ScenarioInput
): Promise<CostForecastForCommitmentTerm[]> {
  const {prices} = await loadCatalogWithPrices(tables, input);
  const availableTerms = commitmentTerms.filter((commitment) =>
    prices?.instances.some(({term}) => term === commitment)
  );
  const isCommitted = input.approved?.design.prepaid.some(
    (lot) => !isHardwareAsset(lot) && lot.termMonths > 0 && addMonths(lot.since, lot.termMonths - 1) > getTodayIsoDate()
  );
  if (availableTerms.length < 2 || isCommitted || !isCurrentScenario(input)) return [];

  const options = availableTerms.map(async (commitment) => {
    const forecast = await (commitment === (input.commitment ?? "on-demand")
      ? ask("cost", input)
      : ask("cost", {...input, commitment}, {channel: commitment, isDisposable: true}));
    return forecast ? [{...forecast, commitment}] : [];
  });
  return (await Promise.all(options)).flat();
}

/** Resolves to the hypervisor license price in USD that reverses a table's verdict, or `undefined` if none does. */
export async function requestBreakEvenPrice(table: HostingTable, channel = ""): Promise<number | undefined> {
  const [cheaper, other] = (await import("../../lib/outputs/hosting.js")).findBreakEvenRivals(table) ?? [];
  return cheaper && other && ask("breakEven", cheaper, {args: [other], channel});
}

/**
 * Forecasts the management plane's cost in each place where it could run. Returns an empty list if `input` is no longer
 * the page's current scenario.
 */
export async function forecastCostPerProvider(
  tables: Catalog,
  input: ScenarioInput,
  channel = ""
): Promise<HostingOption[]> {
  const [books, store] = await Promise.all([loadAllPriceBooks(tables, input), getScenarioStore()]);
  if (!isCurrentScenario(input)) return [];

  const requests = listHostingChoices(input, books, tables).map(async (choice, index) => {
    // Each place has its own discount, price book and pools, which the sheet keeps.
    const isCurrent = !Object.keys(choice.changes).length;
    const {sheet, option} = resolveVariant(store, {optionId: getSheet(store).selected, changes: choice.changes});
    const moved = isCurrent ? input : applyOption(sheet, option).input;
    const cost = await ask("hosting", moved, {channel: channel + index, isDisposable: !channel});
    return cost ? [{...choice, ...cost, isCurrent, input: moved}] : [];
  });
  const rows = (await Promise.all(requests)).flat();

  // A commitment that is cheaper today can cost more as the fleet changes.
  return rows.filter(
    ({name, changes, design}) =>
      !changes.commitment || rows.some((row) => row.name === name && row.design.tco > design.tco)
  );
}
