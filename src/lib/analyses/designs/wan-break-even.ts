// Finds the WAN price at which managing regions remotely stops paying.

import {greatest, least} from "d3-array";
import {formatCurrencyWithDecimals, getDisplayCurrency} from "../../common/text/currency.js";
import {formatDecimal} from "../../common/text/format.js";
import {formatMessage} from "../../inputs/catalog/messages.js";
import {listFleetPriceBookIds} from "../../inputs/scenario/region-providers.js";
import {assessCandidate} from "./assessment/assess.js";
import type {Fleet} from "./candidates/settings.js";
import {getCurrentOption, type Option} from "./options/rows.js";

export interface WanBreakEven {
  /** The row that has fewer hubs, and costs less while the WAN is cheap. */
  readonly cheaper: Option;
  readonly other: Option;
  /** The price in USD per Mbit/s and month at which both have the same TCO. */
  readonly usd: number;
}

/** The TCO is linear in the price, so one trial gives its slope. A high price keeps cents from blurring that. */
const TRIAL_USD = 1_000;

/**
 * Compares the plan on screen with the cheapest row that has the most hubs, or else with the row that has the fewest.
 * Returns `undefined` if the WAN has a price, or if no price up to the trial's changes their order.
 */
export function findWanBreakEven(rows: readonly Option[], fleet: Fleet): WanBreakEven | undefined {
  const {scenario} = fleet;
  const hasWan = scenario.regions.length > 1 && listFleetPriceBookIds(scenario).includes("onprem");
  if (!hasWan || scenario.wanPrice !== "none" || scenario.lockHardware) return undefined;

  const current = getCurrentOption(rows);
  const peers = rows.filter(({keepsLevel, offer}) => keepsLevel && !offer.design.fault);
  const pairs = [
    {cheaper: current, other: greatest(peers, ({hubs}) => hubs.length) ?? current},
    {cheaper: least(peers, ({hubs}) => hubs.length) ?? current, other: current}
  ];
  for (const {cheaper, other} of pairs) {
    const lead = other.offer.design.tco - cheaper.offer.design.tco;
    if (lead <= 0 || cheaper.hubs.length >= other.hubs.length || current.offer.design.fault) continue;

    const getTrialTco = ({changes}: Option) => assessCandidate({...changes, wanPrice: TRIAL_USD}, fleet).design.tco;
    const leadAtTrial = getTrialTco(other) - getTrialTco(cheaper);
    return leadAtTrial < 0 ? {cheaper, other, usd: (TRIAL_USD * lead) / (lead - leadAtTrial)} : undefined;
  }
  return undefined;
}

/** States the break-even price in the plan's currency, rounded down to two digits. Returns "" if there is none. */
export function describeWanBreakEven(rows: readonly Option[], fleet: Fleet): string {
  const found = findWanBreakEven(rows, fleet);
  if (!found) return "";

  const currency = getDisplayCurrency(fleet.scenario);
  const amount = found.usd * currency.rate;
  const step = 10 ** (Math.floor(Math.log10(amount)) - 1);
  const decimals = amount < 10 ? 2 : 0;
  const name = (row: Option) => !row.isCurrent && row.name;
  return formatMessage(fleet.catalog, "layout-note/wan", {
    cheaper: name(found.cheaper),
    other: name(found.other),
    price: formatCurrencyWithDecimals(step * Math.floor(amount / step), currency, (value) =>
      formatDecimal(value, decimals, decimals)
    )
  });
}
